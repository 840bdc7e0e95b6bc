"""Removes the uploaded minutes and templates that name an erased person."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.common.clock import Clock
from bot.domain.common.files.uploaded import UploadedFile, UploadState
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import (
    DoubtfulPlace,
    PersonIdentifiers,
)
from bot.domain.group.models import Sig
from bot.services.group import file_removals
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.common import outbox, uploaded_files
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.overview.privacy import erasure as erasure_rows

# A file's ``report`` until the message to the chair has been enqueued.
_REPORT_DUE = 0
# So that a chair who removes a name in several places gets one new PDF.
_TIME_FOR_REVIEW = timedelta(minutes=5)


def remove_recorded(
    db: Database, clock: Clock, sig: Sig, identifiers: PersonIdentifiers
) -> None:
    """Remove the group's files whose recorded text names the person."""
    with db.read() as session:
        files = uploaded_files.shared(session, sig.id)
    ids = [file.id for file in files if identifiers.redact(file.text) != file.text]
    with db.begin() as session:
        work = UnitOfWork.locked(session, sig, clock)
        for file in uploaded_files.shared(session, sig.id, id=ids):
            _remove(work, file, report=_REPORT_DUE)


def remove_found(work: UnitOfWork, file_id: str) -> None:
    """Remove a file that has been read back, and names the person."""
    for file in uploaded_files.shared(work.session, work.sig.id, file_id=file_id):
        _remove(work, file, report=_REPORT_DUE)


def report_unreadable(work: UnitOfWork, file_id: str) -> None:
    """Include a file that could not be checked in the chair's report."""
    state = UploadState.UNREADABLE
    uploaded_files.update(
        work.session, work.sig.id, file_id, state=state, report=_REPORT_DUE
    )


def remove_for_place(
    work: UnitOfWork, place: DoubtfulPlace, namesakes: Sequence[str]
) -> None:
    """Remove the files that print words which the chair has removed from a record."""
    mention = re.compile(rf"(?m)^.*\b{re.escape(place.label)}\b.*$")
    place = replace(place, context="")  # a file may print other words beside them
    for file in uploaded_files.shared(work.session, work.sig.id):
        text = file.text
        if file.reference != place.label:
            text = "\n".join(mention.findall(text))
        if place.redact(text, namesakes) != text:
            _remove(work, file, report=None)


def _remove(work: UnitOfWork, file: UploadedFile, *, report: int | None) -> None:
    state = UploadState.OUTDATED
    uploaded_files.update(
        work.session, file.sig_id, file.file_id, state=state, text="", report=report
    )
    delay = _TIME_FOR_REVIEW if report is None else timedelta()
    file_removals.enqueue(work, file, delay=delay)


def send_reports(db: Database, clock: Clock) -> None:
    """Tell the chairs about their group's files, once all have been dealt with."""
    with db.read() as session:
        due = uploaded_files.FILES.all(session, report=_REPORT_DUE)
        searching = {e.group_id for e in erasure_rows.unfinished(session) if e.cursors}
    for sig_id in {file.sig_id for file in due} - searching:
        with db.begin() as session:
            sig = sig_rows.lock(session, sig_id)
            _send_report(UnitOfWork(session=session, sig=sig, now=clock()))


def _send_report(work: UnitOfWork) -> None:
    files = _files_of_report(work, _REPORT_DUE)
    if not files or file_removals.any_pending(work):
        return
    report = files[0].id
    for file in files:
        uploaded_files.update(work.session, file.sig_id, file.file_id, report=report)
    for chair in work.people_with([Role.CHAIR]):
        key = f"upload:{report}:report:{chair.id}"
        work.notify_user(chair, MessageKind.ERASURE_FILES, report, key=key)


@message_loader
def load_report(work: UnitOfWork, message: OutboxMessage) -> Sequence[UploadedFile]:
    """Load the files that a report is about."""
    return _files_of_report(work, message.object_id)


def _files_of_report(work: UnitOfWork, report: int) -> Sequence[UploadedFile]:
    return uploaded_files.FILES.all(work.session, sig_id=work.sig.id, report=report)


def fail_removal(
    db: Database, message: OutboxMessage, *, worker: str, reason: str, now: datetime
) -> None:
    """Give up on a removal, and include the file in the chair's next report."""
    state = MessageState.CANCELLED
    with db.begin() as session:
        outbox.finish(
            session, message, state=state, worker=worker, reason=reason, now=now
        )
        if file_removals.is_update(message):
            return
        for file in uploaded_files.FILES.all(
            session, sig_id=message.sig_id, id=message.object_id
        ):
            uploaded_files.update(
                session, file.sig_id, file.file_id, report=_REPORT_DUE
            )
