"""Access rules for agendas, RSVPs and attendance."""

from bot.domain.common.permissions import Permission
from bot.domain.meetings import Rsvp
from bot.domain.meetings.agendas import MoveDirection

from who_may.asking import Table, asks
from who_may.table_meetings import READ

PROPOSE = Permission.PROPOSE_AGENDA
ORDER, ANSWER = Permission.ORDER_AGENDA, Permission.ANSWER_MEETING
PEOPLE, MARK = Permission.READ_RSVP, Permission.MARK_ATTENDANCE
TYPED = {"title": "A point", "kind": "discussion", "minutes": "10"}


def coming(scene, _):
    return {"text": f"M-{scene.ids.upcoming}"}


def running(scene, _):
    return {"text": f"M-{scene.ids.running}"}


def invited(**extra):
    return lambda scene, _: {"meeting_id": scene.ids.coming_id} | extra


def point(**extra):
    return lambda scene, _: {"item_id": scene.ids.agenda_item, "version": 1} | extra


def own(**extra):
    return lambda scene, caller: {"item_id": scene.mine("agenda_item", caller)} | extra


def waiting(scene, caller):
    return {"item_id": scene.mine("agenda_item", caller), "version": 1}


def suggested(scene, _):
    return {"text": f"M-{scene.ids.upcoming}", "suggested": False}


AGENDAS: Table = {
    "scheduling.agendas.get_agenda": (asks(READ, arguments=coming),),
    "scheduling.agendas.choices": (asks(PROPOSE, arguments=suggested),),
    "scheduling.agendas.propose": (
        asks(
            PROPOSE,
            arguments=lambda scene, _: {
                "number": scene.ids.upcoming,
                "nonce": "new",
                "typed": TYPED,
            },
        ),
    ),
    "scheduling.agendas.editable": (
        asks(PROPOSE, arguments=own()),
        asks(ORDER, arguments=lambda scene, _: {"item_id": scene.ids.agenda_item}),
    ),
    "scheduling.agendas.edit": (
        asks(PROPOSE, arguments=own(version=1, typed=TYPED)),
        asks(ORDER, arguments=point(typed=TYPED)),
    ),
    "scheduling.agendas.accept": (asks(ORDER, arguments=waiting),),
    "scheduling.agendas.finish": (asks(ORDER, arguments=point()),),
    "scheduling.agendas.move": (asks(ORDER, arguments=point(to=MoveDirection.UP)),),
    "meetings.rsvps.answer": (asks(ANSWER, arguments=invited(said=Rsvp.YES)),),
    "meetings.rsvps.answerable": (asks(ANSWER, arguments=invited()),),
    "meetings.rsvps.remind": (
        asks(
            Permission.SCHEDULE_MEETINGS,
            arguments=lambda scene, _: {"text": f"M-{scene.ids.upcoming}"},
        ),
    ),
    "meetings.rsvps.get_replies": (asks(ANSWER, arguments=coming),),
    "meetings.rsvps.list_replies": (asks(PEOPLE, arguments=invited()),),
    "meetings.attendance.get_sheet": (asks(PEOPLE, arguments=running),),
    "meetings.attendance.editable_sheet": (asks(MARK, arguments=running),),
    "meetings.attendance.record": (
        asks(
            MARK,
            arguments=lambda scene, _: {
                "number": scene.ids.running,
                "digest": "none",
                "typed": {"guests": "Somebody"},
            },
        ),
    ),
}
