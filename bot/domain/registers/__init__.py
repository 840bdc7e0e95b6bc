"""What a register shows, which record is meant, and a form that two people saved."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Generic, TypeVar

from bot.domain import names
from bot.domain.errors import NotFoundError

T = TypeVar("T")
_MOST = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class Card(Generic[T]):
    """A record of a register, and whether the reader may change it."""

    record: T
    may_manage: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Shelf(Generic[T]):
    """The cards of a register, and whether the reader may add one."""

    cards: tuple[T, ...]
    may_manage: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Edited(Generic[T]):
    """``stored`` is what holds now; ``typed`` what was not saved.

    ``typed`` is set when somebody else saved while the form was open: both are shown
    then, and saving once more keeps one's own.
    """

    stored: T
    typed: T | None = None

    @property
    def shown(self) -> T:
        """What stands in the form."""
        return self.stored if self.typed is None else self.typed


def find(kind: str, typed: str, known: Collection[tuple[str, str, T]]) -> T:
    """Return the record that is meant; ``known`` are words, title and record.

    Raises:
        NotFoundError: none is meant, or several; the message names the nearest.
    """
    # Two may have one title, such as a former cluster and one that took its name.
    titles = {id(record): title for _, title, record in known}
    records = {id(record): record for _, _, record in known}
    found = names.matches(typed, [(word, id(record)) for word, _, record in known])
    if len(found) == 1:
        return records[found[0]]
    lists = f"/sig {kind}s lists all."
    if found:
        several = "; ".join(titles[each] for each in found[:_MOST])
        raise NotFoundError(
            f"“{typed}” fits several {kind}s: {several}. Please type more of the name."
        )
    if not typed:
        raise NotFoundError(f"Which {kind}? Type its name after it. {lists}")
    near = names.close(typed, {title for _, title, _ in known})
    hint = f"Did you mean {' or '.join(near)}? " if near else ""
    raise NotFoundError(f"I do not know a {kind} called “{typed}”. {hint}{lists}")
