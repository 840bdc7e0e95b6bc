"""App Home: what each person is shown, what it remembers, and when it is shown anew."""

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

# Many changes within this time show one person their Home anew once.
AT_MOST_EVERY = timedelta(seconds=3)
# Days pass, meetings begin, transactions commit out of order: looked at anew.
AT_LEAST_EVERY = timedelta(hours=1)
# Whoever has not opened it for so long sees it made anew when they do.
OPENED_WITHIN = timedelta(days=30)


def note_opened(db: Database, clock: Clock, *, origin: Origin) -> None:
    """Note that somebody looks at their Home: from now on it is kept up to date.

    It begins short, and is due until it was shown. Nothing is kept of somebody who is
    in no group.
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
    """Let Home show another group of theirs; say whether they are in it."""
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
    """Turn to another page of a list on somebody's Home; say whether they have one."""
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
    """Return the place in each list of somebody's Home, in this one another."""
    tab = rows.find(session, person_id)
    places = {**(tab.places if tab else {}), part: offset}
    return {each.value: at for each, at in places.items()}


def note_shown(
    db: Database, clock: Clock, *, screen: Screen, shown_hash: str | None, mark: str
) -> None:
    """Note what Slack shows somebody now; ``mark`` is the fingerprint of it.

    Where they chose another group meanwhile, that choice holds and is still to be
    shown. The Home of somebody who is in no group yet is not kept.
    """
    if screen.tab is None:
        return
    now, person_id = clock(), screen.tab.person_id
    noted: dict[str, Any] = {
        "seen_event": screen.event,
        "shown_hash": shown_hash,
        "fingerprint": mark,
    }
    with db.begin() as session:
        known = rows.lock(session, person_id)
        if known is not None and known.sig_id != screen.tab.sig_id:
            noted["read_at"] = None
        else:
            noted["read_at"] = now
            noted["sig_id"] = screen.sig.id if screen.sig else None
        rows.keep(session, person_id, now, **noted)


def note_unchanged(db: Database, clock: Clock, *, screens: Collection[Screen]) -> None:
    """Note that these show what is true: what happened was about others."""
    found = [(each.tab, each.event) for each in screens if each.tab is not None]
    if not found:
        return
    now = clock()
    with db.begin() as session:
        for tab, event in found:
            rows.keep(session, tab.person_id, now, read_at=now, seen_event=event)


def due(db: Database, clock: Clock) -> tuple[Origin, ...]:
    """Return whose Home is stale, longest unread first.

    Nobody has to say that a Home is stale: every change leaves an event in the audit
    trail, in its own transaction. A Home knows the last event it was read after, so a
    later one of its group makes it stale, whichever process made the change and
    whatever died since.

    One that was read a moment ago waits: many changes are one.
    """
    now = clock()
    with db.read() as session:
        if not (known := rows.tabs(session, now - OPENED_WITHIN)):
            return ()
        events = rows.last_events(session, min(tab.seen_event for tab, _, _ in known))
    return tuple(
        Origin(team_id=team_id, user_id=user_id)
        for tab, team_id, user_id in known
        if _is_due(tab, events, now)
    )


def where(db: Database, origin: Origin) -> tuple[Sig, ...]:
    """Return the group of the channel, else those that somebody belongs to."""
    with db.read() as session:
        return groups_at(session, origin)


def groups_in(db: Database, team_id: str) -> tuple[Sig, ...]:
    """Return the groups of a workspace that have a channel."""
    with db.read() as session:
        return tuple(e for e in sig_rows.of_team(session, team_id) if e.channel_id)


def is_first(db: Database, clock: Clock, *, key: str) -> bool:
    """Whether a message was not answered yet; Slack delivers some more than once."""
    with db.begin() as session:
        return trail.first_time(session, f"said:{key}", clock())


def _is_due(tab: Tab, events: Mapping[int, int], now: datetime) -> bool:
    if tab.read_at is None:
        return True
    # For somebody in no group an event anywhere can matter.
    theirs = events.values() if tab.sig_id is None else [events.get(tab.sig_id, 0)]
    is_stale = any(last > tab.seen_event for last in theirs)
    return now - tab.read_at >= (AT_MOST_EVERY if is_stale else AT_LEAST_EVERY)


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
    leads = work.may(Permission.MANAGE_MEMBERS)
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
        holes=_holes(work) if leads else None,
        inbox=inbox.for_caller(work),
        first_steps=first_steps.of_group(work) if leads else FirstSteps(),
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
    found = rounds.for_cluster(work, cluster_id)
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
