"""Handlers for the buttons that are specific to the chair's inbox."""

from bot.services import practices
from handlers.asking import Ask, Asking
from handlers.on_practices import pressed
from templates import inbox as views
from templates.practices import buttons


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    on.action(views.ACCEPT_ALL, views.ACCEPT_AND_DRAFT, then=_accept_all)
    on.action(buttons.REMIND, then=_remind)


def _accept_all(ask: Ask) -> None:
    sig_id, revisions = views.read_revisions(ask.value)
    ask, drafts = ask.of(sig_id), ask.pressed == views.ACCEPT_AND_DRAFT
    refused = ask.save(practices.accept_all, revisions=revisions)
    post = views.accepted(len(revisions), refused, draft_of=None if drafts else sig_id)
    ask.tell(post, instead=drafts and ask.is_private)
    if drafts:
        command = {"command": "/whitepaper", "text": "draft"}
        ask.again(command, channel=ask.who.sig.channel_id)


def _remind(ask: Ask) -> None:
    ask, target = pressed(ask)
    idea = ask.save(practices.remind_author, practice_id=target.practice_id)
    ask.tell(views.reminded(idea))
