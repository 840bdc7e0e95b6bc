"""Add the comments and other notes found in an uploaded Word file."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    with ddl.alter_table("paper_import", once=True) as table:
        table.with_default(sa.JSON(), "notes", default="'[]'")


def downgrade() -> None:
    ddl.drop("paper_import", "notes")
