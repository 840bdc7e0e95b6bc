"""Change which statements apply, and bring the actions and decisions up to date."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from functools import cache

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.actions.rules import ActionChange
from bot.domain.actions.statements import (
    Statement,
    StatementKind,
    compute_action,
    in_force,
    origin_of,
    owners_of,
    sources_of,
    unrecorded,
)
from bot.domain.common.references import RecordKind, label
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.meetings import Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes import MinutesSource, latest_version
from bot.domain.minutes.action_table import action_rows_of
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.history import (
    History,
    compute_decision,
    minuted_at,
    unrecorded_wording,
)
from bot.domain.minutes.lists import read_entries
from bot.domain.minutes.models import ActionRow
from bot.domain.minutes.notes.due_dates import read_due
from bot.domain.minutes.notes.prose import find_skipped_months
from bot.domain.minutes.notes.vocabulary import NEXT_MEETING, mentions
from bot.services import decisions
from bot.services.actions import common as action_common
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from storage.actions import records as action_rows
from storage.actions import statements as statement_rows
from storage.common import audit
from storage.common.conditions import After, Before
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows


@dataclass(slots=True)
class Difference:
    """The records that have changed, each before and after."""

    actions: list[tuple[ActionItem, ActionItem]] = field(default_factory=list)
    decisions: list[tuple[RecordedDecision, RecordedDecision]] = field(
        default_factory=list
    )


def load_history(
    work: UnitOfWork,
    meeting: Meeting | None,
    day: date,
    *,
    actions: Collection[int] | None = None,
) -> History:
    """Load the history for a meeting's notes; ``meeting`` is None if they will add it.

    With ``actions``, only those and the ones in the meeting's minutes are loaded.
    """
    scope = work.session, work.sig.id
    directory = work.directory()
    blank = blank_statement(work, meeting, day)
    if actions is None:
        stored = statement_rows.all_statements(*scope)
        items = action_rows.all_actions(*scope, parties=directory)
        recorded = decision_rows.all_decisions(*scope)
    else:
        own = statement_rows.all_statements(*scope, meeting=blank.meeting)
        numbers = {*actions, *(each.action for each in own if each.action)}
        items = action_rows.all_actions(*scope, parties=directory, number=numbers)
        stored = (
            *statement_rows.all_statements(*scope, action_id=[a.id for a in items]),
            *statement_rows.all_statements(*scope, action_id=None, decision_id=None),
            *(each for each in own if each.decision),
        )
        recorded = ()
    return History(
        blank=blank,
        now=work.now,
        statements=stored,
        actions={action.number: action for action in items},
        decisions={each.decision.number: each for each in recorded},
        parties=directory.names,
        clusters=[cluster.key for cluster in sort_clusters(work.active_clusters())],
        cluster_of=owners.clusters_by_key(work),
        default_due=next_meeting(work, meeting),
    )


def blank_statement(work: UnitOfWork, meeting: Meeting | None, day: date) -> Statement:
    """Return an empty statement of the next version of a meeting's minutes."""
    noon = datetime.combine(day, time(12), work.sig.zone_for(None))
    return Statement(
        kind=StatementKind.MINUTED,
        at=minuted_at(meeting, work.now) if meeting else min(noon, work.now),
        day=day,
        person_id=work.actor_id,
        meeting=meeting.number if meeting else 0,
        revision=minutes_rows.next_revision(work.session, meeting.id) if meeting else 1,
    )


def next_meeting(work: UnitOfWork, meeting: Meeting | None) -> date | None:
    """Return the day of the next meeting, on which undated actions are due."""
    after = max(work.now, meeting.starts_at) if meeting else work.now
    days = (
        m.starts_local.date()
        for m in meeting_rows.all_meetings(work.session, work.sig.id)
        if m.is_upcoming and m.starts_at > after
    )
    return min(days, default=None)


def due_date(work: UnitOfWork, text: str, day: date) -> date | None:
    """Read a due date, or "next meeting", in the minutes of a meeting on this day."""
    if not mentions(f"^(?:by )?(?:the )?{NEXT_MEETING}$", text):
        return read_due(text, day)
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    days = (each.starts_local.date() for each in meetings if not each.is_cancelled)
    return min((each for each in days if each > day), default=None)


def of_meeting(work: UnitOfWork, meeting: Meeting) -> tuple[Statement, ...]:
    """Return the statements of all versions of a meeting's minutes."""
    return statement_rows.all_statements(
        work.session, work.sig.id, meeting_id=meeting.id
    )


def listed_in(work: UnitOfWork, meeting: Meeting) -> Iterator[str]:
    """Yield the references of the records that a meeting's notes in force list."""
    for each in of_meeting(work, meeting):
        if each.is_in_force and each.is_listing and not each.is_added_by_hand:
            if each.action:
                yield label(RecordKind.ACTION, each.action)
            elif each.decision:
                yield label(RecordKind.DECISION, each.decision)


def apply(work: UserUnitOfWork, changes: Sequence[Statement]) -> Difference:
    """Store new and changed statements, and recompute the records they are about."""
    difference = Difference()
    _apply_to_actions(work, [s for s in changes if not s.decision], difference)
    for number in sorted({each.decision for each in changes if each.decision}):
        own = [each for each in changes if each.decision == number]
        _apply_to_decision(work, number, own, difference)
    return difference


def _revised(
    stored: Iterable[Statement], changes: Sequence[Statement]
) -> list[Statement]:
    by_id = {each.id: each for each in changes if each.id}
    added = [each for each in changes if not each.id]
    return [by_id.get(each.id, each) for each in stored] + added


def _apply_to_actions(
    work: UserUnitOfWork, changes: Sequence[Statement], difference: Difference
) -> None:
    scope = work.session, work.sig.id
    directory = work.directory()
    numbers = {each.action for each in changes if each.action}
    action_rows.lock(*scope, numbers)
    actions = action_rows.all_actions(*scope, parties=directory, number=numbers)
    stored = statement_rows.all_statements(*scope, action_id=[a.id for a in actions])
    found: list[Statement] = []
    for action in actions:
        old = [each for each in stored if each.action == action.number]
        missing = list(unrecorded(action, old, directory.names))
        found += missing
        new = _revised(old + missing, [s for s in changes if s.action == action.number])
        after = compute_action(action, new, directory.names)
        if after != action:
            verb = change_between(action, after) or ActionChange.EDITED
            after = action_common.store(work, after, verb).action
            _update_reports(work, after, _reported_in(old), _reported_in(new))
            difference.actions.append((action, after))
    statement_rows.save(*scope, [*found, *changes])


def save_first(work: UnitOfWork, action: ActionItem, said: Sequence[Statement]) -> None:
    """Store the statements that a new action was computed from."""
    linked = [replace(each, action=action.number) for each in said]
    statement_rows.save(work.session, work.sig.id, linked)
    if reported_in := _reported_in(linked):
        _update_reports(work, action, None, reported_in)


def _reported_in(statements: Sequence[Statement]) -> int | None:
    """Return the meeting whose minutes have marked an action as done."""
    source = sources_of(statements).get("status")
    return source.meeting if source and source.status is ActionStatus.DONE else None


def _update_reports(
    work: UnitOfWork, action: ActionItem, before: int | None, after: int | None
) -> None:
    """Record which meeting reports an action as done, and which left it open."""
    ids = meeting_rows.meeting_ids(work.session, work.sig.id)
    for number in filter(None, {before, after, action.meeting}):
        action_rows.uncarry(work.session, ids[number], action_id=action.id)
    if after and after != action.meeting:
        action_rows.carry(work.session, ids[after], left_open=(), read_out=[action.id])
    if before and before != action.meeting and action.is_open:
        action_rows.carry(work.session, ids[before], left_open=[action.id], read_out=())


def _apply_to_decision(
    work: UnitOfWork, number: int, changes: Sequence[Statement], difference: Difference
) -> None:
    scope = work.session, work.sig.id
    before = decision_rows.lock(*scope, number)
    decision_id = before.decision.id
    stored = statement_rows.all_statements(*scope, decision_id=decision_id)
    changes = [*unrecorded_wording(before, stored), *changes]
    statement_rows.save(*scope, changes)
    after = compute_decision(before, _revised(stored, changes))
    if after == before:
        return
    difference.decisions.append((before, after))
    if after.meeting == before.meeting:
        decisions.store(work, after.decision, "reworded")
        return
    decisions.store(work, after.decision, "recorded" if after.meeting else "withdrew")
    minutes_rows.detach_decision(work.session, decision_id)
    if after.meeting:
        meeting_id = meeting_rows.meeting_ids(*scope)[after.meeting]
        minutes_rows.attach_decision(work.session, decision_id, meeting_id)


def change_between(before: ActionItem, after: ActionItem) -> ActionChange | None:
    """Return the main change to an action, or None if its owners needn't know."""
    if not after.is_open:
        return None if after.status is before.status else ActionChange(after.status)
    differs = {
        ActionChange.REOPENED: not before.is_open,
        ActionChange.ASSIGNED: owners_of(before) != owners_of(after),
        ActionChange.MOVED: before.due_on != after.due_on,
        ActionChange.EDITED: before.title != after.title,
    }
    return next((change for change, holds in differs.items() if holds), None)


def notify(work: UserUnitOfWork, difference: Difference) -> None:
    """Send each owner one notification for each of their actions that has changed."""
    members = work.roster()
    for before, after in difference.actions:
        change = change_between(before, after)
        if change is None:
            continue
        old, new = action_common.views_of(work.session, work.sig.id, [before, after])
        people = {*old.people, *new.people}
        if change is not ActionChange.ASSIGNED:
            people |= action_common.owner_ids(new, members)
        elif before.owner != after.owner:
            action_common.notify_of_reassignment(work, old, new)
            people -= {old.owner_person_id, new.owner_person_id}
        if change is ActionChange.ASSIGNED:  # to the co-owners
            change = ActionChange.EDITED
        action_common.notify(work, new, change, people)


def as_minuted(
    work: UnitOfWork, meeting: Meeting, actions: Sequence[ActionItem]
) -> list[ActionItem]:
    """Return actions with the wording, owners and dates that a meeting gave them."""
    said = [each for each in of_meeting(work, meeting) if each.is_in_force]
    parties = work.directory().names
    minuted = []
    for action in actions:
        own = [each for each in said if each.action == action.number]
        if any(each.successor for each in own):  # finished before a correction
            continue
        then = compute_action(action, own, parties) if origin_of(own) else action
        # One cluster's copy being cancelled doesn't mean that it was saved by mistake.
        if not any(ALL_CLUSTERS in each.read_owners for each in own):
            then = replace(then, status=action.status, reason=action.reason)
        minuted.append(then)
    return minuted


def with_action_table(work: UnitOfWork, record: MinutesSource) -> MinutesSource:
    """Return a record with the actions as of its meeting, and the next one's day."""
    meeting = record.meeting
    day = meeting.starts_local.date()
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    later = {m.number for m in meetings if m.starts_at > meeting.starts_at}
    history = load_history(work, meeting, day)
    # Only its meeting shows when an imported action was set.
    actions = {n: a for n, a in history.actions.items() if a.meeting not in later}
    names = owners.printed_names(work, history.parties)
    mistaken = set(_saved_by_mistake(work, record, history))
    rows = action_rows_of(record, replace(history, actions=actions), names, mistaken)
    if audit.has_departure_since(work.session, work.sig.id, meeting.starts_at):
        rows = _with_earlier_details(work, rows, history, meetings)
    planned = (each.next_meeting for each in imports_in_force(record.versions))
    next_day = next(filter(None, planned), None) or planned_after(work, meeting)
    next_day = next_day and _unless_skipped(next_day, record, meetings)
    return replace(record, action_table=tuple(rows), next_meeting=next_day)


def _saved_by_mistake(
    work: UnitOfWork, record: MinutesSource, history: History
) -> Iterator[int]:
    """Yield the meeting's new actions that were cancelled on the day of saving."""
    zone = work.sig.zone_for(None)
    saved_on = {
        version.revision: version.made_at.astimezone(zone).date()
        for version in record.versions
        if version.made_at and not version.is_withdrawn
    }
    for number, action in history.actions.items():
        if action.meeting != record.meeting.number:
            continue
        said = history.by_action[number]
        change = sources_of(said).get("status")
        if not change or change.is_minuted or change.status != ActionStatus.CANCELLED:
            continue
        # A correction lists the action again, so only its first version counts.
        listed = {each.revision for each in said if history.is_own(each)}
        first = min(listed & saved_on.keys() or saved_on.keys(), default=0)
        is_same_day = change.at.astimezone(zone).date() == saved_on.get(first)
        if is_same_day and not _was_approved(work, record, change.at):
            yield number


def _was_approved(work: UnitOfWork, record: MinutesSource, moment: datetime) -> bool:
    """Whether the minutes were already approved at a given time."""
    if record.approval is None:
        return False
    # The approval itself only has a date.
    event_id = audit.last_event_id(
        work.session,
        work.sig.id,
        ["approved"],
        object_kind="meeting",
        object_id=record.meeting.id,
        at=Before(moment),
    )
    return bool(event_id)


def _unless_skipped(
    day: date, record: MinutesSource, meetings: Sequence[Meeting]
) -> date | None:
    """Return the next meeting's day, or a later one's if the minutes call it off."""
    skipped = find_skipped_months(record.newest.body if record.newest else "")
    if f"{day:%B}" not in skipped:
        return day
    days = (each.starts_local.date() for each in meetings if not each.is_cancelled)
    later = (each for each in days if each > day and f"{each:%B}" not in skipped)
    return min(later, default=None)


def _with_earlier_details(
    work: UnitOfWork,
    rows: Iterable[ActionRow],
    history: History,
    meetings: Sequence[Meeting],
) -> Iterator[ActionRow]:
    """Add how earlier minutes listed each action, since its owner may have left."""
    ids = {each.number: each.id for each in meetings}

    @cache
    def details_in(number: int) -> dict[str, str]:
        latest = latest_version(minutes_rows.versions(work.session, ids[number]))
        entries = read_entries(latest.body if latest else "")
        return {ref: entry.details for ref, entry in entries.items()}

    for row in rows:
        said = in_force(history.by_action[row.numbers[0]])
        assigned = [s for s in said if "owners" in s.fields and s.at < history.blank.at]
        number = assigned[-1].meeting if assigned and not row.is_assigned else None
        details = details_in(number).get(f"A-{row.numbers[0]}", "") if number else ""
        yield replace(row, earlier_details=details)


def planned_after(work: UnitOfWork, meeting: Meeting) -> date | None:
    """Return the day of the following meeting, unless that is over."""
    first = following(work, meeting)
    return first.starts_local.date() if first else None


def following(work: UnitOfWork, held: Meeting | date) -> Meeting | None:
    """Return the first meeting after a meeting or a day, unless it is over."""
    start = work.sig.end_of(held) if isinstance(held, date) else held.starts_at
    meetings = meeting_rows.all_meetings(
        work.session, work.sig.id, starts_at=After(start)
    )
    later = (each for each in meetings if not each.is_cancelled)
    first = min(later, key=lambda each: each.starts_at, default=None)
    return first if first and first.at(work.now).is_upcoming else None
