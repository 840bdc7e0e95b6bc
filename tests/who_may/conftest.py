"""One group shared by this folder's tests, because it is slow to build."""

import shutil

import pytest

from storage.common.database import open_database

from who_may.checker import SceneSnapshot
from who_may.scene import Scene, clock
from who_may.seed import seed_scene


@pytest.fixture(scope="session")
def snapshot(migrated_sqlite, tmp_path_factory):
    """The seeded group; ``reset`` restores its initial state."""
    path = tmp_path_factory.mktemp("who_may") / "scene.db"
    shutil.copy(migrated_sqlite, path)
    database = open_database(f"sqlite:///{path}", clock=clock)
    resettable = SceneSnapshot(seed_scene(Scene(database), "Group"), path)
    yield resettable
    resettable.close()
