"""Shows action items: one with all it comes from, those of a thing, and lists."""

from collections.abc import Callable, Mapping
from types import MappingProxyType

from sqlmodel import Session

from bot.domain.actions import ActionItem, Shown
from bot.domain.actions.listing import (
    Filter,
    Listing,
    Which,
    ordered,
    read_filter,
    stands_in,
)
from bot.domain.actions.telling import Around, Story
from bot.domain.decisions import Recorded
from bot.domain.errors import NotFoundError
from bot.domain.meetings import Meeting
from bot.domain.permissions import Permission, Role
from bot.domain.practices import Practice
from bot.domain.references import Kind, label
from bot.services.actions import common
from bot.services.actions.assigning import cluster_named
from bot.services.practices.reading import may_read
from bot.services.work import Asked, reads
from storage import actions as rows
from storage import decisions as decision_rows
from storage import meetings as meeting_rows
from storage import practices as practice_rows
from storage import whitepaper as paper_rows
from storage.directory import directory


@reads(Permission.READ_ACTIONS)
def show(work: Asked, *, named: str | int) -> Story:
    """Return an action item with the chain that leads to it."""
    return story(work, common.asked(work, named))


@reads(Permission.WORK_ACTION)
def to_change(work: Asked, *, number: int) -> Story:
    """Return an action item that a form is to be about."""
    action = common.asked(work, number)
    common.require_work(work, common.one(work.session, work.sig.id, action))
    return story(work, action)


def story(work: Asked, action: ActionItem) -> Story:
    """Return the chain of an action item, as far as the caller may see it."""
    session, sig_id = work.session, work.sig.id
    found = common.one(session, sig_id, action)
    decision = _decision(work, action)
    number = action.meeting or (decision.meeting if decision else None)
    meeting = _meeting(work, number)
    points = meeting.agenda if meeting else ()
    said_by, _ = directory(session, sig_id).find(action.said_by)
    return Story(
        shown=found,
        today=work.today,
        may_work=common.may_work(work, found),
        meeting=meeting,
        point=next((each for each in points if each.id == action.agenda_item), None),
        decision=decision,
        practice=_practice(work, action),
        section=_section(session, sig_id, action),
        said_by_user_id=common.accounts(session, sig_id).get(said_by or 0),
    )


@reads(Permission.READ_ACTIONS)
def around(work: Asked, *, kind: Kind, number: int) -> Around:
    """Return what was decided and is to be done because of a meeting, and so on.

    For a decision and a practice the action items that belong to them; for a meeting
    also its decisions, and what is to be done by them. Externals see what is theirs.
    """
    decisions, points = tuple[Recorded, ...](), dict[int, str]()
    if kind is Kind.MEETING:
        meeting = _meeting(work, number)
        points = {each.id: each.title for each in meeting.agenda} if meeting else {}
        decisions = _decided_in(work, number)
    wanted = {(kind, number)} | {
        (Kind.DECISION, each.decision.number) for each in decisions
    }
    return _around(
        work, lambda each: bool(wanted & _links(each)), decisions, points=points
    )


@reads(Permission.READ_ACTIONS)
def around_section(work: Asked, *, key: str) -> Around:
    """Return what is to be done for a section of the paper."""
    return _around(work, lambda each: each.section == key)


def _around(
    work: Asked,
    belongs: Callable[[ActionItem], bool],
    decisions: tuple[Recorded, ...] = (),
    *,
    points: Mapping[int, str] = MappingProxyType({}),
) -> Around:
    known = rows.all_actions(work.session, work.sig.id)
    mine = [each for each in known if belongs(each)]
    found = common.shown(work.session, work.sig.id, mine)
    if work.caller.actor.role is Role.EXTERNAL:
        found = tuple(each for each in found if common.is_theirs(each, work.caller))
    return Around(actions=found, decisions=decisions, today=work.today, points=points)


def _links(action: ActionItem) -> set[tuple[Kind, int | None]]:
    return {
        (Kind.MEETING, action.meeting),
        (Kind.DECISION, action.decision),
        (Kind.PRACTICE, action.practice),
    }


def _decided_in(work: Asked, number: int) -> tuple[Recorded, ...]:
    meeting = meeting_rows.find(work.session, work.sig.id, number)
    if meeting is None or not work.may(Permission.READ_DECISIONS):
        return ()
    return decision_rows.of_meeting(work.session, meeting.id)


def _decision(work: Asked, action: ActionItem) -> Recorded | None:
    if action.decision is None or not work.may(Permission.READ_DECISIONS):
        return None
    try:
        return decision_rows.find(work.session, work.sig.id, action.decision)
    except NotFoundError:
        return None


def _practice(work: Asked, action: ActionItem) -> Practice | None:
    if action.practice is None:
        return None
    found = practice_rows.get(work.session, work.sig.id, action.practice)
    return found if may_read(work.clock, work.caller, found) else None


def _meeting(work: Asked, number: int | None) -> Meeting | None:
    if number is None or not work.caller.actor.may_attend(number):
        return None
    return meeting_rows.find(work.session, work.sig.id, number)


def _section(session: Session, sig_id: int, action: ActionItem) -> str:
    if action.section is None:
        return ""
    paper = paper_rows.paper(session, sig_id)
    titles = {each.key: each.title for each in paper.sections} if paper else {}
    return titles.get(action.section, action.section)


@reads(Permission.READ_ACTIONS)
def mine(work: Asked) -> Listing:
    """Return the caller's open action items, and those of their cluster."""
    return _listed(work, Filter(which=Which.OPEN, is_mine=True))


@reads(Permission.READ_ACTIONS)
def typed(work: Asked, *, text: str) -> Listing:
    """Return the list that somebody typed the filter of; externals see their own."""
    return _listed(work, read_filter(text))


@reads(Permission.READ_ACTIONS)
def listed(work: Asked, *, chosen: Filter) -> Listing:
    """Return the action items of a list."""
    return _listed(work, chosen)


@reads(Permission.READ_ACTIONS)
def export(work: Asked, *, text: str = "") -> Listing:
    """Return what a file of action items holds: all of them, or those of a filter."""
    return _listed(work, read_filter(text or Which.ALL.value))


def _listed(work: Asked, chosen: Filter) -> Listing:
    """Return the action items of a list, those first that wait the longest."""
    session, sig_id, day = work.session, work.sig.id, work.today
    who = directory(session, sig_id)
    known = rows.all_actions(session, sig_id, who=who)
    wanted = [each for each in known if stands_in(each, chosen, today=day)]
    found = common.shown(session, sig_id, wanted, who=who)
    key = cluster_named(work, chosen.cluster) if chosen.cluster else ""
    if not found:
        _require_meeting(session, sig_id, chosen.meeting)
    if chosen.is_mine or work.caller.actor.role is Role.EXTERNAL:
        found = tuple(each for each in found if common.is_theirs(each, work.caller))
    if key:
        found = tuple(each for each in found if _has(each, key))
    return Listing(
        found=ordered(found, today=day),
        chosen=chosen,
        today=day,
        sig_id=sig_id,
        cluster=who.names.get(key, ""),
    )


def _require_meeting(session: Session, sig_id: int, number: int | None) -> None:
    if number is not None and meeting_rows.find(session, sig_id, number) is None:
        name = label(Kind.MEETING, number)
        raise NotFoundError(f"There is no meeting {name}. See /meeting list.")


def _has(found: Shown, key: str) -> bool:
    return key in {found.action.owner, *found.action.co_owners}
