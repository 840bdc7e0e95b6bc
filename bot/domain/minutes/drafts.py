"""Drafts of imported notes: what the preview shows and what saving it does."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta

from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.meetings import Attendance, Decision, Meeting, MinutesStatus
from bot.domain.minutes.imports import ImportedItem, ItemValues
from bot.domain.minutes.imports import NotesItemKind as NotesItemKind  # noqa: PLC0414
from bot.domain.minutes.models import MinutesSource
from bot.domain.minutes.notes import ParsedNotes, TextKind, match_existing

# About 150 pages; escaped for Markdown, it still fits into a version of the minutes.
MAX_NOTES = 450_000
MAX_DECISION = 2000
ITEM_FIELDS = ("text", "owners", "due")
OWNER_NOTE = "Owner in the notes: "
# Notes are often dated the day they were written up.
_DATE_TOLERANCE = timedelta(days=3)


@dataclass(frozen=True, slots=True, kw_only=True)
class NotesItem:
    """One proposed item in the preview.

    ``owners`` are person or cluster keys, or ``ALL_CLUSTERS``. ``written`` is an owner
    from the notes that could not be resolved, and ``candidates`` maps the keys of
    possible matches to labels. ``numbers`` are the stored decisions or actions that it
    duplicates, and ``current`` their values when it was previewed. ``read`` is the item
    as the notes have it; None if it was added by hand. ``is_conflict`` means that
    saving it would replace a correction made since the last notes. ``is_cancelled``
    means that the notes report it as cancelled, or a motion as not carried.
    ``is_uncertain`` means that they may be closing another action than ``numbers``.
    """

    kind: NotesItemKind
    text: str
    selected: bool = True
    owners: tuple[str, ...] = ()
    written: str = ""
    candidates: Mapping[str, str] = field(default_factory=dict)
    due: date | None = None
    numbers: tuple[int, ...] = ()
    is_done: bool = False
    is_review: bool = False
    read: ImportedItem | None = None
    current: ItemValues | None = None
    is_conflict: bool = False
    is_cancelled: bool = False
    is_carried_forward: bool = False
    is_uncertain: bool = False
    agenda_item: str = ""

    @property
    def values(self) -> ItemValues:
        """The text, owners and due date that would be saved."""
        return ItemValues(text=self.text, owners=self.owners, due=self.due)

    @property
    def is_earlier(self) -> bool:
        """Whether the notes say that an earlier meeting set this action."""
        return self.is_review or self.is_carried_forward

    @property
    def changed_fields(self) -> tuple[str, ...]:
        """The fields in which saving would change the stored record."""
        return self._differences(self.values)

    @property
    def kept_fields(self) -> tuple[str, ...]:
        """The fields in which the stored record is kept although the notes differ."""
        differences = self._differences(self.read.read) if self.read else ()
        return tuple(name for name in differences if name not in self.changed_fields)

    def _differences(self, values: ItemValues) -> tuple[str, ...]:
        if self.current is None:
            return ()
        return tuple(
            name
            for name in ITEM_FIELDS
            if getattr(values, name)
            and getattr(values, name) != getattr(self.current, name)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class NotesDraft:
    """The result of parsing one text, with the edits made in the preview.

    ``meeting`` is None if saving will add a meeting on ``held_on``. ``stated_on`` and
    ``stated_meeting`` are what the notes themselves say. ``text`` is empty for
    attendance reports and transcripts, which are never stored. ``strangers`` are
    unrecognised attendees. ``read_attendance`` is what the notes say, and
    ``stored_attendance`` what the meeting had when they were read. ``replies`` are
    emails that may correct the notes, and ``omissions`` say what could not be read from
    their file. ``without_cluster`` are members who attended for no cluster.
    ``contradicted`` are closed actions to which the notes give another status.
    """

    token: str
    kind: TextKind = TextKind.NOTES
    text: str = ""
    file_name: str = ""
    meeting: int | None = None
    held_on: date
    stated_on: date | None = None
    stated_meeting: int | None = None
    attendance: Attendance = field(default_factory=Attendance)
    strangers: tuple[str, ...] = ()
    items: tuple[NotesItem, ...] = ()
    is_truncated: bool = False
    revision: int = 0
    read_attendance: Attendance | None = None
    stored_attendance: Attendance | None = None
    replies: tuple[str, ...] = ()
    omissions: tuple[str, ...] = ()
    without_cluster: tuple[str, ...] = ()
    contradicted: tuple[int, ...] = ()

    @property
    def is_attendance_only(self) -> bool:
        """Whether it comes from an attendance report or a transcript."""
        return self.kind is not TextKind.NOTES

    def with_ticks(self, ticks: Mapping[int, bool]) -> "NotesDraft":
        """Return a copy with items ticked or unticked by index."""
        items = (
            replace(item, selected=ticks.get(index, item.selected))
            for index, item in enumerate(self.items)
        )
        return replace(self, items=tuple(items))

    def with_item(self, index: int, item: NotesItem) -> "NotesDraft":
        """Return a copy with one item replaced; an index past the end appends it."""
        items = (*self.items[:index], item, *self.items[index + 1 :])
        return replace(self, items=items, revision=self.revision + 1)


@dataclass(frozen=True, slots=True, kw_only=True)
class NotesPreview:
    """A draft with what is needed to show it.

    ``names`` has printable names and ``accounts`` Slack ids, both by key. ``clusters``
    are the keys of the active ones; ``meetings`` are those that can have notes.
    ``next_meeting`` is the day on which undated actions are due. ``has_edits`` means
    that the text of the minutes was edited after the last notes.
    """

    sig_id: int
    draft: NotesDraft
    today: date
    meeting: Meeting | None = None
    meetings: tuple[Meeting, ...] = ()
    next_meeting: date | None = None
    names: Mapping[str, str] = field(default_factory=dict)
    accounts: Mapping[str, str] = field(default_factory=dict)
    clusters: tuple[str, ...] = ()
    replies: int = 0
    may_save: bool = False
    has_edits: bool = False

    @property
    def is_locked(self) -> bool:
        """Whether the meeting's minutes are approved, so that nothing can be saved."""
        meeting = self.meeting
        return meeting is not None and meeting.minutes_status is MinutesStatus.APPROVED


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportedNotes:
    """What saving a draft changed.

    ``is_posted`` means that the minutes were circulated. ``replaced_edits`` counts the
    edited passages that the notes changed too.
    """

    sig_id: int
    record: MinutesSource
    decisions: int = 0
    actions: int = 0
    updated: int = 0
    done: int = 0
    is_posted: bool = False
    is_attendance_only: bool = False
    replaced_edits: int = 0
    cancelled: int = 0
    withdrawn: int = 0
    reopened: int = 0


def match_meeting(
    parsed: ParsedNotes, past: Sequence[Meeting], *, today: date
) -> Meeting | None:
    """Return the meeting that notes belong to; None if there was none on their date.

    ``past`` are the meetings that can have notes, the latest first.
    """
    if by_number := next((m for m in past if m.number == parsed.meeting), None):
        return by_number
    day = parsed.held_on
    if day is None or day > today:
        return next(iter(past), None)
    near = [m for m in past if abs(m.starts_local.date() - day) <= _DATE_TOLERANCE]
    return min(near, key=lambda m: abs(m.starts_local.date() - day), default=None)


def link_decisions(
    items: Sequence[NotesItem], stored: Iterable[Decision]
) -> list[NotesItem]:
    """Link proposed decisions to the stored ones that they duplicate."""
    taken = {number for item in items for number in item.numbers}
    texts = {d.number: d.text for d in stored if d.number not in taken}
    unlinked = ["" if item.numbers else item.text for item in items]
    numbers = match_existing(unlinked, texts)
    return [
        replace(item, numbers=(number,)) if number else item
        for item, number in zip(items, numbers, strict=True)
    ]


def link_actions(
    items: Sequence[NotesItem],
    stored: Sequence[ActionItem],
    *,
    meeting: int | None,
    cluster_of: Mapping[str, str],
) -> list[NotesItem]:
    """Link proposed actions to the stored ones that they duplicate.

    Actions with the same owner are matched first. Another owner's action matches only
    if it is from this meeting (a correction) or is being reviewed. ``cluster_of`` maps
    each person's and cluster's key to its cluster's key.
    """
    linked = list(items)
    by_owner = defaultdict(list)
    for index, item in enumerate(items):
        is_review = item.is_done or item.is_review
        by_owner[item.owners, is_review, item.is_carried_forward].append(index)
    # If a task is reported done and set again, the report is about an earlier copy.
    set_again = {item.text for item in items if not (item.is_done or item.is_review)}
    reviewable = [a for a in stored if a.meeting != meeting or a.title not in set_again]
    for is_strict in (True, False):
        for (owners, is_review, is_carried), indexes in by_owner.items():
            taken = {number for link in linked for number in link.numbers}
            candidates = []
            for action in reviewable if is_review else stored:
                is_current = action.meeting == meeting or is_review
                # A task that is set again is new, unlike one that is carried forward.
                status_fits = action.is_open or is_current or is_carried
                if action.number in taken or not status_fits:
                    continue
                if is_strict:
                    owner_fits = _is_owned(action, owners, cluster_of)
                else:
                    owner_fits = is_current or not (owners and action.owner)
                if owner_fits:
                    candidates.append(action)
            unlinked = [index for index in indexes if not linked[index].numbers]
            groups = _group_copies(candidates, cluster_of, meeting) if unlinked else {}
            matches = match_existing([items[index].text for index in unlinked], groups)
            for index, numbers in zip(unlinked, matches, strict=True):
                linked[index] = replace(items[index], numbers=numbers or ())
    return linked


def without_later_copies(
    actions: Sequence[ActionItem], later_meetings: Collection[int]
) -> list[ActionItem]:
    """Leave out a monthly task's later copies, which older notes cannot refer to."""
    known = {(a.title, a.owner) for a in actions if a.meeting not in later_meetings}
    return [
        action
        for action in actions
        if action.meeting not in later_meetings
        or (action.title, action.owner) not in known
    ]


def apply_review(
    items: Iterable[NotesItem], stored: Iterable[ActionItem]
) -> Iterator[NotesItem]:
    """Yield linked actions as the preview offers them.

    An action that the notes report as done or cancelled becomes a DONE or CANCEL item
    if it is still open.
    """
    open_numbers = {action.number for action in stored if action.is_open}
    for item in items:
        still_open = tuple(n for n in item.numbers if n in open_numbers)
        stays_closed = item.is_earlier and item.numbers and not still_open
        if item.is_done and still_open:
            kind = NotesItemKind.CANCEL if item.is_cancelled else NotesItemKind.DONE
            yield replace(item, kind=kind, selected=True, numbers=still_open)
        elif not (item.is_done or stays_closed):
            yield item


def propose_cancellations(
    items: Iterable[NotesItem], stored: Iterable[ActionItem]
) -> Iterator[NotesItem]:
    """Yield an unticked offer to cancel each open action that the notes leave out."""
    mentioned = {number for item in items for number in item.numbers}
    by_title = defaultdict(list)
    for action in stored:
        if action.is_open and action.number not in mentioned:
            by_title[action.title].append(action.number)
    for title, numbers in by_title.items():
        yield NotesItem(
            kind=NotesItemKind.CANCEL, text=title, selected=False, numbers=(*numbers,)
        )


def _is_owned(
    action: ActionItem, owners: Collection[str], cluster_of: Mapping[str, str]
) -> bool:
    """Whether an action belongs to one of these owners, or to their cluster."""
    owner = action.owner or ""
    cluster = cluster_of.get(owner)
    if ALL_CLUSTERS in owners:
        return cluster == owner
    is_their_cluster = any(cluster_of.get(key) == owner for key in owners)
    return (
        owner in owners
        or cluster in owners
        or is_their_cluster
        or not (owner or owners)
    )


def _group_copies(
    actions: Iterable[ActionItem], cluster_of: Mapping[str, str], meeting: int | None
) -> dict[tuple[int, ...], str]:
    """Map action numbers to titles, treating per-cluster copies as one action.

    Among equal titles the first wins a match: this meeting's, then open ones.
    """
    groups = defaultdict(list)
    for action in sorted(actions, key=lambda a: (a.meeting != meeting, not a.is_open)):
        is_cluster = action.owner and cluster_of.get(action.owner) == action.owner
        number = 0 if is_cluster else action.number
        groups[action.title, action.meeting, number].append(action)
    titles = {}
    for group in groups.values():
        first = group[0]
        numbers = tuple(sorted(copy.number for copy in group))
        if first.title.endswith("…") and first.detail:
            titles[numbers] = first.detail
        else:
            titles[numbers] = first.title
    return titles
