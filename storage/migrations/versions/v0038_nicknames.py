"""Add the other names that notes use for people and clusters."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    with ddl.create_table("nickname") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "name")
        table.fk_cascade("person", nullable=True)
        table.fk_cascade("cluster", nullable=True)
        table.index("sig_id")


def downgrade() -> None:
    ddl.drop_tables("nickname")
