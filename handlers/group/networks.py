"""`/sig networks`: relations with other networks."""

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.group.clusters import Network
from bot.domain.group.networks import NetworkCard
from bot.domain.group.registers import EditResult
from bot.services.group import networks
from bot.slack.router import Request, Router
from handlers.group import registers as register_handlers
from templates.common.forms import RecordModalState
from templates.group import networks as network_views


def bind(on: Router) -> None:
    spec = networks.REGISTER
    log = networks.log_contact
    handlers = register_handlers.bind(
        on, spec, listing=network_views.listing, card=network_views.card, form=_form
    )
    register_handlers.bind_details(handlers, spec, _reopen_form)
    handlers.bind_action("contact", network_views.LOG_CONTACT, _open_contact_form)
    handlers.bind_form(network_views.CONTACT, _reopen_contact, edit=log, add=log)


def _form(
    _: Request,
    state: RecordModalState,
    result: EditResult[Network],
    card: NetworkCard | None,
) -> View:
    return network_views.details(state, result, card.liaison if card else None)


def _reopen_form(
    request: Request, state: RecordModalState, result: EditResult[Network]
) -> View:
    return network_views.details(state, result, request.inputs.get("liaison") or None)


def _open_contact_form(request: Request, card: NetworkCard) -> None:
    request.require(Permission.RECORD_CONTACT)
    state = request.new_modal_state().of(card.record)
    request.open_modal(
        network_views.contact(state, EditResult(stored=card.record), card.today)
    )


def _reopen_contact(
    request: Request, state: RecordModalState, result: EditResult[Network]
) -> View:
    return network_views.contact(state, result, str(request.inputs["day"]))
