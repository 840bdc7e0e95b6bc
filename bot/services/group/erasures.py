"""Keeps an old button from restoring a name that has been erased since."""

from datetime import datetime

from bot.domain.common.errors import StaleVersionError
from storage.common import audit
from storage.common.database import Database


def require_none_since(db: Database, sig_id: int, sent_at: datetime) -> None:
    """Refuse to read content from Slack again if it is older than an erasure.

    Slack's copy is unchanged, and the name is no longer known, so only its sender can
    remove it.
    """
    with db.read() as session:
        if audit.has_event_since(session, sig_id, "erased", sent_at):
            raise StaleVersionError(
                "Someone's data has been deleted since you sent this. Please check "
                "that it names no one who has left, and send it again."
            )
