"""Pages of a list: a few rows at a time, with buttons that keep the place."""

from collections.abc import Callable, Sequence
from typing import Generic, TypeVar

from slack_sdk.models.blocks import ButtonElement, SectionBlock

from templates.messages import button, section

T = TypeVar("T")
PAGE = 10
_NAMES = ("Earlier", "Later")
# What a button carries for the place that it leads to.
Value = Callable[[int], str]


class Page(Generic[T]):
    """The page of a list that begins at ``offset``, or its last: it may have shrunk."""

    def __init__(self, entries: Sequence[T], offset: int, size: int = PAGE) -> None:
        self.total, self.size = len(entries), size
        self.first = min(max(0, offset), max(0, self.total - 1) // size * size)
        self.entries = entries[self.first : self.first + size]

    @property
    def shown(self) -> str:
        """Which entries are on it, where there are several pages."""
        where = f", {self.first + 1} to {self.first + len(self.entries)}"
        return where if self.total > self.size else ""

    def buttons(
        self, feature: str, value: Value = str, names: tuple[str, str] = _NAMES
    ) -> list[ButtonElement]:
        """Return the buttons to the other pages of a feature's list."""
        return turning(
            turns(feature), self.first, self.total, value, size=self.size, names=names
        )


def turning(
    actions: tuple[str, str],
    first: int,
    total: int,
    value: Value = str,
    *,
    size: int = PAGE,
    names: tuple[str, str] = _NAMES,
) -> list[ButtonElement]:
    """Return the buttons to the pages around that which begins at ``first``."""
    (before, after), places = actions, []
    if first > 0:
        places.append((names[0], before, max(0, first - size)))
    if first + size < total:
        places.append((names[1], after, first + size))
    return [button(text, action, value(at)) for text, action, at in places]


def turns(feature: str) -> tuple[str, str]:
    """Return the action ids of the buttons that turn the pages of a feature's list."""
    return f"{feature}_page_before", f"{feature}_page_after"


def read_page(value: str) -> tuple[int, int]:
    """Read which record's list a button belongs to, and where its page begins.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    record_id, _, offset = value.partition(":")
    return int(record_id), max(0, int(offset or 0))


def row(text: str, action_id: str, record_id: int) -> SectionBlock:
    """Return one line of a list, already escaped, with a button that shows more."""
    return section(text, button("Show", action_id, record_id))
