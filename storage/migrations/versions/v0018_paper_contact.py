"""The contact that is printed in the paper."""

import sqlalchemy as sa

from storage.migrations import growing

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    with growing.more("white_paper") as table:
        table.empty(sa.String(), "contact")


def downgrade() -> None:
    growing.drop("white_paper", "contact")
