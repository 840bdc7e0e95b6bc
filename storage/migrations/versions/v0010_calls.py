"""Calls to all clusters.

Revision ID: 0010
Revises: 0009
"""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first_release.columns import columns, reference, unique

revision = "0010"
down_revision = "0009"
branch_labels = None
depends_on = None

_TIMES = ("created_at", "updated_at")


def upgrade() -> None:
    op.create_table(
        "call",
        *columns(sa.Integer(), "id"),
        reference("call", "sig_id", "sig", "CASCADE"),
        *columns(sa.String(), "nonce", "text"),
        *columns(sa.DateTime(timezone=True), "opened_at", "closes_at"),
        *columns(sa.Boolean(), "is_for_practices", "is_withdrawn"),
        reference("call", "author_id", "person", "SET NULL", nullable=True),
        *columns(sa.Integer(), "version"),
        *columns(sa.JSON(), "extra", nullable=True),
        *columns(sa.DateTime(timezone=True), *_TIMES),
        sa.PrimaryKeyConstraint("id", name="pk_call"),
        unique("call", "sig_id", "nonce"),
    )
    op.create_table(
        "call_answer",
        reference("call_answer", "call_id", "call", "CASCADE"),
        reference("call_answer", "cluster_id", "cluster", "CASCADE"),
        reference("call_answer", "person_id", "person", "SET NULL", nullable=True),
        *columns(sa.String(), "text"),
        *columns(sa.Boolean(), "is_named"),
        *columns(sa.DateTime(timezone=True), "said_at", *_TIMES),
        sa.PrimaryKeyConstraint("call_id", "cluster_id", name="pk_call_answer"),
    )
    op.create_index(op.f("ix_call_answer_cluster_id"), "call_answer", ["cluster_id"])
    op.create_table(
        "call_practice",
        reference("call_practice", "call_id", "call", "CASCADE"),
        reference("call_practice", "practice_id", "practice", "CASCADE"),
        *columns(sa.DateTime(timezone=True), *_TIMES),
        sa.PrimaryKeyConstraint("call_id", "practice_id", name="pk_call_practice"),
    )
    op.create_index(
        op.f("ix_call_practice_practice_id"), "call_practice", ["practice_id"]
    )


def downgrade() -> None:
    for table in ("call_practice", "call_answer", "call"):
        op.drop_table(table)
