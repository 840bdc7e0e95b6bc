import shutil

import pytest

from support.scenario_fixtures import *  # noqa: F403


@pytest.fixture(scope="session")
def new_demo_folder(migrated_sqlite, tmp_path_factory):
    """A function that returns a folder for the demo, with its database migrated."""

    def create():
        folder = tmp_path_factory.mktemp("demo")
        shutil.copy(migrated_sqlite, folder / "convenor.db")
        return folder

    return create
