"""The record of one import of notes: what they said, and their attendance."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.models import FINISHED
from bot.domain.actions.statements import Subject
from bot.domain.meetings import Attendance
from bot.domain.minutes.answers import Answers
from bot.domain.minutes.approvals import Approval


class NotesItemKind(StrEnum):
    """What saving a ticked item does."""

    DECISION = "decision"
    ACTION = "action"
    DONE = "done"
    CANCEL = "cancel"
    WITHDRAW = "withdraw"
    REOPEN = "reopen"
    CLOSED = "closed"  # nothing: it is closed already, or not on the list


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemValues:
    """The parts of a decision or action that notes can state; empty if they don't."""

    text: str = ""
    owners: tuple[str, ...] = ()
    due: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportedItem:
    """An item as the notes had it, and the records it became: none if unticked."""

    kind: NotesItemKind
    read: ItemValues
    numbers: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionState:
    """The fields of an action item that an import can change."""

    title: str
    detail: str
    owner: str | None
    co_owners: tuple[str, ...]
    due_on: date | None
    status: ActionStatus

    @classmethod
    def of(cls, action: ActionItem) -> ActionState:
        """Return an action item's current state."""
        return cls(**{name: getattr(action, name) for name in cls.__slots__})


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedAction:
    """An action item before and after an import; ``before`` is None if it is new."""

    number: int
    before: ActionState | None
    after: ActionState

    @property
    def is_reopened(self) -> bool:
        """Whether the import reopened it."""
        was_closed = self.before is not None and self.before.status in FINISHED
        return was_closed and self.after.status not in FINISHED


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedDecision:
    """A decision's text before and after an import; ``before`` is None if it is new."""

    number: int
    before: str | None
    after: str
    is_withdrawn: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Reverted:
    """The records that a withdrawal changed, and the references of those it kept."""

    actions: tuple[int, ...] = ()
    decisions: tuple[int, ...] = ()
    kept: tuple[str, ...] = ()
    approvals: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class NotesImport:
    """What is needed to undo an import, and to compare corrected notes with it.

    ``has_text`` is False for an attendance report or a thread's replies. ``composed``
    is the text made from the notes, if the minutes differ because edits were kept.
    ``stated_on`` is the date in the notes. ``actions`` and ``decisions`` are only found
    in imports from before schema 0034. ``approved`` are the references of the minutes
    and recommendations that it approved, and ``unapproved`` what it took back.
    ``prepared_at`` is when its template was made. ``has_unanswered_edits`` means that
    the records may not follow all the kept edits. ``edited_items`` are the decisions
    as an edit to the text has them, and ``items`` as the notes that were sent.
    ``replaced`` are the records on which it replaced what earlier versions said.
    ``is_edit`` means that a person changed the text, and the records with it.
    ``resolved`` are the ids of the suggestions that it answered, and
    ``next_meeting`` is the day that was planned then.
    """

    items: tuple[ImportedItem, ...] = ()
    actions: tuple[ChangedAction, ...] = ()
    decisions: tuple[ChangedDecision, ...] = ()
    attendance_read: Attendance | None = None
    attendance_before: Attendance = field(default_factory=Attendance)
    attendance_after: Attendance = field(default_factory=Attendance)
    has_text: bool = False
    composed: str = ""
    added_meeting: bool = False
    is_undone: bool = False
    has_statements: bool = False
    stated_on: date | None = None
    reverted: Reverted = Reverted()
    is_template: bool = False
    prepared_at: datetime | None = None
    approved: tuple[str, ...] = ()
    unapproved: tuple[Approval, ...] = ()
    has_unanswered_edits: bool = False
    edited_items: tuple[ImportedItem, ...] = ()
    replaced: tuple[Subject, ...] = ()
    answers: Answers = field(default_factory=dict, hash=False)
    next_meeting: date | None = None
    is_edit: bool = False
    is_restored: bool = False
    resolved: tuple[int, ...] = ()

    @property
    def has_approvals(self) -> bool:
        """Whether it gave an approval or took one back."""
        return bool(self.approved or self.unapproved)

    @property
    def has_changes(self) -> bool:
        """Whether it changed a decision, an action item or the attendance."""
        is_same_attendance = self.attendance_before == self.attendance_after
        has_records = self.has_statements or self.actions or self.decisions
        return bool(has_records or self.has_approvals) or not is_same_attendance


def attendance_without(
    attendance: Attendance, imports: Iterable[NotesImport]
) -> Attendance:
    """Undo the imports' changes, newest first, except what has been changed since."""
    for each in imports:
        attendance = merge_attendance(
            attendance, old=each.attendance_after, new=each.attendance_before
        )
    return attendance


def merge_attendance(
    current: Attendance, *, old: Attendance, new: Attendance
) -> Attendance:
    """Apply only the differences between ``old`` and ``new`` to the attendance."""

    def merge(name: str) -> tuple[str, ...]:
        before = getattr(old, name)
        after = getattr(new, name)
        kept = [
            key for key in getattr(current, name) if key in after or key not in before
        ]
        added = [key for key in after if key not in before]
        return tuple(dict.fromkeys([*kept, *added]))

    present = merge("present")
    apologies = tuple(key for key in merge("apologies") if key not in present)
    return Attendance(
        present=present,
        apologies=apologies,
        absent=tuple(k for k in merge("absent") if k not in present + apologies),
        external_present=merge("external_present"),
    )
