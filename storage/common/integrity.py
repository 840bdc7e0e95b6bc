"""Finds missing tables, damaged pages and references to rows that don't exist."""

from collections.abc import Iterable, Iterator

import sqlalchemy as sa

from bot.domain.common.outbox import topic_of
from storage.tables import ANNOUNCED, metadata

# The tables whose ids follow these words in the keys of the outbox.
_TOPICS = {
    "action": "action_item",
    "call": "call",
    "decision": "decision",
    "meeting": "meeting",
    "minutes": "meeting",
    "poll": "poll",
    "practice": "practice",
    "recommendation": "recommendation",
}
_SKIPPED_IDS = 1000
_SEQUENCES = sa.table("sqlite_sequence", sa.column("name"), sa.column("seq"))


def problems(connection: sa.Connection, *, is_current: bool = True) -> Iterator[str]:
    """Yield what is wrong with a database; only its pages if its schema is older."""
    if damage := damaged_pages(connection):
        yield damage
    if damage or not is_current:
        return
    if missing := list(_missing(connection)):
        yield from missing
        return
    if connection.dialect.name == "postgresql":  # it notices damage when it reads
        for table in metadata.tables.values():
            size = sa.func.length(sa.cast(table.table_valued(), sa.Text))
            connection.execute(sa.select(sa.func.max(size)))
    for key, is_dangling in dangling_references(connection, metadata.tables.values()):
        count = connection.scalar(sa.select(sa.func.count()).where(is_dangling))
        yield (
            f"{key.parent.table.name} has rows ({count}) that refer to a missing "
            f"{key.column.table.name}"
        )
    if problem := missing_records(connection):
        yield problem


def damaged_pages(connection: sa.Connection) -> str:
    """Say so if a SQLite file is damaged."""
    if connection.dialect.name != "sqlite":
        return ""
    result = connection.exec_driver_sql("PRAGMA integrity_check(1)").scalar()
    return "" if result == "ok" else "the file fails SQLite's integrity check"


def _missing(connection: sa.Connection) -> Iterator[str]:
    present = sa.inspect(connection).get_multi_columns()
    for name, table in metadata.tables.items():
        columns = {each["name"] for each in present.get((None, name), ())}
        if not columns:
            yield f"the table {name} is missing"
        elif lacking := sorted(set(table.c.keys()) - columns):
            yield f"the table {name} lacks {', '.join(lacking)}"


def dangling_references(
    connection: sa.Connection, tables: Iterable[sa.Table]
) -> Iterator[tuple[sa.ForeignKey, sa.ColumnElement[bool]]]:
    """Yield each broken foreign key, with the condition that selects its rows."""
    for table in tables:
        check = f'PRAGMA foreign_key_check("{table.name}")'
        is_sqlite = connection.dialect.name == "sqlite"
        if is_sqlite and not connection.exec_driver_sql(check).first():
            continue  # much faster than a query for each key
        for key in sorted(table.foreign_keys, key=lambda key: key.parent.name):
            target = key.column.table.alias().c[key.column.name]
            has_target = sa.exists().where(target == key.parent)
            is_dangling = key.parent.is_not(None) & ~has_target
            if connection.scalar(sa.select(1).where(is_dangling).limit(1)):
                yield key, is_dangling


def missing_records(connection: sa.Connection) -> str:
    """Say so if a posted record is gone."""
    # Only a practice can be deleted on purpose.
    tables = set(dangling_messages(connection).values()) - {"practice"}
    names = ", ".join(sorted(tables))
    return names and f"messages refer to a missing {names}"


def dangling_messages(connection: sa.Connection) -> dict[str, str]:
    """Map the keys of the messages about missing records to those records' tables."""
    tables = metadata.tables
    ids = {
        topic: set(connection.scalars(sa.select(tables[name].c.id)))
        for topic, name in _TOPICS.items()
    }
    dangling = {}
    for key in connection.scalars(sa.select(tables["outbox"].c.key)):
        topic, record_id = topic_of(key)
        if topic in ids and record_id not in ids[topic]:
            dangling[key] = _TOPICS[topic]
    return dangling


def skip_ids(connection: sa.Connection) -> None:
    """Make new records' ids start beyond those of any that are missing."""
    for name in ANNOUNCED:
        highest = connection.scalar(sa.select(sa.func.max(metadata.tables[name].c.id)))
        last = (highest or 0) + _SKIPPED_IDS
        if connection.dialect.name == "postgresql":
            sequence = sa.func.pg_get_serial_sequence(name, "id")
            connection.execute(sa.select(sa.func.setval(sequence, last)))
        else:
            connection.execute(sa.delete(_SEQUENCES).filter_by(name=name))
            connection.execute(sa.insert(_SEQUENCES).values(name=name, seq=last))
