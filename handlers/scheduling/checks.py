"""Checks that a command about a meeting can be run, before it is offered."""

from bot.domain.common.errors import (
    InvalidTransitionError,
)
from bot.domain.common.references import RecordKind, is_reference
from bot.domain.meetings.views import MeetingFilter
from bot.services.meetings import queries as meeting_queries
from bot.services.scheduling import commands as scheduling_commands
from bot.slack.router import Request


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
