"""The group's actions as they stood after a meeting, for the end of its minutes."""

import html
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.actions.numbers import listed_numbers
from bot.domain.actions.statements import (
    ActionCancelReason,
    Statement,
    compute_action,
    full_text,
    in_force,
    origin_of,
    owners_of,
    unrecorded,
)
from bot.domain.common.folding import letters_only
from bot.domain.common.text import series
from bot.domain.minutes.edits import from_notes
from bot.domain.minutes.history import History
from bot.domain.minutes.models import ActionRow, MinutesSource

_ROW = re.compile(r"(?m)^\| (A-\d[^|]*) \| ([^|]+) \|")
_VOID = {ActionCancelReason.REPLACED, ActionCancelReason.OMITTED}
_CLOSED = {ActionStatus.DONE: "Done", ActionStatus.CANCELLED: "Dropped"}


def action_rows_of(
    record: MinutesSource,
    history: History,
    names: Mapping[str, str],
    mistaken: Collection[int] = (),
) -> Iterator[ActionRow]:
    """Yield what was open, set or closed at the meeting, with all copies in one row.

    The ``mistaken`` actions count as dropped, although they were cancelled later.
    """
    reported = {n for each in (*record.actions, *record.read_out) for n in each.numbers}
    reported.update(each.action for each in history.own if each.action)
    reported.update(_in_typed_tables(record, history))
    groups = defaultdict(list)
    day = record.meeting.starts_local.date()
    for number, current in sorted(history.actions.items()):
        if (current.done_on or day) < day and number not in reported:
            continue
        action = _as_of_meeting(current, record, history)
        if action is None or action.reason in _VOID:
            continue
        if action.is_open or number in reported:
            if number in mistaken:
                action = replace(action, status=ActionStatus.CANCELLED)
            is_copy = action.owner in history.clusters and not action.co_owners
            key = (action.title, action.meeting) if is_copy else number
            groups[key].append(action)
    for copies in groups.values():
        for part in _by_due_date(copies):
            yield _row(part, record, history, names)


def _in_typed_tables(record: MinutesSource, history: History) -> Iterator[int]:
    """Yield the actions that have a row in the text, with their number and title."""
    for number_cell, text in _ROW.findall(record.newest.body if record.newest else ""):
        words = letters_only(html.unescape(text))
        for number in listed_numbers(number_cell)[0]:
            action = history.actions.get(number)
            if action and words == letters_only(full_text(action)):
                yield number


def _as_of_meeting(
    action: ActionItem, record: MinutesSource, history: History
) -> ActionItem | None:
    """Return an action without its later changes; None if it didn't exist yet."""
    stored = history.by_action[action.number]
    said = [*stored, *unrecorded(action, stored, history.parties)]
    meeting = record.meeting.number
    until = history.blank.at
    origin = origin_of(said)
    if origin and not origin.is_minuted and action.meeting == meeting:
        # It was recorded with a button, and may have been completed for the minutes.
        written_at = record.newest.made_at if record.newest else history.now
        until = max(until, origin.at, written_at or until)
    known = [each for each in said if each.at <= until or each.meeting == meeting]
    return compute_action(action, known, history.parties) if origin_of(known) else None


def _by_due_date(copies: Sequence[ActionItem]) -> Iterable[Sequence[ActionItem]]:
    """Keep copies together unless those that are open are due on different days."""
    if len({each.due_on for each in copies if each.is_open}) <= 1:
        return [copies]
    parts = defaultdict(list)
    for each in copies:
        parts[each.due_on].append(each)
    return parts.values()


def _row(
    copies: Sequence[ActionItem],
    record: MinutesSource,
    history: History,
    names: Mapping[str, str],
) -> ActionRow:
    numbers = tuple(each.number for each in copies)
    said = [each for each in history.own if each.action in numbers]
    action = next((each for each in copies if each.is_open), copies[0])
    keys = [key for each in copies for key in owners_of(each)]
    own = (each for each in record.actions if each.action.number in numbers)
    newcomers = [each.newcomer for each in own if each.newcomer]
    outsiders = newcomers or _unknown_owners(action, history)
    owner = series([*dict.fromkeys(names.get(key, "") for key in keys), *outsiders])
    if copies[1:] and set(keys) == set(history.clusters):
        owner = "All clusters"
    # After a correction to the text, a statement still has the file's old cells.
    sent = {
        v.revision
        for v in from_notes(record.versions)
        if v.notes_import and not v.notes_import.composed
    }
    as_sent = [each for each in said if each.revision in sent]
    is_amended = {
        "due": any(each.read_due not in {None, action.due_on} for each in as_sent),
        "owners": any({*each.read_owners} - {*keys, ALL_CLUSTERS} for each in as_sent),
    }
    return ActionRow(
        numbers=numbers,
        text=full_text(action),
        owner=owner or written_owner(action, history, said),
        due=action.due_on,
        status=_status(copies, names),
        written=frozenset(each.read_text for each in said if each.read_text),
        amended=frozenset(filter(is_amended.get, is_amended)),
        is_assigned=any("owners" in each.fields for each in said),
        evidence=(action.evidence or "") if action.status is ActionStatus.DONE else "",
    )


def written_owner(
    action: ActionItem, history: History, said: Sequence[Statement] = ()
) -> str:
    """Return an outsider's name from what is ``said``, or else from earlier minutes."""
    earlier = [
        each
        for each in in_force(history.by_action[action.number])
        if each.at < history.blank.at and (each.owner_text or "owners" in each.fields)
    ]
    unassigned = [each for each in earlier[-1:] if not owners_of(each)]
    names = (each.owner_text for each in (*said[:1], *unassigned))
    return next(filter(None, names), "")


def _unknown_owners(action: ActionItem, history: History) -> list[str]:
    """Return the unrecognised names beside a known owner, unless the user chose one."""
    named = [
        each
        for each in in_force(history.by_action[action.number])
        if "owners" in each.fields
        if each.at <= history.blank.at or history.is_own(each)
    ]
    return [
        each.owner_text
        for each in named[-1:]
        if each.owner_text and owners_of(each) == each.read_owners
    ]


def _status(copies: Sequence[ActionItem], names: Mapping[str, str]) -> str:
    """Return the status of all copies, or else say who has closed theirs."""
    owners = defaultdict(list)
    for each in copies:
        owners[_CLOSED.get(each.status, "Open")].append(names.get(each.owner or "", ""))
    if len(owners) == 1:
        return next(iter(owners))
    if "Dropped" not in owners and len(owners["Open"]) < len(owners["Done"]):
        return f"Done except {series(owners['Open'])}"
    parts = [
        f"{label}: {', '.join(owners[label])}"
        for label in _CLOSED.values()
        if label in owners
    ]
    return "; ".join([*parts, "others open"] if "Open" in owners else parts)
