"""Pending imports, their conflicts, and the suggestions that become comments."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Annotated

from bot.domain.common.comparing.merging import merge_texts
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.records import DbColumn, NestedRecords
from bot.domain.common.text import digest, normalise
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.comments import COMMENT_LIMIT
from bot.domain.whitepaper.paper_import.outline_changes import (
    OutlineChange,
    from_journal,
)
from bot.domain.whitepaper.paper_import.record_fields import (
    FACTS,
    PURPOSE,
    FieldKey,
    StoredRecord,
)
from bot.domain.whitepaper.paper_import.reimport import (
    ChangeAuthor,
    GeneratedEdit,
    Loss,
    LossKind,
    PaperImportPlan,
)
from bot.domain.whitepaper.sections import StoredSection
from bot.domain.whitepaper.states import ConflictState, ImportState, MergeOutcome

_WOULD_BE_LOST = (
    "You've edited the text below, and those changes would be lost. Select “My own "
    "text” or clear the field."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperImport:
    """An uploaded draft, with a hash of the preview that its sender saw.

    ``notes`` are a Word file's tracked changes and comments, and the findings of the
    check. Its losses are stored among them (``as_note``). ``previous_id`` is the
    imported version of the same file that it is compared with.
    """

    id: int = 0
    person_id: int | None = None
    name: str
    text: str
    preview: str
    state: ImportState = ImportState.PENDING
    notes: Annotated[tuple[GeneratedEdit, ...], NestedRecords(GeneratedEdit)] = ()
    journal: list[dict[str, str]] | None = None
    previous_id: int | None = None

    @property
    def changes(self) -> tuple[OutlineChange, ...]:
        """What it has changed or, while it is pending, asks the chair to change."""
        return from_journal(self.journal or ())

    @property
    def is_outline_request(self) -> bool:
        """Whether it holds only what an editor's import has left to the chair."""
        return self.state is ImportState.PENDING and self.journal is not None


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportJournal:
    """Every value that an import changed; ``person_id`` sent the file."""

    import_id: int
    file_name: str
    person_id: int | None
    uploaded_at: datetime
    changes: tuple[OutlineChange, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportDecision:
    """What became of a file's suggestions, or of its changes to the outline."""

    name: str
    is_applied: bool
    is_outline: bool
    is_partial: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class UndoneImport:
    """An import's file name, and what was ``left`` because it has changed again."""

    name: str
    left: tuple[str, ...] = ()


def as_note(loss: Loss) -> GeneratedEdit:
    """Encode a loss for storage, as a note without a section."""
    return GeneratedEdit(section="", said=loss.kind, before=loss.text)


def split_notes(
    notes: Sequence[GeneratedEdit],
) -> tuple[list[GeneratedEdit], list[Loss]]:
    """Split stored notes into real notes and losses."""
    # During a rolling update, the newer release may store a kind that is unknown here.
    known = set(LossKind)
    losses = [
        Loss(LossKind(note.said), note.before)
        for note in notes
        if not note.section and note.said in known
    ]
    return [note for note in notes if note.section], losses


@dataclass(frozen=True, slots=True, kw_only=True)
class Conflict:
    """Two versions of a section, or of a record's text if ``key`` is a ``FieldKey``.

    ``section_id`` is None for a record, and for a section that no longer exists.
    ``base`` is their common ancestor and ``edited`` is the file's version. ``current``
    is the stored text at import time, at ``revision``. ``fate`` is the merge outcome.
    """

    id: int
    section_id: int | None
    key: Annotated[str, DbColumn("section_key")]
    title: str
    fate: MergeOutcome
    base: str
    current: str
    edited: str
    revision: int
    state: ConflictState = ConflictState.OPEN
    version: int = 1
    import_id: int = 0

    @property
    def field(self) -> FieldKey | None:
        """The record's text that it is about, unless it is about a section."""
        return FieldKey.parse(self.key)

    @property
    def is_about_purpose(self) -> bool:
        """Whether it is about the group's purpose, which is the chair's to decide."""
        return self.field is not None and self.field.name == PURPOSE

    def require_open(self) -> None:
        """Check that the conflict is unresolved.

        Raises:
            InvalidTransitionError: It has already been resolved.
        """
        if self.state is not ConflictState.OPEN:
            message = f"Someone has already resolved the conflict in {self.title}."
            if self.field is None:
                message += f" View the result with /whitepaper section {self.key}"
            raise InvalidTransitionError(message)


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictView:
    """A conflict and its section or record as it is now; None if that was removed.

    ``other`` made the change that the file conflicts with. ``printed`` is the summary
    or analysis with its automatic parts up to date.
    """

    conflict: Conflict
    stored: StoredSection | None
    record: StoredRecord | None = None
    is_resolved: bool = False
    other: ChangeAuthor | None = None
    printed: str = ""

    @property
    def is_in_paper(self) -> bool:
        """Whether there is still a text to replace."""
        return bool(self.stored or self.record)

    @property
    def revision(self) -> int:
        """The revision that the chosen text replaces."""
        if self.record:
            return self.record.revision
        return self.stored.section.revision if self.stored else 0

    @property
    def current(self) -> str:
        """The text that is stored now."""
        if self.record and self.conflict.field:
            return self.record.text(self.conflict.field.name)
        if self.stored:
            return self.printed or self.stored.body
        return self.conflict.current

    @property
    def from_file(self) -> str:
        """The file's version, with the edits that have been made elsewhere since."""
        conflict = self.conflict
        if conflict.field and conflict.field.name in FACTS:  # replaced as a whole
            return conflict.edited
        return merge_texts(conflict.current, self.current, conflict.edited).theirs


class ConflictSide(StrEnum):
    """The version chosen to resolve a conflict."""

    STORED = "stored"
    FROM_FILE = "file"
    MINE = "mine"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictResolution:
    """A user's resolution of a conflict, based on ``base_revision``.

    ``body`` is the content of the field for their own text. ``kind`` is needed for a
    recommendation's wording.
    """

    conflict_id: int
    side: ConflictSide
    base_revision: int
    body: str = ""
    kind: ChangeKind | None = None

    def text_of(self, view: ConflictView) -> str:
        """Return the chosen text.

        Raises:
            InvalidInputError: The user wrote their own text but selected another, so
                theirs would be lost.
        """
        texts = {
            ConflictSide.STORED: view.current,
            ConflictSide.FROM_FILE: view.from_file,
        }
        is_own = self.body.strip() not in map(str.strip, ("", *texts.values()))
        if is_own and self.side in texts:
            raise InvalidInputError({"choice": _WOULD_BE_LOST})
        return texts.get(self.side, self.body)


def plan_hash(plan: PaperImportPlan) -> str:
    """Return a hash of a plan, to detect whether a preview is still accurate."""
    fields = (field for record in plan.records for field in record.fields)
    parts = [
        f"{edit.key} {edit.fate} {len(edit.result)} {edit.result} {edit.edited}"
        for edit in (*plan.bodies, *fields)
    ]
    outline = [plan.title, plan.subtitle, *plan.order]
    outline += [edit.title for edit in plan.bodies if edit.chapter]
    outline += [
        f"{change.aspect} {change.key} {change.before} {change.after}"
        for change in plan.changes
    ]
    text = "\0".join([plan.version, *parts, plan.unplaced, *filter(None, outline)])
    return digest(text)


# More than this in one file suggests a search and replace, which belongs in the
# records.
MAX_IMPORTED_COMMENTS = 50
_RECORD = re.compile(r"[PRDM]-\d+")
_TRUNCATION_NOTE = "\n… (see the file for the full text)"


def comment_for_edit(edit: GeneratedEdit, *, file_name: str) -> tuple[str, str]:
    """Return the comment text and the suggested wording for an edit."""
    name = edit.anchor.upper()
    context = f", {name}" if _RECORD.fullmatch(name) else ""
    if edit.said:
        head = f"{edit.by} wrote in “{file_name}”{context}:"
        about = f"\nAbout: {edit.before}" if edit.before else ""
        return _truncate(f"{head}\n{edit.said}{about}"), ""
    line = f", line {edit.line}" if edit.line else ""
    head = f"Edited in {file_name}{line}{context}."
    if edit.by:
        head = f"{edit.by} suggested a change in “{file_name}”{context}."
    if not edit.after.strip():
        head += " Deleted text:"
    elif edit.before.strip():
        head += " Original text:"
    return _truncate(f"{head}\n{edit.before}"), _truncate(edit.after)


def comment_nonce(edit: GeneratedEdit, *, version: str) -> str:
    """Return the idempotency key of the comment for an edit to an edition."""
    parts = [version, edit.section, edit.anchor, edit.before, edit.after]
    parts += filter(None, [edit.by, edit.said])
    return f"edit:{digest(repr(tuple(parts)))}"


def _truncate(text: str) -> str:
    text = normalise(text)
    if len(text) <= COMMENT_LIMIT:
        return text
    return text[: COMMENT_LIMIT - len(_TRUNCATION_NOTE)] + _TRUNCATION_NOTE
