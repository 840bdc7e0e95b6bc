"""Generic storage for registers, and slug lookups."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.clusters import RegisterRecord, Theme
from storage.common.mapping import values_of
from storage.common.queries import Repository, TableQuery, column
from storage.common.statements import delete_rows, insert_record, revise_rows


class RegisterTable[R: RegisterRecord | Theme](Repository[R]):
    """A register's table; ``noun`` is the user-facing word for one record."""

    def __init__(
        self, kind: type[R], table: Any, noun: str, **joins: Sequence[Any]
    ) -> None:
        self.noun = noun
        query = TableQuery(kind, table, "position", **joins)
        super().__init__(table, query.all, f"I can't find that {noun} in this group.")

    def add(self, session: Session, sig_id: int, record: R) -> R:
        """Store a new record and return it with its id.

        Raises:
            InvalidInputError: The slug is taken.
        """
        require_new(record.slug, column(session, self.table.slug, sig_id=sig_id))
        new = insert_record(session, self.table, record, sig_id=sig_id)
        return replace(record, id=new)

    def save(self, session: Session, record: R) -> R:
        """Update a locked record and return its new version."""
        revise_rows(session, self.table, values_of(record, self.table), id=record.id)
        return self._load(session, id=record.id)[0]

    def remove(self, session: Session, record: R) -> None:
        """Delete a locked record."""
        delete_rows(session, self.table, id=record.id)


def ids_of[K: (str, int)](
    kind: str, keys: Iterable[K], *, known: Mapping[K, int]
) -> list[int]:
    """Resolve slugs or numbers to distinct ids.

    Raises:
        InvalidInputError: One of them is unknown.
    """
    names = list(dict.fromkeys(keys))
    unknown = [str(name) for name in names if name not in known]
    if unknown:
        message = f"I can't find the {kind} {', '.join(unknown)}."
        raise InvalidInputError({f"{kind}s": message})
    # Two slugs can resolve to one id, as when a theme was merged into another.
    return list(dict.fromkeys(known[name] for name in names))


def require_new(key: str, taken: Iterable[str]) -> None:
    """Check that a key is unused.

    Raises:
        InvalidInputError: It is taken.
    """
    if key in taken:
        message = f"The ID {key} is already in use."
        raise InvalidInputError({"key": message})
