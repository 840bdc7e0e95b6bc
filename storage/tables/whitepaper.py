"""Tables of the white paper: sections, editions, comments and imported drafts.

A cluster's position is a comment that anyone in the cluster may edit.
"""

from datetime import date, datetime
from typing import Annotated, Any

import sqlalchemy as sa
from sqlmodel import Field

from bot.domain.common.personal_data.privacy import DataPurpose, RetentionCategory
from bot.domain.whitepaper import EditionState, SectionMode, SectionState
from bot.domain.whitepaper.states import (
    CommentKind,
    CommentState,
    ConflictState,
    ImportState,
    MergeOutcome,
)
from storage.tables.columns import (
    Json,
    OfGroup,
    Table,
    Versioned,
    WithId,
    choice,
    json_field,
    optional_fk,
    parent_fk,
)
from storage.tables.personal import (
    Author,
    AuthoredBy,
    Image,
    Mentioned,
    NamedKey,
    RetentionPolicy,
    SystemText,
    UserText,
)

# The row stays because SQLite would give its id to the next upload, which the buttons
# in the editors' messages would then apply.
ERASED_IMPORT: Json = {
    "name": "The file",
    "sha256": "",
    "text": "",
    "preview": "",
    "notes": [],
    "journal": None,
    "state": ImportState.DISCARDED,
}
# Most of the text is other people's, so ``word_files`` exports just the edits.
_SENDER = AuthoredBy(
    only=("name", "state"),
    erase_if="state <> 'taken'",
    tombstone=ERASED_IMPORT,
    cleared={"notes": []},
)


def _references() -> Any:
    """Return a list field with a default for rows that the previous release inserts."""
    default = {"server_default": sa.text("'[]'")}
    return Field(default_factory=list, sa_type=sa.JSON, sa_column_kwargs=default)


class WhitePaperRow(Table, WithId, Versioned, table=True):
    """The white paper's title and metadata; one row per group."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    sig_id: int = parent_fk("sig.id", unique=True)
    key: SystemText[str | None] = None
    title: UserText[str]
    subtitle: UserText[str]
    contact: UserText[str | None] = None
    accent: SystemText[str | None] = None
    language: SystemText[str]
    licence: SystemText[str]
    status: SystemText[str]
    label: SystemText[str]
    automatic_text: SystemText[str | None] = None
    record_order: SystemText[list[str]] = _references()
    left_out: SystemText[list[str]] = _references()
    extra: UserText[Json | None] = json_field()


class SectionRow(Table, WithId, Versioned, table=True):
    """A section; ``revision`` is the latest version of its written text.

    ``template`` generates its automatic part, if the key does not imply one. A removed
    section is kept, with its versions.
    """

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "work on the paper")
    __table_args__ = (
        sa.UniqueConstraint("paper_id", "key"),
        sa.CheckConstraint(
            "owner_person_id IS NULL OR owner_cluster_id IS NULL", name="owner"
        ),
    )

    paper_id: int = parent_fk("white_paper.id")
    key: NamedKey[str]
    title: UserText[str]
    position: int
    mode: SectionMode = choice(SectionMode, "mode")
    owner_person_id: Mentioned = optional_fk("person.id")
    owner_cluster_id: int | None = optional_fk("cluster.id")
    due_on: date | None = None
    locked: bool = False
    revision: int = 1
    state: SectionState = choice(SectionState, "state", default=SectionState.EMPTY)
    template: SystemText[str | None] = None
    removed_at: datetime | None = None


class SectionRevisionRow(Table, WithId, table=True):
    """An immutable version of a section's written text."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("section_id", "revision"),)

    section_id: int = parent_fk("section.id")
    revision: int
    body: UserText[str]
    sha256: SystemText[str]
    author_id: Author = optional_fk("person.id")
    reason: UserText[str] = ""


class EditionRow(Table, OfGroup, table=True):
    """A stored draft of the paper; only its state changes afterwards.

    ``said`` is the reason for a withdrawal, and ``settled_at`` the time of publication
    or withdrawal.
    """

    __kept__ = RetentionPolicy(DataPurpose.PAPER)
    __table_args__ = (sa.UniqueConstraint("sig_id", "label"),)

    label: SystemText[str]
    as_of: date
    sha256: SystemText[str]
    fingerprint: SystemText[str]
    summary: UserText[str]
    markdown: UserText[str]
    state: EditionState = choice(EditionState, "state", default=EditionState.DRAFT)
    said: UserText[str] = ""
    settled_at: datetime | None = None


class EditionPictureRow(Table, WithId, table=True):
    """An image in an edition; ``stored_picture`` has its bytes."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)
    __table_args__ = (sa.UniqueConstraint("edition_id", "name"),)

    edition_id: int = parent_fk("edition.id")
    position: int
    name: SystemText[str]
    alt: UserText[str]
    content: Image[bytes]  # empty, unless the previous release wrote the row
    sha256: SystemText[str]


class ContributorCreditRow(Table, Versioned, table=True):
    """Contributor roles set by a person or an editor, overriding the computed ones."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "credits")

    sig_id: int = parent_fk("sig.id", primary_key=True)
    person_id: int = parent_fk("person.id", primary_key=True, index=True)
    roles: SystemText[list[str]] = json_field(default=())
    changed_by: Mentioned = optional_fk("person.id")


class SectionDraftRow(Table, table=True):
    """A section text that could not be saved, kept until its author saves it."""

    __kept__ = RetentionPolicy(
        DataPurpose.PAPER, "unsent texts", RetentionCategory.DRAFTS
    )

    section_id: int = parent_fk("section.id", primary_key=True)
    person_id: int = parent_fk("person.id", primary_key=True, index=True)
    body: UserText[str]
    reason: UserText[str] = ""
    base_revision: int


class CommentWindowRow(Table, WithId, Versioned, table=True):
    """A period for comments on the paper, or on the sections with these keys."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    sig_id: int = parent_fk("sig.id", index=True)
    nonce: SystemText[str]
    sections: SystemText[list[str]] = json_field(default=())
    note: UserText[str] = ""
    opened_at: datetime
    closes_at: datetime
    opened_by: Author = optional_fk("person.id")


class SectionCommentRow(Table, OfGroup, Versioned, table=True):
    """A comment on a section, or a cluster's position on it."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "comments")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    nonce: SystemText[str]
    section_id: int = parent_fk("section.id", index=True)
    window_id: int | None = optional_fk("comment_window.id")
    kind: CommentKind = choice(CommentKind, "kind")
    person_id: Annotated[int | None, AuthoredBy(erase_if="kind <> 'position'")] = (
        optional_fk("person.id", index=True)
    )
    cluster_id: int | None = optional_fk("cluster.id", index=True)
    text: UserText[str]
    proposal: UserText[str] = ""
    consolidates: SystemText[list[int]] = json_field(default=())
    is_late: bool = False
    state: CommentState = choice(CommentState, "state")
    answer: UserText[str] = ""
    answered_by: Annotated[int | None, AuthoredBy(only=("answer",))] = optional_fk(
        "person.id"
    )


class PaperImportRow(Table, WithId, table=True):
    """An uploaded draft, pending confirmation or already imported.

    ``preview`` identifies the changes that its sender was shown; only those are
    applied. It also marks a draft that was exported without becoming an edition, which
    is the merge base for later uploads. ``journal`` lists what an import changed, so
    that it can be undone. A pending one with a journal is limited to those changes,
    which an editor's import has left to the chair. ``previous_id`` is the imported
    version of the same file that it is compared with.
    """

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "work on the paper")

    sig_id: int = parent_fk("sig.id", index=True)
    person_id: Annotated[int | None, _SENDER] = optional_fk("person.id")
    name: UserText[str]
    sha256: SystemText[str]
    text: UserText[str]
    preview: SystemText[str]
    notes: UserText[list[Json]] = json_field(default=[])
    state: ImportState = choice(ImportState, "state")
    journal: UserText[list[Json] | None] = json_field()
    previous_id: int | None = optional_fk("paper_import.id")


class SectionConflictRow(Table, WithId, Versioned, table=True):
    """Two conflicting texts of a section, between which an editor must choose.

    ``base`` is their common ancestor, ``edited`` the uploaded text, and ``current`` the
    section's text at ``revision``.
    """

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("import_id", "section_key"),)

    sig_id: int = parent_fk("sig.id", index=True)
    import_id: int = parent_fk("paper_import.id")
    section_id: int | None = optional_fk("section.id")
    section_key: SystemText[str]
    title: UserText[str]
    fate: MergeOutcome = choice(MergeOutcome, "fate")
    base: UserText[str]
    current: UserText[str]
    edited: UserText[str]
    revision: int
    state: ConflictState = choice(ConflictState, "state")
    settled_by: Mentioned = optional_fk("person.id")


class PictureRow(Table, table=True):
    """An uploaded image: for a practice, for a text, or the logo."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    sig_id: int = parent_fk("sig.id", primary_key=True)
    name: SystemText[str] = Field(primary_key=True)
    alt: UserText[str]
    content: Image[bytes]  # empty, unless the previous release wrote the row
    sha256: SystemText[str | None] = None


class StoredPictureRow(Table, table=True):
    """An image's bytes, or only its ``look`` once they have been deleted."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    sig_id: int = parent_fk("sig.id", primary_key=True)
    sha256: SystemText[str] = Field(primary_key=True)
    look: Image[bytes | None] = None
    content: Image[bytes | None] = None
