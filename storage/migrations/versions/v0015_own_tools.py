"""Pictures, taking part by e-mail, and the group's page in Slack.

Revision ID: 0015
Revises: 0014
"""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first_release.columns import Column, columns, reference

revision = "0015"
down_revision = "0014"
branch_labels = None
depends_on = None
_MOMENT = sa.DateTime(timezone=True)


def upgrade() -> None:
    _create(
        "picture",
        ["name"],
        *columns(sa.String(), "name", "alt"),
        *columns(sa.LargeBinary(), "content"),
    )
    _create(
        "mailbox",
        ["person_id"],
        reference("mailbox", "person_id", "person", "CASCADE"),
        *columns(sa.String(), "secret"),
        *columns(_MOMENT, "agreed_at", nullable=True),
    )
    _create(
        "group_page",
        [],
        *columns(sa.String(), "channel_id", "canvas_id", "fingerprint"),
    )


def _create(table: str, key: list[str], *more: Column) -> None:
    op.create_table(
        table,
        reference(table, "sig_id", "sig", "CASCADE"),
        *more,
        *columns(_MOMENT, "created_at", "updated_at"),
        sa.PrimaryKeyConstraint("sig_id", *key, name=f"pk_{table}"),
    )


def downgrade() -> None:
    for table in ("group_page", "mailbox", "picture"):
        op.drop_table(table)
