"""Add the reminder opt-out and pending erasures."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0016"
down_revision = "0015"


def upgrade() -> None:
    with ddl.alter_table("person", once=True) as table:
        table.with_default(sa.Boolean(), "is_reminded", default="true")
    with ddl.create_table("erasure") as table:
        table.required(sa.String(), "account")
        table.required(sa.JSON(), "names", "places")


def downgrade() -> None:
    ddl.drop_tables("erasure")
    ddl.drop("person", "is_reminded")
