"""Add the contact details printed in the paper."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    with ddl.alter_table("white_paper") as table:
        table.nullable(sa.String(), "contact")


def downgrade() -> None:
    ddl.drop("white_paper", "contact")
