"""Existing rows survive every migration, on both databases."""

from contextlib import contextmanager
from datetime import UTC, date, datetime, time

import pytest
import sqlalchemy as sa

from bot.domain.common.permissions import Role
from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import OrganisationStatus
from bot.domain.group.models import SigState
from bot.domain.whitepaper import SectionState
from storage import funding, migrate
from storage.common.database import open_database
from storage.group import clusters, members, sigs
from storage.whitepaper import sections

_SOME_DAY = datetime(2026, 1, 1, tzinfo=UTC)
# Rows in the schema of the first release.
_ROWS = {
    "sig": {
        "id": 1,
        "name": "Group",
        "objectives": "Aims",
        "licence": "CC-BY-4.0",
        "zone": "Europe/Brussels",
        "language": "en",
        "min_clusters": 5,
        "max_clusters": 10,
        "version": 1,
    },
    "person": {"id": 1, "display_name": "Chair", "state": "active", "version": 1},
    "organisation": {
        "id": 1,
        "sig_id": 1,
        "key": "ee",
        "name": "Cluster",
        "kind": "cluster_organisation",
        "country": "EE",
        "version": 1,
    },
    "cluster": {
        "id": 1,
        "sig_id": 1,
        "organisation_id": 1,
        "s3_priorities": [],
        "version": 1,
    },
    "network": {
        "id": 1,
        "sig_id": 1,
        "slug": "net",
        "name": "Network",
        "kind": "network",
        "relation": "liaison",
        "position": 1,
    },
    "cluster_network": {"cluster_id": 1, "network_id": 1, "position": 1},
    "membership": {
        "sig_id": 1,
        "person_id": 1,
        "role": "chair",
        "cluster_id": 1,
        "purpose": "",
        "may_submit": True,
        "listed_as": "members",
        "position": 1,
        "version": 1,
    },
    "white_paper": {
        "id": 1,
        "sig_id": 1,
        "title": "Paper",
        "subtitle": "",
        "language": "en",
        "licence": "CC-BY-4.0",
        "status": "drafting",
        "label": "0.1",
        "version": 1,
    },
    "section": {
        "id": 1,
        "paper_id": 1,
        "key": "outlook",
        "title": "Outlook",
        "position": 1,
        "mode": "handwritten",
        "locked": False,
        "revision": 3,
        "version": 1,
    },
    "section_revision": {
        "id": 1,
        "section_id": 1,
        "revision": 3,
        "body": "Words.",
        "sha256": "",
        "reason": "",
    },
}


@pytest.fixture(params=["sqlite", "postgresql"])
def first_release_url(request, tmp_path):
    if request.param == "sqlite":
        url = f"sqlite:///{tmp_path / 'convenor.db'}"
        yield _populate(url)
        return
    from support.databases import postgres  # noqa: PLC0415 - beside the tests

    server = request.getfixturevalue("postgresql_server")
    with postgres.new_database(server) as url:
        yield _populate(url)


def _populate(url):
    migrate.upgrade(url, "0001")
    with _connection(url) as connection:
        metadata = sa.MetaData()
        metadata.reflect(connection)
        stamps = {"created_at": _SOME_DAY, "updated_at": _SOME_DAY}
        for name, values in _ROWS.items():
            connection.execute(sa.insert(metadata.tables[name]), values | stamps)
    return url


@contextmanager
def _connection(url):
    name = url.replace("postgresql://", "postgresql+psycopg://")
    engine = sa.create_engine(name, poolclass=sa.NullPool)
    with engine.begin() as connection:
        yield connection
    engine.dispose()


@pytest.mark.slow
def test_first_release_data_survives_upgrade(first_release_url):
    migrate.upgrade(first_release_url)

    database = open_database(first_release_url)
    with database.read() as session:
        sig = sigs.get(session, 1)
        (cluster,) = clusters.clusters(session, 1)
        membership = members.membership(session, 1, 1)
        (section,) = sections.list_sections(session, 1)
    database.close()
    assert (sig.name, sig.state, sig.quiet_from) == ("Group", SigState.ACTIVE, time(20))
    assert cluster.status is OrganisationStatus.ACTIVE
    assert (cluster.hubs, cluster.networks) == ((), ("net",))
    assert (section.body, section.section.state) == ("Words.", SectionState.DRAFT)
    assert (membership.role, membership.cluster_id, membership.meetings) == (
        Role.CHAIR,
        1,
        None,
    )


@pytest.mark.slow
def test_funding_migration_keeps_networks(first_release_url):
    url = first_release_url
    migrate.upgrade(url, "0008")
    with _connection(url) as connection:
        before = connection.exec_driver_sql("SELECT * FROM network").all()

    migrate.upgrade(url)

    database = open_database(url)
    with database.begin() as session:
        added = funding.ROWS.add(session, 1, FundingScheme(slug="eic", name="EIC"))
        assert funding.ROWS.all(session, 1) == (added,)
    database.close()
    migrate.downgrade(url, "0008")
    with _connection(url) as connection:
        after = connection.exec_driver_sql("SELECT * FROM network").all()
    assert before == after != []


@pytest.mark.slow
def test_digest_pauses_move_to_the_person(first_release_url):
    url = first_release_url
    migrate.upgrade(url, "0021")
    resumes = date(2027, 2, 1)
    # The end of each person's own pause, and of their digest's (None: turned off).
    before = {
        1: (None, None),
        2: (None, resumes),
        3: (date(2027, 3, 1), resumes),
        4: (date(2027, 1, 5), resumes),
    }
    with _connection(url) as connection:
        tables = sa.MetaData()
        tables.reflect(connection)
        stamps = {"created_at": _SOME_DAY, "updated_at": _SOME_DAY}
        for person_id, (paused_until, until) in before.items():
            if person_id != 1:
                person = {"id": person_id, "paused_until": paused_until}
                row = _ROWS["person"] | person | {"is_reminded": True} | stamps
                connection.execute(sa.insert(tables.tables["person"]), row)
            pause = {"sig_id": 1, "person_id": person_id, "until": until} | stamps
            connection.execute(sa.insert(tables.tables["digest_pause"]), pause)

    migrate.upgrade(url)

    database = open_database(url)
    with database.read() as session:
        people = [members.person(session, person_id) for person_id in before]
    database.close()
    assert [(p.wants_digest, p.paused_until) for p in people] == [
        (False, None),
        (True, date(2027, 1, 31)),
        (True, date(2027, 3, 1)),
        (True, date(2027, 1, 31)),
    ]
    migrate.downgrade(url, "0021")
    with _connection(url) as connection:
        query = "SELECT person_id, until FROM digest_pause"
        assert connection.exec_driver_sql(query).all() == [(1, None)]


@pytest.mark.slow
def test_downgrade_to_first_release_keeps_rows(first_release_url):
    migrate.upgrade(first_release_url)
    migrate.downgrade(first_release_url, "0001")

    with _connection(first_release_url) as connection:
        names = connection.exec_driver_sql("SELECT name FROM organisation").all()
        roles = connection.exec_driver_sql("SELECT role FROM membership").all()
    assert (names, roles) == ([("Cluster",)], [("chair",)])


@pytest.mark.slow
def test_members_are_confirmed_and_expected_where_they_joined(first_release_url):
    url = first_release_url
    query = "SELECT is_confirmed, seen_in, may_be_slack_guest FROM membership"
    migrate.upgrade(url, "0034")
    for verb, kind, expected in (
        ("added", "person", (True, None, True)),
        ("joined", "person", (True, "CSIG", False)),
        ("moved", "sig", (True, None, False)),
    ):
        with _connection(url) as connection:
            connection.exec_driver_sql("UPDATE sig SET channel_id = 'CSIG'")
            log = sa.Table("audit_event", sa.MetaData(), autoload_with=connection)
            stamps = dict.fromkeys(("at", "created_at", "updated_at"), _SOME_DAY)
            event = {"sig_id": 1, "verb": verb, "object_kind": kind, "object_id": 1}
            connection.execute(sa.insert(log), event | stamps)

        migrate.upgrade(url, "0035")

        with _connection(url) as connection:
            assert connection.exec_driver_sql(query).one() == expected
        migrate.downgrade(url, "0034")
