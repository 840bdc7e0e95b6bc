"""Creating, moving and configuring a group: permissions and idempotency."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, PersonState, Sig, SigState
from bot.domain.group.settings import form_values
from bot.services.group import members, setup
from bot.services.group.setup import Founder
from storage.common import outbox
from storage.common.database import open_database
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group import themes

TEAM = "T1"
NOW = datetime(2026, 11, 21, 23, 30, tzinfo=UTC)
ADMIN = Founder(team_id=TEAM, user_id="UADMIN", is_admin=True, zone="Europe/Tallinn")
NON_ADMIN = Founder(team_id=TEAM, user_id="UNOBODY")
VALUES = form_values(Sig(name="Digitalisation SIG", objectives="Share what works."))


def clock():
    return NOW


def create(database, founder=ADMIN, channel="CSIG", **values):
    return setup.create_group(
        database, clock, founder=founder, channel_id=channel, values=VALUES | values
    )


def caller(database, user_id="UADMIN", channel="CSIG"):
    origin = members.Origin(team_id=TEAM, user_id=user_id, channel_id=channel)
    return members.find(database, origin)


def save(database, user, version, **values):
    return setup.save(
        database,
        clock,
        caller=user,
        version=version,
        values=values,
        fields=list(values),
    )


def give_role(database, sig, user_id, role):
    with database.begin() as session:
        person = member_rows.add_person(session, Person(team_id=TEAM, user_id=user_id))
        membership = Membership(sig_id=sig.id, person_id=person.id, role=role)
        member_rows.set_membership(session, membership)


def lose_channel(database, sig):
    with database.begin() as session:
        stored = sig_rows.get(session, sig.id)
        sig_rows.save(session, replace(stored, state=SigState.ARCHIVED))


def all_groups(database):
    with database.read() as session:
        return sig_rows.all_sigs(session)


def test_create_group_sets_chair_themes_objectives_and_announcement(database):
    result = create(database)

    assert result.is_created
    assert result.may_change
    assert (result.sig.team_id, result.sig.channel_id) == (TEAM, "CSIG")
    with database.read() as session:
        (chair,) = member_rows.members_with(session, result.sig.id, (Role.CHAIR,))
        (text,) = sig_rows.objectives(session, result.sig.id)
        message = outbox.by_key(session, f"sig:{result.sig.id}:home:CSIG")
        assert len(themes.themes(session, result.sig.id)) == 14
    assert (chair.user_id, chair.zone) == ("UADMIN", "Europe/Tallinn")
    # 23:30 UTC is the next day in Brussels.
    assert (text.revision, text.text) == (1, "Share what works.")
    assert (str(text.set_on), text.author_id) == ("2026-11-22", chair.id)
    assert (message.kind, message.recipient) == (MessageKind.GROUP_SET_UP, "CSIG")


def test_non_admin_cannot_create_group(database):
    with pytest.raises(NotAllowedError, match="Ask one of them to type /sig setup"):
        create(database, NON_ADMIN)

    assert all_groups(database) == ()


def test_duplicate_submission_creates_one_group(database):
    first = create(database)
    second = create(database)

    assert first == second
    assert len(all_groups(database)) == 1


def test_concurrent_admins_create_one_group(database, database_url):
    others = [open_database(database_url) for _ in range(4)]

    def attempt(number):
        founder = Founder(team_id=TEAM, user_id=f"U{number}", is_admin=True)
        return create(others[number], founder, name=f"Group {number}")

    with ThreadPoolExecutor(4) as pool:
        results = list(pool.map(attempt, range(4)))
    for item in others:
        item.close()

    (group,) = all_groups(database)
    assert [item.is_created for item in results].count(True) == 1
    assert {item.sig.name for item in results} == {group.name}
    assert [item.may_change for item in results] == [
        item.is_created for item in results
    ]


def test_second_submitter_may_edit_if_leader(database):
    create(database)

    second = create(database, name="Another name")

    assert (second.is_created, second.may_change) == (False, True)
    assert second.sig.name == "Digitalisation SIG"


def test_group_names_are_unique_per_workspace(database):
    create(database)
    with pytest.raises(InvalidInputError) as caught:
        create(database, channel="COTHER", name="DIGITÁLISATION  sig")

    assert "called Digitalisation SIG in this workspace" in caught.value.fields["name"]
    assert create(database, channel="COTHER", name="Prevention SIG").is_created
    assert len(all_groups(database)) == 2


def test_workspaces_may_reuse_group_name(database):
    other_admin = Founder(team_id="T2", user_id="UADMIN", is_admin=True)

    first = create(database)
    second = create(database, other_admin)

    assert first.sig.id != second.sig.id
    assert first.sig.name == second.sig.name
    assert (
        setup.group_in_channel(database, team_id="T2", channel_id="CSIG") == second.sig
    )


def test_invalid_values_create_no_group(database):
    with pytest.raises(InvalidInputError) as caught:
        create(database, zone="Moon", holiday_countries=("EL",))

    assert set(caught.value.fields) == {"zone", "holiday_countries"}
    assert all_groups(database) == ()


@pytest.mark.parametrize("channel", ["CSIG", "COTHER"])
def test_chairs_channel_cannot_be_a_main_channel(database, channel):
    create(database, channel="COTHER", name="Other")

    with pytest.raises(InvalidInputError) as caught:
        create(database, chairs_channel_id=channel)

    assert "This is a group's main channel." in caught.value.fields["chairs_channel_id"]


def test_only_leaders_change_settings(database):
    sig = create(database).sig
    give_role(database, sig, "USECRETARIAT", Role.SECRETARIAT)
    give_role(database, sig, "UMEMBER", Role.MEMBER)

    saved = save(database, caller(database, "USECRETARIAT"), 1, zone="Europe/Lisbon")

    assert saved.sig.zone == "Europe/Lisbon"
    with pytest.raises(
        NotAllowedError,
        match="Only the chair or secretariat can change this group's settings",
    ):
        save(database, caller(database, "UMEMBER"), 2, zone="Europe/Paris")
    with pytest.raises(
        NotAllowedError,
        match="Only the chair or secretariat can change this group's settings",
    ):
        setup.read(database, clock, caller=caller(database, "UMEMBER"))


def test_stale_save_is_rejected(database):
    create(database)
    chair = caller(database)
    save(database, chair, 1, zone="Europe/Lisbon")

    with pytest.raises(StaleVersionError, match="Your changes are still here"):
        save(database, chair, 1, zone="Europe/Paris")
    stored = setup.find_conflict(
        database,
        clock,
        caller=chair,
        version=1,
        values={"zone": "Europe/Paris"},
        fields=["zone"],
    )

    assert stored == setup.read(database, clock, caller=chair).sig
    assert (stored.zone, stored.version) == ("Europe/Lisbon", 2)


def test_repeated_save_is_not_a_conflict(database):
    create(database)
    chair = caller(database)
    values = {"zone": "Europe/Lisbon"}

    first, second = (save(database, chair, 1, **values) for _ in range(2))

    assert first == second
    assert (
        setup.find_conflict(
            database, clock, caller=chair, version=1, values=values, fields=["zone"]
        )
        is None
    )


def test_only_one_concurrent_save_succeeds(database, database_url):
    create(database)
    chair = caller(database)
    others = [open_database(database_url) for _ in range(4)]

    def attempt(number):
        try:
            save(others[number], chair, 1, name=f"Name {number}")
        except StaleVersionError:
            return False
        return True

    with ThreadPoolExecutor(4) as pool:
        results = list(pool.map(attempt, range(4)))
    for item in others:
        item.close()

    assert results.count(True) == 1
    assert all_groups(database)[0].name == f"Name {results.index(True)}"


def test_objectives_history_is_kept_with_dates(database):
    create(database)
    chair = caller(database)

    save(database, chair, 1, objectives="Say what is missing.")
    saved = save(database, chair, 2, zone="Europe/Lisbon")

    with database.read() as session:
        texts = [item.text for item in sig_rows.objectives(session, saved.sig.id)]
    assert texts == ["Share what works.", "Say what is missing."]
    assert str(saved.objectives_since) == "2026-11-22"


def test_replaced_imported_objectives_are_archived(database):
    sig = create(database, objectives="").sig
    with database.begin() as session:
        sig_rows.save(session, replace(sig, objectives="From a file"))
    before = setup.read(database, clock, caller=caller(database))

    save(database, caller(database), 2, objectives="New")

    assert before.objectives_since is None
    with database.read() as session:
        texts = sig_rows.objectives(session, sig.id)
    assert [(item.text, bool(item.author_id)) for item in texts] == [
        ("From a file", False),
        ("New", True),
    ]


def test_move_redirects_pending_messages(database):
    sig = create(database).sig
    lose_channel(database, sig)

    moved = setup.move(database, clock, founder=ADMIN, sig_id=sig.id, channel_id="CNEW")

    assert (moved.channel_id, moved.state) == ("CNEW", SigState.ACTIVE)
    with database.read() as session:
        pending = outbox.by_key(session, f"sig:{sig.id}:home:CSIG")
        new = outbox.by_key(session, f"sig:{sig.id}:home:CNEW")
    assert pending.recipient == "CNEW"
    assert new.state is MessageState.PENDING
    repeated = setup.move(
        database, clock, founder=ADMIN, sig_id=sig.id, channel_id="CNEW"
    )
    assert repeated == moved


def test_only_admins_and_leaders_can_move_group(database):
    sig = create(database).sig
    give_role(database, sig, "USECRETARIAT", Role.SECRETARIAT)
    give_role(database, sig, "UMEMBER", Role.MEMBER)
    lose_channel(database, sig)
    secretariat, member = (
        Founder(team_id=TEAM, user_id=user_id)
        for user_id in ("USECRETARIAT", "UMEMBER")
    )

    offered = [
        [item.id for item in setup.movable_groups(database, clock, founder=founder)]
        for founder in (ADMIN, secretariat, member, NON_ADMIN)
    ]

    assert offered == [[sig.id], [sig.id], [], []]
    with pytest.raises(NotAllowedError, match="can move it"):
        setup.move(database, clock, founder=member, sig_id=sig.id, channel_id="CNEW")


def test_group_of_other_workspace_cannot_be_moved(database):
    other_admin = Founder(team_id="T2", user_id="UADMIN", is_admin=True)
    sig = create(database).sig
    lose_channel(database, sig)

    assert setup.movable_groups(database, clock, founder=other_admin) == ()
    with pytest.raises(NotFoundError):
        setup.move(
            database, clock, founder=other_admin, sig_id=sig.id, channel_id="CNEW"
        )


def test_group_with_working_channel_cannot_be_moved(database):
    sig = create(database).sig

    assert setup.movable_groups(database, clock, founder=ADMIN) == ()
    with pytest.raises(
        InvalidTransitionError, match="Digitalisation SIG already has a working channel"
    ):
        setup.move(database, clock, founder=ADMIN, sig_id=sig.id, channel_id="CNEW")


def test_group_cannot_move_to_used_channel(database):
    first = create(database).sig
    create(database, channel="COTHER", name="Other")
    lose_channel(database, first)

    with pytest.raises(
        InvalidInputError, match="This channel is already used by Other"
    ):
        setup.move(database, clock, founder=ADMIN, sig_id=first.id, channel_id="COTHER")


def test_imported_group_is_movable_only_by_its_workspaces_admin(database):
    with database.begin() as session:
        imported = sig_rows.add(session, Sig(name="Imported"))
    give_role(database, imported, "UMEMBER", Role.MEMBER)
    other_admin = Founder(team_id="T2", user_id="UADMIN", is_admin=True)

    assert setup.movable_groups(database, clock, founder=other_admin) == ()
    (offered,) = setup.movable_groups(database, clock, founder=ADMIN)
    moved = setup.move(
        database, clock, founder=ADMIN, sig_id=offered.id, channel_id="CSIG"
    )

    assert (moved.id, moved.team_id) == (imported.id, TEAM)
    # It had no leader, so the person who moved it becomes chair.
    assert caller(database).actor.role is Role.CHAIR


def test_admin_takes_over_leaderless_group(database):
    sig = setup.set_up(
        database,
        team_id=TEAM,
        channel_id="CSIG",
        chairs=(),
        name="Group",
        zone="Europe/Brussels",
    )
    assert setup.is_leaderless(database, sig.id)
    with pytest.raises(NotAllowedError, match="Group has no chair at the moment"):
        setup.take_over(database, clock, founder=NON_ADMIN, channel_id="CSIG")

    for _ in range(2):
        setup.take_over(database, clock, founder=ADMIN, channel_id="CSIG")

    assert caller(database).actor.role is Role.CHAIR
    other = replace(ADMIN, user_id="USECOND")
    with pytest.raises(
        NotAllowedError, match="Someone else has taken over Group in the meantime"
    ):
        setup.take_over(database, clock, founder=other, channel_id="CSIG")
    with pytest.raises(NotFoundError):
        setup.take_over(database, clock, founder=ADMIN, channel_id="CELSE")


def test_deactivated_founder_is_reactivated(database):
    with database.begin() as session:
        deactivated = Person(team_id=TEAM, user_id="UADMIN", state=PersonState.LEFT)
        member_rows.add_person(session, deactivated)

    create(database)

    assert caller(database).person.state is PersonState.ACTIVE
