"""Add the database's history of restores, and the mail server's last fault."""

import sqlalchemy as sa

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0036"
down_revision = "0035"


def upgrade() -> None:
    with ddl.create_table("epoch") as table:
        table.required(sa.String(), "token")
        table.required(TIMESTAMP, "started_at", "data_from")
        table.required(sa.Boolean(), "is_incomplete")
    with ddl.alter_table("pulse") as table:
        table.nullable(sa.String(), "mail_error")


def downgrade() -> None:
    ddl.drop("pulse", "mail_error")
    ddl.drop_tables("epoch")
