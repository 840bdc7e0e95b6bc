"""Meetings that need no minutes."""

import sqlalchemy as sa

from storage.migrations import growing

revision = "0020"
down_revision = "0019"


def upgrade() -> None:
    with growing.more("meeting") as table:
        table.filled(sa.Boolean(), "minutes_waived", default="false")


def downgrade() -> None:
    growing.drop("meeting", "minutes_waived")
