"""Parse a text into a draft: its meeting, attendance, decisions and actions."""

import uuid
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from itertools import compress

from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Role
from bot.domain.common.text import clean_with_tabs
from bot.domain.group.owners import OwnerIndex
from bot.domain.meetings import Attendance, Meeting, MinutesStatus
from bot.domain.minutes import corrections, reopening
from bot.domain.minutes import drafts as minutes_drafts
from bot.domain.minutes.drafts import MAX_NOTES, NotesDraft, NotesItem
from bot.domain.minutes.history import orphaned_actions, resent_actions, without_undone
from bot.domain.minutes.imports import (
    NotesImport,
    NotesItemKind,
    merge_attendance,
)
from bot.domain.minutes.notes import (
    Attendee,
    ParsedNotes,
    ProposedAction,
    TextKind,
    match_existing,
    parse_notes,
)
from bot.domain.minutes.notes.duplicates import distinct_text
from bot.sandbox import run
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UnitOfWork
from storage.actions import records as action_rows
from storage.group.directory import Directory
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

_EMPTY = "There's no text to read. Paste the notes or attach a file."
_TOO_LONG = (
    "These notes are longer than my limit of about 150 pages, so nothing has been "
    "saved. Please send them without their annexes."
)
_MAX_UNRECOGNISED = 30


def past_meetings(work: UnitOfWork) -> tuple[Meeting, ...]:
    """Return the meetings that can have notes, including today's, latest first."""

    def has_started(meeting: Meeting) -> bool:
        return not meeting.at(work.now).is_upcoming

    meetings = []
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        if meeting.is_cancelled:
            continue
        if has_started(meeting) or meeting.starts_local.date() <= work.today:
            meetings.append(meeting)
    # A meeting that has started ranks before one later today.
    meetings.sort(
        key=lambda meeting: (has_started(meeting), meeting.starts_at), reverse=True
    )
    return tuple(meetings)


def read(
    work: UnitOfWork, text: str, *, names: SlackNames, held: int | date | None = None
) -> NotesDraft:
    """Parse a text into a draft, together with its meeting's existing notes.

    ``held`` is the meeting's number or date. Without it, the meeting is inferred from
    the text.

    Raises:
        InvalidInputError: The text is empty or too long.
    """
    text = clean_with_tabs(text).strip()
    index = owners.index_of(work, names)
    past = past_meetings(work)
    likely = find_meeting(past, held) or next(iter(past), None)
    guess = likely.starts_local.date() if likely else work.today
    parsed = _parse(text, guess, index)
    if parsed.kind is TextKind.NOTES and len(text) > MAX_NOTES:
        raise InvalidInputError({"text": _TOO_LONG})
    meeting = find_meeting(past, held)
    stated = min(parsed.held_on or work.today, work.today)
    day = held if isinstance(held, date) else stated
    if meeting is None and not isinstance(held, date):
        meeting = minutes_drafts.match_meeting(parsed, past, today=work.today)
    day = meeting.starts_local.date() if meeting else day
    if day != guess and parsed.actions:  # "by Friday" counts from the meeting
        parsed = _parse(text, day, index)
    is_notes = parsed.kind is TextKind.NOTES
    notes = minutes_rows.list_notes(work.session, meeting.id) if meeting else ()
    if not (text or notes):
        raise InvalidInputError({"text": _EMPTY})
    if notes and is_notes:
        replies = "\n\n".join(note.text for note in notes)
        parsed = _merge_replies(parsed, _parse(replies, day, index))
    attendance, strangers, without_cluster = _attendance(work, parsed, index, meeting)
    versions = minutes_rows.versions(work.session, meeting.id) if meeting else ()
    earlier = corrections.imports_in_force(versions)
    items, contradicted = _items(
        work, parsed, index, meeting, earlier, day=day, has_text=bool(text)
    )
    return NotesDraft(
        token=new_token(),
        kind=parsed.kind,
        text=text if is_notes else "",
        meeting=meeting.number if meeting else None,
        held_on=day,
        stated_on=parsed.held_on,
        stated_meeting=held
        if isinstance(held, int) and not find_meeting(past, held)
        else parsed.meeting,
        attendance=_corrected(attendance, meeting, earlier) if is_notes else attendance,
        read_attendance=attendance if is_notes else None,
        stored_attendance=meeting.attendance if meeting else None,
        replies=parsed.replies,
        strangers=strangers,
        without_cluster=without_cluster,
        items=items,
        contradicted=contradicted,
        is_truncated=parsed.is_truncated,
    )


def new_token() -> str:
    """Return an identifier for a new draft."""
    return uuid.uuid4().hex[:16]


def find_meeting(past: Sequence[Meeting], held: int | date | None) -> Meeting | None:
    """Return the meeting with this number, or on this day."""
    return next((m for m in past if held in {m.number, m.starts_local.date()}), None)


def _parse(text: str, day: date, index: OwnerIndex) -> ParsedNotes:
    return run(partial(parse_notes, held_on=day, group=index), text)


def _merge_replies(notes: ParsedNotes, replies: ParsedNotes) -> ParsedNotes:
    """Add the items from the thread that are missing from the notes."""

    def is_new(new: Sequence[str], existing: Iterable[str]) -> list[bool]:
        return [
            match is None for match in match_existing(new, dict(enumerate(existing)))
        ]

    decisions = is_new(
        [d.text for d in replies.decisions], (d.text for d in notes.decisions)
    )
    actions = is_new([a.text for a in replies.actions], (a.text for a in notes.actions))
    return replace(
        notes,
        present=notes.present or replies.present,
        absent=notes.absent or replies.absent,
        decisions=(*notes.decisions, *compress(replies.decisions, decisions)),
        actions=(*notes.actions, *compress(replies.actions, actions)),
    )


def _attendance(
    work: UnitOfWork, parsed: ParsedNotes, index: OwnerIndex, meeting: Meeting | None
) -> tuple[Attendance, tuple[str, ...], tuple[str, ...]]:
    """Return the attendance, any unrecognised attendees and those without a cluster.

    A list in the notes replaces the stored attendance; a report or transcript adds to
    it.
    """
    stored = meeting.attendance if meeting else Attendance()
    people = work.directory().people
    external = {
        m.person.id for m in work.roster() if m.membership.role is Role.EXTERNAL
    }

    def resolve(
        attendees: Iterable[Attendee],
    ) -> tuple[list[str], list[str], list[str], list[str]]:
        clusters = list[str]()
        externals = list[str]()
        unknown = list[str]()
        without_cluster = list[str]()
        for attendee in attendees:
            match = index.attendee(attendee.name, attendee.organisation)
            keys = {c.cluster.key if c.cluster else "" for c in match.candidates}
            person = match.owner.person if match.owner else None
            if person and person.id in external:
                externals.append(people[person.id])
            elif keys == {""}:
                without_cluster.append(attendee.name)
            elif len(keys) == 1:
                clusters += keys
            elif not match.is_all:
                unknown.append(attendee.name or attendee.organisation)
        return clusters, externals, unknown, without_cluster

    present, externals, unknown, without_cluster = resolve(parsed.present)
    if parsed.kind is not TextKind.NOTES or not present:
        # Beside a list of those present, an absence overrides what was stored.
        absent = resolve(parsed.absent if parsed.present else ())[0]
        present = [*(key for key in stored.present if key not in absent), *present]
        externals = [*stored.external_present, *externals]
    excused = resolve(p for p in parsed.absent if p.is_excused)[0] or stored.apologies
    attendance = Attendance(
        present=tuple(dict.fromkeys(present)),
        apologies=tuple(key for key in dict.fromkeys(excused) if key not in present),
        external_present=tuple(dict.fromkeys(externals)),
    )
    strangers = tuple(dict.fromkeys(unknown))[:_MAX_UNRECOGNISED]
    return attendance, strangers, tuple(without_cluster)


def _corrected(
    attendance: Attendance, meeting: Meeting | None, earlier: Sequence[NotesImport]
) -> Attendance:
    """Keep the corrections made to the attendance since the last notes."""
    lists = [record.attendance_read for record in earlier if record.attendance_read]
    if meeting is None or not lists:
        return attendance
    return merge_attendance(meeting.attendance, old=lists[0], new=attendance)


def _items(
    work: UnitOfWork,
    parsed: ParsedNotes,
    index: OwnerIndex,
    meeting: Meeting | None,
    earlier: Sequence[NotesImport],
    *,
    day: date,
    has_text: bool,
) -> tuple[tuple[NotesItem, ...], tuple[int, ...]]:
    """Return the proposed items, and the closed actions that they contradict."""
    if parsed.kind is not TextKind.NOTES:
        return (), ()
    directory = work.directory()
    number = meeting.number if meeting else 0
    stored = action_rows.all_actions(work.session, work.sig.id, parties=directory)
    titles = {a.number: a.title for a in stored}
    decisions = [
        NotesItem(
            kind=NotesItemKind.DECISION,
            text=d.text,
            selected=d.selected,
            is_cancelled=d.has_failed,
        )
        for d in parsed.decisions
    ]
    known = (a for a in parsed.actions if a.text or a.number in titles)
    proposed = [_action(a, index, directory, titles) for a in known]
    actions = corrections.match_actions(
        proposed,
        _candidates(work, number, day, stored, [*decisions, *proposed]),
        earlier,
        meeting=meeting,
        cluster_of=owners.clusters_by_key(work),
    )
    decision_items = corrections.match_decisions(decisions, meeting, earlier)
    dropped: list[NotesItem] = []
    reopenings: list[NotesItem] = []
    if has_text and meeting and meeting.minutes_status is not MinutesStatus.NONE:
        dropped += minutes_drafts.propose_cancellations(
            actions, (a for a in stored if a.meeting == number)
        )
        dropped += corrections.propose_withdrawals(
            decision_items, decision_rows.of_meeting(work.session, meeting.id)
        )
        closed = reopening.closed_by_notes(stored, earlier, meeting)
        reopenings += reopening.propose(actions, closed)
    withdrawn = {item.numbers for item in dropped if item.selected}
    decision_items = [i for i in decision_items if i.numbers not in withdrawn]
    decision_items.sort(key=lambda item: not item.selected)
    action_items = _reviewed(actions, stored, earlier, reopenings)
    contradicted = tuple(reopening.contradicted(actions, stored, earlier))
    return (*decision_items, *action_items, *dropped, *reopenings), contradicted


def _candidates(
    work: UnitOfWork,
    meeting: int,
    day: date,
    stored: Iterable[ActionItem],
    items: Iterable[NotesItem],
) -> list[ActionItem]:
    """Return the stored actions that these items may duplicate."""
    imports = minutes_rows.all_imports(work.session, work.sig.id)
    later = {m.number for m in past_meetings(work) if m.starts_local.date() > day}
    resent = resent_actions(imports, {item.text for item in items})
    # When notes move to the right meeting, their actions count as that meeting's own.
    moved = resent & orphaned_actions(imports)
    actions = [
        replace(action, meeting=meeting) if action.number in moved else action
        for action in without_undone(stored, imports)
    ]
    # What has been finished since the notes were first saved is not set again.
    actions = corrections.as_open(actions, resent - moved)
    return minutes_drafts.without_later_copies(actions, later)


def _reviewed(
    actions: Iterable[NotesItem],
    stored: Iterable[ActionItem],
    earlier: Sequence[NotesImport],
    reopenings: Iterable[NotesItem],
) -> list[NotesItem]:
    """Return the actions to preview; one to be reopened only if it also changes."""
    reopened = {number for item in reopenings for number in item.numbers}
    items = corrections.review(actions, corrections.as_open(stored, reopened), earlier)
    shown = (i for i in items if i.changed_fields or reopened.isdisjoint(i.numbers))
    return sorted(shown, key=lambda item: (item.kind, not item.selected))


def _action(
    action: ProposedAction,
    index: OwnerIndex,
    directory: Directory,
    titles: dict[int, str],
) -> NotesItem:
    matches = [index.resolve(name) for name in action.owners]
    keys = [owners.key_of(m.owner, directory) for m in matches if m.owner]
    if any(m.is_all for m in matches):
        keys = [ALL_CLUSTERS]
        matches = []
    ambiguous = next((m for m in matches if m.is_ambiguous), None)
    # Other groups number their actions too: A-3 is ours only if the words fit.
    number = action.number or 0
    is_ours = number in titles and (
        action.is_done
        or action.is_review
        or not action.text
        or match_existing([action.text], {1: titles[number]})[0]
    )
    # It was saved with its agenda item if other notes had the same words twice.
    distinct = distinct_text(action)
    text = distinct if distinct in titles.values() else action.text
    return NotesItem(
        kind=NotesItemKind.ACTION,
        text=text or titles.get(number, ""),
        selected=action.selected,
        owners=tuple(dict.fromkeys(keys)),
        written=", ".join(m.text for m in matches if not m.owner),
        candidates={
            owners.key_of(owner, directory): owners.label_of(owner)
            for owner in (ambiguous.candidates if ambiguous else ())
        },
        due=action.due,
        numbers=(number,) if is_ours else (),
        is_done=action.is_done,
        is_cancelled=action.is_cancelled,
        is_carried_forward=action.is_carried_forward,
        is_review=action.is_review,
        agenda_item=action.agenda_item,
    )
