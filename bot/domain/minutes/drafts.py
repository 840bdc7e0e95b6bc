"""Drafts of imported notes: what the preview shows and what saving it does."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from itertools import islice

from bot.domain.actions import ActionStatus
from bot.domain.actions.models import ALL_CLUSTERS
from bot.domain.group.models import Person
from bot.domain.meetings import Attendance, Decision, Meeting, MinutesStatus
from bot.domain.minutes.answers import WHO_CAME, Answers, Question, UnclearRow
from bot.domain.minutes.approvals import Approval, states_adoption
from bot.domain.minutes.imports import ImportedItem, ItemValues
from bot.domain.minutes.imports import NotesItemKind as NotesItemKind  # noqa: PLC0414
from bot.domain.minutes.models import MinutesCoverage, MinutesFeedback, MinutesSource
from bot.domain.minutes.notes import ParsedNotes, TextKind, match_existing
from bot.domain.minutes.text_changes import TextChange

# About 150 pages; escaped for Markdown, it still fits into a version of the minutes.
MAX_NOTES = 450_000
_SEARCHED_TEXT = 20_000
# More would not fit in a message.
_MAX_OVERLOOKED = 10
MAX_DECISION = 2000
ITEM_FIELDS = ("text", "owners", "due")
# The other parts of a preview are numbered from here, beyond any item.
FIRST_APPROVAL = 10_000
FIRST_TO_REVIEW = 15_000
FIRST_ROW = 20_000
FIRST_SUGGESTION = 30_000
FIRST_GUEST = 100_000_000
NEW_RECORD = "new"
LEFT_OUT = "none"
OWNER_NOTE = "Owner in the notes: "
OWN_DOWNLOAD = (
    "This is my own download of the minutes of M-{number}, so I can't take corrections "
    "from it. Open the minutes and select Correct, or send me your own file again."
)
# Notes are often dated the day they were written up.
DATE_TOLERANCE = timedelta(days=3)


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
    ``is_uncertain`` means that it is unclear which clusters have closed their copies.

    ``row``, ``due_text``, ``remark`` and ``is_open`` are as in ``ProposedAction``, and
    ``closed_for`` are the only clusters that the remark closes it for, and
    ``cancelled_for`` those of them that have dropped it. ``done_on`` is the remark's
    date. ``choices`` are the actions that it may be, while the user has not answered.
    ``is_shared`` means that ``numbers`` are all the copies of an action for all
    clusters, and ``is_copy`` that they are some or all. ``adopts`` maps the ids of
    unmatched statements about this action to their meetings. ``edited`` are the fields
    edited in this preview, ``read_status`` the status before that, and ``corrected``
    the fields edited in the text of the minutes. ``is_unread`` marks a status or date
    that was not understood. ``prefilled`` are the cells that a template came with, and
    ``is_fresh`` means that the others were written for this meeting, so that none of
    them is a copy. ``warning`` explains an offer that the notes do not make themselves.
    ``replaces`` are the task's actions with another scope, ``ended`` those of them that
    saving cancels, and ``is_replaced`` means that later minutes replace this one.

    ``result`` is the action after saving, ``closed_as`` and ``closed_on`` its closure,
    ``affected`` the copies whose status changes, and ``with_own_date`` those that are
    due on another day. ``is_omitted`` means that only the earlier notes have the item.
    ``reopened`` are the affected copies that open again, and ``overruled_by`` is a
    later meeting whose minutes say something else. ``left_open`` are the copies that
    stay open although the item closes them. ``entry`` is what was written in a place
    of a template, and ``named`` the clusters that an unclear status mentions.
    ``identified`` pairs an unknown name with the owner that the user says it means.
    ``newcomers`` are Slack's ids of the ``written`` owners, if all are in the channel.
    ``hinted`` is another owner or date that the row's ``comment`` mentions.
    ``is_untouched`` marks a suggestion that the user has yet to tick or leave out.
    ``report`` is what free notes say about an open action.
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
    row: str | None = None
    due_text: str = ""
    remark: str = ""
    is_open: bool = False
    closed_for: tuple[str, ...] = ()
    cancelled_for: tuple[str, ...] = ()
    done_on: date | None = None
    choices: Mapping[int, ItemValues] = field(default_factory=dict)
    is_linked_by_hand: bool = False
    is_shared: bool = False
    is_copy: bool = False
    adopts: Mapping[int, int] = field(default_factory=dict)
    edited: tuple[str, ...] = ()
    read_status: ActionStatus | None = None
    corrected: tuple[str, ...] = ()
    is_unread: bool = False
    is_suggestion: bool = False
    prefilled: tuple[str, ...] = ()
    is_fresh: bool = False
    warning: str = ""
    replaces: tuple[int, ...] = ()
    ended: tuple[int, ...] = ()
    is_replaced: bool = False
    result: ItemValues | None = None
    closed_as: ActionStatus | None = None
    closed_on: date | None = None
    affected: tuple[int, ...] = ()
    reopened: tuple[int, ...] = ()
    left_open: tuple[int, ...] = ()
    overruled_by: int | None = None
    with_own_date: tuple[int, ...] = ()
    is_omitted: bool = False
    entry: str = ""
    questions: tuple[Question, ...] = ()
    named: tuple[str, ...] = ()
    identified: tuple[tuple[str, str], ...] = ()
    newcomers: tuple[str, ...] = ()
    comment: str = ""
    hinted: ItemValues = field(default_factory=ItemValues)
    is_untouched: bool = False
    report: str = ""

    @property
    def is_asked(self) -> bool:
        """Whether the preview has an open question about it."""
        return bool(self.choices or self.questions)

    @property
    def is_unanswered_change(self) -> bool:
        """Whether a sentence may postpone it or hand it over, with no answer yet."""
        return bool(self.comment and self.questions) and not self.entry

    @property
    def is_for_some_clusters(self) -> bool:
        """Whether it is about some clusters' copies of a task for all of them."""
        return self.is_copy and ALL_CLUSTERS not in self.outcome.owners

    @property
    def is_mention(self) -> bool:
        """Whether it is a line in a review, such as "Room booked", with no status."""
        has_status = self.is_open or self.is_carried_forward or self.is_done or self.row
        return self.has_free_status or (self.is_review and not has_status)

    @property
    def has_free_status(self) -> bool:
        """Whether it is an unnumbered row with a status such as "Sent on 3 May"."""
        is_free = self.is_unread and not (self.closed_for or self.entry)
        return self.row == "" and bool(self.remark) and is_free

    @property
    def is_declined(self) -> bool:
        """Whether it is a new entry of a template that the user has left out."""
        return bool(self.entry) and not (self.selected or self.is_asked or self.numbers)

    @property
    def is_decision(self) -> bool:
        """Whether it is about a decision rather than an action."""
        return self.kind in {NotesItemKind.DECISION, NotesItemKind.WITHDRAW}

    @property
    def is_editable(self) -> bool:
        """Whether it is an item of these notes, rather than one that they leave out."""
        return not self.is_omitted and self.kind is not NotesItemKind.WITHDRAW

    @property
    def records(self) -> tuple[int, ...]:
        """The numbers of all stored records that it says something about."""
        return self.numbers + self.replaces

    @property
    def cells(self) -> ItemValues:
        """The text, owners and due date before any edit in the preview."""
        return self.read.read if self.read else self.values

    @property
    def outcome(self) -> ItemValues:
        """The text, owners and due date that the record will have."""
        return self.result or self.values

    @property
    def values(self) -> ItemValues:
        """The text, owners and due date that the item states."""
        return ItemValues(text=self.text, owners=self.owners, due=self.due)

    @property
    def is_earlier(self) -> bool:
        """Whether the notes say that an earlier meeting set this action."""
        return self.is_review or self.is_carried_forward

    @property
    def changed_fields(self) -> tuple[str, ...]:
        """The fields in which saving would change the stored record."""
        return self._differences(self.outcome)

    @property
    def is_unchanged(self) -> bool:
        """Whether it is about a stored record, and leaves that as it is."""
        return self.current is not None and not (self.affected or self.changed_fields)

    @property
    def is_proposal(self) -> bool:
        """Whether it asks for an answer, unlike a suggestion or a mere repetition."""
        if self.is_decision and (self.changed_fields or self.kept_fields):
            return True
        if self.is_unchanged and not (self.is_unread or self.unknown_owner):
            return False
        return self.selected or self.is_conflict or self.is_asked

    @property
    def kept_fields(self) -> tuple[str, ...]:
        """The fields in which the stored record is kept although the notes differ."""
        differences = self._differences(self.read.read) if self.read else ()
        applied = set(self.changed_fields)
        if self.is_copy and self.owners:  # they only say which copies are meant
            applied.add("owners")
        return tuple(name for name in differences if name not in applied)

    @property
    def overruled_fields(self) -> tuple[str, ...]:
        """The fields that saving would change, but not to what the item says."""
        stated = (name for name in self.changed_fields if getattr(self, name))
        return tuple(n for n in stated if getattr(self, n) != getattr(self.outcome, n))

    @property
    def is_status_overruled(self) -> bool:
        """Whether saving would close an open row's action, or reopen a closed one's."""
        if self.is_done:
            return bool(self.reopened) and not self.closed_for
        return self.affected != self.reopened

    @property
    def unknown_owner(self) -> str:
        """The name in the notes that could not be resolved, unless the user has."""
        return self.written if self.owners == self.cells.owners else ""

    @property
    def link(self) -> str:
        """The reference of its record, ``NEW_RECORD``, or empty if that is unclear."""
        if self.records:
            return f"{'D' if self.is_decision else 'A'}-{self.records[0]}"
        return "" if self.choices or self.adopts else NEW_RECORD

    @property
    def stated_status(self) -> ActionStatus:
        """Whether the preview shows it as open, done or cancelled."""
        if self.closed_as or self.numbers:
            return self.closed_as or ActionStatus.OPEN
        return self.status

    @property
    def status(self) -> ActionStatus:
        """Whether the item says that it is open, done or cancelled."""
        if not self.is_done:
            return ActionStatus.OPEN
        return ActionStatus.CANCELLED if self.is_cancelled else ActionStatus.DONE

    def with_edits(self, values: ItemValues) -> NotesItem:
        """Return it ticked, with the values that differ from those in the preview."""
        changes = {
            name: getattr(values, name)
            for name in ITEM_FIELDS
            if getattr(values, name) != getattr(self.outcome, name)
        }
        item = replace(
            self,
            **changes,
            selected=True,
            edited=(*self.edited, *changes),
            questions=(),
        )
        if self.is_decision and self.result and "text" in changes:
            # It no longer repeats another meeting's decision.
            return replace(item, numbers=(), current=None, result=None)
        added = [key for key in values.owners if key not in self.owners]
        is_nickname = self.written and not (self.candidates or self.newcomers)
        if "owners" in changes and is_nickname and len(added) == 1:
            item = replace(item, identified=((self.written, added[0]),))
        return replace(item, candidates={}) if "owners" in changes else item

    def with_tick(self, *, is_ticked: bool | None) -> NotesItem:
        """Return it as its checkbox stands, if it has one."""
        if is_ticked in {None, self.selected}:
            return self
        return replace(self, selected=bool(is_ticked), is_untouched=False)

    def without_question(self, question: Question) -> NotesItem:
        """Return it with a question settled."""
        return replace(
            self, questions=tuple(q for q in self.questions if q is not question)
        )

    def with_status(self, status: ActionStatus) -> NotesItem:
        """Return it with the status that the user has chosen."""
        return replace(
            self,
            is_open=status is ActionStatus.OPEN,
            is_done=status is not ActionStatus.OPEN,
            is_cancelled=status is ActionStatus.CANCELLED,
            is_carried_forward=False,
            closed_for=(),
            cancelled_for=(),
            is_unread=False,
            read_status=self.read_status or self.status,
            edited=(*self.edited, "status"),
        )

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
class Reading:
    """A way to take notes: as those of a meeting, or one part of a running document.

    ``part`` counts from 1, and 0 is the whole text. ``day`` is the day of that part, or
    else of the meeting.
    """

    day: date
    meeting: int | None = None
    part: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Correction:
    """The whole text that is proposed in place of a revision of the minutes.

    ``lost`` are the earlier edits that resent notes have no place for. A typed text
    has its author's ``reason``, and the records that it ``takes_in``. Only
    ``bot.compat`` uses ``former_merge``, to keep a script's choices between calls.
    """

    revision: int
    body: str
    lost: tuple[TextChange, ...] = ()
    reason: str = ""
    takes_in: MinutesCoverage | None = None
    former_merge: dict[str, object] = field(default_factory=dict, compare=False)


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
    ``contradicted`` are the actions to which the notes give a status other than done.

    ``basis`` is the version of the group's statements that the items were matched with.
    ``document`` is the whole text if ``text`` is one meeting's part of it. ``readings``
    are other ways to take the notes; if ``must_choose``, saving waits for a choice.
    ``edit_of`` is the revision of the minutes that the items come from: from an edit to
    its text, or from its lists if ``is_by_hand``. ``unstated`` are other meetings'
    decisions that the edit has removed. ``is_download`` means that the text is the
    meeting's own minutes, which can't be saved as notes. If there is a
    ``correction``, the items come from its text. ``changes`` are the differences from
    the minutes in force, and ``resolves`` says which suggestions they answer, by id.
    ``untouched`` counts the rows of a template that say nothing. ``guests`` says who
    has been ticked to get this version by email, by person id. ``expected`` is the
    attendance according to the replies. ``to_review`` are open actions that the notes
    don't mention; ticking one closes it. ``guessed_from`` locates the upload, if it may
    be something other than notes.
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
    basis: int | None = None
    document: str = ""
    readings: tuple[Reading, ...] = ()
    must_choose: bool = False
    edit_of: int | None = None
    unstated: tuple[int, ...] = ()
    is_by_hand: bool = False
    is_download: bool = False
    is_template: bool = False
    approvals: tuple[Approval, ...] = ()
    unread: tuple[str, ...] = ()
    has_old_table: bool = False
    correction: Correction | None = None
    changes: tuple[TextChange, ...] = ()
    resolves: Mapping[int, bool] = field(default_factory=dict)
    unclear: tuple[UnclearRow, ...] = ()
    answers: Answers = field(default_factory=dict)
    untouched: int = 0
    guests: Mapping[int, bool] = field(default_factory=dict)
    expected: Attendance = field(default_factory=Attendance)
    to_review: tuple[NotesItem, ...] = ()
    guessed_from: str = ""

    @property
    def searched_text(self) -> str:
        """The part of the text that is searched for answers to routine questions."""
        return self.text[:_SEARCHED_TEXT]

    @property
    def unmentioned(self) -> dict[int, NotesItem]:
        """The actions to review that no change or question is about, by index."""
        mentioned = {
            number
            for item in self.items
            if not item.is_decision
            if item.is_asked or (item.selected and not item.is_unchanged)
            for number in (*item.records, *item.choices)
        }
        return {
            index: item
            for index, item in enumerate(self.to_review, start=FIRST_TO_REVIEW)
            if mentioned.isdisjoint(item.numbers)
        }

    @property
    def overlooked(self) -> dict[int, NotesItem]:
        """The first suggestions and changes that saving would drop, by index."""
        finished = {item.numbers for item in self.to_review if item.selected}
        found = (
            (index, item)
            for index, item in (*enumerate(self.items), *self.unmentioned.items())
            if item.is_unanswered_change
            or (
                item.is_untouched and not item.selected and item.numbers not in finished
            )
        )
        return dict(islice(found, _MAX_OVERLOOKED))

    @property
    def open_rows(self) -> dict[int, UnclearRow]:
        """The rows of attendance and approvals that await an answer, by index."""
        offered = {each.ref for each in self.approvals}
        return {
            index: row
            for index, row in enumerate(self.unclear, start=FIRST_ROW)
            if row.key not in self.answers
            if row.subject in offered or not row.is_approval
            if row != WHO_CAME or not self.attendance.present
        }

    @property
    def is_edit(self) -> bool:
        """Whether it comes from the minutes themselves, rather than from notes."""
        return self.edit_of is not None

    @property
    def is_attendance_only(self) -> bool:
        """Whether it comes from an attendance report or a transcript."""
        return self.kind is not TextKind.NOTES

    @property
    def actions(self) -> set[int]:
        """The numbers of the stored actions that its items are about."""
        return {n for item in self.items if not item.is_decision for n in item.records}

    @property
    def has_edited_attendance(self) -> bool:
        """Whether an edit to the text changes the recorded attendance."""
        return self.is_edit and self.attendance != Attendance()

    @property
    def has_proposals(self) -> bool:
        """Whether it has anything to answer."""
        items = (item.is_proposal for item in self.items)
        approvals = (each.selected for each in self.approvals)
        return any(items) or any(approvals) or self.has_edited_attendance

    def stays_draft(self, meeting: Meeting | None) -> bool:
        """Whether saving it leaves a meeting's minutes unposted."""
        is_posted = meeting and meeting.minutes_status is MinutesStatus.CIRCULATED
        return not is_posted and (self.is_attendance_only or self.is_edit)

    def states(self, approval: Approval) -> bool:
        """Whether a ticked decision says that this recommendation is adopted."""
        return not (approval.is_minutes or approval.is_reversal) and any(
            states_adoption(item.text, approval.ref, approval.title)
            for item in self.items
            if item.kind is NotesItemKind.DECISION and item.selected
        )

    def with_ticks(self, ticks: Mapping[int, bool]) -> NotesDraft:
        """Return a copy with items ticked or unticked by index."""
        items = (
            item.with_tick(is_ticked=ticks.get(index))
            for index, item in enumerate(self.items)
        )
        approvals = (
            replace(each, selected=ticks.get(index, each.selected))
            for index, each in enumerate(self.approvals, start=FIRST_APPROVAL)
        )
        to_review = (
            item.with_tick(is_ticked=ticks.get(index))
            for index, item in enumerate(self.to_review, start=FIRST_TO_REVIEW)
        )
        resolves = {
            answer_id: ticks.get(FIRST_SUGGESTION + answer_id, is_ticked)
            for answer_id, is_ticked in self.resolves.items()
        }
        guests = {at - FIRST_GUEST: ticks[at] for at in ticks if at > FIRST_GUEST}
        return replace(
            self,
            items=tuple(items),
            approvals=tuple(approvals),
            to_review=tuple(to_review),
            resolves=resolves,
            guests={**self.guests, **guests},
        )

    def with_item(self, index: int, item: NotesItem) -> NotesDraft:
        """Return a copy with one item replaced; an index past the end appends it."""
        items = (*self.items[:index], item, *self.items[index + 1 :])
        return replace(self, items=items, revision=self.revision + 1)


@dataclass(frozen=True, slots=True, kw_only=True)
class NotesPreview:
    """A draft with what is needed to show it.

    ``names`` has printable names and ``accounts`` Slack ids, both by key. ``clusters``
    are the keys of the active ones; ``meetings`` are those that can have notes.
    ``next_meeting`` is the day on which undated actions are due. ``has_edits`` means
    that the text of the minutes was edited after the last notes, and
    ``has_withdrawn_edits`` that withdrawn minutes had been. Posted minutes go to
    ``email_members``; ``email_guests``, by key, can be ticked. ``following`` is the
    meeting that the minutes will announce, and ``skipped`` are those that the notes
    call off.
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
    may_approve: bool = True
    has_withdrawn_edits: bool = False
    suggestions: tuple[MinutesFeedback, ...] = ()
    email_members: tuple[Person, ...] = ()
    email_guests: Mapping[str, Person] = field(default_factory=dict)
    following: Meeting | None = None
    skipped: tuple[Meeting, ...] = ()
    guests: Mapping[str, str] = field(default_factory=dict)
    skips_meeting: bool = False
    may_schedule: bool = False

    @property
    def is_locked(self) -> bool:
        """Whether the meeting's minutes are approved, so that nothing can be saved."""
        meeting = self.meeting
        return meeting is not None and meeting.minutes_status is MinutesStatus.APPROVED


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportedNotes:
    """What saving a draft changed.

    ``is_posted`` means that the minutes were circulated, and ``is_held_back`` that they
    differ from their records. ``replaced_edits`` counts the edits that resent notes
    have not taken over. ``skipped`` are the meetings that the notes call off.
    """

    sig_id: int
    record: MinutesSource
    decisions: int = 0
    actions: int = 0
    updated: int = 0
    done: int = 0
    is_posted: bool = False
    is_attendance_only: bool = False
    is_held_back: bool = False
    replaced_edits: int = 0
    cancelled: int = 0
    withdrawn: int = 0
    reopened: int = 0
    unanswered: int = 0
    open_items: tuple[NotesItem, ...] = ()
    open_rows: tuple[UnclearRow, ...] = ()
    skipped: tuple[Meeting, ...] = ()
    approvals: tuple[Approval, ...] = ()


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
    near = [m for m in past if abs(m.starts_local.date() - day) <= DATE_TOLERANCE]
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
