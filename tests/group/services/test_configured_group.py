"""Creating a group from the server configuration, once even under concurrency."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.services.group import setup
from storage.common.database import open_database
from storage.group import members, themes
from storage.group import sigs as sig_rows

from support.groups import remove_membership

pytestmark = pytest.mark.extended

SETTINGS = {"team_id": "T1", "name": "Group", "zone": "Europe/Tallinn"}


def set_up(database, channel="CSIG", chairs=("UCHAIR",)):
    return setup.set_up(database, channel_id=channel, chairs=chairs, **SETTINGS)


def groups_and_chairs(database):
    with database.read() as session:
        sigs = sig_rows.all_sigs(session)
        chairs = [
            person.user_id
            for sig in sigs
            for person in members.members_with(session, sig.id, (Role.CHAIR,))
        ]
    return [(sig.name, sig.channel_id) for sig in sigs], chairs


def test_repeated_set_up_only_adds_new_chairs(database):
    first = set_up(database)
    repeated = set_up(database, chairs=("UCHAIR", "USECOND"))

    assert repeated == first
    assert groups_and_chairs(database) == ([("Group", "CSIG")], ["UCHAIR", "USECOND"])
    with database.read() as session:
        assert len(themes.themes(session, first.id)) == 14


def test_chair_who_stepped_down_is_not_reinstated(database):
    sig = set_up(database, chairs=("UCHAIR", "USECOND"))
    with database.begin() as session:
        first = members.find_person(session, "T1", "UCHAIR")
        membership = members.membership(session, sig.id, first.id)
        members.set_membership(session, replace(membership, role=Role.MEMBER))

    set_up(database, chairs=("UCHAIR", "USECOND"))

    assert groups_and_chairs(database)[1] == ["USECOND"]


def test_group_without_chair_gets_configured_chairs(database):
    sig = set_up(database)
    with database.begin() as session:
        chair = members.find_person(session, "T1", "UCHAIR")
        remove_membership(session, sig.id, chair.id)

    set_up(database)

    assert groups_and_chairs(database)[1] == ["UCHAIR"]


def test_concurrent_starts_create_one_group(database, database_url):
    others = [open_database(database_url) for _ in range(4)]
    with ThreadPoolExecutor(4) as pool:
        ids = set(pool.map(lambda db: set_up(db).id, others))
    for db in others:
        db.close()

    assert len(ids) == 1
    assert groups_and_chairs(database) == ([("Group", "CSIG")], ["UCHAIR"])


def test_imported_group_gets_configured_channel(database):
    with database.begin() as session:
        imported = sig_rows.add(session, Sig(name="Imported"))

    assert set_up(database).id == imported.id
    assert groups_and_chairs(database)[0] == [("Imported", "CSIG")]


def test_only_group_follows_configured_channel_and_logs_it(database, caplog):
    first = set_up(database)

    assert set_up(database, channel="CNEW").id == first.id
    assert groups_and_chairs(database)[0] == [("Group", "CNEW")]
    assert "moves from channel CSIG to CNEW" in caplog.text


def test_group_moved_in_slack_stays_there(database):
    first = set_up(database)
    with database.begin() as session:
        sig_rows.bind(session, first.id, team_id="T1", channel_id="CMOVED")

    assert set_up(database).id == first.id
    assert groups_and_chairs(database)[0] == [("Group", "CMOVED")]


def test_group_set_up_in_slack_is_not_moved(database):
    with database.begin() as session:
        sig = Sig(name="Set up in Slack", team_id="T1", channel_id="CHERE")
        sig_rows.add(session, sig)

    set_up(database)

    assert groups_and_chairs(database)[0] == [
        ("Set up in Slack", "CHERE"),
        ("Group", "CSIG"),
    ]


def test_initially_shared_channel_is_recorded(database):
    sig = setup.set_up(
        database, channel_id="CSIG", chairs=("UCHAIR",), is_shared=True, **SETTINGS
    )

    assert sig.is_shared


def test_id_is_required_with_several_groups(database):
    with pytest.raises(NotFoundError, match="There is no group yet"):
        setup.get_or_only(database)
    with database.begin() as session:
        one, two = (sig_rows.add(session, Sig(name=name)) for name in ("One", "Two"))

    with pytest.raises(NotFoundError, match=r"1 \(One\), 2 \(Two\)"):
        setup.get_or_only(database)
    assert setup.get_or_only(database, two.id) == two
    assert one != two
