"""Adapters for small helpers and containers."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta
from typing import Any, ParamSpec, TypeVar

from bot.domain.common.dates.times import read_times
from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import MINUTES_DUE, ReminderMeeting, lacks_minutes
from bot.domain.overview.home import ChairAlerts
from bot.slack.deps import Deps
from bot.slack.durable_jobs.leases import JobLeases
from bot.slack.listeners import Listeners

# For the type variables that modules declared before they used type parameters.
P = ParamSpec("P")
T = TypeVar("T")
REFRESH_SEPARATOR = "|"
POLL_RULE = (
    "Each cluster counts once. If several of its members vote, the most positive "
    "answer for each time counts."
)
POLL_TIE_RULE = (
    "Times are ranked by how many clusters can attend (yes or if need be). Ties go to "
    "the time with more yes votes, then to the earlier one."
)

_LEASE = timedelta(minutes=1)
_LISTENER_FIELDS = (
    *("app", "permissions_of", "metrics", "commands", "actions", "shortcuts", "views"),
    *("follow_ups", "option_loaders", "welcomes", "homes", "files"),
)


class DepsWithoutJobs(Deps):
    """The handlers' dependencies, with job leases of their own unless given."""

    def __init__(self, **values: Any) -> None:
        values.setdefault("jobs", JobLeases(values["db"], values["clock"], _LEASE))
        super().__init__(**values)


class ListenersWithoutHelp(Listeners):
    """The registry of listeners, with its positional arguments in their old order."""

    def __init__(self, *values: Any, **named: Any) -> None:
        super().__init__(**dict(zip(_LISTENER_FIELDS, values, strict=False)), **named)


@dataclass(frozen=True, slots=True, kw_only=True)
class Holes(ChairAlerts):
    """The chair's alerts, with the proposed clusters that are now in the inbox."""

    proposals: tuple[str, ...] = ()


def times_in(cell: str) -> list[time]:
    return list(read_times(cell).hours)


def is_without_minutes(meeting: Meeting | ReminderMeeting, now: datetime) -> bool:
    return meeting.ends_at + MINUTES_DUE <= now and lacks_minutes(meeting)
