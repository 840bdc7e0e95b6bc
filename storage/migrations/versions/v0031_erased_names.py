"""Add the fingerprints of a group's erased names."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0031"
down_revision = "0030"


def upgrade() -> None:
    with ddl.alter_table("sig") as table:
        table.nullable(sa.JSON(), "erased_names")


def downgrade() -> None:
    ddl.drop("sig", "erased_names")
