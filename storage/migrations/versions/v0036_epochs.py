"""Add the history of restores and the last mail fault, and stop reusing ids."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl
from storage.migrations.ddl import TIMESTAMP

revision = "0036"
down_revision = "0035"

_ANNOUNCED = (
    "action_item",
    "call",
    "decision",
    "meeting",
    "person",
    "poll",
    "practice",
    "recommendation",
)


def upgrade() -> None:
    with ddl.create_table("epoch") as table:
        table.required(sa.String(), "token")
        table.required(TIMESTAMP, "started_at", "data_from")
        table.required(sa.Boolean(), "is_incomplete")
    with ddl.alter_table("pulse") as table:
        table.nullable(sa.String(), "mail_error")
    _set_autoincrement(is_on=True)


def downgrade() -> None:
    ddl.drop("pulse", "mail_error")
    ddl.drop_tables("epoch")
    _set_autoincrement(is_on=False)


def _set_autoincrement(*, is_on: bool) -> None:
    if op.get_bind().dialect.name != "sqlite":
        return
    options = {"sqlite_autoincrement": is_on}
    for name in _ANNOUNCED:
        with op.batch_alter_table(
            name,
            recreate="always",
            table_kwargs=options,
            reflect_kwargs={"resolve_fks": False},
        ):
            pass
