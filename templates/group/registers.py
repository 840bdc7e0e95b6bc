"""Generic register views: forms built from field declarations, lists and cards."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    ButtonElement,
    ExternalDataSelectElement,
    InputBlock,
    PlainTextInputElement,
    PlainTextObject,
)
from slack_sdk.models.views import View

from bot.domain.common.places import country_names
from bot.domain.common.records import (
    Country,
    Day,
    UrlField,
    declared_fields,
    form_fields,
)
from bot.domain.group.clusters import Cluster, Network
from bot.domain.group.registers import EditResult, RecordCard, RecordList
from templates.common import fields, forms, pagination
from templates.common.expandable import ExpandableModal
from templates.common.forms import RecordModalState
from templates.common.long_menus import LONG_MENUS
from templates.common.messages import Confirm, Post, button, fallback_text, row
from templates.common.text import mrkdwn, safe_url, truncate
from templates.common.words import count, country, long_date

_CONFLICT = (
    ":warning: Someone else saved this {} while you were editing. Your changes below "
    "haven't been saved; select *Save* again to overwrite theirs. Their version says:"
)
_VALUE_LIMIT = 250
_NOTICE_LIMIT = 2500


def inputs(record: Any, *names: str) -> list[InputBlock]:
    """Return the inputs for all of a record's fields, or only the named ones."""
    return [
        fields.input_for(field, getattr(record, field.attribute))
        for field in form_fields(type(record), names)
    ]


def conflict_notice(
    noun: str, result: EditResult[Any], *extra_lines: str, names: Collection[str] = ()
) -> list[Block]:
    """Return an edit conflict notice listing the saved values that differ."""
    if result.unsaved is None:
        return []
    record = type(result.stored)
    lines = [_CONFLICT.format(noun)]
    for field in form_fields(record, names) if names else declared_fields(record):
        both = (
            getattr(version, field.attribute)
            for version in (result.stored, result.unsaved)
        )
        saved, unsaved = (fields.display_text(field, value) for value in both)
        if field.label.text and saved != unsaved:
            text = truncate(mrkdwn(saved), _VALUE_LIMIT) if saved else "_empty_"
            lines.append(f"*{field.label.text}:* {text}")
    return [forms.note(truncate("\n".join((*lines, *extra_lines)), _NOTICE_LIMIT))]


def name_with_acronym(record: Cluster | Network) -> str:
    """Return the escaped name with its acronym."""
    name = record.name
    acronym = record.acronym
    shows_acronym = acronym and acronym not in name
    return (
        f"{mrkdwn(name)} ({mrkdwn(acronym or '')})" if shows_acronym else mrkdwn(name)
    )


def address(url: str | None) -> str:
    """Return a Slack link, or an empty string if the URL is unsafe."""
    safe = safe_url(url or "")
    return f"<{safe}>" if safe else ""


def generic_listing(
    noun: str, records: RecordList[RecordCard[Any]], offset: int
) -> Post:
    """Return one page of a generic register's list."""
    rows = [(c.record.id, _line(c.record)) for c in records.cards]
    head = count_heading(noun, rows, offset)
    return listing(noun, head, rows, offset=offset, may_add=records.may_manage)


def count_heading(noun: str, records: Sequence[object], offset: int) -> str:
    """Return a list heading with the record count and the range shown."""
    page = pagination.ListPage(records, offset)
    heading = f"*{count(len(records), noun)}*{page.range_text}"
    return heading if records else f"No {noun}s yet."


def generic_card(noun: str, record_card: RecordCard[Any], text: str) -> Post:
    """Return a generic record's card with its actions; ``text`` is a prefix."""
    record = record_card.record
    question = f"{record.name} will be removed from the list."
    buttons = [
        button("Edit", f"{noun}s_edit", record.id),
        remove(noun, record.id, question),
    ]
    head = f"{text}*{mrkdwn(record.name)}*"
    slug = f"ID: {mrkdwn(record.slug)}"
    return card(head, slug, _facts(record), buttons if record_card.may_manage else [])


def remove(noun: str, record_id: int, said: str) -> ButtonElement:
    """Return a Remove button with a confirmation dialog."""
    warning = PlainTextObject(text=f"{said} This can't be undone.")
    confirm = Confirm(f"Remove this {noun}?", warning, "Remove", "Cancel")
    return button(
        "Remove", f"{noun}s_remove", record_id, confirm=confirm, style="danger"
    )


def form(
    noun: str,
    about: RecordModalState,
    edited: EditResult[Any],
    asks: Sequence[Block] = (),
) -> View:
    """Return a record's form; ``asks`` replaces the default inputs."""
    title = noun.capitalize() if about.record_id else f"Add a {noun}"
    blocks = asks or [*conflict_notice(noun, edited), *inputs(edited.form_record)]
    view = forms.modal(f"{noun}_details", about, blocks, title=title)
    return ExpandableModal(view, type(edited.stored))


def _line(record: Any) -> str:
    facts = [value for _, value in _facts(record, Country)]
    facts += [f"{name.lower()} {value}" for name, value in _facts(record, Day)]
    return " — ".join(filter(None, (f"*{mrkdwn(record.name)}*", ", ".join(facts))))


def _facts(record: Any, *kinds: type[Any]) -> Iterator[tuple[str, str]]:
    """Yield the escaped label and value of each field other than the name."""
    for field in declared_fields(type(record)):
        value = getattr(record, field.attribute)
        is_selected = (
            isinstance(field.kind, kinds) if kinds else field.attribute != "name"
        )
        if field.label.text and value and is_selected:
            yield field.label.text, _fact(field.kind, value)


def _fact(kind: Any, value: Any) -> str:
    if isinstance(kind, Day):
        return long_date(value)
    if isinstance(kind, UrlField):
        return address(value) or mrkdwn(value)
    if isinstance(kind, Country):
        return mrkdwn(country(value))
    return mrkdwn(str(value))


def listing(
    noun: str,
    head: str,
    rows: Sequence[tuple[int, str]],
    *,
    offset: int,
    may_add: bool,
    extra: ButtonElement | None = None,
) -> Post:
    """Return one page of a list; ``rows`` holds the id and line of every record."""
    page = pagination.ListPage(rows, offset)
    return Post.of(
        head,
        [
            pagination.row(line, f"{noun}s_show", record_id)
            for record_id, line in page.entries
        ],
        row(*page.buttons(f"{noun}s")),
        extra,
        button(f"Add a {noun}", f"{noun}s_add") if may_add else None,
        text=fallback_text(head, *(line for _, line in page.entries)),
    )


def card(
    head: str,
    meta: str,
    parts: Iterable[tuple[str, str]],
    buttons: Sequence[ButtonElement],
    remarks: Iterable[str] = (),
) -> Post:
    """Return a record card: heading, context line, fields, buttons and tips."""
    lines = [f"*{name}:* {value}" for name, value in parts if value]
    body = forms.note(meta), "\n".join(lines), map(forms.note, remarks)
    return Post.of(head, body, buttons, text=fallback_text(head, *lines))


def with_name(blank: View, name: str) -> View:
    """Enter a name in a blank form, whose first text field is the record's name.

    A country after the name goes into the form's country menu, if it has one.
    """
    blocks = (block for block in blank.blocks or () if isinstance(block, InputBlock))
    elements = {block.block_id: block.element for block in blocks}
    menu = elements.get("country")
    bare_name, code = country_names.split_country(name)
    if code and isinstance(menu, ExternalDataSelectElement):
        menu.initial_option = LONG_MENUS["country"].option(code)
        name = bare_name
    first = next(e for e in elements.values() if isinstance(e, PlainTextInputElement))
    first.initial_value = name[: first.max_length] or None
    return blank
