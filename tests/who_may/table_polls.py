"""Access rules for polls."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks
from who_may.poll_doings import FORM

ASK, ANSWER = Permission.POLL_DATES, Permission.ANSWER_POLL
READ = Permission.READ_RSVP
LATER = {"deadline_day": "2026-12-02", "deadline_time": "12:00"}


def poll(name, **extra):
    return lambda scene, _: {"poll_id": getattr(scene.ids, f"poll_{name}")} | extra


def draft(_scene, _caller):
    return {"values": FORM, "shown": 4}


def form(_scene, _caller):
    return {"nonce": "new", "values": FORM | {"title": "Kick-off"}}


def answers(scene, _):
    by_slot = {scene.ids.slot_open: "no"}
    return {"poll_id": scene.ids.poll_open, "zone": FORM["zone"], "answers": by_slot}


def choice(scene, _):
    return {"poll_id": scene.ids.poll_closed, "slot_id": scene.ids.slot_closed}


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
            arguments=lambda _scene, _caller: {"text": "1"},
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
