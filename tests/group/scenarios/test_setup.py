"""`/sig setup` through Slack, on both databases."""

import pytest

from bot.services.group.members import SlackAccount
from bot.services.group.setup.commands import make_chair
from storage.group import sigs as sig_rows

from support.slack.forms import messages_with
from support.slack.setup_forms import (
    GROUP,
    add_admin,
    fill,
    open_settings_section,
    open_setup,
    set_up,
    subscribe,
    texts,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
OTHER_CHANNEL = "CELSE"


@pytest.fixture
def settings(settings):
    """No configured channel: groups are only set up in Slack."""
    return settings.model_copy(update={"convenor_channel": None, "convenor_chairs": ()})


@pytest.fixture
def admin(slack, convenor):
    subscribe(slack)
    return add_admin(slack)


def open_section(slack, admin, part):
    """Set up a group and open one section of its settings."""
    set_up(slack, admin, OTHER_CHANNEL)
    open_settings(slack, admin, OTHER_CHANNEL)
    open_settings_section(slack, admin, part)


@pytest.mark.essential
def test_admin_sets_up_group_with_only_a_name(slack, admin):
    member = slack.person("UMEMBER")
    open_setup(slack, admin, OTHER_CHANNEL)

    assert fill(admin, {"name": "Prevention SIG"}).errors == {}

    slack.wait_until(lambda: messages_with(admin, OTHER_CHANNEL, "you're its chair"))
    slack.wait_until(
        lambda: messages_with(
            member, OTHER_CHANNEL, "Prevention SIG has been set up in this channel"
        )
    )
    assert messages_with(admin, OTHER_CHANNEL, "you're its chair")[0].ephemeral
    assert admin.view is None
    assert slack.complaints == []


def test_chair_sees_settings_after_setup(slack, admin):
    set_up(slack, admin, OTHER_CHANNEL)
    slack.wait_until(lambda: messages_with(admin, OTHER_CHANNEL, "you're its chair"))

    settings = open_settings(slack, admin, OTHER_CHANNEL)

    assert "Share what keeps people well." in settings
    assert "Europe/Tallinn" in settings  # from the admin's Slack profile
    assert "20:00 to 07:00" in settings


def test_unusual_size_is_saved_with_note(slack, admin):
    open_section(slack, admin, 2)

    assert fill(admin, {"min_clusters": "3", "max_clusters": "40"}).errors == {}

    assert "Most groups have 5 to 10 clusters" in str(admin.view["blocks"])


def test_forged_value_gives_field_error(slack, admin):
    open_section(slack, admin, 3)
    forge(slack, admin, "zone", {"selected_option": {"value": "Europe/Atlantis"}})

    outcome = admin.submit()

    assert "Europe/Atlantis" in outcome.errors["zone"]
    assert admin.view["callback_id"] == "sig_settings_3"


@pytest.mark.slow
def test_zone_search(slack, admin):
    open_section(slack, admin, 3)

    zones = [o["value"] for o in admin.options(("zone", "sig_zone"), "lis")]

    assert zones[0] == "Europe/Lisbon"
    assert admin.options(("zone", "sig_zone"), "atlantis") == []


def test_duplicate_submission_creates_one_group(slack, admin):
    open_setup(slack, admin, OTHER_CHANNEL)
    admin.fill(GROUP)

    slack.faults.duplicate_next()
    assert admin.submit().errors == {}

    slack.wait_until(
        lambda: len(messages_with(admin, OTHER_CHANNEL, "you're its chair")) == 2
    )
    slack.wait_until(
        lambda: messages_with(admin, OTHER_CHANNEL, "has been set up in this channel")
    )
    slack.redeliver_last()
    slack.wait_until(
        lambda: len(messages_with(admin, OTHER_CHANNEL, "you're its chair")) == 3
    )
    assert (
        len(messages_with(admin, OTHER_CHANNEL, "has been set up in this channel")) == 1
    )


def test_second_admin_is_told_and_keeps_input(slack, admin):
    second = add_admin(slack, "USECOND", is_admin=False, is_owner=True)
    for person, name in ((admin, "First SIG"), (second, "Second SIG")):
        open_setup(slack, person, OTHER_CHANNEL)
        person.fill(GROUP | {"name": name})

    assert admin.submit().errors == {}
    assert second.submit().errors == {}

    view = str(second.view)
    assert "Someone has just set up a group in this channel" in view
    assert "First SIG" in view
    assert "Second SIG" in view  # their input, to copy
    assert "UADMIN" not in view
    assert "Change" not in view  # only leaders can change the settings
    slack.wait_until(
        lambda: messages_with(
            admin, OTHER_CHANNEL, "First SIG has been set up in this channel"
        )
    )


def test_non_admin_is_told_whom_to_ask(slack, admin):
    member = slack.person("UMEMBER")

    member.command("/sig", "setup", channel=OTHER_CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, OTHER_CHANNEL, "Only a workspace admin or owner")
    )

    assert member.view is None
    assert "Ask one of them to type /sig setup" in texts(member, OTHER_CHANNEL)[0]
    assert messages_with(member, OTHER_CHANNEL, "Only a workspace admin")[0].ephemeral


@pytest.mark.parametrize(
    "fields",
    [
        pytest.param({"is_restricted": True, "is_admin": False}, id="guest"),
        pytest.param({"is_restricted": True, "is_admin": True}, id="odd guest"),
        pytest.param({"is_admin": False}, id="member"),
    ],
)
def test_guests_and_members_cannot_set_up(slack, admin, fields):
    person = add_admin(slack, "USOMEBODY", **fields)

    person.command("/sig", "setup", channel=OTHER_CHANNEL)
    slack.wait_until(
        lambda: messages_with(person, OTHER_CHANNEL, "Only a workspace admin or owner")
    )

    assert person.view is None


def test_admin_of_other_workspace_cannot_set_up(slack, admin):
    stranger = add_admin(slack, "UVISITOR", team_id="TOTHER")
    # Slack offers them no commands, but a payload can still arrive.
    slack.workspace.users["UVISITOR"].team_id = slack.team_id
    command = stranger.command("/sig", "setup", channel=OTHER_CHANNEL)
    slack.wait_until(lambda: stranger.view is not None)
    slack.workspace.users["UVISITOR"].team_id = "TOTHER"
    stranger.fill(GROUP)

    outcome = stranger.submit()

    assert command.ok
    assert "Only a workspace admin or owner" in " ".join(outcome.errors.values())


def test_admin_rights_are_rechecked_on_submit(slack, admin):
    open_setup(slack, admin, OTHER_CHANNEL)
    admin.fill(GROUP)
    slack.workspace.users["UADMIN"].is_admin = False

    outcome = admin.submit()

    assert "Only a workspace admin or owner" in " ".join(outcome.errors.values())
    assert input_value(admin, "name") == GROUP["name"]


def test_slack_error_keeps_input(slack, admin):
    open_setup(slack, admin, OTHER_CHANNEL)
    admin.fill(GROUP)
    slack.faults.refuse("internal_error", method="users.info")

    outcome = admin.submit()

    assert "couldn't check your account" in " ".join(outcome.errors.values())
    assert admin.submit().errors == {}
    slack.wait_until(lambda: messages_with(admin, OTHER_CHANNEL, "you're its chair"))


def test_setup_in_dm_points_to_channel(slack, admin):
    admin.command("/sig", "setup")
    direct = slack.workspace.direct_channel("UADMIN").id

    slack.wait_until(lambda: messages_with(admin, direct, "run this in the channel"))


@pytest.mark.parametrize("has_bot", [False, True])
def test_setup_in_group_dm_points_to_channel(slack, admin, has_bot):
    group_dm = slack.workspace.group_channel(["UADMIN", "UMEMBER"])
    if not has_bot:
        group_dm.members.remove(slack.bot_user_id)

    admin.command("/sig", "setup", channel=group_dm.id)

    slack.wait_until(lambda: slack.said("run this in the channel"))
    assert admin.view is None


@pytest.mark.parametrize("private", [False, True])
def test_setup_asks_to_invite_bot_to_channel(slack, admin, private):
    slack.workspace.add_channel(
        id="CNEW", members=["UADMIN"], private=private, bot_is_member=False
    )

    admin.command("/sig", "setup", channel="CNEW")
    slack.wait_until(lambda: "/invite @Convenor" in str(slack.said("I'm not in this")))

    assert admin.view is None


@pytest.mark.essential
def test_chairs_channel_must_be_private_and_include_bot(slack, admin):
    workspace = slack.workspace
    workspace.add_channel(
        id="GOUT", members=["UADMIN"], private=True, bot_is_member=False
    )
    shared = workspace.add_channel(id="GSHARED", members=["UADMIN"], private=True)
    shared.is_ext_shared = True
    open_section(slack, admin, 4)

    errors = {}
    for channel in ("GOUT", CHANNEL, "GSHARED", OTHER_CHANNEL):
        admin.fill({"chairs_channel_id": channel})
        errors[channel] = admin.submit().errors.get("chairs_channel_id", "")

    assert "/invite @Convenor" in errors["GOUT"]
    assert "select a private one" in errors[CHANNEL]
    assert "select a private one" in errors["GSHARED"]
    assert "select a private one" in errors[OTHER_CHANNEL]
    slack.admin.invite_bot("GOUT")
    admin.fill({"chairs_channel_id": "GOUT"})
    assert admin.submit().errors == {}


def test_duplicate_group_name_is_rejected(slack, admin):
    set_up(slack, admin, OTHER_CHANNEL)
    open_setup(slack, admin, CHANNEL)

    outcome = fill(admin, {"name": "prévention sig"})

    assert "called Prevention SIG" in outcome.errors["name"]


@pytest.mark.slow
def test_two_groups_share_workspace(slack, admin):
    second = add_admin(slack, "USECOND")
    set_up(slack, admin, OTHER_CHANNEL)
    set_up(slack, second, CHANNEL, name="Other SIG")
    slack.wait_until(
        lambda: messages_with(
            admin, OTHER_CHANNEL, "Prevention SIG has been set up in this channel"
        )
    )
    slack.wait_until(
        lambda: messages_with(
            admin, CHANNEL, "Other SIG has been set up in this channel"
        )
    )

    admin.command("/sig", "setup", channel=CHANNEL)
    second_view = open_settings(slack, second, CHANNEL)

    assert "Prevention SIG" not in second_view
    assert "Other SIG" in second_view
    assert (
        len(messages_with(admin, OTHER_CHANNEL, "has been set up in this channel")) == 1
    )
    assert len(messages_with(admin, CHANNEL, "has been set up in this channel")) == 1


def test_settings_conflict_keeps_input(slack, convenor, admin):
    second = add_admin(slack, "USECOND")
    set_up(slack, admin, OTHER_CHANNEL)
    add_chair(convenor, second, OTHER_CHANNEL)
    for person in (admin, second):
        open_settings(slack, person, OTHER_CHANNEL)
        open_settings_section(slack, person, 3)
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


def test_member_cannot_see_settings(slack, admin):
    set_up(slack, admin, OTHER_CHANNEL)
    member = slack.person("UMEMBER")
    open_setup(slack, member, OTHER_CHANNEL)
    submit_welcome(slack, member)

    slack.wait_until(
        lambda: messages_with(member, OTHER_CHANNEL, "the chair or secretariat")
    )
    assert member.view is None


def open_settings(slack, person, channel):
    """Open the settings, joining first if asked, and return the view as text."""
    open_setup(slack, person, channel)
    submit_welcome(slack, person)
    slack.wait_until(lambda: person.view and person.view["title"]["text"] == "Settings")
    return str(person.view)


def submit_welcome(slack, person):
    """Submit the welcome modal if it is open."""
    if person.view["callback_id"].startswith("members"):
        person.fill({"cluster": "I don't represent a cluster"})
        assert person.submit().errors == {}


def add_chair(convenor, person, channel):
    database = convenor.deps.db
    team_id = convenor.deps.workspaces.team_id
    with database.begin() as session:
        sig = sig_rows.by_channel(session, team_id, channel)
        make_chair(session, sig, SlackAccount(team_id=team_id, user_id=person.id))


def input_value(person, field):
    return person.view["state"]["values"][field]["value"]["value"]


def forge(slack, person, field, state):
    """Set a form value that Slack's own client would not allow."""
    view = slack.workspace.stack(person.id)[-1]
    (action,) = view.values[field]
    view.values[field][action] |= state


def test_admin_without_group_is_offered_setup_in_channel(slack, admin):
    member = slack.person("UMEMBER")
    mention = f"@{slack.workspace.bot.name} hello"
    for person in (admin, member):
        person.say(OTHER_CHANNEL, mention)
    (offer,), (explanation,) = (
        slack.wait_until(lambda p=person: messages_with(p, OTHER_CHANNEL, "not in a"))
        for person in (admin, member)
    )

    admin.press(offer, "Set up a group")

    slack.wait_until(lambda: admin.view is not None)
    assert admin.view["callback_id"] == "sig_setup_1"
    assert "sig_setup_new" not in str(explanation.blocks)


@pytest.mark.parametrize(("command", "text"), [("/practice", ""), ("/action", "list")])
def test_command_without_group_offers_setup_to_admin(slack, admin, command, text):
    member = slack.person("UMEMBER")
    for person in (admin, member):
        person.command(command, text, channel=OTHER_CHANNEL)
    (offer,), (explanation,) = (
        slack.wait_until(lambda p=person: messages_with(p, OTHER_CHANNEL, "no group"))
        for person in (admin, member)
    )

    admin.press(offer, "Set up a group")

    slack.wait_until(lambda: admin.view is not None)
    assert admin.view["callback_id"] == "sig_setup_1"
    assert "ask a workspace admin" not in offer.text
    assert "ask a workspace admin" in explanation.text
    assert "sig_setup_new" not in str(explanation.blocks)
