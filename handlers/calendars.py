"""`/meeting calendar` and the button "Add to my calendar"."""

from bot.domain.calendars import Feed
from bot.services import calendars
from bot.services.calendars import feeds
from handlers.asking import Ask, Asking
from templates import calendars as views

COMMAND = "/meeting"


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.word(COMMAND, "calendar", then=_typed)
    on.action(views.TAKE, then=_take)
    on.action(views.RENEW, then=_renew)
    on.action(views.SWITCH_OFF, then=_switch_off)


def _typed(ask: Ask, text: str) -> None:
    if text:
        ask.tell(views.on_its_way(ask.save(calendars.take_named, text=text)))
    elif ask.deps.public_url is None:
        ask.tell(views.no_address())
    else:
        _show(ask, ask.save(feeds.open_feed), instead=False)


def _take(ask: Ask) -> None:
    meeting_id = int(ask.value)
    ask = ask.of(calendars.group_of(ask.deps.db, meeting_id))
    ask.tell(views.on_its_way(ask.save(calendars.take, meeting_id=meeting_id)))


def _renew(ask: Ask) -> None:
    sig_id, mark = views.read_feed(ask.value)
    found = ask.of(sig_id).save(feeds.renew, mark=mark)
    _show(ask, found, instead=ask.is_private)


def _switch_off(ask: Ask) -> None:
    sig_id, _ = views.read_feed(ask.value)
    _show(ask, ask.of(sig_id).save(feeds.switch_off), instead=ask.is_private)


def _show(ask: Ask, found: Feed, *, instead: bool) -> None:
    ask.tell(views.feed(found, ask.deps.public_url or ""), instead=instead)
