"""Poll fixtures for the permission tests, one in each state."""

from bot.services import polls

POLL_VALUES = {
    "minutes": "60",
    "mode": "hybrid",
    "join_url": "https://example.org/room",
    "zone": "Europe/Brussels",
    "deadline_day": "2026-11-30",
    "deadline_time": "17:00",
    "day_1": "2026-12-07",
    "time_1": "10:00",
    "day_2": "2026-12-08",
    "time_2": "14:00",
}


def seed_polls(scene) -> None:
    """Create three polls: one decided, one closed and one open."""
    ids, by_state = scene.ids, {}
    for name in ("decided", "closed", "open"):
        by_state[name] = _open_poll(scene, name)
        setattr(ids, f"poll_{name}", by_state[name].id)
        setattr(ids, f"slot_{name}", by_state[name].slots[0].id)
        scene.do(
            polls.answer,
            "author",
            poll_id=by_state[name].id,
            zone=by_state[name].zone,
            answers={by_state[name].slots[0].id: "yes"},
        )
    for name in ("decided", "closed"):
        scene.do(polls.close, "chair", poll_id=by_state[name].id)
    scene.do(polls.decide, "chair", poll_id=ids.poll_decided, slot_id=ids.slot_decided)


def _open_poll(scene, name):
    values = {"title": scene.say(f"Poll {name}"), "place": scene.say("Room 1")}
    return scene.do(
        polls.open_poll,
        "chair",
        nonce=f"{scene.prefix}{name}",
        values=POLL_VALUES | values,
    )
