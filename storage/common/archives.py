"""Portable archives: a ZIP file with one JSON Lines file per table.

Tables are reflected from the database, so an archive of any schema version can be
loaded into SQLite or PostgreSQL and migrated there.
"""

import base64
import csv
import io
import json
import re
import secrets
import zlib
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from datetime import UTC, date, datetime, time
from functools import cache
from itertools import islice
from pathlib import Path
from typing import IO, Any, NamedTuple
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.errors import ConvenorError, NotSavedError
from bot.domain.common.files.tables import cell
from storage import migrate
from storage.common import integrity, personal_data
from storage.common.database import DAMAGED_FILE, is_damage
from storage.tables import metadata
from storage.tables.personal import DataClass

_MANIFEST = "about.json"
_NOT_AN_ARCHIVE = "{} isn't a Convenor archive, or it's damaged. Nothing was changed."
# Rows are streamed, because a table such as the audit log may not fit in memory.
_BATCH_SIZE = 500
_BATCH_SIZE_WITH_FILES = 2
# Rebuilt after a restore, or only meaningful to the processes that are running now.
_NOT_ARCHIVED = {"practice_search", "pulse", "job"}
# A small archive can unzip to gigabytes, so no read is unlimited.
_MAX_MANIFEST_BYTES = 100_000
# Generous, because one row can hold a whole paper, or a file in Base64.
_MAX_ROW_BYTES = 200_000_000
_COLUMNS = {
    "sqlite": (
        "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c "
        "WHERE t.type = 'table' AND t.rootpage > 0"
    ),
    "postgresql": "SELECT table_name, column_name FROM information_schema.columns",
}
_REFLECTED: dict[object, sa.MetaData] = {}
# RuntimeError is what zipfile raises for a password or an unknown compression.
DAMAGE = (
    *(BadZipFile, zlib.error, EOFError, RuntimeError),
    *(LookupError, TypeError, ValueError, AttributeError, OverflowError),
)


class ArchiveManifest(NamedTuple):
    """An archive's manifest; an export has no timestamp, so that it is reproducible."""

    schema: str
    rows: Mapping[str, int]
    made_at: str = ""

    @property
    def moment(self) -> datetime | None:
        """When the backup was made."""
        if not self.made_at:
            return None
        return datetime.fromisoformat(self.made_at).astimezone(UTC)


class DamagedArchiveError(ConvenorError):
    """An archive cannot be restored in full; ``reason`` says why."""

    def __init__(self, path: object, reason: str) -> None:
        self.reason = reason
        super().__init__(f"{path} is damaged: {reason}. Nothing was changed.")


def write(
    session: Session,
    file: IO[bytes],
    *,
    sig_id: int | None = None,
    made_at: str = "",
    skips_damage: bool = False,
) -> None:
    """Write the whole database, or one group without secrets and as CSV too.

    With ``skips_damage``, a table is written as far as it can be read, and is then left
    out of the manifest, so that the archive fails its check.
    """
    connection = session.connection()
    counts = {}
    group_tables = {
        table.name for table in (personal_data.PERSON, *personal_data.tables())
    }
    with ZipFile(file, "w") as archive:
        for table in sorted(_reflect(connection).tables.values(), key=str):
            if sig_id is None or table.name in group_tables:
                rows = _rows(connection, table, sig_id)
                with _skipping_damage(connection) if skips_damage else nullcontext():
                    counts[table.name] = _write_json(archive, table.name, rows)
                if sig_id is not None and counts[table.name]:
                    _write_csv(archive, table.name, _rows(connection, table, sig_id))
        with _open_entry(archive, _MANIFEST) as part:
            manifest = ArchiveManifest(
                migrate.revision_of(connection) or "", counts, made_at
            )
            json.dump(manifest._asdict(), part, indent=2)


@contextmanager
def _skipping_damage(connection: sa.Connection) -> Iterator[None]:
    try:
        # NotSavedError is a garbled value. PostgreSQL only goes on from a savepoint.
        with suppress(NotSavedError), connection.begin_nested():
            yield
    except sa.exc.DatabaseError as error:
        if not is_damage(error):
            raise


def read_manifest(path: Path) -> ArchiveManifest:
    """Return an archive's manifest, or raise ``ConvenorError``."""
    with _open_archive(path) as archive, archive.open(_MANIFEST) as part:
        manifest = ArchiveManifest(**json.loads(part.read(_MAX_MANIFEST_BYTES)))
        counts = manifest.rows.values()
        if not re.fullmatch(r"\d{4}", manifest.schema) or {*map(type, counts)} != {int}:
            raise BadZipFile
        if manifest.made_at != "":
            datetime.fromisoformat(manifest.made_at)
        return manifest


def read_epoch(path: Path) -> str:
    """Return the token of the epoch that made a backup, if it has one."""
    declared = read_manifest(path).rows.get("epoch", 0)
    with _open_archive(path) as archive:
        rows = list(_read_rows(archive, "epoch", declared)) if declared else []
        return str(rows[-1]["token"]) if rows else ""


def load(
    url: str, path: Path, *, finish: Callable[[sa.Connection], None] | None = None
) -> None:
    """Replace the database's contents with an archive and ``finish``, atomically."""
    manifest = read_manifest(path)

    def fill(connection: sa.Connection) -> None:
        with _open_archive(path) as archive:
            for table in archived_tables(connection):
                _fill(connection, table, _rows_of(archive, manifest, table))

    migrate.replace(url, manifest.schema, fill, finish=finish)


def verify(path: Path) -> None:
    """Load an archive into a temporary database, or raise ``DamagedArchiveError``."""
    manifest = read_manifest(path)
    with migrate.scratch(manifest.schema) as connection, ZipFile(path) as archive:
        for table in archived_tables(connection):
            rows = _rows_of(archive, manifest, table)
            try:
                _fill(connection, table, (_without_files(table, row) for row in rows))
            except sa.exc.OperationalError as error:
                raise ConvenorError(f"Can't check a backup: {error.orig}.") from None
            except (*DAMAGE, sa.exc.StatementError):
                reason = f"the table {table.name} has unreadable or invalid rows"
                raise DamagedArchiveError(path, reason) from None
            finally:
                rows.close()
        reason = migrate.broken_references(connection)
        # What an earlier release would have restored is never refused.
        if "epoch" in manifest.rows:
            reason = reason or integrity.missing_records(connection)
        if reason:
            raise DamagedArchiveError(path, reason)


def _without_files(table: sa.Table, row: dict[str, Any]) -> dict[str, Any]:
    """Decode a row's files, but keep them out of the temporary folder."""
    files = (each for each in _file_columns(table) if _from_json(each, row))
    return row | {each.name: "" for each in files}


@cache
def _file_columns(table: sa.Table) -> Sequence[personal_data.Column]:
    return [each for each in table.c if isinstance(each.type, sa.LargeBinary)]


def _batch_size(table: sa.Table) -> int:
    return _BATCH_SIZE_WITH_FILES if _file_columns(table) else _BATCH_SIZE


def _rows_of(
    archive: ZipFile, manifest: ArchiveManifest, table: sa.Table
) -> Generator[Any]:
    """Yield a table's rows. Only a group's export may lack a table."""
    if manifest.made_at and table.name not in manifest.rows:
        reason = f"the table {table.name} is missing or incomplete"
        raise DamagedArchiveError(archive.filename, reason)
    if table.name in manifest.rows or f"{table.name}.jsonl" in archive.namelist():
        yield from _read_rows(archive, table.name, manifest.rows.get(table.name, 0))


def read_lines(archive: ZipFile, name: str) -> Iterator[bytes]:
    """Yield the rows of a table, unparsed."""
    with archive.open(f"{name}.jsonl") as part, io.BufferedReader(part) as lines:  # type: ignore[type-var]
        while line := lines.readline(_MAX_ROW_BYTES):
            yield line


def _read_rows(archive: ZipFile, name: str, declared: int) -> Iterator[Any]:
    """Yield the rows of a table; raise ``ConvenorError`` if some are missing."""
    count = 0
    for line in read_lines(archive, name):
        count += 1
        yield json.loads(line)
    if count != declared:
        reason = f"it should have {declared} rows of {name} but has {count}"
        raise DamagedArchiveError(archive.filename, reason)


@contextmanager
def _open_archive(path: Path) -> Iterator[ZipFile]:
    try:
        with ZipFile(path) as archive:
            yield archive
    except OSError as error:
        raise ConvenorError(f"Can't read {path}: {error.strerror}.") from None
    except DAMAGE:
        raise ConvenorError(_NOT_AN_ARCHIVE.format(path)) from None
    except sa.exc.StatementError as error:
        if isinstance(error, sa.exc.DBAPIError):
            raise
        # A value has the wrong type.
        raise ConvenorError(_NOT_AN_ARCHIVE.format(path)) from None


def archived_tables(connection: sa.Connection) -> Sequence[sa.Table]:
    """Return the tables of a sound database, each after those that it refers to."""
    return _reflect(connection).sorted_tables


def _reflect(connection: sa.Connection) -> sa.MetaData:
    """Reflect our tables, except those that are not archived.

    Reflection takes longer than writing a small archive, so it is done once for each
    schema, which may have lost a table or a column.
    """
    columns = connection.exec_driver_sql(_COLUMNS[connection.dialect.name])
    ours = metadata.tables.keys() - _NOT_ARCHIVED
    present = frozenset(tuple(row) for row in columns if row[0] in ours)
    key = connection.dialect.name, migrate.revision_of(connection), present
    if key not in _REFLECTED:
        reflected = sa.MetaData()
        reflected.reflect(
            connection, only=lambda name, _: name in ours, resolve_fks=False
        )
        for table in reflected.tables.values():
            for column in table.c:
                if isinstance(column.type, sa.JSON):
                    column.type = sa.JSON(none_as_null=bool(column.nullable))
        _REFLECTED[key] = reflected
    return _REFLECTED[key]


def _rows(
    connection: sa.Connection, table: sa.Table, sig_id: int | None
) -> Iterator[dict[str, Any]]:
    names = set(table.c.keys())
    is_postgresql = connection.dialect.name == "postgresql"
    where: personal_data.Condition = sa.true()
    if sig_id is not None:
        names -= {
            column.name
            for column in personal_data.columns_holding(table, DataClass.SECRET)
        }
        where = personal_data.of_group(table, sig_id)
    order: list[sa.ColumnElement[Any]] = []
    for column in table.primary_key:
        if is_postgresql and isinstance(column.type, sa.String):
            order.append(column.collate("C"))
        else:
            order.append(column)
    query = sa.select(*(table.c[name] for name in sorted(names))).where(where)
    query = query.order_by(*order).execution_options(yield_per=_batch_size(table))
    try:
        for row in connection.execute(query).mappings():
            yield {name: _to_json(value) for name, value in row.items()}
    except TypeError, ValueError:  # SQLite does not notice a garbled date or JSON
        raise NotSavedError(f"I couldn't read {table.name}: {DAMAGED_FILE}") from None


def _to_json(value: Any) -> Any:
    if isinstance(value, datetime) and value.tzinfo:
        value = value.astimezone(UTC).replace(tzinfo=None)  # as SQLite stores it
    if isinstance(value, date | time):
        return value.isoformat()
    return base64.b64encode(value).decode() if isinstance(value, bytes) else value


def values_of(table: sa.Table, row: Mapping[str, Any]) -> dict[str, Any]:
    """Convert an archived row to the values of its columns."""
    return {column.name: _from_json(column, row) for column in table.c}


def _from_json(column: personal_data.Column, row: Mapping[str, Any]) -> Any:
    if column.name not in row and DataClass.SECRET in personal_data.annotations_of(
        column
    ):
        return secrets.token_hex()
    value = row[column.name]
    kind = column.type
    if value is None:
        return None
    if isinstance(kind, sa.DateTime):
        return datetime.fromisoformat(value).replace(
            tzinfo=UTC if kind.timezone else None
        )
    if isinstance(kind, sa.Date | sa.Time):
        return kind.python_type.fromisoformat(value)
    return base64.b64decode(value) if isinstance(kind, sa.LargeBinary) else value


def _fill(
    connection: sa.Connection, table: sa.Table, rows: Iterator[Mapping[str, Any]]
) -> None:
    # A row may refer to a later row of the same table, so set those links last.
    self_references = [
        key.parent.name for key in table.foreign_keys if key.column.table is table
    ]
    links = []
    while batch := list(islice(rows, _batch_size(table))):
        links += [
            (row["id"], {name: row[name]})
            for row in batch
            for name in self_references
            if row[name]
        ]
        values = [
            values_of(table, row) | dict.fromkeys(self_references) for row in batch
        ]
        connection.execute(sa.insert(table), values)
    for row_id, link in links:
        connection.execute(sa.update(table).filter_by(id=row_id).values(link))
    if connection.dialect.name == "postgresql" and "id" in table.c:
        counter = sa.func.pg_get_serial_sequence(table.name, "id")
        connection.execute(sa.select(sa.func.setval(counter, sa.func.max(table.c.id))))


def _open_entry(archive: ZipFile, name: str, encoding: str = "utf-8") -> IO[str]:
    entry = ZipInfo(name)
    entry.compress_type = ZIP_DEFLATED
    opened = archive.open(entry, "w", force_zip64=True)
    return io.TextIOWrapper(opened, encoding=encoding, newline="")


def _write_json(archive: ZipFile, name: str, rows: Iterator[dict[str, Any]]) -> int:
    count = 0
    with _open_entry(archive, f"{name}.jsonl") as part:
        for row in rows:
            part.write(json.dumps(row, ensure_ascii=False) + "\n")
            count += 1
    return count


def _write_csv(archive: ZipFile, name: str, rows: Iterator[dict[str, Any]]) -> None:
    with _open_entry(archive, f"{name}.csv", "utf-8-sig") as part:
        table = csv.writer(part)
        for place, row in enumerate(rows):
            row.pop("content" if name.endswith("picture") else "", None)
            table.writerows([row.keys()] if not place else [])
            table.writerow(map(cell, row.values()))
