"""The sample group with five Danish clusters, on both databases."""

import pytest

from support import danish_merger


@pytest.fixture
def chair(database):
    return danish_merger.prepare(database)
