"""Reviews: ten optional questions, a verdict, and the outcome of several verdicts.

The ten criteria are those of the EU's public health best practice portal (exclusion
criteria, core criteria and qualifiers). Answers are never added up: there is no score.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import LEADERS, Role
from bot.domain.common.records import LabelledEnum
from bot.domain.common.text import normalise
from bot.domain.practices.content import STEP_1_FIELDS, STEP_2_FIELDS
from bot.domain.practices.models import Practice, PracticeLabel
from bot.domain.practices.validation import check_length

DEFAULT_REVIEWS = 2
MAX_REMARK = 300
MAX_COMMENT = 1000
# In place of a field name: a remark on the practice as a whole.
WHOLE_PRACTICE = "whole_practice"
REMINDER_DAYS = (7, 21)
# The fields that a reviewer can request changes to, in the form's order.
COMMENTABLE_FIELDS = tuple(
    name
    for name in (*STEP_1_FIELDS, *STEP_2_FIELDS)
    if name not in {"cluster", "valid_as_of"}
)


class Criterion(LabelledEnum):
    """A review criterion, phrased as a question."""

    RELEVANCE = "relevance", "Is it relevant to other regions?"
    DESIGN = "design", "Is it clear what it does, and for whom?"
    EVIDENCE = "evidence", "Is it based on evidence or sound reasoning?"
    ETHICS = "ethics", "Does it respect people and their data?"
    EFFECTIVENESS = "effectiveness", "Is it effective, at a reasonable cost?"
    EQUITY = "equity", "Does it reach those who need it most?"
    TRANSFERABILITY = "transferability", "Could others adopt it?"
    SUSTAINABILITY = "sustainability", "Will it continue after its initial funding?"
    COLLABORATION = "collaboration", "Does it bring different sectors together?"
    PARTICIPATION = "participation", "Did the people affected have a say?"


class CriterionAnswer(LabelledEnum):
    """A reviewer's answer to one criterion."""

    YES = "yes", "Yes"
    PARTLY = "partly", "Partly"
    NO = "no", "No"


class Verdict(LabelledEnum):
    """A reviewer's recommendation."""

    ACCEPT = "accept", "Accept"
    CHANGES = "changes", "Request changes"
    DECLINE = "decline", "Reject"


class ReviewKind(StrEnum):
    """Whether someone is a regular reviewer or was asked to break a tie."""

    REVIEWER = "reviewer"
    REFEREE = "referee"


class ReviewState(StrEnum):
    """Whether a review is pending, submitted or no longer needed."""

    OPEN = "open"
    GIVEN = "given"
    CLOSED = "closed"


class ReviewOutcome(StrEnum):
    """The outcome of the verdicts so far."""

    WAIT = "wait"
    CHANGES = "changes"
    ACCEPT = "accept"
    ASK_REFEREE = "ask_referee"
    ADVISE_AGAINST = "advise_against"


@dataclass(frozen=True, slots=True, kw_only=True)
class Opinion:
    """The content of a review; any field may be missing while it is unfinished.

    ``remarks`` maps a field to the change requested there. ``names_no_patient`` is the
    reviewer's confirmation that no patient can be identified.
    """

    answers: Mapping[Criterion, CriterionAnswer] = field(default_factory=dict)
    verdict: Verdict | None = None
    label: PracticeLabel | None = None
    names_no_patient: bool = False
    remarks: Mapping[str, str] = field(default_factory=dict)
    comment: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Review:
    """A request to review one revision of a practice, and the response if any.

    ``cluster_id`` is the reviewer's cluster at the time of the request.
    """

    id: int = 0
    sig_id: int
    practice_id: int
    revision: int
    reviewer_id: int | None
    cluster_id: int | None = None
    kind: ReviewKind = ReviewKind.REVIEWER
    state: ReviewState = ReviewState.OPEN
    opinion: Opinion = field(default_factory=Opinion)
    asked_at: datetime
    given_at: datetime | None = None
    version: int = 1

    @property
    def verdict(self) -> Verdict | None:
        """The verdict, or None until the review has been submitted."""
        return self.opinion.verdict if self.state is ReviewState.GIVEN else None


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewerCandidate:
    """A possible reviewer, with their workload."""

    person_id: int
    user_id: str | None
    role: Role
    cluster_id: int | None
    zone: str | None = None
    open_reviews: int = 0
    all_reviews: int = 0
    last_asked_at: datetime | None = None


def choose_reviewers(
    candidates: Iterable[ReviewerCandidate],
    practice: Practice,
    *,
    taken: Collection[int],
    count: int,
    with_leaders: bool = False,
) -> tuple[ReviewerCandidate, ...]:
    """Choose reviewers in rotation, least busy first and one per cluster.

    Excludes the practice's own cluster and those in ``taken``. Leaders can decide alone
    anyway, so they are chosen last, and only ``with_leaders``.
    """
    used = {practice.interested_cluster_id, *taken}
    chosen: list[ReviewerCandidate] = []
    eligible = [
        candidate
        for candidate in candidates
        if with_leaders or candidate.role not in LEADERS
    ]
    for candidate in sorted(eligible, key=_rotation_key):
        if len(chosen) == count:
            break
        is_reachable = (
            candidate.user_id is not None and candidate.cluster_id is not None
        )
        is_suitable = is_reachable and is_independent(candidate, practice)
        if is_suitable and candidate.cluster_id not in used:
            used.add(candidate.cluster_id)
            chosen.append(candidate)
    return tuple(chosen)


def _rotation_key(candidate: ReviewerCandidate) -> tuple[bool, int, int, float, int]:
    last = candidate.last_asked_at.timestamp() if candidate.last_asked_at else 0.0
    is_leader = candidate.role in LEADERS
    return (
        is_leader,
        candidate.open_reviews,
        candidate.all_reviews,
        last,
        candidate.person_id,
    )


def is_independent(candidate: ReviewerCandidate, practice: Practice) -> bool:
    """Return whether a candidate is neither the author nor from the same cluster."""
    is_same_cluster = (
        candidate.cluster_id is not None
        and candidate.cluster_id == practice.interested_cluster_id
    )
    return candidate.person_id != practice.author_id and not is_same_cluster


def require_independent(
    practice: Practice, *, person_id: int, cluster_id: int | None
) -> None:
    """Check that a person has no conflict of interest.

    Raises:
        NotAllowedError: They are the author, or from the same cluster.
    """
    if person_id == practice.author_id:
        message = (
            f"{practice.ref} is your own practice, so someone from another cluster "
            "has to review it."
        )
        raise NotAllowedError(message)
    if cluster_id is not None and cluster_id == practice.interested_cluster_id:
        message = (
            f"{practice.ref} is from your own cluster or its guest, so someone from "
            "another cluster has to review it."
        )
        raise NotAllowedError(message)


def review_outcome(reviews: Iterable[Review], *, needed: int) -> ReviewOutcome:
    """Return the outcome of the verdicts on one revision.

    A request for changes takes effect at once. If reviewers disagree, the referee
    decides.
    """
    submitted = [review for review in reviews if review.verdict is not None]
    verdicts = [review.verdict for review in submitted]
    if Verdict.CHANGES in verdicts:
        return ReviewOutcome.CHANGES
    for review in submitted:
        if review.kind is ReviewKind.REFEREE:
            accepts_it = review.verdict is Verdict.ACCEPT
            return ReviewOutcome.ACCEPT if accepts_it else ReviewOutcome.ADVISE_AGAINST
    accepts = verdicts.count(Verdict.ACCEPT)
    declines = verdicts.count(Verdict.DECLINE)
    if accepts and declines:
        return ReviewOutcome.ASK_REFEREE
    if accepts >= needed:
        return ReviewOutcome.ACCEPT
    return ReviewOutcome.ADVISE_AGAINST if declines >= needed else ReviewOutcome.WAIT


def label_of(reviews: Iterable[Review]) -> PracticeLabel | None:
    """Return the reviewers' label, taking the more cautious one if they differ."""
    order = list(PracticeLabel)
    accepting = [review for review in reviews if review.verdict is Verdict.ACCEPT]
    referees = [review for review in accepting if review.kind is ReviewKind.REFEREE]
    labels = [review.opinion.label for review in referees or accepting]
    chosen = [label for label in labels if label is not None]
    return max(chosen, key=order.index) if chosen else None


def remarks_of(reviews: Iterable[Review]) -> dict[str, tuple[str, ...]]:
    """Return the requested changes by field, in the form's order."""
    remarks: dict[str, tuple[str, ...]] = {}
    requests = [review for review in reviews if review.verdict is Verdict.CHANGES]
    for name in COMMENTABLE_FIELDS:
        comments = [review.opinion.remarks.get(name) for review in requests]
        if texts := tuple(text for text in comments if text):
            remarks[name] = texts
    return remarks


def tidy_opinion(opinion: Opinion) -> Opinion:
    """Normalise the texts and drop the fields that the verdict does not use."""
    is_changes = opinion.verdict is Verdict.CHANGES
    remarks = {
        name: normalise(text)
        for name, text in opinion.remarks.items()
        if is_changes and name in COMMENTABLE_FIELDS
    }
    label = opinion.label if opinion.verdict is Verdict.ACCEPT else None
    comment = normalise(opinion.comment)
    return replace(opinion, label=label, remarks=remarks, comment=comment)


def check_checklist(opinion: Opinion) -> dict[str, str]:
    """Validate the first page of the form; return errors by field."""
    problems = {}
    if opinion.verdict is None:
        problems["verdict"] = "Please select a recommendation."
    elif opinion.verdict is Verdict.ACCEPT:
        if not opinion.names_no_patient:
            problems["names_no_patient"] = (
                "Please tick this box, or request changes if a patient can be "
                "identified."
            )
    elif opinion.verdict is Verdict.CHANGES and not opinion.remarks:
        problems["parts"] = "Please select the parts that should change."
    elif opinion.verdict is Verdict.DECLINE and not opinion.comment:
        problems["comment"] = "Please give your reason in a sentence or two."
    return problems | check_length("comment", opinion.comment, MAX_COMMENT)


def check_opinion(opinion: Opinion) -> dict[str, str]:
    """Validate a complete review; return errors by field."""
    problems = check_checklist(opinion)
    for name, text in opinion.remarks.items():
        if not text:
            problems[name] = "Please describe the change you'd like."
        problems |= check_length(name, text, MAX_REMARK)
    return problems


def parse_label(text: str) -> PracticeLabel | None:
    """Parse an acceptance label; empty text means no label.

    Raises:
        InvalidInputError: There is no such label.
    """
    words = text.casefold().replace("_", " ").replace("-", " ").split()
    for label in PracticeLabel:
        if words and words[0] == label.partition("_")[0]:
            return label
    if words:
        raise InvalidInputError(
            {
                "label": (
                    f"I don't recognise the category “{text.strip()[:40]}”, so "
                    "nothing has been accepted. Use good, promising or lessons, or "
                    "leave it out."
                )
            }
        )
    return None
