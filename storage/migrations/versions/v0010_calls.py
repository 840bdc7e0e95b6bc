"""Calls to all clusters."""

import sqlalchemy as sa

from storage.migrations import growing
from storage.migrations.growing import MOMENT

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    with growing.new("call") as table:
        table.part_of("sig")
        table.needed(sa.String(), "nonce", "text")
        table.needed(MOMENT, "opened_at", "closes_at")
        table.needed(sa.Boolean(), "is_for_practices", "is_withdrawn")
        table.mentions("person", "author_id")
        table.needed(sa.Integer(), "version")
        table.empty(sa.JSON(), "extra")
        table.unique("sig_id", "nonce")
    with growing.new("call_answer", "call_id", "cluster_id") as table:
        table.part_of("call")
        table.part_of("cluster")
        table.mentions("person")
        table.needed(sa.String(), "text")
        table.needed(sa.Boolean(), "is_named")
        table.needed(MOMENT, "said_at")
        table.index("cluster_id")
    with growing.new("call_practice", "call_id", "practice_id") as table:
        table.part_of("call")
        table.part_of("practice")
        table.index("practice_id")


def downgrade() -> None:
    growing.drop_tables("call_practice", "call_answer", "call")
