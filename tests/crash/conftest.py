"""A dedicated local Slack and database for bots that run as subprocesses."""

import shutil
from contextlib import ExitStack

import pytest

from storage import migrate

from crash.forked_bots import start_fork_server
from support.databases import postgres
from support.slack.fault_injection import start_deployment


@pytest.fixture(scope="session")
def fork_server(tmp_path_factory):
    with start_fork_server(tmp_path_factory.mktemp("fork_server")) as server:
        yield server


@pytest.fixture(scope="session")
def postgresql_template(shared_databases, postgresql_server):
    """A migrated database that has no connections, so that it can be copied."""
    if "postgresql" in shared_databases:
        yield shared_databases["postgresql"]
        return
    with postgres.new_database(postgresql_server) as url:
        migrate.upgrade(url)
        yield url


@pytest.fixture
def deployment(request, fork_server, tmp_path):
    """A deployment on "postgresql" (the default), "sqlite" or "unmigrated"."""
    backend = getattr(request, "param", "postgresql")
    fixture = request.getfixturevalue
    with ExitStack() as stack:
        if backend == "sqlite":
            path = shutil.copy(fixture("migrated_sqlite"), tmp_path / "convenor.db")
            url = f"sqlite:///{path}"
        else:
            template = (
                None if backend == "unmigrated" else fixture("postgresql_template")
            )
            server = fixture("postgresql_server")
            url = stack.enter_context(postgres.new_database(server, template=template))
        yield stack.enter_context(start_deployment(url, tmp_path, fork_server))
