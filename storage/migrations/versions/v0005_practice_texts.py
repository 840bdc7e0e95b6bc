"""Practices with formatted texts, twinning, and a disclosure of interest."""

import sqlalchemy as sa

from storage.migrations import growing

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    with growing.more("practice_revision", once=True) as table:
        table.filled(sa.JSON(), "formatted", default="'[]'")
        table.choice("twinning_role", "offers seeks both", nullable=True)
        table.filled(sa.String(), "looking_for", "interest_disclosure", default="''")
    with growing.more("consent", once=True) as table:
        table.filled(sa.Boolean(), "names_no_patient", default="false")


def downgrade() -> None:
    growing.drop("consent", "names_no_patient")
    growing.drop(
        "practice_revision",
        *("formatted", "twinning_role", "looking_for", "interest_disclosure"),
    )
