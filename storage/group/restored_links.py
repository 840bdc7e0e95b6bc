"""Tells the email links of restored records from those of lost ones."""

from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.lineage import Epoch
from bot.domain.group.mailboxes import EPOCH_SEPARATOR, LinkPurpose, SignedLink
from storage import tables
from storage.common.conditions import Before
from storage.common.queries import column

_LINKED_BY: dict[LinkPurpose, Any] = {
    LinkPurpose.MEETING: tables.MeetingRow.id,
    LinkPurpose.POLL: tables.PollRow.id,
    LinkPurpose.CALL: tables.CallRow.id,
    LinkPurpose.PRACTICE: tables.PracticeRow.id,
    LinkPurpose.EDIT: tables.PracticeRow.id,
    LinkPurpose.OBJECTION: tables.PracticeCorrectionRow.id,
    LinkPurpose.PAPER: tables.EditionRow.id,
    LinkPurpose.POSITION: tables.RecommendationRow.number,
    LinkPurpose.VOTE: tables.DecisionRow.number,
    LinkPurpose.ACTION: tables.ActionItemRow.number,
}


def extend_secrets(session: Session, epoch: Epoch) -> None:
    """Make the signatures of future links differ from those of earlier epochs."""
    secret = col(tables.MailboxRow.secret) + f"{EPOCH_SEPARATOR}{epoch.token}"
    session.connection().execute(sa.update(tables.MailboxRow).values(secret=secret))


def has_restored_target(session: Session, link: SignedLink, token: str) -> bool:
    """Whether a link's record came from the backup that this epoch began with."""
    key = _LINKED_BY.get(link.purpose)
    if key is None or not link.record_id:
        return True
    started = column(session, tables.EpochRow.started_at, token=token)
    if not started:
        return False
    where = {key.key: link.record_id, "created_at": Before(started[0])}
    if key.key == "number":
        where["sig_id"] = link.sig_id
    return bool(column(session, key, **where))
