"""The group canvases that the bot keeps up to date."""

from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.group.models import GroupPage
from storage.common.mapping import record_of, values_of
from storage.common.statements import delete_rows, insert_new, update_rows
from storage.tables import GroupPageRow


def page(session: Session, sig_id: int) -> GroupPage | None:
    """Return a group's canvas, once it has been created."""
    row = session.get(GroupPageRow, sig_id)
    return record_of(GroupPage, row) if row and row.canvas_id else None


def reserve(session: Session, page: GroupPage, *, cutoff: datetime) -> bool:
    """Reserve the creation of a canvas; return False if one exists or is reserved.

    A canvas in another channel, or a reservation older than ``cutoff``, is discarded.
    """
    row = GroupPageRow
    is_abandoned = (col(row.canvas_id) == "") & (col(row.created_at) < cutoff)
    is_obsolete = is_abandoned | (col(row.channel_id) != page.channel_id)
    session.exec(sa.delete(row).filter_by(sig_id=page.sig_id).where(is_obsolete))
    return insert_new(session, row, **values_of(page, row) | {"sig_id": page.sig_id})


def save(session: Session, page: GroupPage) -> None:
    """Save a canvas's state, or delete the record if it has no canvas id."""
    key = {"sig_id": page.sig_id, "channel_id": page.channel_id}
    if page.canvas_id:
        update_rows(session, GroupPageRow, values_of(page, GroupPageRow), **key)
    else:
        delete_rows(session, GroupPageRow, **key)
