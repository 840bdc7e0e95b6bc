"""Add practice reviews and unfinished edits."""

import sqlalchemy as sa

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0004"
down_revision = "0003"


def upgrade() -> None:
    with ddl.alter_table("practice", once=True) as table:
        table.choice("label", "good promising lessons_learnt", nullable=True)
        table.with_default(sa.Boolean(), "is_ruling", default="false")
        table.with_default(sa.String(), "reason", default="''")
        table.nullable(sa.Integer(), "superseded_by")
    with ddl.create_table("practice_review") as table:
        table.fk_cascade("sig")
        table.fk_cascade("practice")
        table.required(sa.Integer(), "revision")
        table.fk_set_null("person", "reviewer_id")
        table.fk_set_null("cluster")
        table.choice("kind", "reviewer referee")
        table.choice("state", "open given closed")
        table.choice("verdict", "accept changes decline", nullable=True)
        table.choice("label", "good promising lessons_learnt", nullable=True)
        table.required(sa.Boolean(), "names_no_patient")
        table.required(sa.JSON(), "answers", "remarks")
        table.required(sa.String(), "comment")
        table.required(TIMESTAMP, "asked_at")
        table.nullable(TIMESTAMP, "given_at")
        table.required(sa.Integer(), "version")
        table.unique("practice_id", "revision", "reviewer_id")
        table.index("sig_id")
        table.index("reviewer_id")
    with ddl.create_table("practice_edit", "practice_id", "person_id") as table:
        table.fk_cascade("practice")
        table.fk_cascade("person")
        table.required(sa.Integer(), "version", "revision")
        table.required(sa.JSON(), "content")
        table.index("person_id")


def downgrade() -> None:
    ddl.drop_tables("practice_edit", "practice_review")
    ddl.drop("practice", "label", "is_ruling", "reason", "superseded_by")
