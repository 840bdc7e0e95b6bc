"""Home tabs are refreshed in the bot's workspace, whatever the account's origin."""

from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, Sig
from bot.services.group.members import Origin
from bot.services.overview import home
from bot.slack.home_tabs import HomeRefresher
from bot.slack.workspaces import SingleWorkspace
from storage.group import members, sigs
from storage.overview import home as tabs

from playground.helpers import client_of
from support.groups import TEAM


def test_external_account_keeps_its_group_on_refresh(slack, sqlite_database, clock):
    with sqlite_database.begin() as session:
        sig = sigs.add(session, Sig(name="Group", team_id=TEAM, channel_id="CSIG"))
        person = members.add_person(
            session, Person(team_id="TOTHER", user_id="UMEMBER")
        )
        members.set_membership(
            session, Membership(sig_id=sig.id, person_id=person.id, role=Role.EXTERNAL)
        )
    origin = Origin(team_id=TEAM, user_id="UMEMBER", user_team_id="TOTHER")
    home.record_opened(sqlite_database, clock, origin=origin)

    HomeRefresher(
        db=sqlite_database,
        clock=clock,
        workspaces=SingleWorkspace(client_of(slack), TEAM),
    ).refresh()

    with sqlite_database.read() as session:
        assert tabs.find(session, person.id).sig_id == sig.id
