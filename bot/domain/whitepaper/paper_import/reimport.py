"""The plan of an import: what an edited draft changes, and what it cannot."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Annotated, NamedTuple

from bot.domain.common.records import EnumField
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper import models
from bot.domain.whitepaper.models import TITLE_PAGE, Section
from bot.domain.whitepaper.paper_import.outline_changes import OutlineChange
from bot.domain.whitepaper.states import MergeOutcome

UNPLACED = models.UNPLACED
# Earlier releases put this before the unplaced text at the end of a stored upload.
UNPLACED_MARK = "<!-- unplaced -->"


class ChangeAuthor(NamedTuple):
    """Who last changed a text: a Slack id, role and cluster, and an imported file."""

    user_id: str = ""
    label: str = ""
    file_name: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyEdit:
    """An edited section: ``base`` as exported, ``current`` as stored, ``edited``.

    ``fate`` is the merge outcome, ``result`` the text after the import, and
    ``revision`` that of ``current``. ``chapter`` is its heading in a paper written
    outside Convenor. ``is_new`` means the outline has no such section yet.

    In a conflict, ``result`` and ``edited`` both have all changes that do not conflict,
    and ``other`` made the change that does.
    """

    key: str
    title: str
    fate: MergeOutcome
    base: str
    current: str
    edited: str
    result: str
    revision: int
    chapter: str = ""
    is_new: bool = False
    other: ChangeAuthor | None = None
    was_automatic: bool = False

    @property
    def is_saved(self) -> bool:
        """Whether the import changes the text, if only in part."""
        return self.fate.is_clean or self.result != self.current


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordEdit:
    """The edited ``fields`` of a practice, a recommendation or the group's purpose.

    If the editor must say whether a recommendation's substance has changed,
    ``suggested_kind`` is the likely answer. With ``needs_approval``, a practice's new
    text is printed only once someone has accepted it. Without ``reaches_author``, its
    author cannot be told.
    """

    anchor: str
    title: str
    fields: tuple[BodyEdit, ...]
    suggested_kind: ChangeKind | None = None
    needs_approval: bool = False
    reaches_author: bool = True

    @property
    def has_clean_edits(self) -> bool:
        """Whether any field can be saved without a user's decision."""
        return any(field.is_saved for field in self.fields)


class Finding(StrEnum):
    """Why the next draft will differ from a file. The values are stored with imports.

    ``not_taken``: an edit cannot be imported. ``knock_on``: automatic text follows from
    one that can. ``kept``: someone has changed the paper since the file's draft, and
    ``kept_wording`` shows the words that differ as a result.
    """

    NOT_TAKEN = "not_taken"
    KNOCK_ON = "knock_on"
    KEPT = "kept"
    KEPT_WORDING = "kept_wording"


@dataclass(frozen=True, slots=True, kw_only=True)
class GeneratedEdit:
    """A difference from the next draft, or a suggestion: reported but not imported.

    ``anchor`` is the id of the heading above it, such as ``p-7`` or
    ``sec-methodology``, and determines what to edit instead. ``section`` is its
    section's key. Word files have authors instead of line numbers: ``by`` made the
    tracked change or started the thread ``said``, in any part of the paper.

    With ``is_passage``, the texts are all that is printed of the record ``anchor``.
    Planning turns such an edit into a ``RecordEdit``. ``reason`` says why an edit
    to a person's own words is not imported.

    A ``finding`` of the check is in the part called ``title``. Its ``before`` is what
    will be printed and its ``after`` is what the file has, both as plain text. They are
    the same if only the position differs. A whole part will follow the part ``place``.
    """

    line: int = 0
    before: str = ""
    after: str = ""
    anchor: str = ""
    section: str = TITLE_PAGE
    by: str = ""
    said: str = ""
    is_passage: bool = False
    reason: str = ""
    finding: Annotated[Finding | None, EnumField(Finding)] = None
    title: str = ""
    place: str = ""
    is_thread: bool = False

    @property
    def is_comment(self) -> bool:
        """Whether the import saves it as a comment, so that no one's words are lost."""
        if self.by:
            return self.is_thread
        return self.before != self.after


class LossKind(StrEnum):
    """The kinds of loss, most serious first.

    The values are stored with pending imports, so they never change; a new one can be
    a single word. Its wording is in ``templates.whitepaper.paper_import.losses``.
    """

    UNREAD = "Left out, because I couldn't read it"
    ERASED = (
        "Someone's data has been deleted, so what seems to be their name is shown as "
        "[…], and any comments and tracked changes under it are left out. If that's "
        "someone else, use a new draft"
    )
    HIDDEN = "Hidden text is left out"
    CHART = "Charts are left out (paste them as pictures to keep them)"
    PICTURE = "Pictures are left out unless they are embedded JPEG, PNG, WebP or GIF"
    LARGE_PICTURE = (
        "Pictures that are too large (over 10 MB or 25 megapixels) are left out"
    )
    SIMILAR_PICTURE = (
        "A picture that looks almost the same as before is taken to be compressed, and "
        "the original is kept. If you edited it, upload it with /practice picture"
    )
    MANY_PICTURES = "Only 30 new pictures are imported from one file. Left out"
    PICTURE_LINKED = "Pictures that are not in the file become links"
    SHAPE = "Drawn shapes are left out"
    OBJECT = "The content of embedded files is left out"
    CROPPED = "Cropped pictures are shown whole"
    TURNED = "turned"
    RESIZED = "resized"
    PAGE_REFERENCE = "page_reference"
    STRUCK = "Struck-out text loses its line"
    DIAGRAM = "SmartArt becomes plain text"
    EQUATION = "Equations become plain text"
    MERGED = "Merged cells are split, with the text in the first cell"
    NESTED = "A table inside a cell or a note becomes lines of text"
    NUMBERING = "These list labels become numbers"
    HEADING_NUMBER = "Headings lose their numbers"
    HEADING_LEVEL = "These headings keep the level that they had in the draft"
    LONG_TITLE = "Long titles are shortened"
    COMPOSED = "The automatic text will stay until someone writes their own for"
    NO_BASE = (
        "I no longer have the draft that this file was made from, so I may have missed "
        "edits outside the marked sections"
    )
    TITLE = "The paper keeps its own title and subtitle instead of"
    ENDNOTE = "Endnotes become footnotes"
    MARGIN = "Page headers and footers are left out"
    CONTENTS = "The table of contents is replaced by the paper's own"
    HTML = "HTML tags are printed as text"
    METADATA = "The front matter is left out"


class Loss(NamedTuple):
    """An item that is omitted or altered; ``text`` helps to find it in the file."""

    kind: LossKind
    text: str = ""


class EarlierFile(NamedTuple):
    """An imported file of the same draft; ``is_same`` if it has the same text.

    ``is_likely`` means that the upload is probably a version of it.
    """

    import_id: int
    name: str
    is_same: bool
    is_likely: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperImportPlan:
    """The changes that an import makes; ``unplaced`` is text that has no section.

    It may add ``sections`` or make them writable, and ``order`` places them. A paper
    written outside Convenor may set ``title`` and ``subtitle``; a draft has ``changes``
    to its outline instead. ``generated`` is what is not imported, ``knock_on`` is the
    automatic text that will change too, and ``kept`` are the parts that have changed
    since the draft. A plan that ``is_outline_only`` has what an editor's import left to
    the chair, less what was ``overtaken`` by later changes. Unless it
    ``is_for_leader``, its reader may not change the outline.

    With a ``previous`` version of the file, only the edits since then are planned.
    ``candidate`` is a file that may be such a version.
    """

    version: str
    bodies: tuple[BodyEdit, ...] = ()
    generated: tuple[GeneratedEdit, ...] = ()
    unplaced: str = ""
    losses: tuple[Loss, ...] = ()
    title: str = ""
    subtitle: str = ""
    sections: tuple[Section, ...] = ()
    order: tuple[str, ...] = ()
    records: tuple[RecordEdit, ...] = ()
    changes: tuple[OutlineChange, ...] = ()
    knock_on: tuple[GeneratedEdit, ...] = ()
    kept: tuple[GeneratedEdit, ...] = ()
    is_excerpt: bool = False
    is_outline_only: bool = False
    is_for_leader: bool = True
    overtaken: tuple[OutlineChange, ...] = ()
    previous: EarlierFile | None = None
    candidate: EarlierFile | None = None

    @property
    def outline_only(self) -> PaperImportPlan:
        """The changes that only the chair or secretariat may make, and nothing else."""
        changes = tuple(change for change in self.changes if change.needs_leader)
        return PaperImportPlan(
            version=self.version, changes=changes, is_outline_only=True
        )

    @property
    def clean_edits(self) -> tuple[BodyEdit, ...]:
        """The edits to sections that apply cleanly."""
        return tuple(edit for edit in self.bodies if edit.fate.is_clean)

    @property
    def conflicts(self) -> tuple[BodyEdit, ...]:
        """The edits to sections and records that need a user's decision."""
        fields = (field for record in self.records for field in record.fields)
        return tuple(edit for edit in (*self.bodies, *fields) if not edit.fate.is_clean)

    @property
    def unmapped(self) -> tuple[GeneratedEdit, ...]:
        """The edits that belong to no section or field, and are not taken."""
        return tuple(edit for edit in self.generated if not edit.by)

    @property
    def comments(self) -> tuple[GeneratedEdit, ...]:
        """The file's comments, then the edits that are kept as comments."""
        notes = (edit for edit in self.generated if edit.is_comment)
        return tuple(sorted(notes, key=lambda edit: not edit.by))

    @property
    def has_suggestions(self) -> bool:
        """Whether there are tracked changes that are neither imported nor saved."""
        return any(note.by and not note.is_comment for note in self.generated)

    @property
    def is_saved(self) -> bool:
        """Whether anything is saved without someone's further decision."""
        texts = any(edit.is_saved for edit in self.bodies) or self.unplaced
        records = any(record.has_clean_edits for record in self.records)
        outline = self.title or any(not change.is_held for change in self.changes)
        return bool(texts or records or outline)

    @property
    def changes_nothing(self) -> bool:
        """Whether the import would leave everything as it is."""
        texts = self.bodies or self.records or self.unplaced
        return not (texts or self.changes or self.title or self.subtitle)
