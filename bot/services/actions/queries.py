"""Queries for action items: details, related actions, lists and alerts to the chair."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.domain.actions import LINK_FIELDS, ActionItem, ActionView
from bot.domain.actions.keys import DueDatesToMoveKey
from bot.domain.actions.lists import (
    ESCALATE_AFTER,
    ActionFilter,
    ActionList,
    ActionStatusFilter,
    DueDatesToMove,
    EscalatedActions,
    matches,
    parse_filter,
)
from bot.domain.actions.overdue import ASKED_AFTER, is_escalated
from bot.domain.actions.reminders import ACTIVE, is_among
from bot.domain.actions.rules import ActionDetails, RelatedRecords
from bot.domain.common.errors import NotFoundError
from bot.domain.common.outbox import OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind
from bot.domain.meetings import Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.practices import Practice
from bot.services.actions import common as action_common
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    message_loader,
    query,
)
from bot.services.meetings.lookup import meeting_loader
from bot.services.practices.queries import may_read
from storage.actions import records as action_rows
from storage.common.conditions import Before
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.practices import records as practice_rows


@query(Permission.READ_ACTIONS)
def show(work: UserUnitOfWork, *, reference: str | int) -> ActionDetails:
    """Return an action item with its linked records."""
    return details(work, action_common.get_visible(work, reference))


@query(Permission.WORK_ACTION)
def editable(
    work: UserUnitOfWork, *, number: int, others: Sequence[int] = ()
) -> ActionDetails:
    """Return an action item that the caller may edit, and any others, for a modal."""
    views = [action_common.get_editable(work, each) for each in (number, *others)]
    return details(work, _as_one(views))


@query(Permission.READ_ACTIONS)
def show_copies(work: UserUnitOfWork, *, numbers: Sequence[int]) -> ActionDetails:
    """Return the copies that the caller may update, or else all, as one entry."""
    views = [action_common.get_visible(work, number) for number in numbers]
    own = [view for view in views if action_common.may_update(work, view)]
    return details(work, _as_one(own or views))


def _as_one(views: Sequence[ActionView]) -> ActionView:
    first = min(views, key=lambda view: view.action.sort_key)
    return replace(first, copies=tuple(views)) if len(views) > 1 else first


def details(work: UserUnitOfWork, view: ActionView) -> ActionDetails:
    """Return an action item with the linked records that the caller may see."""
    session = work.session
    sig_id = work.sig.id
    action = view.action
    decision = _decision(work, action)
    meeting = _meeting(work, action.meeting or (decision.meeting if decision else None))
    agenda = meeting.agenda if meeting else ()
    titles = action_rows.section_titles(session, sig_id) if action.section else {}
    said_by, _ = work.directory().find(action.said_by)
    return ActionDetails(
        view=view,
        today=work.today,
        may_update=action_common.may_update(work, view),
        meeting=meeting,
        agenda_item=next(
            (item for item in agenda if item.id == action.agenda_item), None
        ),
        decision=decision,
        practice=_practice(work, action),
        section=titles.get(action.section, action.section) if action.section else "",
        said_by_user_id=action_common.slack_user_ids(session, sig_id).get(said_by or 0),
    )


@query(Permission.READ_ACTIONS)
def related_to(
    work: UserUnitOfWork, *, kind: RecordKind, number: int
) -> RelatedRecords:
    """Return the decisions and actions linked to a meeting, decision or practice.

    A meeting includes its decisions and their actions. Guests only see their own
    actions.
    """
    meeting = _meeting(work, number) if kind is RecordKind.MEETING else None
    decisions = tuple[RecordedDecision, ...]()
    if meeting and work.may(Permission.READ_DECISIONS):
        decisions = decision_rows.of_meeting(work.session, meeting.id)
    decided = {recorded.decision.number for recorded in decisions}
    fields = [name for name, field_kind in LINK_FIELDS.items() if field_kind is kind]

    def belongs(action: ActionItem) -> bool:
        is_own = any(getattr(action, name) == number for name in fields)
        return is_own or action.decision in decided

    return RelatedRecords(
        actions=action_common.with_copies(work, _visible(work, belongs)),
        decisions=decisions,
        today=work.today,
        agenda_titles={item.id: item.title for item in meeting.agenda}
        if meeting
        else {},
    )


@query(Permission.READ_ACTIONS)
def related_to_section(work: UserUnitOfWork, *, key: str) -> RelatedRecords:
    """Return the actions linked to a white paper section."""
    actions = _visible(work, lambda action: action.section == key)
    return RelatedRecords(actions=actions, decisions=(), today=work.today)


@query(Permission.READ_ACTIONS)
def list_actions(work: UserUnitOfWork, *, filters: ActionFilter) -> ActionList:
    """Return the action items that match a filter. Guests only see their own."""
    listing = _filter_actions(work, filters)
    views = listing.actions
    if not (filters.is_mine or filters.cluster or filters.user_id):
        views = action_common.with_copies(work, views)
    # One click must not close the copies of all clusters.
    single = [view for view in views if view.action.is_open and not view.copies]
    closable = frozenset(
        view.action.number for view in single if action_common.may_update(work, view)
    )
    is_all_overdue = filters == ActionFilter(status=ActionStatusFilter.OVERDUE)
    if is_all_overdue:
        views = sorted(views, key=lambda view: (view.people[:1], view.clusters[:1]))
    may_remind = is_all_overdue and work.may(Permission.MANAGE_ACTIONS)
    return replace(listing, actions=views, closable=closable, may_remind=may_remind)


@query(Permission.READ_ACTIONS)
def export(work: UserUnitOfWork, *, text: str = "") -> ActionList:
    """Return the action items to export: all, or those that match a filter."""
    return _filter_actions(work, parse_filter(text or ActionStatusFilter.ALL.value))


def _decision(work: UserUnitOfWork, action: ActionItem) -> RecordedDecision | None:
    if action.decision is None or not work.may(Permission.READ_DECISIONS):
        return None
    return decision_rows.first(work.session, work.sig.id, number=action.decision)


def _meeting(work: UserUnitOfWork, number: int | None) -> Meeting | None:
    if number is None or not work.caller.actor.may_attend(number):
        return None
    return meeting_rows.find(work.session, work.sig.id, number)


def _visible(
    work: UserUnitOfWork, predicate: Callable[[ActionItem], bool]
) -> Sequence[ActionView]:
    return tuple(
        view
        for view in action_common.views_where(work, predicate)
        if action_common.is_visible(work, view)
    )


def _filter_actions(work: UserUnitOfWork, filters: ActionFilter) -> ActionList:
    """Return the matching action items, earliest due date first."""
    sig_id = work.sig.id
    day = work.today
    actions = _visible(work, lambda item: matches(item, filters, today=day))
    key = (
        action_common.resolve_cluster(work, filters.cluster) if filters.cluster else ""
    )
    number = None if actions else filters.meeting
    if number is not None and meeting_rows.find(work.session, sig_id, number) is None:
        raise NotFoundError(action_common.NO_MEETING.format(number))
    if filters.is_mine:
        actions = [view for view in actions if action_common.is_callers(work, view)]
    if user := filters.user_id:
        actions = _owned_by(work, user, actions)
    if key:
        actions = [v for v in actions if key in {v.action.owner, *v.action.co_owners}]
    return ActionList(
        actions=tuple(sorted(actions, key=lambda view: view.action.sort_key)),
        filters=filters,
        today=day,
        sig_id=sig_id,
        cluster=work.directory().names.get(key, "") if key else "",
    )


def _owned_by(
    work: UserUnitOfWork, user_id: str, actions: Sequence[ActionView]
) -> list[ActionView]:
    """Return someone's actions, with those of the cluster that they represent."""
    members = [each for each in work.roster() if each.person.user_id == user_id]
    return [
        view
        for view in actions
        if user_id in {view.owner_user_id, *view.co_owner_user_ids}
        or any(is_among(each, view.people, view.clusters) for each in members)
    ]


def _practice(work: UserUnitOfWork, action: ActionItem) -> Practice | None:
    if action.practice is None:
        return None
    practice = practice_rows.get(work.session, work.sig.id, action.practice)
    return practice if may_read(work.clock, work.caller, practice) else None


@meeting_loader
def load_escalation(
    work: UnitOfWork, meeting: Meeting, _: OutboxMessage
) -> EscalatedActions | None:
    """Return the open actions that a meeting carried over for the second time."""
    ids = action_rows.carried_ids(work.session, meeting.id)
    counts = action_rows.carry_counts(work.session, work.sig.id, meeting)
    views = action_common.views_where(work, lambda item: item.id in ids)
    escalated = [view for view in views if counts[view.action_id] == ESCALATE_AFTER]
    if not escalated:  # this meeting was closed after a later one
        escalated = [view for view in views if view.action.carried == ESCALATE_AFTER]
    if still_open := [view for view in escalated if view.action.is_open]:
        return EscalatedActions(
            meeting=meeting.ref,
            actions=action_common.with_copies(work, still_open),
            today=work.today,
        )
    return None


@meeting_loader
def load_due_on_old_day(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> DueDatesToMove | None:
    """Return the open actions due on a meeting's old day, unless that has a meeting."""
    day = DueDatesToMoveKey.parse(message.key).old_day
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    days = {each.starts_local.date() for each in meetings if not each.is_cancelled}
    due = action_rows.all_actions(work.session, work.sig.id, due_on=day)
    actions = [action for action in due if action.is_open]
    if not actions or day in days or not meeting.is_upcoming:
        return None
    return DueDatesToMove(
        sig_id=work.sig.id, meeting=meeting, old_day=day, actions=actions
    )


@message_loader
def load_unowned(work: UnitOfWork, _: OutboxMessage) -> EscalatedActions | None:
    """Return the open action items that need a new owner."""
    inactive = {m.person.id for m in work.roster() if not m.is_active}
    unowned = tuple(
        view
        for view in action_common.views_where(work, lambda item: item.is_open)
        if not view.owner or view.owner_person_id in inactive
    )
    return EscalatedActions(actions=unowned, today=work.today) if unowned else None


def long_overdue(work: UnitOfWork) -> tuple[ActionView, ...]:
    """Return the overdue actions that the chair must decide on, oldest first."""
    overdue = action_rows.all_actions(
        work.session,
        work.sig.id,
        status=ACTIVE,
        due_on=Before(work.today - ASKED_AFTER),
    )
    escalated = [action for action in overdue if is_escalated(action, work.today)]
    if not escalated:
        return ()
    escalated.sort(key=lambda action: action.sort_key)
    views = action_common.views_of(work.session, work.sig.id, escalated)
    return action_common.with_copies(work, views)
