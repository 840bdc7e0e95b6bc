"""Global shortcuts, and helpers shared by message shortcuts."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.errors import InvalidInputError, SetupNeededError
from bot.domain.group.members import NOT_IN_A_GROUP
from bot.domain.group.models import Sig
from bot.services.group import callers, members
from bot.slack import lookups, modals
from bot.slack.callers import possible_groups
from bot.slack.replies import in_same_modal, open_loading_view
from bot.slack.router import AfterAck, Request, Router
from bot.slack.scopes import ACTION_SHORTCUT, MEETING_SHORTCUT
from templates.common import messages
from templates.overview import conversation

GROUP = "group"
_OWN_MESSAGE = "That's one of my own messages. Please choose another."
NOT_A_MEMBER = "You're no longer in this group."


def groups_of(request: Request) -> tuple[Sig, ...]:
    """Return the groups that a message may be for.

    Raises:
        SetupNeededError: There is none.
    """
    if groups := possible_groups(request.args, request.deps):
        return tuple(groups)
    raise SetupNeededError(NOT_IN_A_GROUP)


def in_group(request: Request, sig_id: int) -> Request:
    """Return the request in the group that the user selected.

    Raises:
        InvalidInputError: They are no longer in that group.
    """
    origin = replace(request.origin, sig_id=sig_id)
    is_member = sig_id in {sig.id for sig in groups_of(request)}
    member = members.find(request.deps.db, origin) if is_member else None
    if member is None:
        raise InvalidInputError({GROUP: NOT_A_MEMBER})
    return replace(request, known_caller=member)


def read[T](
    request: Request,
    parse: Callable[..., T],
    mentioned: Callable[[Mapping[str, Any]], Iterable[str]],
) -> T:
    """Parse the selected message, with the names it mentions and its permalink.

    Raises:
        InvalidInputError: The bot wrote it.
    """
    message: Mapping[str, Any] = request.args.body["message"]
    identity = request.args.context
    by_bot = message.get("bot_id") and message.get("bot_id") == identity.bot_id
    if by_bot or message.get("user") == identity.bot_user_id:
        raise InvalidInputError({"message": _OWN_MESSAGE})
    client = request.args.client
    channel = str(request.channel)
    names = lookups.display_names(client, mentioned(message)).get
    permalink = lookups.permalink(client, channel=channel, ts=str(message["ts"]))
    return parse(message, names=names, permalink=permalink)


def in_loading_view(
    request: Request, work: AfterAck, *, title: str, message: str
) -> None:
    """Run work that outlasts a trigger while a modal shows that it is in progress.

    Errors appear in the modal or, if it has been closed, in a private message.
    """

    def show_error(sentence: str) -> None:
        if modals.collect(messages.warning_modal(title, sentence)):
            return
        request.args.body["view"] = {"id": request.args.body["waiting_view"]}
        if not request.update_modal(messages.warning_modal(title, sentence)):
            request.reply(messages.sentence(sentence))

    if open_loading_view(request.args, messages.info_modal(title, message)):
        request.run_guarded(work, show_error)


_COMMANDS = {
    ACTION_SHORTCUT: {"command": "/action", "text": ""},
    MEETING_SHORTCUT: {"command": "/meeting", "text": "next"},
}


def register(on: Router) -> None:
    for callback_id in _COMMANDS:
        on.shortcut(callback_id, handler=_on_shortcut)
    on.form(conversation.WHICH, on_submit=_on_group_selected, anybody=True)


def _on_shortcut(request: Request) -> None:
    callback_id = str(request.args.body["callback_id"])
    groups = groups_of(request)
    if len(groups) > 1:
        request.open_modal(conversation.which_group(groups, callback_id=callback_id))
    else:
        _run(request, callback_id, groups[0])


def _on_group_selected(request: Request) -> View | None:
    sig_id, callback_id = conversation.read_group(request.view)
    groups = {
        sig.id: sig for sig in callers.groups_for(request.deps.db, request.origin)
    }
    if sig_id not in groups or callback_id not in _COMMANDS:
        raise InvalidInputError({GROUP: NOT_A_MEMBER})
    return in_same_modal(
        request.args, partial(_run, request, callback_id, groups[sig_id])
    )


def _run(request: Request, callback_id: str, sig: Sig) -> None:
    """Run the shortcut's command and show the answer in a modal."""
    request.redispatch(_COMMANDS[callback_id], sig_id=sig.id)
