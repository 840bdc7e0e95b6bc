"""`/sig mail`: email subscriptions."""

from bot.domain.errors import NotFoundError, UnavailableError
from bot.services import mailboxes, members
from handlers.asking import Ask, Asking
from templates import mailboxes as views
from templates.messages import Post


def register(on: Asking) -> None:
    on.word("/sig", "mail", "email", "e-mail", then=_show)
    on.action(views.OWN, views.OTHER, then=_open)
    on.action(views.STOP, then=_stop)
    on.form(views.OWN, views.OTHER, take=_take)


def _show(ask: Ask, _: str) -> None:
    subscriptions = ask.read(mailboxes.shown)
    if not (subscriptions.own or subscriptions.others):
        _require_mail(ask)
    ask.tell(views.shown(subscriptions))


def _open(ask: Ask) -> None:
    ask = ask.of(int(ask.value))
    ask.read(mailboxes.shown)
    _require_mail(ask)
    if ask.pressed == views.OWN:
        ask.open(views.own_form(ask.new()))
    elif clusters := ask.read(members.place_form, user_id="").clusters:
        ask.open(views.other_form(ask.new(), clusters))
    else:
        raise NotFoundError("Please add their cluster first with `/sig clusters add`.")


def _take(ask: Ask) -> Post:
    if ask.form == views.OWN:
        ask.save(mailboxes.ask_for, address=ask.text("email"))
    else:
        ask.save(mailboxes.invite, typed=ask.typed)
    return views.ASKED


def _stop(ask: Ask) -> None:
    sig_id, person_id = ask.numbers
    ask = ask.of(sig_id)
    ask.save(mailboxes.stop, person_id=person_id)
    ask.tell(views.shown(ask.read(mailboxes.shown)), instead=True)


def _require_mail(ask: Ask) -> None:
    if not ask.deps.has_links:
        raise UnavailableError(views.SWITCHED_OFF)
