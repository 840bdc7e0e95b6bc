"""Deciding about practices: accept alone, reject, withdraw, replace, publish."""

from collections.abc import Mapping

from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.permissions import Permission
from bot.domain.practices import Label, Practice, PracticeStatus
from bot.domain.practices.checks import check_length, require_valid
from bot.domain.practices.practice import DECIDED, EDITABLE, PracticeEvent, is_possible
from bot.domain.practices.reviews import require_independent
from bot.domain.text import normalise
from bot.services.practices.reading import locked, require_own, require_steppable
from bot.services.practices.telling import cancel_nudges, close, step
from bot.services.work import Asked, Work, reads, saves
from storage import practices as rows
from storage.practices import loading

MAX_REASON = 500
_DONE = {
    PracticeEvent.RULE: DECIDED,
    PracticeEvent.REJECT: frozenset({PracticeStatus.REJECTED}),
    PracticeEvent.WITHDRAW: frozenset({PracticeStatus.WITHDRAWN}),
    PracticeEvent.SUPERSEDE: frozenset({PracticeStatus.SUPERSEDED}),
    PracticeEvent.TAKE_UP: frozenset({PracticeStatus.UNDER_REVIEW}),
}


@reads(None)
def moved_on(
    work: Asked, *, practice_id: int, event: PracticeEvent, revision: int | None = None
) -> Practice | None:
    """Return the practice if a button for this step is out of date, else None.

    A button whose step was done already is not: pressing it twice is pressing it once.
    Whoever may not do the step does not hear what became of the practice either.
    """
    practice = rows.by_id(work.session, practice_id)
    require_steppable(work.clock, work.caller, practice, event)
    is_done = practice.status in _DONE.get(event, ())
    is_other_text = revision is not None and revision != practice.revision
    if is_done or (is_possible(event, practice.status) and not is_other_text):
        return None
    return practice


@saves(Permission.ACCEPT_PRACTICE)
def accept(
    work: Asked,
    *,
    practice_id: int,
    revision: int | None = None,
    label: Label | None = None,
) -> Practice:
    """Accept a practice alone, which is recorded as a ruling, and tell its author.

    ``revision`` is the text that was read, where that is known. Editors decide about
    nothing that they or their cluster sent. Accepting again changes nothing.
    """
    return _accept(work, practice_id, revision, label)


@saves(Permission.ACCEPT_PRACTICE)
def accept_all(work: Asked, *, revisions: Mapping[int, int]) -> list[str]:
    """Accept practices, each in the revision that was listed, by their ids.

    Returns:
        A sentence for each one that could not be accepted.
    """
    refused = []
    for practice_id, revision in sorted(revisions.items()):
        try:
            _accept(work, practice_id, revision, None)
        except (NotAllowedError, InvalidTransitionError, StaleVersionError) as error:
            refused.append(str(error))
    return refused


def _accept(
    work: Asked, practice_id: int, revision: int | None, label: Label | None
) -> Practice:
    practice = locked(work, practice_id)
    if practice.status is PracticeStatus.ACCEPTED:
        return practice
    _require_unbiased(work, practice)
    if revision is not None and practice.revision != revision:
        raise StaleVersionError(
            f"{practice.ref} was changed in the meantime. Please read it again."
        )
    accepted = practice.accept(work.now, label=label)
    return _take(work, PracticeEvent.RULE, practice, accepted)


@saves(Permission.REJECT_PRACTICE)
def reject(work: Asked, *, practice_id: int, reason: str) -> Practice:
    """Do not accept a practice, and tell its author why; it is kept, never printed.

    Where an earlier text was accepted, that one holds on. Doing it again changes
    nothing.
    """
    reason = normalise(reason)
    if not reason:
        raise InvalidInputError({"reason": "Please say why; its author reads it."})
    require_valid(check_length("reason", reason, MAX_REASON))
    practice = locked(work, practice_id)
    if practice.reason == reason and practice.status not in EDITABLE - DECIDED:
        return practice
    earlier = practice.accepted_revision if practice.has_newer_text else None
    accepted = loading.text(work.session, practice, earlier) if earlier else None
    rejected = practice.reject(reason, accepted)
    return _take(work, PracticeEvent.REJECT, practice, rejected)


@saves(None)
def withdraw(work: Asked, *, practice_id: int) -> Practice:
    """Take a practice out of the group's collection; doing it again changes nothing."""
    practice = rows.lock(work.session, practice_id)
    require_steppable(work.clock, work.caller, practice, PracticeEvent.WITHDRAW)
    if practice.status is PracticeStatus.WITHDRAWN:
        return practice
    return _take(work, PracticeEvent.WITHDRAW, practice, practice.withdraw())


@saves(None)
def discard(work: Asked, *, nonce: str) -> None:
    """Throw the caller's draft away; a form that was never saved is none."""
    draft = rows.by_nonce(work.session, work.sig.id, nonce)
    if draft is None:
        return
    require_own(work.caller, draft)
    if draft.status is not PracticeStatus.DRAFT:
        message = f"{draft.ref} was submitted. `/practice withdraw` takes it out."
        raise InvalidTransitionError(message)
    if rows.delete_draft(work.session, draft):
        work.log("discarded", "practice", draft.id)


@saves(Permission.SUPERSEDE_PRACTICE)
def supersede(work: Asked, *, practice_id: int, newer: int) -> Practice:
    """Replace a practice by a newer one, which its page then leads to."""
    practice = locked(work, practice_id)
    if practice.superseded_by == newer:
        return practice
    other = rows.get(work.session, work.sig.id, newer)
    if other.id == practice.id:
        raise InvalidInputError({"newer": "A practice cannot replace itself."})
    if other.status not in DECIDED:
        said = f"{other.ref} is not accepted, so it cannot replace another one yet."
        raise InvalidInputError({"newer": said})
    return _take(work, PracticeEvent.SUPERSEDE, practice, practice.supersede(newer))


def publish(work: Work, practice_id: int) -> Practice:
    """Note that an edition of the paper, 1.0 or later, prints this practice.

    Whatever is not accepted, or is published already, stays as it is.
    """
    practice = rows.lock(work.session, practice_id)
    if practice.status is not PracticeStatus.ACCEPTED:
        return practice
    return step(work, PracticeEvent.PUBLISH, practice, practice.publish())


def _take(
    work: Work, event: PracticeEvent, before: Practice, after: Practice
) -> Practice:
    """Store a step, end the review of this text, and tell everybody concerned."""
    practice = step(work, event, before, after)
    cancel_nudges(work, before)
    close(work, practice, before.revision)
    return practice


def _require_unbiased(work: Asked, practice: Practice) -> None:
    """Let pass who leads the group, and editors who have no part in the practice.

    Raises:
        NotAllowedError: an editor's own practice, or one of their cluster.
    """
    if work.may(Permission.REJECT_PRACTICE):
        return
    person_id, cluster_id = work.caller.person.id, work.caller.actor.cluster_id
    try:
        require_independent(practice, person_id=person_id, cluster_id=cluster_id)
    except NotAllowedError as error:
        raise NotAllowedError(f"{error} The chair can decide about it too.") from None
