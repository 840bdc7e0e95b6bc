"""Add practice reviews and unfinished edits."""

import sqlalchemy as sa

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0004"
down_revision = "0003"


def upgrade() -> None:
    with ddl.alter_table("practice", once=True) as table:
        table.choice("label", "good promising lessons_learnt", nullable=True)
        table.filled(sa.Boolean(), "is_ruling", default="false")
        table.filled(sa.String(), "reason", default="''")
        table.empty(sa.Integer(), "superseded_by")
    with ddl.create_table("practice_review") as table:
        table.part_of("sig")
        table.part_of("practice")
        table.needed(sa.Integer(), "revision")
        table.mentions("person", "reviewer_id")
        table.mentions("cluster")
        table.choice("kind", "reviewer referee")
        table.choice("state", "open given closed")
        table.choice("verdict", "accept changes decline", nullable=True)
        table.choice("label", "good promising lessons_learnt", nullable=True)
        table.needed(sa.Boolean(), "names_no_patient")
        table.needed(sa.JSON(), "answers", "remarks")
        table.needed(sa.String(), "comment")
        table.needed(TIMESTAMP, "asked_at")
        table.empty(TIMESTAMP, "given_at")
        table.needed(sa.Integer(), "version")
        table.unique("practice_id", "revision", "reviewer_id")
        table.index("sig_id")
        table.index("reviewer_id")
    with ddl.create_table("practice_edit", "practice_id", "person_id") as table:
        table.part_of("practice")
        table.part_of("person")
        table.needed(sa.Integer(), "version", "revision")
        table.needed(sa.JSON(), "content")
        table.index("person_id")


def downgrade() -> None:
    ddl.drop_tables("practice_edit", "practice_review")
    ddl.drop("practice", "label", "is_ruling", "reason", "superseded_by")
