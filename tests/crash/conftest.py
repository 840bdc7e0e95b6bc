"""A dedicated local Slack and database for bots that run as subprocesses."""

import pytest

from support import postgres
from support.fault_injection import start_deployment


@pytest.fixture
def deployment(request, tmp_path):
    if getattr(request, "param", "") == "sqlite":
        with start_deployment(f"sqlite:///{tmp_path}/convenor.db", tmp_path) as running:
            yield running
        return
    server = request.getfixturevalue("postgresql_server")
    with (
        postgres.new_database(server) as url,
        start_deployment(url, tmp_path) as running,
    ):
        yield running
