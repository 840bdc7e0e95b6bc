"""Storage of people, memberships and groups."""

import threading
from dataclasses import replace
from datetime import date

import pytest
import sqlalchemy as sa
from sqlmodel import select

from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.common.permissions import Actor, Role
from bot.domain.group.clusters import Cluster, Network, Theme
from bot.domain.group.models import Membership, Person, PersonState, Sig
from storage.group import clusters, members, networks, sigs, themes
from storage.tables import MembershipRow, OrganisationRow, SigRow

from support.factories import NOW


@pytest.fixture
def sig(database):
    with database.begin() as session:
        return sigs.add(session, Sig(name="Digitalisation"))


def add_person(database, user_id="U1", **changes):
    person = Person(team_id="T1", user_id=user_id, display_name="chair", zone="UTC")
    with database.begin() as session:
        return members.add_person(session, replace(person, **changes))


def join(database, sig, person, role=Role.MEMBER, **changes):
    membership = Membership(sig_id=sig.id, person_id=person.id, role=role, **changes)
    with database.begin() as session:
        members.set_membership(session, membership)
    return membership


def test_person_is_found_by_slack_account(database):
    person = add_person(database)

    with database.read() as session:
        assert members.find_person(session, "T1", "U1") == person
        assert members.person(session, person.id) == person
        assert members.find_person(session, "T2", "U1") is None
        with pytest.raises(NotFoundError):
            members.person(session, 77)


def test_concurrent_adds_create_one_person(database):
    start = threading.Barrier(8)
    seen = []

    def write():
        start.wait()
        seen.append(add_person(database).id)

    threads = [threading.Thread(target=write) for _ in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert len(set(seen)) == 1


def test_several_people_may_lack_accounts(database):
    first = add_person(database, None, team_id=None, key="chair")
    second = add_person(database, None, team_id=None, key="secretariat")

    assert first.id != second.id


def test_link_person_adds_slack_account(database):
    chair = add_person(database, None, team_id=None, key="chair")
    with database.begin() as session:
        members.link_person(session, chair.id, team_id="T1", user_id="U9")

    with database.read() as session:
        assert members.find_person(session, "T1", "U9").key == "chair"


def test_account_cannot_be_linked_twice(database):
    add_person(database, "U9")
    chair = add_person(database, None, team_id=None, key="chair")

    with (
        database.begin() as session,
        pytest.raises(
            InvalidInputError,
            match="This Slack account already belongs to someone else",
        ),
    ):
        members.link_person(session, chair.id, team_id="T1", user_id="U9")


def test_rename_person(database):
    person = add_person(database)
    with database.begin() as session:
        renamed = members.rename_person(session, person.id, "A cluster manager")

    assert renamed == replace(person, display_name="A cluster manager")


def test_actor_reflects_membership(database, sig):
    person = add_person(database)
    with database.begin() as session:
        cluster = clusters.add_cluster(
            session, sig.id, Cluster(key="cl-ee", name="Estonia", country="EE")
        )
    join(
        database,
        sig,
        person,
        Role.EXTERNAL,
        cluster_id=cluster.id,
        sponsor_cluster_id=cluster.id,
        purpose="advice",
        expires_on=date(2026, 12, 31),
        may_submit=False,
    )

    with database.read() as session:
        actor = members.actor(session, sig.id, person.id)
        stranger = members.actor(session, sig.id, 77)
    assert stranger is None
    assert actor == Actor(
        person_id=person.id,
        sig_id=sig.id,
        role=Role.EXTERNAL,
        cluster_id=cluster.id,
        may_submit=False,
        expires_on=date(2026, 12, 31),
    )


def test_set_membership_updates_in_place(database, sig):
    person = add_person(database)
    join(database, sig, person)
    changed = join(database, sig, person, Role.EDITOR)

    with database.read() as session:
        stored = members.membership(session, sig.id, person.id)
        assert stored == replace(changed, version=2)
        assert members.members_with(session, sig.id, [Role.MEMBER]) == ()
        assert members.members_with(session, sig.id, {Role.EDITOR}) == (person,)


@pytest.mark.parametrize("state", [PersonState.LEFT, PersonState.ERASED])
def test_inactive_person_is_not_a_member(database, sig, state):
    person = add_person(database)
    join(database, sig, person, Role.CHAIR)
    with database.begin() as session:
        members.save_person(session, replace(person, state=state))

    with database.read() as session:
        assert members.actor(session, sig.id, person.id) is None
        assert members.members_with(session, sig.id, [Role.CHAIR]) == ()


def test_group_is_found_by_channel_and_member(database, sig):
    person = add_person(database)
    join(database, sig, person)
    with database.begin() as session:
        unbound = sigs.without_channel(session)
        bound = sigs.bind(session, sig.id, team_id="T1", channel_id="C1")
        sigs.bind(session, sig.id, team_id="T1", channel_id="C1")

    assert unbound == sig
    with database.read() as session:
        assert sigs.by_channel(session, "T1", "C1") == bound
        assert sigs.by_channel(session, "T2", "C1") is None
        assert sigs.without_channel(session) is None
        assert sigs.of_person(session, "T1", "U1") == (bound,)
        assert sigs.of_person(session, "T1", "U2") == ()
        assert sigs.all_sigs(session) == (bound,)


def test_channel_belongs_to_one_group(database, sig):
    with database.begin() as session:
        sigs.bind(session, sig.id, team_id="T1", channel_id="C1")
        second = sigs.add(session, Sig(name="Other"))

    with (
        database.begin() as session,
        pytest.raises(
            InvalidInputError, match="This channel is already used by Digitalisation"
        ),
    ):
        sigs.bind(session, second.id, team_id="T1", channel_id="C1")


def test_ensure_themes_is_idempotent_and_keeps_order(database, sig):
    defaults = [
        Theme(slug="b", label="B", position=1),
        Theme(slug="a", label="A", position=2),
    ]
    with database.begin() as session:
        themes.ensure_themes(session, sig.id, defaults)
        themes.ensure_themes(session, sig.id, [replace(defaults[0], label="changed")])
        themes.ensure_themes(session, sig.id, [])
        stored = themes.themes(session, sig.id)
        with pytest.raises(InvalidInputError, match="The ID b is already in use"):
            themes.add_theme(session, sig.id, defaults[0])

    assert [(theme.slug, theme.label) for theme in stored] == [("b", "B"), ("a", "A")]


def test_cluster_round_trips_with_profile_and_networks(database, sig):
    network = Network(
        slug="scanbalt", name="ScanBalt", kind="network", relation="liaison", position=1
    )
    cluster = Cluster(
        key="cl-ee",
        name="Connected health",
        name_original="Tervisetehnoloogia",
        language="et",
        country="EE",
        nuts="EE00",
        nuts_name="Eesti",
        scope="national",
        members_total=82,
        members_companies=43,
        zone="Europe/Tallinn",
        s3_priorities=("Health technologies",),
        networks=("scanbalt",),
    )
    with database.begin() as session:
        network = networks.ROWS.add(session, sig.id, network)
        cluster = clusters.add_cluster(session, sig.id, cluster)
        with pytest.raises(InvalidInputError, match="The ID cl-ee is already in use"):
            clusters.add_cluster(session, sig.id, cluster)

    with database.read() as session:
        assert clusters.clusters(session, sig.id) == (cluster,)
        assert networks.networks(session, sig.id) == (network,)


def test_deleting_group_cascades(database, sig):
    second = None
    with database.begin() as session:
        second = sigs.add(session, Sig(name="Other"))
        for group in (sig, second):
            themes.ensure_themes(
                session, group.id, [Theme(slug="a", label="A", position=1)]
            )
            clusters.add_cluster(
                session, group.id, Cluster(key="cl-ee", name="Estonia", country="EE")
            )
    with database.begin() as session:
        session.delete(session.get_one(SigRow, sig.id))

    with database.read() as session:
        assert clusters.clusters(session, sig.id) == ()
        assert len(clusters.clusters(session, second.id)) == 1


@pytest.fixture
def person(database):
    with database.begin() as session:
        return members.add_person(session, Person(team_id="T1", user_id="U1"))


def add_guest(session, sig, person, **changes):
    membership = Membership(sig_id=sig.id, person_id=person.id, role=Role.EXTERNAL)
    members.set_membership(session, membership)
    session.connection().execute(sa.update(MembershipRow).values(**changes))


def membership_row(session):
    skipped = {"created_at", "updated_at", "version"}
    return session.exec(select(MembershipRow)).one().model_dump(exclude=skipped)


def test_restore_recovers_all_membership_columns(database, sig, person):
    with database.begin() as session:
        cluster = clusters.add_cluster(
            session, sig.id, Cluster(key="ee", name="Estonia", country="EE")
        )
        add_guest(
            session,
            sig,
            person,
            sponsor_cluster_id=cluster.id,
            purpose="Advice",
            expires_on=NOW.date(),
            may_submit=False,
            meetings=[4, 7],
            invited_by=person.id,
            title="nurse",
            listed_as="external_stakeholders",
            position=3,
            extra={"note": 1},
        )
        before = membership_row(session)
        ended = members.end(session, sig.id, person.id, by=person.id, now=NOW)
        repeated = members.end(session, sig.id, person.id, by=person.id, now=NOW)
        membership = members.former_membership(session, sig.id, person.id)

    assert (ended, repeated) == (True, False)
    assert (membership.role, membership.meetings) == (Role.EXTERNAL, (4, 7))
    with database.begin() as session:
        assert members.any_membership(session, sig.id, person.id) is None
        assert members.restore(session, sig.id, person.id)
        assert not members.restore(session, sig.id, person.id)
        assert membership_row(session) == before


def test_restore_drops_deleted_cluster(database, sig, person):
    with database.begin() as session:
        cluster = clusters.add_cluster(
            session, sig.id, Cluster(key="ee", name="Estonia", country="EE")
        )
        add_guest(session, sig, person, cluster_id=cluster.id)
        members.end(session, sig.id, person.id, by=person.id, now=NOW)
        session.connection().execute(sa.delete(OrganisationRow))

    with database.begin() as session:
        members.restore(session, sig.id, person.id)
        membership = members.any_membership(session, sig.id, person.id)

    assert membership.cluster_id is None


def test_leaving_is_not_removal(database, sig, person):
    with database.begin() as session:
        other = members.add_person(session, Person(team_id="T1", user_id="U2"))
        for member in (person, other):
            add_guest(session, sig, member)
            members.end(session, sig.id, member.id, by=other.id, now=NOW)

    with database.begin() as session:
        assert members.was_removed(session, sig.id, person.id)
        assert not members.was_removed(session, sig.id, other.id)
        assert not members.was_removed(session, 77, person.id)
        members.delete_former(session, sig.id, person.id)
        assert not members.was_removed(session, sig.id, person.id)
        assert members.former_membership(session, sig.id, person.id) is None


def test_removal_of_a_suspended_member_can_be_undone(database, sig):
    person = add_person(database)
    chair = add_person(database, "U2")
    with database.begin() as session:
        where = {"sig_id": sig.id, "person_id": person.id}
        session.add(MembershipRow(role=Role.EDITOR, email="a@example.org", **where))
        members.end(session, **where, by=None, now=NOW)
        assert members.end_suspension(session, **where, by=chair.id)

        assert members.restore(session, **where)

        restored = session.get_one(MembershipRow, where)
        assert restored.role is Role.EDITOR
        assert not restored.email
