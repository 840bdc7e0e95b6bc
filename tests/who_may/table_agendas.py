"""Access rules for agendas, RSVPs and attendance."""

from bot.domain.common.permissions import Permission
from bot.domain.meetings import Rsvp
from bot.domain.meetings.agendas import MoveDirection

from who_may.asking import Table, asks

READ, PROPOSE = Permission.READ_MEETINGS, Permission.PROPOSE_AGENDA
ORDER, ANSWER = Permission.ORDER_AGENDA, Permission.ANSWER_MEETING
PEOPLE, MARK = Permission.READ_RSVP, Permission.MARK_ATTENDANCE
TYPED = {"title": "A point", "kind": "discussion", "minutes": "10"}


def coming(s, _):
    return {"text": f"M-{s.ids.coming}"}


def running(s, _):
    return {"text": f"M-{s.ids.running}"}


def invited(**more):
    return lambda s, _: {"meeting_id": s.ids.coming_id} | more


def point(**more):
    return lambda s, _: {"item_id": s.ids.point, "version": 1} | more


def own(**more):
    return lambda s, who: {"item_id": s.mine("point", who)} | more


def waiting(s, who):
    return {"item_id": s.mine("point", who), "version": 1}


def suggested(s, _):
    return {"text": f"M-{s.ids.coming}", "suggested": False}


AGENDAS: Table = {
    "scheduling.agendas.get_agenda": (asks(READ, arguments=coming),),
    "scheduling.agendas.choices": (asks(PROPOSE, arguments=suggested),),
    "scheduling.agendas.propose": (
        asks(
            PROPOSE,
            arguments=lambda s, _: {
                "number": s.ids.coming,
                "nonce": "new",
                "typed": TYPED,
            },
        ),
    ),
    "scheduling.agendas.editable": (
        asks(PROPOSE, arguments=own()),
        asks(ORDER, arguments=lambda s, _: {"item_id": s.ids.point}),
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
            arguments=lambda s, _: {"text": f"M-{s.ids.coming}"},
        ),
    ),
    "meetings.rsvps.get_replies": (asks(ANSWER, arguments=coming),),
    "meetings.rsvps.list_replies": (asks(PEOPLE, arguments=invited()),),
    "meetings.attendance.get_sheet": (asks(PEOPLE, arguments=running),),
    "meetings.attendance.editable_sheet": (asks(MARK, arguments=running),),
    "meetings.attendance.record": (
        asks(
            MARK,
            arguments=lambda s, _: {
                "number": s.ids.running,
                "digest": "none",
                "typed": {"guests": "Somebody"},
            },
        ),
    ),
}
