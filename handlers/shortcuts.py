"""Shortcuts of the whole workspace: a new action, and the next meeting."""

from functools import partial

from slack_bolt import Args

from bot.domain.errors import InvalidInputError, SetupNeededError
from bot.domain.sigs import Sig
from bot.scopes import ACTION_SHORTCUT, MEETING_SHORTCUT
from bot.services import home
from handlers.asking import Ask, Asking
from handlers.message_shortcuts import GROUP, NOT_IN
from templates.home import answers

_NOWHERE = (
    "You are in no group yet. Go to the channel of a group and type a command there, "
    "for example /practice list."
)
_ASKS = {
    ACTION_SHORTCUT: {"command": "/action", "text": ""},
    MEETING_SHORTCUT: {"command": "/meeting", "text": "next"},
}


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    for callback_id in _ASKS:
        on.listeners.shortcut(callback_id, then=partial(_chosen, on))
    on.listeners.view(answers.WHICH, take=partial(_take, on), then=partial(_go_on, on))


def _chosen(on: Asking, args: Args) -> None:
    ask, callback_id = Ask(args, on.deps), str(args.body["callback_id"])
    groups = home.where(on.deps.db, ask.origin)
    if not groups:
        raise SetupNeededError(_NOWHERE)
    if len(groups) > 1:
        ask.open(answers.which_group(groups, callback_id=callback_id))
    else:
        _do(on, args, callback_id, groups[0])


def _take(on: Asking, args: Args) -> None:
    ask = Ask(args, on.deps)
    sig_id, callback_id = answers.read_group(ask.view)
    mine = {sig.id: sig for sig in home.where(on.deps.db, ask.origin)}
    if sig_id not in mine or callback_id not in _ASKS:
        raise InvalidInputError({GROUP: NOT_IN})
    args.context["chosen"] = (callback_id, mine[sig_id])
    args.ack()


def _go_on(on: Asking, args: Args) -> None:
    if chosen := args.context.get("chosen"):  # else the form was sent back
        _do(on, args, *chosen)


def _do(on: Asking, args: Args, callback_id: str, sig: Sig) -> None:
    """Do what the command does; the answer is shown in a modal."""
    asked = {**_ASKS[callback_id], "answer_in": {"modal": True, "g": sig.id}}
    on.listeners.again(args, asked, channel=sig.channel_id)
