"""Applies an editor's corrections to practices, and handles authors' objections."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.common.errors import InvalidTransitionError, NotAllowedError
from bot.domain.common.form_input import clean_field
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.practices import DEFAULT_REVIEWS, Practice, PracticeContent
from bot.domain.practices.corrections import (
    OBJECTION_LIMIT,
    Correction,
    CorrectionState,
    CorrectionView,
    with_texts_of,
)
from bot.domain.practices.models import EDITABLE
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.practices.notifications import (
    reachable_author,
    save_version,
    store_version,
)
from bot.services.practices.queries import lock_editable, may_accept
from bot.services.practices.reversals import reverse
from storage.group import members as member_rows
from storage.practices import corrections as correction_rows
from storage.practices import records as practice_rows
from storage.practices.queries import revision_content, with_change


def needs_approval(work: UnitOfWork, practice: Practice) -> bool:
    """Whether a correction is printed only once someone has accepted it.

    It is added to the latest revision, so an edit that is already waiting for approval
    must not be accepted along with it. The operator acts as the secretariat.
    """
    if practice.has_pending_revision or practice.accepted_revision is None:
        return True
    return not may_accept(work, practice)


def correct(
    work: UnitOfWork,
    changes: Sequence[tuple[Practice, PracticeContent]],
    *,
    batch: str,
    needed: int = DEFAULT_REVIEWS,
    reports_unreached: bool = True,
) -> None:
    """Save new content for locked practices, and send each author one message.

    Without ``reports_unreached``, the caller itself says who could not be told.
    """
    if isinstance(work, UserUnitOfWork):
        work.require(Permission.ACCEPT_PRACTICE)
    revised = []
    for before, content in changes:
        if content == before.content:
            continue
        practice = store_version(
            work,
            before,
            content,
            needed=needed,
            is_accepted=not needs_approval(work, before),
            tells_author=False,
        )
        revised.append(practice)
    _record(work, revised, batch=batch, reports_unreached=reports_unreached)


def record_undo(
    work: UnitOfWork, practice: Practice, revisions: range, *, batch: str
) -> None:
    """Tell the author that these revisions were undone, and close their objections."""
    for correction in correction_rows.ROWS.all(
        work.session,
        work.sig.id,
        practice_id=practice.id,
        revision=tuple(revisions),
        state=CorrectionState.OBJECTED,
    ):
        correction_rows.update(work.session, correction, state=CorrectionState.RESTORED)
    _record(work, [practice], batch=batch, reports_unreached=True)


def _record(
    work: UnitOfWork,
    revised: Sequence[Practice],
    *,
    batch: str,
    reports_unreached: bool,
) -> None:
    told = set[int | None]()
    for practice in revised:
        correction = Correction(
            sig_id=work.sig.id,
            practice_id=practice.id,
            revision=practice.revision,
            batch=batch,
            editor_id=work.actor_id,
        )
        correction_id = correction_rows.add(work.session, correction)
        # One message lists all of an author's practices in the batch.
        if practice.author_id in told:
            continue
        told.add(practice.author_id)
        key = f"correction:{work.sig.id}:{batch}:{practice.author_id}"
        if reports_unreached or reachable_author(work, practice):
            _tell_author(
                work, practice, MessageKind.PRACTICE_CORRECTED, correction_id, key
            )


def notify_of_picture(work: UnitOfWork, number: int, *, batch: str) -> None:
    """Tell an author that an editor has changed their practice's picture."""
    practice = practice_rows.get(work.session, work.sig.id, number)
    key = f"practice:{practice.id}:picture:{batch}"
    _tell_author(work, practice, MessageKind.PRACTICE_PICTURE, practice.id, key)


def _tell_author(
    work: UnitOfWork,
    practice: Practice,
    kind: MessageKind,
    record_id: int,
    key: str,
) -> None:
    if practice.author_id is None or practice.author_id == work.actor_id:
        return
    if author := reachable_author(work, practice):
        work.notify_user(author, kind, record_id, key=key)
    else:
        author = member_rows.person(work.session, practice.author_id)
        work.report_not_reached(author, kind, key)


@query(None)
def own_correction(work: UserUnitOfWork, *, correction_id: int) -> CorrectionView:
    """Return a correction to one of the caller's practices, for the objection form."""
    correction = correction_rows.ROWS.get(work.session, work.sig.id, correction_id)
    view = _view(work, correction)
    _require_may_object(work, view)
    return view


@command(None)
def object_to(
    work: UserUnitOfWork, *, correction_id: int, reason: str
) -> CorrectionView:
    """Record the author's objection, and notify the chair and secretariat."""
    correction = correction_rows.ROWS.lock(work.session, work.sig.id, correction_id)
    view = _view(work, correction)
    _require_may_object(work, view)
    objection = clean_field("reason", reason, OBJECTION_LIMIT)
    correction_rows.update(
        work.session,
        correction,
        state=CorrectionState.OBJECTED,
        objector_id=work.actor_id,
        objection=objection,
    )
    work.audit("objected", "practice", correction.practice_id)
    # A form that is submitted twice repeats the key and notifies nobody again. A new
    # reason gets a new key, as the chair decides by it.
    is_reworded = correction.objector_id and objection != correction.objection
    event = f"reworded-{work.now:%Y%m%d%H%M%S}" if is_reworded else "objected"
    for leader in work.people_with(Permission.REJECT_PRACTICE.roles):
        key = f"correction:{correction.id}:{event}:{leader.id}"
        work.notify_user(
            leader, MessageKind.CORRECTION_OBJECTED, correction.id, key=key
        )
    return view


def _require_may_object(work: UserUnitOfWork, view: CorrectionView) -> None:
    ref = view.practice.ref
    if view.practice.author_id != work.actor_id:
        raise NotAllowedError(f"Only the author of {ref} can object to these changes.")
    if view.correction.state is CorrectionState.UPHELD:
        raise InvalidTransitionError(
            "The chair has already decided on your objection. You can still edit "
            f"{ref} from the message about that decision."
        )
    if view.is_reversed or view.correction.state is CorrectionState.RESTORED:
        raise InvalidTransitionError(f"These changes to {ref} have been reversed.")


@command(Permission.REJECT_PRACTICE)
def decide(
    work: UserUnitOfWork,
    *,
    correction_id: int,
    restores: bool,
    needed: int = DEFAULT_REVIEWS,
) -> CorrectionView:
    """Decide on an objection: reverse the correction, or keep it; later edits stay.

    If it has been decided already, that decision is returned.
    """
    correction = correction_rows.ROWS.lock(work.session, work.sig.id, correction_id)
    view = _view(work, correction)
    if correction.state is not CorrectionState.OBJECTED:
        return view
    if restores:
        practice = lock_editable(work, correction.practice_id)
        revision = correction.revision
        reverse(work, practice, since=revision - 1, until=revision, needed=needed)
    state = CorrectionState.RESTORED if restores else CorrectionState.UPHELD
    correction_rows.update(work.session, correction, state=state)
    work.audit("settled", "practice", correction.practice_id)
    key = f"correction:{correction.id}:decided"
    _tell_author(
        work, view.practice, MessageKind.CORRECTION_DECIDED, correction.id, key
    )
    return _view(work, replace(correction, state=state))


@command(None)
def restore_text(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    revision: int,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Save the texts of an earlier revision as a new one, like any other edit.

    Other fields stay as they are, so that an old choice of credit or visibility never
    comes back by accident.
    """
    practice = lock_editable(work, practice_id)
    earlier = revision_content(work.session, practice, revision)
    content = with_texts_of(practice.content, earlier)
    return save_version(work, practice, content, needed=needed)


def open_objections(work: UnitOfWork) -> tuple[CorrectionView, ...]:
    """Return the objections that need the chair's decision, oldest first."""
    objected = correction_rows.ROWS.all(
        work.session, work.sig.id, state=CorrectionState.OBJECTED
    )
    views = (_view(work, correction) for correction in objected)
    # A practice that was withdrawn, say, has no text left to decide on.
    return tuple(view for view in views if view.practice.status in EDITABLE)


def _view(work: UnitOfWork, correction: Correction) -> CorrectionView:
    practice, before, after = with_change(
        work.session, correction.practice_id, correction.revision
    )
    return CorrectionView(
        correction=correction, practice=practice, before=before, after=after
    )


@message_loader
def load_correction(work: UnitOfWork, message: OutboxMessage) -> CorrectionView:
    """Load the correction that a message is about."""
    correction = correction_rows.ROWS.get(work.session, work.sig.id, message.object_id)
    return _view(work, correction)


@message_loader
def load_batch(work: UnitOfWork, message: OutboxMessage) -> list[CorrectionView]:
    """Load all corrections that one file made to the recipient's practices."""
    first = correction_rows.ROWS.get(work.session, work.sig.id, message.object_id)
    # One file may correct the practices of several authors, and each can object only
    # for their own.
    author_id = practice_rows.by_id(work.session, first.practice_id).author_id
    batch = correction_rows.ROWS.all(work.session, work.sig.id, batch=first.batch)
    views = (_view(work, correction) for correction in batch)
    return [
        view
        for view in views
        if view.practice.author_id == author_id and view.practice.status in EDITABLE
    ]
