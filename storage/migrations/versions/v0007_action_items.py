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
        table.filled(sa.String(), "detail", "reason", "permalink", default="''")
        table.empty(sa.Date(), "snoozed_until")
        table.empty(sa.String(), "source")
        table.mentions("decision")
        table.mentions("practice")
        table.mentions("section")
        table.mentions("agenda_item")
        table.mentions("person", "said_by_id", "recorded_by_id", "done_by_id")
        table.index("practice_id")
        table.unique("source")
    with ddl.create_table("action_carry", "action_id", "meeting_id") as table:
        table.part_of("action_item", "action_id")
        table.part_of("meeting")
        table.needed(sa.Boolean(), "read_out")
        table.index("meeting_id")
    # Who has paused their weekly digest, and until when.
    with ddl.create_table("digest_pause", "sig_id", "person_id") as table:
        table.part_of("sig")
        table.part_of("person")
        table.empty(sa.Date(), "until")
        table.index("person_id")
    # The state of each person's Home tab.
    with ddl.create_table("home_tab", "person_id") as table:
        table.part_of("person")
        table.mentions("sig")
        table.needed(sa.JSON(), "places")
        table.needed(TIMESTAMP, "opened_at")
        table.stamps()
        table.empty(TIMESTAMP, "read_at")
        table.needed(sa.Integer(), "seen_event")
        table.empty(sa.String(), "shown_hash", "fingerprint")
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
