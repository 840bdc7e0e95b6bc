"""Registers in their tables: listed, locked, added, changed and removed alike."""

from dataclasses import dataclass, replace
from typing import Any, Generic, TypeVar

from sqlmodel import Session, col, select

from bot.domain.clusters import Listed
from bot.domain.errors import NotFoundError
from storage.mapping import record_of, values_of
from storage.vocabulary import require_new

R = TypeVar("R", bound=Listed)


@dataclass(frozen=True, slots=True)
class Rows(Generic[R]):
    """The table of a register; ``noun`` is what people call one of its records."""

    kind: type[R]
    table: Any
    noun: str

    def all(self, session: Session, sig_id: int) -> tuple[R, ...]:
        """Return the group's records in their order."""
        query = self._of(sig_id).order_by(col(self.table.position), col(self.table.id))
        return tuple(record_of(self.kind, row) for row in session.exec(query))

    def lock(self, session: Session, sig_id: int, record_id: int) -> R:
        """Return a record, and let nobody else change it until the commit.

        Raises:
            NotFoundError: there is none with this id in the group.
        """
        query = self._of(sig_id).where(self.table.id == record_id).with_for_update()
        row = session.exec(query).first()
        if row is None:
            raise NotFoundError(f"There is no such {self.noun} in this group.")
        return record_of(self.kind, row)

    def add(self, session: Session, sig_id: int, record: R) -> R:
        """Store a new record and return it with its id.

        Raises:
            InvalidInputError: the group has one with this slug.
        """
        require_new(record.slug, {each.slug for each in self.all(session, sig_id)})
        row = self.table(sig_id=sig_id, **values_of(record, self.table))
        session.add(row)
        session.flush()
        return replace(record, id=row.id)

    def save(self, session: Session, record: R) -> R:
        """Store a record that was locked before, as a new version."""
        row = session.get_one(self.table, record.id)
        row.sqlmodel_update(
            values_of(record, self.table) | {"version": row.version + 1}
        )
        session.flush()
        return record_of(self.kind, row)

    def remove(self, session: Session, record: R) -> None:
        """Forget a record that was locked before."""
        session.delete(session.get_one(self.table, record.id))
        session.flush()

    def _of(self, sig_id: int) -> Any:
        query = select(self.table).where(self.table.sig_id == sig_id)
        return query.execution_options(populate_existing=True)
