"""Merge corrected notes with edited minutes, and read the records from the result."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache, partial

from bot.domain.meetings import Attendance
from bot.domain.minutes import MinutesSource, edits, latest_version, outcomes, resending
from bot.domain.minutes.drafts import MergedEdits, NotesDraft, NotesItem
from bot.domain.minutes.imports import NotesImport
from bot.domain.minutes.merging import Items, LineChange, lines_only_in
from bot.domain.minutes.notes.template.places import prepared_at
from bot.domain.minutes.text import tidy_body
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.minutes.notes import items as note_items
from bot.services.minutes.notes import parser, revisions
from bot.services.minutes.notes.revisions import Compose, change_key
from bot.services.minutes.notes.versions import printed_notes, record_to_print
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows


def is_outdated(work: UserUnitOfWork, draft: NotesDraft) -> bool:
    """Whether a draft's minutes now have other edits than it was merged with."""
    if not draft.text or draft.is_download:
        return False
    meeting = meeting_rows.find(work.session, work.sig.id, draft.meeting or 0)
    versions = minutes_rows.versions(work.session, meeting.id) if meeting else ()
    latest = latest_version(versions)
    if draft.merged:
        return latest is None or latest.revision != draft.merged.revision
    return edits.edited_text(versions) is not None


def with_edits(
    work: UserUnitOfWork,
    draft: NotesDraft,
    names: SlackNames,
    compose: Compose,
    *,
    prefers_edits: bool | None = None,
    switched: tuple[LineChange, ...] = (),
) -> NotesDraft:
    """Return a newly read draft as it is with the edits to its meeting's minutes."""
    if not (draft.meeting and is_outdated(work, draft)):
        return draft
    record = record_to_print(work, draft.meeting, is_added=False)
    original, edited = edits.edited_text(record.versions) or ("", "")
    read = cache(
        partial(parser.read_minutes, work, names=names, meeting=record.meeting)
    )
    composed = tidy_body(compose(record, printed_notes(draft)))
    old = read(original).items
    known = resending.items_to_merge(old, read(edited).items, draft.items)
    merged = _merge(record, composed, known, switched, prefers_edits=prefers_edits)
    applied = edits.last_applied(record.versions)[-1]
    source = NotesImport(
        is_template=draft.is_template, prepared_at=prepared_at(draft.text)
    )
    result = read(merged.body, source=source)
    items = resending.merged_items(
        result.items,
        read(applied).items,
        old,
        draft.items,
        is_settled=merged.is_settled,
    )
    answered = [each for each in read(applied).approvals if each not in draft.approvals]
    approvals = (each for each in result.approvals if each not in answered)
    draft = replace(
        draft,
        items=tuple(items),
        approvals=tuple(approvals),
        attendance=_attendance(work, record, draft, (applied, merged.body), names),
        merged=merged,
    )
    return outcomes.describe(draft, note_items.history_of(work, draft))


def _merge(
    record: MinutesSource,
    composed: str,
    items: Items,
    switched: tuple[LineChange, ...],
    *,
    prefers_edits: bool | None,
) -> MergedEdits:
    """Merge in favour of each side, to learn what the other would lose."""
    texts = edits.edited_text(record.versions) or (composed, composed)
    for_notes = edits.merge_of(composed, texts, items, prefers_edits=False)
    for_edits = edits.merge_of(composed, texts, items, prefers_edits=True)
    as_sent = for_notes.result()
    as_edited = for_edits.result()
    edited = lines_only_in(as_edited, as_sent)
    sent = lines_only_in(as_sent, as_edited)
    chosen = for_notes if prefers_edits is False else for_edits
    changes = chosen.changes()
    # The question comes first, and a single change is what it is about.
    if (edited or sent) and (prefers_edits is None or len(changes) == 1):
        changes = ()
    body = chosen.result(switched) if prefers_edits or switched else as_sent
    return MergedEdits(
        revision=record.revision,
        body=edits.with_records_of(body, composed, edited=texts[1]),
        edited=edited,
        sent=sent,
        prefers_edits=prefers_edits,
        changes=changes,
        switched=switched,
        kept=chosen.own_lines(),
        removed_by_both=chosen.removed_by_both(),
    )


def _attendance(
    work: UserUnitOfWork,
    record: MinutesSource,
    draft: NotesDraft,
    texts: tuple[str, str],
    names: SlackNames,
) -> Attendance:
    meeting = record.meeting
    if draft.is_template:  # its table is not in the text
        meeting = replace(meeting, attendance=draft.attendance)
    return revisions.edited_attendance(work, meeting, *texts, names)


def merge_again(
    work: UserUnitOfWork,
    old: NotesDraft,
    names: SlackNames,
    compose: Compose,
    *,
    prefers_edits: bool | None = None,
    switched: tuple[LineChange, ...] = (),
) -> NotesDraft:
    """Read a draft's notes again, keeping the user's changes to its items."""
    if is_outdated(work, old):  # the answer was about other conflicts
        prefers_edits = None
        switched = ()
    new = parser.read(work, old.text, names=names, held=old.meeting, part=0)
    new = with_edits(
        work, new, names, compose, prefers_edits=prefers_edits, switched=switched
    )
    ticks = {(each.ref, each.is_reversal): each.selected for each in old.approvals}
    if prefers_edits is not None:  # the answer may be about a "Yes" or "No"
        ticks = {}
    approvals = (
        replace(each, selected=ticks.get((each.ref, each.is_reversal), each.selected))
        for each in new.approvals
    )
    draft = replace(
        new,
        approvals=tuple(approvals),
        token=old.token,
        revision=old.revision + 1,
        file_name=old.file_name,
        omissions=old.omissions,
        stated_on=old.stated_on,
        items=tuple(_with_choices(new.items, old.items)),
    )
    return outcomes.describe(draft, note_items.history_of(work, draft))


def _with_choices(
    items: Sequence[NotesItem], previewed: Sequence[NotesItem]
) -> Iterator[NotesItem]:
    known = {change_key(item): item for item in previewed}
    for item in items:
        old = known.get(change_key(item), item)
        if old.edited:
            yield old
        elif old.is_conflict or item.is_conflict:  # the user didn't untick those
            yield item
        else:
            yield replace(item, selected=old.selected)
    yield from (item for item in previewed if item.is_editable and not item.read)
