"""Add the practice status "idea"."""

from alembic import op

from storage.migrations import ddl

revision = "0011"
down_revision = "0010"

_OLD_STATES = (
    "draft submitted under_review changes_requested accepted published rejected "
    "withdrawn superseded"
)
_CHECK = "ck_practice_status"


def upgrade() -> None:
    _allow(_OLD_STATES.replace(" ", " idea ", 1))


def downgrade() -> None:
    # The closest earlier status that allows incomplete content.
    op.execute("UPDATE practice SET status = 'changes_requested' WHERE status = 'idea'")
    _allow(_OLD_STATES)


def _allow(states: str) -> None:
    with ddl.batch_alter("practice") as batch:
        batch.drop_constraint(op.f(_CHECK), type_="check")
        batch.create_check_constraint(op.f(_CHECK), ddl.one_of("status", states))
