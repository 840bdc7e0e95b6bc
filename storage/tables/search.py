"""The tables of the search index, and the triggers that keep it up to date.

The index is derived data. It is not part of ``metadata``, of migrations or of archives:
``storage.migrate`` drops it before a schema change and rebuilds it afterwards.

Triggers add every change to a searchable table to ``search_queue``, so no code path can
forget the index. Nothing here has a foreign key: indexing never locks a source row.
"""

from collections.abc import Iterator
from typing import Any

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import TSVECTOR

from storage.tables.columns import Table

PREFIX = "search_"
_METADATA = sa.MetaData()
_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
# NULL on SQLite, where the tokens are in an FTS5 table with the same row ids
# (https://www.sqlite.org/fts5.html).
_TOKENS = sa.Text().with_variant(TSVECTOR(), "postgresql")

QUEUE = sa.Table(
    "search_queue",
    _METADATA,
    sa.Column("source", sa.Text, nullable=False),
    sa.Column("record_id", sa.Integer, nullable=False),
)
# One row per record, and a second for a practice whose accepted text is being revised.
DOCUMENT = sa.Table(
    "search_document",
    _METADATA,
    sa.Column("id", _ID, primary_key=True),
    sa.Column("sig_id", sa.Integer, nullable=False, index=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("record_id", sa.Integer, nullable=False),
    sa.Column("revision", sa.Integer, nullable=False),
    sa.Column("day", sa.Date, nullable=False),
    sa.Column("is_retired", sa.Boolean, nullable=False),
    sa.Column("size", sa.Integer, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("newer_state", sa.Text, nullable=False),
    sa.Column("tokens", _TOKENS),
    sa.UniqueConstraint("kind", "record_id", "revision"),
)
# A group's vocabulary, indexed by fragments, and how many documents use each word.
WORD = sa.Table(
    "search_word",
    _METADATA,
    sa.Column("id", _ID, primary_key=True),
    sa.Column("sig_id", sa.Integer, nullable=False),
    sa.Column("word", sa.Text, nullable=False),
    sa.Column("documents", sa.Integer, nullable=False),
    sa.Column("tokens", _TOKENS),
    sa.UniqueConstraint("word", "sig_id"),
)
# The vectors of a document's passages, or of a theme. ``digest`` identifies the text,
# and ``model`` is empty until a model has encoded it.
VECTOR = sa.Table(
    "search_vector",
    _METADATA,
    sa.Column("id", _ID, primary_key=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("record_id", sa.Integer, nullable=False),
    sa.Column("revision", sa.Integer, nullable=False),
    sa.Column("digest", sa.Text, nullable=False),
    sa.Column("model", sa.Text, nullable=False, server_default="", index=True),
    sa.Column("vectors", sa.LargeBinary),
    sa.UniqueConstraint("kind", "record_id", "revision"),
)
PRACTICE_KIND = "practices"
THEME_KIND = "theme"
TABLES = (QUEUE.name, DOCUMENT.name, WORD.name, VECTOR.name)
FTS_TABLES = {table.name: f"{table.name}_fts" for table in (DOCUMENT, WORD)}

# For each watched table: what a change to a row affects, and the column with its id.
_WATCHED = {
    "practice": ("practices", "id"),
    "practice_revision": ("practices", "practice_id"),
    "consent": ("practices", "practice_id"),
    "practice_theme": ("revision", "revision_id"),
    "practice_network": ("revision", "revision_id"),
    "theme": ("theme", "id"),
    "network": ("network", "id"),
    "organisation": ("organisation", "id"),
    "meeting": ("minutes", "id"),
    "agenda_item": ("minutes", "meeting_id"),
    "meeting_note": ("minutes", "meeting_id"),
    "minutes": ("minutes", "meeting_id"),
    "decision": ("decisions", "id"),
    "action_item": ("actions", "id"),
    "recommendation": ("recommendations", "id"),
    "call": ("surveys", "id"),
    "call_answer": ("surveys", "call_id"),
    "section": ("paper", "id"),
    "section_revision": ("paper", "section_id"),
}
_EVENTS = {"insert": ["NEW"], "update": ["OLD", "NEW"], "delete": ["OLD"]}
_POSTGRESQL_FUNCTION = """
CREATE FUNCTION search_enqueue_{table}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO search_queue SELECT DISTINCT '{source}', id
    FROM unnest(ARRAY[OLD.{column}, NEW.{column}]) id WHERE id IS NOT NULL;
    RETURN NULL;
END $$"""


def exists(connection: sa.Connection) -> bool:
    """Whether the database has the index."""
    return sa.inspect(connection).has_table(QUEUE.name)


def create(connection: sa.Connection) -> None:
    """Create an empty index and its triggers, and queue every record."""
    _METADATA.create_all(connection, checkfirst=False)
    is_sqlite = connection.dialect.name == "sqlite"
    for statement in _sqlite_ddl() if is_sqlite else _postgresql_ddl():
        connection.exec_driver_sql(statement)
    for table, (source, column) in _WATCHED.items():
        if column == "id":
            ids = sa.select(sa.literal(source), Table.metadata.tables[table].c.id)
            connection.execute(QUEUE.insert().from_select(list(QUEUE.c), ids))


def drop(connection: sa.Connection) -> None:
    """Drop the index and its triggers, if they exist."""
    run = connection.exec_driver_sql
    for table in _WATCHED:
        if connection.dialect.name == "sqlite":
            for event in _EVENTS:
                run(f"DROP TRIGGER IF EXISTS search_{table}_{event}")
        else:
            run(f"DROP FUNCTION IF EXISTS search_enqueue_{table} CASCADE")
    for table in (*TABLES, *FTS_TABLES.values()):
        run(f"DROP TABLE IF EXISTS {table}")


def _sqlite_ddl() -> Iterator[str]:
    for table, fts in FTS_TABLES.items():
        # No positions, because nothing is searched as a phrase.
        yield (
            f"CREATE VIRTUAL TABLE {fts} USING fts5(tokens, detail = none, "
            "columnsize = 0, tokenize = ascii)"
        )
        yield (
            f"CREATE TRIGGER {table}_delete AFTER DELETE ON {table} "  # noqa: S608 - constants
            f"BEGIN DELETE FROM {fts} WHERE rowid = OLD.id; END"
        )
    for table, (source, column) in _WATCHED.items():
        for event, rows in _EVENTS.items():
            ids = " UNION ".join(f"SELECT '{source}', {row}.{column}" for row in rows)
            yield (
                f'CREATE TRIGGER search_{table}_{event} AFTER {event} ON "{table}" '
                f"BEGIN INSERT INTO search_queue {ids}; END"
            )


def _postgresql_ddl() -> Iterator[str]:
    for table in FTS_TABLES:
        # No fast updates: a list of pending entries would slow down every search.
        yield (
            f"CREATE INDEX {table}_tokens ON {table} USING gin (tokens) "
            "WITH (fastupdate = off)"
        )
    # Searches read the tokens only through their index, so keep them out of the rows.
    yield f"ALTER TABLE {DOCUMENT.name} SET (toast_tuple_target = 128)"
    for table, (source, column) in _WATCHED.items():
        yield _POSTGRESQL_FUNCTION.format(table=table, source=source, column=column)
        yield (
            "CREATE TRIGGER search_enqueue AFTER INSERT OR UPDATE OR DELETE "
            f'ON "{table}" FOR EACH ROW EXECUTE FUNCTION search_enqueue_{table}()'
        )


@sa.event.listens_for(Table.metadata, "after_create")
def _create_with_schema(_: sa.MetaData, connection: sa.Connection, **__: Any) -> None:
    create(connection)
