"""`/meeting calendar` and `guests`: calendar files, feeds and email invitations."""

from slack_sdk.models.views import View

from bot.domain.meetings.calendars import CalendarFeed, split_at_address
from bot.services.meetings import calendars, feeds, guests
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from templates.common.forms import RecordModalState
from templates.common.messages import Post
from templates.meetings import calendars as calendar_views
from templates.meetings import guests as guest_views


def bind(on: Router) -> None:
    on.action(calendar_views.ADD_TO_CALENDAR, handler=_send_file)
    on.action(calendar_views.RENEW, handler=_renew)
    on.action(calendar_views.SWITCH_OFF, handler=_switch_off)
    on.action(guest_views.INVITE, handler=_invite)
    on.action(guest_views.END, handler=_end_invitation)
    on.form(guest_views.FORM, on_submit=_submit_invitation, expand=_invitation)


def calendar_command(request: Request, text: str) -> None:
    if text:
        request.reply(
            calendar_views.file_requested(
                request.save(calendars.request_named_file, text=text)
            )
        )
    elif request.deps.public_url is None:
        request.reply(calendar_views.NO_PUBLIC_URL)
    else:
        _show(request, request.save(feeds.open_feed), instead=False)


def _send_file(request: Request) -> None:
    meeting_id = request.number
    request = request.for_group(calendars.group_of(request.deps.db, meeting_id))
    request.reply(
        calendar_views.file_requested(
            request.save(calendars.request_file, meeting_id=meeting_id)
        )
    )


def _renew(request: Request) -> None:
    request, button = group_button(request, calendar_views.FeedButton)
    feed = request.save(feeds.renew, fingerprint=button.fingerprint)
    _show(request, feed, instead=request.is_private)


def _switch_off(request: Request) -> None:
    request, _ = group_button(request, calendar_views.FeedButton)
    feed = request.save(feeds.switch_off)
    _show(request, feed, instead=request.is_private)


def _show(request: Request, feed: CalendarFeed, *, instead: bool) -> None:
    request.reply(
        calendar_views.feed(feed, request.deps.public_url or ""), instead=instead
    )


def guests_command(request: Request, text: str) -> None:
    """List the guests, or open the form for one whose address was typed."""
    guest_list = request.read(guests.list_guests)
    name, address, rest = split_at_address(text)
    if "@" in address and request.deps.has_mail:
        request.open_modal(_invitation(request, address, name))
        request.report_unused(rest)
    elif request.deps.has_mail or guest_list.guests:
        request.reply(guest_views.listing(guest_list))
        request.report_unused(text)
    else:
        request.reply(guest_views.EMAIL_DISABLED)


def _invite(request: Request) -> None:
    request = request.for_group(request.number)
    modal = _invitation(request)
    if request.deps.has_mail:
        request.open_modal(modal)
    else:
        request.reply(guest_views.EMAIL_DISABLED)


def _invitation(request: Request, address: str = "", name: str = "") -> View:
    state = RecordModalState(channel=request.channel)
    return guest_views.form(state, request.read(guests.form_options), address, name)


def _submit_invitation(request: Request) -> Post:
    return guest_views.invited(request.save(guests.invite, values=request.inputs))


def _end_invitation(request: Request) -> None:
    request, button = group_button(request, guest_views.GuestButton)
    guest = request.save(guests.end, person_id=button.person_id)
    request.reply(guest_views.ended(guest), instead=request.is_private)
