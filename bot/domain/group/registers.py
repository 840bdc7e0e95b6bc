"""Shared register types: cards, lookup by name and edit conflicts."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Generic, TypeVar

from bot.domain.common import names
from bot.domain.common.errors import NotFoundError

T = TypeVar("T")
_MOST = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCard(Generic[T]):
    """A register record, and whether the reader may edit it."""

    record: T
    may_manage: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordList(Generic[T]):
    """A register's cards, and whether the reader may add a record."""

    cards: tuple[T, ...]
    may_manage: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class EditResult(Generic[T]):
    """The result of an edit: the ``stored`` record and any unsaved ``typed`` one.

    ``typed`` is set if someone else saved while the form was open. Both versions are
    then shown, and saving again overwrites the other person's.
    """

    stored: T
    typed: T | None = None

    @property
    def shown(self) -> T:
        """The version to show in the form."""
        return self.stored if self.typed is None else self.typed


def find(kind: str, typed: str, known: Collection[tuple[str, str, T]]) -> T:
    """Find a record by name; ``known`` holds (name, title, record) triples.

    Raises:
        NotFoundError: There is no match, or several. The message lists the closest.
    """
    # Titles are not unique: a new cluster may take a former cluster's name.
    titles = {id(record): title for _, title, record in known}
    records = {id(record): record for _, _, record in known}
    matches = names.matches(typed, [(word, id(record)) for word, _, record in known])
    if len(matches) == 1:
        return records[matches[0]]
    see_list = f"See the full list with /sig {kind}s."
    if matches:
        several = "; ".join(titles[each] for each in matches[:_MOST])
        raise NotFoundError(
            f"“{typed}” matches several {kind}s: {several}. Please enter more of the "
            "name."
        )
    if not typed:
        raise NotFoundError(f"Which {kind}? Add its name to the command. {see_list}")
    near = names.similar(typed, {title for _, title, _ in known})
    hint = f"Did you mean {' or '.join(near)}? " if near else ""
    raise NotFoundError(f"I can't find a {kind} called “{typed}”. {hint}{see_list}")
