"""Access rules for polls."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks
from who_may.poll_doings import FORM

ASK, ANSWER = Permission.POLL_DATES, Permission.ANSWER_POLL
READ = Permission.READ_RSVP
LATER = {"deadline_day": "2026-12-02", "deadline_time": "12:00"}


def poll(name, **more):
    return lambda s, _: {"poll_id": getattr(s.ids, f"poll_{name}")} | more


def draft(_scene, _who):
    return {"values": FORM, "shown": 4}


def form(_scene, _who):
    return {"nonce": "new", "values": FORM | {"title": "Kick-off"}}


def answers(s, _):
    said = {s.ids.slot_open: "no"}
    return {"poll_id": s.ids.poll_open, "zone": FORM["zone"], "answers": said}


def choice(s, _):
    return {"poll_id": s.ids.poll_closed, "slot_id": s.ids.slot_closed}


POLLS: Table = {
    "polls.form_defaults": (asks(ASK),),
    "polls.add_slots": (asks(ASK, arguments=draft),),
    "polls.suggest": (asks(ASK, arguments=draft),),
    "polls.open_poll": (asks(ASK, arguments=form),),
    "polls.voter_answers": (asks(ANSWER, arguments=poll("open")),),
    "polls.answer": (asks(ANSWER, arguments=answers),),
    "polls.listed": (asks(READ),),
    "polls.numbered": (
        asks(
            READ,
            arguments=lambda _s, _w: {"text": "1"},
            shared="each group has a poll of this number",
        ),
    ),
    "polls.get_poll": (asks(READ, arguments=poll("open")),),
    "polls.to_change": (asks(ASK, arguments=poll("open")),),
    "polls.close": (asks(ASK, arguments=poll("open")),),
    "polls.cancel": (asks(ASK, arguments=poll("open")),),
    "polls.extend": (asks(ASK, arguments=poll("open", version=1, values=LATER)),),
    "polls.correct_zone": (
        asks(ASK, arguments=poll("open", version=1, values={"zone": "Europe/Lisbon"})),
    ),
    "polls.decide": (asks(ASK, arguments=choice),),
}
