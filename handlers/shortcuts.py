"""Global shortcuts, and helpers shared by message shortcuts."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, TypeVar

from slack_sdk.models.views import View

from bot import slack_messages
from bot.domain.errors import InvalidInputError, SetupNeededError
from bot.domain.sigs import Sig
from bot.scopes import ACTION_SHORTCUT, MEETING_SHORTCUT
from bot.services import home, members, practices
from handlers import modals
from handlers.asking import Ask, Asking, Then
from handlers.errors import in_same_modal, wait_in_view
from templates import messages
from templates.home import answers

T = TypeVar("T")
GROUP = "group"
_OWN = "That's one of my own messages. Please choose another."
NOT_IN = "You're no longer in this group."


def groups_of(ask: Ask) -> tuple[Sig, ...]:
    """Return the groups that a message may be for."""
    return practices.groups(ask.deps.db, ask.origin)


def in_group(ask: Ask, sig_id: int) -> Ask:
    """Return the request in the group that the user selected.

    Raises:
        InvalidInputError: They are no longer in that group.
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
    """Parse the selected message, with the names it mentions and its permalink.

    Raises:
        InvalidInputError: The bot wrote it.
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


def in_waiting_view(ask: Ask, work: Then, *, title: str, said: str) -> None:
    """Run work that outlasts a trigger while a modal shows that it is in progress.

    Errors appear in the modal or, if it has been closed, in a private message.
    """

    def say(sentence: str) -> None:
        if modals.collect(messages.warning(title, sentence)):
            return
        ask.args.body["view"] = {"id": ask.args.body["waiting_view"]}
        if not ask.change(messages.warning(title, sentence)):
            ask.tell(messages.sentence(sentence))

    if wait_in_view(ask.args, messages.showing(title, said)):
        ask.attempt(work, say)


_NOWHERE = "You're not in a group yet. Type /sig in your group's channel to join."
_ASKS = {
    ACTION_SHORTCUT: {"command": "/action", "text": ""},
    MEETING_SHORTCUT: {"command": "/meeting", "text": "next"},
}


def register(on: Asking) -> None:
    for callback_id in _ASKS:
        on.shortcut(callback_id, then=_chosen)
    on.form(answers.WHICH, take=_take, anybody=True)


def _chosen(ask: Ask) -> None:
    callback_id = str(ask.args.body["callback_id"])
    groups = home.where(ask.deps.db, ask.origin)
    if not groups:
        raise SetupNeededError(_NOWHERE)
    if len(groups) > 1:
        ask.open(answers.which_group(groups, callback_id=callback_id))
    else:
        _do(ask, callback_id, groups[0])


def _take(ask: Ask) -> View | None:
    sig_id, callback_id = answers.read_group(ask.view)
    mine = {sig.id: sig for sig in home.where(ask.deps.db, ask.origin)}
    if sig_id not in mine or callback_id not in _ASKS:
        raise InvalidInputError({GROUP: NOT_IN})
    return in_same_modal(ask.args, partial(_do, ask, callback_id, mine[sig_id]))


def _do(ask: Ask, callback_id: str, sig: Sig) -> None:
    """Run the shortcut's command and show the answer in a modal."""
    request = {**_ASKS[callback_id], "answer_in": {"modal": True, "g": sig.id}}
    ask.again(request, channel=sig.channel_id)
