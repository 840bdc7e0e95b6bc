"""Messages about the server: a restore, and faults to forward to whoever runs it."""

from collections.abc import Iterator
from datetime import UTC, datetime

from bot.domain.common.faults import ServerFaults
from bot.domain.common.lineage import Epoch
from templates.common.messages import Post, paragraph
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date

OUTDATED_VIEWS = {
    "modal": (
        "Convenor's data has been replaced since you opened this form, and its record "
        "may have been lost. Nothing was saved. Please copy anything you've typed and "
        "open the form again."
    ),
    "home": (
        "This page was from before Convenor's data was replaced, so I've refreshed it "
        "and changed nothing. If the item is gone, it was lost."
    ),
}
OTHER_DATABASE = (
    "Convenor is running on a new database, so this record is lost unless your "
    "Convenor administrator restores a backup. I haven't changed anything."
)
ALSO_DAMAGED = (
    "The backup was damaged, so some older records are missing too: please check your "
    "votes, replies and actions. "
)
_MAX_REASON = 600
_FORWARD = "Please forward this to whoever runs your Convenor server:"


def lost_button(restore: Epoch) -> str:
    """Explain, as plain text, why a button does nothing."""
    return (
        "This button no longer works, because Convenor has been restored from a "
        f"backup. Any record created between {_utc(restore.data_from)} and "
        f"{_utc(restore.started_at)} was lost. "
        f"{ALSO_DAMAGED if restore.is_incomplete else ''}I haven't changed anything. "
        "To see what's there now, type /sig."
    )


def _utc(moment: datetime) -> str:
    moment = moment.astimezone(UTC)
    return f"{long_date(moment.date())}, {moment:%H:%M} UTC"


def fault_texts(faults: ServerFaults) -> Iterator[str]:
    """Yield each fault in words that can be forwarded."""
    if faults.backup:
        yield _backup_text(faults.last_backup, faults.backup)
    if faults.mail:
        yield _mail_text(faults.mail)


def backup_failed(last_good: datetime | None, reason: str | None = None) -> Post:
    """Tell a chair that backups have stopped, and who can fix it."""
    return paragraph(_backup_text(last_good, reason or ""))


def mail_failed(reason: str) -> Post:
    """Tell a chair that no email can be sent, and who can fix it."""
    return paragraph(_mail_text(reason))


def _backup_text(last_good: datetime | None, reason: str) -> str:
    last = f" The last good backup was made on {_utc(last_good)}." if last_good else ""
    return (
        ":warning: *The group's data is at risk if the server fails.* "
        + _for_administrator(f"Convenor's nightly backup has failed.{last} {reason}")
    )


def _mail_text(reason: str) -> str:
    return ":warning: *Emails aren't being sent.* " + _for_administrator(
        f"Convenor can't send email: {reason}. Check CONVENOR_SMTP_URL."
    )


def _for_administrator(problem: str) -> str:
    quote = truncate(mrkdwn(problem), _MAX_REASON)
    return f"{_FORWARD}\n> {quote}\n> For details, run `convenor doctor` on the server."
