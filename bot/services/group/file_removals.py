"""Deletes uploaded files through the outbox, which retries temporary failures."""

from datetime import timedelta

from bot.domain.common.files.uploaded import UploadedFile
from bot.domain.common.outbox import FILE, MessageKind, MessageState, OutboxMessage
from bot.services.group.unit_of_work import UnitOfWork

_UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
_REMOVAL = "removal"
_UPDATE = "update"


def enqueue(
    work: UnitOfWork, file: UploadedFile, *, delay: timedelta = timedelta()
) -> None:
    """Have a file deleted; posted minutes are replaced."""
    _enqueue(work, file, _REMOVAL, delay)


def enqueue_update(work: UnitOfWork, file: UploadedFile) -> None:
    """Have posted minutes replaced because they are out of date."""
    _enqueue(work, file, _UPDATE, timedelta())


def is_update(message: OutboxMessage) -> bool:
    """Whether a file is only out of date, rather than one that must be removed."""
    return f":{_UPDATE}:" in message.key


def _enqueue(
    work: UnitOfWork, file: UploadedFile, purpose: str, delay: timedelta
) -> None:
    work.enqueue(
        MessageKind.FILE_REMOVAL,
        file.id,
        # Not to its channel, or it would wait for as long as that is archived.
        to=f"{FILE}:{file.file_id}",
        key=f"upload:{file.id}:{purpose}:{work.now:%Y%m%d%H%M}",
        due=work.now + delay,
    )


def any_pending(work: UnitOfWork) -> bool:
    """Whether any of the group's files is still waiting to be deleted or replaced."""
    return bool(work.find_messages(kind=MessageKind.FILE_REMOVAL, state=_UNSENT))
