"""Add the practice fields that the author marked as unknown."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0012"
down_revision = "0011"


def upgrade() -> None:
    with ddl.alter_table("practice", once=True) as table:
        table.with_default(sa.JSON(), "unknown", default="'[]'")


def downgrade() -> None:
    ddl.drop("practice", "unknown")
