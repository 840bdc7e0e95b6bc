"""`/meeting guests`: externals without Slack, who are invited by e-mail."""

from slack_sdk.models.views import View

from bot.services.calendars import guests
from handlers.asking import Ask, Asking
from templates.calendars import guests as views
from templates.forms import About
from templates.messages import Post

COMMAND = "/meeting"


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.word(COMMAND, "guests", then=_listed)
    on.action(views.INVITE, then=_invite)
    on.action(views.END, then=_end)
    on.form(views.FORM, take=_take, whole=_form)


def _listed(ask: Ask, _: str) -> None:
    found = ask.read(guests.listed)
    can_send = ask.deps.has_mail or found.guests
    ask.tell(views.listed(found) if can_send else views.switched_off())


def _invite(ask: Ask) -> None:
    ask = ask.of(int(ask.value))
    shown = _form(ask)
    if ask.deps.has_mail:
        ask.open(shown)
    else:
        ask.tell(views.switched_off())


def _form(ask: Ask) -> View:
    return views.form(About(channel=ask.channel), ask.read(guests.form))


def _take(ask: Ask) -> Post:
    return views.invited(ask.save(guests.invite, typed=ask.typed))


def _end(ask: Ask) -> None:
    sig_id, person_id = ask.numbers
    guest = ask.of(sig_id).save(guests.end, person_id=person_id)
    ask.tell(views.ended(guest), instead=ask.is_private)
