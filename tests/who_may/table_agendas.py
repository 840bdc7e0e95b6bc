"""Access rules for agendas, RSVPs and attendance."""

from bot.domain.common.permissions import Permission
from bot.domain.meetings import Rsvp
from bot.domain.meetings.agendas import MoveDirection

from who_may.asking import Table, requires
from who_may.table_meetings import READ

PROPOSE = Permission.PROPOSE_AGENDA
ORDER, ANSWER = Permission.ORDER_AGENDA, Permission.ANSWER_MEETING
READ_RSVP, MARK = Permission.READ_RSVP, Permission.MARK_ATTENDANCE
ITEM_VALUES = {"title": "A point", "kind": "discussion", "minutes": "10"}


def upcoming_ref(scene, _):
    return {"text": f"M-{scene.ids.upcoming}"}


def running_ref(scene, _):
    return {"text": f"M-{scene.ids.running}"}


def upcoming_id(**extra):
    return lambda scene, _: {"meeting_id": scene.ids.coming_id} | extra


def accepted_item(**extra):
    return lambda scene, _: {"item_id": scene.ids.agenda_item, "version": 1} | extra


def own_item(**extra):
    return lambda scene, caller: {"item_id": scene.mine("agenda_item", caller)} | extra


def proposed_item(scene, caller):
    return {"item_id": scene.mine("agenda_item", caller), "version": 1}


def choices_args(scene, _):
    return {"text": f"M-{scene.ids.upcoming}", "suggested": False}


AGENDAS: Table = {
    "scheduling.agendas.get_agenda": (requires(READ, arguments=upcoming_ref),),
    "scheduling.agendas.choices": (requires(PROPOSE, arguments=choices_args),),
    "scheduling.agendas.propose": (
        requires(
            PROPOSE,
            arguments=lambda scene, _: {
                "number": scene.ids.upcoming,
                "nonce": "new",
                "typed": ITEM_VALUES,
            },
        ),
    ),
    "scheduling.agendas.editable": (
        requires(PROPOSE, arguments=own_item()),
        requires(ORDER, arguments=lambda scene, _: {"item_id": scene.ids.agenda_item}),
    ),
    "scheduling.agendas.edit": (
        requires(PROPOSE, arguments=own_item(version=1, typed=ITEM_VALUES)),
        requires(ORDER, arguments=accepted_item(typed=ITEM_VALUES)),
    ),
    "scheduling.agendas.accept": (requires(ORDER, arguments=proposed_item),),
    "scheduling.agendas.finish": (requires(ORDER, arguments=accepted_item()),),
    "scheduling.agendas.move": (
        requires(ORDER, arguments=accepted_item(to=MoveDirection.UP)),
    ),
    "meetings.rsvps.answer": (requires(ANSWER, arguments=upcoming_id(said=Rsvp.YES)),),
    "meetings.rsvps.answerable": (requires(ANSWER, arguments=upcoming_id()),),
    "meetings.rsvps.remind": (
        requires(
            Permission.SCHEDULE_MEETINGS,
            arguments=lambda scene, _: {"text": f"M-{scene.ids.upcoming}"},
        ),
    ),
    "meetings.rsvps.get_replies": (requires(ANSWER, arguments=upcoming_ref),),
    "meetings.rsvps.list_replies": (requires(READ_RSVP, arguments=upcoming_id()),),
    "meetings.attendance.get_sheet": (requires(READ_RSVP, arguments=running_ref),),
    "meetings.attendance.editable_sheet": (requires(MARK, arguments=running_ref),),
    "meetings.attendance.record": (
        requires(
            MARK,
            arguments=lambda scene, _: {
                "number": scene.ids.running,
                "digest": "none",
                "typed": {"guests": "Somebody"},
            },
        ),
    ),
}
