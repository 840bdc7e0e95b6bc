"""Add the flag for meetings that need no minutes."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0020"
down_revision = "0019"


def upgrade() -> None:
    with ddl.alter_table("meeting") as table:
        table.with_default(sa.Boolean(), "minutes_waived", default="false")


def downgrade() -> None:
    ddl.drop("meeting", "minutes_waived")
