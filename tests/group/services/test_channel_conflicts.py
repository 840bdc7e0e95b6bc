"""A group cannot use a channel that another group already uses."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.domain.common.errors import NotFoundError, SetupNeededError
from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, Sig, SigState
from bot.domain.group.settings import form_values
from bot.services.group import setup
from bot.services.group.setup import Founder
from storage.group import members
from storage.group import sigs as sig_rows

TEAM = "T1"
NOW = datetime(2026, 11, 21, 23, 30, tzinfo=UTC)
ADMIN = Founder(team_id=TEAM, user_id="UADMIN", is_admin=True, zone="Europe/Tallinn")


def clock():
    return NOW


def create_group(database, channel, **values):
    return setup.create_group(
        database,
        clock,
        founder=ADMIN,
        channel_id=channel,
        values=form_values(Sig(name="First")) | values,
    )


def test_group_cannot_be_created_in_chairs_channel(database):
    create_group(database, "CSIG", chairs_channel_id="GLEAD")

    with pytest.raises(SetupNeededError, match="chairs' private channel for First"):
        setup.require_free(database, team_id=TEAM, channel_id="GLEAD")
    with pytest.raises(SetupNeededError, match="chairs' private channel for First"):
        create_group(database, "GLEAD", name="Second")

    with database.read() as session:
        assert len(sig_rows.all_sigs(session)) == 1
    setup.require_free(database, team_id="T2", channel_id="GLEAD")


def test_group_cannot_move_into_chairs_channel(database):
    sig = create_group(database, "CSIG", chairs_channel_id="GLEAD").sig
    with database.begin() as session:
        sig_rows.save(session, replace(sig, state=SigState.ARCHIVED))

    with pytest.raises(SetupNeededError, match="chairs' private channel for First"):
        setup.move(database, clock, founder=ADMIN, sig_id=sig.id, channel_id="GLEAD")

    with database.read() as session:
        assert sig_rows.get(session, sig.id).channel_id == "CSIG"


def test_imported_group_of_other_workspace_cannot_be_moved(database):
    with database.begin() as session:
        imported = sig_rows.add(session, Sig(name="Imported"))
        person = members.add_person(session, Person(team_id="T2", user_id="UTHEIRS"))
        membership = Membership(
            sig_id=imported.id, person_id=person.id, role=Role.MEMBER
        )
        members.set_membership(session, membership)

    with pytest.raises(NotFoundError):
        setup.move(
            database, clock, founder=ADMIN, sig_id=imported.id, channel_id="CSIG"
        )
