"""Add long-running jobs and the status of the last nightly backup."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    with ddl.create_table("job", "key") as table:
        table.needed(sa.String(), "key")
        table.empty(sa.String(), "team_id")
        table.needed(sa.JSON(), "request")
        table.needed(sa.Integer(), "attempts")
        table.empty(sa.String(), "claimed_by")
        table.needed(TIMESTAMP, "lease_until")
        table.empty(sa.String(), "channel_id", "ts")
        table.needed(sa.Boolean(), "is_uploading")
    with ddl.alter_table("pulse") as table:
        table.empty(TIMESTAMP, "backup_at")
        table.empty(sa.String(), "backup_error")
    # Anonymous practices are reindexed afterwards, without their cluster's name.
    op.execute(
        "DELETE FROM practice_search WHERE practice_id IN ("
        "SELECT practice_id FROM practice_revision WHERE attribution = 'anonymous' "
        "UNION SELECT practice_id FROM consent WHERE attribution = 'anonymous')"
    )


def downgrade() -> None:
    ddl.drop("pulse", "backup_at", "backup_error")
    ddl.drop_tables("job")
