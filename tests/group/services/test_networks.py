"""The network register: contact people and lapsed contacts."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster, Network
from bot.domain.group.models import Sig
from bot.services.group import networks, registers
from storage.group import clusters as cluster_rows
from storage.group import networks as network_rows
from storage.group import sigs

from support.factories import NOW
from support.groups import TEAM, add_caller

DETAILS = {"name": "ScanBalt", "kind": "network", "relation": "liaison"}
TODAY = NOW.date()


def clock():
    return NOW


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group", zone="Europe/Brussels"))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR, "UCHAIR")


def add(database, caller, nonce="n", **values):
    return registers.add(
        database,
        clock,
        register=networks.REGISTER,
        caller=caller,
        nonce=nonce,
        typed=DETAILS | values,
    )


def edit(database, caller, network, **values):
    return registers.edit(
        database,
        clock,
        register=networks.REGISTER,
        caller=caller,
        record_id=network.id,
        version=network.version,
        typed=DETAILS | {"name": network.name} | values,
    )


def log_contact(database, caller, network, *, day=TODAY, step="", version=None):
    return networks.log_contact(
        database,
        clock,
        caller=caller,
        record_id=network.id,
        version=version or network.version,
        typed={"day": str(day), "next_step": step},
    )


def test_editor_adds_network_with_liaison(database, sig, chair):
    editor = add_caller(database, sig, Role.EDITOR, "UEDITOR")

    added = add(
        database,
        editor,
        acronym="SB",
        website="scanbalt.example",
        scope="cross_border",
        liaison="UCHAIR",
        next_step="Ask for a slot",
    )
    card = registers.find(
        database, clock, register=networks.REGISTER, caller=editor, name="sb"
    )

    assert added == replace(
        added,
        slug="sb",
        website="https://scanbalt.example",
        liaison_person_id=chair.person.id,
        position=1,
    )
    assert card.liaison == "UCHAIR"
    assert card.is_contact_due
    assert (card.may_manage, card.may_record) == (True, True)


def test_add_is_idempotent_per_nonce(database, chair):
    first = add(database, chair)

    assert add(database, chair) == first
    assert (
        len(
            registers.list_records(
                database, clock, register=networks.REGISTER, caller=chair
            ).cards
        )
        == 1
    )


def test_lookalike_name_is_rejected(database, chair):
    add(database, chair)

    with pytest.raises(InvalidInputError, match="already used by ScanBalt"):
        add(database, chair, "other", name="SCAN-B\u0430LT")


@pytest.mark.parametrize(
    ("user", "expected"),
    [
        ("UNOBODY", "This person isn't in the group yet."),
        ("UEXT", "A guest can't be the contact person."),
    ],
)
def test_liaison_must_be_non_guest_member(database, sig, chair, user, expected):
    add_caller(database, sig, Role.EXTERNAL, "UEXT")

    with pytest.raises(InvalidInputError) as caught:
        add(database, chair, liaison=user)

    assert expected in caught.value.fields["liaison"]
    assert (
        registers.list_records(
            database, clock, register=networks.REGISTER, caller=chair
        ).cards
        == ()
    )


def test_liaison_without_account_is_kept_until_replaced(database, sig, chair):
    role_only = add_caller(database, sig, Role.MEMBER, user=None).person.id
    with database.begin() as session:
        network = network_rows.ROWS.add(
            session,
            sig.id,
            Network(
                slug="n",
                name="ScanBalt",
                kind="club",
                relation="liaison",
                liaison_person_id=role_only,
            ),
        )

    kept = edit(database, chair, network, kind="club", next_step="Call").stored
    changed = edit(database, chair, kept, kind="club", liaison="UCHAIR").stored
    emptied = edit(database, chair, changed, kind="club").stored

    assert kept.liaison_person_id == role_only
    assert changed.liaison_person_id == chair.person.id
    assert emptied.liaison_person_id is None


def test_member_logs_contact_but_cannot_edit(database, sig, chair):
    network = add(database, chair)
    member = add_caller(database, sig, Role.MEMBER, "UMEMBER")

    logged = log_contact(database, member, network, step="Meet in May").stored
    repeated = log_contact(database, member, network, step="Meet in May").stored
    card = registers.read(
        database, clock, register=networks.REGISTER, caller=member, record_id=network.id
    )

    assert (logged.last_contact_on, logged.next_step) == (TODAY, "Meet in May")
    assert repeated == logged
    assert not card.is_contact_due
    with pytest.raises(NotAllowedError):
        edit(database, member, logged, name="Mine now")


def test_next_step_conflict_shows_both_versions(database, sig, chair):
    network = add(database, chair, next_step="Nothing yet")
    log_contact(database, chair, network, step="Call them")

    second = log_contact(database, chair, network, step="Write to them")

    assert second.stored.next_step == "Call them"
    assert second.unsaved.next_step == "Write to them"
    third = log_contact(database, chair, network, step="Write to them", version=2)
    assert third.stored.next_step == "Write to them"


def test_ended_project_is_listed_without_contact_due(database, chair):
    network = add(database, chair, kind="project")

    edit(database, chair, network, kind="project", ended_on=str(TODAY))
    (card,) = registers.list_records(
        database, clock, register=networks.REGISTER, caller=chair
    ).cards

    assert (card.is_ended, card.is_contact_due) == (True, False)


def test_future_contact_date_is_rejected(database, chair):
    network = add(database, chair)

    with pytest.raises(InvalidInputError, match="That date is in the future"):
        log_contact(database, chair, network, day=TODAY + timedelta(days=1))


@pytest.mark.parametrize("role", [Role.OBSERVER, Role.EXTERNAL])
def test_observers_and_guests_cannot_edit(database, sig, chair, role):
    network = add(database, chair)
    caller = add_caller(database, sig, role, "UWATCH")

    for attempt in (
        lambda: add(database, caller, "x", name="Another"),
        lambda: edit(database, caller, network, name="Another"),
        lambda: log_contact(database, caller, network),
    ):
        with pytest.raises(NotAllowedError):
            attempt()


def test_card_lists_member_clusters(database, sig, chair):
    network = add(database, chair)
    with database.begin() as session:
        cluster_rows.add_cluster(
            session,
            sig.id,
            Cluster(key="cl-x", name="Health", country="DK", networks=("scanbalt",)),
        )

    card = registers.read(
        database, clock, register=networks.REGISTER, caller=chair, record_id=network.id
    )

    assert card.clusters == ("Health",)


def test_network_of_other_group_is_not_found(database, chair):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
        blank = Network(slug="n", name="N", kind="network", relation="liaison")
        network = network_rows.ROWS.add(session, other.id, blank)

    with pytest.raises(NotFoundError):
        registers.read(
            database,
            clock,
            register=networks.REGISTER,
            caller=chair,
            record_id=network.id,
        )
    with pytest.raises(NotFoundError):
        edit(database, chair, network, name="Ours")
    with pytest.raises(NotFoundError):
        log_contact(database, chair, network)
