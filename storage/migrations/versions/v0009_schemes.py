"""Add funding schemes."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0009"
down_revision = "0008"


def upgrade() -> None:
    with ddl.create_table("scheme") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "slug", "name")
        table.nullable(sa.String(), "country", "eligible", "website")
        table.nullable(sa.Date(), "starts_on", "ends_on")
        table.required(sa.Integer(), "version", "position")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "slug")


def downgrade() -> None:
    ddl.drop_tables("scheme")
