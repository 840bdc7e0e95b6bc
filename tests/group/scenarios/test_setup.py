"""`/sig setup` through Slack, on both databases."""

import pytest

from bot.services.group.members import SlackAccount
from bot.services.group.setup.commands import make_chair
from storage.group import sigs as sig_rows

from support.scenarios_forms import seen
from support.setup_forms import (
    GROUP,
    an_admin,
    change,
    fill,
    open_setup,
    set_up,
    subscribe,
    texts,
)

CHANNEL, ELSE = "CSIG", "CELSE"


@pytest.fixture
def settings(settings):
    """No channel in the settings: groups are set up in Slack alone."""
    return settings.model_copy(update={"convenor_channel": None, "convenor_chairs": ()})


@pytest.fixture
def admin(slack, convenor):
    subscribe(slack)
    return an_admin(slack)


def open_part(slack, admin, part):
    """Set a group up, and open a part of its settings."""
    set_up(slack, admin, ELSE)
    the_settings(slack, admin, ELSE)
    change(slack, admin, part)


def test_an_admin_sets_a_group_up_with_its_name_alone(slack, admin):
    member = slack.person("UMEMBER")
    open_setup(slack, admin, ELSE)

    assert fill(admin, {"name": "Prevention SIG"}).errors == {}

    slack.wait_until(lambda: seen(admin, ELSE, "you're its chair"))
    slack.wait_until(
        lambda: seen(member, ELSE, "Prevention SIG has been set up in this channel")
    )
    assert seen(admin, ELSE, "you're its chair")[0].ephemeral
    assert admin.view is None
    assert slack.complaints == []


def test_the_group_works_at_once_and_its_chair_sees_the_settings(slack, admin):
    set_up(slack, admin, ELSE)
    slack.wait_until(lambda: seen(admin, ELSE, "you're its chair"))

    settings = the_settings(slack, admin, ELSE)

    assert "Share what keeps people well." in settings
    assert "Europe/Tallinn" in settings  # what Slack knows of the admin
    assert "20:00 to 07:00" in settings


def test_an_unusual_number_of_clusters_is_a_remark_and_no_obstacle(slack, admin):
    open_part(slack, admin, 2)

    assert fill(admin, {"min_clusters": "3", "max_clusters": "40"}).errors == {}

    assert "Most groups have 5 to 10 clusters" in str(admin.view["blocks"])


@pytest.mark.parametrize(
    "forgery",
    [
        (
            3,
            "zone",
            {"selected_option": {"value": "Europe/Atlantis"}},
            "Europe/Atlantis",
        ),
        (
            3,
            "holiday_countries",
            {"selected_options": [{"value": "EL"}]},
            "code GR for Greece",
        ),
        (
            3,
            "holiday_countries",
            {"selected_options": [{"value": "QQ"}]},
            "don't recognise the country QQ",
        ),
        (3, "quiet_from", {"selected_time": "99:99"}, "a time, for example 20:00"),
        (2, "language", {"selected_option": {"value": "klingon"}}, "this language"),
        (2, "licence", {"selected_option": {"value": "mine"}}, "select one of"),
        (2, "max_clusters", {"value": "2"}, "lower than the minimum"),
        (1, "name", {"value": "\u202e"}, "enter a name for the group"),
    ],
)
def test_a_forged_answer_is_explained_and_changes_nothing(slack, admin, forgery):
    step, field, forged, said = forgery
    open_part(slack, admin, step)
    forge(slack, admin, field, forged)

    outcome = admin.submit()

    assert said in outcome.errors[field]
    assert admin.view["callback_id"] == f"sig_settings_{step}"


def test_zones_are_searched_as_one_types(slack, admin):
    open_part(slack, admin, 3)

    found = [o["value"] for o in admin.options(("zone", "sig_zone"), "lis")]

    assert found[0] == "Europe/Lisbon"
    assert admin.options(("zone", "sig_zone"), "atlantis") == []


def test_the_same_form_delivered_twice_is_one_group(slack, admin):
    open_setup(slack, admin, ELSE)
    admin.fill(GROUP)

    slack.faults.duplicate_next()
    assert admin.submit().errors == {}

    slack.wait_until(lambda: len(seen(admin, ELSE, "you're its chair")) == 2)
    slack.wait_until(lambda: seen(admin, ELSE, "has been set up in this channel"))
    slack.redeliver_last()
    slack.wait_until(lambda: len(seen(admin, ELSE, "you're its chair")) == 3)
    assert len(seen(admin, ELSE, "has been set up in this channel")) == 1


def test_of_two_admins_the_second_is_told_and_loses_nothing(slack, admin):
    second = an_admin(slack, "USECOND", is_admin=False, is_owner=True)
    for each, name in ((admin, "First SIG"), (second, "Second SIG")):
        open_setup(slack, each, ELSE)
        each.fill(GROUP | {"name": name})

    assert admin.submit().errors == {}
    assert second.submit().errors == {}

    shown = str(second.view)
    assert "Someone has just set up a group in this channel" in shown
    assert "First SIG" in shown
    assert "Second SIG" in shown  # what was typed, to copy
    assert "UADMIN" not in shown
    assert "Change" not in shown  # only those who lead change the settings
    slack.wait_until(
        lambda: seen(admin, ELSE, "First SIG has been set up in this channel")
    )


def test_whoever_is_no_admin_is_told_whom_to_ask(slack, admin):
    member = slack.person("UMEMBER")

    member.command("/sig", "setup", channel=ELSE)
    slack.wait_until(lambda: seen(member, ELSE, "Only a workspace admin or owner"))

    assert member.view is None
    assert "Ask one of them to type /sig setup" in texts(member, ELSE)[0]
    assert seen(member, ELSE, "Only a workspace admin")[0].ephemeral


@pytest.mark.parametrize(
    "fields",
    [
        pytest.param({"is_restricted": True, "is_admin": False}, id="guest"),
        pytest.param({"is_restricted": True, "is_admin": True}, id="odd guest"),
        pytest.param({"is_admin": False}, id="member"),
    ],
)
def test_guests_and_members_set_nothing_up(slack, admin, fields):
    somebody = an_admin(slack, "USOMEBODY", **fields)

    somebody.command("/sig", "setup", channel=ELSE)
    slack.wait_until(lambda: seen(somebody, ELSE, "Only a workspace admin or owner"))

    assert somebody.view is None


def test_an_admin_of_another_workspace_is_none_here(slack, admin):
    stranger = an_admin(slack, "UVISITOR", team_id="TOTHER")
    # Slack offers them no commands; a payload may come all the same.
    slack.workspace.users["UVISITOR"].team_id = slack.team_id
    opened = stranger.command("/sig", "setup", channel=ELSE)
    slack.wait_until(lambda: stranger.view is not None)
    slack.workspace.users["UVISITOR"].team_id = "TOTHER"
    stranger.fill(GROUP)

    outcome = stranger.submit()

    assert opened.ok
    assert "Only a workspace admin or owner" in " ".join(outcome.errors.values())


def test_who_is_no_admin_any_more_founds_nothing(slack, admin):
    open_setup(slack, admin, ELSE)
    admin.fill(GROUP)
    slack.workspace.users["UADMIN"].is_admin = False

    outcome = admin.submit()

    assert "Only a workspace admin or owner" in " ".join(outcome.errors.values())
    assert typed(admin, "name") == GROUP["name"]


def test_while_slack_does_not_answer_nothing_typed_is_lost(slack, admin):
    open_setup(slack, admin, ELSE)
    admin.fill(GROUP)
    slack.faults.refuse("internal_error", method="users.info")

    outcome = admin.submit()

    assert "couldn't check your account" in " ".join(outcome.errors.values())
    assert admin.submit().errors == {}
    slack.wait_until(lambda: seen(admin, ELSE, "you're its chair"))


def test_in_a_direct_message_it_says_where_to_type_it(slack, admin):
    admin.command("/sig", "setup")
    direct = slack.workspace.direct_channel("UADMIN").id

    slack.wait_until(lambda: seen(admin, direct, "run this in the channel"))


@pytest.mark.parametrize("is_in_it", [False, True])
def test_in_a_group_message_it_says_where_to_type_it(slack, admin, is_in_it):
    talk = slack.workspace.group_channel(["UADMIN", "UMEMBER"])
    if not is_in_it:
        talk.members.remove(slack.bot_user_id)

    admin.command("/sig", "setup", channel=talk.id)

    slack.wait_until(lambda: slack.said("run this in the channel"))
    assert admin.view is None


@pytest.mark.parametrize("private", [False, True])
def test_where_the_bot_is_not_it_asks_to_be_invited(slack, admin, private):
    slack.workspace.add_channel(
        id="CNEW", members=["UADMIN"], private=private, bot_is_member=False
    )

    admin.command("/sig", "setup", channel="CNEW")
    slack.wait_until(lambda: "/invite @Convenor" in str(slack.said("I'm not in this")))

    assert admin.view is None


def test_a_chairs_channel_must_be_private_and_with_the_bot_in_it(slack, admin):
    space = slack.workspace
    space.add_channel(id="GOUT", members=["UADMIN"], private=True, bot_is_member=False)
    shared = space.add_channel(id="GSHARED", members=["UADMIN"], private=True)
    shared.is_ext_shared = True
    open_part(slack, admin, 4)

    said = {}
    for channel in ("GOUT", CHANNEL, "GSHARED", ELSE):
        admin.fill({"chairs_channel_id": channel})
        said[channel] = admin.submit().errors.get("chairs_channel_id", "")

    assert "/invite @Convenor" in said["GOUT"]
    assert "select a private one" in said[CHANNEL]
    assert "select a private one" in said["GSHARED"]
    assert "select a private one" in said[ELSE]
    slack.admin.invite_bot("GOUT")
    admin.fill({"chairs_channel_id": "GOUT"})
    assert admin.submit().errors == {}


def test_a_name_of_another_group_is_refused(slack, admin):
    set_up(slack, admin, ELSE)
    open_setup(slack, admin, CHANNEL)

    outcome = fill(admin, {"name": "prévention sig"})

    assert "called Prevention SIG" in outcome.errors["name"]


def test_two_groups_live_in_one_workspace_each_in_its_channel(slack, admin):
    second = an_admin(slack, "USECOND")
    set_up(slack, admin, ELSE)
    set_up(slack, second, CHANNEL, name="Other SIG")
    slack.wait_until(
        lambda: seen(admin, ELSE, "Prevention SIG has been set up in this channel")
    )
    slack.wait_until(
        lambda: seen(admin, CHANNEL, "Other SIG has been set up in this channel")
    )

    admin.command("/sig", "setup", channel=CHANNEL)
    second_shown = the_settings(slack, second, CHANNEL)

    assert "Prevention SIG" not in second_shown
    assert "Other SIG" in second_shown
    assert len(seen(admin, ELSE, "has been set up in this channel")) == 1
    assert len(seen(admin, CHANNEL, "has been set up in this channel")) == 1


def test_of_two_who_change_the_settings_both_keep_what_they_typed(
    slack, convenor, admin
):
    second = an_admin(slack, "USECOND")
    set_up(slack, admin, ELSE)
    also_chair(convenor, second, ELSE)
    for each in (admin, second):
        the_settings(slack, each, ELSE)
        change(slack, each, 3)
    second.fill({"quiet_from": "21:00"})
    admin.fill({"zone": "Europe/Paris"})

    assert second.submit().errors == {}
    assert "Saved." in str(second.view)
    assert admin.submit().errors == {}
    assert "Someone else changed these settings" in str(admin.view)
    assert "21:00 to 07:00" in str(admin.view)
    zone = admin.view["state"]["values"]["zone"]["sig_zone"]["selected_option"]
    assert zone["value"] == "Europe/Paris"

    assert admin.submit().errors == {}
    assert "Saved." in str(admin.view)
    assert "Europe/Paris" in str(admin.view)


def test_a_member_does_not_see_the_settings(slack, admin):
    set_up(slack, admin, ELSE)
    member = slack.person("UMEMBER")
    open_setup(slack, member, ELSE)
    come_in(slack, member)

    slack.wait_until(lambda: seen(member, ELSE, "the chair or secretariat"))
    assert member.view is None


def the_settings(slack, person, channel):
    """Open the settings, coming in first where that is asked; return what is shown."""
    open_setup(slack, person, channel)
    come_in(slack, person)
    slack.wait_until(lambda: person.view and person.view["title"]["text"] == "Settings")
    return str(person.view)


def come_in(slack, person):
    """Send the welcome that people see before their first answer."""
    if person.view["callback_id"].startswith("members"):
        person.fill({"cluster": "I don't represent a cluster"})
        assert person.submit().errors == {}


def also_chair(convenor, person, channel):
    database, team_id = convenor.deps.db, convenor.deps.workspaces.team_id
    with database.begin() as session:
        sig = sig_rows.by_channel(session, team_id, channel)
        make_chair(session, sig, SlackAccount(team_id=team_id, user_id=person.id))


def typed(person, field):
    return person.view["state"]["values"][field]["value"]["value"]


def forge(slack, person, field, state):
    """Put into a form what Slack's own client would not let anybody enter."""
    view = slack.workspace.stack(person.id)[-1]
    (action,) = view.values[field]
    view.values[field][action] |= state
