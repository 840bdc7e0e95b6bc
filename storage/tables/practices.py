"""Tables of practices, their versions, consents and reviews."""

from datetime import date, datetime
from typing import Annotated, Any

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TSVECTOR
from sqlmodel import Field

from bot.domain.common.personal_data.privacy import DataPurpose, RetentionCategory
from bot.domain.practices import (
    Attribution,
    PracticeContent,
    PracticeLabel,
    PracticeStatus,
    ReviewKind,
    ReviewState,
    Verdict,
    Visibility,
)
from storage.tables import search
from storage.tables.columns import (
    Json,
    OfGroup,
    Table,
    Versioned,
    WithId,
    choice,
    columns_of,
    json_field,
    optional_fk,
    parent_fk,
)
from storage.tables.personal import (
    AuthoredBy,
    Pseudonymised,
    RetentionPolicy,
    SystemText,
    UserText,
)


class PracticeRow(Table, OfGroup, Versioned, table=True):
    """A practice's identity and workflow state; its text is in its revisions.

    ``revision`` is the latest version and ``accepted_revision`` the printed one. Both
    are numbers within ``practice_revision``, not foreign keys, because SQLite cannot
    alter a circular reference later. ``superseded_by`` is the number of another
    practice in the group; numbers are never reused.
    """

    __kept__ = RetentionPolicy(
        DataPurpose.PAPER,
        "practices and drafts",
        RetentionCategory.DRAFTS,
        "number IS NULL AND updated_at < :before",
    )
    __table_args__ = (
        sa.UniqueConstraint("sig_id", "number"),
        sa.UniqueConstraint("sig_id", "key"),
        sa.UniqueConstraint("sig_id", "nonce"),
        sa.UniqueConstraint("sig_id", "submission_nonce"),
        sa.CheckConstraint(
            "number IS NOT NULL OR status IN ('draft', 'withdrawn')",
            name="numbered",
        ),
    )

    number: int | None = None
    key: SystemText[str | None] = None
    status: PracticeStatus = choice(PracticeStatus, "status")
    revision: int = 1
    accepted_revision: int | None = None
    previous_revision: int | None = None
    nonce: SystemText[str | None] = None
    submission_nonce: SystemText[str | None] = None
    cluster_id: int | None = Field(default=None, foreign_key="cluster.id", index=True)
    author_id: Annotated[int | None, AuthoredBy(erase_if="number IS NULL")] = (
        optional_fk("person.id", index=True)
    )
    submitted_at: datetime | None = None
    accepted_at: datetime | None = None
    label: PracticeLabel | None = choice(PracticeLabel, "label", default=None)
    is_ruling: bool = False
    reason: UserText[str] = ""
    superseded_by: int | None = None
    unknown: SystemText[list[str]] = json_field(default=())
    extra: UserText[Json | None] = json_field()


class PracticeRevisionRow(Table, WithId, columns_of(PracticeContent), table=True):  # type: ignore[misc]  # the record has the types
    """A version of a practice's text; immutable once it is no longer a draft."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "texts of practices")
    __table_args__ = (sa.UniqueConstraint("practice_id", "revision"),)

    practice_id: int = parent_fk("practice.id")
    revision: int
    country: SystemText[str | None] = None
    nuts_version: SystemText[str | None] = None
    start: SystemText[str | None] = None
    end: SystemText[str | None] = None
    valid_as_of: SystemText[str | None] = None
    target_groups: SystemText[list[str]] = json_field(default=())
    funding: UserText[Json | None] = json_field()
    links: UserText[list[str]] = json_field(default=())
    provenance: UserText[list[Json]] = json_field(default=())
    formatted: SystemText[list[str]] = json_field(default=())
    difficulty_kinds: SystemText[list[str]] = Field(
        (), sa_type=sa.JSON, sa_column_kwargs={"server_default": sa.text("'[]'")}
    )


class PracticeThemeRow(Table, table=True):
    """Links a practice version to a theme."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    revision_id: int = parent_fk("practice_revision.id", primary_key=True)
    theme_id: int = Field(primary_key=True, foreign_key="theme.id", index=True)
    position: int


class PracticeNetworkRow(Table, table=True):
    """Links a practice version to a network."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER)

    revision_id: int = parent_fk("practice_revision.id", primary_key=True)
    network_id: int = Field(primary_key=True, foreign_key="network.id", index=True)
    position: int


class PracticeEditRow(Table, table=True):
    """An unfinished edit of a practice, visible only to its author.

    ``version`` and ``revision`` are those of the practice when the edit began.
    """

    __kept__ = RetentionPolicy(
        DataPurpose.PAPER, "unsent texts", RetentionCategory.DRAFTS
    )

    practice_id: int = parent_fk("practice.id", primary_key=True)
    person_id: int = parent_fk("person.id", primary_key=True, index=True)
    version: int
    revision: int
    content: UserText[Json] = json_field(default=())


class ConsentRow(Table, WithId, table=True):
    """An author's consent to publish; the latest row counts, older ones are proof."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "consents")

    practice_id: int = parent_fk("practice.id", index=True)
    person_id: Pseudonymised = optional_fk("person.id")
    publish: bool
    licence: SystemText[str]
    attribution: Attribution = choice(Attribution, "attribution")
    policy_version: SystemText[str]
    given_on: date
    withdrawn_on: date | None = None
    names_no_patient: bool = False


class ReviewRow(Table, WithId, Versioned, table=True):
    """A request to review one version of a practice, and the review if given.

    ``answers`` covers the ten criteria; ``remarks`` holds requested changes by field.
    """

    __tablename__ = "practice_review"
    __kept__ = RetentionPolicy(DataPurpose.PAPER, "reviews")
    __table_args__ = (sa.UniqueConstraint("practice_id", "revision", "reviewer_id"),)

    sig_id: int = parent_fk("sig.id", index=True)
    practice_id: int = parent_fk("practice.id")
    revision: int
    reviewer_id: Annotated[int | None, AuthoredBy(erase_if="given_at IS NULL")] = (
        optional_fk("person.id", index=True)
    )
    cluster_id: int | None = optional_fk("cluster.id")
    kind: ReviewKind = choice(ReviewKind, "kind")
    state: ReviewState = choice(ReviewState, "state")
    verdict: Verdict | None = choice(Verdict, "verdict", default=None)
    label: PracticeLabel | None = choice(PracticeLabel, "label", default=None)
    names_no_patient: bool = False
    answers: SystemText[Json] = json_field(default=())
    remarks: UserText[Json] = json_field(default=())
    comment: UserText[str] = ""
    asked_at: datetime
    given_at: datetime | None = None


WORDS = "practice_words"
WORDS_INDEX = "ix_practice_search_words"


class PracticeSearchRow(Table, WithId, table=True):
    """The search index of schemas up to 0020; replaced by ``storage.tables.search``.

    It is empty, and is kept only because the previous release writes to it during a
    rolling update.
    """

    __kept__ = RetentionPolicy(
        DataPurpose.PAPER, outside_groups="deleted when the practice is redacted"
    )
    __table_args__ = (sa.UniqueConstraint("practice_id", "revision"),)

    practice_id: int = parent_fk("practice.id")
    revision: int
    visibility: Visibility = choice(Visibility, "visibility")
    words: SystemText[str | None] = Field(
        default=None, sa_type=sa.Text().with_variant(TSVECTOR(), "postgresql")
    )


_FTS5 = f"""\
CREATE VIRTUAL TABLE {WORDS} USING fts5(title, summary, facts, rest, \
detail = 'column', tokenize = 'unicode61 remove_diacritics 2')"""
_TRIGGER = f"""\
CREATE TRIGGER practice_search_gone AFTER DELETE ON practice_search \
BEGIN DELETE FROM {WORDS} WHERE rowid = old.id; END"""  # noqa: S608 - a constant
_GIN = f"""\
CREATE INDEX {WORDS_INDEX} ON practice_search \
USING gin (words) WITH (fastupdate = off)"""
_TOAST_TARGET = "ALTER TABLE practice_search SET (toast_tuple_target = 128)"


def _create_index(_table: sa.Table, connection: sa.Connection, **_options: Any) -> None:
    is_sqlite = connection.dialect.name == "sqlite"
    for statement in (_FTS5, _TRIGGER) if is_sqlite else (_GIN, _TOAST_TARGET):
        connection.exec_driver_sql(statement)


sa.event.listen(
    PracticeSearchRow.__table__,  # type: ignore[attr-defined]  # set by the metaclass
    "after_create",
    _create_index,
)


def is_declared(name: str | None, kind: str, _parents: Any) -> bool:
    """Whether Alembic should compare this object (its ``include_name`` hook).

    The search indexes are created outside the declared metadata.
    """
    is_index_table = kind == "table" and str(name).startswith((WORDS, search.PREFIX))
    return not is_index_table and (kind, name) != ("index", WORDS_INDEX)
