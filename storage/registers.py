"""Registers in their tables, all kept alike, and the short names of their records."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeVar

from sqlmodel import Session

from bot.domain.clusters import Listed, Theme
from bot.domain.errors import InvalidInputError
from storage.mapping import values_of
from storage.queries import Query, Records, column
from storage.statements import delete_rows, insert_record, revise_rows

R = TypeVar("R", bound=Listed | Theme)
K = TypeVar("K", str, int)


class Rows(Records[R]):
    """The table of a register; ``noun`` is what people call one of its records."""

    def __init__(
        self, kind: type[R], table: Any, noun: str, **also: Sequence[Any]
    ) -> None:
        self.noun, query = noun, Query(kind, table, "position", **also)
        super().__init__(table, query.all, f"There is no such {noun} in this group.")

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
        return self._load(session, id=record.id)[0]

    def remove(self, session: Session, record: R) -> None:
        """Forget a record that was locked before."""
        delete_rows(session, self.table, id=record.id)


def ids_of(kind: str, wanted: Iterable[K], *, known: Mapping[K, int]) -> list[int]:
    """Return the ids of things by what people call them, each once.

    Raises:
        InvalidInputError: one of them is not known.
    """
    names = list(dict.fromkeys(wanted))
    unknown = [str(name) for name in names if name not in known]
    if unknown:
        message = f"I do not know the {kind} {', '.join(unknown)}."
        raise InvalidInputError({f"{kind}s": message})
    # Two words may stand for one thing: a theme and one that was merged into it.
    return list(dict.fromkeys(known[name] for name in names))


def require_new(key: str, known: Iterable[str]) -> None:
    """Let a new short name pass.

    Raises:
        InvalidInputError: something has it already.
    """
    if key in known:
        message = f"There is already one with the short name {key}."
        raise InvalidInputError({"key": message})
