"""Reads what is on somebody's Home, in as many queries for many things as for few."""

from dataclasses import replace

from bot.domain import privacy
from bot.domain.clock import Clock
from bot.domain.errors import NotAllowedError
from bot.domain.home import (
    SIZES,
    Holes,
    Home,
    Next,
    Page,
    Part,
    Places,
    Screen,
    start_of,
)
from bot.domain.members import is_asked_for_cluster
from bot.domain.permissions import Permission
from bot.domain.recommendations.rounds import Proposed
from bot.services import calls, rsvps
from bot.services.callers import groups_of
from bot.services.members import Caller, Origin, require_access
from bot.services.recommendations import rounds
from bot.services.work import Asked, reads
from storage import actions as action_rows
from storage import home as rows
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage import rsvps as rsvp_rows
from storage import status as status_rows
from storage.database import Database
from storage.home import Whose
from storage.mapping import record_of


def screen(db: Database, clock: Clock, *, origin: Origin) -> Screen:
    """Return what somebody sees on Home: of the group they chose, else of the first.

    Everything is from one moment; what happens later is an event after its last one.
    """
    with db.read() as session:
        event, groups = rows.last_event(session), groups_of(session, origin)
        person = member_rows.find_person(session, origin.home_team_id, origin.user_id)
        tab = rows.find(session, person.id) if person else None
        if person is None or not groups:
            return Screen(groups=groups, tab=tab, event=event)
        sig = next((e for e in groups if tab and e.id == tab.sig_id), groups[0])
        found = Screen(groups=groups, sig=sig, tab=tab, event=event)
        actor = member_rows.actor(session, sig.id, person.id)
        if not privacy.has_seen(person.notice_version):
            place = member_rows.place(session, sig.id, person.id)
            return replace(found, asks_cluster=is_asked_for_cluster(place))
        if actor is None:
            return found
        caller = Caller(sig=sig, person=person, actor=actor)
        try:
            require_access(clock, caller)
        except NotAllowedError as error:
            return replace(found, refused=str(error))
        work = Asked.by(caller, session, clock())
        return replace(found, home=_read(work, tab.places if tab else {}))


@reads(None)
def read(work: Asked, *, places: Places) -> Home:
    """Return the caller's own things of their group, a page of each list."""
    return _read(work, places)


def _read(work: Asked, places: Places) -> Home:
    session, sig_id, actor = work.session, work.sig.id, work.caller.actor
    whose = record_of(Whose, actor, places=places)
    votes = work.may(Permission.ANSWER_POLL) and actor.cluster_id is not None
    return Home(
        sig=work.sig,
        as_of=work.now,
        today=work.today,
        next=_next(work),
        actions=rows.actions(session, whose, work.today),
        practices=rows.practices(session, whose),
        reviews=rows.reviews(session, whose),
        polls=rows.polls(session, whose, work.now) if votes else Page(part=Part.POLLS),
        rounds=_rounds(work, places),
        sections=rows.sections(session, whose),
        edition=status_rows.last_edition(session, sig_id),
        calls=calls.running(work, actor),
        holes=_holes(work) if work.may(Permission.MANAGE_MEMBERS) else None,
        has_finished=action_rows.has_finished(session, sig_id, actor.person_id),
        may_submit=work.may(Permission.SUBMIT_PRACTICE),
        may_record=work.may(Permission.RECORD_ACTION),
        is_unfolded=bool(places.get(Part.REST)),
    )


def _rounds(work: Asked, places: Places) -> Page[Proposed]:
    """Return what the caller's cluster is asked and has not answered."""
    part, cluster_id = Part.ROUNDS, work.caller.actor.cluster_id
    if not work.may(Permission.VOTE) or cluster_id is None:
        return Page(part=part)
    found = rounds.for_cluster(work.session, work.sig, cluster_id, now=work.now)
    start = start_of(part, places.get(part, 0), len(found))
    items = found[start : start + SIZES[part]]
    return Page(part=part, total=len(found), offset=start, items=items)


def _next(work: Asked) -> Next | None:
    session, sig_id = work.session, work.sig.id
    numbers = rows.coming(session, sig_id, work.now)
    invited = [each for each in numbers if work.caller.actor.may_attend(each)]
    meeting = meeting_rows.find(session, sig_id, invited[0]) if invited else None
    if meeting is None:
        return None
    own = rsvp_rows.of_person(session, meeting.id, work.caller.person.id)
    return Next(
        meeting=meeting,
        forecast=rsvps.forecast_of(session, work.sig, meeting),
        own=own.answer if own else None,
        own_represented_by=own.represented_by if own else "",
    )


def _holes(work: Asked) -> Holes:
    group = work.session, work.sig.id
    delivery = status_rows.delivery(*group, work.now)
    return Holes(
        without_owner=tuple(sorted(action_rows.unowned(*group))),
        without_minutes=rows.without_minutes(*group, work.now),
        failed=delivery.failed,
        missed=delivery.missed,
        proposals=status_rows.open_proposals(*group),
    )
