"""The *Help* button, `/sig help` and the lists of commands by topic."""

from contextlib import suppress

from bot.domain.common.errors import ConvenorError
from bot.domain.common.permissions import Permission
from bot.services.group import members
from bot.services.group.callers import Caller
from bot.slack.router import Request, Router
from handlers.overview.home import caller_and_argument
from templates.common import buttons
from templates.common.button_values import MalformedValueError
from templates.common.help import ALL as ALL_COMMANDS
from templates.overview import help as help_views

COMMAND = "/sig"


def bind(on: Router) -> None:
    on.action(buttons.HELP, handler=_show_jobs)
    on.action(*help_views.TOPIC_ACTIONS, handler=_show_topic)
    on.action(ALL_COMMANDS, handler=_show_all_commands, anybody=True)


def help_command(request: Request, _: str) -> None:
    """Show a member's jobs; help must also work without a group, and adds no one."""
    caller = None
    with suppress(ConvenorError):
        caller = members.find(request.deps.db, request.origin)
    if caller is None:
        request.reply(request.listeners.help.short(COMMAND))
    else:
        request.reply(help_views.for_role(caller.sig, _allowed(request, caller)))


def _show_jobs(request: Request) -> None:
    caller, _ = caller_and_argument(request)
    request.reply(help_views.for_role(caller.sig, _allowed(request, caller)))


def _show_topic(request: Request) -> None:
    command = help_views.TOPIC_ACTIONS[request.action_id]
    caller, _ = caller_and_argument(request)
    allowed = _allowed(request, caller)
    request.reply(request.listeners.help.show(command, allowed))


def _show_all_commands(request: Request) -> None:
    command = request.listeners.commands.get(request.value)
    if command is None:
        raise MalformedValueError("not a command")
    request.reply(command.help.show(command.name, command.permissions_of(request.args)))


def _allowed(request: Request, caller: Caller) -> set[Permission]:
    return {p for p in Permission if caller.may(request.deps.clock, p)}
