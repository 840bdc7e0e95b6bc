"""Access rules for polls."""

from bot.domain.common.permissions import Permission

from who_may.rules import Table, given, requires
from who_may.seed_meetings import POLL_VALUES

ASK = Permission.POLL_DATES
ANSWER = Permission.ANSWER_POLL
READ = Permission.READ_RSVP
LATER = {"deadline_day": "2026-12-02", "deadline_time": "12:00"}


def poll(name, **extra):
    return lambda scene, _: {"poll_id": getattr(scene.ids, f"poll_{name}")} | extra


def draft(_scene, _caller):
    return {"values": POLL_VALUES, "slot_count": 4}


def form(_scene, _caller):
    return {"nonce": "new", "values": POLL_VALUES | {"title": "Kick-off"}}


def answers(scene, _):
    by_slot = {scene.ids.slot_open: "no"}
    return {
        "poll_id": scene.ids.poll_open,
        "zone": POLL_VALUES["zone"],
        "answers": by_slot,
    }


def choice(scene, _):
    return {"poll_id": scene.ids.poll_closed, "slot_id": scene.ids.slot_closed}


RULES: Table = {
    "polls.form_defaults": (requires(ASK),),
    "polls.add_slots": (requires(ASK, arguments=draft),),
    "polls.suggest": (requires(ASK, arguments=draft),),
    "polls.open_poll": (requires(ASK, arguments=form),),
    "polls.voter_answers": (requires(ANSWER, arguments=poll("open")),),
    "polls.answer": (requires(ANSWER, arguments=answers),),
    "polls.list_polls": (requires(READ),),
    "polls.get_by_number": (
        requires(
            READ,
            arguments=given(text="1"),
            shared="each group has a poll of this number",
        ),
    ),
    "polls.get_poll": (requires(READ, arguments=poll("open")),),
    "polls.get_editable": (requires(ASK, arguments=poll("open")),),
    "polls.close": (requires(ASK, arguments=poll("open")),),
    "polls.cancel": (requires(ASK, arguments=poll("open")),),
    "polls.extend": (requires(ASK, arguments=poll("open", version=1, values=LATER)),),
    "polls.correct_zone": (
        requires(
            ASK, arguments=poll("open", version=1, values={"zone": "Europe/Lisbon"})
        ),
    ),
    "polls.set_meeting": (requires(ASK, arguments=poll("open", meeting="new")),),
    "polls.decide": (requires(ASK, arguments=choice),),
}
