"""Decisions on practices: accept, send back, reject, withdraw, supersede, publish."""

from collections.abc import Mapping
from dataclasses import replace

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.common.form_input import clean_field
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice, PracticeLabel, PracticeStatus
from bot.domain.practices.models import DECIDED, EDITABLE, PracticeEvent, is_possible
from bot.domain.practices.reviews import require_independent
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.practices.notifications import (
    apply_transition,
    cancel_reminders,
    close_reviews,
    log_and_notify,
    reachable_author,
)
from bot.services.practices.queries import (
    lock_practice,
    may_accept,
    own_by_nonce,
    require_event_permission,
)
from bot.services.practices.reviews import send_back
from storage.practices import queries as practice_queries
from storage.practices import records as practice_rows

MAX_REASON = 500
_RESULTING_STATUSES = {
    PracticeEvent.RULE: DECIDED,
    PracticeEvent.REJECT: frozenset({PracticeStatus.REJECTED}),
    PracticeEvent.WITHDRAW: frozenset({PracticeStatus.WITHDRAWN}),
    PracticeEvent.SUPERSEDE: frozenset({PracticeStatus.SUPERSEDED}),
    PracticeEvent.TAKE_UP: frozenset({PracticeStatus.UNDER_REVIEW}),
}


@query(None)
def get_if_stale(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    event: PracticeEvent,
    revision: int | None = None,
) -> Practice | None:
    """Return the practice if the button for this event is out of date, else None.

    A button whose event has already happened is not out of date, so a double click is
    harmless. A caller without permission learns nothing about the practice.
    """
    practice = practice_rows.by_id(work.session, practice_id)
    require_event_permission(work.clock, work.caller, practice, event)
    is_done = practice.status in _RESULTING_STATUSES.get(event, ())
    is_other_text = revision is not None and revision != practice.revision
    if is_done or (is_possible(event, practice.status) and not is_other_text):
        return None
    return practice


@command(Permission.ACCEPT_PRACTICE)
def accept(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    revision: int | None = None,
    label: PracticeLabel | None = None,
) -> Practice:
    """Accept a practice directly, without reviews, and notify its author.

    ``revision`` is the one the caller read, if known. Editors cannot accept their own
    or their cluster's practices. Idempotent.
    """
    return _accept(work, practice_id, revision, label)


@command(Permission.ACCEPT_PRACTICE)
def accept_all(work: UserUnitOfWork, *, revisions: Mapping[int, int]) -> list[str]:
    """Accept several practices; ``revisions`` maps ids to the revisions listed.

    Returns:
        An error message for each one that could not be accepted.
    """
    errors = []
    for practice_id, revision in sorted(revisions.items()):
        try:
            _accept(work, practice_id, revision, None)
        except (NotAllowedError, InvalidTransitionError, StaleVersionError) as error:
            errors.append(str(error))
    return errors


def _accept(
    work: UserUnitOfWork,
    practice_id: int,
    revision: int | None,
    label: PracticeLabel | None,
) -> Practice:
    practice = lock_practice(work, practice_id)
    if practice.status is PracticeStatus.ACCEPTED:
        return _label_own(work, practice, label)
    _require_unbiased(work, practice)
    require_revision(practice, revision)
    accepted = practice.accept(work.now, label=label or practice.label)
    return _apply_decision(work, PracticeEvent.RULE, practice, accepted)


def _label_own(
    work: UserUnitOfWork, practice: Practice, label: PracticeLabel | None
) -> Practice:
    """Label a leader's own practice, which the form accepts without asking for one."""
    is_own = practice.author_id == work.actor_id and may_accept(work, practice)
    if not is_own or label is None or practice.label is not None:
        return practice
    labelled = replace(practice, label=label)
    return apply_transition(work, PracticeEvent.RULE, practice, labelled)


def require_revision(practice: Practice, revision: int | None) -> None:
    """Raise ``StaleVersionError`` unless the revision that was seen is the latest."""
    if revision is not None and practice.revision != revision:
        raise StaleVersionError(
            f"{practice.ref} has changed since you opened it. Please read it again."
        )


@command(Permission.ACCEPT_PRACTICE)
def request_changes(
    work: UserUnitOfWork, *, practice_id: int, comment: str, revision: int | None = None
) -> Practice:
    """Send a practice back to its author with one comment; idempotent."""
    missing = "Please say what should change. The author will see it."
    comment = clean_field("comment", comment, MAX_REASON, empty=missing)
    practice = lock_practice(work, practice_id)
    is_sent_back = practice.status is PracticeStatus.CHANGES_REQUESTED
    if is_sent_back and practice.reason == comment:
        return practice
    _require_unbiased(work, practice)
    require_revision(practice, revision)
    if reachable_author(work, practice) is None:
        raise InvalidTransitionError(
            f"I can't reach the author of {practice.ref}. You can make the "
            f"change yourself with /practice edit {practice.ref}."
        )
    return send_back(work, practice, comment)


@command(Permission.REJECT_PRACTICE)
def reject(work: UserUnitOfWork, *, practice_id: int, reason: str) -> Practice:
    """Reject a practice and send its author the reason; idempotent.

    It is kept but never published. If an earlier revision was accepted, that one stays
    in effect.
    """
    missing = "Please give a reason. The author will see it."
    reason = clean_field("reason", reason, MAX_REASON, empty=missing)
    practice = lock_practice(work, practice_id)
    if practice.reason == reason and practice.status not in EDITABLE - DECIDED:
        return practice
    earlier = practice.accepted_revision if practice.has_pending_revision else None
    accepted = (
        practice_queries.revision_content(work.session, practice, earlier)
        if earlier
        else None
    )
    rejected = practice.reject(reason, accepted)
    return _apply_decision(work, PracticeEvent.REJECT, practice, rejected)


@command(None)
def withdraw(work: UserUnitOfWork, *, practice_id: int) -> Practice:
    """Withdraw a practice from the group's collection; idempotent."""
    practice = practice_rows.lock(work.session, practice_id)
    require_event_permission(work.clock, work.caller, practice, PracticeEvent.WITHDRAW)
    if practice.status is PracticeStatus.WITHDRAWN:
        return practice
    return _apply_decision(work, PracticeEvent.WITHDRAW, practice, practice.withdraw())


@command(None)
def discard(work: UserUnitOfWork, *, nonce: str) -> None:
    """Delete the caller's draft, if the form has saved one."""
    draft = own_by_nonce(work, nonce)
    if draft is None:
        return
    if draft.status is not PracticeStatus.DRAFT:
        message = (
            f"{draft.ref} has already been submitted. You can withdraw it with "
            "`/practice withdraw`."
        )
        raise InvalidTransitionError(message)
    if practice_rows.delete_draft(work.session, draft):
        work.audit("discarded", "practice", draft.id)


@command(Permission.SUPERSEDE_PRACTICE)
def supersede(work: UserUnitOfWork, *, practice_id: int, newer: int) -> Practice:
    """Supersede a practice with a newer one, to which its card then points."""
    practice = lock_practice(work, practice_id)
    if practice.superseded_by == newer:
        return practice
    other = practice_rows.get(work.session, work.sig.id, newer)
    if other.id == practice.id:
        raise InvalidInputError({"newer": "A practice can't replace itself."})
    if other.status not in DECIDED:
        message = (
            f"{other.ref} hasn't been accepted, so it can't replace another practice "
            "yet."
        )
        raise InvalidInputError({"newer": message})
    return _apply_decision(
        work, PracticeEvent.SUPERSEDE, practice, practice.supersede(newer)
    )


def publish(
    work: UnitOfWork, practice_id: int, *, tells_author: bool = True
) -> Practice:
    """Mark a practice as published in an edition of the paper (1.0 or later).

    A practice in any status other than accepted is left unchanged.
    """
    practice = practice_rows.lock(work.session, practice_id)
    if practice.status is not PracticeStatus.ACCEPTED:
        return practice
    published = practice_rows.change_status(work.session, practice, practice.publish())
    log_and_notify(work, PracticeEvent.PUBLISH, published, tells_author=tells_author)
    return published


def _apply_decision(
    work: UnitOfWork, event: PracticeEvent, before: Practice, after: Practice
) -> Practice:
    """Store a transition, close the revision's reviews, and send notifications."""
    practice = apply_transition(work, event, before, after)
    cancel_reminders(work, before)
    close_reviews(work, practice, before.revision)
    return practice


def _require_unbiased(work: UserUnitOfWork, practice: Practice) -> None:
    """Check that the caller is a leader, or an editor with no conflict of interest.

    Raises:
        NotAllowedError: It is the editor's own practice, or their cluster's.
    """
    if work.may(Permission.REJECT_PRACTICE):
        return
    person_id = work.caller.person.id
    cluster_id = work.caller.actor.cluster_id
    try:
        require_independent(practice, person_id=person_id, cluster_id=cluster_id)
    except NotAllowedError as error:
        raise NotAllowedError(f"{error} The chair can also accept it.") from None
