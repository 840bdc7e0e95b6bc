"""Answers to invitations: the buttons of every card, and `/meeting rsvp`."""

from bot.domain import rsvps as rules
from bot.domain.meetings import Rsvp
from bot.services import rsvps
from handlers.asking import Ask, Asking
from templates import pages
from templates import rsvps as views
from templates.messages import Post

COMMAND = "/meeting"


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.word(COMMAND, "rsvp", then=_typed)
    on.word(COMMAND, "remind", then=_remind)
    on.action(*views.ANSWERS, then=_answer)
    on.form(views.WHO, take=_take_who)
    on.action(views.PEOPLE, *pages.turns(views.FEATURE), then=_people)


def _typed(ask: Ask, text: str) -> None:
    ask.tell(views.shown(ask.read(rsvps.shown, text=text)))


def _remind(ask: Ask, text: str) -> None:
    name = text if any(map(str.isdigit, text)) else ""  # not "the others"
    ask.tell(views.reminded(ask.save(rsvps.remind, text=name)))


def _answer(ask: Ask) -> None:
    said, meeting_id = views.ANSWERS[ask.pressed], int(ask.value)
    if said is Rsvp.REPRESENTED:
        found = ask.read(rsvps.answerable, meeting_id=meeting_id)
        ask.open(views.who(ask.new(meeting_id), found))
    else:
        found = ask.save(rsvps.answer, meeting_id=meeting_id, said=said)
        ask.tell(views.answered(found), instead=ask.is_private)


def _take_who(ask: Ask) -> Post:
    typed = ask.typed
    said = rules.stand_in(
        str(typed.get("represented_by") or ""),
        person=str(typed.get("person") or "") or None,
        own=ask.who.person.user_id,
    )
    found = ask.save(
        rsvps.answer,
        meeting_id=ask.about.record_id,
        said=Rsvp.REPRESENTED,
        represented_by=said,
    )
    return views.answered(found)


def _people(ask: Ask) -> None:
    meeting_id, offset = pages.read_page(ask.value)
    found = ask.read(rsvps.people, meeting_id=meeting_id)
    post = views.people(found, offset=offset)
    ask.tell(post, instead=ask.pressed != views.PEOPLE)
