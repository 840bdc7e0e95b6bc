"""When people hear of what they are to do: a function of the action and of the time.

An action is spoken of three days before it is due and on that day. Later it is only in
the weekly summary, which has everything that waits for a person. Planning twice plans
the same: a message is known by a key that says whom it is for and what day it is about.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.domain.actions import ActionStatus, Shown
from bot.domain.calls import Standing
from bot.domain.externals import is_over
from bot.domain.inbox import Inbox
from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import Due
from bot.domain.members import Member, speaks_for_a_cluster
from bot.domain.polls import Poll
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import Proposed
from bot.domain.sigs import Sig, SigState
from bot.domain.whitepaper import Section

# What waits for somebody who was asked; who is blocked waits for others.
ACTIVE = frozenset({ActionStatus.OPEN, ActionStatus.IN_PROGRESS})
REMINDED_BEFORE = timedelta(days=3)
# Reminders are planned when their day is near: most actions change before.
PLANNED_AHEAD = timedelta(days=8)
PAUSE = timedelta(weeks=4)
_MORNING = time(9)
_DAY = timedelta(days=1)
_WEEK = timedelta(days=7)
# Monday morning; whoever could not be reached on Monday hears it on Tuesday.
_DIGEST_DAYS = 2
SHOWN = 10
SHOWN_OTHERS = 5
# What is further off is counted, and no reason to write.
COMING = timedelta(days=28)
# Whether one comes is asked when the meeting is that near.
MEETING_NEAR = timedelta(days=21)


class Step(StrEnum):
    """Which of the two reminders it is."""

    SOON = "soon"
    TODAY = "today"


@dataclass(frozen=True, slots=True, kw_only=True)
class Task:
    """What the planner knows of an action; ids are those of the rows."""

    id: int
    number: int
    status: ActionStatus
    due_on: date | None
    snoozed_until: date | None = None
    owner_person_id: int | None = None
    owner_cluster_id: int | None = None
    meeting_id: int | None = None
    version: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Nudge:
    """A reminder of an action as its reader sees it; not ``is_waiting``: it is over."""

    sig: Sig
    shown: Shown
    today: date
    is_waiting: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Assigned:
    """The new actions of one person."""

    sig: Sig
    actions: tuple[Shown, ...]
    today: date


def owners(task: Task, members: Iterable[Member]) -> tuple[Member, ...]:
    """Return who is reminded: the owner, or those who speak for the cluster.

    Whoever only helps is not.
    """
    return tuple(each for each in members if owns(task, each))


def owns(task: Task, member: Member) -> bool:
    """Whether an action is this person's, alone or with others of their cluster."""
    if task.owner_person_id is not None:
        return task.owner_person_id == member.person.id
    cluster = member.place.cluster_id
    is_voice = speaks_for_a_cluster(member.place.role)
    return is_voice and cluster is not None and cluster == task.owner_cluster_id


def is_reachable(member: Member, sig: Sig, day: date) -> bool:
    """Whether somebody gets private messages of the group on that day.

    Not when the account is deactivated, an external's last day is over, or the group
    has no channel any more.
    """
    is_there = member.is_in_slack and not is_over(member.place, day)
    return is_there and sig.state is SigState.ACTIVE


def reminders(task: Task, member: Member, sig: Sig) -> Iterator[Due]:
    """Yield the reminders of an action to one who owns it, the earlier first.

    Each is of use on its day only, until the quiet hours of that evening.
    """
    if task.status not in ACTIVE or not owns(task, member):
        return
    for step, day in steps(task):
        begin, end = _awake(day, sig, sig.clock_of(member.person.zone))
        if is_reachable(member, sig, day):
            name = f"action:{task.id}:{step}:{day:%F}:{task.due_on:%F}"
            key = f"{name}:{member.person.id}"
            yield Due(key=key, due_at=begin, not_after=end)


def steps(task: Task) -> Iterator[tuple[Step, date]]:
    """Yield the days on which an action is spoken of; never before it wakes again."""
    if task.due_on is None:
        return
    wakes = task.snoozed_until or date.min
    first = max(task.due_on - REMINDED_BEFORE, wakes)
    if first < task.due_on:
        yield Step.SOON, first
    if wakes <= task.due_on:
        yield Step.TODAY, task.due_on


def digest(member: Member, sig: Sig, now: datetime) -> Due | None:
    """Return the weekly summary that is the next for somebody, or due just now.

    There is one a week at most: the key names the week (ISO 8601), wherever on earth
    the person is. After an outage it comes as long as it is of use, never at night.
    """
    here = sig.clock_of(member.person.zone)
    today = now.astimezone(here).date()
    monday = today - today.weekday() * _DAY
    for week in (monday, monday + _WEEK):
        for number in range(_DIGEST_DAYS):
            begin, end = _awake(week + number * _DAY, sig, here)
            if now < end and is_reachable(member, sig, week):
                key = digest_key(sig.id, member.person.id, week)
                return Due(key=key, due_at=begin, not_after=end)
    return None


def is_paused(
    paused: Mapping[int, date | None], member: Member, sig: Sig, due_at: datetime
) -> bool:
    """Whether somebody wants no summary then: until a day, or (None) at all."""
    if member.person.id not in paused:
        return False
    until = paused[member.person.id]
    day = due_at.astimezone(sig.clock_of(member.person.zone)).date()
    return until is None or day < until


def digest_key(sig_id: int, person_id: int, day: date) -> str:
    """Return the key of the summary of that day's week."""
    year, week, _ = day.isocalendar()
    return f"digest:{sig_id}:{year}-W{week:02}:{person_id}"


def _awake(day: date, sig: Sig, here: ZoneInfo) -> tuple[datetime, datetime]:
    """Return when somebody is reminded on a day, and until when it is of use (UTC).

    From nine o'clock, or when the quiet hours end; until they begin, or the day ends.
    """
    begin = sig.when_awake(datetime.combine(day, _MORNING, here), here.key)
    if begin.astimezone(here).date() != day:
        # Quiet from the morning on: then before that.
        begin = datetime.combine(day, sig.quiet_until, here).astimezone(UTC)
    end = datetime.combine(day + _DAY, time(), here)
    evening = datetime.combine(day, sig.quiet_from, here)
    if sig.quiet_from != sig.quiet_until and begin < evening:
        end = min(end, evening)
    return begin, end.astimezone(UTC)


@dataclass(frozen=True, slots=True, kw_only=True)
class Digest:
    """What waits for somebody.

    ``actions`` are the first, ``more`` the number of the others; ``meeting`` is the
    next one if they have not said whether they come; ``rounds`` are recommendations
    to which their cluster has not answered, ``calls`` are questions to all clusters;
    ``sections`` are those of the paper that they own and nobody has written.
    ``missed`` is a meeting without their cluster whose minutes have just been posted.
    ``inbox`` is what needs a decision, for those who lead the group.
    """

    sig: Sig
    today: date
    actions: tuple[Shown, ...] = ()
    more: int = 0
    reviews: tuple[Practice, ...] = ()
    polls: tuple[Poll, ...] = ()
    rounds: tuple[Proposed, ...] = ()
    calls: tuple[Standing, ...] = ()
    meeting: Meeting | None = None
    sections: tuple[Section, ...] = ()
    missed: Meeting | None = None
    inbox: Inbox = field(default_factory=Inbox)

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to say."""
        asked = (self.reviews, self.polls, self.rounds, self.calls, self.sections)
        return not (self.actions or any(asked)) and not (
            self.meeting or self.missed or self.inbox
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Setting:
    """Whether somebody gets the summary; ``until`` is the day from which again."""

    sig: Sig
    is_paused: bool = False
    until: date | None = None


def to_do(
    owned: Iterable[Task], today: date, *, from_meeting: int = 0
) -> tuple[tuple[Task, ...], int]:
    """Return what to show of somebody's actions, and how many more there are.

    Those whose day is over come first, then the next, then those without a day.
    What is blocked, or put off until later, is neither shown nor counted. Those
    ``from_meeting``, by its id, are shown however far off they are.
    """
    waiting = [
        each
        for each in owned
        if each.status in ACTIVE and (each.snoozed_until or today) <= today
    ]
    near = [
        each
        for each in waiting
        if (each.due_on or today) <= today + COMING or each.meeting_id == from_meeting
    ]
    near.sort(key=lambda each: (each.due_on or date.max, each.number))
    shown = tuple(near[:SHOWN])
    return shown, len(waiting) - len(shown)


def unwritten(owned: Iterable[Section], today: date) -> tuple[Section, ...]:
    """Return the sections that should be written by now or soon, the first first."""
    found = [
        each
        for each in owned
        if each.is_unwritten
        and not (each.locked or each.is_removed)
        and (each.due_on or today) <= today + COMING
    ]
    return tuple(
        sorted(found, key=lambda each: (each.due_on or date.max, each.position))
    )
