"""Notes, versions of the minutes, and the feedback on them."""

import operator
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import astuple, dataclass, field, replace
from datetime import date, datetime

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.numbers import format_numbers
from bot.domain.actions.statements import ActionCancelReason
from bot.domain.common.text import series
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes.imports import NotesImport

MAX_CORRECTION = 2000
MAX_REASON = 150
NO_OWNER = "owner to be confirmed"
LATER_ADDITIONS = "## Later additions"


@dataclass(frozen=True, slots=True, kw_only=True)
class Note:
    """A note taken in a meeting. The minutes never name its author."""

    id: int = 0
    meeting_id: int = 0
    meeting: int = 0
    position: int = 0
    text: str
    agenda_item_id: int | None = None
    author_id: int | None = None
    version: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedNote:
    """A saved note and its meeting."""

    note: Note
    meeting: Meeting

    @property
    def is_late(self) -> bool:
        """Whether the meeting is over."""
        return self.meeting.status is MeetingStatus.HELD


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesCoverage:
    """The highest note, decision and action ids that a minutes version covers."""

    note: int = 0
    decision: int = 0
    action: int = 0

    def exceeds(self, other: MinutesCoverage) -> bool:
        """Whether this covers any record that the other does not."""
        return any(map(operator.gt, astuple(self), astuple(other), strict=True))


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesVersion:
    """A version of the minutes. Its text never changes, but it can be withdrawn."""

    revision: int
    body: str
    sha256: str
    takes_in: MinutesCoverage = MinutesCoverage()
    author_id: int | None = None
    reason: str = ""
    made_at: datetime | None = None
    withdrawn_at: datetime | None = None
    withdrawn_reason: str | None = None
    notes_import: NotesImport | None = None

    @property
    def is_withdrawn(self) -> bool:
        """Whether it is only kept as history."""
        return self.withdrawn_at is not None


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesFeedback:
    """Feedback on circulated minutes. Empty text means that they look right."""

    id: int = 0
    meeting_id: int
    meeting: int = 0
    revision: int
    person_id: int | None
    text: str = ""
    is_settled: bool = False
    sig_id: int = 0
    user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesApproval:
    """The approved revision, and the meeting that approved it, if any."""

    revision: int
    approved_on: date
    meeting: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutedAction:
    """An action in the minutes. ``last`` is its last copy if all clusters have one."""

    action: ActionItem
    owner: str = ""
    last: ActionItem | None = None
    numbers: tuple[int, ...] = ()
    newcomer: str = ""  # the part of ``owner`` who hadn't joined yet

    @property
    def ref(self) -> str:
        """Its number, or the numbers of its copies."""
        if self.numbers:
            return format_numbers(self.numbers)
        return f"{self.action.ref} to {self.last.ref}" if self.last else self.action.ref


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionRow:
    """An action in the table that ends the minutes, as it stood after that meeting.

    ``written`` are its wordings in the notes, and ``amended`` the fields that were
    saved with other values than the notes have. ``is_assigned`` means that they name
    its owner. ``earlier_details`` are from the earlier minutes that assigned it.
    """

    numbers: tuple[int, ...]
    text: str
    owner: str
    due: date | None
    status: str
    written: frozenset[str] = frozenset()
    amended: frozenset[str] = frozenset()
    is_assigned: bool = False
    evidence: str = ""
    earlier_details: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutedAttendance:
    """Attendance for the minutes: cluster names and free-text guests.

    The quorum is ``needed`` of ``seats`` clusters. ``is_met`` is None if attendance was
    not recorded.
    """

    clusters: tuple[str, ...] = ()
    apologies: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    externals: int = 0
    seats: int = 0
    needed: int = 0
    is_met: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesSource:
    """Everything recorded about a meeting, from which its minutes are generated.

    ``read_out`` holds the actions completed since the previous meeting.
    ``is_time_known`` is False if notes added the meeting, as they only give its day.
    ``has_statements`` is only loaded for editing. ``listed`` are the references of the
    records in the saved notes, which may have belonged to earlier minutes then.
    ``was_posted`` is set by a circulation that had nothing new to post. ``corrects``
    is the version that was posted before, and only loaded for messages.
    ``action_table`` and ``next_meeting`` are only loaded for reading.
    """

    group: str
    meeting: Meeting
    present: MinutedAttendance = MinutedAttendance()
    notes: tuple[Note, ...] = ()
    decisions: tuple[RecordedDecision, ...] = ()
    actions: tuple[MinutedAction, ...] = ()
    read_out: tuple[MinutedAction, ...] = ()
    versions: tuple[MinutesVersion, ...] = ()
    answers: tuple[MinutesFeedback, ...] = ()
    approval: MinutesApproval | None = None
    is_time_known: bool = True
    has_statements: bool = False
    listed: frozenset[str] = frozenset()
    was_posted: bool = False
    corrects: MinutesVersion | None = None
    action_table: tuple[ActionRow, ...] | None = field(default=None, compare=False)
    next_meeting: date | None = field(default=None, compare=False)

    @property
    def newest(self) -> MinutesVersion | None:
        """The latest version that has not been withdrawn, if there is one."""
        return latest_version(self.versions)

    @property
    def is_withdrawn(self) -> bool:
        """Whether there have been minutes, and all their versions are withdrawn."""
        return bool(self.versions) and self.newest is None

    @property
    def is_blank(self) -> bool:
        """Whether there are no minutes and no records to generate them from."""
        is_written = self.meeting.minutes_status is not MinutesStatus.NONE
        return not (
            is_written or self.versions or self.notes or self.decisions or self.actions
        )

    @property
    def revision(self) -> int:
        """The latest revision number, or 0 if there is none."""
        return self.newest.revision if self.newest else 0

    @property
    def takes_in(self) -> MinutesCoverage:
        """The records that a version written now would cover."""
        return MinutesCoverage(
            note=max((note.id for note in self.notes), default=0),
            decision=max((item.decision.id for item in self.decisions), default=0),
            action=max(
                ((item.last or item.action).id for item in self.actions), default=0
            ),
        )

    @property
    def without_listed(self) -> MinutesSource:
        """The same record, with only what can be an addition to the text."""
        refs = self.listed
        return replace(
            self,
            decisions=tuple(d for d in self.decisions if d.decision.ref not in refs),
            actions=tuple(a for a in self.actions if a.action.ref not in refs),
        )

    @property
    def corrections(self) -> tuple[MinutesFeedback, ...]:
        """The unresolved corrections."""
        return tuple(a for a in self.answers if a.text and not a.is_settled)

    def to_resolve(self, answer_id: int = 0) -> dict[int, bool]:
        """Return which suggestions a correction answers: the named or only one."""
        is_alone = len(self.corrections) == 1
        return {each.id: is_alone or each.id == answer_id for each in self.corrections}

    @property
    def agreed(self) -> int:
        """The number of people who have confirmed the latest version."""
        return sum(not a.text and a.revision == self.revision for a in self.answers)


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedFeedback:
    """Saved feedback. ``is_new`` is False if it repeats earlier feedback."""

    feedback: MinutesFeedback
    is_new: bool


def latest_version(versions: Sequence[MinutesVersion]) -> MinutesVersion | None:
    """Return the latest version that has not been withdrawn."""
    return next((v for v in reversed(versions) if not v.is_withdrawn), None)


def minuted_actions(
    actions: Iterable[ActionItem],
    *,
    names: Mapping[str, str],
    clusters: Collection[str],
) -> tuple[MinutedAction, ...]:
    """Return actions for the minutes, merging per-cluster copies into one line.

    ``names`` maps owner keys to names, and ``clusters`` holds the active clusters'
    keys.
    """
    groups: dict[object, list[ActionItem]] = defaultdict(list)
    for action in actions:
        # What later minutes cancel was still agreed, unlike an action saved by mistake.
        was_agreed = action.reason in {
            ActionCancelReason.REPORTED,
            ActionCancelReason.REPLACED,
        }
        if was_agreed or action.status is not ActionStatus.CANCELLED:
            is_shared = action.owner in clusters and not action.co_owners
            groups[
                (action.title, action.meeting) if is_shared else action.number
            ].append(action)
    lines = []
    for first, *rest in groups.values():
        keys = [first.owner, *first.co_owners, *(copy.owner for copy in rest)]
        owner = series([*dict.fromkeys(names.get(key, "") for key in keys if key)])
        if rest and set(keys) == set(clusters):
            owner = f"all {len(clusters)} clusters"
        lines.append(
            MinutedAction(
                action=first,
                owner=owner,
                last=rest[-1] if rest else None,
                numbers=tuple(copy.number for copy in (first, *rest)),
            )
        )
    return tuple(lines)
