"""Reads which clusters succeeded which, so that old records show current names."""

from typing import Any

from sqlmodel import Session

from bot.domain.group.successions import Lineage, Succession, SuccessionPair
from storage.common.mapping import record_of
from storage.common.queries import TableQuery, through
from storage.group.directory import CLUSTERS, KEY
from storage.tables import SuccessionPartRow, SuccessionRow

_SUCCESSIONS = TableQuery(Succession, SuccessionRow)


PARTS = TableQuery(
    lambda row: record_of(
        SuccessionPair, row, predecessor=row.old or "", successor=row.new or ""
    ),
    SuccessionPartRow,
    old=(SuccessionPartRow.predecessor_id, *KEY),
    new=(SuccessionPartRow.successor_id, *KEY),
    **through(
        SuccessionPartRow.succession_id, SuccessionRow.sig_id, SuccessionRow.undone_at
    ),
)


def all_successions(
    session: Session, sig_id: int, *, undone: bool = False
) -> tuple[Succession, ...]:
    """Return a group's successions in order of creation.

    Undone ones are included only if ``undone`` is set.
    """
    return load_successions(session, sig_id, **{} if undone else {"undone_at": None})


def lineage(session: Session, sig_id: int) -> Lineage:
    """Return a group's cluster lineage, with the current cluster names."""
    names = {row.key: row.name for row in CLUSTERS.rows(session, sig_id=sig_id)}
    return Lineage(all_successions(session, sig_id), names)


def load_successions(
    session: Session, sig_id: int, **where: Any
) -> tuple[Succession, ...]:
    rows = _SUCCESSIONS.rows(session, sig_id=sig_id, **where)
    parts = PARTS.by(session, "succession_id", succession_id=[row.id for row in rows])
    return tuple(record_of(Succession, row, parts=parts[row.id]) for row in rows)
