"""The Slack accounts of members and former members."""

from typing import NamedTuple

from sqlmodel import Session, col, select

from bot.domain.group.models import PersonState
from storage.group.directory import FORMER_MEMBERS
from storage.tables import MembershipRow, PersonRow, SigRow


class MemberAccount(NamedTuple):
    """A member's account; ``team_id`` is the workspace of their group."""

    user_id: str
    team_id: str
    is_outside: bool


def of_all_members(session: Session) -> list[MemberAccount]:
    """Return the active accounts of all groups' members."""
    query = (
        select(PersonRow.user_id, PersonRow.team_id, SigRow.team_id)
        .join(MembershipRow, col(MembershipRow.person_id) == PersonRow.id)
        .join(SigRow, col(SigRow.id) == MembershipRow.sig_id)
        .where(PersonRow.state == PersonState.ACTIVE)
        .distinct()
    )
    return [
        MemberAccount(user_id, team_id, is_outside=own_team_id != team_id)
        for user_id, own_team_id, team_id in session.exec(query)
        if user_id and team_id
    ]


def of_former_members(session: Session, sig_id: int) -> set[str]:
    """Return the user ids of those who left a group or were removed."""
    rows = FORMER_MEMBERS.rows(session, sig_id=sig_id)
    return {row.person.user_id for row in rows if row.person.user_id}
