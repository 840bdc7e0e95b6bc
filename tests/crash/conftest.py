"""A dedicated local Slack and database for bots that run as subprocesses."""

import pytest

from support import postgres
from support.fault_injection import a_site


@pytest.fixture
def deployment(request, tmp_path):
    if getattr(request, "param", "") == "sqlite":
        with a_site(f"sqlite:///{tmp_path}/convenor.db", tmp_path) as running:
            yield running
        return
    server = request.getfixturevalue("postgresql_server")
    with postgres.new_database(server) as url, a_site(url, tmp_path) as running:
        yield running
