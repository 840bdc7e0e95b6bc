"""Databases written by each earlier release open with all their data."""

import json
import lzma
from contextlib import closing
from zipfile import ZipFile

import pytest
import sqlalchemy as sa

from bot.services import whitepaper
from bot.services.overview import backups
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from templates.whitepaper import documents

from support import postgres
from tools import keep_schema
from tools.keep_schema import FOLDER
from who_may.scene import TODAY, clock

RELEASED = sorted(each.name[:4] for each in FOLDER.iterdir())


def unpacked(schema, folder):
    file = folder / f"{schema}.db"
    file.write_bytes(lzma.decompress((FOLDER / f"{schema}.db.xz").read_bytes()))
    return f"sqlite:///{file}"


def rows_of(backup):
    with ZipFile(backup) as archive:
        names = (each for each in archive.namelist() if each.endswith(".jsonl"))
        return {e: [*map(json.loads, archive.read(e).splitlines())] for e in names}


def test_the_present_schema_is_kept_with_a_row_in_every_table(tmp_path):
    assert RELEASED[-1] == migrate.head(), "run: make schema"
    with closing(open_database(unpacked(RELEASED[-1], tmp_path))) as database:
        assert keep_schema.empty(database) == set()


@pytest.mark.parametrize("schema", RELEASED)
def test_every_value_is_still_there_on_both_databases(
    schema, tmp_path, postgresql_server
):
    file = unpacked(schema, tmp_path)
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
            for table, rows in rows_of(backup).items():
                for old, new in zip(rows, after[table], strict=True):
                    assert old == {name: new[name] for name in old}, table
            assert paper.counts.practices > 20


def test_the_release_before_can_write_while_it_is_replaced(tmp_path):
    """It names the columns that it knows, so those stay and no other needs a value."""
    old, new = (sa.MetaData(), sa.MetaData())
    for found, schema in zip((old, new), RELEASED[-2:], strict=True):
        found.reflect(
            sa.create_engine(unpacked(schema, tmp_path), poolclass=sa.NullPool)
        )

    for name, table in old.tables.items():
        columns = new.tables[name].c
        needed = {e.name for e in columns if not (e.nullable or e.server_default)}
        assert needed <= {*table.c.keys()} <= {*columns.keys()}, name
