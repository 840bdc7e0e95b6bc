"""Access rules for meetings, series, agendas, RSVPs, attendance and calendars."""

from bot.domain.common.permissions import Permission
from bot.domain.meetings.planning import SeriesScope
from bot.domain.meetings.views import HolidayChoice, MeetingFilter, SeenVersions

from who_may.asking import Table, asks
from who_may.series_doings import WHY, typed

READ, SCHEDULE = Permission.READ_MEETINGS, Permission.SCHEDULE_MEETINGS


def form(**extra):
    return lambda scene, _: (
        {"typed": typed(scene, "new", days=400, repeats="weeks")} | extra
    )


def named(name):
    return lambda scene, _: {"text": f"M-{getattr(scene.ids, name)}"}


def numbered(name, **extra):
    return lambda scene, _: {"number": getattr(scene.ids, name)} | extra


def changed(name, **extra):
    return lambda scene, _: (
        {"number": getattr(scene.ids, name), "typed": typed(scene, "changed", days=299)}
        | extra
    )


def reshaped(**extra):
    return lambda scene, _: (
        {
            "number": scene.ids.of_series,
            "scope": SeriesScope.FOLLOWING,
            "typed": typed(scene, "reshaped", days=306, repeats="weekday"),
        }
        | extra
    )


MEETINGS: Table = {
    "scheduling.creation.form_defaults": (asks(SCHEDULE),),
    "scheduling.creation.preview": (asks(SCHEDULE, arguments=form()),),
    "scheduling.creation.schedule": (asks(SCHEDULE, arguments=form(nonce="new")),),
    "scheduling.commands.editable": (asks(SCHEDULE, arguments=named("planned")),),
    "scheduling.commands.reschedule": (
        asks(SCHEDULE, arguments=changed("planned", version=1)),
    ),
    "scheduling.commands.validate_reschedule": (
        asks(SCHEDULE, arguments=changed("planned")),
    ),
    "scheduling.commands.cancel": (
        asks(SCHEDULE, arguments=numbered("planned", version=1, typed=WHY)),
    ),
    "scheduling.commands.mark_not_held": (
        asks(SCHEDULE, arguments=numbered("unattended")),
    ),
    "scheduling.commands.set_link": (
        asks(
            SCHEDULE,
            arguments=numbered("planned", typed={"join_url": "https://example.org/a"}),
        ),
    ),
    "scheduling.commands.reopen": (asks(SCHEDULE, arguments=named("off")),),
    "scheduling.series.preview": (asks(SCHEDULE, arguments=reshaped()),),
    "scheduling.series.save": (
        asks(SCHEDULE, arguments=reshaped(seen=SeenVersions(), nonce="new")),
    ),
    "scheduling.series.end": (
        asks(SCHEDULE, arguments=numbered("of_series", version=1, typed=WHY)),
    ),
    "scheduling.commands.resolve_holiday": (
        asks(SCHEDULE, arguments=numbered("on_holiday", choice=HolidayChoice.SKIP)),
    ),
    "meetings.queries.listed": (
        asks(READ, arguments=lambda _scene, _caller: {"which": MeetingFilter.COMING}),
    ),
    "meetings.queries.show": (asks(READ, arguments=named("planned")),),
}
