"""One group shared by this folder's tests, because it is slow to build."""

import shutil

import pytest

from storage.common.database import open_database

from who_may.checker import SceneSnapshot
from who_may.scene import clock


@pytest.fixture(scope="session")
def snapshot(migrated_sqlite, tmp_path_factory, load_scene):
    """The seeded group; ``reset`` restores its initial state."""
    path = tmp_path_factory.mktemp("who_may") / "scene.db"
    shutil.copy(migrated_sqlite, path)
    database = open_database(f"sqlite:///{path}", clock=clock)
    resettable = SceneSnapshot(load_scene(database), path)
    yield resettable
    resettable.close()
