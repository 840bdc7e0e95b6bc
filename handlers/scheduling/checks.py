"""Checks that a command about a meeting can be run, before it is offered."""

from bot.domain.common.errors import (
    InvalidTransitionError,
    UnavailableError,
)
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference
from bot.domain.meetings.views import MeetingFilter
from bot.domain.scheduling.views import MeetingChange
from bot.services.meetings import queries as meeting_queries
from bot.services.scheduling import commands as scheduling_commands
from bot.slack.router import Request

_NO_SERIES = (
    "There's no meeting series to pause, so nothing has changed. You can cancel "
    "single meetings from the list."
)


def meeting_name(argument: str) -> str:
    """Return the argument if it names a meeting; without one, the next is meant."""
    name = argument.rstrip(",")
    return name if is_reference(name, RecordKind.MEETING) else ""


def check_exists(request: Request, _: str, argument: str) -> None:
    request.read(meeting_queries.show, text=meeting_name(argument))


def check_editable(request: Request, _: str, argument: str) -> None:
    request.read(scheduling_commands.editable, text=meeting_name(argument))


def check_restore(request: Request, _: str, argument: str) -> None:
    page = request.read(meeting_queries.list_meetings, period=MeetingFilter.CANCELLED)
    if argument not in {meeting.ref for meeting in page.meetings}:
        raise InvalidTransitionError("There's no such cancelled meeting to restore.")


def next_in_series(request: Request) -> MeetingChange:
    """Return the next meeting that is on the date that its series gives it."""
    request.require(Permission.SCHEDULE_MEETINGS)
    page = request.read(meeting_queries.list_meetings, period=MeetingFilter.COMING)
    for meeting in page.meetings:
        is_regular = meeting.occurs_on == meeting.starts_local.date()
        is_unchanged = meeting.is_upcoming and not meeting.moved_from
        if meeting.series_id and is_regular and is_unchanged:
            return request.read(scheduling_commands.editable, text=meeting.ref)
    raise UnavailableError(_NO_SERIES, next_step="/meeting list")


def check_series(request: Request, *_: str) -> None:
    next_in_series(request)
