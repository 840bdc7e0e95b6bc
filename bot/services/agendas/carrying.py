"""What a meeting leaves over: points that go on in the next one, actions it hears of.

Open actions stand on every agenda anyway. Here is noted what each meeting leaves over
and what was read out in it, so that nothing is read out twice and the chair hears of
what is carried over again and again.
"""

from datetime import date, timedelta
from zoneinfo import ZoneInfo

from bot.domain.actions import ActionItem
from bot.domain.actions.carrying import RAISED_AFTER, left_over, to_read_out
from bot.domain.agendas import after, carried, following, unfinished
from bot.domain.agendas.points import is_open
from bot.domain.meetings import AgendaItem, AgendaState, Meeting, MeetingStatus
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Role
from bot.services.work import Work
from storage import actions as action_rows
from storage import agendas as rows
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage.database import alone
from storage.directory import directory

_CHAIRS = (Role.CHAIR, Role.VICE_CHAIR)
_USEFUL = timedelta(days=14)


def carry_over(work: Work, meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Put off what a meeting did not finish, and take it up in the next one.

    Where no other meeting is planned it waits for one: see ``pick_up``. Doing it
    again changes nothing. Returns the points as they stand in other meetings now.
    """
    alone(work.session)
    current = meeting_rows.find(work.session, work.sig.id, meeting.number)
    for item in unfinished(current) if current else ():
        if item.state is not AgendaState.PROPOSED:
            rows.change(work.session, work.sig.id, after(item, AgendaState.DEFERRED))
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
        for each in meeting.agenda if is_open(meeting, now=work.now) else ():
            is_waiting = each.state in {AgendaState.PROPOSED, AgendaState.ACCEPTED}
            if each.carried_from_id == item.id and is_waiting:
                withdrawn = after(each, AgendaState.WITHDRAWN)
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
    if any(each.carried + 1 == RAISED_AFTER for each in left if each.id not in already):
        for person in member_rows.members_with(session, sig.id, _CHAIRS):
            work.send(
                MessageKind.ACTIONS_CARRIED,
                meeting.id,
                to=person.user_id,
                key=f"meeting:{meeting.id}:carried:{person.user_id}",
                until=work.now + _USEFUL,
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
    return to_read_out(
        known,
        heard={each: at.astimezone(zone).date() for each, at in moments.items()},
        last=_last_day(work, meeting),
    )


def _last_day(work: Work, meeting: Meeting) -> date | None:
    """Return the day of the last meeting that was held before this one."""
    held = [
        each.starts_at
        for each in meeting_rows.all_meetings(work.session, work.sig.id)
        if each.status is MeetingStatus.HELD and each.starts_at < meeting.starts_at
    ]
    return max(held).astimezone(ZoneInfo(work.sig.zone)).date() if held else None


def _take_up(work: Work, *, ended: int = 0) -> tuple[AgendaItem, ...]:
    session, sig_id = work.session, work.sig.id
    who = directory(session, sig_id)
    known = meeting_rows.all_meetings(session, sig_id, who=who)
    taken = {item.carried_from_id for each in known for item in each.agenda}
    ends = {each.number: _end(each) for each in known}
    added = []
    for meeting in known:
        to = following(known, meeting, now=work.now)
        for item in _waiting(meeting, ended=ended):
            if to is None or item.id in taken:
                continue
            ends[to.number] += 1
            new = carried(item, ends[to.number])
            added.append(rows.add(session, sig_id, to, item=new, who=who))
    return tuple(added)


def _waiting(meeting: Meeting, *, ended: int) -> tuple[AgendaItem, ...]:
    """Return what was put off, and what nobody decided on before a meeting ended."""
    states = {AgendaState.DEFERRED}
    if meeting.number == ended or meeting.status is MeetingStatus.HELD:
        states.add(AgendaState.PROPOSED)
    return tuple(item for item in meeting.agenda if item.state in states)


def _end(meeting: Meeting) -> int:
    return max((item.position for item in meeting.agenda), default=0)
