"""The action item model and its derived properties."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from typing import Annotated

from bot.domain.common.records import (
    KEY,
    PARTIES,
    PARTY,
    PERSON,
    SLUG,
    Day,
    DbColumn,
    EnumField,
    FormOptions,
    JsonKey,
    LongText,
    Numbered,
    ReferenceField,
    ShortText,
)
from bot.domain.common.references import RecordKind, label


class ActionStatus(StrEnum):
    """The status of an action item. Overdue is derived rather than stored."""

    OPEN = "open"
    IN_PROGRESS = "in_progress"
    BLOCKED = "blocked"
    DONE = "done"
    CANCELLED = "cancelled"


FINISHED = frozenset({ActionStatus.DONE, ActionStatus.CANCELLED})
# Placeholder owner, expanded to one action per cluster when saved.
ALL_CLUSTERS = "*"
# The fields that link an action item to another record by its number.
LINK_FIELDS = {
    "meeting": RecordKind.MEETING,
    "decision": RecordKind.DECISION,
    "practice": RecordKind.PRACTICE,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionItem:
    """An action item. ``owner`` and ``co_owners`` are person or cluster keys.

    ``due_on``, ``done_on`` and ``snoozed_until`` are dates in the group's time zone.
    ``meeting``, ``decision`` and ``practice`` are the numbers of linked records,
    ``section`` is the key of a white paper section and ``agenda_item`` an agenda item's
    id. ``permalink`` points to the source message, whose author's person key is
    ``said_by``. ``reason`` says why it is blocked or cancelled. ``carried`` counts the
    meetings that ended with it still open. ``recorded_by`` and ``done_by`` are person
    ids.
    """

    id: int = 0
    number: Annotated[int, Numbered(RecordKind.ACTION)]
    key: Annotated[str | None, KEY, JsonKey("id")] = None
    title: Annotated[str, ShortText(200), FormOptions(first=True)]
    owner: Annotated[
        str | None, PARTY, FormOptions(first=True), FormOptions("cluster")
    ] = None
    co_owners: Annotated[tuple[str, ...], PARTIES, FormOptions()] = ()
    meeting: Annotated[
        int | None, ReferenceField(RecordKind.MEETING), FormOptions(says="{}")
    ] = None
    due_on: Annotated[date | None, Day(), JsonKey("due"), FormOptions(first=True)] = (
        None
    )
    status: Annotated[ActionStatus, EnumField(ActionStatus)] = ActionStatus.OPEN
    done_on: Annotated[date | None, Day()] = None
    priority: Annotated[str, SLUG] = "normal"
    note: Annotated[str | None, LongText(1000)] = None
    evidence: Annotated[str | None, LongText(300)] = None
    detail: Annotated[str, LongText(3000), FormOptions()] = ""
    reason: Annotated[str, LongText(300)] = ""
    snoozed_until: Annotated[date | None, Day()] = None
    decision: Annotated[int | None, ReferenceField(RecordKind.DECISION)] = None
    practice: Annotated[int | None, ReferenceField(RecordKind.PRACTICE)] = None
    section: Annotated[str | None, ReferenceField("section")] = None
    agenda_item: Annotated[int | None, DbColumn("agenda_item_id")] = None
    permalink: Annotated[str, ShortText(1000)] = ""
    said_by: Annotated[str | None, PERSON] = None
    recorded_by: Annotated[int | None, DbColumn("recorded_by_id")] = None
    done_by: Annotated[int | None, DbColumn("done_by_id")] = None
    carried: int = 0
    version: int = 1

    @property
    def ref(self) -> str:
        """The reference, for example ``A-13``."""
        return label(RecordKind.ACTION, self.number)

    @property
    def links(self) -> dict[str, str]:
        """The references of its linked records, by field name."""
        references = {
            name: label(kind, number)
            for name, kind in LINK_FIELDS.items()
            if (number := getattr(self, name)) is not None
        }
        return references | {"section": self.section} if self.section else references

    @property
    def sort_key(self) -> tuple[bool, date, int]:
        """The sort key: open actions by due date, then undated ones, then the rest."""
        return not self.is_open, self.due_on or date.max, self.number

    def is_overdue(self, today: date) -> bool:
        """Whether it is open and was due before ``today``."""
        return self.is_open and self.due_on is not None and self.due_on < today

    @property
    def is_open(self) -> bool:
        """Whether it is neither done nor cancelled."""
        return self.status not in FINISHED

    @property
    def needs_owner(self) -> bool:
        """Whether it is open and unassigned."""
        return self.is_open and self.owner is None

    @property
    def is_done_late(self) -> bool:
        """Whether it was done after its due date, regardless of meetings."""
        is_done = self.status is ActionStatus.DONE
        return is_done and was_late(self.done_on, self.due_on)


def was_late(
    done_on: date | None, due_on: date | None, meeting_days: Iterable[date] = ()
) -> bool:
    """Whether an action was closed after its due date, other than at the next meeting.

    Minutes close an action on the meeting's day, however long ago it was finished.
    """
    if done_on is None or due_on is None:
        return False
    next_meeting = min((day for day in meeting_days if day >= due_on), default=None)
    return done_on > due_on and done_on != next_meeting


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionView:
    """An action item with its owners resolved for display.

    ``owner`` is a job title or name, or empty if unassigned. ``co_owner_names`` are the
    co-owners' names and ``co_owner_user_ids`` their Slack ids, in the same order.
    ``people`` and ``clusters`` are the ids of the owner and co-owners, owner first. For
    ``copies``, see ``collapse_copies``. ``offered_to`` are the Slack ids of those who
    will own it once they have joined. ``meeting_days`` are those of the meetings held,
    where they decide whether it was late.
    """

    action: ActionItem
    action_id: int
    sig_id: int = 0
    owner: str = ""
    owner_user_id: str | None = None
    owner_person_id: int | None = None
    co_owner_names: tuple[str, ...] = ()
    co_owner_user_ids: tuple[str | None, ...] = ()
    people: tuple[int, ...] = ()
    clusters: tuple[int, ...] = ()
    copies: tuple[ActionView, ...] = ()
    offered_to: tuple[str, ...] = ()
    done_by: str = ""
    done_by_user_id: str | None = None
    meeting_days: tuple[date, ...] = ()

    @property
    def is_done_late(self) -> bool:
        """Whether it is shown as completed late."""
        action = self.action
        return action.is_done_late and was_late(
            action.done_on, action.due_on, self.meeting_days
        )

    @property
    def numbers(self) -> tuple[int, ...]:
        """The numbers of its copies, or else its own."""
        return tuple(view.action.number for view in self.copies or (self,))

    @property
    def is_cluster_owned(self) -> bool:
        """Whether a cluster owns it and no person is assigned."""
        return bool(self.action.owner and self.clusters and not self.people)


def collapse_copies(
    actions: Iterable[ActionView], among: Iterable[ActionView]
) -> tuple[ActionView, ...]:
    """Collapse the per-cluster copies of an action into one entry.

    The entry is the first copy, with all its copies from ``among`` in ``copies``.
    """
    groups = defaultdict(list)
    for view in among:
        if view.is_cluster_owned and view.action.status is not ActionStatus.CANCELLED:
            groups[view.action.title, view.action.meeting].append(view)
    entries: dict[object, ActionView] = {}
    for view in actions:
        key = view.action.title, view.action.meeting
        copies = groups.get(key, [])
        owners = {copy.action.owner for copy in copies}
        if view in copies and len(owners) == len(copies) > 1:
            entries.setdefault(key, replace(view, copies=tuple(copies)))
        else:
            entries[view.action.number] = view
    return tuple(entries.values())
