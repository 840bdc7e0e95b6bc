"""Propose resent notes, with the earlier edits that fit, in place of the minutes."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache, partial

from bot.domain.meetings import Attendance
from bot.domain.minutes import (
    MinutesSource,
    MinutesVersion,
    edits,
    latest_version,
    outcomes,
    resending,
)
from bot.domain.minutes.drafts import Correction, NotesDraft, NotesItem
from bot.domain.minutes.imports import NotesImport
from bot.domain.minutes.notes.template.places import prepared_at
from bot.domain.minutes.text import tidy_body
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.minutes.notes import items as note_items
from bot.services.minutes.notes import parser, revisions, routine
from bot.services.minutes.notes.revisions import Compose, change_key
from bot.services.minutes.notes.versions import printed_notes, record_to_print
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows


def is_outdated(work: UserUnitOfWork, draft: NotesDraft) -> bool:
    """Whether the minutes have other edits than a draft of notes has taken over."""
    versions = _replaced_versions(work, draft)
    latest = latest_version(versions)
    if draft.text and draft.correction:
        return latest is None or latest.revision != draft.correction.revision
    return edits.edited_text(versions) is not None


def _replaced_versions(
    work: UserUnitOfWork, draft: NotesDraft
) -> Sequence[MinutesVersion]:
    if not draft.text or draft.is_download:
        return ()
    meeting = meeting_rows.find(work.session, work.sig.id, draft.meeting or 0)
    return minutes_rows.versions(work.session, meeting.id) if meeting else ()


def with_correction(
    work: UserUnitOfWork, draft: NotesDraft, names: SlackNames, compose: Compose
) -> NotesDraft:
    """Return a newly read draft as a correction, if its meeting has minutes."""
    if not (draft.meeting and latest_version(_replaced_versions(work, draft))):
        return draft
    record = record_to_print(work, draft.meeting, is_added=False)
    body = tidy_body(compose(record, printed_notes(draft)))
    if edits.edited_text(record.versions):
        body, lost = edits.with_earlier_edits(body, record.versions)
        correction = Correction(revision=record.revision, body=body, lost=lost)
        draft = with_items_of(work, record, draft, correction, names)
    changes = edits.own_changes(compose(record, ""), body)
    return replace(
        draft, changes=changes, resolves=record.to_resolve() if changes else {}
    )


def with_items_of(
    work: UserUnitOfWork,
    record: MinutesSource,
    draft: NotesDraft,
    correction: Correction,
    names: SlackNames,
) -> NotesDraft:
    """Return a draft with the records that a text with earlier edits states."""
    read = cache(
        partial(parser.read_minutes, work, names=names, meeting=record.meeting)
    )
    applied = edits.last_applied(record.versions)[-1]
    original, _ = edits.edited_text(record.versions) or (applied, applied)
    source = NotesImport(
        is_template=draft.is_template, prepared_at=prepared_at(draft.text)
    )
    result = read(correction.body, source=source)
    items = resending.merged_items(
        result.items, read(applied).items, read(original).items, draft.items
    )
    answered = [each for each in read(applied).approvals if each not in draft.approvals]
    approvals = (each for each in result.approvals if each not in answered)
    draft = replace(
        draft,
        items=tuple(items),
        approvals=tuple(approvals),
        attendance=_attendance(work, record, draft, (applied, correction.body), names),
        correction=correction,
    )
    return outcomes.describe(draft, note_items.history_of(work, draft))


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


def read_again(
    work: UserUnitOfWork, old: NotesDraft, names: SlackNames, compose: Compose
) -> NotesDraft:
    """Read a draft's notes again, keeping the user's changes to its items."""
    new = parser.read(work, old.text, names=names, held=old.meeting, part=0)
    new = with_correction(work, new, names, compose)
    new = routine.with_questions(work, new, names)
    ticks = {(each.ref, each.is_reversal): each.selected for each in old.approvals}
    approvals = (
        replace(each, selected=ticks.get((each.ref, each.is_reversal), each.selected))
        for each in new.approvals
    )
    draft = replace(
        new,
        approvals=tuple(approvals),
        token=old.token,
        answers={**new.answers, **old.answers},
        revision=old.revision + 1,
        file_name=old.file_name,
        omissions=old.omissions,
        guests=old.guests,
        to_review=old.to_review,
        stated_on=old.stated_on,
        items=tuple(_with_choices(new.items, old.items)),
    )
    return outcomes.describe(draft, note_items.history_of(work, draft))


def _with_choices(
    items: Sequence[NotesItem], previewed: Sequence[NotesItem]
) -> Iterator[NotesItem]:
    known = {change_key(item): item for item in previewed}
    for item in items:
        if item.is_editable and not item.read and change_key(item) in known:
            continue  # a report's change, which follows as it was previewed
        old = known.get(change_key(item), item)
        if old.edited or old.questions != item.questions:
            yield old
        elif old.is_conflict or item.is_conflict:  # the user didn't untick those
            yield item
        else:
            yield replace(item, selected=old.selected, is_untouched=old.is_untouched)
    yield from (item for item in previewed if item.is_editable and not item.read)
