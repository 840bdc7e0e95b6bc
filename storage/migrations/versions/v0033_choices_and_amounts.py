"""Add the choices of a survey, and the description and amount of a funding scheme."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    with ddl.alter_table("call") as table:
        table.nullable(sa.JSON(none_as_null=True), "choices")
    with ddl.alter_table("scheme") as table:
        table.nullable(sa.String(), "description", "amount")


def downgrade() -> None:
    ddl.drop("scheme", "description", "amount")
    ddl.drop("call", "choices")
