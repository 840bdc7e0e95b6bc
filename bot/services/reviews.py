"""Use cases for reviews: the queue, submitting one, and acting on the verdicts."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum

from sqlmodel import Session

from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidTransitionError, NotAllowedError, NotFoundError
from bot.domain.outbox import Message, MessageKind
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
    remarks_of,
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
from bot.services.practices.reading import locked, of_group, require_editable
from bot.services.work import NEWS, Asked, Work, reads, saves, tells
from storage import clusters as cluster_rows
from storage import members as member_rows
from storage import practices as practice_rows
from storage import reviews as rows
from storage.database import Database

# These messages concern one revision, and are obsolete once there is a newer one.
_OF_ONE_TEXT = {MessageKind.REVIEW_MISSING, MessageKind.REVIEW_ADVICE}


class Sent(StrEnum):
    """The result of submitting a review."""

    GIVEN = "given"
    # The author has saved a new revision: the form is shown again with its values.
    TEXT_CHANGED = "text_changed"
    # The practice has been withdrawn or decided: the review is kept but not needed.
    OVER = "over"


@dataclass(frozen=True, slots=True, kw_only=True)
class Task:
    """A practice and the caller's review of it so far."""

    practice: Practice
    review: Review
    sent: Sent = Sent.GIVEN


@dataclass(frozen=True, slots=True, kw_only=True)
class Said:
    """The reviews of the latest revision; ``clusters`` are the group's, by id."""

    practice: Practice
    reviews: tuple[Review, ...]
    clusters: Mapping[int, Cluster]
    has_reviewers: bool = True

    @property
    def asked(self) -> tuple[Cluster, ...]:
        """The reviewers' clusters; the reviewers themselves stay anonymous."""
        found = (self.clusters.get(each.cluster_id or 0) for each in self.reviews)
        return tuple(each for each in found if each is not None)


@reads(Permission.REVIEW_PRACTICE)
def queue(work: Asked) -> tuple[Task, ...]:
    """Return the caller's pending reviews, oldest first."""
    pending = rows.queue(work.session, work.sig.id, work.caller.person.id)
    return tuple(Task(review=review, practice=practice) for review, practice in pending)


@reads(Permission.ACCEPT_PRACTICE)
def of_practice(work: Asked, *, practice_id: int) -> Said:
    """Return the reviews of the latest revision, for a decision-maker."""
    practice = practice_rows.by_id(work.session, practice_id)
    return _said(work.session, of_group(work.caller, practice))


@reads(None)
def has_reviewers(work: Asked) -> bool:
    """Whether the group has reviewers; without them reviews are not mentioned."""
    return telling.has_reviewers(work)


def asked(db: Database, practice: Practice) -> int:
    """Return the number of reviewers of a practice's latest revision."""
    with db.read() as session:
        existing = rows.of_text(session, practice.id, practice.revision)
    return sum(each.state is not ReviewState.CLOSED for each in existing)


@reads(None)
def remarks(work: Asked, *, practice: Practice) -> dict[str, tuple[str, ...]]:
    """Return the changes requested to the practice being edited, by field."""
    require_editable(work.clock, work.caller, practice)
    if practice.status is not PracticeStatus.CHANGES_REQUESTED:
        return {}
    return remarks_of(rows.of_text(work.session, practice.id, practice.revision))


@tells
def said_of(work: Work, message: Message) -> Said | None:
    """Load the reviews for a message, or None if the message is obsolete."""
    practice = telling.spoken_of(work, message)
    if practice is None:
        return None
    summary = replace(
        _said(work.session, practice), has_reviewers=telling.has_reviewers(work)
    )
    is_old = f":r{practice.revision}:" not in message.key
    if message.kind in _OF_ONE_TEXT and (is_old or practice.status not in IN_REVIEW):
        return None
    return summary


@tells
def task_of(work: Work, message: Message) -> Task | None:
    """Load the review for a message, or None if the message is obsolete."""
    review = rows.get(work.session, work.sig.id, message.object_id)
    practice = practice_rows.by_id(work.session, review.practice_id)
    is_open = review.state is ReviewState.OPEN and practice.status in IN_REVIEW
    if is_open is (message.kind is MessageKind.REVIEW_OVER):
        return None
    return Task(practice=practice, review=review)


def _said(session: Session, practice: Practice) -> Said:
    reviews = tuple(
        each
        for each in rows.of_text(session, practice.id, practice.revision)
        if each.state is not ReviewState.CLOSED
    )
    clusters = {
        each.id: each for each in cluster_rows.clusters(session, practice.sig_id)
    }
    return Said(practice=practice, reviews=reviews, clusters=clusters)


Change = Callable[[Opinion], Opinion]


@saves(Permission.REVIEW_PRACTICE)
def take_up(work: Asked, *, practice_id: int) -> Task:
    """Start a review, requested or not; the first puts the practice under review."""
    practice = locked(work, practice_id)
    _require_independent(work, practice)
    if practice.status not in IN_REVIEW:
        status = f"{practice.ref} is {practice.status.word}"
        raise InvalidTransitionError(f"{status}, so there's nothing to review.")
    review = _own(work, practice)
    if review.state is ReviewState.GIVEN:
        message = f"You've already reviewed {practice.ref}. Thank you!"
        raise InvalidTransitionError(message)
    return Task(practice=_begin(work, practice), review=review)


@saves(Permission.REVIEW_PRACTICE)
def keep(work: Asked, *, review_id: int, change: Change) -> Task:
    """Save the first page of a review that continues on a second."""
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
    """Submit a review and act on the verdicts so far; idempotent.

    If the practice has since been edited, decided or withdrawn, the review is saved but
    not submitted, and the result says why.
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
    if (
        review.state is ReviewState.GIVEN
    ):  # submitted from another device in the meantime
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
    """Lock the practice, and return it with the caller's review reloaded."""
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
            "I need to know which cluster you represent, because no one can review "
            "their own cluster's practices. Please ask the chair to set it."
        )
    require_independent(
        practice, person_id=actor.person_id, cluster_id=actor.cluster_id
    )


def _own(work: Asked, practice: Practice) -> Review:
    """Return the caller's review of this revision, creating it if necessary."""
    caller = work.caller
    existing = rows.of_text(work.session, practice.id, practice.revision)
    cluster_id = caller.actor.cluster_id
    for each in existing:
        if each.reviewer_id == caller.person.id:
            return each
    for each in existing:
        is_same = cluster_id is not None and each.cluster_id == cluster_id
        if is_same and each.state is not ReviewState.CLOSED:
            message = f"Someone from your cluster is already reviewing {practice.ref}."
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
    """Act on the outcome of the verdicts on this revision."""
    if practice.status is PracticeStatus.CHANGES_REQUESTED:
        if (
            review.verdict is Verdict.CHANGES
        ):  # a second request for changes to this revision
            kind, author = MessageKind.PRACTICE_CHANGES, practice.author_user_id
            key = f"review:{review.id}:v{review.version}:changes:author"
            work.send(kind, practice.id, to=author, key=key, until=NEWS)
        return practice
    practice = _begin(work, practice)
    reviews = rows.of_text(work.session, practice.id, practice.revision)
    result = outcome(reviews, needed=needed)
    if result is Outcome.CHANGES:
        return _ask_author(work, practice, reviews)
    if result is Outcome.ACCEPT:
        accepted = practice.accept(work.now, label=label_of(reviews), is_ruling=False)
        practice = telling.step(work, PracticeEvent.ACCEPT, practice, accepted)
        telling.close(work, practice, practice.revision)
        return practice
    if result is Outcome.ASK_REFEREE:
        is_pending = telling.ask_referee(work, practice)
    else:
        is_waiting = any(each.state is ReviewState.OPEN for each in reviews)
        is_pending = result is Outcome.WAIT and is_waiting
    if not is_pending:  # the reviews are inconclusive
        telling.tell_leaders(work, practice, MessageKind.REVIEW_ADVICE)
    return practice


def _ask_author(work: Asked, practice: Practice, reviews: Iterable[Review]) -> Practice:
    """Request changes; pending reviewers are asked again about the next revision."""
    after = telling.step(work, PracticeEvent.ASK, practice, practice.ask_for_changes())
    for each in reviews:
        telling.cancel_nudges(work, each)
    if after.author_id is not None:
        zone = member_rows.person(work.session, after.author_id).zone
        telling.plan_nudges(work, after, to=after.author_user_id, zone=zone)
    return after
