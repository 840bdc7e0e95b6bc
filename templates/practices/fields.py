"""The fields of a practice in its form: asked for and read as they are declared."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    InputBlock,
    PlainTextObject,
    RichTextInputElement,
)

from bot.domain import records
from bot.domain.clusters import Cluster, Theme
from bot.domain.errors import InvalidInputError
from bot.domain.money import CURRENCIES, EUROPEAN
from bot.domain.practices.checks import (
    MAX_THEMES,
    REQUIRED,
    Declaration,
    read_funding,
    read_links,
)
from bot.domain.practices.practice import Practice
from bot.domain.practices.texts import document_of
from bot.domain.practices.values import FIELDS, FORMATTABLE, Funding, PracticeContent
from bot.domain.records import Declared, Line, declared
from bot.domain.rich_text import to_slack
from templates import forms, labels
from templates.fields import ask
from templates.options import MOST, in_europe_first
from templates.practices import words
from templates.text import plain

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
_AMOUNT = 30
_MONEY = "funding_"
_CURRENCIES = in_europe_first(CURRENCIES, EUROPEAN, "Currencies", is_coded=True)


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

    themes: Sequence[Theme] = ()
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


def input_of(name: str, content: PracticeContent) -> InputBlock:
    """Return one input with what is known so far.

    An editor with lists, links and bold takes more than the 3,000 characters of a plain
    input (https://docs.slack.dev/reference/block-kit/block-elements/rich-text-input-element).
    """
    known, is_required = FIELDS[name], name in REQUIRED
    if name in FORMATTABLE:
        document = document_of(content, name)
        element = RichTextInputElement(
            action_id=forms.VALUE,
            initial_value=to_slack(document) if document else None,
        )
        asks, hint = known.label.text, words.advice(name)
        return forms.field(name, asks, element, hint=hint, required=is_required)
    offered = words.offered(name)
    return ask(
        known,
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
            wish = " ".join(f"A reviewer asks: {text}" for text in said)
            block.hint = PlainTextObject(text=plain(wish, _HINT))
    return list(blocks)


def _cluster(choices: Choices) -> list[InputBlock]:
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


def _themes(content: PracticeContent, choices: Choices) -> Sequence[Block]:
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
    )


def printing(content: PracticeContent, choices: Choices) -> list[InputBlock]:
    """Who may read it, whom the paper names, and the author's word on the licence."""
    word = choices.declared
    if word is None:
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
            word.printed_name,
            limit=_PRINTED_NAME,
            hint="Only if you chose your name above. Otherwise leave it empty.",
        ),
        forms.ticks(
            "consent",
            "Please confirm",
            {tick: said.format(licence) for tick, (_, said) in TICKS.items()},
            [tick for tick, (given, _) in TICKS.items() if getattr(word, given)],
            hint="You can take it back: /practice withdraw takes a practice out again.",
        ),
    ]


def _money(part: Declared, money: Funding | None) -> InputBlock:
    value = getattr(money or Funding(), part.attribute)
    name, label, hint = _MONEY + part.attribute, part.label.text, part.label.hint
    if part.attribute == "currency":
        return forms.menu(name, label, _CURRENCIES, value, hint=hint)
    if isinstance(part.kind, Line):
        return forms.text(name, label, value, limit=part.kind.limit, hint=hint)
    figures = None if value is None else f"{value:,}".replace(",", " ")
    return forms.text(name, label, figures, limit=_AMOUNT, hint=hint)


def _read_money(typed: Mapping[str, Any]) -> Funding | None:
    """Return the money as it was typed.

    Raises:
        InvalidInputError: an amount is none.
    """
    said = {
        each.attribute: (typed.get(_MONEY + each.attribute) or "").strip() or None
        for each in declared(Funding)
    }
    funding, problems = read_funding(said)
    if problems:
        raise InvalidInputError(problems)
    return funding


def asked(
    names: Iterable[str], content: PracticeContent, choices: Choices
) -> list[Block]:
    """Return the inputs of these fields, each with what is known so far."""
    blocks: list[Block] = []
    for name in names:
        match name:
            case "country":
                needed = not content.nuts_name
                blocks += [forms.country(content.country, required=needed)]
            case "cluster":
                blocks += _cluster(choices)
            case "themes":
                blocks += _themes(content, choices)
            case "language":
                blocks += [forms.language(name, "Its language", content.language)]
            case "nuts":
                blocks += [_region(content)]
            case "target_groups":
                label, chosen = words.field(name), content.target_groups
                blocks += forms.many(name, label, words.offered(name), chosen)
            case "funding":
                blocks += (_money(e, content.funding) for e in declared(Funding))
            case _:
                blocks += [input_of(name, content)]
    return blocks


def _region(content: PracticeContent) -> InputBlock:
    region, hint = content.nuts_name or content.nuts, "For example South Denmark."
    limit = FIELDS["nuts_name"].kind.limit
    return forms.text("nuts", "Region or place", region, limit=limit, hint=hint)


def read(names: Iterable[str], typed: Mapping[str, Any]) -> dict[str, Any]:
    """Return what was typed and chosen; texts with formatting are read apart.

    Raises:
        InvalidInputError: an amount of money is none.
    """
    plain = (name for name in names if name in FIELDS and name not in FORMATTABLE)
    return {name: _read(name, typed) for name in plain}


def _read(name: str, typed: Mapping[str, Any]) -> Any:
    said, default = typed.get(name), FIELDS[name].default
    match FIELDS[name].kind:
        case records.Choice(of=of):
            return of(said) if said else default
        case records.Choices() | records.RefersAll():
            return tuple(said or ())
        case records.Count():
            return int(said) if said else None
        case records.Lines():
            return read_links(said or "")
        case records.Record():
            return _read_money(typed)
    return said or "" if default == "" else (said or "").strip() or None
