"""Who wants no reminders, and what is left to do after a deletion."""

import sqlalchemy as sa

from storage.migrations import growing

revision = "0016"
down_revision = "0015"


def upgrade() -> None:
    with growing.more("person", once=True) as table:
        table.filled(sa.Boolean(), "is_reminded", default="true")
    with growing.new("erasure") as table:
        table.needed(sa.String(), "account")
        table.needed(sa.JSON(), "names", "places")


def downgrade() -> None:
    growing.drop_tables("erasure")
    growing.drop("person", "is_reminded")
