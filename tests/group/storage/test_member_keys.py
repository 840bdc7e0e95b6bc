"""Member keys in exchange files are scoped to each group."""

from datetime import UTC, datetime

import pytest
import sqlalchemy as sa

from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, Sig
from storage import migrate
from storage.group import members, sigs
from storage.group.directory import directory
from storage.tables import MembershipRow

from support.factories import NOW

_STAMPS = dict.fromkeys(("created_at", "updated_at"), datetime(2026, 1, 1, tzinfo=UTC))
_SIG = {
    "name": "Group",
    "objectives": "",
    "licence": "CC-BY-4.0",
    "zone": "Europe/Brussels",
    "language": "en",
    "min_clusters": 5,
    "max_clusters": 10,
    "version": 1,
}
_MEMBERSHIP = {
    "role": "member",
    "purpose": "",
    "may_submit": True,
    "listed_as": "members",
    "position": 1,
    "version": 1,
}


def fill(connection):
    """Store two "chair" people and one "guest" in the first release's schema."""
    metadata = sa.MetaData()
    metadata.reflect(connection)

    def add(table, **values):
        connection.execute(sa.insert(metadata.tables[table]), values | _STAMPS)

    for number in (1, 2):
        add("sig", id=number, **_SIG)
    for number, key in enumerate(("chair", "chair", "guest", None), start=1):
        add("person", id=number, key=key, display_name="", state="active", version=1)
    for sig_id, person_id in ((1, 1), (1, 2), (1, 3), (1, 4), (2, 2)):
        add("membership", sig_id=sig_id, person_id=person_id, **_MEMBERSHIP)


@pytest.mark.slow
def test_upgrade_copies_person_keys_to_memberships(tmp_path):
    url = f"sqlite:///{tmp_path / 'convenor.db'}"
    check_keys_after_upgrade(url)


def test_upgrade_copies_person_keys_on_postgresql(postgresql_server):
    from support.databases import postgres  # noqa: PLC0415 - beside the tests

    with postgres.new_database(postgresql_server) as url:
        check_keys_after_upgrade(url)


def check_keys_after_upgrade(url):
    migrate.upgrade(url, "0001")
    name = url.replace("postgresql://", "postgresql+psycopg://")
    engine = sa.create_engine(name, poolclass=sa.NullPool)
    with engine.begin() as connection:
        fill(connection)

    migrate.upgrade(url)

    query = "SELECT sig_id, person_id, key FROM membership ORDER BY sig_id, person_id"
    with engine.begin() as connection:
        rows = connection.exec_driver_sql(query).all()
    engine.dispose()
    assert [tuple(row) for row in rows] == [
        (1, 1, "chair"),
        (1, 2, None),
        (1, 3, "guest"),
        (1, 4, None),
        (2, 2, "chair"),
    ]


@pytest.fixture
def membership(database):
    """A member whose key in the group's files is ``chair``."""
    with database.begin() as session:
        sig = sigs.add(session, Sig())
        person = members.add_person(session, Person(team_id="T1", user_id="U1"))
        return add_member(session, sig.id, person.id, key="chair")


def add_member(session, sig_id, person_id, key):
    membership = Membership(sig_id=sig_id, person_id=person_id, role=Role.MEMBER)
    members.set_membership(session, membership)
    row = session.get(MembershipRow, (sig_id, person_id), populate_existing=True)
    row.key = key
    session.flush()
    return membership


def test_restored_member_keeps_key(database, membership):
    with database.begin() as session:
        ids = (membership.sig_id, membership.person_id)
        members.end(session, *ids, by=membership.person_id, now=NOW)
        members.restore(session, *ids)

        keys = directory(session, membership.sig_id).people

    assert keys == {membership.person_id: "chair"}


def test_restored_member_loses_key_that_was_reassigned(database, membership):
    with database.begin() as session:
        ids = (membership.sig_id, membership.person_id)
        members.end(session, *ids, by=membership.person_id, now=NOW)
        other = members.add_person(session, Person(team_id="T1", user_id="U2"))
        add_member(session, membership.sig_id, other.id, key="chair")
        members.restore(session, *ids)

        keys = directory(session, membership.sig_id).people

    assert keys == {other.id: "chair", membership.person_id: "T1.U1"}
