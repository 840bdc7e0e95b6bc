"""What minutes and people have said about an action, and the action that results.

An action is what the statements in force say, in the order in which they happened.
The order in which they were saved does not matter.
"""

import glob
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time
from enum import StrEnum
from fnmatch import fnmatchcase
from itertools import groupby
from typing import Annotated, Any

from bot.domain.actions.drafts import MAX_DETAIL, MAX_TITLE
from bot.domain.actions.models import ALL_CLUSTERS, FINISHED, ActionItem, ActionStatus
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.common.records import (
    PARTIES,
    PARTY,
    Day,
    EnumField,
    Flag,
    IntegerField,
    MultiChoiceField,
    ReferenceField,
    TextList,
    Timestamp,
    Verbatim,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.text import shorten
from bot.domain.common.typed_keys import TypedKey

FIELDS = ("text", "owners", "due", "status", "meeting")
# The number of an action and that of a decision, of which at most one is set.
Subject = tuple[int | None, int | None]
# The time of whatever a record held before statements were kept for it.
BEGINNING = datetime(2000, 1, 1, tzinfo=UTC)


class ActionCancelReason(StrEnum):
    """Why notes cancelled an action. The value is stored, so it never changes."""

    REPORTED = "Cancelled in the minutes."
    REPLACED = "Reassigned in the minutes, under a new number."
    OMITTED = "Not in the corrected minutes."


class StatementKind(StrEnum):
    """The source of a statement. At the same moment, they apply in this order."""

    CREATED = "created"
    MINUTED = "minuted"
    CHANGED = "changed"


class ReplacedBy(TypedKey, template="Continues as A-{number}."):
    """The reason of a statement that a row is now another action. It never changes."""

    number: int


_RANKS = {kind: rank for rank, kind in enumerate(StatementKind)}


@dataclass(frozen=True, slots=True, kw_only=True)
class Statement:
    """What one item of the minutes, or one person, said about an action or decision.

    It has neither ``action`` nor ``decision`` while it matches nothing. It states only
    its ``fields``; its other values are defaults, used if it is the first statement.
    ``day`` is the day of the meeting, or of a person's completion.

    The ``read_`` values, ``owner_text`` and ``due_text`` are the cells as the file has
    them, whatever was corrected later; ``read_status`` is only set if that was. In a
    person's change, they are the values that it replaced. ``row`` is the secretariat's
    own number, or empty in a table without numbers.
    ``is_partial`` means that the item closes only some clusters' copies.

    ``meeting`` and ``revision`` identify the version of the minutes that it belongs
    to, and ``replaced_by`` is the revision that corrected it.
    """

    id: int = 0
    kind: Annotated[StatementKind, EnumField(StatementKind)]
    at: Annotated[datetime, Timestamp()]
    person_id: int | None = None
    action: Annotated[int | None, ReferenceField(RecordKind.ACTION)] = None
    decision: Annotated[int | None, ReferenceField(RecordKind.DECISION)] = None
    meeting: Annotated[int | None, ReferenceField(RecordKind.MEETING)] = None
    revision: Annotated[int, IntegerField()] = 0
    replaced_by: Annotated[int | None, IntegerField()] = None
    is_withdrawn: Annotated[bool, Flag()] = False
    fields: Annotated[tuple[str, ...], MultiChoiceField(FIELDS)] = ()
    text: Annotated[str, Verbatim()] = ""
    owner: Annotated[str | None, PARTY] = None
    co_owners: Annotated[tuple[str, ...], PARTIES] = ()
    due_on: Annotated[date | None, Day()] = None
    status: Annotated[ActionStatus, EnumField(ActionStatus)] = ActionStatus.OPEN
    day: Annotated[date | None, Day()] = None
    reason: Annotated[str, Verbatim()] = ""
    row: Annotated[str | None, Verbatim()] = None
    read_text: Annotated[str, Verbatim()] = ""
    read_owners: Annotated[tuple[str, ...], TextList()] = ()
    read_due: Annotated[date | None, Day()] = None
    read_status: Annotated[ActionStatus | None, EnumField(ActionStatus)] = None
    owner_text: Annotated[str, Verbatim()] = ""
    due_text: Annotated[str, Verbatim()] = ""
    is_partial: Annotated[bool, Flag()] = False
    is_added_by_hand: Annotated[bool, Flag()] = False

    @property
    def subject(self) -> Subject:
        """The record that it is about."""
        return self.action, self.decision

    @property
    def is_in_force(self) -> bool:
        """Whether it has been neither withdrawn nor corrected."""
        return not self.is_withdrawn and self.replaced_by is None

    @property
    def is_minuted(self) -> bool:
        """Whether minutes say it, rather than a person."""
        return self.kind is StatementKind.MINUTED

    @property
    def successor(self) -> int | None:
        """The action that the minutes list in this one's place, if it says so."""
        key = ReplacedBy.match(self.reason) if self.reason and not self.fields else None
        return key.number if key else None

    @property
    def is_listing(self) -> bool:
        """Whether minutes list this record itself."""
        return self.is_minuted and not self.successor

    @property
    def names_owners(self) -> bool:
        """Whether minutes say who the row is for, which decides on its action."""
        is_named = self.successor or self.read_owners or "owners" in self.fields
        return self.is_minuted and bool(is_named)

    @property
    def closes(self) -> bool:
        """Whether it says that the action is done or cancelled."""
        return "status" in self.fields and self.status in FINISHED

    def with_parties(self, parties: Container[str]) -> Statement:
        """Return it without the owners whose keys are not among these."""
        return replace(
            self,
            owner=self.owner if self.owner in parties else None,
            co_owners=tuple(key for key in self.co_owners if key in parties),
            read_owners=tuple(
                key for key in self.read_owners if key in parties or key == ALL_CLUSTERS
            ),
        )


def in_force(statements: Iterable[Statement]) -> list[Statement]:
    """Return the statements that apply, in the order in which they happened."""

    def order(statement: Statement) -> tuple[datetime, int, int, bool]:
        rank = _RANKS[statement.kind]
        if not statement.is_minuted:
            return statement.at, rank, 0, False
        # Minutes may list an action as open, and report it as done elsewhere.
        return statement.at, rank, statement.meeting or 0, statement.closes

    return sorted((each for each in statements if each.is_in_force), key=order)


def contents(statements: Iterable[Statement]) -> set[Statement]:
    """Return the statements without their id, author and version, for comparison."""
    blank: dict[str, Any] = {
        "id": 0,
        "person_id": None,
        "revision": 0,
        "replaced_by": None,
    }
    return {replace(each, **blank, is_withdrawn=False) for each in statements}


def origin_of(statements: Sequence[Statement]) -> Statement | None:
    """Return the statement that brings a record about, if one is in force."""
    ordered = in_force(statements)
    created = [each for each in ordered if each.kind is StatementKind.CREATED]
    minuted = [each for each in ordered if each.is_listing]
    return next(iter(created + minuted), None)


def sources_of(statements: Sequence[Statement]) -> dict[str, Statement]:
    """Return for each field the last statement that said something new about it."""
    sources: dict[str, Statement] = {}
    previous: dict[str, Statement] = {}
    for statement in _copies_first(in_force(statements)):
        for name in statement.fields:
            if not statement.is_minuted:
                sources[name] = statement
                # Without earlier minutes, the replaced value shows what is a copy.
                previous.setdefault(name, statement)
                continue
            if name == "status":
                is_new = _is_new_status(
                    statement, previous.get(name), sources.get(name)
                )
            else:
                is_new = name not in previous or _differs(
                    name, statement, previous[name]
                )
            source = sources.get(name)
            if is_new and not _is_outdated(name, statement, source, statements):
                sources[name] = statement
            previous[name] = statement
    return sources


def _copies_first(ordered: Sequence[Statement]) -> Iterator[Statement]:
    """Put last month's row before this month's where one set of minutes has both."""
    last = None
    for (kind, _), group in groupby(ordered, key=lambda s: (s.kind, s.meeting)):
        said = list(group)
        if kind is StatementKind.MINUTED:
            if all(each.row is not None for each in said):
                copies = [each for each in said if _row_of(each) == last]
                said = copies + [each for each in said if _row_of(each) != last]
            last = _row_of(said[-1])
        yield from said


def _row_of(said: Statement) -> tuple[object, ...]:
    return said.read_text, said.read_owners, said.due_text, said.status


def _is_outdated(
    name: str,
    statement: Statement,
    change: Statement | None,
    statements: Sequence[Statement],
) -> bool:
    """Whether a person's change has overtaken the old file that a cell comes from."""
    if change is None or change.kind is not StatementKind.CHANGED:
        return False
    minuted = [s for s in statements if s.is_minuted and name in s.fields]
    original = first_version(
        s for s in minuted if s.at <= change.at and not s.is_withdrawn
    )
    if name != "status" and original and not _differs(name, statement, original):
        return True
    last = max(
        (each for each in minuted if each.at < statement.at),
        key=lambda each: (each.at, each.is_in_force, each.revision),
        default=None,
    )
    if last is None or not last.is_withdrawn or last.at > change.at:
        return False
    if name == "status":
        return change.status is ActionStatus.OPEN and statement.status is last.status
    return _value_and_cell(name, statement) == _value_and_cell(name, last)


def first_version(minuted: Iterable[Statement]) -> Statement | None:
    """Return what the latest of these minutes said before any correction.

    Later versions don't count, as one of them may be another month's, sent by mistake.
    """
    return max(minuted, key=lambda each: (each.at, -each.revision), default=None)


def _differs(name: str, statement: Statement, previous: Statement) -> bool:
    """Whether a cell differs from the previous minutes, as written and as corrected."""
    value, cell = _value_and_cell(name, statement)
    old_value, old_cell = _value_and_cell(name, previous)
    if value == old_value:
        return False
    if value != cell:  # corrected or inherited; not new if a person has replaced it
        return previous.is_minuted or value != old_cell
    if name == "text":  # a review in prose paraphrases, and renames nothing
        is_copied = repeats(statement.text, previous.read_text)
        return statement.row is not None and not is_copied
    # A copied "in two weeks" would be read as a later day each month.
    if name == "due" and statement.due_text == previous.due_text != "":
        return False
    return cell != old_cell


def _value_and_cell(name: str, statement: Statement) -> tuple[object, object]:
    if name == "text":
        return statement.text, statement.read_text
    if name == "owners":
        return owners_of(statement), statement.read_owners
    return statement.due_on, statement.read_due


def repeats(text: str, stored: str) -> bool:
    """Whether a text is a stored one, apart from names that have been erased there."""
    if REDACTED not in stored:
        return text == stored
    return fnmatchcase(text, "*".join(map(glob.escape, stored.split(REDACTED))))


def _is_new_status(
    statement: Statement, previous: Statement | None, current: Statement | None
) -> bool:
    status = current.status if current else ActionStatus.OPEN
    if statement.status is status:
        return False
    # Dropping an action for all clusters doesn't undo the work of those that did it.
    is_for_some = statement.read_owners and "owners" not in statement.fields
    is_shared = is_for_some or ALL_CLUSTERS in statement.read_owners
    if is_shared and statement.closes and status in FINISHED:
        return False
    if previous is None or not previous.is_minuted:
        return statement.closes
    if statement.read_status is None and statement.status is previous.read_status:
        return False  # the copy lacks a correction
    if statement.closes:
        is_widened = previous.is_partial and not statement.is_partial
        return is_widened or statement.status is not previous.status
    # "Ongoing" after "Done: PL" is about the other clusters.
    return status in FINISHED and previous.closes and not previous.is_partial


def compute_action(
    action: ActionItem, statements: Sequence[Statement], parties: Container[str]
) -> ActionItem:
    """Return the action as its statements have it.

    ``parties`` are the keys of the group's current people and clusters.
    """
    origin = origin_of(statements)
    sources = sources_of(statements)
    if source := sources.get("text", origin):
        action = _with_text(action, source.text)
    if source := sources.get("owners", origin):
        source = source.with_parties(parties)
        action = replace(action, owner=source.owner, co_owners=source.co_owners)
    if source := sources.get("due", origin):
        action = replace(action, due_on=source.due_on)
    action = _with_status(action, sources.get("status"))
    # An action that someone has started or closed is their work, and stays.
    if origin is None and "status" not in sources:
        action = _lapsed(action, statements)
    if action.is_open and _is_replaced(statements):
        reason = ActionCancelReason.REPLACED.value
        action = replace(action, status=ActionStatus.CANCELLED, reason=reason)
    is_from_minutes = origin and origin.is_minuted and "meeting" not in sources
    if origin and is_from_minutes and origin.meeting != action.meeting:
        action = replace(action, meeting=origin.meeting, agenda_item=None)
    until = action.snoozed_until
    if until and (not action.is_open or until > (action.due_on or until)):
        action = replace(action, snoozed_until=None)
    return action


def _is_replaced(statements: Sequence[Statement]) -> bool:
    """Whether the latest minutes list another action instead, and it isn't reopened."""
    is_replaced = False
    is_reopened = False
    for each in in_force(statements):
        if each.names_owners:
            is_replaced = bool(each.successor)
            is_reopened &= is_replaced
        elif not each.is_minuted and "status" in each.fields:
            is_reopened |= is_replaced and each.status is ActionStatus.OPEN
    return is_replaced and not is_reopened


def _with_text(action: ActionItem, text: str) -> ActionItem:
    old = full_text(action)
    if text == old:
        return action
    title = shorten(text, MAX_TITLE)
    detail = action.detail if old == action.title else action.detail.removeprefix(old)
    if title != text:
        detail = f"{text}\n\n{detail.strip()}"
    return replace(action, title=title, detail=detail.strip()[:MAX_DETAIL])


def _with_status(action: ActionItem, source: Statement | None) -> ActionItem:
    action = replace(action, done_on=None, done_by=None)
    if source is None:
        return replace(action, status=ActionStatus.OPEN, reason="")
    if source.status is ActionStatus.DONE:
        action = replace(action, done_on=source.day, done_by=source.person_id)
    return replace(action, status=source.status, reason=source.reason)


def _lapsed(action: ActionItem, statements: Sequence[Statement]) -> ActionItem:
    """Cancel an action that no minutes in force mention."""
    listed = [each for each in statements if each.is_listing] or statements
    reason = ActionCancelReason.OMITTED.value
    if all(each.is_withdrawn for each in listed):
        reason = f"The minutes of M-{listed[-1].meeting} were withdrawn."
    return replace(
        action,
        status=ActionStatus.CANCELLED,
        reason=reason,
        meeting=None,
        agenda_item=None,
    )


def full_text(action: ActionItem) -> str:
    """Return an action's wording, which is in its details if too long for the title."""
    text = action.detail.partition("\n\n")[0]
    return text if shorten(text, MAX_TITLE) == action.title else action.title


def owners_of(record: ActionItem | Statement) -> tuple[str, ...]:
    """Return the keys of the owner and the co-owners."""
    return tuple(filter(None, (record.owner, *record.co_owners)))


def creation_of(action: ActionItem, at: datetime) -> Statement:
    """Return the statement that a person has created an action."""
    blank = ActionItem(number=action.number, title="", meeting=action.meeting)
    statement = change_of(action, action, at, action.recorded_by)
    fields = _changed_fields(blank, action)
    return replace(statement, kind=StatementKind.CREATED, fields=fields)


def change_of(
    before: ActionItem, after: ActionItem, at: datetime, person_id: int | None
) -> Statement:
    """Return the statement that a person has changed some fields of an action."""
    return Statement(
        kind=StatementKind.CHANGED,
        at=at,
        person_id=person_id,
        action=after.number,
        fields=_changed_fields(before, after),
        text=full_text(after),
        owner=after.owner,
        co_owners=after.co_owners,
        due_on=after.due_on,
        status=after.status,
        day=after.done_on,
        reason=after.reason,
        read_text=full_text(before),
        read_owners=owners_of(before),
        read_due=before.due_on,
    )


def _changed_fields(before: ActionItem, after: ActionItem) -> tuple[str, ...]:
    differs = {
        "text": full_text(before) != full_text(after),
        "owners": (before.owner, before.co_owners) != (after.owner, after.co_owners),
        "due": before.due_on != after.due_on,
        "status": (before.status, before.done_on) != (after.status, after.done_on),
        "meeting": before.meeting != after.meeting,
    }
    return tuple(name for name in FIELDS if differs[name])


def unrecorded(
    action: ActionItem, statements: Sequence[Statement], parties: Container[str]
) -> Iterator[Statement]:
    """Yield statements for whatever in a stored action its own do not explain.

    Imports, mergers and earlier releases write the row directly. Such a change is
    dated as early as it can have happened, so that the next minutes can override it.
    """
    if not (origin_of(statements) or any(each.is_listing for each in statements)):
        creation = replace(creation_of(action, BEGINNING), fields=("text",))
        statements = [creation, *statements]
        yield creation
    expected = compute_action(action, statements, parties)
    for name in _changed_fields(expected, action):
        times = [s.at for s in statements if s.is_minuted or name in s.fields]
        person_id = None
        if name == "status" and action.done_on:
            times.append(datetime.combine(action.done_on, time(), UTC))
            person_id = action.done_by
        change = change_of(expected, action, max([BEGINNING, *times]), person_id)
        yield replace(change, fields=(name,))


def is_behind(statements: Sequence[Statement], current: Sequence[Statement]) -> bool:
    """Whether something was said or withdrawn after these statements were exported."""
    then, now = (
        len(said) + sum(not each.is_in_force for each in said)
        for said in (statements, current)
    )
    return 0 < then < now
