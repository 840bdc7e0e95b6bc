"""`/sig networks`: relations with other networks."""

from slack_sdk.models.views import View

from bot.domain.clusters import Network
from bot.domain.permissions import Permission
from bot.domain.registers import Edited
from bot.domain.registers.networks import NetworkCard
from bot.services import networks
from handlers.asking import Ask, Asking
from handlers.registers import bind, bind_details
from templates import networks as views
from templates.forms import About


def register(on: Asking) -> None:
    own, note = networks.REGISTER, networks.note_contact
    bound = bind(on, own, listing=views.listing, card=views.card, form=_form)
    bind_details(bound, own, _again)
    bound.offer("contact", views.RECORD, _contact)
    bound.submitted(views.CONTACT, _contact_again, edit=note, add=note)


def _form(
    _: Ask, about: About, edited: Edited[Network], card: NetworkCard | None
) -> View:
    return views.details(about, edited, card.liaison if card else None)


def _again(ask: Ask, about: About, edited: Edited[Network]) -> View:
    return views.details(about, edited, ask.typed.get("liaison") or None)


def _contact(ask: Ask, card: NetworkCard) -> None:
    ask.require(Permission.RECORD_CONTACT)
    about = ask.new().of(card.record)
    ask.open(views.contact(about, Edited(stored=card.record), card.today))


def _contact_again(ask: Ask, about: About, edited: Edited[Network]) -> View:
    return views.contact(about, edited, str(ask.typed["day"]))
