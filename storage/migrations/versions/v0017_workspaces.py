"""Workspaces that added the app, and when the bot last worked."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import growing
from storage.migrations.growing import MOMENT

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    with growing.new("installation", "team_id") as table:
        table.needed(sa.String(), "team_id", "name", "bot_id", "bot_user_id", "sealed")
        table.needed(MOMENT, "due_at")
        table.stamps()
        table.empty(MOMENT, "removed_at")
        table.index("due_at")
    with growing.new("pulse") as table:
        table.needed(MOMENT, "ready_at")
    op.create_index("ix_outbox_object_id_kind", "outbox", ["object_id", "kind"])
    growing.add("erasure", growing.empty(sa.String(), "team_id"))


def downgrade() -> None:
    growing.drop("erasure", "team_id")
    op.drop_index("ix_outbox_object_id_kind", "outbox")
    growing.drop_tables("pulse", "installation")
