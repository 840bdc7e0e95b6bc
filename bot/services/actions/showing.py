"""Queries for action items: details, related actions, lists and alerts to the chair."""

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
    """Return an action item with its linked records."""
    return story(work, common.asked(work, named))


@reads(Permission.WORK_ACTION)
def to_change(work: Asked, *, number: int) -> Story:
    """Return an action item that the caller may edit, for a modal."""
    return story(work, common.workable(work, number))


def story(work: Asked, found: Shown) -> Story:
    """Return an action item with the linked records that the caller may see."""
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
    """Return the decisions and actions linked to a meeting, decision or practice.

    A meeting includes its decisions and their actions. Guests only see their own
    actions.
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
    """Return the actions linked to a white paper section."""
    actions = _seen(work, lambda each: each.section == key)
    return Around(actions=actions, decisions=(), today=work.today)


@reads(Permission.READ_ACTIONS)
def listed(work: Asked, *, chosen: Filter) -> Listing:
    """Return the action items that match a filter. Guests only see their own."""
    listing = _listed(work, chosen)
    if chosen.is_mine or chosen.cluster:
        return listing
    return replace(listing, found=common.with_copies(work, listing.found))


@reads(Permission.READ_ACTIONS)
def export(work: Asked, *, text: str = "") -> Listing:
    """Return the action items to export: all, or those that match a filter."""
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
    """Return the matching action items, earliest due date first."""
    sig_id, day = work.sig.id, work.today
    actions = _seen(work, lambda each: stands_in(each, chosen, today=day))
    key = common.cluster_named(work, chosen.cluster) if chosen.cluster else ""
    number = None if actions else chosen.meeting
    if number is not None and meeting_rows.find(work.session, sig_id, number) is None:
        name = label(Kind.MEETING, number)
        raise NotFoundError(
            f"There's no meeting {name}. Use /meeting list to see them all."
        )
    if chosen.is_mine:
        actions = [each for each in actions if common.is_theirs(work, each)]
    if key:
        actions = [e for e in actions if key in {e.action.owner, *e.action.co_owners}]
    return Listing(
        found=tuple(sorted(actions, key=lambda each: each.action.place)),
        chosen=chosen,
        today=day,
        sig_id=sig_id,
        cluster=work.directory().names.get(key, "") if key else "",
    )


def _practice(work: Asked, action: ActionItem) -> Practice | None:
    if action.practice is None:
        return None
    practice = practice_rows.get(work.session, work.sig.id, action.practice)
    return practice if may_read(work.clock, work.caller, practice) else None


@told
def for_message(work: Work, meeting: Meeting, _: Message) -> Raised | None:
    """Return the open actions that a meeting carried over for the second time."""
    ids = rows.carry_rows(work.session, meeting.id)
    again = common.those(work, lambda it: it.id in ids and it.carried == RAISED_AFTER)
    if still_open := [each for each in again if each.action.is_open]:
        return Raised(
            meeting=meeting.ref,
            actions=common.with_copies(work, still_open),
            today=work.today,
        )
    return None


@tells
def to_assign_for_message(work: Work, _: Message) -> Raised | None:
    """Return the open action items that need a new owner."""
    inactive = {each.person.id for each in work.roster() if not each.is_active}
    unowned = tuple(
        each
        for each in common.those(work, lambda each: each.is_open)
        if not each.owner
        or (each.owner_user_id is None and inactive.intersection(each.people[:1]))
    )
    return Raised(actions=unowned, today=work.today) if unowned else None
