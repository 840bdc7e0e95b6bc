"""Parse a text into a draft: its meeting, attendance, decisions and actions."""

import uuid
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from itertools import compress

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.folding import letters_only
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.common.text import clean_with_tabs
from bot.domain.group.owners import OwnerIndex, means_everyone
from bot.domain.meetings import Attendance, Meeting, MinutesStatus
from bot.domain.minutes import MinutesVersion, corrections, edits, latest_version
from bot.domain.minutes import drafts as minutes_drafts
from bot.domain.minutes.drafts import (
    DATE_TOLERANCE,
    MAX_NOTES,
    NotesDraft,
    Reading,
)
from bot.domain.minutes.imports import (
    NotesImport,
    attendance_without,
    merge_attendance,
)
from bot.domain.minutes.notes import (
    Attendee,
    ParsedNotes,
    TextKind,
    leftovers,
    match_existing,
    parse_notes,
)
from bot.domain.minutes.notes.parts import split_meetings
from bot.domain.minutes.notes.template.places import (
    introduction,
    is_printed,
)
from bot.domain.minutes.notes.wrapping import unwrap_lines
from bot.domain.minutes.resending import unless_edited
from bot.domain.minutes.text import join
from bot.domain.minutes.wordings import WITHDRAWAL_MARK
from bot.sandbox import run, run_on_text
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.minutes.live import load_record
from bot.services.minutes.notes import erased
from bot.services.minutes.notes import items as note_items
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

_EMPTY = "There's no text to read. Paste the notes or attach a file."
_TOO_LONG = (
    "These notes are longer than my limit of about 150 pages, so nothing has been "
    "saved. Please send them without their annexes."
)
_NAME_LEFT_OUT = (
    f"I've put {REDACTED} in place of a name that matches someone whose data has been "
    "deleted. If it's someone else, correct the minutes after saving."
)
_MAX_UNRECOGNISED = 30
_COPIED_MEETINGS = 3
_MAX_PARTS = 4
_RESENT_SHARE = 0.75
# Later, a similar text may be the next meeting's notes, written over the old ones.
_RESENT_WITHIN = timedelta(weeks=2)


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
    work: UnitOfWork,
    text: str,
    *,
    names: SlackNames,
    held: int | date | None = None,
    part: int | None = None,
    file_name: str = "",
) -> NotesDraft:
    """Parse a text into a draft, together with its meeting's existing notes.

    ``held`` is the meeting's number or date. Without it, the meeting is inferred from
    the text. ``part`` is the chosen part of a running document, or 0 for all of it.

    Raises:
        InvalidInputError: The text is empty or too long.
    """
    text = clean_with_tabs(text).strip()
    if len(text) <= MAX_NOTES:
        text = run_on_text(unwrap_lines, text)
    draft = _read_text(work, text, names, held, part)
    is_old = erased.may_predate_erasure(work, text, draft.held_on)
    redacted = erased.redact(work, text, names, is_old=is_old)
    if redacted != text:
        draft = _read_text(work, redacted, names, held, part)
        draft = replace(draft, omissions=(_NAME_LEFT_OUT,))
    if redacted != text or (is_old and not erased.is_newer_template(work, text)):
        draft = replace(draft, omissions=(erased.CHECK_FOR_NAME, *draft.omissions))
    if is_old or redacted != text:
        file_name = erased.redact_file_name(work, file_name, names)
    return replace(draft, file_name=file_name)


def _read_text(
    work: UnitOfWork,
    text: str,
    names: SlackNames,
    held: int | date | None,
    part: int | None,
) -> NotesDraft:
    past = past_meetings(work)
    parts = run(split_meetings, text, work.today) if part != 0 else []
    if not parts:
        draft = _read_meeting(work, text, names, past, held)
        draft = _given_saved_minutes(work, draft, names, past)
        is_chosen = isinstance(held, date) or find_meeting(past, held)
        return draft if is_chosen else _with_doubted_date(work, draft, past)
    meeting = find_meeting(past, held)
    day = meeting.starts_local.date() if meeting else held
    near = [
        p for p in parts if isinstance(day, date) and abs(p.day - day) <= DATE_TOLERANCE
    ]
    chosen = parts[min(part, len(parts)) - 1] if part else (near or parts)[0]
    if part and [each.day for each in parts].count(chosen.day) > 1:
        return _read_text(work, chosen.text, names, held, part=0)
    if not held:
        stated = ParsedNotes(held_on=chosen.day)
        meeting = minutes_drafts.match_meeting(stated, past, today=work.today)
    draft = _read_meeting(
        work,
        chosen.text,
        names,
        past,
        meeting.number if meeting else held or chosen.day,
    )
    # A meeting that the user has named, but that has no part, stays the meeting.
    fixed = draft.meeting if held and not near else None
    readings = [
        Reading(day=each.day, meeting=fixed, part=number)
        for number, each in enumerate(parts[:_MAX_PARTS], start=1)
    ]
    is_clear = all(each.is_certain for each in parts) and (len(near) == 1 or not held)
    return replace(
        _given_saved_minutes(work, draft, names, past),
        document=text,
        stated_on=chosen.day,
        readings=(*readings, Reading(day=draft.held_on, meeting=fixed, part=0)),
        must_choose=not (part or is_clear),
    )


def read_minutes(
    work: UnitOfWork,
    body: str,
    *,
    names: SlackNames,
    meeting: Meeting,
    source: NotesImport | None = None,
) -> NotesDraft:
    """Parse a text of a meeting's own minutes, which has the notes from Slack.

    ``source`` describes the notes that it was made from, by default the latest saved.
    """
    text, replies = map(clean_with_tabs, edits.written_texts(body))
    versions = minutes_rows.versions(work.session, meeting.id)
    imports = (each for each in corrections.imports_in_force(versions) if each.has_text)
    source = source or next(imports, None)
    if source and source.is_template:  # its hints were left out
        text = f"{introduction(source.prepared_at)}\n\n{text}"
    text = erased.redact(work, text.strip()[:MAX_NOTES], names, is_old=False)
    past = past_meetings(work)
    draft = _read_meeting(work, text, names, past, meeting.number, replies=replies)
    withdrawn = WITHDRAWAL_MARK.findall(body)
    standing = (
        item
        for item in draft.items
        if item.link not in withdrawn and not WITHDRAWAL_MARK.search(item.cells.text)
    )
    return replace(draft, items=tuple(standing))


def _with_doubted_date(
    work: UnitOfWork, draft: NotesDraft, past: Sequence[Meeting]
) -> NotesDraft:
    """Ask before notes with no date, or an old or future one, replace minutes.

    Notes that name a future meeting are asked about even if they would replace none.
    """
    dated = find_meeting(past, draft.meeting)
    if not (dated and draft.text):
        return draft
    is_dated = draft.stated_on is not None and draft.stated_on <= work.today
    is_named = draft.stated_meeting == draft.meeting
    is_early = (draft.stated_on or draft.stated_meeting) and not (is_dated or is_named)
    is_first = dated.minutes_status is MinutesStatus.NONE
    if is_first and not (is_early and draft.stated_meeting):
        return draft
    possible = []
    for meeting in reversed(past[: past.index(dated)]):
        versions = minutes_rows.versions(work.session, meeting.id)
        dates = {record.stated_on for record in corrections.imports_in_force(versions)}
        has_minutes = meeting.minutes_status is not MinutesStatus.NONE
        is_awaited = not (has_minutes or meeting.minutes_waived)
        if is_awaited or (draft.stated_on and draft.stated_on in dates):
            possible.append(meeting)
    if not possible and (is_dated or is_named or _is_resent(work, draft, dated)):
        return draft
    readings = [
        Reading(day=meeting.starts_local.date(), meeting=meeting.number)
        for meeting in (*possible[-_MAX_PARTS:], dated)
        if not is_early
    ]
    if not (possible or find_meeting(past, work.today)):
        readings.insert(0, Reading(day=work.today))
    return replace(draft, readings=tuple(readings), must_choose=True)


def _is_resent(work: UnitOfWork, draft: NotesDraft, meeting: Meeting) -> bool:
    """Whether notes without a date or a number mostly repeat a meeting's minutes."""
    is_late = work.today - draft.held_on > _RESENT_WITHIN
    if draft.stated_on or draft.stated_meeting or is_late:
        return False
    latest = latest_version(minutes_rows.versions(work.session, meeting.id))
    saved = letters_only(latest.body) if latest else ""
    lines = [letters_only(line) for line in draft.text.split("\n")]
    repeated = sum(len(line) for line in lines if line in saved)
    return repeated > _RESENT_SHARE * sum(map(len, lines))


def _read_meeting(
    work: UnitOfWork,
    text: str,
    names: SlackNames,
    past: Sequence[Meeting],
    held: int | date | None,
    *,
    replies: str | None = None,
) -> NotesDraft:
    index = owners.index_of(work, names)
    likely = find_meeting(past, held) or next(iter(past), None)
    guess = likely.starts_local.date() if likely else work.today
    parsed = _parse(text, guess, index, _sender(work, names))
    if parsed.kind is TextKind.NOTES and len(text) > MAX_NOTES:
        raise InvalidInputError({"text": _TOO_LONG})
    meeting, day = _meeting_and_day(parsed, past, held, work.today)
    if is_printed(text):
        text = _without_old_lists(text, [*_recent_minutes(work, past, day)], day, index)
        parsed = _parse(text, day, index)
    recent = _recent_minutes(work, past, day)
    current = leftovers.without_old_tables(text, recent) if parsed.actions else text
    # "By Friday" counts from the meeting.
    if (day != guess and parsed.actions) or current != text:
        parsed = _parse(current, day, index, _sender(work, names))
    is_notes = parsed.kind is TextKind.NOTES
    versions = minutes_rows.versions(work.session, meeting.id) if meeting else ()
    if replies is None:
        replies = _replies(work, meeting, versions, text)
    if is_notes and replies:
        parsed = _merge_replies(parsed, _parse(replies, day, index))
    earlier = corrections.imports_in_force(versions)
    base = _without_apologies(meeting, earlier) if is_notes and text else meeting
    attendance, strangers, without_cluster = _attendance(work, parsed, index, base)
    if meeting and REDACTED in text:  # an erased attendee's cluster was still there
        attendance = _with_stored(attendance, meeting.attendance)
    draft = NotesDraft(
        token=new_token(),
        kind=parsed.kind,
        has_old_table=current != text,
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
        is_truncated=parsed.is_truncated,
    )
    if not is_notes:
        return draft
    return note_items.propose(
        work, draft, parsed, index=index, meeting=meeting, earlier=earlier
    )


def _meeting_and_day(
    parsed: ParsedNotes, past: Sequence[Meeting], held: int | date | None, today: date
) -> tuple[Meeting | None, date]:
    """Return the named or inferred meeting, if there is one, and its day."""
    meeting = find_meeting(past, held)
    if meeting is None and isinstance(held, date):
        return None, held
    meeting = meeting or minutes_drafts.match_meeting(parsed, past, today=today)
    stated = min(parsed.held_on or today, today)
    return meeting, meeting.starts_local.date() if meeting else stated


def _given_saved_minutes(
    work: UnitOfWork, draft: NotesDraft, names: SlackNames, past: Sequence[Meeting]
) -> NotesDraft:
    """Refuse a meeting's own minutes, and keep the edits to its notes from Slack."""
    meeting = find_meeting(past, draft.meeting)
    if meeting is None:
        return draft
    if draft.is_template and edits.is_download(draft.text, load_record(work, meeting)):
        return replace(draft, items=(), approvals=(), is_download=True)
    if meeting.minutes_status is MinutesStatus.NONE:
        return draft
    texts = _edited_replies(work, meeting) if draft.text else None
    if texts is None:
        return draft
    old, new = (read_minutes(work, t, names=names, meeting=meeting) for t in texts)
    items = (unless_edited(item, old.items, new.items) for item in draft.items)
    return replace(draft, items=tuple(items))


def _edited_replies(work: UnitOfWork, meeting: Meeting) -> tuple[str, str] | None:
    """Return the notes from Slack, and the minutes if they come only from those."""
    versions = minutes_rows.versions(work.session, meeting.id)
    latest = latest_version(versions)
    if latest is None or edits.from_notes(versions):
        return None
    notes = minutes_rows.list_notes(work.session, meeting.id)
    saved = [note.text for note in notes if note.id <= latest.takes_in.note]
    return (join(saved), latest.body) if saved else None


def attendance_in(
    work: UnitOfWork, text: str, names: SlackNames, meeting: Meeting
) -> Attendance:
    """Return the attendance that notes give a meeting."""
    index = owners.index_of(work, names)
    parsed = _parse(text, meeting.starts_local.date(), index, _sender(work, names))
    return _attendance(work, parsed, index, meeting)[0]


def new_token() -> str:
    """Return an identifier for a new draft."""
    return uuid.uuid4().hex[:16]


def find_meeting(past: Sequence[Meeting], held: int | date | None) -> Meeting | None:
    """Return the meeting with this number, or on this day."""
    return next((m for m in past if held in {m.number, m.starts_local.date()}), None)


def _without_old_lists(
    text: str, recent: Sequence[str], day: date, index: OwnerIndex
) -> str:
    """Remove a copy's old decisions, and its old attendance if it has a new one too."""
    text = leftovers.without_old_decisions(text, recent)
    shorter = leftovers.without_old_attendance(text, recent)
    return shorter if shorter != text and _parse(shorter, day, index).present else text


def _recent_minutes(
    work: UnitOfWork, past: Sequence[Meeting], day: date
) -> Iterator[str]:
    """Yield the minutes that notes may have been copied from, oldest first."""
    earlier = [each for each in past if each.starts_local.date() < day]
    for meeting in reversed(earlier[:_COPIED_MEETINGS]):
        for version in minutes_rows.versions(work.session, meeting.id):
            yield edits.without_marks(version.body)


def _parse(text: str, day: date, index: OwnerIndex, author: str = "") -> ParsedNotes:
    parse = partial(
        parse_notes, held_on=day, group=index, is_day_known=True, author=author
    )
    return run(parse, text)


def _sender(work: UnitOfWork, names: SlackNames) -> str:
    """Return the caller's name, which is who "I" means in their notes."""
    user_id = work.caller.person.user_id if isinstance(work, UserUnitOfWork) else None
    return names.get(user_id or "", "")


def _replies(
    work: UnitOfWork,
    meeting: Meeting | None,
    versions: Sequence[MinutesVersion],
    text: str,
) -> str:
    """Return the notes from Slack as edited, except in minutes whose text will stay."""
    notes = minutes_rows.list_notes(work.session, meeting.id) if meeting else ()
    if not (text or notes):
        raise InvalidInputError({"text": _EMPTY})
    latest = latest_version(versions)
    saved = None
    if latest:
        saved = edits.slack_notes(latest.body, versions) if text else ""
    if latest is None or saved is None:
        return "\n\n".join(note.text for note in notes)
    lines = edits.written_text(saved).split("\n") if saved else []
    standing = "\n".join(line for line in lines if not WITHDRAWAL_MARK.search(line))
    later = (note.text for note in notes if note.id > latest.takes_in.note)
    return join([standing, *later])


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
            elif keys == {""} or (not keys and index.resolve(attendee.name).newcomer):
                without_cluster.append(attendee.name)
            elif len(keys) == 1:
                clusters += keys
            elif not means_everyone(attendee.name):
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


def _without_apologies(
    meeting: Meeting | None, earlier: Sequence[NotesImport]
) -> Meeting | None:
    """Return a meeting without the apologies that its earlier notes have added."""
    if meeting is None:
        return None
    notes = (each for each in earlier if each.has_text)
    apologies = attendance_without(meeting.attendance, notes).apologies
    return replace(meeting, attendance=replace(meeting.attendance, apologies=apologies))


def _with_stored(attendance: Attendance, stored: Attendance) -> Attendance:
    kept = (key for key in stored.present if key not in attendance.apologies)
    present = dict.fromkeys((*attendance.present, *kept))
    return replace(attendance, present=tuple(present))


def _corrected(
    attendance: Attendance, meeting: Meeting | None, earlier: Sequence[NotesImport]
) -> Attendance:
    """Keep the corrections made to the attendance since the last notes."""
    lists = [record.attendance_read for record in earlier if record.attendance_read]
    if meeting is None or not lists:
        return attendance
    return merge_attendance(meeting.attendance, old=lists[0], new=attendance)
