"""Add section states, comments, draft imports, consultations and edition states."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0008"
down_revision = "0007"

# Sections had no state before, so those that already have text become drafts.
_MARK_DRAFTS = """
UPDATE section SET state = 'draft' WHERE EXISTS (
    SELECT 1 FROM section_revision
    WHERE section_revision.section_id = section.id
    AND section_revision.revision = section.revision
    AND trim(section_revision.body) <> ''
)
"""


def upgrade() -> None:
    _sections()
    _imports()
    _recommendations()
    _editions()


def _sections() -> None:
    """Add section states, unsaved drafts, comments and cluster positions."""
    with ddl.alter_table("section", once=True) as table:
        table.choice("state", "empty draft in_review agreed", default="empty")
        table.nullable(sa.String(), "template")
        table.nullable(TIMESTAMP, "removed_at")
    op.execute(_MARK_DRAFTS)
    with ddl.create_table("section_draft", "section_id", "person_id") as table:
        table.fk_cascade("section")
        table.fk_cascade("person")
        table.required(sa.String(), "body", "reason")
        table.required(sa.Integer(), "base_revision")
        table.index("person_id")
    with ddl.create_table("comment_window") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "nonce")
        table.required(sa.JSON(), "sections")
        table.required(sa.String(), "note")
        table.required(TIMESTAMP, "opened_at", "closes_at")
        table.fk_set_null("person", "opened_by")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "nonce")
        table.index("sig_id")
    with ddl.create_table("section_comment") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "nonce")
        table.fk_cascade("section")
        table.fk_set_null("comment_window", "window_id")
        table.choice("kind", "comment position")
        table.fk_set_null("person")
        table.fk_set_null("cluster")
        table.required(sa.String(), "text", "proposal")
        table.required(sa.JSON(), "consolidates")
        table.required(sa.Boolean(), "is_late")
        table.choice("state", "open accepted declined kept")
        table.required(sa.String(), "answer")
        table.fk_set_null("person", "answered_by")
        table.required(sa.Integer(), "version")
        table.unique("sig_id", "nonce")
        table.index("section_id")
        table.index("person_id")
        table.index("cluster_id")


def _imports() -> None:
    """Add uploaded drafts and their conflicts."""
    with ddl.create_table("paper_import") as table:
        table.fk_cascade("sig")
        table.fk_set_null("person")
        table.required(sa.String(), "name", "sha256", "text", "preview")
        table.choice("state", "pending taken discarded")
        table.index("sig_id")
    with ddl.create_table("section_conflict") as table:
        table.fk_cascade("sig")
        table.fk_cascade("paper_import", "import_id")
        table.fk_set_null("section")
        table.required(sa.String(), "section_key", "title")
        table.choice("fate", "changed merged conflict locked gone")
        table.required(sa.String(), "base", "current", "edited")
        table.required(sa.Integer(), "revision")
        table.choice("state", "open kept taken")
        table.fk_set_null("person", "settled_by")
        table.required(sa.Integer(), "version")
        table.unique("import_id", "section_key")
        table.index("sig_id")


def _recommendations() -> None:
    """Add recommendation authors, rounds and cluster positions."""
    with ddl.alter_table("recommendation", once=True) as table:
        table.fk_set_null("person", "author_id")
        table.fk_set_null("cluster", "author_cluster_id")
        table.fk_set_null("recommendation", "other_id")
        table.with_default(sa.String(), "reason", default="''")
        table.nullable(sa.String(), "source")
        table.unique("source")
    with ddl.create_table(
        "recommendation_round", "recommendation_id", "number"
    ) as table:
        table.fk_cascade("recommendation")
        table.required(sa.Integer(), "number")
        table.required(TIMESTAMP, "opened_at", "closes_at")
        table.nullable(TIMESTAMP, "ended_at")
    with ddl.create_table(
        "recommendation_position", "recommendation_id", "number", "cluster_id"
    ) as table:
        table.fk_cascade("recommendation")
        table.required(sa.Integer(), "number")
        table.fk_cascade("cluster")
        table.fk_set_null("person")
        table.choice("stance", "support live_with object")
        table.required(sa.String(), "reason")
        table.required(sa.Boolean(), "is_printed")
        table.required(TIMESTAMP, "said_at")
        table.index("cluster_id")


def _editions() -> None:
    """Add edition states, edition images and corrected contributor roles."""
    with ddl.alter_table("edition", once=True) as table:
        table.choice("state", "draft published withdrawn", default="draft")
        table.with_default(sa.String(), "said", default="''")
        table.nullable(TIMESTAMP, "settled_at")
    with ddl.create_table("edition_picture") as table:
        table.fk_cascade("edition")
        table.required(sa.Integer(), "position")
        table.required(sa.String(), "name", "alt")
        table.required(sa.LargeBinary(), "content")
        table.required(sa.String(), "sha256")
        table.unique("edition_id", "name")
    with ddl.create_table("contributor_credit", "sig_id", "person_id") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.required(sa.JSON(), "roles")
        table.fk_set_null("person", "changed_by")
        table.required(sa.Integer(), "version")
        table.index("person_id")


def downgrade() -> None:
    ddl.drop_tables("contributor_credit", "edition_picture")
    ddl.drop("edition", "state", "said", "settled_at")
    ddl.drop_tables("recommendation_position", "recommendation_round")
    ddl.drop(
        "recommendation",
        *("author_id", "author_cluster_id", "other_id", "reason", "source"),
    )
    ddl.drop_tables("section_conflict", "paper_import")
    ddl.drop_tables("section_comment", "comment_window", "section_draft")
    ddl.drop("section", "state", "template", "removed_at")
