"""Giving a review: taking it up, keeping it, sending it, and what follows."""

from collections.abc import Callable
from dataclasses import replace

from bot.domain.errors import InvalidTransitionError, NotAllowedError, NotFoundError
from bot.domain.outbox import MessageKind
from bot.domain.permissions import CLUSTER_VOICES, Permission
from bot.domain.practices import (
    BEING_REVISED,
    DEFAULT_REVIEWS,
    IN_REVIEW,
    STATUS_WORDS,
    Opinion,
    Outcome,
    Practice,
    PracticeEvent,
    PracticeStatus,
    Review,
    ReviewState,
    Verdict,
    check_checklist,
    check_opinion,
    label_of,
    outcome,
    require_independent,
    require_valid,
    tidy_opinion,
)
from bot.services.members import Caller
from bot.services.practices import asking, telling
from bot.services.practices.reading import of_group
from bot.services.reviews.reading import Sent, Task
from bot.services.work import Asked, saves
from storage import practices as practice_rows
from storage import reviews as rows

Change = Callable[[Opinion], Opinion]


@saves(Permission.REVIEW_PRACTICE)
def take_up(work: Asked, *, practice_id: int) -> Task:
    """Begin to review a practice, asked or not; the first one makes it under review."""
    found = practice_rows.lock(work.session, practice_id)
    practice = of_group(work.caller, found)
    _require_independent(work.caller, practice)
    if practice.status not in IN_REVIEW:
        state = STATUS_WORDS[practice.status]
        message = f"{practice.ref} is {state}, so there is nothing to review now."
        raise InvalidTransitionError(message)
    review = _own(work, practice)
    if review.state is ReviewState.GIVEN:
        message = f"You sent your review of {practice.ref} already. Thank you!"
        raise InvalidTransitionError(message)
    return Task(practice=_begin(work, practice), review=review)


@saves(Permission.REVIEW_PRACTICE)
def keep(work: Asked, *, review_id: int, change: Change) -> Task:
    """Keep the first page of a review that goes on with a second one."""
    practice, review = _locked(work, review_id)
    opinion = tidy_opinion(change(review.opinion))
    require_valid(check_checklist(opinion))
    if review.state is not ReviewState.GIVEN:
        review = rows.save(work.session, replace(review, opinion=opinion))
    return Task(practice=practice, review=review)


@saves(Permission.REVIEW_PRACTICE)
def give(
    work: Asked, *, review_id: int, change: Change, needed: int = DEFAULT_REVIEWS
) -> Task:
    """Send a review; the verdicts together decide what follows.

    Where the author saved a new text since, or the practice is decided or gone, what
    was typed is kept and the result says so. Sending again changes nothing.
    """
    practice, review = _locked(work, review_id)
    if review.state is ReviewState.GIVEN:
        return Task(practice=practice, review=review)
    opinion = tidy_opinion(change(review.opinion))
    require_valid(check_opinion(opinion))
    _require_independent(work.caller, practice)
    sent = _standing(practice, review)
    if sent is Sent.TEXT_CHANGED:
        review = _own(work, practice)
    if review.state is ReviewState.GIVEN:  # sent from another device meanwhile
        return Task(practice=practice, review=review)
    review = replace(review, opinion=opinion)
    if sent is not Sent.GIVEN:
        kept = rows.save(work.session, review)
        return Task(practice=practice, review=kept, sent=sent)
    given = replace(review, state=ReviewState.GIVEN, given_at=work.now)
    review = rows.save(work.session, given)
    asking.cancel_nudges(work.session, review)
    work.log("reviewed", "review", review.id)
    return Task(practice=_follow(work, practice, review, needed=needed), review=review)


def _standing(practice: Practice, review: Review) -> Sent:
    """Say whether the text that was read is still the one that waits."""
    if practice.status not in BEING_REVISED:
        return Sent.OVER
    is_same = review.revision == practice.revision
    return Sent.GIVEN if is_same else Sent.TEXT_CHANGED


def _locked(work: Asked, review_id: int) -> tuple[Practice, Review]:
    """Return the caller's review and its practice, as they are under the lock."""
    found = _mine(work, review_id)
    practice = practice_rows.lock(work.session, found.practice_id)
    return practice, _mine(work, review_id)


def _mine(work: Asked, review_id: int) -> Review:
    review = rows.get(work.session, work.sig.id, review_id)
    if review.reviewer_id != work.caller.person.id:
        raise NotFoundError("There is no such review in this group.")
    return review


def _require_independent(caller: Caller, practice: Practice) -> None:
    actor = caller.actor
    if actor.cluster_id is None and actor.role in CLUSTER_VOICES:
        message = (
            "I do not know yet which cluster you speak for, and nobody reviews what "
            "comes from their own. Please tell your chair."
        )
        raise NotAllowedError(message)
    require_independent(
        practice, person_id=caller.person.id, cluster_id=actor.cluster_id
    )


def _own(work: Asked, practice: Practice) -> Review:
    """Return the caller's review of this text, made now if they were not asked."""
    caller = work.caller
    known = rows.of_text(work.session, practice.id, practice.revision)
    cluster_id = caller.actor.cluster_id
    for each in known:
        if each.reviewer_id == caller.person.id:
            return each
    for each in known:
        is_same = cluster_id is not None and each.cluster_id == cluster_id
        if is_same and each.state is not ReviewState.CLOSED:
            message = f"Somebody of your cluster reviews {practice.ref} already."
            raise NotAllowedError(message)
    new = Review(
        sig_id=caller.sig.id,
        practice_id=practice.id,
        revision=practice.revision,
        reviewer_id=caller.person.id,
        cluster_id=cluster_id,
        asked_at=work.now,
    )
    return rows.add(work.session, new)


def _begin(work: Asked, practice: Practice) -> Practice:
    if practice.status is not PracticeStatus.SUBMITTED:
        return practice
    return _step(work, practice, practice.take_up(), PracticeEvent.TAKE_UP)


def _follow(
    work: Asked, practice: Practice, review: Review, *, needed: int
) -> Practice:
    """Do what the verdicts on this text lead to."""
    if practice.status is PracticeStatus.CHANGES_REQUESTED:
        if review.verdict is Verdict.CHANGES:
            _tell_more(work, practice, review)
        return practice
    practice = _begin(work, practice)
    reviews = rows.of_text(work.session, practice.id, practice.revision)
    follows = outcome(reviews, needed=needed)
    if follows is Outcome.CHANGES:
        return _ask_author(work, practice)
    if follows is Outcome.ACCEPT:
        accepted = practice.accept(work.now, label=label_of(reviews), is_ruling=False)
        practice = _step(work, practice, accepted, PracticeEvent.ACCEPT)
        asking.close(work, practice, practice.revision)
    elif _is_for_leaders(work, practice, follows):
        kind = MessageKind.REVIEW_ADVICE
        telling.tell_leaders(work, practice, kind)
    return practice


def _is_for_leaders(work: Asked, practice: Practice, follows: Outcome) -> bool:
    """Whether reviewers cannot bring it further; a third one is asked where one is."""
    if follows is Outcome.ASK_REFEREE:
        return asking.ask_referee(work, practice) is None
    reviews = rows.of_text(work.session, practice.id, practice.revision)
    is_waiting = any(each.state is ReviewState.OPEN for each in reviews)
    return follows is Outcome.ADVISE_AGAINST or not is_waiting


def _ask_author(work: Asked, practice: Practice) -> Practice:
    """Send it back; those who have not answered are asked again with the next text."""
    after = _step(work, practice, practice.ask_for_changes(), PracticeEvent.ASK)
    for each in rows.of_text(work.session, practice.id, practice.revision):
        asking.cancel_nudges(work.session, each)
    telling.plan_author_nudges(work, after)
    return after


def _tell_more(work: Asked, practice: Practice, review: Review) -> None:
    """Tell the author of a second wish for changes of the same text."""
    telling.tell(
        work,
        MessageKind.PRACTICE_CHANGES,
        practice.id,
        to=practice.author_user_id,
        key=f"review:{review.id}:v{review.version}:changes:author",
    )


def _step(
    work: Asked, before: Practice, after: Practice, event: PracticeEvent
) -> Practice:
    practice = practice_rows.change_status(work.session, before, after)
    telling.note(work, event, practice)
    return practice
