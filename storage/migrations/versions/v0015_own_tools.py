"""Add images, email subscriptions and the group's canvas."""

import sqlalchemy as sa

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0015"
down_revision = "0014"


def upgrade() -> None:
    with ddl.create_table("picture", "sig_id", "name") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "name", "alt")
        table.required(sa.LargeBinary(), "content")
    with ddl.create_table("mailbox", "sig_id", "person_id") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.required(sa.String(), "secret")
        table.nullable(TIMESTAMP, "agreed_at")
    with ddl.create_table("group_page", "sig_id") as table:
        table.fk_cascade("sig")
        table.required(sa.String(), "channel_id", "canvas_id", "fingerprint")


def downgrade() -> None:
    ddl.drop_tables("group_page", "mailbox", "picture")
