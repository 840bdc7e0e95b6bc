"""Tables of the white paper: sections, editions, comments, edited drafts.

A position of a cluster is a comment that everybody of the cluster may edit.
"""

from datetime import date, datetime
from typing import Annotated

import sqlalchemy as sa
from sqlmodel import Field

from bot.domain.privacy import Period, Use
from bot.domain.whitepaper import EditionState, SectionMode, SectionState
from bot.domain.whitepaper.comments import CommentKind, CommentState
from bot.domain.whitepaper.conflicts import ConflictState, ImportState
from bot.domain.whitepaper.roundtrip import Fate
from storage.tables.columns import (
    Json,
    OfGroup,
    Table,
    Versioned,
    WithId,
    choice,
    json_field,
    mention,
    parent,
)
from storage.tables.personal import Author, Kept, Made, Said, Theirs


class WhitePaperRow(Table, WithId, Versioned, table=True):
    """The paper's own record; a group has one."""

    __kept__ = Kept(Use.PAPER)

    sig_id: int = parent("sig.id", unique=True)
    key: Made[str | None] = None
    title: Said[str]
    subtitle: Said[str]
    contact: Said[str | None] = None
    language: Made[str]
    licence: Made[str]
    status: Made[str]
    label: Made[str]
    extra: Said[Json | None] = json_field()


class SectionRow(Table, WithId, Versioned, table=True):
    """One section; ``revision`` is the newest of its hand-written texts.

    ``template`` writes its generated part where its key does not say it. A section
    that was removed is kept with its texts.
    """

    __kept__ = Kept(Use.PAPER, "work on the paper")
    __table_args__ = (
        sa.UniqueConstraint("paper_id", "key"),
        sa.CheckConstraint(
            "owner_person_id IS NULL OR owner_cluster_id IS NULL", name="owner"
        ),
    )

    paper_id: int = parent("white_paper.id")
    key: Made[str]
    title: Said[str]
    position: int
    mode: SectionMode = choice(SectionMode, "mode")
    owner_person_id: int | None = mention("person.id")
    owner_cluster_id: int | None = mention("cluster.id")
    due_on: date | None = None
    locked: bool = False
    revision: int = 1
    state: SectionState = choice(SectionState, "state", default=SectionState.EMPTY)
    template: Made[str | None] = None
    removed_at: datetime | None = None


class SectionRevisionRow(Table, WithId, table=True):
    """One hand-written text of a section, byte for byte; never changed."""

    __kept__ = Kept(Use.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("section_id", "revision"),)

    section_id: int = parent("section.id")
    revision: int
    body: Said[str]
    sha256: Made[str]
    author_id: Author = mention("person.id")
    reason: Said[str] = ""


class EditionRow(Table, OfGroup, table=True):
    """One assembled draft, kept as it was; ``state`` is all that changes later.

    ``said`` is why it was withdrawn; ``settled_at`` when it was published or withdrawn.
    """

    __kept__ = Kept(Use.PAPER)
    __table_args__ = (sa.UniqueConstraint("sig_id", "label"),)

    label: Made[str]
    as_of: date
    sha256: Made[str]
    fingerprint: Made[str]
    summary: Said[str]
    markdown: Said[str]
    state: EditionState = choice(EditionState, "state", default=EditionState.DRAFT)
    said: Said[str] = ""
    settled_at: datetime | None = None


class EditionPictureRow(Table, WithId, table=True):
    """A picture of an edition, byte for byte; never changed."""

    __kept__ = Kept(Use.PAPER)
    __table_args__ = (sa.UniqueConstraint("edition_id", "name"),)

    edition_id: int = parent("edition.id")
    position: int
    name: Made[str]
    alt: Said[str]
    content: Made[bytes]
    sha256: Made[str]


class ContributorCreditRow(Table, Versioned, table=True):
    """The roles that a person, or an editor, chose instead of the counted ones."""

    __kept__ = Kept(Use.PAPER, "credits")

    sig_id: int = parent("sig.id", primary_key=True)
    person_id: int = parent("person.id", primary_key=True, index=True)
    roles: Made[list[str]] = json_field(default=())
    changed_by: int | None = mention("person.id")


class SectionDraftRow(Table, table=True):
    """A text that could not be saved, kept for its author until it is."""

    __kept__ = Kept(Use.PAPER, "unsent texts", Period.DRAFTS)

    section_id: int = parent("section.id", primary_key=True)
    person_id: int = parent("person.id", primary_key=True, index=True)
    body: Said[str]
    reason: Said[str] = ""
    base_revision: int


class CommentWindowRow(Table, WithId, Versioned, table=True):
    """A time to comment on the paper, or on some sections of it, by key."""

    __kept__ = Kept(Use.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    sig_id: int = parent("sig.id", index=True)
    nonce: Made[str]
    sections: Made[list[str]] = json_field(default=())
    note: Said[str] = ""
    opened_at: datetime
    closes_at: datetime
    opened_by: int | None = mention("person.id")


class SectionCommentRow(Table, OfGroup, Versioned, table=True):
    """What somebody said about a section, or the position of their cluster."""

    __kept__ = Kept(Use.PAPER, "comments")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    nonce: Made[str]
    section_id: int = parent("section.id", index=True)
    window_id: int | None = mention("comment_window.id")
    kind: CommentKind = choice(CommentKind, "kind")
    person_id: Annotated[int | None, Theirs(goes="kind <> 'position'")] = mention(
        "person.id", index=True
    )
    cluster_id: int | None = mention("cluster.id", index=True)
    text: Said[str]
    proposal: Said[str] = ""
    consolidates: Made[list[int]] = json_field(default=())
    is_late: bool = False
    state: CommentState = choice(CommentState, "state")
    answer: Said[str] = ""
    answered_by: int | None = mention("person.id")


class PaperImportRow(Table, WithId, table=True):
    """An edited draft as it came; it waits for a yes, or was taken.

    ``preview`` identifies what its sender was shown: only that is taken. It also says
    of a draft that it went out as a file and is no edition: the base of what comes.
    """

    __kept__ = Kept(Use.PAPER, "work on the paper")

    sig_id: int = parent("sig.id", index=True)
    person_id: int | None = mention("person.id")
    name: Said[str]
    sha256: Made[str]
    text: Said[str]
    preview: Made[str]
    notes: Said[list[Json]] = json_field(default=[])
    state: ImportState = choice(ImportState, "state")


class SectionConflictRow(Table, WithId, Versioned, table=True):
    """Two texts of one section; somebody has to choose.

    ``base`` is what both began with, ``edited`` what came in the file, ``current`` what
    the section said then, as its ``revision``.
    """

    __kept__ = Kept(Use.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("import_id", "section_key"),)

    sig_id: int = parent("sig.id", index=True)
    import_id: int = parent("paper_import.id")
    section_id: int | None = mention("section.id")
    section_key: Made[str]
    title: Said[str]
    fate: Fate = choice(Fate, "fate")
    base: Said[str]
    current: Said[str]
    edited: Said[str]
    revision: int
    state: ConflictState = choice(ConflictState, "state")
    settled_by: int | None = mention("person.id")


class PictureRow(Table, table=True):
    """A picture that somebody brought: of a practice, in a text, or the logo."""

    __kept__ = Kept(Use.PAPER)

    sig_id: int = parent("sig.id", primary_key=True)
    name: Made[str] = Field(primary_key=True)
    alt: Said[str]
    content: Made[bytes]
