"""Copies what is readable and consistent in a damaged backup to a sound one."""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import IO, Any
from zipfile import ZipFile

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.references import RecordKind, label
from storage import migrate
from storage.common import archives, integrity

_NUMBERED = {
    "practice": RecordKind.PRACTICE,
    "meeting": RecordKind.MEETING,
    "action_item": RecordKind.ACTION,
    "decision": RecordKind.DECISION,
    "recommendation": RecordKind.RECOMMENDATION,
}
_MAX_NAMED = 500


def salvage(path: Path, output: IO[bytes]) -> list[str]:
    """Write a backup that can be restored, and return what it lacks."""
    manifest = archives.read_manifest(path)
    with migrate.scratch(manifest.schema) as connection, ZipFile(path) as archive:
        tables = archives.archived_tables(connection)
        losses = []
        for table in tables:
            copied = _copy_rows(connection, archive, table)
            if table.name not in manifest.rows:
                losses.append(
                    f"{table.name}: missing or incomplete, {_count(copied)} kept"
                )
            elif unreadable := manifest.rows[table.name] - copied:
                losses.append(f"{table.name}: {_count(unreadable)} can't be read")
        while removed := list(_remove_dangling(connection, tables)):
            losses += removed
        by_name = {table.name: table for table in tables}
        _raise_counters(connection, by_name)
        losses += _missing_numbers(connection, by_name)
        losses += _forget_messages(connection, by_name["outbox"])
        with Session(connection) as session:
            archives.write(session, output, made_at=manifest.made_at)
    return losses


def _copy_rows(connection: sa.Connection, archive: ZipFile, table: sa.Table) -> int:
    copied = 0
    with suppress(*archives.DAMAGE), connection.begin_nested():
        # Only the checksum at the end shows whether the lines were garbled.
        inserted = 0
        for line in archives.read_lines(archive, table.name):
            with suppress(*archives.DAMAGE, sa.exc.IntegrityError):
                values = archives.values_of(table, json.loads(line))
                connection.execute(sa.insert(table), values)
                inserted += 1
        copied = inserted
    return copied


def _remove_dangling(
    connection: sa.Connection, tables: Sequence[sa.Table]
) -> Iterator[str]:
    """Clear the optional links to missing rows, and delete the rows that need them."""
    for key, is_dangling in integrity.dangling_references(connection, tables):
        table = key.parent.table
        rows = connection.execute(sa.select(table).where(is_dangling)).all()
        which = f"{table.name}: {_describe(table.name, rows)}"
        parent = key.column.table.name
        is_optional = key.ondelete != "CASCADE" or table.name in _NUMBERED
        if key.parent.nullable and is_optional:
            unlink = sa.update(table).where(is_dangling).values({key.parent: None})
            with suppress(sa.exc.IntegrityError):
                connection.execute(unlink)
                yield f"{which} kept, without the link to a missing {parent}"
                continue
        connection.execute(sa.delete(table).where(is_dangling))
        yield f"{which} left out, as the {parent} is missing"


def _describe(table: str, rows: Sequence[Any]) -> str:
    if table in _NUMBERED and all(row.number for row in rows):
        return ", ".join(label(_NUMBERED[table], row.number) for row in rows)
    return _count(len(rows))


def _count(rows: int) -> str:
    return "1 row" if rows == 1 else f"{rows} rows"


def _raise_counters(connection: sa.Connection, tables: dict[str, sa.Table]) -> None:
    """Replace missing counters, or new records would be given numbers in use."""
    insert = sa.insert(tables["sig_counter"]).prefix_with("OR IGNORE")
    for name, kind in _NUMBERED.items():
        rows = tables[name].c
        highest = sa.select(
            rows.sig_id,
            sa.literal(kind.value),
            sa.func.max(rows.number),
            rows.created_at,
            rows.updated_at,
        ).group_by(rows.sig_id)
        names = ("sig_id", "kind", "last", "created_at", "updated_at")
        connection.execute(insert.from_select(names, highest))


def _missing_numbers(
    connection: sa.Connection, tables: dict[str, sa.Table]
) -> Iterator[str]:
    """Name the records whose numbers have been given out, but which aren't there."""
    counters = tables["sig_counter"].c
    for name, kind in _NUMBERED.items():
        given = sa.select(counters.sig_id, counters.last).filter_by(kind=kind.value)
        for sig_id, last in connection.execute(given).all():
            numbers = sa.select(tables[name].c.number).filter_by(sig_id=sig_id)
            present = set(connection.scalars(numbers))
            missing = (n for n in range(1, last + 1) if n not in present)
            refs = [label(kind, number) for number in islice(missing, _MAX_NAMED)]
            if refs:
                more = " and others" if next(missing, None) else ""
                yield f"{name}: {', '.join(refs)}{more} not found in group {sig_id}"


def _forget_messages(connection: sa.Connection, outbox: sa.Table) -> Iterator[str]:
    """Delete the messages about missing records, so that their buttons are refused."""
    keys = integrity.dangling_messages(connection)
    for key in keys:
        connection.execute(sa.delete(outbox).filter_by(key=key))
    for table, count in Counter(keys.values()).items():
        yield f"outbox: {_count(count)} left out, as the {table} is missing"
