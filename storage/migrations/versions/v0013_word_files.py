"""What an edited Word file says beside its text."""

import sqlalchemy as sa

from storage.migrations import growing

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    with growing.more("paper_import", once=True) as table:
        table.filled(sa.JSON(), "notes", default="'[]'")


def downgrade() -> None:
    growing.drop("paper_import", "notes")
