"""Section comments, cluster positions and comment periods.

::

    stateDiagram-v2
        [*] --> open: made in time
        [*] --> kept: made too late
        open --> accepted
        open --> declined
        open --> kept: deferred to the next edition
        kept --> open: by the next comment period or an editor
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Self

from bot.domain.whitepaper.sections import StoredSection
from bot.domain.whitepaper.states import CommentKind, CommentState

COMMENT_LIMIT = 3000
ANSWER_LIMIT = 500
NOTE_LIMIT = 500
# The channel is reminded this long before a comment period ends, if it lasts that long.
REMINDER = timedelta(days=2)


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentPeriod:
    """A comment period for the sections with these keys, or for all if none."""

    id: int = 0
    sig_id: int = 0
    nonce: str = ""
    sections: tuple[str, ...] = ()
    note: str = ""
    opened_at: datetime
    closes_at: datetime
    zone: str = "UTC"
    version: int = 1

    def is_open(self, now: datetime) -> bool:
        """Whether the period is running."""
        return self.opened_at <= now < self.closes_at

    def covers(self, key: str) -> bool:
        """Whether the period applies to this section."""
        return not self.sections or key in self.sections


@dataclass(frozen=True, slots=True, kw_only=True)
class Comment:
    """A comment on a section; ``proposal`` is suggested wording.

    ``person_id`` and ``cluster_id`` are cleared when those are deleted. A position
    lists the comments that it consolidates.
    """

    id: int = 0
    section_id: int
    window_id: int | None = None
    kind: CommentKind = CommentKind.COMMENT
    person_id: int | None = None
    cluster_id: int | None = None
    text: str
    proposal: str = ""
    consolidates: tuple[int, ...] = ()
    is_late: bool = False
    state: CommentState = CommentState.OPEN
    answer: str = ""
    answered_by: int | None = None
    version: int = 1
    said_at: datetime | None = None

    @property
    def is_position(self) -> bool:
        """Whether this is a cluster's joint position."""
        return self.kind is CommentKind.POSITION

    def with_initial_state(self, *, is_late: bool) -> Self:
        """Return the comment in its initial state; a late one is deferred."""
        state = CommentState.KEPT if is_late else CommentState.OPEN
        return replace(self, is_late=is_late, state=state)


def period_for(
    periods: Iterable[CommentPeriod], key: str, now: datetime
) -> tuple[CommentPeriod | None, bool]:
    """Return the period that a new comment belongs to, and whether it is late.

    If there has been no period, comments are never late.
    """
    applicable = [
        period for period in periods if period.covers(key) and period.opened_at <= now
    ]
    if not applicable:
        return None, False
    newest = max(applicable, key=lambda period: (period.closes_at, period.id))
    return newest, not newest.is_open(now)


def position_nonce(
    section_id: int, cluster_id: int, period: CommentPeriod | None
) -> str:
    """Return the key that allows one position per cluster, section and period."""
    return f"position:{section_id}:{cluster_id}:{period.id if period else 0}"


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentView:
    """A comment as seen by one reader, with a label for its author.

    ``is_mine``: the reader wrote it. ``is_ours``: it is from the reader's cluster.
    ``is_consolidated``: the cluster's position includes it.
    """

    comment: Comment
    author: str
    is_mine: bool = False
    is_ours: bool = False
    is_consolidated: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentReplyNotice:
    """The data for notifying a comment's author of the reply."""

    comment: Comment
    section: str
    group: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentPeriodNotice:
    """The data for announcing a comment period, with its sections' titles."""

    period: CommentPeriod
    titles: tuple[str, ...]
    zone: str
    comments: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionComments:
    """The comments on a section that the reader may see, and their permissions.

    ``is_late`` means new comments are too late for this edition. ``sections`` are
    those that the form for a new comment offers.
    """

    stored: StoredSection
    entries: tuple[CommentView, ...]
    period: CommentPeriod | None
    is_late: bool
    may_comment: bool
    may_answer: bool
    has_cluster: bool
    sections: tuple[StoredSection, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentsOverview:
    """The total and unanswered comment counts of each section."""

    sections: tuple[tuple[StoredSection, int, int], ...]
    periods: tuple[CommentPeriod, ...]
    may_open: bool
    sig_id: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class PositionView:
    """A cluster's position on a section, and its members' comments.

    ``unsaved`` is a version that was not saved because a colleague saved first.
    """

    stored: StoredSection
    cluster: str
    comment: Comment
    colleagues: tuple[CommentView, ...]
    is_late: bool
    unsaved: Comment | None = None
