"""Add surveys, which are stored as "calls"."""

import sqlalchemy as sa

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    with ddl.create_table("call") as table:
        table.part_of("sig")
        table.needed(sa.String(), "nonce", "text")
        table.needed(TIMESTAMP, "opened_at", "closes_at")
        table.needed(sa.Boolean(), "is_for_practices", "is_withdrawn")
        table.mentions("person", "author_id")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "nonce")
    with ddl.create_table("call_answer", "call_id", "cluster_id") as table:
        table.part_of("call")
        table.part_of("cluster")
        table.mentions("person")
        table.needed(sa.String(), "text")
        table.needed(sa.Boolean(), "is_named")
        table.needed(TIMESTAMP, "said_at")
        table.index("cluster_id")
    with ddl.create_table("call_practice", "call_id", "practice_id") as table:
        table.part_of("call")
        table.part_of("practice")
        table.index("practice_id")


def downgrade() -> None:
    ddl.drop_tables("call_practice", "call_answer", "call")
