"""Backup and restore, and export and import, give the same group."""

import shutil
from contextlib import closing
from difflib import unified_diff

from bot.domain.common.errors import ImportRejectedError
from bot.services import exchange
from bot.services.overview import backups
from storage.common import archives
from storage.common.database import open_database

from who_may.checker import changed_tables, dump


def _empty_database(group):
    path = group.folder / f"copy-{group.requests}.db"
    return f"sqlite:///{shutil.copy(group.folder / 'empty.db', path)}"


def check_backup(group):
    file = group.folder / "backup.zip"
    backups.write(group.bot.db, group.clock, file)
    url = _empty_database(group)
    archives.load(url, file)
    with closing(open_database(url)) as restored:
        changed = changed_tables(dump(group.bot.db), dump(restored))
    assert not changed, f"The restored backup differs in {changed}"


def check_export(group):
    before = _export(group.bot.db, group.folder / "before")
    with closing(open_database(_empty_database(group), clock=group.clock)) as imported:
        try:
            exchange.import_file(imported, group.clock, before.encode())
        except ImportRejectedError as error:
            raise AssertionError(f"The export is rejected: {error.problems}") from None
        after = _export(imported, group.folder / "after")
    difference = "\n".join(unified_diff(before.splitlines(), after.splitlines()))
    assert not difference, f"The imported export differs: {difference}"


def _export(database, folder):
    exchange.export(database, None, folder)
    return (folder / exchange.JSON_NAME).read_text("utf-8")
