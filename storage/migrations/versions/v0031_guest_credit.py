"""Credit guests' practices to their own organisations instead of their sponsors."""

import sqlalchemy as sa
from alembic import op

revision = "0031"
down_revision = "0030"

# A practice from before the invitation was written as a member of the cluster.
_BY_GUESTS = sa.text("""
SELECT practice.id, COALESCE(organisation.name, '') AS name FROM practice
JOIN membership
  ON membership.sig_id = practice.sig_id AND membership.person_id = practice.author_id
LEFT JOIN organisation ON organisation.id = membership.organisation_id
WHERE membership.role = 'external'
  AND practice.cluster_id = membership.sponsor_cluster_id
  AND practice.created_at >= membership.created_at
""")
_CREDIT = sa.text("""
UPDATE practice_revision SET organisation = :name
WHERE practice_id = :id AND organisation = '' AND attribution <> 'anonymous'
  AND NOT EXISTS (
    SELECT 1 FROM consent WHERE practice_id = :id AND attribution = 'anonymous'
  )
""")
_DETACH = sa.text("UPDATE practice SET cluster_id = NULL WHERE id = :id")


def upgrade() -> None:
    connection = op.get_bind()
    for practice_id, name in connection.execute(_BY_GUESTS).all():
        connection.execute(_CREDIT, {"id": practice_id, "name": name})
        connection.execute(_DETACH, {"id": practice_id})


def downgrade() -> None:
    """Change nothing: earlier releases accept a practice without a cluster."""
