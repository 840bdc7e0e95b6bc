"""Access rules for meetings, series, agendas, RSVPs, attendance and calendars."""

from bot.domain.common.permissions import Permission
from bot.domain.imports.agendas import WrittenAgenda, read_agenda
from bot.domain.meetings import Rsvp
from bot.domain.meetings.views import MeetingFilter
from bot.domain.scheduling.agendas import MoveDirection
from bot.domain.scheduling.planning import SeriesScope
from bot.domain.scheduling.views import HolidayChoice, SeenVersions

from who_may.rules import Table, by_id, by_number, by_ref, given, requires
from who_may.seed_meetings import REASON_VALUES, guest_values, meeting_values

READ = Permission.READ_MEETINGS
SCHEDULE = Permission.SCHEDULE_MEETINGS
PROPOSE = Permission.PROPOSE_AGENDA
ORDER = Permission.ORDER_AGENDA
ANSWER = Permission.ANSWER_MEETING
READ_RSVP = Permission.READ_RSVP
MARK = Permission.MARK_ATTENDANCE
INVITE = Permission.INVITE_EXTERNAL
ITEM_VALUES = {"title": "A point", "kind": "discussion", "minutes": "10"}


def schedule_args(**extra):
    return lambda scene, _: (
        {"values": meeting_values(scene, "new", days=400, repeats="weeks")} | extra
    )


def reschedule_args(name, **extra):
    return lambda scene, _: (
        {
            "number": getattr(scene.ids, name),
            "values": meeting_values(scene, "changed", days=299),
        }
        | extra
    )


def series_args(**extra):
    return lambda scene, _: (
        {
            "number": scene.ids.of_series,
            "scope": SeriesScope.FOLLOWING,
            "values": meeting_values(scene, "reshaped", days=306, repeats="weekday"),
        }
        | extra
    )


def upcoming_id(**extra):
    return lambda scene, _: {"meeting_id": scene.ids.coming_id} | extra


def accepted_item(**extra):
    return lambda scene, _: {"item_id": scene.ids.agenda_item, "version": 1} | extra


def own_item(**extra):
    return lambda scene, caller: (
        {"item_id": scene.own_id("agenda_item", caller)} | extra
    )


def proposed_item(scene, caller):
    return {"item_id": scene.own_id("agenda_item", caller), "version": 1}


def guest_args(scene, _):
    return {"person_id": scene.ids.mail_guest}


def invitation_args(scene, _):
    return {"values": guest_values(scene, email="other@example.eu")}


RULES: Table = {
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
            SCHEDULE, arguments=by_number("planned", version=1, values=REASON_VALUES)
        ),
    ),
    "scheduling.commands.mark_not_held": (
        requires(SCHEDULE, arguments=by_number("unattended")),
    ),
    "scheduling.commands.set_link": (
        requires(
            SCHEDULE,
            arguments=by_number(
                "planned", values={"join_url": "https://example.org/a"}
            ),
        ),
    ),
    "scheduling.commands.reopen": (requires(SCHEDULE, arguments=by_ref("off")),),
    "scheduling.series.preview": (requires(SCHEDULE, arguments=series_args()),),
    "scheduling.series.save": (
        requires(SCHEDULE, arguments=series_args(seen=SeenVersions(), nonce="new")),
    ),
    "scheduling.series.end": (
        requires(
            SCHEDULE, arguments=by_number("of_series", version=1, values=REASON_VALUES)
        ),
    ),
    "scheduling.commands.resolve_holiday": (
        requires(
            SCHEDULE, arguments=by_number("on_holiday", choice=HolidayChoice.SKIP)
        ),
    ),
    "meetings.queries.list_meetings": (
        requires(READ, arguments=given(period=MeetingFilter.COMING)),
    ),
    "meetings.queries.show": (requires(READ, arguments=by_ref("planned")),),
    "scheduling.agendas.get_agenda": (requires(READ, arguments=by_ref("upcoming")),),
    "scheduling.agendas.new_item_options": (
        requires(PROPOSE, arguments=by_ref("upcoming", suggested=False)),
    ),
    "scheduling.agendas.propose": (
        requires(
            PROPOSE, arguments=by_number("upcoming", nonce="new", values=ITEM_VALUES)
        ),
    ),
    "imports.agendas.choose_meetings": (
        requires(ORDER, arguments=given(written=WrittenAgenda())),
    ),
    "imports.agendas.save": (
        requires(
            ORDER, arguments=by_number("upcoming", written=read_agenda("1. Fees"))
        ),
    ),
    "scheduling.agendas.editable": (
        requires(PROPOSE, arguments=own_item()),
        requires(ORDER, arguments=by_id("item_id", "agenda_item")),
    ),
    "scheduling.agendas.edit": (
        requires(PROPOSE, arguments=own_item(version=1, values=ITEM_VALUES)),
        requires(ORDER, arguments=accepted_item(values=ITEM_VALUES)),
    ),
    "scheduling.agendas.accept": (requires(ORDER, arguments=proposed_item),),
    "scheduling.agendas.finish": (requires(ORDER, arguments=accepted_item()),),
    "scheduling.agendas.move": (
        requires(ORDER, arguments=accepted_item(to=MoveDirection.UP)),
    ),
    "meetings.rsvps.answer": (requires(ANSWER, arguments=upcoming_id(rsvp=Rsvp.YES)),),
    "meetings.rsvps.get_answerable": (requires(ANSWER, arguments=upcoming_id()),),
    "meetings.rsvps.remind": (
        requires(Permission.SCHEDULE_MEETINGS, arguments=by_ref("upcoming")),
    ),
    "meetings.rsvps.get_replies": (requires(ANSWER, arguments=by_ref("upcoming")),),
    "meetings.rsvps.list_replies": (requires(READ_RSVP, arguments=upcoming_id()),),
    "meetings.attendance.get_sheet": (
        requires(READ_RSVP, arguments=by_ref("running")),
    ),
    "meetings.attendance.editable_sheet": (
        requires(MARK, arguments=by_ref("running")),
    ),
    "meetings.attendance.record": (
        requires(
            MARK,
            arguments=by_number(
                "running", digest="none", values={"guests": "Somebody"}
            ),
        ),
    ),
    "meetings.feeds.open_feed": (requires(READ),),
    "meetings.feeds.renew": (requires(READ, arguments=given(fingerprint="")),),
    "meetings.feeds.switch_off": (requires(READ),),
    "meetings.calendars.request_file": (requires(READ, arguments=upcoming_id()),),
    "meetings.calendars.request_named_file": (
        requires(READ, arguments=by_ref("upcoming")),
    ),
    "meetings.guests.form_options": (requires(INVITE),),
    "meetings.guests.list_guests": (requires(INVITE),),
    "meetings.guests.invite": (requires(INVITE, arguments=invitation_args),),
    "meetings.guests.end": (requires(INVITE, arguments=guest_args),),
}
