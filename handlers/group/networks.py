"""`/sig networks`: relations with other networks."""

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.group.clusters import Network
from bot.domain.group.networks import NetworkCard
from bot.domain.group.registers import EditResult
from bot.services.group import networks
from bot.slack.router import Request, Router
from handlers.group.registers import bind, bind_details
from templates.common.forms import RecordModalState
from templates.group import networks as network_views


def register(on: Router) -> None:
    own, note = networks.REGISTER, networks.log_contact
    bound = bind(
        on, own, listing=network_views.listing, card=network_views.card, form=_form
    )
    bind_details(bound, own, _reopen_form)
    bound.offer("contact", network_views.RECORD, _contact)
    bound.submitted(network_views.CONTACT, _reopen_contact, edit=note, add=note)


def _form(
    _: Request,
    state: RecordModalState,
    edited: EditResult[Network],
    card: NetworkCard | None,
) -> View:
    return network_views.details(state, edited, card.liaison if card else None)


def _reopen_form(
    request: Request, state: RecordModalState, edited: EditResult[Network]
) -> View:
    return network_views.details(state, edited, request.inputs.get("liaison") or None)


def _contact(request: Request, card: NetworkCard) -> None:
    request.require(Permission.RECORD_CONTACT)
    about = request.new_modal_state().of(card.record)
    request.open_modal(
        network_views.contact(about, EditResult(stored=card.record), card.today)
    )


def _reopen_contact(
    request: Request, state: RecordModalState, edited: EditResult[Network]
) -> View:
    return network_views.contact(state, edited, str(request.inputs["day"]))
