"""Add surveys, which are stored as "calls"."""

import sqlalchemy as sa

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    with ddl.create_table("call") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "nonce", "text")
        table.required(TIMESTAMP, "opened_at", "closes_at")
        table.required(sa.Boolean(), "is_for_practices", "is_withdrawn")
        table.fk_set_null("person", "author_id")
        table.required(sa.Integer(), "version")
        table.nullable(sa.JSON(), "extra")
        table.unique("sig_id", "nonce")
    with ddl.create_table("call_answer", "call_id", "cluster_id") as table:
        table.fk_cascade("call")
        table.fk_cascade("cluster")
        table.fk_set_null("person")
        table.required(sa.String(), "text")
        table.required(sa.Boolean(), "is_named")
        table.required(TIMESTAMP, "said_at")
        table.index("cluster_id")
    with ddl.create_table("call_practice", "call_id", "practice_id") as table:
        table.fk_cascade("call")
        table.fk_cascade("practice")
        table.index("practice_id")


def downgrade() -> None:
    ddl.drop_tables("call_practice", "call_answer", "call")
