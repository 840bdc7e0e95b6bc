"""Registers in their tables: listed, locked, added, changed and removed alike."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Generic, TypeVar

from sqlmodel import Session

from bot.domain.clusters import Listed, Theme
from storage.mapping import values_of
from storage.queries import Query, column
from storage.statements import delete_rows, insert_record, lock_rows, revise_rows
from storage.vocabulary import require_new

R = TypeVar("R", bound=Listed | Theme)


class Rows(Generic[R]):
    """The table of a register; ``noun`` is what people call one of its records."""

    def __init__(
        self, kind: type[R], table: Any, noun: str, **also: Sequence[Any]
    ) -> None:
        self.table, self.noun = table, noun
        self._query = Query(kind, table, "position", **also)
        self.missing = f"There is no such {noun} in this group."

    def all(self, session: Session, sig_id: int) -> tuple[R, ...]:
        """Return the group's records in their order."""
        return self._query.all(session, sig_id=sig_id)

    def lock(self, session: Session, sig_id: int, record_id: int) -> R:
        """Return a record, and let nobody else change it until the commit.

        Raises:
            NotFoundError: there is none with this id in the group.
        """
        lock_rows(session, self.table, sig_id=sig_id, id=record_id)
        return self._query.one(session, self.missing, sig_id=sig_id, id=record_id)

    def add(self, session: Session, sig_id: int, record: R) -> R:
        """Store a new record and return it with its id.

        Raises:
            InvalidInputError: the group has one with this slug.
        """
        require_new(record.slug, column(session, self.table.slug, sig_id=sig_id))
        new = insert_record(session, self.table, record, sig_id=sig_id)
        return replace(record, id=new)

    def save(self, session: Session, record: R) -> R:
        """Store a record that was locked before, as a new version."""
        revise_rows(session, self.table, values_of(record, self.table), id=record.id)
        return self._query.one(session, self.missing, id=record.id)

    def remove(self, session: Session, record: R) -> None:
        """Forget a record that was locked before."""
        delete_rows(session, self.table, id=record.id)
