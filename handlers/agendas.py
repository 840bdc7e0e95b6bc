"""`/meeting agenda`: members propose agenda items and the chair orders them."""

import re
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.agendas import split
from bot.domain.agendas.openings import Agenda, Choices
from bot.services import agendas
from handlers.asking import Ask, Asking
from templates import agendas as views
from templates import pages
from templates.holding import AGENDA
from templates.messages import Post

COMMAND = "/meeting"
# A topic with a trailing duration: "Our project, 10 min".
_TIMED = re.compile(r"(.+?),? \(?(\d{1,3}) ?min(?:utes?|s)?\)?", re.IGNORECASE)


def register(on: Asking) -> None:
    on.word(COMMAND, "agenda", then=_typed)
    on.action(views.PROPOSE, views.SUGGESTED, then=_propose)
    on.form(views.NEW_FORM, take=_take_new, whole=_whole)
    on.action(views.EDIT, then=_open_edit)
    on.form(views.EDIT_FORM, take=_take_edit, whole=_whole_edit)
    on.action(views.ACCEPT, views.FINISH, *views.MOVES, then=_change)
    on.action(AGENDA, then=lambda ask: ask.tell(views.listing(_shown(ask))))
    on.action(*pages.turns(views.FEATURE), then=lambda ask: _again(ask, _shown(ask)))


def _typed(ask: Ask, text: str) -> None:
    meeting, words = split(text)
    if words:
        _open_new(ask, ask.read(agendas.choices, text=meeting), text=words)
    else:
        ask.tell(views.listing(ask.read(agendas.shown, text=meeting)))


def _propose(ask: Ask) -> None:
    number, suggested = str(ask.numbers[0]), ask.pressed == views.SUGGESTED
    _open_new(ask, ask.read(agendas.choices, text=number, suggested=suggested))


def _open_new(ask: Ask, found: Choices, *, text: str = "") -> None:
    if timed := _TIMED.fullmatch(text):
        item = replace(found.item, minutes=int(timed[2]))
        text, found = timed[1], replace(found, item=item)
    ask.open(views.new(ask.new(found.meeting.number), found, text=text))


def _whole(ask: Ask) -> View:
    number = ask.about.record_id
    return views.new(ask.about, ask.read(agendas.choices, text=str(number)))


def _take_new(ask: Ask) -> Post:
    number, nonce = ask.about.record_id, ask.about.nonce
    agenda = ask.save(agendas.propose, number=number, nonce=nonce, typed=ask.typed)
    return views.saved(agenda)


def _open_edit(ask: Ask) -> None:
    choices = ask.read(agendas.editable, item_id=ask.numbers[0])
    about = replace(ask.new().of(choices.item), nonce=choices.meeting.ref)
    ask.open(views.edit(about, choices))


def _whole_edit(ask: Ask) -> View:
    choices = ask.read(agendas.editable, item_id=ask.about.record_id)
    return views.edit(ask.about, choices)


def _take_edit(ask: Ask) -> Post | View:
    about, typed = ask.about, ask.typed
    edited = ask.save(
        agendas.edit, item_id=about.record_id, version=about.version, typed=typed
    )
    if edited.typed is None:
        agenda = ask.read(agendas.shown, text=about.nonce)
        return views.listing(agenda, said="Saved.")
    choices = ask.read(agendas.editable, item_id=about.record_id)
    choices = replace(choices, item=edited.stored, person=typed.get("person") or None)
    return views.edit(about.of(edited.stored), choices, edited.typed)


def _change(ask: Ask) -> None:
    """Accept, complete or move an agenda item, depending on the button."""
    item_id, version, _ = _pressed(ask)
    if ask.pressed in views.MOVES:
        to = views.MOVES[ask.pressed]
        agenda = ask.save(agendas.move, item_id=item_id, version=version, to=to)
    else:
        use_case = agendas.accept if ask.pressed == views.ACCEPT else agendas.finish
        agenda = ask.save(use_case, item_id=item_id, version=version)
    _again(ask, agenda)


def _shown(ask: Ask) -> Agenda:
    return ask.read(agendas.shown, text=str(ask.numbers[0]))


def _again(ask: Ask, found: Agenda) -> None:
    """Redraw the agenda on the page that held the clicked button."""
    *_, offset = _pressed(ask)
    ask.tell(views.listing(found, offset=offset), instead=ask.is_private)


def _pressed(ask: Ask) -> tuple[int, ...]:
    """Return the button's agenda item id, expected version and page offset."""
    return (*ask.numbers, 1, 0)[:3]
