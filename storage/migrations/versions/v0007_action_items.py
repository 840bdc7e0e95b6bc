"""Add action item links, snoozing and carry-overs, digest pauses and App Home."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    # Links from action items, and the meetings they were carried over to.
    with ddl.alter_table("action_item", once=True) as table:
        table.with_default(sa.String(), "detail", "reason", "permalink", default="''")
        table.nullable(sa.Date(), "snoozed_until")
        table.nullable(sa.String(), "source")
        table.fk_set_null("decision")
        table.fk_set_null("practice")
        table.fk_set_null("section")
        table.fk_set_null("agenda_item")
        table.fk_set_null("person", "said_by_id", "recorded_by_id", "done_by_id")
        table.index("practice_id")
        table.unique("source")
    with ddl.create_table("action_carry", "action_id", "meeting_id") as table:
        table.fk_cascade("action_item", "action_id")
        table.fk_cascade("meeting")
        table.required(sa.Boolean(), "read_out")
        table.index("meeting_id")
    # Who has paused their weekly digest, and until when.
    with ddl.create_table("digest_pause", "sig_id", "person_id") as table:
        table.fk_cascade("sig")
        table.fk_cascade("person")
        table.nullable(sa.Date(), "until")
        table.index("person_id")
    # The state of each person's Home tab.
    with ddl.create_table("home_tab", "person_id") as table:
        table.fk_cascade("person")
        table.fk_set_null("sig")
        table.required(sa.JSON(), "places")
        table.required(TIMESTAMP, "opened_at")
        table.timestamps()
        table.nullable(TIMESTAMP, "read_at")
        table.required(sa.Integer(), "seen_event")
        table.nullable(sa.String(), "shown_hash", "fingerprint")
        table.index("opened_at")


def downgrade() -> None:
    ddl.drop_tables("home_tab", "digest_pause", "action_carry")
    op.drop_index(op.f("ix_action_item_practice_id"), table_name="action_item")
    ddl.drop(
        "action_item",
        *("detail", "reason", "permalink", "snoozed_until", "source", "decision_id"),
        *("practice_id", "section_id", "agenda_item_id", "said_by_id"),
        *("recorded_by_id", "done_by_id"),
    )
