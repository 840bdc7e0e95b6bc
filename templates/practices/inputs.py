"""The inputs of the practice form, each with what is known so far."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from slack_sdk.models.blocks import (
    Block,
    ButtonElement,
    InputBlock,
    PlainTextObject,
    RichTextInputElement,
)

from bot.domain.clusters import Cluster, Theme
from bot.domain.practices import (
    FIELDS,
    FORMATTABLE,
    MAX_THEMES,
    REQUIRED,
    Declaration,
    Practice,
    PracticeContent,
    document_of,
)
from bot.domain.rich_text import to_slack
from templates import fields, forms, labels
from templates.messages import Sure, button
from templates.options import MOST
from templates.practices import words
from templates.text import plain

SAVE_FOR_LATER = "practice_save_for_later"
DISCARD = "practice_discard"
NO_CLUSTER = "0"
# What the author confirms: the box, what is kept of it, and its sentence.
TICKS = {
    "rights": ("has_rights", "I may share this text; my employer agrees."),
    "publish": ("may_publish", "It may be printed under {}."),
    "patients": ("names_no_patient", "No patient can be recognised in it."),
}
_PRINTED_NAME = 80
_HINT = 2000
_NO_THEMES = (
    "Themes: this group has none yet, so nothing is to be chosen here. Those who lead "
    "it add some with `/sig themes add`."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What the form offers to choose from; ``clusters`` only when it must ask.

    The author alone decides about printing: ``declared`` is None for editors.
    ``remarks`` are what reviewers ask to change, by field; ``others`` the fields that
    somebody else changed meanwhile, since version ``since``. ``is_kept`` says that
    there is a draft of this text, ``drafts`` are the others; ``beginning`` is what a
    new text begins with; ``warned`` is what looks
    like contact details, by field, and ``note`` what has just happened.
    """

    themes: Sequence[Theme]
    clusters: Sequence[Cluster] = ()
    licence: str = "CC-BY-4.0"
    declared: Declaration | None = None
    drafts: Sequence[Practice] = ()
    is_kept: bool = False
    beginning: PracticeContent = field(default_factory=PracticeContent)
    remarks: Mapping[str, Sequence[str]] = field(default_factory=dict)
    others: Sequence[str] = ()
    since: int = 1
    warned: Mapping[str, Sequence[str]] = field(default_factory=dict)
    note: str = ""


def save_button() -> ButtonElement:
    """Return the button that keeps everything typed."""
    return button("Save and finish later", SAVE_FOR_LATER)


def discard_button() -> ButtonElement:
    """Return the button that throws a draft away, after a question."""
    question = Sure(
        title="Throw it away?",
        text="Nobody but you has seen this draft. It cannot be brought back.",
        yes="Throw it away",
        no="Keep it",
        is_danger=True,
    )
    return button("Discard", DISCARD, sure=question)


def asked(name: str, content: PracticeContent) -> InputBlock:
    """Return one input with what is known so far.

    An editor with lists, links and bold takes more than the 3,000 characters of a plain
    input (https://docs.slack.dev/reference/block-kit/block-elements/rich-text-input-element).
    """
    declared, is_required = FIELDS[name], name in REQUIRED
    if name in FORMATTABLE:
        document = document_of(content, name)
        element = RichTextInputElement(
            action_id=forms.VALUE,
            initial_value=to_slack(document) if document else None,
        )
        asks, hint = declared.label.text, words.advice(name)
        return forms.field(name, asks, element, hint=hint, required=is_required)
    offered = words.offered(name)
    return fields.ask(
        declared,
        getattr(content, name),
        words=offered,
        limit=words.room(name),
        placeholder=None,
        hint=None if offered else words.advice(name),
        required=is_required,
    )


def with_remarks(blocks: Sequence[Block], choices: Choices) -> list[Block]:
    """Let the hint of a field say what reviewers ask to change there."""
    for block in blocks:
        said = choices.remarks.get(block.block_id or "")
        if said and isinstance(block, InputBlock):
            asked = " ".join(f"A reviewer asks: {text}" for text in said)
            block.hint = PlainTextObject(text=plain(asked, _HINT))
    return list(blocks)


def country(content: PracticeContent, _choices: Choices) -> list[InputBlock]:
    """Return the menu of all countries, Europe first."""
    return [forms.country(content.country, placeholder="Type to search", required=True)]


def cluster(_content: PracticeContent, choices: Choices) -> list[InputBlock]:
    """Ask which cluster the author speaks for, where that is not known yet."""
    if not choices.clusters:
        return []
    known = {str(each.id): each.name for each in choices.clusters[: MOST - 1]}
    return [
        forms.menu(
            "cluster",
            "Which cluster do you speak for?",
            known | {NO_CLUSTER: "None of these"},
            None,
            placeholder=None,
            hint="Your practices are counted for it.",
        )
    ]


def themes(content: PracticeContent, choices: Choices) -> Sequence[Block]:
    """Return the menu of the group's themes; Slack refuses one without entries."""
    if not choices.themes:
        return [forms.note(_NO_THEMES)]
    known = {theme.slug: theme.label for theme in choices.themes}
    return forms.many(
        "themes",
        FIELDS["themes"].label.text,
        known,
        [slug for slug in content.themes if slug in known],
        placeholder=None,
        most=MAX_THEMES,
        hint=f"Up to {MAX_THEMES}; the first decides the chapter of the paper.",
        required=True,
    )


def printing(content: PracticeContent, choices: Choices) -> list[InputBlock]:
    """Who may read it, whom the paper names, and the author's word on the licence."""
    declared = choices.declared
    if declared is None:
        return []
    licence = labels.LICENCES.get(choices.licence, choices.licence)
    return [
        *(
            forms.radios(
                name,
                words.field(name),
                words.offered(name),
                getattr(content, name),
                required=True,
            )
            for name in ("visibility", "attribution")
        ),
        forms.text(
            "printed_name",
            "Your name as it should be printed",
            declared.printed_name,
            limit=_PRINTED_NAME,
            hint="Only if you chose your name above. Otherwise leave it empty.",
        ),
        forms.ticks(
            "consent",
            "Please confirm",
            {tick: said.format(licence) for tick, (_, said) in TICKS.items()},
            [tick for tick, (given, _) in TICKS.items() if getattr(declared, given)],
            hint="You can take it back: /practice withdraw takes a practice out again.",
        ),
    ]
