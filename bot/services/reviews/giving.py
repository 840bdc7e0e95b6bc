"""Giving a review: taking it up, keeping it, sending it, and what follows."""

from collections.abc import Callable, Iterable
from dataclasses import replace

from bot.domain.errors import InvalidTransitionError, NotAllowedError, NotFoundError
from bot.domain.outbox import MessageKind
from bot.domain.permissions import CLUSTER_VOICES, Permission
from bot.domain.practices import (
    BEING_REVISED,
    DEFAULT_REVIEWS,
    IN_REVIEW,
    Practice,
    PracticeStatus,
    Review,
    ReviewState,
    Verdict,
)
from bot.domain.practices.checks import require_valid
from bot.domain.practices.practice import PracticeEvent
from bot.domain.practices.reviews import (
    Opinion,
    Outcome,
    check_checklist,
    check_opinion,
    label_of,
    outcome,
    require_independent,
    tidy_opinion,
)
from bot.services.practices import telling
from bot.services.practices.reading import locked
from bot.services.reviews.reading import Sent, Task
from bot.services.work import Asked, saves
from storage import members as member_rows
from storage import practices as practice_rows
from storage import reviews as rows

Change = Callable[[Opinion], Opinion]


@saves(Permission.REVIEW_PRACTICE)
def take_up(work: Asked, *, practice_id: int) -> Task:
    """Begin to review a practice, asked or not; the first one makes it under review."""
    practice = locked(work, practice_id)
    _require_independent(work, practice)
    if practice.status not in IN_REVIEW:
        said = f"{practice.ref} is {practice.status.word}"
        raise InvalidTransitionError(f"{said}, so there is nothing to review now.")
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
    _require_independent(work, practice)
    sent = Sent.GIVEN if practice.status in BEING_REVISED else Sent.OVER
    if sent is Sent.GIVEN and review.revision != practice.revision:
        sent, review = Sent.TEXT_CHANGED, _own(work, practice)
    if review.state is ReviewState.GIVEN:  # sent from another device meanwhile
        return Task(practice=practice, review=review)
    review = replace(review, opinion=opinion)
    if sent is not Sent.GIVEN:
        kept = rows.save(work.session, review)
        return Task(practice=practice, review=kept, sent=sent)
    given = replace(review, state=ReviewState.GIVEN, given_at=work.now)
    review = rows.save(work.session, given)
    telling.cancel_nudges(work, review)
    work.log("reviewed", "review", review.id)
    return Task(practice=_follow(work, practice, review, needed=needed), review=review)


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


def _require_independent(work: Asked, practice: Practice) -> None:
    actor = work.caller.actor
    if actor.cluster_id is None and actor.role in CLUSTER_VOICES:
        raise NotAllowedError(
            "I do not know yet which cluster you speak for, and nobody reviews what "
            "comes from their own. Please tell your chair."
        )
    require_independent(
        practice, person_id=actor.person_id, cluster_id=actor.cluster_id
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
    return telling.step(work, PracticeEvent.TAKE_UP, practice, practice.take_up())


def _follow(
    work: Asked, practice: Practice, review: Review, *, needed: int
) -> Practice:
    """Do what the verdicts on this text lead to."""
    if practice.status is PracticeStatus.CHANGES_REQUESTED:
        if review.verdict is Verdict.CHANGES:  # a second wish about the same text
            kind, author = MessageKind.PRACTICE_CHANGES, practice.author_user_id
            key = f"review:{review.id}:v{review.version}:changes:author"
            telling.tell(work, kind, practice.id, to=author, key=key)
        return practice
    practice = _begin(work, practice)
    reviews = rows.of_text(work.session, practice.id, practice.revision)
    follows = outcome(reviews, needed=needed)
    if follows is Outcome.CHANGES:
        return _ask_author(work, practice, reviews)
    if follows is Outcome.ACCEPT:
        accepted = practice.accept(work.now, label=label_of(reviews), is_ruling=False)
        practice = telling.step(work, PracticeEvent.ACCEPT, practice, accepted)
        telling.close(work, practice, practice.revision)
        return practice
    if follows is Outcome.ASK_REFEREE:
        goes_on = telling.ask_referee(work, practice)
    else:
        is_waiting = any(each.state is ReviewState.OPEN for each in reviews)
        goes_on = follows is Outcome.WAIT and is_waiting
    if not goes_on:  # reviewers cannot bring it further
        telling.tell_leaders(work, practice, MessageKind.REVIEW_ADVICE)
    return practice


def _ask_author(work: Asked, practice: Practice, reviews: Iterable[Review]) -> Practice:
    """Send it back; those who have not answered are asked again with the next text."""
    after = telling.step(work, PracticeEvent.ASK, practice, practice.ask_for_changes())
    for each in reviews:
        telling.cancel_nudges(work, each)
    if after.author_id is not None:
        zone = member_rows.person(work.session, after.author_id).zone
        telling.plan_nudges(work, after, to=after.author_user_id, zone=zone)
    return after
