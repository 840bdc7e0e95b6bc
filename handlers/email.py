"""`/sig mail`: email subscriptions."""

from bot.domain.common.errors import UnavailableError
from bot.domain.common.permissions import Permission
from bot.domain.meetings.calendars import split_at_address
from bot.services.email import subscriptions as subscription_service
from bot.services.group import members
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from templates.common.messages import Post
from templates.email import subscriptions as subscription_views


def bind(on: Router) -> None:
    on.action(subscription_views.OWN, subscription_views.OTHER, handler=_open)
    on.action(subscription_views.STOP, handler=_stop)
    on.form(subscription_views.OWN, subscription_views.OTHER, on_submit=_submit)


def mail_command(request: Request, _: str) -> None:
    subscriptions = request.read(subscription_service.list_subscriptions)
    if not (subscriptions.own or subscriptions.others):
        _require_mail(request)
    request.reply(subscription_views.subscription_list(subscriptions))


def invite_command(request: Request, text: str) -> None:
    """Open the form for someone without Slack, with the details that were typed."""
    name, address, rest = split_at_address(text)
    request.require(Permission.MANAGE_MEMBERS)
    _require_mail(request)
    unused, _, cluster = rest.partition("from ")
    _open_invitation(request, address, name, cluster)
    request.report_unused(unused.strip())


def _open(request: Request) -> None:
    request = request.for_group(request.number)
    request.read(subscription_service.list_subscriptions)
    _require_mail(request)
    if request.action_id == subscription_views.OWN:
        request.open_modal(subscription_views.own_form(request.new_modal_state()))
    else:
        _open_invitation(request)


def _open_invitation(
    request: Request, address: str = "", name: str = "", cluster: str = ""
) -> None:
    clusters = request.read(members.role_form, user_id="").clusters
    state = request.new_modal_state()
    request.open_modal(
        subscription_views.other_form(state, clusters, address, name, cluster)
    )


def _submit(request: Request) -> Post:
    if request.callback_id == subscription_views.OWN:
        request.save(subscription_service.subscribe, address=request.text("email"))
    else:
        request.save(subscription_service.invite, values=request.inputs)
    return subscription_views.CONFIRMATION_SENT


def _stop(request: Request) -> None:
    request, button = group_button(request, subscription_views.SubscriberButton)
    request.save(subscription_service.unsubscribe, person_id=button.person_id)
    request.reply(
        subscription_views.subscription_list(
            request.read(subscription_service.list_subscriptions)
        ),
        instead=True,
    )


def _require_mail(request: Request) -> None:
    if not request.deps.has_links:
        raise UnavailableError(subscription_views.NOT_CONFIGURED)
