"""The data on one user's App Home for one group, with a page of each list."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from enum import StrEnum

from bot.domain.actions import ActionStatus
from bot.domain.group.models import Sig
from bot.domain.group.settings import FirstSteps
from bot.domain.inbox import Inbox
from bot.domain.meetings import Meeting, Rsvp
from bot.domain.meetings.agendas import has_vote
from bot.domain.meetings.quorum import AttendanceForecast
from bot.domain.overview.status import LastEdition
from bot.domain.polls import Poll
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.surveys import SurveyView
from bot.domain.waiting.models import Waiting
from bot.domain.whitepaper import SectionState

# How long before a meeting Home warns of a missing quorum, while there is time to act.
QUORUM_WARNING = timedelta(days=7)


class HomeList(StrEnum):
    """The paged lists on Home; ``REST`` stands for everything under *More*."""

    ACTIONS = "actions"
    PRACTICES = "practices"
    REVIEWS = "reviews"
    POLLS = "polls"
    ROUNDS = "rounds"
    SECTIONS = "sections"
    REST = "rest"


# Home may have at most 100 blocks in all (https://docs.slack.dev/surfaces/app-home).
PAGE_SIZES: Mapping[HomeList, int] = {
    HomeList.ACTIONS: 10,
    HomeList.PRACTICES: 10,
    HomeList.REVIEWS: 5,
    HomeList.POLLS: 5,
    HomeList.ROUNDS: 5,
    HomeList.SECTIONS: 5,
}
PageOffsets = Mapping[HomeList, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class HomePage[T]:
    """One page of a list of ``total`` entries, starting at ``offset``."""

    part: HomeList
    items: tuple[T, ...] = ()
    total: int = 0
    offset: int = 0

    @property
    def size(self) -> int:
        return PAGE_SIZES[self.part]

    @property
    def previous_offset(self) -> int | None:
        """The offset of the previous page, if there is one."""
        return max(0, self.offset - self.size) if self.offset else None

    @property
    def next_offset(self) -> int | None:
        """The offset of the next page, if there is one."""
        end = self.offset + self.size
        return end if end < self.total else None


def page_start(part: HomeList, offset: int, total: int) -> int:
    """Return the start of the page at ``offset``, or of the last if it is too high."""
    size = PAGE_SIZES[part]
    last = max(0, total - 1) // size * size
    return min(max(0, offset) // size * size, last)


def page_of[T](
    part: HomeList, entries: Sequence[T], offsets: PageOffsets
) -> HomePage[T]:
    """Return the page of a list that the user has turned to."""
    start = page_start(part, offsets.get(part, 0), len(entries))
    items = tuple(entries[start : start + PAGE_SIZES[part]])
    return HomePage(part=part, total=len(entries), offset=start, items=items)


class ActionInvolvement(StrEnum):
    """Why an action appears on a user's Home."""

    OWN = "own"
    CLUSTER = "cluster"
    HELPS = "helps"


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenAction:
    """An open action of the user or their cluster."""

    number: int
    title: str
    status: ActionStatus
    due_on: date | None = None
    snoozed_until: date | None = None
    reason: str = ""
    share: str = ActionInvolvement.OWN
    id: int = field(default=0, compare=False)

    def is_overdue(self, today: date) -> bool:
        return self.due_on is not None and self.due_on < today

    def is_snoozed(self, today: date) -> bool:
        return self.snoozed_until is not None and self.snoozed_until > today


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewTask:
    """A practice that the user was asked to review, and when they were asked."""

    practice: Practice
    asked_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnSection:
    """A section of the paper that is assigned to the user or their cluster."""

    title: str
    state: SectionState
    due_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NextMeeting:
    """The current or next meeting, and the user's reply."""

    meeting: Meeting
    forecast: AttendanceForecast = field(default_factory=AttendanceForecast)
    reply: Rsvp | None = None
    represented_by: str = ""

    def is_quorum_at_risk(self, now: datetime) -> bool:
        """Whether a vote's quorum is out of reach, or missing a few days before."""
        if (
            not (self.forecast.seats and has_vote(self.meeting))
            or self.meeting.starts_at <= now
        ):
            return False
        is_near = self.meeting.starts_at - now <= QUORUM_WARNING
        is_missing = is_near and not self.forecast.is_met
        return is_missing or not self.forecast.is_possible


@dataclass(frozen=True, slots=True, kw_only=True)
class ChairAlerts:
    """Problems that need the attention of the chair or secretariat.

    ``without_owner`` holds action numbers and ``without_minutes`` meeting numbers;
    ``failed`` and ``missed`` count recent messages that were never delivered.
    The titles are by number. ``closed_polls`` still have a time to select.
    ``overdue`` counts the group's overdue actions.
    """

    without_owner: tuple[int, ...] = ()
    without_minutes: tuple[int, ...] = ()
    action_titles: Mapping[int, str] = field(default_factory=dict)
    meeting_titles: Mapping[int, str] = field(default_factory=dict)
    closed_polls: tuple[Poll, ...] = ()
    failed: int = 0
    missed: int = 0
    overdue: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Home:
    """Everything on one user's Home; ``alerts`` are for the chair and secretariat.

    ``reviews``, ``polls`` and ``rounds`` are pages of what is ``waiting``. The other
    lists hold all of their records, and ``surveys`` all open surveys. ``has_finished``:
    they have no open action, but have completed one. ``is_expanded``: they clicked
    *More*; only then are ``practices`` and ``sections`` loaded. ``unwritten`` has the
    titles of the paper's empty sections, or is None if they may not read it.
    """

    sig: Sig
    as_of: datetime
    today: date
    next: NextMeeting | None
    actions: HomePage[OpenAction]
    practices: HomePage[Practice]
    reviews: HomePage[ReviewTask]
    polls: HomePage[Poll]
    rounds: HomePage[RecommendationRecord]
    sections: HomePage[OwnSection]
    edition: LastEdition | None
    waiting: Waiting = field(default_factory=Waiting)
    surveys: tuple[SurveyView, ...] = ()
    alerts: ChairAlerts | None = None
    inbox: Inbox = field(default_factory=Inbox)
    first_steps: FirstSteps = field(default_factory=FirstSteps)
    unwritten: tuple[str, ...] | None = None
    may_draft: bool = False
    may_schedule: bool = False
    may_submit: bool = False
    may_record: bool = False
    has_finished: bool = False
    is_expanded: bool = False

    @property
    def unanswered(self) -> tuple[SurveyView, ...]:
        """The surveys that the user's cluster has yet to answer."""
        return self.waiting.surveys


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeTabState:
    """The stored state of a user's Home tab; ``places`` are its page offsets."""

    person_id: int
    sig_id: int | None = None
    places: PageOffsets = field(default_factory=dict)
    opened_at: datetime
    read_at: datetime | None = None
    seen_event: int = 0
    shown_hash: str | None = None
    fingerprint: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeScreen:
    """What a user sees when they open Home.

    ``groups`` is empty if they are in none. ``home`` is None if they must join ``sig``
    first (``asks_cluster``: they will be asked for their cluster), or if ``denial``
    says why they cannot. ``event`` is the last audit log event that the view reflects.
    ``needs_setup`` means that the workspace has no group to join.
    """

    groups: tuple[Sig, ...] = ()
    sig: Sig | None = None
    home: Home | None = None
    asks_cluster: bool = False
    needs_setup: bool = False
    denial: str = ""
    tab: HomeTabState | None = None
    event: int = 0
