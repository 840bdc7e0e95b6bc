"""Add drafts of unsubmitted forms."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0014"
down_revision = "0013"


def upgrade() -> None:
    with ddl.create_table("unsent_form", "person_id", "sig_id", "form") as table:
        table.fk_cascade("person")
        table.fk_cascade("sig")
        table.required(sa.String(), "form", "view")
        table.required(sa.JSON(), "typed")


def downgrade() -> None:
    ddl.drop_tables("unsent_form")
