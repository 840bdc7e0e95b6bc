"""Link an uploaded draft to the earlier version of the same file."""

from storage.migrations import ddl

revision = "0032"
down_revision = "0031"


def upgrade() -> None:
    with ddl.alter_table("paper_import") as table:
        table.fk_set_null("paper_import", "previous_id")


def downgrade() -> None:
    ddl.drop("paper_import", "previous_id")
