"""Add OAuth installations and the heartbeat."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    with ddl.create_table("installation", "team_id") as table:
        table.required(
            sa.String(), "team_id", "name", "bot_id", "bot_user_id", "sealed"
        )
        table.required(TIMESTAMP, "due_at")
        table.timestamps()
        table.nullable(TIMESTAMP, "removed_at")
        table.index("due_at")
    with ddl.create_table("pulse") as table:
        table.required(TIMESTAMP, "ready_at")
    op.create_index("ix_outbox_object_id_kind", "outbox", ["object_id", "kind"])
    ddl.add("erasure", ddl.nullable_columns(sa.String(), "team_id"))


def downgrade() -> None:
    ddl.drop("erasure", "team_id")
    op.drop_index("ix_outbox_object_id_kind", "outbox")
    ddl.drop_tables("pulse", "installation")
