"""Builds and reads the inputs of the practice form from the field declarations."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    InputBlock,
    PlainTextObject,
    RichTextInputElement,
)

from bot.domain.common import records
from bot.domain.common.records import FieldSpec, ShortText, declared_fields
from bot.domain.common.rich_text import to_slack
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.practices.content import FIELDS, FORMATTABLE, Funding, PracticeContent
from bot.domain.practices.difficulties import DIFFICULTY_KINDS, suggested_kinds
from bot.domain.practices.models import Practice
from bot.domain.practices.texts import document_of
from bot.domain.practices.validation import (
    MAX_THEMES,
    REQUIRED,
    Declaration,
    read_funding,
    read_links,
    require_valid,
)
from templates.common import forms
from templates.common.fields import input_for
from templates.common.options import MAX_OPTIONS
from templates.common.text import plain
from templates.group import labels as group_labels
from templates.practices import formatting

NO_CLUSTER = "0"
# The author's declarations: option value, ``Declaration`` attribute and label.
DECLARATIONS = {
    "rights": ("has_rights", "I have my employer's permission to share this text."),
    "publish": ("may_publish", "It may be published under {}."),
    "patients": ("names_no_patient", "No patient can be identified from it."),
}
_NAME_LIMIT = 80
_HINT_LIMIT = 2000
_NO_THEMES = (
    "This group has no themes yet. The chair or secretariat can add some with `/sig "
    "themes add`."
)
_AMOUNT_LIMIT = 30
_FUNDING_PREFIX = "funding_"


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeFormContext:
    """The options and context needed to render the practice form.

    ``clusters`` is set only when the form must ask for one. ``declared`` is None for
    editors, because only the author can consent to publication. ``remarks`` are the
    reviewers' requests by field. ``conflicts`` are the fields that someone else has
    changed since version ``since``. ``is_saved`` says that this text has a saved draft;
    ``drafts`` are the user's other drafts. ``defaults`` is the content of a new
    practice, ``contacts`` are possible contact details by field, and ``note`` confirms
    the last action.
    """

    themes: Sequence[Theme] = ()
    clusters: Sequence[Cluster] = ()
    licence: str = "CC-BY-4.0"
    declared: Declaration | None = None
    drafts: Sequence[Practice] = ()
    is_saved: bool = False
    defaults: PracticeContent = field(default_factory=PracticeContent)
    remarks: Mapping[str, Sequence[str]] = field(default_factory=dict)
    conflicts: Sequence[str] = ()
    since: int = 1
    contacts: Mapping[str, Sequence[str]] = field(default_factory=dict)
    note: str = ""


def input_of(name: str, content: PracticeContent) -> InputBlock:
    """Return the prefilled input for one field.

    A rich text input holds more than the 3,000 characters of a plain one
    (https://docs.slack.dev/reference/block-kit/block-elements/rich-text-input-element).
    """
    spec = FIELDS[name]
    is_required = name in REQUIRED
    if name in FORMATTABLE:
        document = document_of(content, name)
        element = RichTextInputElement(
            action_id=forms.VALUE,
            initial_value=to_slack(document) if document else None,
        )
        label = spec.label.text
        hint = formatting.field_hint(name)
        return forms.field(name, label, element, hint=hint, required=is_required)
    options = formatting.field_options(name)
    return input_for(
        spec,
        getattr(content, name),
        words=options,
        limit=formatting.max_length(name),
        placeholder=None,
        hint=None if options else formatting.field_hint(name),
        required=is_required,
    )


def with_remarks(blocks: Sequence[Block], context: PracticeFormContext) -> list[Block]:
    """Show the reviewers' requests as the hints of the fields that they concern."""
    for block in blocks:
        remarks = context.remarks.get(block.block_id or "")
        if remarks and isinstance(block, InputBlock):
            hint = " ".join(f"Reviewer's comment: {text}" for text in remarks)
            block.hint = PlainTextObject(text=plain(hint, _HINT_LIMIT))
    return list(blocks)


def _cluster(context: PracticeFormContext) -> list[InputBlock]:
    """Ask which cluster the author represents, if that is not known yet."""
    if not context.clusters:
        return []
    options = {
        str(cluster.id): cluster.name for cluster in context.clusters[: MAX_OPTIONS - 1]
    }
    return [
        forms.menu(
            "cluster",
            "Which cluster do you represent?",
            options | {NO_CLUSTER: "None of these"},
            None,
            placeholder=None,
            hint="It becomes your cluster, and your practices are credited to it.",
        )
    ]


def _themes(content: PracticeContent, context: PracticeFormContext) -> Sequence[Block]:
    """Return the theme menu, or a note: Slack rejects a menu without options."""
    if not context.themes:
        return [forms.note(_NO_THEMES)]
    options = {theme.slug: theme.label for theme in context.themes}
    return forms.multi_select(
        "themes",
        FIELDS["themes"].label.text,
        options,
        [slug for slug in content.themes if slug in options],
        placeholder=None,
        max_selected=MAX_THEMES,
        hint=(
            f"Select up to {MAX_THEMES}. The first determines its chapter in the "
            "white paper."
        ),
    )


def consent_inputs(
    content: PracticeContent, context: PracticeFormContext
) -> list[InputBlock]:
    """Return the inputs for visibility, attribution and consent to the licence."""
    declaration = context.declared
    if declaration is None:
        return []
    licence = group_labels.LICENCES.get(context.licence, context.licence)
    return [
        *(
            forms.radios(
                name,
                formatting.field(name),
                formatting.field_options(name),
                getattr(content, name),
                required=True,
            )
            for name in ("visibility", "attribution")
        ),
        forms.text(
            "printed_name",
            "Your name as it should appear",
            declaration.printed_name,
            limit=_NAME_LIMIT,
            hint="Only needed if you chose to be named above.",
        ),
        forms.checkboxes(
            "consent",
            "Please confirm",
            {
                tick: sentence.format(licence)
                for tick, (_, sentence) in DECLARATIONS.items()
            },
            [
                tick
                for tick, (attribute, _) in DECLARATIONS.items()
                if getattr(declaration, attribute)
            ],
            hint="You can withdraw the practice later with /practice withdraw.",
            required=True,
        ),
    ]


def _funding_input(spec: FieldSpec, funding: Funding | None) -> InputBlock:
    value = getattr(funding or Funding(), spec.attribute)
    name = _FUNDING_PREFIX + spec.attribute
    label = spec.label.text
    hint = spec.label.hint
    if spec.attribute == "currency":
        return forms.long_menu(name, label, value, hint=hint)
    if isinstance(spec.kind, ShortText):
        return forms.text(name, label, value, limit=spec.kind.limit, hint=hint)
    figures = None if value is None else f"{value:,}".replace(",", " ")
    return forms.text(name, label, figures, limit=_AMOUNT_LIMIT, hint=hint)


def _read_funding(values: Mapping[str, Any]) -> Funding | None:
    """Parse the funding inputs.

    Raises:
        InvalidInputError: An amount is invalid.
    """
    entered = {
        spec.attribute: (values.get(_FUNDING_PREFIX + spec.attribute) or "").strip()
        or None
        for spec in declared_fields(Funding)
    }
    funding, problems = read_funding(entered)
    require_valid(problems)
    return funding


def inputs_for(
    names: Iterable[str], content: PracticeContent, context: PracticeFormContext
) -> list[Block]:
    """Return the prefilled inputs for these fields."""
    blocks: list[Block] = []
    for name in names:
        match name:
            case "country":
                # A place can replace the country, but a coded region goes with it.
                needed = bool(content.nuts) or not content.nuts_name
                blocks += [forms.country(content.country, required=needed)]
            case "cluster":
                blocks += _cluster(context)
            case "themes":
                blocks += _themes(content, context)
            case "language":
                label = "Language of the original title"
                blocks += [forms.language(name, label, content.language)]
            case "nuts":
                blocks += [_region(content)]
            case "target_groups":
                label = formatting.field(name)
                chosen = content.target_groups
                blocks += forms.multi_select(
                    name, label, formatting.field_options(name), chosen
                )
            case "difficulty_kinds":
                blocks += [_difficulty_kinds(content)]
            case "funding":
                blocks += (
                    _funding_input(spec, content.funding)
                    for spec in declared_fields(Funding)
                )
            case _:
                blocks += [input_of(name, content)]
    return blocks


def _difficulty_kinds(content: PracticeContent) -> InputBlock:
    name = "difficulty_kinds"
    hint = f"Tick any that apply. {kinds_hint(content.difficulties)}".strip()
    ticked = content.difficulty_kinds
    label = formatting.field(name)
    return forms.checkboxes(name, label, DIFFICULTY_KINDS, ticked, hint=hint)


def kinds_hint(difficulty: str) -> str:
    """Return the kinds that a difficulty's wording suggests, if any."""
    labels = " · ".join(suggested_kinds(difficulty))
    return f"Suggested: {labels}" if labels else ""


def _region(content: PracticeContent) -> InputBlock:
    region = content.nuts_name or content.nuts
    hint = "For example, South Denmark."
    limit = FIELDS["nuts_name"].kind.limit
    return forms.text("nuts", "Region or place", region, limit=limit, hint=hint)


def read(names: Iterable[str], typed: Mapping[str, Any]) -> dict[str, Any]:
    """Return the submitted values, except rich text, which is read separately.

    Raises:
        InvalidInputError: An amount of money is invalid.
    """
    plain = (name for name in names if name in FIELDS and name not in FORMATTABLE)
    return {name: _read(name, typed) for name in plain}


def _read(name: str, values: Mapping[str, Any]) -> Any:
    value = values.get(name)
    default = FIELDS[name].default
    match FIELDS[name].kind:
        case records.EnumField(of=of):
            return of(value) if value else default
        case records.MultiChoiceField() | records.ReferenceList():
            return tuple(value or ())
        case records.IntegerField():
            return int(value) if value else None
        case records.TextList():
            return read_links(value or "")
        case records.NestedRecord():
            return _read_funding(values)
    return _read_text(value or "", is_nullable=default != "")


def _read_text(text: str, *, is_nullable: bool) -> str | None:
    if is_nullable:
        return text.strip() or None
    return text
