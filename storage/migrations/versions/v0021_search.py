"""Replace the practice index with one for all records; add message pauses."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl

revision = "0021"
down_revision = "0020"


def upgrade() -> None:
    # ``storage.migrate`` builds the new index after the last migration. The old one is
    # no longer updated, so it must not keep any text. Its table stays because the
    # previous release writes to it during a rolling update.
    op.execute("DELETE FROM practice_search")
    with ddl.alter_table("person") as table:
        table.nullable(sa.Date(), "paused_until")


def downgrade() -> None:
    ddl.drop("person", "paused_until")
