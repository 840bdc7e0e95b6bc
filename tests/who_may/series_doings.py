"""Fixtures for a meeting series with individually changed meetings."""

from datetime import timedelta

from bot.domain.meetings.planning import meeting_form_values
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import creation, series

from support.factories import NOW

REASON_VALUES = {"reason": "Too few can come."}


def meeting_values(scene, name, *, days, repeats="once", **changes):
    """Return the form values for a meeting that many days from now."""
    values = {
        "title": scene.say(f"Meeting {name}"),
        "day": f"{NOW.date() + timedelta(days=days)}",
        "time": "14:00",
        "zone": "Europe/Brussels",
        "duration": "90",
        "mode": "hybrid",
        "place": scene.say("Room"),
        "repeats": repeats,
        "on_holiday": "skip",
        "ahead": "2",
    }
    return values | changes


def seed_series(scene):
    """Schedule far in the future, so that the next meeting does not change."""
    ids = scene.ids
    ids.planned, ids.planned_id, _ = _schedule(scene, "planned", days=300)
    ids.moved, ids.moved_id, _ = _schedule(scene, "moved", days=301)
    _reschedule(scene, ids.moved, time="15:00")
    ids.changed, ids.changed_id, _ = _schedule(scene, "changed", days=302)
    _reschedule(scene, ids.changed, title=scene.say("Another title"))
    ids.off, ids.off_id, _ = _schedule(scene, "off", days=303)
    _cancel(scene, ids.off)
    ids.reopened, ids.reopened_id, _ = _schedule(scene, "reopened", days=304)
    _cancel(scene, ids.reopened)
    scene.do(scheduling_commands.reopen, "chair", text=f"M-{ids.reopened}")
    ids.of_series, _, ids.series = _schedule(
        scene, "of a series", days=305, repeats="weekday"
    )
    last, _, ids.series_ended = _schedule(
        scene, "of an ended series", days=310, repeats="weeks"
    )
    scene.do(
        series.end,
        "chair",
        number=last,
        version=1,
        values={"reason": scene.say("It is over")},
    )
    christmas = {"day": "2027-12-25", "holiday_countries": ["BE"], "on_holiday": "ask"}
    ids.on_holiday, ids.on_holiday_id, _ = _schedule(
        scene, "on a holiday", days=0, repeats="day", **christmas
    )


def _schedule(scene, name, *, days, repeats="once", **changes):
    scheduled = scene.do(
        creation.schedule,
        "chair",
        nonce=scene.say(name),
        values=meeting_values(scene, name, days=days, repeats=repeats, **changes),
    )
    first = scheduled.meetings[0]
    return first.number, first.id, scheduled.series.id if scheduled.series else None


def _reschedule(scene, number, **changes):
    meeting = scene.do(
        scheduling_commands.editable, "chair", text=f"M-{number}"
    ).meeting
    scene.do(
        scheduling_commands.reschedule,
        "chair",
        number=number,
        version=meeting.version,
        values=meeting_form_values(meeting) | {"reason": scene.say("Why")} | changes,
    )


def _cancel(scene, number):
    scene.do(
        scheduling_commands.cancel,
        "chair",
        number=number,
        version=1,
        values={"reason": scene.say("Why")},
    )
