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
    "polls.commands.form_defaults": (requires(ASK),),
    "polls.commands.add_slots": (requires(ASK, arguments=draft),),
    "polls.commands.suggest": (requires(ASK, arguments=draft),),
    "polls.commands.open_poll": (requires(ASK, arguments=form),),
    "polls.commands.voter_answers": (requires(ANSWER, arguments=poll("open")),),
    "polls.commands.answer": (requires(ANSWER, arguments=answers),),
    "polls.commands.list_polls": (requires(READ),),
    "polls.commands.get_by_number": (
        requires(
            READ,
            arguments=given(text="1"),
            shared="each group has a poll of this number",
        ),
    ),
    "polls.commands.get_poll": (requires(READ, arguments=poll("open")),),
    "polls.commands.get_editable": (requires(ASK, arguments=poll("open")),),
    "polls.commands.close": (requires(ASK, arguments=poll("open")),),
    "polls.commands.cancel": (requires(ASK, arguments=poll("open")),),
    "polls.commands.extend": (
        requires(ASK, arguments=poll("open", version=1, values=LATER)),
    ),
    "polls.commands.correct_zone": (
        requires(
            ASK, arguments=poll("open", version=1, values={"zone": "Europe/Lisbon"})
        ),
    ),
    "polls.commands.set_meeting": (
        requires(ASK, arguments=poll("open", meeting="new")),
    ),
    "polls.commands.decide": (requires(ASK, arguments=choice),),
}
