"""The record of one import of notes: what they said, and what saving them changed."""

from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from enum import StrEnum

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.models import FINISHED
from bot.domain.meetings import Attendance, Decision


class NotesItemKind(StrEnum):
    """What saving a ticked item does."""

    DECISION = "decision"
    ACTION = "action"
    DONE = "done"
    CANCEL = "cancel"
    WITHDRAW = "withdraw"
    REOPEN = "reopen"


class ActionCancelReason(StrEnum):
    """Why notes cancelled an action. The value is stored, so it never changes."""

    REPORTED = "Cancelled in the minutes."
    OMITTED = "Not in the corrected minutes."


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
    def of(cls, action: ActionItem) -> "ActionState":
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
class NotesImport:
    """What is needed to undo an import, and to compare corrected notes with it.

    ``has_text`` is False for an attendance report or a thread's replies. ``composed``
    is the text made from the notes, if the minutes differ because edits were kept.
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

    @property
    def has_changes(self) -> bool:
        """Whether it changed a decision, an action item or the attendance."""
        is_same_attendance = self.attendance_before == self.attendance_after
        return bool(self.actions or self.decisions) or not is_same_attendance


def changed_actions(
    before: Iterable[ActionItem], after: Iterable[ActionItem]
) -> Iterator[ChangedAction]:
    """Yield the action items that are new or different."""
    states = {action.number: ActionState.of(action) for action in before}
    for action in after:
        old = states.get(action.number)
        new = ActionState.of(action)
        if new != old:
            yield ChangedAction(number=action.number, before=old, after=new)


def changed_decisions(
    before: Iterable[Decision], after: Iterable[Decision]
) -> Iterator[ChangedDecision]:
    """Yield the decisions that are new, reworded or withdrawn."""
    texts = {decision.number: decision.text for decision in before}
    for decision in after:
        old = texts.pop(decision.number, None)
        if decision.text != old:
            yield ChangedDecision(
                number=decision.number, before=old, after=decision.text
            )
    for number, text in texts.items():
        yield ChangedDecision(number=number, before=text, after=text, is_withdrawn=True)


def restore_action(
    action: ActionItem, before: ActionState, after: ActionState
) -> ActionItem:
    """Put back the fields that an import changed and nobody has changed since."""
    restored = {
        name: value
        for name, value in asdict(before).items()
        if getattr(action, name) == getattr(after, name)
    }
    result = replace(action, **restored)
    if result.is_open and not action.is_open:
        return replace(result, done_on=None, done_by=None, reason="")
    return result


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
