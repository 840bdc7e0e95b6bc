"""Access rules for scheduling, changing and listing meetings."""

from bot.domain.common.permissions import Permission
from bot.domain.meetings.planning import SeriesScope
from bot.domain.meetings.views import HolidayChoice, MeetingFilter, SeenVersions

from who_may.asking import Table, asks
from who_may.series_doings import WHY, typed

READ, SCHEDULE = Permission.READ_MEETINGS, Permission.SCHEDULE_MEETINGS


def form(**more):
    return lambda s, _: {"typed": typed(s, "new", days=400, repeats="weeks")} | more


def named(name):
    return lambda s, _: {"text": f"M-{getattr(s.ids, name)}"}


def numbered(name, **more):
    return lambda s, _: {"number": getattr(s.ids, name)} | more


def changed(name, **more):
    return lambda s, _: (
        {"number": getattr(s.ids, name), "typed": typed(s, "changed", days=299)} | more
    )


def reshaped(**more):
    return lambda s, _: (
        {
            "number": s.ids.of_series,
            "scope": SeriesScope.FOLLOWING,
            "typed": typed(s, "reshaped", days=306, repeats="weekday"),
        }
        | more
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
        asks(READ, arguments=lambda _s, _w: {"which": MeetingFilter.COMING}),
    ),
    "meetings.queries.show": (asks(READ, arguments=named("planned")),),
}
