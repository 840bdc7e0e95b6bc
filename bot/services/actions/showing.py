"""Shows action items: one in full, those of a thing, lists, what the chair hears."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.domain.actions import NUMBERED, ActionItem, Shown
from bot.domain.actions.listing import (
    RAISED_AFTER,
    Filter,
    Listing,
    Raised,
    Which,
    read_filter,
    stands_in,
)
from bot.domain.actions.states import Around, Story
from bot.domain.decisions import Recorded
from bot.domain.errors import NotFoundError
from bot.domain.meetings import Meeting
from bot.domain.outbox import Message
from bot.domain.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.references import Kind, label
from bot.services.actions import common
from bot.services.meetings import told
from bot.services.practices.reading import may_read
from bot.services.work import Asked, Work, reads, tells
from storage import actions as rows
from storage import decisions as decision_rows
from storage import meetings as meeting_rows
from storage import practices as practice_rows
from storage import whitepaper as paper_rows


@reads(Permission.READ_ACTIONS)
def show(work: Asked, *, named: str | int) -> Story:
    """Return an action item with the chain that leads to it."""
    return story(work, common.asked(work, named))


@reads(Permission.WORK_ACTION)
def to_change(work: Asked, *, number: int) -> Story:
    """Return an action item that a form is to be about."""
    return story(work, common.workable(work, number))


def story(work: Asked, found: Shown) -> Story:
    """Return the chain of an action item, as far as the caller may see it."""
    session, sig_id, action = work.session, work.sig.id, found.action
    decision = _decision(work, action)
    meeting = _meeting(work, action.meeting or (decision.meeting if decision else None))
    points = meeting.agenda if meeting else ()
    paper = paper_rows.paper(session, sig_id) if action.section else None
    titles = {each.key: each.title for each in paper.sections} if paper else {}
    said_by, _ = work.directory().find(action.said_by)
    return Story(
        shown=found,
        today=work.today,
        may_work=common.may_work(work, found),
        meeting=meeting,
        point=next((each for each in points if each.id == action.agenda_item), None),
        decision=decision,
        practice=_practice(work, action),
        section=titles.get(action.section, action.section) if action.section else "",
        said_by_user_id=common.accounts(session, sig_id).get(said_by or 0),
    )


@reads(Permission.READ_ACTIONS)
def around(work: Asked, *, kind: Kind, number: int) -> Around:
    """Return what was decided and is to be done because of a meeting, and so on.

    For a decision and a practice the action items that belong to them; for a meeting
    also its decisions, and what is to be done by them. Externals see what is theirs.
    """
    meeting = _meeting(work, number) if kind is Kind.MEETING else None
    decisions = tuple[Recorded, ...]()
    if meeting and work.may(Permission.READ_DECISIONS):
        decisions = decision_rows.of_meeting(work.session, meeting.id)
    decided = {each.decision.number for each in decisions}
    fields = [name for name, of in NUMBERED.items() if of is kind]

    def belongs(action: ActionItem) -> bool:
        is_own = any(getattr(action, name) == number for name in fields)
        return is_own or action.decision in decided

    return Around(
        actions=common.with_copies(work, _seen(work, belongs)),
        decisions=decisions,
        today=work.today,
        points={each.id: each.title for each in meeting.agenda} if meeting else {},
    )


@reads(Permission.READ_ACTIONS)
def around_section(work: Asked, *, key: str) -> Around:
    """Return what is to be done for a section of the paper."""
    found = _seen(work, lambda each: each.section == key)
    return Around(actions=found, decisions=(), today=work.today)


@reads(Permission.READ_ACTIONS)
def listed(work: Asked, *, chosen: Filter) -> Listing:
    """Return the action items of a list; externals see their own."""
    found = _listed(work, chosen)
    if chosen.is_mine or chosen.cluster:
        return found
    return replace(found, found=common.with_copies(work, found.found))


@reads(Permission.READ_ACTIONS)
def export(work: Asked, *, text: str = "") -> Listing:
    """Return what a file of action items holds: all of them, or those of a filter."""
    return _listed(work, read_filter(text or Which.ALL.value))


def _decision(work: Asked, action: ActionItem) -> Recorded | None:
    if action.decision is None or not work.may(Permission.READ_DECISIONS):
        return None
    try:
        return decision_rows.find(work.session, work.sig.id, action.decision)
    except NotFoundError:
        return None


def _meeting(work: Asked, number: int | None) -> Meeting | None:
    if number is None or not work.caller.actor.may_attend(number):
        return None
    return meeting_rows.find(work.session, work.sig.id, number)


def _seen(work: Asked, which: Callable[[ActionItem], bool]) -> Sequence[Shown]:
    return tuple(e for e in common.those(work, which) if common.is_seen(work, e))


def _listed(work: Asked, chosen: Filter) -> Listing:
    """Return the action items of a list, those first that wait the longest."""
    sig_id, day = work.sig.id, work.today
    found = _seen(work, lambda each: stands_in(each, chosen, today=day))
    key = common.cluster_named(work, chosen.cluster) if chosen.cluster else ""
    number = None if found else chosen.meeting
    if number is not None and meeting_rows.find(work.session, sig_id, number) is None:
        name = label(Kind.MEETING, number)
        raise NotFoundError(f"There is no meeting {name}. See /meeting list.")
    if chosen.is_mine:
        found = [each for each in found if common.is_theirs(work, each)]
    if key:
        found = [e for e in found if key in {e.action.owner, *e.action.co_owners}]
    return Listing(
        found=tuple(sorted(found, key=lambda each: each.action.place)),
        chosen=chosen,
        today=day,
        sig_id=sig_id,
        cluster=work.directory().names.get(key, "") if key else "",
    )


def _practice(work: Asked, action: ActionItem) -> Practice | None:
    if action.practice is None:
        return None
    found = practice_rows.get(work.session, work.sig.id, action.practice)
    return found if may_read(work.clock, work.caller, found) else None


@told
def for_message(work: Work, meeting: Meeting, _: Message) -> Raised | None:
    """Return what a meeting left open for the second time and is open still."""
    ids = rows.carry_rows(work.session, meeting.id)
    again = common.those(work, lambda it: it.id in ids and it.carried == RAISED_AFTER)
    if found := [each for each in again if each.action.is_open]:
        return Raised(
            meeting=meeting.ref,
            actions=common.with_copies(work, found),
            today=work.today,
        )
    return None


@tells
def to_assign_for_message(work: Work, _: Message) -> Raised | None:
    """Return the open action items that somebody has to find an owner for."""
    gone = {each.person.id for each in work.roster() if not each.is_active}
    found = tuple(
        each
        for each in common.those(work, lambda each: each.is_open)
        if not each.owner
        or (each.owner_user_id is None and gone.intersection(each.people[:1]))
    )
    return Raised(actions=found, today=work.today) if found else None
