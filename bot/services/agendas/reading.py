"""Reads an agenda with everything that stands on it, stored or not."""

from dataclasses import replace

from bot.domain import agendas as rules
from bot.domain.agendas.openings import (
    Agenda,
    Presenter,
    Situation,
    openings,
    suggestion,
    timing,
)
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
from storage.directory import Directory, directory
from storage.practices import outlines


@reads(Permission.READ_MEETINGS)
def shown(work: Asked, *, text: str) -> Agenda:
    """Return the agenda of the meeting that the text names, else of the next one."""
    return seen(work, asked(work, text))


def seen(work: Asked, meeting: Meeting) -> Agenda:
    """Return a meeting's agenda with what the caller may see of it, and do about it."""
    found, is_full = _agenda(work, meeting), work.may(Permission.READ_GROUP)
    own = (each.id for each in meeting.agenda if each.proposed_by == work.actor_id)
    return replace(
        found,
        suggestion=found.suggestion if is_full else None,
        own=frozenset(own),
        is_full=is_full,
        may_order=work.may(Permission.ORDER_AGENDA),
    )


@told
def for_message(work: Work, meeting: Meeting, _: Message) -> Agenda | None:
    """Return the agenda of the meeting that a message is about, as the channel sees it.

    None: the meeting is cancelled, or over.
    """
    return _agenda(work, meeting) if rules.is_open(meeting, now=work.now) else None


def proposal_of(db: Database, message: Message) -> Agenda | None:
    """Return the agenda on which a message says that something is proposed.

    None: the chair has said their word to everything, or the meeting is over.
    """
    found = for_message(db, message)
    return found if found and found.proposed else None


def presenters(work: Work, who: Directory) -> dict[str, Presenter]:
    """Return everybody who could present a point, by key."""
    members = member_rows.roster(work.session, work.sig.id)
    accounts = {who.people.get(each.person.id): each.person.user_id for each in members}
    return {
        key: Presenter(name=name, user_id=accounts.get(key))
        for key, name in who.names.items()
    }


def _agenda(work: Work, meeting: Meeting) -> Agenda:
    session, sig_id = work.session, work.sig.id
    who = directory(session, sig_id)
    known = practice_rows.numbered(session, sig_id)
    actions = action_rows.all_actions(session, sig_id, who=who)
    situation = Situation(
        meetings=meeting_rows.all_meetings(session, sig_id, who=who),
        actions=actions,
        done=reading_out(work, actions, meeting),
        networks=network_rows.networks(session, sig_id),
        practice=next(iter(waiting(known, outlines.presented(session, sig_id))), None),
        today=work.today,
    )
    opened = openings(meeting, situation)
    return Agenda(
        meeting=meeting,
        timing=timing(meeting, opened),
        openings=opened,
        suggestion=suggestion(meeting, situation),
        presenters=presenters(work, who),
        is_open=rules.is_open(meeting, now=work.now),
        is_running=meeting.status is MeetingStatus.IN_PROGRESS,
    )
