"""What a meeting leaves over: points that go on in the next one, actions it hears of.

Open actions stand on every agenda anyway. Here is noted what each meeting leaves over
and what was read out in it, so that nothing is read out twice and the chair hears of
what is carried over again and again.
"""

from dataclasses import replace
from datetime import timedelta
from zoneinfo import ZoneInfo

from bot.domain import agendas as rules
from bot.domain.actions import ActionItem
from bot.domain.actions.listing import RAISED_AFTER, left_over, to_read_out
from bot.domain.agendas.openings import last_held
from bot.domain.meetings import AgendaItem, AgendaState, Meeting, MeetingStatus
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Role
from bot.services.work import Work
from storage import actions as action_rows
from storage import agendas as rows
from storage import meetings as meeting_rows
from storage.database import alone

_CHAIRS = (Role.CHAIR, Role.VICE_CHAIR)
_USEFUL = timedelta(days=14)
# Time for the notes to come in: they may report the actions as done.
_NOTES_EXPECTED = timedelta(days=3)


def carry_over(work: Work, meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Put off what a meeting did not finish, and take it up in the next one.

    Where no other meeting is planned it waits for one: see ``pick_up``. Doing it
    again changes nothing. Returns the points as they stand in other meetings now.
    """
    alone(work.session)
    current = meeting_rows.find(work.session, work.sig.id, meeting.number)
    for item in rules.in_state(current, AgendaState.ACCEPTED) if current else ():
        rows.change(work.session, work.sig.id, rules.after(item, AgendaState.DEFERRED))
    return _take_up(work, ended=meeting.number)


def pick_up(work: Work) -> tuple[AgendaItem, ...]:
    """Let everything that was put off go on in the meeting that follows, if one does.

    For whoever puts a point off, and for whoever adds a meeting. Doing it again
    changes nothing.
    """
    alone(work.session)
    return _take_up(work)


def take_back(work: Work, item: AgendaItem) -> None:
    """Withdraw what goes on of a point in a meeting to come: it was done after all."""
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        for each in rules.in_state(meeting, *rules.WAITING):
            if each.carried_from_id == item.id and rules.is_open(meeting, now=work.now):
                withdrawn = rules.after(each, AgendaState.WITHDRAWN)
                rows.change(work.session, work.sig.id, withdrawn)


def close(work: Work, meeting: Meeting) -> None:
    """Note what actions a meeting that ends leaves over and heard of; once.

    The chair is told, alone, of what was carried over for the second time.
    """
    session, sig = work.session, work.sig
    known = action_rows.all_actions(session, sig.id)
    heard = reading_out(work, known, meeting)
    already = action_rows.carry_rows(session, meeting.id)
    new = action_rows.recorded_since(session, sig.id, meeting.starts_at)
    left = left_over(known, meeting, new=new)
    action_rows.carry(
        session,
        meeting.id,
        left_open=[each.id for each in left],
        read_out=[each.id for each in heard],
    )
    due = work.now if meeting.began_at else work.now + _NOTES_EXPECTED
    if any(each.carried + 1 == RAISED_AFTER for each in left if each.id not in already):
        for person in work.people_with(_CHAIRS):
            kind, to = MessageKind.ACTIONS_CARRIED, person.user_id
            key = f"meeting:{meeting.id}:carried:{to}"
            work.send(kind, meeting.id, to=to, key=key, due=due, until=_USEFUL)


def reopened(work: Work, meeting: Meeting) -> Meeting:
    """Undo ``close`` for a meeting that was only assumed to have been held.

    The caller stores the returned meeting.
    """
    if not meeting.is_assumed_held:
        return meeting
    action_rows.uncarry(work.session, meeting.id)
    return replace(
        meeting, status=MeetingStatus.SCHEDULED, ended_at=None, minutes_waived=False
    )


def reading_out(
    work: Work, known: tuple[ActionItem, ...], meeting: Meeting
) -> tuple[ActionItem, ...]:
    """Return what a meeting hears of as done: noted once it is over, until then new."""
    if meeting.status is MeetingStatus.HELD:
        ids = action_rows.read_out_in(work.session, meeting.id)
        return tuple(each for each in known if each.id in ids)
    zone = ZoneInfo(work.sig.zone)
    moments = action_rows.reading_out(work.session, work.sig.id)
    last = last_held(meeting_rows.all_meetings(work.session, work.sig.id), meeting)
    return to_read_out(
        known,
        heard={each: at.astimezone(zone).date() for each, at in moments.items()},
        last=last.starts_at.astimezone(zone).date() if last else None,
    )


def _take_up(work: Work, *, ended: int = 0) -> tuple[AgendaItem, ...]:
    """Carry what was put off, and what nobody decided on before its meeting ended."""
    session, sig_id = work.session, work.sig.id
    who = work.directory()
    known = meeting_rows.all_meetings(session, sig_id, who=who)
    taken = {item.carried_from_id for each in known for item in each.agenda}
    ends = {each.number: rules.last_position(each) for each in known}
    added = []
    for meeting in known:
        to, left = rules.following(known, meeting, now=work.now), [AgendaState.DEFERRED]
        if meeting.number == ended or meeting.status is MeetingStatus.HELD:
            left.append(AgendaState.PROPOSED)
        for item in rules.in_state(meeting, *left):
            if to is not None and item.id not in taken:
                ends[to.number] += 1
                new = rules.carried(item, ends[to.number])
                added.append(rows.add(session, sig_id, to, item=new, who=who))
    return tuple(added)
