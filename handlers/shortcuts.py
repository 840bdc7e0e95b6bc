"""Shortcuts of the whole workspace, and what those of a message share."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, TypeVar

from slack_bolt import Args
from slack_sdk.models.views import View

from bot import slack_messages
from bot.domain.errors import InvalidInputError, SetupNeededError
from bot.domain.sigs import Sig
from bot.scopes import ACTION_SHORTCUT, MEETING_SHORTCUT
from bot.services import home, members, practices
from handlers.asking import Ask, Asking
from handlers.errors import guarded, tell, update_view, wait_in_view
from templates import messages
from templates.home import answers

T = TypeVar("T")
GROUP = "group"
_OWN = "That is a message of mine. Choose one that somebody wrote."
NOT_IN = "You are not in this group any more."


def groups_of(ask: Ask) -> tuple[Sig, ...]:
    """Return the groups that a message may be for."""
    return practices.groups(ask.deps.db, ask.origin)


def in_group(ask: Ask, sig_id: int) -> Ask:
    """Return the same request in a group that somebody chose among theirs.

    Raises:
        InvalidInputError: they are not in it any more.
    """
    chosen = replace(ask.origin, sig_id=sig_id)
    is_theirs = sig_id in {sig.id for sig in groups_of(ask)}
    who = members.find(ask.deps.db, chosen) if is_theirs else None
    if who is None:
        raise InvalidInputError({GROUP: NOT_IN})
    return replace(ask, found=who)


def read(
    ask: Ask,
    reads: Callable[..., T],
    mentioned: Callable[[Mapping[str, Any]], Iterable[str]],
) -> T:
    """Return what the message says that somebody chose, with names and its address.

    Raises:
        InvalidInputError: the bot wrote it.
    """
    message: Mapping[str, Any] = ask.args.body["message"]
    identity = ask.args.context
    by_bot = message.get("bot_id") and message.get("bot_id") == identity.bot_id
    if by_bot or message.get("user") == identity.bot_user_id:
        raise InvalidInputError({"message": _OWN})
    client, channel = ask.args.client, str(ask.channel)
    names = slack_messages.names(client, mentioned(message)).get
    address = slack_messages.permalink(client, channel=channel, ts=str(message["ts"]))
    return reads(message, names=names, permalink=address)


def in_waiting_view(
    ask: Ask, waiting: View, work: Callable[[], None], *, failed: Callable[[str], View]
) -> None:
    """Do what takes longer than a trigger lives, while a modal waits.

    What goes wrong is said in it, or where that is gone, privately.
    """

    def run(_: Args) -> None:
        work()

    def say(args: Args, sentence: str) -> None:
        args.body["view"] = {"id": args.body["waiting_view"]}
        if not update_view(args, failed(sentence)):
            tell(args, messages.sentence(sentence))

    if wait_in_view(ask.args, waiting):
        guarded(run, failed=say)(ask.args)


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
