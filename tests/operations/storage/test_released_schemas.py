"""Databases written by each earlier release open with all their data."""

import json
import lzma
from contextlib import closing
from datetime import date, timedelta
from zipfile import ZipFile

import pytest
import sqlalchemy as sa

from bot.services.overview import backups
from bot.services.whitepaper import editions as whitepaper
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from templates.whitepaper.documents import drafts as documents

from support.databases import postgres
from tools import save_schema
from tools.save_schema import FOLDER
from who_may.scene import TODAY, clock

RELEASED = sorted(path.name[:4] for path in FOLDER.iterdir())


def unpack(schema, folder):
    file = folder / f"{schema}.db"
    file.write_bytes(lzma.decompress((FOLDER / f"{schema}.db.xz").read_bytes()))
    return f"sqlite:///{file}"


def rows_of(backup):
    """Return a backup's rows, with each picture's bytes in the rows that name it."""
    with ZipFile(backup) as archive:
        names = (name for name in archive.namelist() if name.endswith(".jsonl"))
        tables = {
            name: [*map(json.loads, archive.read(name).splitlines())] for name in names
        }
    stored = {row["sha256"]: row for row in tables.get("stored_picture.jsonl", ())}
    for row in (*tables.get("picture.jsonl", ()), *tables["edition_picture.jsonl"]):
        row["content"] = row["content"] or stored[row["sha256"]]["content"]
    return tables


def test_current_schema_fixture_has_rows_in_every_table(tmp_path):
    assert RELEASED[-1] == migrate.head(), "run: make schema"
    with closing(open_database(unpack(RELEASED[-1], tmp_path))) as database:
        assert save_schema.empty_tables(database) == set()


def expected_rows(backup):
    """Return a backup's rows, with each digest pause as a setting of its person."""
    tables = rows_of(backup)
    people = {person["id"]: person for person in tables["person.jsonl"]}
    for pause in tables.pop("digest_pause.jsonl"):
        person = people[pause["person_id"]]
        if pause["until"] is None:
            person["wants_digest"] = False
        else:
            last_day = str(date.fromisoformat(pause["until"]) - timedelta(days=1))
            person["paused_until"] = max(last_day, person.get("paused_until") or "")
    return tables


@pytest.mark.parametrize("schema", RELEASED)
def test_released_data_survives_upgrade_on_both_databases(
    schema, tmp_path, postgresql_server
):
    file = unpack(schema, tmp_path)
    backup = backups.back_up_before("test", file, clock, tmp_path)
    with postgres.new_database(postgresql_server) as server:
        backups.upgrade(file, clock, tmp_path)
        archives.load(server, backup)
        for url in (file, server):
            with closing(open_database(url)) as database:
                backups.write(database, clock, tmp_path / "after.zip")
                paper = documents.build_draft(
                    whitepaper.snapshot_for_operator(database, 1), as_of=TODAY
                )
            after = rows_of(tmp_path / "after.zip")
            for table, rows in expected_rows(backup).items():
                for old, new in zip(rows, after[table], strict=True):
                    assert old == {name: new[name] for name in old}, table
            assert paper.counts.practices > 20


@pytest.mark.slow
def test_previous_release_can_write_during_upgrade(tmp_path):
    """Its columns must remain, and new ones must be nullable or have a default."""
    old = sa.MetaData()
    new = sa.MetaData()
    for tables, schema in zip((old, new), RELEASED[-2:], strict=True):
        tables.reflect(
            sa.create_engine(unpack(schema, tmp_path), poolclass=sa.NullPool)
        )

    for name, table in old.tables.items():
        columns = new.tables[name].c
        needed = {
            column.name
            for column in columns
            if not (column.nullable or column.server_default)
        }
        assert needed <= {*table.c.keys()} <= {*columns.keys()}, name
