"""Use cases for reviews: the queue, submitting one, and acting on the verdicts."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.domain.common.errors import (
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import REPRESENTATIVE_ROLES, Permission
from bot.domain.group.clusters import Cluster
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
from bot.domain.practices.keys import RevisionNoticeKey
from bot.domain.practices.models import PracticeEvent
from bot.domain.practices.reviews import (
    WHOLE_PRACTICE,
    Opinion,
    ReviewOutcome,
    check_checklist,
    check_opinion,
    label_of,
    require_independent,
    review_outcome,
    tidy_opinion,
)
from bot.domain.practices.validation import require_valid
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.practices import notifications
from bot.services.practices.queries import (
    has_interest,
    lock_practice,
    require_editable,
    require_visible,
)
from storage.common.database import Database
from storage.practices import records as practice_rows
from storage.practices import reviews as review_rows

# These messages concern one revision, and are obsolete once there is a newer one.
_REVISION_MESSAGES = {MessageKind.REVIEW_MISSING, MessageKind.REVIEW_ADVICE}


class ReviewSubmission(StrEnum):
    """The result of submitting a review."""

    GIVEN = "given"
    # The author has saved a new revision: the form is shown again with its values.
    TEXT_CHANGED = "text_changed"
    # The practice has been withdrawn or decided: the review is kept but not needed.
    OVER = "over"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewTask:
    """A practice and the caller's review of it so far."""

    practice: Practice
    review: Review
    result: ReviewSubmission = ReviewSubmission.GIVEN


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewSummary:
    """The reviews of the latest revision; ``clusters`` are the group's, by id."""

    practice: Practice
    reviews: tuple[Review, ...]
    clusters: Mapping[int, Cluster]
    has_reviewers: bool = True

    @property
    def reviewer_clusters(self) -> tuple[Cluster, ...]:
        """The reviewers' clusters; the reviewers themselves stay anonymous."""
        clusters = (
            self.clusters.get(review.cluster_id or 0) for review in self.reviews
        )
        return tuple(cluster for cluster in clusters if cluster is not None)


@query(Permission.REVIEW_PRACTICE)
def queue(work: UserUnitOfWork) -> tuple[ReviewTask, ...]:
    """Return the caller's pending reviews, oldest first."""
    pending = review_rows.queue(work.session, work.sig.id, work.caller.person.id)
    return tuple(
        ReviewTask(review=review, practice=practice) for review, practice in pending
    )


@query(Permission.ACCEPT_PRACTICE)
def get_summary(work: UserUnitOfWork, *, practice_id: int) -> ReviewSummary:
    """Return the reviews of the latest revision, for a decision-maker."""
    practice = practice_rows.by_id(work.session, practice_id)
    summary = _summary(work, require_visible(work.caller, practice))
    if has_interest(work, practice):
        # Reviewers are promised that the author will not see their cluster.
        return replace(summary, clusters={})
    return summary


@query(None)
def has_reviewers(work: UserUnitOfWork) -> bool:
    """Whether the group has reviewers; without them reviews are not mentioned."""
    return notifications.has_reviewers(work)


def count_reviewers(db: Database, practice: Practice) -> int:
    """Return the number of reviewers of a practice's latest revision."""
    with db.read() as session:
        existing = review_rows.of_revision(session, practice.id, practice.revision)
    return sum(review.state is not ReviewState.CLOSED for review in existing)


@query(None)
def remarks(work: UserUnitOfWork, *, practice: Practice) -> dict[str, tuple[str, ...]]:
    """Return the changes requested to the practice being edited, by field."""
    require_editable(work.clock, work.caller, practice)
    if practice.status is not PracticeStatus.CHANGES_REQUESTED:
        return {}
    reviews = review_rows.of_revision(work.session, practice.id, practice.revision)
    comment = {WHOLE_PRACTICE: (practice.reason,)} if practice.reason else {}
    return {**comment, **remarks_of(reviews)}


@message_loader
def load_summary(work: UnitOfWork, message: OutboxMessage) -> ReviewSummary | None:
    """Load the reviews for a message, or None if the message is obsolete."""
    practice = notifications.load_practice(work, message)
    if practice is None:
        return None
    summary = replace(
        _summary(work, practice),
        has_reviewers=notifications.has_reviewers(work),
    )
    if message.kind in _REVISION_MESSAGES:
        is_old = RevisionNoticeKey.parse(message.key).revision != practice.revision
        if is_old or practice.status not in IN_REVIEW:
            return None
    return summary


@message_loader
def load_task(work: UnitOfWork, message: OutboxMessage) -> ReviewTask | None:
    """Load the review for a message, or None if the message is obsolete."""
    review = review_rows.get(work.session, work.sig.id, message.object_id)
    practice = practice_rows.by_id(work.session, review.practice_id)
    is_open = review.state is ReviewState.OPEN and practice.status in IN_REVIEW
    if is_open is (message.kind is MessageKind.REVIEW_OVER):
        return None
    return ReviewTask(practice=practice, review=review)


def _summary(work: UnitOfWork, practice: Practice) -> ReviewSummary:
    existing = review_rows.of_revision(work.session, practice.id, practice.revision)
    reviews = tuple(
        review for review in existing if review.state is not ReviewState.CLOSED
    )
    clusters = {cluster.id: cluster for cluster in work.clusters()}
    return ReviewSummary(practice=practice, reviews=reviews, clusters=clusters)


OpinionChange = Callable[[Opinion], Opinion]


@command(Permission.REVIEW_PRACTICE)
def start_review(work: UserUnitOfWork, *, practice_id: int) -> ReviewTask:
    """Return the caller's review for the form; it counts only once it is submitted."""
    practice = lock_practice(work, practice_id)
    _require_independent(work, practice)
    if practice.status not in IN_REVIEW:
        status = f"{practice.ref} is {practice.status.word}"
        raise InvalidTransitionError(f"{status}, so there's nothing to review.")
    review = _get_or_add_review(work, practice)
    if review.state is ReviewState.GIVEN:
        message = f"You've already reviewed {practice.ref}. Thank you!"
        raise InvalidTransitionError(message)
    return ReviewTask(practice=practice, review=review)


@command(Permission.REVIEW_PRACTICE)
def save_first_page(
    work: UserUnitOfWork, *, review_id: int, change: OpinionChange
) -> ReviewTask:
    """Save the first page of a review that continues on a second."""
    practice, review = _lock(work, review_id)
    opinion = tidy_opinion(change(review.opinion))
    require_valid(check_checklist(opinion))
    if review.state is not ReviewState.GIVEN:
        review = review_rows.save(work.session, replace(review, opinion=opinion))
    return ReviewTask(practice=practice, review=review)


@command(Permission.REVIEW_PRACTICE)
def submit_review(
    work: UserUnitOfWork,
    *,
    review_id: int,
    change: OpinionChange,
    needed: int = DEFAULT_REVIEWS,
) -> ReviewTask:
    """Submit a review and act on the verdicts so far; idempotent.

    If the practice has since been edited, decided or withdrawn, the review is saved but
    not submitted, and the result says why.
    """
    practice, review = _lock(work, review_id)
    if review.state is ReviewState.GIVEN:
        return ReviewTask(practice=practice, review=review)
    opinion = tidy_opinion(change(review.opinion))
    require_valid(check_opinion(opinion))
    _require_independent(work, practice)
    result = (
        ReviewSubmission.GIVEN
        if practice.status in BEING_REVISED
        else ReviewSubmission.OVER
    )
    if result is ReviewSubmission.GIVEN and review.revision != practice.revision:
        result = ReviewSubmission.TEXT_CHANGED
        review = _get_or_add_review(work, practice)
    if review.state is ReviewState.GIVEN:  # from another device in the meantime
        return ReviewTask(practice=practice, review=review)
    review = replace(review, opinion=opinion)
    if result is not ReviewSubmission.GIVEN:
        saved = review_rows.save(work.session, review)
        return ReviewTask(practice=practice, review=saved, result=result)
    if review.state is ReviewState.CLOSED:
        _require_first_of_cluster(work, practice)
    submitted = replace(review, state=ReviewState.GIVEN, given_at=work.now)
    review = review_rows.save(work.session, submitted)
    notifications.cancel_reminders(work, review)
    work.audit("reviewed", "review", review.id)
    return ReviewTask(
        practice=_apply_outcome(work, practice, review, needed=needed), review=review
    )


def _lock(work: UserUnitOfWork, review_id: int) -> tuple[Practice, Review]:
    """Lock the practice, and return it with the caller's review reloaded."""
    review = _get_own_review(work, review_id)
    practice = practice_rows.lock(work.session, review.practice_id)
    return practice, _get_own_review(work, review_id)


def _get_own_review(work: UserUnitOfWork, review_id: int) -> Review:
    review = review_rows.get(work.session, work.sig.id, review_id)
    if review.reviewer_id != work.caller.person.id:
        raise NotFoundError("There is no such review in this group.")
    return review


def _require_independent(work: UserUnitOfWork, practice: Practice) -> None:
    actor = work.caller.actor
    if actor.cluster_id is None and actor.role in REPRESENTATIVE_ROLES:
        raise NotAllowedError(
            "I need to know which cluster you represent, because no one can review "
            "their own cluster's practices. Please ask the chair to set it."
        )
    require_independent(
        practice, person_id=actor.person_id, cluster_id=actor.cluster_id
    )


def _get_or_add_review(work: UserUnitOfWork, practice: Practice) -> Review:
    """Return the caller's review of this revision, creating it if necessary."""
    caller = work.caller
    existing = review_rows.of_revision(work.session, practice.id, practice.revision)
    for review in existing:
        if review.reviewer_id == caller.person.id:
            return review
    _require_first_of_cluster(work, practice)
    new = Review(
        sig_id=caller.sig.id,
        practice_id=practice.id,
        revision=practice.revision,
        reviewer_id=caller.person.id,
        cluster_id=caller.actor.cluster_id,
        # No one waits for a review that was not requested.
        state=ReviewState.CLOSED,
        asked_at=work.now,
    )
    return review_rows.add(work.session, new)


def _require_first_of_cluster(work: UserUnitOfWork, practice: Practice) -> None:
    cluster_id = work.caller.actor.cluster_id
    for review in review_rows.of_revision(work.session, practice.id, practice.revision):
        is_same = cluster_id is not None and review.cluster_id == cluster_id
        if is_same and review.state is not ReviewState.CLOSED:
            message = f"Someone from your cluster is already reviewing {practice.ref}."
            raise NotAllowedError(message)


def _put_under_review(work: UserUnitOfWork, practice: Practice) -> Practice:
    if practice.status is not PracticeStatus.SUBMITTED:
        return practice
    return notifications.apply_transition(
        work, PracticeEvent.TAKE_UP, practice, practice.take_up()
    )


def _apply_outcome(
    work: UserUnitOfWork, practice: Practice, review: Review, *, needed: int
) -> Practice:
    """Act on the outcome of the verdicts on this revision."""
    if practice.status is PracticeStatus.CHANGES_REQUESTED:
        if review.verdict is Verdict.CHANGES:  # a second request for this revision
            kind = MessageKind.PRACTICE_CHANGES
            key = f"review:{review.id}:v{review.version}:changes:author"
            notifications.notify_author(work, practice, kind, key=key)
        return practice
    practice = _put_under_review(work, practice)
    reviews = review_rows.of_revision(work.session, practice.id, practice.revision)
    result = review_outcome(reviews, needed=needed)
    if result is ReviewOutcome.CHANGES:
        return send_back(work, practice)
    if result is ReviewOutcome.ACCEPT:
        accepted = practice.accept(work.now, label=label_of(reviews), is_ruling=False)
        practice = notifications.apply_transition(
            work, PracticeEvent.ACCEPT, practice, accepted
        )
        notifications.close_reviews(work, practice, practice.revision)
        return practice
    if result is ReviewOutcome.ASK_REFEREE:
        is_pending = notifications.ask_referee(work, practice)
    else:
        is_waiting = any(review.state is ReviewState.OPEN for review in reviews)
        is_pending = result is ReviewOutcome.WAIT and is_waiting
    if not is_pending:  # the reviews are inconclusive
        notifications.notify_leaders(work, practice, MessageKind.REVIEW_ADVICE)
    return practice


def send_back(work: UnitOfWork, practice: Practice, comment: str = "") -> Practice:
    """Request changes; pending reviewers are asked again about the next revision."""
    is_submitted = practice.status is PracticeStatus.SUBMITTED
    taken_up = practice.take_up() if is_submitted else practice
    after = notifications.apply_transition(
        work, PracticeEvent.ASK, practice, taken_up.request_changes(comment)
    )
    reviews = review_rows.of_revision(work.session, practice.id, practice.revision)
    for review in reviews:
        notifications.cancel_reminders(work, review)
    if author := notifications.reachable_author(work, after):
        notifications.schedule_reminders(
            work, after, to=author.recipient, zone=author.zone
        )
    return after
