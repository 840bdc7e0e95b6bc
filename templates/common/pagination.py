"""Pagination for lists in Slack messages."""

from collections.abc import Callable, Sequence

from slack_sdk.models.blocks import ButtonElement, SectionBlock

from templates.common.button_values import ButtonValue
from templates.common.messages import button, section

PAGE_SIZE = 10
_BUTTON_LABELS = ("Previous", "Next")
# Builds a button's value from the offset that it leads to.
PageValue = Callable[[int], str | ButtonValue]


class RecordPageButton(ButtonValue, template="{record_id}[:{offset}]"):
    """A page of a list that belongs to a record, such as a section's comments."""

    record_id: int
    offset: int = 0

    @classmethod
    def of(cls, record_id: int) -> PageValue:
        """Return the function that makes the values of a record's paging buttons."""
        return lambda offset: cls(record_id=record_id, offset=offset)


class ListPage[T]:
    """The page that starts at ``offset``, or the last page if the list has shrunk."""

    def __init__(
        self, entries: Sequence[T], offset: int, size: int = PAGE_SIZE
    ) -> None:
        self.total = len(entries)
        self.size = size
        self.first = min(max(0, offset), max(0, self.total - 1) // size * size)
        self.entries = entries[self.first : self.first + size]

    @property
    def range_text(self) -> str:
        """The range of entries on this page, or "" if there is only one page."""
        span = f", {self.first + 1} to {self.first + len(self.entries)}"
        return span if self.total > self.size else ""

    def buttons(
        self,
        feature: str,
        value: PageValue = str,
        names: tuple[str, str] = _BUTTON_LABELS,
    ) -> list[ButtonElement]:
        """Return the previous and next buttons for a feature's list."""
        return paging_buttons(
            paging_action_ids(feature),
            self.first,
            self.total,
            value,
            size=self.size,
            names=names,
        )


def paging_buttons(
    actions: tuple[str, str],
    first: int,
    total: int,
    value: PageValue = str,
    *,
    size: int = PAGE_SIZE,
    names: tuple[str, str] = _BUTTON_LABELS,
) -> list[ButtonElement]:
    """Return the previous and next buttons for the page starting at ``first``."""
    (before, after) = actions
    targets = []
    if first > 0:
        targets.append((names[0], before, max(0, first - size)))
    if first + size < total:
        targets.append((names[1], after, first + size))
    return [button(text, action, value(offset)) for text, action, offset in targets]


def paging_action_ids(feature: str) -> tuple[str, str]:
    """Return the action ids of a feature's previous and next buttons."""
    return f"{feature}_page_before", f"{feature}_page_after"


def row(text: str, action_id: str, record_id: int) -> SectionBlock:
    """Return a list row of escaped text with a button that opens the record."""
    return section(text, button("View", action_id, record_id))
