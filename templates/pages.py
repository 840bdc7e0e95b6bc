"""Pages of a list: a few rows at a time, with buttons that keep the place."""

from collections.abc import Callable, Sequence
from typing import TypeVar

from slack_sdk.models.blocks import Block, ButtonElement, SectionBlock

from templates import messages
from templates.messages import button, section

T = TypeVar("T")
PAGE = 10
BEFORE = "page_before"
AFTER = "page_after"


def page_of(entries: Sequence[T], offset: int, size: int = PAGE) -> Sequence[T]:
    """Return the entries of the page that begins there; a list may have shrunk."""
    return entries[start_of(len(entries), offset, size) :][:size]


def start_of(total: int, offset: int, size: int = PAGE) -> int:
    """Return where the page begins: at an entry that is there."""
    last = max(0, total - 1) // size * size
    return min(max(0, offset), last)


def shown(total: int, offset: int, size: int = PAGE) -> str:
    """Return which entries are on the page, where there are several pages."""
    if total <= size:
        return ""
    first = start_of(total, offset, size)
    return f", {first + 1} to {min(first + size, total)}"


def turning(
    actions: tuple[str, str],
    first: int,
    total: int,
    *,
    value: Callable[[int], str] = str,
    size: int = PAGE,
    names: tuple[str, str] = ("Earlier", "Later"),
) -> list[ButtonElement]:
    """Return the buttons to the pages before and after that which begins at ``first``.

    ``value`` tells what a button carries for the place it leads to.
    """
    (before, after), places = actions, []
    if first > 0:
        places.append((names[0], before, max(0, first - size)))
    if first + size < total:
        places.append((names[1], after, first + size))
    return [button(text, action, value(at)) for text, action, at in places]


def turns(feature: str) -> tuple[str, str]:
    """Return the action ids of the buttons that turn the pages of a feature's list."""
    return f"{feature}_{BEFORE}", f"{feature}_{AFTER}"


def pager(
    feature: str, total: int, offset: int, value: Callable[[int], str] = str
) -> list[Block]:
    """Return the buttons to the other pages of a feature's list."""
    first = start_of(total, offset)
    return messages.row(*turning(turns(feature), first, total, value=value))


def pager_of(feature: str, record_id: int, total: int, *, offset: int) -> list[Block]:
    """Return the same for a list that belongs to one record."""
    return pager(feature, total, offset, lambda at: f"{record_id}:{at}")


def read_page(value: str) -> tuple[int, int]:
    """Read which record's list a button belongs to, and where its page begins.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    record_id, _, offset = value.partition(":")
    return int(record_id), max(0, int(offset or 0))


def row(text: str, action_id: str, record_id: int) -> SectionBlock:
    """Return one line of a list, already escaped, with a button that shows more."""
    return section(text, button("Show", action_id, str(record_id)))
