"""Funding schemes.

Revision ID: 0009
Revises: 0008
"""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first_release.columns import columns, reference, unique

revision = "0009"
down_revision = "0008"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "scheme",
        *columns(sa.Integer(), "id"),
        reference("scheme", "sig_id", "sig", "CASCADE"),
        *columns(sa.String(), "slug", "name"),
        *columns(sa.String(), "country", "eligible", "website", nullable=True),
        *columns(sa.Date(), "starts_on", "ends_on", nullable=True),
        *columns(sa.Integer(), "version", "position"),
        *columns(sa.JSON(), "extra", nullable=True),
        *columns(sa.DateTime(timezone=True), "created_at", "updated_at"),
        sa.PrimaryKeyConstraint("id", name="pk_scheme"),
        unique("scheme", "sig_id", "slug"),
    )


def downgrade() -> None:
    op.drop_table("scheme")
