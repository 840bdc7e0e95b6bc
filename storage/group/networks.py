"""A group's related networks, projects and platforms."""

from collections.abc import Iterable

from sqlmodel import Session

from bot.domain.group.clusters import Network
from storage.common.conditions import Not
from storage.common.queries import TableQuery, pairs
from storage.group.registers import RegisterTable, ids_of
from storage.tables import NetworkRow, PersonRow

ROWS = RegisterTable(Network, NetworkRow, "network")
networks = ROWS.all
lock = ROWS.lock
_LIAISONS = TableQuery(
    lambda row: (row.liaison_person_id, row.user_id),
    NetworkRow,
    user_id=(NetworkRow.liaison_person_id, PersonRow.user_id),
)


def liaisons(session: Session, sig_id: int) -> dict[int, str]:
    """Return the Slack user ids of the contact people, by person id."""
    return dict(_LIAISONS.all(session, sig_id=sig_id, user_id=Not(None)))


def network_ids(session: Session, sig_id: int, slugs: Iterable[str]) -> list[int]:
    """Return the ids of the networks with these slugs.

    Raises:
        InvalidInputError: A slug is unknown.
    """
    slug_list = list(slugs)
    if not slug_list:
        return []
    ids = pairs(session, NetworkRow.slug, NetworkRow.id, sig_id=sig_id)
    return ids_of("network", slug_list, known=ids)
