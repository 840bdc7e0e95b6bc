"""Add rich text, twinning and disclosure of interest to practices."""

import sqlalchemy as sa

from storage.migrations import ddl

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    with ddl.alter_table("practice_revision", once=True) as table:
        table.with_default(sa.JSON(), "formatted", default="'[]'")
        table.choice("twinning_role", "offers seeks both", nullable=True)
        table.with_default(
            sa.String(), "looking_for", "interest_disclosure", default="''"
        )
    with ddl.alter_table("consent", once=True) as table:
        table.with_default(sa.Boolean(), "names_no_patient", default="false")


def downgrade() -> None:
    ddl.drop("consent", "names_no_patient")
    ddl.drop(
        "practice_revision",
        *("formatted", "twinning_role", "looking_for", "interest_disclosure"),
    )
