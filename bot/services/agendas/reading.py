"""Reads an agenda with everything that stands on it, stored or not."""

from sqlmodel import Session

from bot.domain.agendas import Situation, openings, suggestion, timing
from bot.domain.agendas.openings import Agenda, Presenter
from bot.domain.agendas.points import is_open
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.outbox import Message
from bot.domain.permissions import Permission
from bot.domain.practices.listing import waiting
from bot.services.agendas.carrying import reading_out
from bot.services.meetings.common import asked, told
from bot.services.work import Asked, Work, reads
from storage import actions as action_rows
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage import networks as network_rows
from storage import practices as practice_rows
from storage.database import Database
from storage.directory import directory
from storage.practices import outlines


@reads(Permission.READ_MEETINGS)
def shown(work: Asked, *, text: str) -> Agenda:
    """Return the agenda of the meeting that the text names, else of the next one."""
    return seen(work, asked(work, text))


def seen(work: Asked, meeting: Meeting) -> Agenda:
    """Return a meeting's agenda with what the caller may see of it, and do about it."""
    own = work.caller.person.id
    return _agenda(
        work,
        meeting,
        is_full=work.may(Permission.READ_GROUP),
        own=frozenset(each.id for each in meeting.agenda if each.proposed_by == own),
        may_order=work.may(Permission.ORDER_AGENDA),
    )


@told
def for_message(work: Work, meeting: Meeting, _: Message) -> Agenda | None:
    """Return the agenda of the meeting that a message is about, as the channel sees it.

    None: the meeting is cancelled, or over.
    """
    return _agenda(work, meeting) if is_open(meeting, now=work.now) else None


def proposal_of(db: Database, message: Message) -> Agenda | None:
    """Return the agenda on which a message says that something is proposed.

    None: the chair has said their word to everything, or the meeting is over.
    """
    found = for_message(db, message)
    return found if found and found.proposed else None


def _agenda(
    work: Work,
    meeting: Meeting,
    *,
    is_full: bool = True,
    own: frozenset[int] = frozenset(),
    may_order: bool = False,
) -> Agenda:
    situation = _situation(work, meeting)
    opened = openings(meeting, situation)
    return Agenda(
        meeting=meeting,
        timing=timing(meeting, opened),
        openings=opened,
        suggestion=suggestion(meeting, situation) if is_full else None,
        presenters=_presenters(work.session, work.sig.id),
        own=own,
        is_open=is_open(meeting, now=work.now),
        is_running=meeting.status is MeetingStatus.IN_PROGRESS,
        is_full=is_full,
        may_order=may_order,
    )


def _situation(work: Work, meeting: Meeting) -> Situation:
    session, sig_id = work.session, work.sig.id
    who = directory(session, sig_id)
    known = practice_rows.numbered(session, sig_id)
    actions = action_rows.all_actions(session, sig_id, who=who)
    return Situation(
        meetings=meeting_rows.all_meetings(session, sig_id, who=who),
        actions=actions,
        done=reading_out(work, actions, meeting),
        networks=network_rows.networks(session, sig_id),
        practice=next(iter(waiting(known, outlines.presented(session, sig_id))), None),
        today=work.today,
    )


def _presenters(session: Session, sig_id: int) -> dict[str, Presenter]:
    who = directory(session, sig_id)
    accounts = {
        each.person.id: each.person.user_id
        for each in member_rows.roster(session, sig_id)
    }
    people = {
        key: Presenter(name=who.names[key], user_id=accounts.get(person_id))
        for person_id, key in who.people.items()
    }
    clusters = {key: Presenter(name=who.names[key]) for key in who.clusters.values()}
    return clusters | people
