"""Add the kinds of a practice's difficulties."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0037"
down_revision = "0036"


def upgrade() -> None:
    with ddl.alter_table("practice_revision") as table:
        table.with_default(sa.JSON(), "difficulty_kinds", default="'[]'")


def downgrade() -> None:
    ddl.drop("practice_revision", "difficulty_kinds")
