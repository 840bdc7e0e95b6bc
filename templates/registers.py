"""Registers in Slack: inputs and notes as fields declare them, lists and cards."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    ButtonElement,
    InputBlock,
    PlainTextObject,
)
from slack_sdk.models.views import View

from bot.domain.countries import COUNTRIES
from bot.domain.records import Address, Country, Day, Declared, asked, declared
from bot.domain.registers.edited import Shelf
from templates import fields, forms, pages
from templates.forms import About
from templates.growing import Growing
from templates.messages import Post, Sure, button, row, section
from templates.text import cut, link, mrkdwn

_MEANWHILE = (
    ":warning: Somebody else saved this {} while you were typing. Yours is below, "
    "not saved yet; press *Save* again to keep it. Where the two differ, it now says:"
)
_SHOWN = 250
_ALL_SHOWN = 2500
_TEXT = 3500


def inputs(record: Any, *names: str) -> list[InputBlock]:
    """Return the inputs of a record's form, or only those of some fields."""
    return [
        fields.ask(each, getattr(record, each.attribute))
        for each in asked(type(record), names)
    ]


def meanwhile(
    noun: str,
    typed: Any,
    stored: Any,
    *more: str,
    names: Collection[str] = (),
) -> list[Block]:
    """Return what somebody else saved, where it is not what is typed here."""
    if stored is None:
        return []
    shown = asked(type(stored), names) if names else declared(type(stored))
    lines = [
        f"*{each.label.text}:* {cut(mrkdwn(now), _SHOWN) if now else '_empty_'}"
        for each in shown
        if each.label.text
        if (now := _said(each, stored)) != _said(each, typed)
    ]
    text = "\n".join((_MEANWHILE.format(noun), *lines, *more))
    return [forms.note(cut(text, _ALL_SHOWN))]


def _said(field: Declared, record: Any) -> str:
    return fields.said(field, getattr(record, field.attribute))


def shelf(noun: str, found: Shelf[Any], offset: int) -> Post:
    """List the records of a register that has nothing particular."""
    count = len(found.records)
    many = f"1 {noun}" if count == 1 else f"{count} {noun}s"
    head = f"*{many}*{pages.shown(count, offset)}" if count else f"No {noun}s yet."
    rows = [(each.id, _line(each)) for each in found.records]
    return listing(noun, head, rows, offset=offset, may_add=found.may_manage)


def one(noun: str, found: Shelf[Any], *, saved: bool) -> Post:
    """Show one of them, with what can be done about it."""
    record, value = found.records[0], str(found.records[0].id)
    head = f"{'Saved. ' if saved else ''}*{mrkdwn(record.name)}*"
    sure = Sure(
        title=f"Remove this {noun}?",
        text=PlainTextObject(text=f"{record.name} is taken out of the list."),
        yes="Remove",
        no="Keep",
    )
    buttons = [
        button("Edit", f"{noun}s_edit", value),
        button("Remove", f"{noun}s_remove", value, sure=sure, style="danger"),
    ]
    slug = f"short name {mrkdwn(record.slug)}"
    return card(head, slug, _facts(record), buttons if found.may_manage else [])


def form(noun: str, about: About, record: Any, stored: Any = None) -> View:
    """Return their form; ``stored`` is what somebody else saved meanwhile."""
    title = noun.capitalize() if about.record_id else f"Add a {noun}"
    blocks = [*meanwhile(noun, record, stored), *inputs(record)]
    view = forms.modal(f"{noun}_details", about, blocks, title=title, submit="Save")
    return Growing(view, type(record))


def _line(record: Any) -> str:
    said = [value for _, value in _facts(record, Country)]
    said += [f"{name.lower()} {value}" for name, value in _facts(record, Day)]
    return " — ".join(filter(None, (f"*{mrkdwn(record.name)}*", ", ".join(said))))


def _facts(record: Any, *kinds: type[Any]) -> Iterator[tuple[str, str]]:
    """Yield what a record says beside its name: label and value, escaped."""
    for each in declared(type(record)):
        value = getattr(record, each.attribute)
        is_meant = isinstance(each.kind, kinds) if kinds else each.attribute != "name"
        if each.label.text and value and is_meant:
            yield each.label.text, _fact(each.kind, str(value))


def _fact(kind: Any, value: str) -> str:
    if isinstance(kind, Address):
        return f"<{address}>" if (address := link(value)) else mrkdwn(value)
    return mrkdwn(COUNTRIES.get(value, value) if isinstance(kind, Country) else value)


def listing(
    noun: str, head: str, rows: Sequence[tuple[int, str]], *, offset: int, may_add: bool
) -> Post:
    """Return a page of a list; ``rows`` are the ids and lines of all records."""
    page = pages.page_of(rows, offset)
    blocks: list[Block] = [section(head)]
    blocks += [pages.row(line, f"{noun}s_show", record_id) for record_id, line in page]
    blocks += pages.pager(f"{noun}s", len(rows), offset)
    add = button(f"Add a {noun}", f"{noun}s_add")
    return post((head, *(line for _, line in page)), blocks, [add] if may_add else [])


def card(
    head: str,
    meta: str,
    parts: Iterable[tuple[str, str]],
    buttons: Sequence[ButtonElement],
    remarks: Iterable[str] = (),
) -> Post:
    """Return a record: what it is called, a small line, what else it says, advice."""
    lines = [f"*{name}:* {value}" for name, value in parts if value]
    blocks: list[Block] = [section(head), forms.note(meta)]
    blocks += [section("\n".join(lines))] if lines else []
    blocks += map(forms.note, remarks)
    return post((head, *lines), blocks, buttons)


def post(
    lines: Iterable[str], blocks: Sequence[Block], buttons: Sequence[ButtonElement]
) -> Post:
    """Return a message with buttons below, and its lines for screen readers."""
    return Post(text=cut("\n".join(lines), _TEXT), blocks=[*blocks, *row(*buttons)])
