"""`/sig themes`: list, edit, merge and remove the group's themes."""

from slack_sdk.models.views import View

from bot.domain.clusters import Theme
from bot.domain.permissions import Permission
from bot.domain.registers import Edited
from bot.domain.registers.themes import ThemeCard
from bot.services import themes
from handlers.asking import Ask, Asking
from handlers.registers import bind
from templates import themes as views
from templates.forms import About
from templates.messages import Post, paragraph


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    own = themes.REGISTER
    bound = bind(on, own, listing=views.listing, card=views.card, form=_form)
    bound.offer("merge", views.ASK_MERGE, _ask_merge)
    bound.submitted(views.WORDS, _form, edit=themes.edit, add=themes.add)
    on.form(views.MERGE, take=_merge)
    on.action(views.UNDO, then=_undo)
    on.action(views.REMOVE, then=_remove)


def _form(ask: Ask, about: About, edited: Edited[Theme], _card: object = None) -> View:
    return views.form(about, edited, ask.read(themes.listed))


def _ask_merge(ask: Ask, card: ThemeCard) -> None:
    ask.require(Permission.MANAGE_THEMES)
    active = ask.read(themes.listed)
    if card.successor:
        ask.tell(views.card(card))
    elif active == (card.record,):
        ask.tell(paragraph(views.ALONE))
    else:
        ask.open(views.merge_form(ask.new().of(card.record), card, active))


def _merge(ask: Ask) -> Post:
    into, record_id = ask.text("into"), ask.about.record_id
    return views.merged(ask.save(themes.merge, record_id=record_id, into=into))


def _undo(ask: Ask) -> None:
    card = ask.save(themes.undo_merge, record_id=int(ask.value))
    ask.tell(views.card(card, said="The merge has been undone. "), instead=True)


def _remove(ask: Ask) -> None:
    theme = ask.save(themes.remove, record_id=int(ask.value))
    ask.tell(views.removed(theme), instead=True)
