"""Checks that a command is worth offering in reply to a request in plain words.

This only avoids dead ends: the use case checks again when the command is run.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bot.domain.actions.lists import ActionFilter
from bot.domain.actions.rules import ActionEvent, allowed_events
from bot.domain.common.errors import (
    ConvenorError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.views import MeetingFilter
from bot.domain.practices.models import PracticeEvent
from bot.intents.context import Context
from bot.intents.recognition import Invocation, Recognition
from bot.services import decisions, practices
from bot.services.actions import queries as action_queries
from bot.services.group.callers import today
from bot.services.meetings import queries as meeting_queries
from bot.services.minutes import live
from bot.services.recommendations import commands as recommendation_commands
from bot.services.scheduling import commands as scheduling_commands
from bot.services.whitepaper import publishing
from bot.slack.router import Request
from handlers.practices.lookup import find_practice

# Takes the sub-command and its first argument; raises if it cannot be run now.
_Check = Callable[[Request, str, str], object]
# What these do for a member of the group needs more than their help line says.
_STRICTER = {
    "/sig setup": Permission.CHANGE_GROUP,
    "/sig members invite": Permission.INVITE_EXTERNAL,
}
_PRACTICE_EVENTS = {
    "accept": PracticeEvent.RULE,
    "reject": PracticeEvent.REJECT,
    "withdraw": PracticeEvent.WITHDRAW,
    "supersede": PracticeEvent.SUPERSEDE,
}


def with_open_actions(request: Request, context: Context) -> Context:
    """Add the titles of the open actions that the caller can mark as done."""
    clock = request.deps.clock
    if not request.caller.may(clock, Permission.WORK_ACTION):
        return context
    own = _titles(request, is_mine=True)
    may_manage = request.caller.may(clock, Permission.MANAGE_ACTIONS)
    others = _titles(request, is_mine=False) if may_manage else {}
    return replace(context, own_actions=own, managed_actions=others)


def _titles(request: Request, *, is_mine: bool) -> dict[str, str]:
    filters = ActionFilter(is_mine=is_mine)
    listing = request.read(action_queries.list_actions, filters=filters)
    return {view.action.ref: view.action.title for view in listing.actions}


def screen(request: Request, recognition: Recognition) -> Recognition:
    """Drop the guesses that cannot be run.

    Raises:
        ConvenorError: The request was understood but cannot be met; it says why.
    """
    if not recognition.is_sure:
        choices = [
            c for c in recognition.choices if _is_available(request, c.invocation)
        ]
        return recognition._replace(choices=choices)
    for choice in recognition.choices:
        if choice.invocation.asks_first:
            _require_available(request, choice.invocation)
    return recognition


def _is_available(request: Request, invocation: Invocation) -> bool:
    try:
        _require_available(request, invocation)
    except ConvenorError:
        return False
    return True


def _require_available(request: Request, invocation: Invocation) -> None:
    if permission := _permission_for(request, invocation):
        request.require(permission)
    word, _, arguments = invocation.about.partition(" ")
    check = _CHECKS.get(f"{invocation.command} {word}")
    if check and invocation.asks_first:
        check(request, word, arguments.partition(" ")[0])


def _permission_for(request: Request, invocation: Invocation) -> Permission | None:
    """Return the permission of the shortest help line that starts most like it."""
    if invocation.line in _STRICTER:
        return _STRICTER[invocation.line]
    words = _pattern(invocation.line)
    lines = sorted(
        request.listeners.help.commands[invocation.command],
        key=lambda line: len(line.example),
    )
    nearest = max(lines, key=lambda line: _common_length(_pattern(line.example), words))
    return nearest.needs


def _pattern(line: str) -> list[str]:
    return re.sub(r"\d+", "#", line).split()


def _common_length(first: Sequence[str], second: Sequence[str]) -> int:
    length = 0
    for one, other in zip(first, second, strict=False):
        if one != other:
            break
        length += 1
    return length


def _check_practice(request: Request, word: str, name: str) -> None:
    practice = find_practice(request, name)
    clock = request.deps.clock
    if word == "reopen":
        request.read(practices.require_reopenable, practice_id=practice.id)
    elif event := _PRACTICE_EVENTS.get(word):
        practices.require_possible(clock, request.caller, practice, event)
    else:
        practices.require_editable(clock, request.caller, practice)


def _check_action(request: Request, word: str, name: str) -> None:
    # Any other text after these words describes a new action.
    if not is_reference(name, RecordKind.ACTION):
        return
    number = parse(name, RecordKind.ACTION)
    if word == "take":
        view = request.read(action_queries.show, reference=number).view
        if view.owner:
            raise NotAllowedError(f"{name} already has an owner.")
    else:
        view = request.read(action_queries.editable, number=number).view
    if word in tuple(ActionEvent):
        is_possible = word in allowed_events(view.action)
    else:
        is_possible = view.action.is_open or word in {"link", "unlink"}
    if not is_possible:
        status = view.action.status.replace("_", " ")
        raise InvalidTransitionError(f"{name} is {status}. See /action show {name}.")


def _meeting_name(argument: str) -> str:
    """Return the argument if it names a meeting; without one, the next is meant."""
    name = argument.rstrip(",")
    return name if is_reference(name, RecordKind.MEETING) else ""


def _check_meeting_exists(request: Request, _: str, argument: str) -> None:
    request.read(meeting_queries.show, text=_meeting_name(argument))


def _check_meeting_editable(request: Request, _: str, argument: str) -> None:
    request.read(scheduling_commands.editable, text=_meeting_name(argument))


def _check_start(request: Request, _: str, argument: str) -> None:
    meeting = request.read(
        scheduling_commands.editable, text=_meeting_name(argument)
    ).meeting
    if meeting.starts_local.date() > today(request.deps.clock, request.caller.sig):
        raise InvalidTransitionError(
            f"{meeting.ref} isn't until {meeting.starts_local:%-d %B}. If it's taking "
            f"place today, reschedule it first with /meeting move {meeting.ref}."
        )


def _check_end(request: Request, *_: str) -> None:
    page = request.read(meeting_queries.list_meetings, period=MeetingFilter.COMING)
    now = request.deps.clock()
    if all(m.at(now).status is not MeetingStatus.IN_PROGRESS for m in page.meetings):
        raise InvalidTransitionError("No meeting is in progress.")


def _check_restore(request: Request, _: str, argument: str) -> None:
    page = request.read(meeting_queries.list_meetings, period=MeetingFilter.CANCELLED)
    if argument not in {meeting.ref for meeting in page.meetings}:
        raise InvalidTransitionError("There's no such cancelled meeting to restore.")


def _check_reopen_recommendation(request: Request, _: str, name: str) -> None:
    if request.read(
        recommendation_commands.get_recommendation, text=name
    ).record.is_open:
        message = f"{name} hasn't been decided yet, so there's nothing to undo."
        raise InvalidTransitionError(message)


def _check_amend(request: Request, _: str, name: str) -> None:
    number = parse(name, RecordKind.RECOMMENDATION)
    request.read(recommendation_commands.form_options, number=number)


def _check_note(request: Request, *_: str) -> None:
    request.read(live.meeting_for_note)


def _check_supersede(request: Request, _: str, name: str) -> None:
    request.read(decisions.form_options, supersedes=name)


def _check_withdraw_edition(request: Request, _: str, version: str) -> None:
    request.read(publishing.get_withdrawable, version=version)


def _for_each(command: str, words: str, check: _Check) -> dict[str, _Check]:
    return {f"{command} {word}": check for word in words.split()}


_CHECKS: Mapping[str, _Check] = {
    **_for_each(
        "/practice",
        "accept reject withdraw supersede reopen edit picture",
        _check_practice,
    ),
    **_for_each(
        "/action",
        "done start reopen block unblock cancel take assign due snooze link unlink",
        _check_action,
    ),
    **_for_each("/meeting", "move cancel link remind", _check_meeting_editable),
    **_for_each("/meeting", "agenda rsvp", _check_meeting_exists),
    "/meeting start": _check_start,
    "/meeting note": _check_note,
    "/meeting end": _check_end,
    "/meeting reopen": _check_restore,
    "/decision supersede": _check_supersede,
    "/whitepaper amend": _check_amend,
    "/whitepaper reopen": _check_reopen_recommendation,
    "/whitepaper withdraw": _check_withdraw_edition,
}
