"""Add funding schemes."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0009"
down_revision = "0008"


def upgrade() -> None:
    with ddl.create_table("scheme") as table:
        table.part_of("sig")
        table.needed(sa.String(), "slug", "name")
        table.empty(sa.String(), "country", "eligible", "website")
        table.empty(sa.Date(), "starts_on", "ends_on")
        table.needed(sa.Integer(), "version", "position")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "slug")


def downgrade() -> None:
    ddl.drop_tables("scheme")
