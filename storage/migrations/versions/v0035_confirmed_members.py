"""Record who is confirmed for their cluster, and their last known place in Slack."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl

revision = "0035"
down_revision = "0034"

# Those who joined by themselves had a full account and were in the channel. For the
# others, the first comparison with Slack is the starting point.
_JOINED = """EXISTS (
    SELECT 1 FROM audit_event joined
    WHERE joined.sig_id = membership.sig_id AND joined.verb = 'joined'
        AND joined.object_kind = 'person' AND joined.object_id = membership.person_id
)"""
_NEVER_MOVED = """NOT EXISTS (
    SELECT 1 FROM audit_event moved
    WHERE moved.sig_id = membership.sig_id AND moved.verb = 'moved'
        AND moved.object_kind = 'sig'
)"""
_CHANNEL = "(SELECT channel_id FROM sig WHERE sig.id = membership.sig_id)"


def upgrade() -> None:
    with ddl.alter_table("membership") as table:
        table.with_default(sa.Boolean(), "is_confirmed", default="true")
        table.nullable(sa.String(), "seen_in")
        table.with_default(sa.Boolean(), "may_be_slack_guest", default="false")
    with ddl.alter_table("former_member") as table:
        table.with_default(sa.Boolean(), "is_suspended", default="false")
    columns = (
        sa.column("seen_in", sa.String()),
        sa.column("may_be_slack_guest", sa.Boolean()),
    )
    update = sa.table("membership", *columns).update()
    op.execute(update.values(may_be_slack_guest=sa.text(f"NOT {_JOINED}")))
    in_channel = update.where(sa.text(_JOINED), sa.text(_NEVER_MOVED))
    op.execute(in_channel.values(seen_in=sa.text(_CHANNEL)))


def downgrade() -> None:
    # The earlier schema would count an unconfirmed member's vote.
    op.execute("UPDATE membership SET cluster_id = NULL WHERE NOT is_confirmed")
    ddl.drop("former_member", "is_suspended")
    ddl.drop("membership", "is_confirmed", "seen_in", "may_be_slack_guest")
