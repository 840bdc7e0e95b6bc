"""App Home: each user's view, its stored state, and when it needs republishing."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlmodel import Session

from bot.domain import privacy
from bot.domain.clock import Clock
from bot.domain.errors import NotAllowedError
from bot.domain.home import (
    SIZES,
    FirstSteps,
    Holes,
    Home,
    Next,
    Page,
    Part,
    Places,
    Screen,
    Tab,
    start_of,
)
from bot.domain.members import is_asked_for_cluster
from bot.domain.permissions import Permission
from bot.domain.recommendations.rounds import Proposed
from bot.domain.sigs import Sig
from bot.services import calls, first_steps, inbox, rsvps
from bot.services.callers import groups_at, groups_of
from bot.services.members import Caller, Origin, require_access
from bot.services.recommendations import rounds
from bot.services.work import Asked, reads
from storage import actions as action_rows
from storage import home as rows
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage import rsvps as rsvp_rows
from storage import sigs as sig_rows
from storage import status as status_rows
from storage import trail
from storage.database import Database
from storage.home import Whose
from storage.mapping import record_of

# Changes within this interval cause only one republish.
AT_MOST_EVERY = timedelta(seconds=3)
# Catches what leaves no event: days passing, meetings starting, late commits.
AT_LEAST_EVERY = timedelta(hours=1)
# Older tabs are not kept up to date; they are republished when next opened.
OPENED_WITHIN = timedelta(days=30)


def note_opened(db: Database, clock: Clock, *, origin: Origin) -> None:
    """Record that a user opened Home, so that it is kept up to date from now on.

    The tab starts collapsed and stays due until it is published. Nothing is stored for
    someone who is in no group.
    """
    now = clock()
    with db.begin() as session:
        person = member_rows.find_person(session, origin.home_team_id, origin.user_id)
        if person is not None:
            places = _places(session, person.id, Part.REST, 0)
            rows.keep(
                session, person.id, now, places=places, opened_at=now, read_at=None
            )


def choose(db: Database, clock: Clock, *, origin: Origin, sig_id: int) -> bool:
    """Switch Home to another group; return False if the user is not in it."""
    now = clock()
    with db.begin() as session:
        person = member_rows.find_person(session, origin.home_team_id, origin.user_id)
        if person is None or sig_id not in member_rows.groups_of(session, person.id):
            return False
        rows.keep(session, person.id, now, sig_id=sig_id, places={})
    return True


def turn(
    db: Database, clock: Clock, *, origin: Origin, part: Part, offset: int
) -> bool:
    """Turn to another page of a list on Home; return False for an unknown user."""
    now = clock()
    with db.begin() as session:
        person = member_rows.find_person(session, origin.home_team_id, origin.user_id)
        if person is None:
            return False
        places = _places(session, person.id, part, offset)
        rows.keep(session, person.id, now, places=places)
    return True


def _places(
    session: Session, person_id: int, part: Part, offset: int
) -> dict[str, int]:
    """Return the user's page offsets, with that of ``part`` replaced."""
    tab = rows.find(session, person_id)
    places = {**(tab.places if tab else {}), part: offset}
    return {each.value: at for each, at in places.items()}


def note_shown(
    db: Database, clock: Clock, *, screen: Screen, shown_hash: str | None, mark: str
) -> None:
    """Record the view that was published; ``mark`` is its fingerprint.

    If the user has switched groups meanwhile, their choice is kept and the tab stays
    due. Nothing is stored for someone who is in no group yet.
    """
    if screen.tab is None:
        return
    now, person_id = clock(), screen.tab.person_id
    values: dict[str, Any] = {
        "seen_event": screen.event,
        "shown_hash": shown_hash,
        "fingerprint": mark,
    }
    with db.begin() as session:
        stored = rows.lock(session, person_id)
        if stored is not None and stored.sig_id != screen.tab.sig_id:
            values["read_at"] = None
        else:
            values["read_at"] = now
            values["sig_id"] = screen.sig.id if screen.sig else None
        rows.keep(session, person_id, now, **values)


def note_unchanged(db: Database, clock: Clock, *, screens: Collection[Screen]) -> None:
    """Record that these tabs are current: the new events did not affect them."""
    tabs = [(each.tab, each.event) for each in screens if each.tab is not None]
    if not tabs:
        return
    now = clock()
    with db.begin() as session:
        for tab, event in tabs:
            rows.keep(session, tab.person_id, now, read_at=now, seen_event=event)


def due(db: Database, clock: Clock) -> tuple[Origin, ...]:
    """Return the users whose Home is stale, least recently refreshed first.

    Every change writes an audit log event in its own transaction, and each tab stores
    the last event that it reflects. A later event in its group makes it stale,
    whichever process made the change and even after a crash. A tab that was just
    refreshed waits, so that a burst of changes causes one update.
    """
    now = clock()
    with db.read() as session:
        if not (tabs := rows.tabs(session, now - OPENED_WITHIN)):
            return ()
        events = rows.last_events(session, min(tab.seen_event for tab, _, _ in tabs))
    return tuple(
        Origin(team_id=team_id, user_id=user_id)
        for tab, team_id, user_id in tabs
        if _is_due(tab, events, now)
    )


def where(db: Database, origin: Origin) -> tuple[Sig, ...]:
    """Return the channel's group, or else the groups that the user belongs to."""
    with db.read() as session:
        return groups_at(session, origin)


def groups_in(db: Database, team_id: str) -> tuple[Sig, ...]:
    """Return the workspace's groups that have a channel."""
    with db.read() as session:
        return tuple(e for e in sig_rows.of_team(session, team_id) if e.channel_id)


def is_first(db: Database, clock: Clock, *, key: str) -> bool:
    """Claim a message for answering; return False if Slack delivered it before."""
    with db.begin() as session:
        return trail.first_time(session, f"said:{key}", clock())


def _is_due(tab: Tab, events: Mapping[int, int], now: datetime) -> bool:
    if tab.read_at is None:
        return True
    # For a user who is in no group, an event in any group can matter.
    last_events = events.values() if tab.sig_id is None else [events.get(tab.sig_id, 0)]
    is_stale = any(last > tab.seen_event for last in last_events)
    return now - tab.read_at >= (AT_MOST_EVERY if is_stale else AT_LEAST_EVERY)


def screen(db: Database, clock: Clock, *, origin: Origin) -> Screen:
    """Return the user's Home for the group that they chose, or else their first.

    Everything is read from one snapshot; any later change has a later event.
    """
    with db.read() as session:
        event, groups = rows.last_event(session), groups_of(session, origin)
        person = member_rows.find_person(session, origin.home_team_id, origin.user_id)
        tab = rows.find(session, person.id) if person else None
        if person is None or not groups:
            return Screen(groups=groups, tab=tab, event=event)
        sig = next((e for e in groups if tab and e.id == tab.sig_id), groups[0])
        empty = Screen(groups=groups, sig=sig, tab=tab, event=event)
        actor = member_rows.actor(session, sig.id, person.id)
        if not privacy.has_seen(person.notice_version):
            place = member_rows.place(session, sig.id, person.id)
            return replace(empty, asks_cluster=is_asked_for_cluster(place))
        if actor is None:
            return empty
        caller = Caller(sig=sig, person=person, actor=actor)
        try:
            require_access(clock, caller)
        except NotAllowedError as error:
            return replace(empty, refused=str(error))
        work = Asked.by(caller, session, clock())
        return replace(empty, home=_read(work, tab.places if tab else {}))


@reads(None)
def read(work: Asked, *, places: Places) -> Home:
    """Return the caller's Home, with one page of each list."""
    return _read(work, places)


def _read(work: Asked, places: Places) -> Home:
    session, sig_id, actor = work.session, work.sig.id, work.caller.actor
    owner = record_of(Whose, actor, places=places)
    may_vote = work.may(Permission.ANSWER_POLL) and actor.cluster_id is not None
    is_leader = work.may(Permission.MANAGE_MEMBERS)
    return Home(
        sig=work.sig,
        as_of=work.now,
        today=work.today,
        next=_next(work),
        actions=rows.actions(session, owner, work.today),
        practices=rows.practices(session, owner),
        reviews=rows.reviews(session, owner),
        polls=rows.polls(session, owner, work.now)
        if may_vote
        else Page(part=Part.POLLS),
        rounds=_rounds(work, places),
        sections=rows.sections(session, owner),
        edition=status_rows.last_edition(session, sig_id),
        calls=calls.running(work, actor),
        holes=_holes(work) if is_leader else None,
        inbox=inbox.for_caller(work),
        first_steps=first_steps.of_group(work) if is_leader else FirstSteps(),
        has_finished=action_rows.has_finished(session, sig_id, actor.person_id),
        may_submit=work.may(Permission.SUBMIT_PRACTICE),
        may_record=work.may(Permission.RECORD_ACTION),
        is_unfolded=bool(places.get(Part.REST)),
    )


def _rounds(work: Asked, places: Places) -> Page[Proposed]:
    """Return the recommendations that the caller's cluster has not responded to."""
    part, cluster_id = Part.ROUNDS, work.caller.actor.cluster_id
    if not work.may(Permission.VOTE) or cluster_id is None:
        return Page(part=part)
    pending = rounds.for_cluster(work, cluster_id)
    start = start_of(part, places.get(part, 0), len(pending))
    items = pending[start : start + SIZES[part]]
    return Page(part=part, total=len(pending), offset=start, items=items)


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
        forecast=rsvps.forecast_of(work, meeting),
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
    )
