"""Add the full-text index of practices."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import TSVECTOR

from storage.migrations import ddl

revision = "0003"
down_revision = "0002"


def upgrade() -> None:
    # The table stays empty here: ``storage.migrate`` fills the index after the last
    # migration, using the text normalisation of the running release.
    vector = sa.Text().with_variant(TSVECTOR(), "postgresql")
    with ddl.create_table("practice_search") as table:
        table.fk_cascade("practice")
        table.required(sa.Integer(), "revision")
        table.choice("visibility", "sig_only public")
        table.nullable(vector, "words")
        table.unique("practice_id", "revision")
    if op.get_bind().dialect.name == "sqlite":
        op.execute(
            "CREATE VIRTUAL TABLE practice_words USING fts5(title, summary, facts, "
            "rest, detail = 'column', tokenize = 'unicode61 remove_diacritics 2')"
        )
        op.execute(
            "CREATE TRIGGER practice_search_gone AFTER DELETE ON practice_search "
            "BEGIN DELETE FROM practice_words WHERE rowid = old.id; END"
        )
    else:
        op.execute(
            "CREATE INDEX ix_practice_search_words ON practice_search "
            "USING gin (words) WITH (fastupdate = off)"
        )
        op.execute("ALTER TABLE practice_search SET (toast_tuple_target = 128)")


def downgrade() -> None:
    op.drop_table("practice_search")
    if op.get_bind().dialect.name == "sqlite":
        op.drop_table("practice_words")
