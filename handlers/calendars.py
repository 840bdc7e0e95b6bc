"""`/meeting calendar` and `guests`: calendar files, feeds and email invitations."""

from slack_sdk.models.views import View

from bot.domain.calendars import Feed
from bot.services import calendars
from bot.services.calendars import feeds, guests
from handlers.asking import Ask, Asking
from templates import calendars as views
from templates.calendars import guests as guest_views
from templates.forms import About
from templates.messages import Post

COMMAND = "/meeting"


def register(on: Asking) -> None:
    on.word(COMMAND, "calendar", then=_typed)
    on.action(views.TAKE, then=_take)
    on.action(views.RENEW, then=_renew)
    on.action(views.SWITCH_OFF, then=_switch_off)
    on.word(COMMAND, "guests", then=_guests)
    on.action(guest_views.INVITE, then=_invite)
    on.action(guest_views.END, then=_end_invitation)
    on.form(guest_views.FORM, take=_take_invitation, whole=_invitation)


def _typed(ask: Ask, text: str) -> None:
    if text:
        ask.tell(views.on_its_way(ask.save(calendars.take_named, text=text)))
    elif ask.deps.public_url is None:
        ask.tell(views.NO_ADDRESS)
    else:
        _show(ask, ask.save(feeds.open_feed), instead=False)


def _take(ask: Ask) -> None:
    meeting_id = int(ask.value)
    ask = ask.of(calendars.group_of(ask.deps.db, meeting_id))
    ask.tell(views.on_its_way(ask.save(calendars.take, meeting_id=meeting_id)))


def _renew(ask: Ask) -> None:
    sig_id, mark = views.read_feed(ask.value)
    feed = ask.of(sig_id).save(feeds.renew, mark=mark)
    _show(ask, feed, instead=ask.is_private)


def _switch_off(ask: Ask) -> None:
    sig_id, _ = views.read_feed(ask.value)
    _show(ask, ask.of(sig_id).save(feeds.switch_off), instead=ask.is_private)


def _show(ask: Ask, found: Feed, *, instead: bool) -> None:
    ask.tell(views.feed(found, ask.deps.public_url or ""), instead=instead)


def _guests(ask: Ask, _: str) -> None:
    guest_list = ask.read(guests.listed)
    can_send = ask.deps.has_mail or guest_list.guests
    ask.tell(guest_views.listed(guest_list) if can_send else guest_views.SWITCHED_OFF)


def _invite(ask: Ask) -> None:
    ask = ask.of(int(ask.value))
    modal = _invitation(ask)
    if ask.deps.has_mail:
        ask.open(modal)
    else:
        ask.tell(guest_views.SWITCHED_OFF)


def _invitation(ask: Ask) -> View:
    return guest_views.form(About(channel=ask.channel), ask.read(guests.form))


def _take_invitation(ask: Ask) -> Post:
    return guest_views.invited(ask.save(guests.invite, typed=ask.typed))


def _end_invitation(ask: Ask) -> None:
    sig_id, person_id = ask.numbers
    guest = ask.of(sig_id).save(guests.end, person_id=person_id)
    ask.tell(guest_views.ended(guest), instead=ask.is_private)
