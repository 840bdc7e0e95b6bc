"""Use cases for undoing a decision on a practice."""

from collections.abc import Mapping

from bot.domain.common.errors import (
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.common.permissions import Permission
from bot.domain.practices import IN_REVIEW, Practice, PracticeStatus, reopening
from bot.domain.practices.models import PracticeEvent
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.practices import notifications
from bot.services.practices.queries import (
    lock_practice,
    may_accept,
    require_event_permission,
    require_visible,
)
from storage.common import audit
from storage.practices import records as practice_rows
from storage.practices.queries import revision_content


@command(None)
def reopen(
    work: UserUnitOfWork, *, practice_id: int, version: int | None = None
) -> Practice:
    """Undo the last decision on a practice, and send those who were told a correction.

    It needs the permission that the decision needed. An *Undo* button passes the
    ``version`` that its decision produced, so that it cannot undo a later one.
    """
    return _reopen(work, practice_id, version)


@query(None)
def require_reopenable(work: UserUnitOfWork, *, practice_id: int) -> None:
    """Check that there is a decision on a practice that the caller may undo."""
    practice = practice_rows.by_id(work.session, practice_id)
    _require_involved(work, require_visible(work.caller, practice))
    _require_allowed(work, practice, reopening.reopening_event(practice))


@command(Permission.ACCEPT_PRACTICE)
def reopen_all(work: UserUnitOfWork, *, revisions: Mapping[int, int]) -> list[str]:
    """Undo the acceptance of several practices; ``revisions`` are the accepted ones.

    Returns:
        An error message for each one that could not be reopened.
    """
    errors = []
    for practice_id, revision in sorted(revisions.items()):
        practice = lock_practice(work, practice_id)
        if (practice.status, practice.revision) != (PracticeStatus.ACCEPTED, revision):
            errors.append(_changed_since(practice))
            continue
        try:
            _reopen(work, practice_id, None)
        except NotAllowedError as error:
            errors.append(str(error))
    return errors


def _reopen(work: UserUnitOfWork, practice_id: int, version: int | None) -> Practice:
    before = lock_practice(work, practice_id)
    _require_involved(work, before)
    if version is not None and version != before.version:
        raise StaleVersionError(_changed_since(before))
    event = reopening.reopening_event(before)
    _require_allowed(work, before, event)
    if reopening.has_rejected_edit(before):
        after = _with_rejected_edit(work, before)
    elif version is None:
        after = reopening.reopened(before)
    else:
        after = reopening.undone(before)
    practice_rows.set_accepted_revision(
        work.session, before.id, after.accepted_revision
    )
    practice = notifications.apply_transition(work, event, before, after)
    notifications.cancel_reminders(work, before)
    if practice.status in IN_REVIEW:
        notifications.resume_reviews(work, practice)
    return practice


def _with_rejected_edit(work: UserUnitOfWork, practice: Practice) -> Practice:
    # Rejecting an edit stores the accepted text as the revision that follows it. An
    # imported practice has no such history.
    if practice.revision == 1:
        return reopening.reopened(practice)
    edit = revision_content(work.session, practice, practice.revision - 1)
    return reopening.with_edit_pending(practice, edit)


def _require_involved(work: UserUnitOfWork, practice: Practice) -> None:
    """Refuse other people before an error could tell them the practice's status."""
    if practice.author_id != work.actor_id:
        work.require(Permission.ACCEPT_PRACTICE)


def _require_allowed(
    work: UserUnitOfWork, practice: Practice, event: PracticeEvent
) -> None:
    if event is PracticeEvent.RESTORE:
        _require_may_restore(work, practice)
    require_event_permission(work.clock, work.caller, practice, event)
    # An editor may not accept a practice of their own cluster, and has the same
    # conflict of interest in undoing that.
    if event is PracticeEvent.REOPEN and not may_accept(work, practice):
        raise NotAllowedError(
            f"{practice.ref} is from your own cluster or its guest, so please ask the "
            "chair to reopen it."
        )


def _require_may_restore(work: UserUnitOfWork, practice: Practice) -> None:
    """Check that a withdrawal is undone by the side that made it.

    If it is not known who withdrew a practice, it may have been its author's wish.
    """
    withdrawn_by = audit.last_actor(
        work.session,
        work.sig.id,
        verb=PracticeEvent.WITHDRAW.value.verb,
        object_kind="practice",
        object_id=practice.id,
    )
    if withdrawn_by in {None, practice.author_id}:
        if work.actor_id != practice.author_id:
            raise NotAllowedError(f"Only its author can restore {practice.ref}.")
    elif not work.may(Permission.WITHDRAW_PRACTICE):
        raise NotAllowedError(
            f"The chair or secretariat withdrew {practice.ref}, so please ask them to "
            "restore it."
        )


def _changed_since(practice: Practice) -> str:
    return (
        f"{practice.ref} has changed since then and is now {practice.status.word}, so "
        "I haven't undone anything."
    )
