"""A file that somebody sends to the bot: looked at, and given to its feature."""

import logging

from bot import slack_files
from bot.domain.permissions import Permission
from bot.domain.whitepaper.markers import require_size
from bot.services import practices
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking
from templates.documents.exporting import is_paper
from templates.practices import imports as views

logger = logging.getLogger(__name__)


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.event("file_shared", then=_look)


def _look(ask: Ask) -> None:
    """Look at what somebody sends to the bot alone.

    In channels it is only asked for the names of files: an edited draft comes back
    under the name that the bot gave it.
    """
    event = ask.args.body["event"]
    file_id, place = (str(event.get(key) or "") for key in ("file_id", "channel_id"))
    is_alone = place.startswith("D")
    if not file_id or event["user_id"] == ask.args.context.bot_user_id:
        return
    if not is_alone and not is_paper(slack_files.name_of(ask.args.client, file_id)):
        return
    if not practices.is_first_sight(ask.deps.db, ask.deps.clock, file_id=file_id):
        return
    body = {"user_id": event["user_id"], "file_id": file_id}
    if is_alone:
        sent = ask.as_if(body)
        sent.attempt(lambda: _give_on(sent), lambda why: sent.tell(views.not_read(why)))
    else:
        shared = ask.as_if(body | {"channel_id": place})
        shared.attempt(lambda: _take_back(shared), _say_nothing)


def _take_back(ask: Ask) -> None:
    """Show whoever may take drafts back what this one would change."""
    ask.require(Permission.IMPORT_WHITEPAPER)
    ask.give(ask.who, _fetched(ask))


def _give_on(ask: Ask) -> None:
    groups, file = practices.groups(ask.deps.db, ask.origin), _fetched(ask)
    if len(groups) > 1:
        ask.tell(views.which_channel(groups, ask.listeners.kind_of(file).command))
    else:
        ask.give(ask.of(groups[0].id).who, file)


def _fetched(ask: Ask) -> SharedFile:
    """A draft is the largest kind; each kind has its own limit besides."""
    file_id = ask.args.body["file_id"]
    return slack_files.fetch(ask.args.client, file_id, require=require_size)


def _say_nothing(sentence: str) -> None:
    logger.info("A file in a channel was left alone: %s", sentence)
