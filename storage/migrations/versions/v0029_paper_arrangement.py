"""Add the order of the paper's records, those left out, and an import's journal."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    with ddl.alter_table("white_paper") as table:
        table.with_default(sa.JSON(), "record_order", "left_out", default="'[]'")
    with ddl.alter_table("paper_import") as table:
        table.nullable(sa.JSON(), "journal")


def downgrade() -> None:
    ddl.drop("paper_import", "journal")
    ddl.drop("white_paper", "record_order", "left_out")
