"""What people typed into forms that they have not sent.

Revision ID: 0014
Revises: 0013
"""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first_release.columns import columns, reference

revision = "0014"
down_revision = "0013"
branch_labels = None
depends_on = None
_TABLE = "unsent_form"


def upgrade() -> None:
    op.create_table(
        _TABLE,
        reference(_TABLE, "person_id", "person", "CASCADE"),
        reference(_TABLE, "sig_id", "sig", "CASCADE"),
        *columns(sa.String(), "form", "view"),
        *columns(sa.JSON(), "typed"),
        *columns(sa.DateTime(timezone=True), "created_at", "updated_at"),
        sa.PrimaryKeyConstraint("person_id", "sig_id", "form", name=f"pk_{_TABLE}"),
    )


def downgrade() -> None:
    op.drop_table(_TABLE)
