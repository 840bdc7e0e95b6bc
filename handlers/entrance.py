"""The single entry point for files and long texts, which routes them to a feature.

Nothing is stored here. The buttons that ask for the kind or the group carry the
content's location in Slack, and it is fetched again when one is pressed.
"""

import logging
from collections.abc import Mapping
from functools import partial
from typing import Any

from bot import slack_files, slack_history
from bot.classification import classify, read_as
from bot.domain.content import ContentKind, Source, require_size
from bot.domain.errors import NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.sigs import Sig
from bot.jobs.job import press
from bot.services import home, members, practices
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking
from handlers.callers import profile_of
from handlers.people import plain_text, slack_names
from handlers.shortcuts import in_waiting_view
from templates import entrance as views
from templates.documents.exporting import is_paper
from templates.home import answers

logger = logging.getLogger(__name__)
# The key in the request body that holds a pasted message with its formatting.
MESSAGE = "pasted_message"
_NOT_YOURS = "Someone else shared this. Please send it to me yourself."
_NEEDS = {
    ContentKind.PRACTICE: Permission.SUBMIT_PRACTICE,
    ContentKind.NOTES: Permission.TAKE_NOTES,
    ContentKind.PAPER: Permission.IMPORT_WHITEPAPER,
}


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    on.event("file_shared", then=_file_shared)
    on.file("/practice import", then=_classify)
    on.action(*views.GROUPS, then=_group_chosen)
    on.action(*views.KINDS, then=_kind_chosen)
    on.action(views.OTHER, then=_ask_again)


def receive(ask: Ask, message: Mapping[str, Any] | None = None) -> None:
    """Process the request's file or message, asking for the group if necessary."""
    if message is not None:
        ask.args.body[MESSAGE] = message
    groups = home.where(ask.deps.db, ask.origin)
    who = members.find(ask.deps.db, ask.origin) if len(groups) == 1 else None
    if who is not None and who.has_seen_notice:
        # After a restart, resume as if the sender had chosen this group.
        chosen = press(views.GROUPS[0], views.value_of(who.sig.id, source_of(ask)))
        ask.run_job(lambda _: _pass_on(ask.of(who.sig.id)), resume=chosen)
    elif len(groups) > 1:
        ask.tell(views.which_group(groups, source_of(ask)))
    elif joinable := groups or _joinable(ask):
        ask.tell(views.join_first(joinable, source_of(ask)))
    else:
        ask.tell(answers.NOWHERE)


def source_of(ask: Ask) -> Source:
    """Return the location in Slack of the request's file or message."""
    body = ask.args.body
    message = body.get(MESSAGE) or {}
    return Source(
        file_id=body.get("file_id", ""),
        channel=message.get("channel", ""),
        ts=message.get("ts", ""),
        thread_ts=message.get("thread_ts", ""),
    )


def _file_shared(ask: Ask) -> None:
    """Process a file sent to the bot; in a channel, only an edited draft.

    In channels only file names are checked, since a draft is returned under the name
    that the bot gave it.
    """
    event = ask.args.body["event"]
    file_id, channel_id = (
        str(event.get(key) or "") for key in ("file_id", "channel_id")
    )
    is_direct = channel_id.startswith("D")
    if not file_id or event["user_id"] == ask.args.context.bot_user_id:
        return
    if not is_direct and not is_paper(slack_files.name_of(ask.args.client, file_id)):
        return
    if not practices.is_first_sight(ask.deps.db, ask.deps.clock, file_id=file_id):
        return
    body = {"user_id": event["user_id"], "file_id": file_id}
    if is_direct:
        sent = ask.as_if(body)
        sent.attempt(partial(receive, sent))
    else:
        shared = ask.as_if(body | {"channel_id": channel_id})
        shared.later(partial(_take_draft, shared), _stay_silent)


def _take_draft(ask: Ask) -> None:
    ask.require(Permission.IMPORT_WHITEPAPER)
    file = _fetch(ask)
    classification = classify(file.name, file.data)
    if classification.kind is ContentKind.PAPER:
        _dispatch(ask, classification.kind, file, classification.text)


def _stay_silent(sentence: str) -> None:
    logger.info("Ignored a file in a channel: %s", sentence)


def _joinable(ask: Ask) -> list[Sig]:
    """Return the groups whose channel the sender is in."""
    members.require_welcome(profile_of(ask.args, ask.origin))
    client, user = ask.args.client, ask.origin.user_id
    return [
        sig
        for sig in home.groups_in(ask.deps.db, ask.origin.team_id)
        if user in slack_history.members(client, str(sig.channel_id))
    ]


def _pass_on(ask: Ask) -> None:
    who = ask.who  # checked first, so that nothing is fetched for a stranger
    ask.give(who, _fetch(ask))


def _classify(ask: Ask, file: SharedFile) -> None:
    if file.user != ask.who.person.user_id:
        raise NotAllowedError(_NOT_YOURS)
    classification = classify(file.name, file.data)
    if classification.kind is not None:
        _dispatch(ask, classification.kind, file, classification.text)
    elif source_of(ask).is_known:
        ask.tell(views.what_is_it(_offered(ask), ask.who.sig.id, source_of(ask)))
    else:  # pasted into the form that asks for a table
        _dispatch(ask, ContentKind.TABLE, file, "")


def _dispatch(ask: Ask, kind: ContentKind, file: SharedFile, text: str) -> None:
    ask.listeners.contents[kind](ask.args, ask.who, file, text)


def _offered(ask: Ask) -> list[ContentKind]:
    """Return the kinds of content that the sender may upload."""
    return [
        kind
        for kind in views.KINDS.values()
        if kind not in _NEEDS or ask.who.may(ask.deps.clock, _NEEDS[kind])
    ]


def _group_chosen(ask: Ask) -> None:
    ask = _pressed(ask)
    ask.run_job(lambda _: _pass_on(ask))


def _ask_again(ask: Ask) -> None:
    ask = _pressed(ask)
    ask.tell(views.what_is_it(_offered(ask), ask.who.sig.id, source_of(ask)))


def _kind_chosen(ask: Ask) -> None:
    ask, kind = _pressed(ask), views.KINDS[ask.pressed]

    def run() -> None:
        file = _fetch(ask)
        if file.user != ask.who.person.user_id:
            raise NotAllowedError(_NOT_YOURS)
        _dispatch(ask, kind, file, read_as(kind, file.name, file.data))

    if kind is ContentKind.PRACTICE:  # its form opens without a further click
        in_waiting_view(ask, run, title=views.READING_TITLE, said=views.READING)
    else:
        ask.run_job(lambda _: run())


def _pressed(ask: Ask) -> Ask:
    """Return the request scoped to the button's group and source."""
    sig_id, source = views.read_value(ask.value)
    ask = ask.of(sig_id)
    members.require_access(ask.deps.clock, ask.who)  # a newcomer joins at this point
    if source.file_id:
        ask.args.body["file_id"] = source.file_id
    else:
        ask.args.body[MESSAGE] = slack_history.message(ask.args.client, source)
    return ask


def _fetch(ask: Ask) -> SharedFile:
    """Fetch the request's file or message; each kind also has its own size limit."""
    body = ask.args.body
    if MESSAGE not in body:
        return slack_files.fetch(ask.args.client, body["file_id"], require=require_size)
    mention = f"<@{ask.args.context.bot_user_id}>"
    raw = str(body[MESSAGE].get("text") or "").replace(mention, "")
    text = plain_text(raw, slack_names(ask) if "<@" in raw else {})
    data = text.strip(" \n").encode(errors="replace")
    return SharedFile(name="", user=str(body[MESSAGE].get("user")), data=data)
