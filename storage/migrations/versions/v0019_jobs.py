"""Add long-running jobs and the status of the last nightly backup."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    with ddl.create_table("job", "key") as table:
        table.required(sa.String(), "key")
        table.nullable(sa.String(), "team_id")
        table.required(sa.JSON(), "request")
        table.required(sa.Integer(), "attempts")
        table.nullable(sa.String(), "claimed_by")
        table.required(TIMESTAMP, "lease_until")
        table.nullable(sa.String(), "channel_id", "ts")
        table.required(sa.Boolean(), "is_uploading")
    with ddl.alter_table("pulse") as table:
        table.nullable(TIMESTAMP, "backup_at")
        table.nullable(sa.String(), "backup_error")
    # Anonymous practices are reindexed afterwards, without their cluster's name.
    op.execute(
        "DELETE FROM practice_search WHERE practice_id IN ("
        "SELECT practice_id FROM practice_revision WHERE attribution = 'anonymous' "
        "UNION SELECT practice_id FROM consent WHERE attribution = 'anonymous')"
    )


def downgrade() -> None:
    ddl.drop("pulse", "backup_at", "backup_error")
    ddl.drop_tables("job")
