"""Seeds the usual scene once for all workers, because that takes several seconds."""

import pickle
import shutil
import sqlite3
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import sqlalchemy as sa

from bot.services.overview.search import refresh_index
from storage.common.database import Database, open_database

from support.databases.database_cache import populate_cached
from support.locks import locked
from who_may.scene import Scene, clock
from who_may.seed import seed_scene


def load_scene(database: Database, *, empty: Path, folder: Path) -> Scene:
    """Fill an empty database with the scene.

    Args:
        database: The database to fill.
        empty: An empty, migrated SQLite file.
        folder: Where the scene is kept for later calls.
    """
    if database.is_sqlite:
        pickled = _copy_sqlite(database, empty, folder)
    else:
        pickled = populate_cached(database, Scene, lambda: _seed(database))
    scene = pickle.loads(pickled)  # noqa: S301 - written by this run
    return replace(scene, database=database)


def _copy_sqlite(database: Database, empty: Path, folder: Path) -> bytes:
    rows = folder / "scene.db"
    pickled = folder / "scene.pickle"
    with locked(folder):
        if not pickled.exists():
            shutil.copy(empty, rows)
            with closing(open_database(f"sqlite:///{rows}", clock=clock)) as original:
                pickled.write_bytes(_seed(original))
        with (
            closing(sqlite3.connect(rows)) as source,
            closing(sqlite3.connect(sa.make_url(database.url).database)) as target,
        ):
            source.backup(target)
    return pickled.read_bytes()


def _seed(database: Database) -> bytes:
    scene = seed_scene(Scene(database), "Group")
    # Otherwise the first search or erasure in each copy would index the whole group.
    refresh_index(database)
    return pickle.dumps(replace(scene, database=None))
