"""Access rules for meetings, series, agendas, RSVPs, attendance and calendars."""

from bot.domain.common.permissions import Permission
from bot.domain.meetings.planning import SeriesScope
from bot.domain.meetings.views import HolidayChoice, MeetingFilter, SeenVersions

from who_may.asking import Table, requires
from who_may.series_doings import REASON_VALUES, meeting_values

READ, SCHEDULE = Permission.READ_MEETINGS, Permission.SCHEDULE_MEETINGS


def schedule_args(**extra):
    return lambda scene, _: (
        {"typed": meeting_values(scene, "new", days=400, repeats="weeks")} | extra
    )


def by_ref(name):
    return lambda scene, _: {"text": f"M-{getattr(scene.ids, name)}"}


def by_number(name, **extra):
    return lambda scene, _: {"number": getattr(scene.ids, name)} | extra


def reschedule_args(name, **extra):
    return lambda scene, _: (
        {
            "number": getattr(scene.ids, name),
            "typed": meeting_values(scene, "changed", days=299),
        }
        | extra
    )


def series_args(**extra):
    return lambda scene, _: (
        {
            "number": scene.ids.of_series,
            "scope": SeriesScope.FOLLOWING,
            "typed": meeting_values(scene, "reshaped", days=306, repeats="weekday"),
        }
        | extra
    )


MEETINGS: Table = {
    "scheduling.creation.form_defaults": (requires(SCHEDULE),),
    "scheduling.creation.preview": (requires(SCHEDULE, arguments=schedule_args()),),
    "scheduling.creation.schedule": (
        requires(SCHEDULE, arguments=schedule_args(nonce="new")),
    ),
    "scheduling.commands.editable": (requires(SCHEDULE, arguments=by_ref("planned")),),
    "scheduling.commands.reschedule": (
        requires(SCHEDULE, arguments=reschedule_args("planned", version=1)),
    ),
    "scheduling.commands.validate_reschedule": (
        requires(SCHEDULE, arguments=reschedule_args("planned")),
    ),
    "scheduling.commands.cancel": (
        requires(
            SCHEDULE, arguments=by_number("planned", version=1, typed=REASON_VALUES)
        ),
    ),
    "scheduling.commands.mark_not_held": (
        requires(SCHEDULE, arguments=by_number("unattended")),
    ),
    "scheduling.commands.set_link": (
        requires(
            SCHEDULE,
            arguments=by_number("planned", typed={"join_url": "https://example.org/a"}),
        ),
    ),
    "scheduling.commands.reopen": (requires(SCHEDULE, arguments=by_ref("off")),),
    "scheduling.series.preview": (requires(SCHEDULE, arguments=series_args()),),
    "scheduling.series.save": (
        requires(SCHEDULE, arguments=series_args(seen=SeenVersions(), nonce="new")),
    ),
    "scheduling.series.end": (
        requires(
            SCHEDULE, arguments=by_number("of_series", version=1, typed=REASON_VALUES)
        ),
    ),
    "scheduling.commands.resolve_holiday": (
        requires(
            SCHEDULE, arguments=by_number("on_holiday", choice=HolidayChoice.SKIP)
        ),
    ),
    "meetings.queries.listed": (
        requires(
            READ, arguments=lambda _scene, _caller: {"which": MeetingFilter.COMING}
        ),
    ),
    "meetings.queries.show": (requires(READ, arguments=by_ref("planned")),),
}
