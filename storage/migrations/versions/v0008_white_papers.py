"""Add section states, comments, draft imports, consultations and edition states."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0008"
down_revision = "0007"

# Sections had no state before, so those that already have text become drafts.
_WRITTEN = """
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
        table.empty(sa.String(), "template")
        table.empty(TIMESTAMP, "removed_at")
    op.execute(_WRITTEN)
    with ddl.create_table("section_draft", "section_id", "person_id") as table:
        table.part_of("section")
        table.part_of("person")
        table.needed(sa.String(), "body", "reason")
        table.needed(sa.Integer(), "base_revision")
        table.index("person_id")
    with ddl.create_table("comment_window") as table:
        table.part_of("sig")
        table.needed(sa.String(), "nonce")
        table.needed(sa.JSON(), "sections")
        table.needed(sa.String(), "note")
        table.needed(TIMESTAMP, "opened_at", "closes_at")
        table.mentions("person", "opened_by")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "nonce")
        table.index("sig_id")
    with ddl.create_table("section_comment") as table:
        table.part_of("sig")
        table.needed(sa.String(), "nonce")
        table.part_of("section")
        table.mentions("comment_window", "window_id")
        table.choice("kind", "comment position")
        table.mentions("person")
        table.mentions("cluster")
        table.needed(sa.String(), "text", "proposal")
        table.needed(sa.JSON(), "consolidates")
        table.needed(sa.Boolean(), "is_late")
        table.choice("state", "open accepted declined kept")
        table.needed(sa.String(), "answer")
        table.mentions("person", "answered_by")
        table.needed(sa.Integer(), "version")
        table.unique("sig_id", "nonce")
        table.index("section_id")
        table.index("person_id")
        table.index("cluster_id")


def _imports() -> None:
    """Add uploaded drafts and their conflicts."""
    with ddl.create_table("paper_import") as table:
        table.part_of("sig")
        table.mentions("person")
        table.needed(sa.String(), "name", "sha256", "text", "preview")
        table.choice("state", "pending taken discarded")
        table.index("sig_id")
    with ddl.create_table("section_conflict") as table:
        table.part_of("sig")
        table.part_of("paper_import", "import_id")
        table.mentions("section")
        table.needed(sa.String(), "section_key", "title")
        table.choice("fate", "changed merged conflict locked gone")
        table.needed(sa.String(), "base", "current", "edited")
        table.needed(sa.Integer(), "revision")
        table.choice("state", "open kept taken")
        table.mentions("person", "settled_by")
        table.needed(sa.Integer(), "version")
        table.unique("import_id", "section_key")
        table.index("sig_id")


def _recommendations() -> None:
    """Add recommendation authors, rounds and cluster positions."""
    with ddl.alter_table("recommendation", once=True) as table:
        table.mentions("person", "author_id")
        table.mentions("cluster", "author_cluster_id")
        table.mentions("recommendation", "other_id")
        table.filled(sa.String(), "reason", default="''")
        table.empty(sa.String(), "source")
        table.unique("source")
    with ddl.create_table(
        "recommendation_round", "recommendation_id", "number"
    ) as table:
        table.part_of("recommendation")
        table.needed(sa.Integer(), "number")
        table.needed(TIMESTAMP, "opened_at", "closes_at")
        table.empty(TIMESTAMP, "ended_at")
    with ddl.create_table(
        "recommendation_position", "recommendation_id", "number", "cluster_id"
    ) as table:
        table.part_of("recommendation")
        table.needed(sa.Integer(), "number")
        table.part_of("cluster")
        table.mentions("person")
        table.choice("stance", "support live_with object")
        table.needed(sa.String(), "reason")
        table.needed(sa.Boolean(), "is_printed")
        table.needed(TIMESTAMP, "said_at")
        table.index("cluster_id")


def _editions() -> None:
    """Add edition states, edition images and corrected contributor roles."""
    with ddl.alter_table("edition", once=True) as table:
        table.choice("state", "draft published withdrawn", default="draft")
        table.filled(sa.String(), "said", default="''")
        table.empty(TIMESTAMP, "settled_at")
    with ddl.create_table("edition_picture") as table:
        table.part_of("edition")
        table.needed(sa.Integer(), "position")
        table.needed(sa.String(), "name", "alt")
        table.needed(sa.LargeBinary(), "content")
        table.needed(sa.String(), "sha256")
        table.unique("edition_id", "name")
    with ddl.create_table("contributor_credit", "sig_id", "person_id") as table:
        table.part_of("sig")
        table.part_of("person")
        table.needed(sa.JSON(), "roles")
        table.mentions("person", "changed_by")
        table.needed(sa.Integer(), "version")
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
