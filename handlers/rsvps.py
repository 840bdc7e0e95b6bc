"""RSVPs: the reply buttons on meeting cards, and `/meeting rsvp`."""

from bot.domain import rsvps as rules
from bot.domain.meetings import Rsvp
from bot.services import rsvps
from handlers.asking import Ask, Asking
from templates import pages
from templates import rsvps as views
from templates.messages import Post

COMMAND = "/meeting"
_REPLIES = {**{each.value: each for each in Rsvp}, "substitute": Rsvp.REPRESENTED}


def register(on: Asking) -> None:
    on.word(COMMAND, "rsvp", then=_typed)
    on.word(COMMAND, "remind", then=_remind)
    on.action(*views.ANSWERS, then=_answer)
    on.form(views.WHO, take=_take_who)
    on.action(views.PEOPLE, *pages.turns(views.FEATURE), then=_people)


def _typed(ask: Ask, text: str) -> None:
    """Show the replies to an invitation, or save the one that ends the command."""
    name, _, word = text.rpartition(" ")
    if reply := _REPLIES.get(word.lower()):
        _reply(ask, reply, ask.read(rsvps.shown, text=name).meeting.id)
    else:
        ask.tell(views.shown(ask.read(rsvps.shown, text=text)))


def _remind(ask: Ask, text: str) -> None:
    name = text if any(map(str.isdigit, text)) else ""  # not "the others"
    ask.tell(views.reminded(ask.save(rsvps.remind, text=name)))


def _answer(ask: Ask) -> None:
    _reply(ask, views.ANSWERS[ask.pressed], int(ask.value))


def _reply(ask: Ask, reply: Rsvp, meeting_id: int) -> None:
    if reply is Rsvp.REPRESENTED:
        view = ask.read(rsvps.answerable, meeting_id=meeting_id)
        ask.open(views.who(ask.new(meeting_id), view))
    else:
        view = ask.save(rsvps.answer, meeting_id=meeting_id, said=reply)
        ask.tell(views.answered(view), instead=ask.is_private)


def _take_who(ask: Ask) -> Post:
    typed = ask.typed
    substitute = rules.stand_in(
        str(typed.get("represented_by") or ""),
        person=str(typed.get("person") or "") or None,
        own=ask.who.person.user_id,
    )
    view = ask.save(
        rsvps.answer,
        meeting_id=ask.about.record_id,
        said=Rsvp.REPRESENTED,
        represented_by=substitute,
    )
    return views.answered(view)


def _people(ask: Ask) -> None:
    meeting_id, offset = pages.read_page(ask.value)
    attendees = ask.read(rsvps.people, meeting_id=meeting_id)
    post = views.people(attendees, offset=offset)
    ask.tell(post, instead=ask.pressed != views.PEOPLE)
