"""Deletes uploaded files through the outbox, which retries temporary failures."""

from datetime import timedelta

from bot.domain.common.files.uploaded import UploadedFile
from bot.domain.common.outbox import FILE, MessageKind, MessageState, OutboxMessage
from bot.domain.common.typed_keys import TypedKey
from bot.services.group.unit_of_work import UnitOfWork

_UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
_REMOVAL = "removal"
_UPDATE = "update"


class _FileKey(TypedKey, template="upload:{file_id}:{purpose}:{minute}"):
    file_id: int
    purpose: str
    minute: str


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
    key = _FileKey.match(message.key)
    return key is not None and key.purpose == _UPDATE


def _enqueue(
    work: UnitOfWork, file: UploadedFile, purpose: str, delay: timedelta
) -> None:
    minute = f"{work.now:%Y%m%d%H%M}"
    work.enqueue(
        MessageKind.FILE_REMOVAL,
        file.id,
        # Not to its channel, or it would wait for as long as that is archived.
        to=f"{FILE}:{file.file_id}",
        key=str(_FileKey(file_id=file.id, purpose=purpose, minute=minute)),
        due=work.now + delay,
    )


def any_pending(work: UnitOfWork) -> bool:
    """Whether any of the group's files is still waiting to be deleted or replaced."""
    return bool(work.find_messages(kind=MessageKind.FILE_REMOVAL, state=_UNSENT))
