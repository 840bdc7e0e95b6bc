"""Write the version of the minutes that results from saving a draft."""

import html
from dataclasses import replace
from typing import NamedTuple

from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.minutes import MinutesSource, MinutesVersion, edits, lists
from bot.domain.minutes.drafts import NotesDraft
from bot.domain.minutes.imports import NotesImport
from bot.domain.minutes.notes.lines import normalise_spaces
from bot.domain.minutes.notes.template.filled_in import written_text
from bot.domain.minutes.resending import AS_EDITED
from bot.domain.minutes.text import tidy_body
from bot.domain.minutes.wordings import (
    with_mark,
    with_rewordings,
    with_withdrawal,
)
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import live
from bot.services.minutes.notes import revisions
from bot.services.minutes.notes.revisions import Compose


class Published(NamedTuple):
    """Whether a version was posted, or awaits the answer to an earlier edit."""

    is_posted: bool = False
    has_unanswered_edits: bool = False


class NewVersion:
    """A draft's version of the minutes. Create it before the records are changed."""

    def __init__(
        self,
        work: UserUnitOfWork,
        meeting: Meeting,
        draft: NotesDraft,
        compose: Compose,
        names: SlackNames,
    ) -> None:
        self._work = work
        self._draft = draft
        self._compose = compose
        self._names = names
        self._before = ""
        if draft.is_edit or meeting.minutes_status is not MinutesStatus.NONE:
            record = record_to_print(work, meeting.number, is_added=False)
            self._before = self._generate(record)

    def publish(self, record: MinutesSource, notes_import: NotesImport) -> Published:
        """Save it with the earlier edits, and post it if the records follow those."""
        draft = self._draft
        body = self._composed(record)
        is_unanswered = False
        if draft.correction and draft.text:
            notes_import = replace(notes_import, composed=body)
            body = self._with_edits(draft.correction.body, composed=body)
        elif not (draft.text or draft.is_edit):
            is_unanswered = revisions.is_unanswered(self._work, record, self._names)
        resolved = tuple(filter(draft.resolves.get, draft.resolves))
        for answer_id in resolved:
            minutes_commands.answer_suggestion(self._work, answer_id)
        is_posted = minutes_commands.publish(
            self._work,
            record,
            body,
            reason=self._reason(),
            is_posted=not (draft.stays_draft(record.meeting) or is_unanswered),
            notes_import=replace(
                notes_import,
                has_unanswered_edits=is_unanswered,
                is_edit=draft.is_edit,
                resolved=resolved,
            ),
        )
        return Published(is_posted, is_unanswered)

    def _as_typed(self, record: MinutesSource) -> MinutesSource:
        """Return the record as if a typed text were its latest version."""
        typed = self._draft.correction
        if typed is None or typed.takes_in is None:
            return record
        version = MinutesVersion(
            revision=typed.revision, body=typed.body, sha256="", takes_in=typed.takes_in
        )
        return replace(record, versions=(*record.versions, version))

    def _generate(self, record: MinutesSource) -> str:
        return self._compose(replace(record, versions=()), "")

    def _composed(self, record: MinutesSource) -> str:
        draft = self._draft
        done = (a for a in record.read_out if a.action.number not in draft.contradicted)
        record = replace(self._as_typed(record), read_out=tuple(done))
        body = tidy_body(self._compose(record, printed_notes(draft)))
        if draft.correction and draft.text:
            return body
        if draft.text or record.newest is None:
            return self._with_unsaved_marks(body)
        if draft.is_edit:
            typed = edits.with_attendance_of(body, record.newest.body)
            after = body if draft.has_edited_attendance else self._before
            body = edits.with_new_attendance(typed, before=self._before, after=after)
        return self._with_changed_records(record, body)

    def _with_edits(self, previewed: str, composed: str) -> str:
        body = edits.with_records_of(previewed, composed, edited=previewed)
        body = edits.with_new_attendance(body, before=self._before, after=composed)
        return self._with_unsaved_marks(body)

    def _with_changed_records(self, record: MinutesSource, body: str) -> str:
        """Update the lists, and reword or mark what the notes say about them."""
        after = self._generate(record)
        entries = lists.read_entries(after)
        rewordings = {
            item.link: (item.current.text, entries[item.link].markdown)
            for item in self._draft.items
            if item.selected and item.current and item.link in entries
        }
        corrected = {i.link for i in self._draft.items if i.selected and i.edited}
        body = with_rewordings(record, body, rewordings)
        if not self._draft.is_by_hand:
            body = self._with_unsaved_marks(body)
        for ref, entry in lists.read_entries(self._before).items():
            if ref.startswith("D") and ref not in entries:
                body = with_withdrawal(body, ref, entry)
            elif ref.startswith("A") and ref in corrected:
                body = with_mark(
                    body, entry.markdown, edits.CORRECTION_MARK.format(ref)
                )
        return lists.with_changes(body, before=self._before, after=after)

    def _with_unsaved_marks(self, body: str) -> str:
        """Mark the lines of actions whose changes are unticked."""
        for item in self._draft.items:
            if item.is_decision or item.current is None or not item.is_editable:
                continue
            mark = edits.UNSAVED_MARK.format(item.link)
            if item.selected:
                body = body.replace(mark, "")
            elif not (item.is_unchanged or item.warning == AS_EDITED):
                wording = html.escape(item.cells.text or item.current.text, quote=False)
                body = with_mark(body, wording, mark)
        return body

    def _reason(self) -> str:
        if self._draft.is_edit and self._draft.correction:
            return self._draft.correction.reason
        if self._draft.is_edit:
            return edits.BY_HAND if self._draft.is_by_hand else edits.AFTER_EDIT
        return f"{edits.FROM_NOTES}{self._draft.file_name or 'notes'}"


def printed_notes(draft: NotesDraft) -> str:
    """Return the part of a draft's text that goes into the minutes."""
    if draft.is_template:  # never empty, which would keep the earlier text
        declined = (item.entry for item in draft.items if item.is_declined)
        as_written = {*draft.unread, *declined}
        return written_text(normalise_spaces(draft.text), as_written) + "\n"
    return draft.text


def record_to_print(
    work: UserUnitOfWork, number: int, *, is_added: bool
) -> MinutesSource:
    """Return a meeting's record without what has happened to its actions since."""
    meeting = live.get_meeting(work, number)
    record = live.load_record(work, meeting, as_minuted=True)
    day = meeting.starts_local.date()
    done = (each for each in record.read_out if (each.action.done_on or day) <= day)
    earlier = filter(None, (version.notes_import for version in record.versions))
    is_added = is_added or any(each.added_meeting for each in earlier)
    return replace(record, read_out=tuple(done), is_time_known=not is_added)
