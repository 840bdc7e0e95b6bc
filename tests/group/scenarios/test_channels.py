"""Slack channel events, and the notifications to the chair and secretariat."""

from contextlib import suppress

import pytest
from slack_sdk import WebClient
from sqlmodel import select

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.group.models import SigState
from bot.slack.workspaces import Workspace
from handlers.group.setup import refresh_channels
from storage.common import outbox
from storage.group import sigs as sig_rows
from storage.tables import OutboxRow

from support.clocks import finish_starting
from support.slack.forms import messages_with
from support.slack.setup_forms import (
    add_admin,
    direct_messages_with,
    set_up,
    subscribe,
    texts,
)

pytestmark = pytest.mark.extended

CHANNEL = "CELSE"
NEW = "CNEW"
PRIVATE = "GPRIVATE"


@pytest.fixture
def settings(settings):
    """No configured channel: groups are only set up in Slack."""
    return settings.model_copy(update={"convenor_channel": None, "convenor_chairs": ()})


@pytest.fixture
def admin(slack, convenor):
    """An admin who has set up a group and chairs it."""
    subscribe(slack)
    workspace = slack.workspace
    workspace.add_channel(id=NEW, members=["UADMIN", "UMEMBER"], bot_is_member=False)
    workspace.add_channel(
        id=PRIVATE, members=["UADMIN"], private=True, bot_is_member=False
    )
    admin = add_admin(slack)
    set_up(slack, admin, CHANNEL)
    slack.wait_until(
        lambda: messages_with(admin, CHANNEL, "has been set up in this channel")
    )
    return admin


def test_bot_greets_new_channel_once(slack, convenor, admin):
    slack.admin.invite_bot(NEW)
    slack.wait_until(lambda: messages_with(admin, NEW, "I'm Convenor"))
    slack.redeliver_last()
    slack.admin.remove_bot(NEW)
    slack.admin.invite_bot(NEW).wait()
    slack.admin.invite_bot(PRIVATE)
    slack.wait_until(lambda: messages_with(admin, PRIVATE, "I'm Convenor"))

    assert count_messages(convenor, MessageKind.BOT_GREETING) == 2
    (greeting,) = texts(admin, NEW)
    assert "A workspace admin or owner can start a group" in greeting


def test_bot_does_not_greet_groups_own_channel(slack, convenor, admin):
    slack.admin.remove_bot(CHANNEL)
    slack.wait_until(
        lambda: direct_messages_with(admin, "I'm no longer in the channel")
    )

    slack.admin.invite_bot(CHANNEL)
    slack.wait_until(lambda: group_state(convenor) is SigState.ACTIVE)

    assert count_messages(convenor, MessageKind.BOT_GREETING) == 0


def test_user_joining_unused_channel_triggers_no_greeting(slack, convenor, admin):
    slack.person("UGUEST").join(NEW)

    assert count_messages(convenor, MessageKind.BOT_GREETING) == 0


def test_newcomer_gets_one_welcome_dm(slack, convenor, admin):
    newcomer = slack.person("UNEW")
    for name in ("UGUEST", "USTRANGER", "UNEW", "UADMIN"):
        slack.person(name).leave(CHANNEL)
    for name in ("UGUEST", "USTRANGER", "UADMIN", "UNEW"):
        slack.person(name).join(CHANNEL)
    slack.redeliver_last()

    slack.wait_until(newcomer.direct_messages)
    (greeting,) = newcomer.direct_messages()

    assert "Welcome to" in greeting.text
    newcomer.press(greeting, "Start")
    slack.wait_until(lambda: newcomer.view is not None)
    assert newcomer.view["callback_id"] == "members_welcome"
    assert count_messages(convenor, MessageKind.MEMBER_GREETING) == 1


def test_archived_channel_notifies_once_and_group_can_move(slack, convenor, admin):
    slack.admin.invite_bot(NEW)
    slack.wait_until(lambda: messages_with(admin, NEW, "I'm Convenor"))

    slack.admin.archive(CHANNEL)
    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))
    slack.redeliver_last()
    assert (
        "type `/sig setup` in another channel"
        in direct_messages_with(admin, "has been archived")[0]
    )

    admin.command("/sig", "setup", channel=NEW)
    slack.wait_until(lambda: messages_with(admin, NEW, "like to move a group here"))
    (offer,) = messages_with(admin, NEW, "like to move a group here")
    assert offer.ephemeral
    admin.press(offer, "Move here")

    slack.wait_until(lambda: messages_with(admin, NEW, "with all its data"))
    slack.wait_until(
        lambda: messages_with(admin, NEW, "Prevention SIG has been set up")
    )
    assert main_channel(convenor) == NEW
    assert count_messages(convenor, MessageKind.CHANNEL_ARCHIVED) == 1


def test_messages_are_held_until_channel_is_unarchived(slack, convenor, admin):
    slack.admin.archive(CHANNEL)
    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))
    enqueue_announcement(convenor)

    convenor.tick()
    assert convenor.problems() == []
    slack.admin.unarchive(CHANNEL)
    slack.wait_until(lambda: group_state(convenor) is SigState.ACTIVE)
    slack.wait_until(
        lambda: (
            len(messages_with(admin, CHANNEL, "has been set up in this channel")) == 2
        )
    )

    assert direct_messages_with(admin, "couldn't be delivered") == []


@pytest.mark.parametrize(
    "case",
    [
        ("delete", "has been deleted", MessageKind.CHANNEL_DELETED),
        ("remove_bot", "no longer in the channel", MessageKind.CHANNEL_LEFT),
        ("archive", "has been archived", MessageKind.CHANNEL_ARCHIVED),
    ],
)
def test_lost_channel_notifies_leaders_once(slack, convenor, admin, case):
    event, expected, kind = case
    getattr(slack.admin, event)(CHANNEL)

    slack.wait_until(lambda: direct_messages_with(admin, expected))
    slack.redeliver_last()
    assert count_messages(convenor, kind) == 1
    assert group_state(convenor) is SigState.ARCHIVED
    assert slack.person("UMEMBER").direct_messages() == []


def test_out_of_order_events_end_in_current_state(slack, convenor, admin):
    archived = slack.admin.archive(CHANNEL)
    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))
    slack.admin.unarchive(CHANNEL)
    slack.wait_until(lambda: group_state(convenor) is SigState.ACTIVE)

    slack.courier.redeliver(archived)
    slack.event("channel_archive", channel=CHANNEL).wait()

    assert count_messages(convenor, MessageKind.CHANNEL_ARCHIVED) == 1
    assert group_state(convenor) is SigState.ACTIVE


def test_group_follows_channel_id_change(slack, convenor, admin):
    slack.admin.change_id(CHANNEL, "CRENAMED")
    slack.wait_until(lambda: main_channel(convenor) == "CRENAMED")

    slack.admin.rename("CRENAMED", "another-name")
    admin.command("/sig", "setup", channel="CRENAMED")

    slack.wait_until(lambda: admin.view is not None)
    assert "Prevention SIG" in str(admin.view)  # the same group's settings


def test_shared_channel_notifies_once(slack, convenor, admin):
    slack.admin.share(CHANNEL, with_team="TOTHER")
    slack.wait_until(
        lambda: direct_messages_with(admin, "now shared with another workspace")
    )
    slack.redeliver_last()
    slack.admin.unshare(CHANNEL, with_team="TOTHER")
    slack.wait_until(lambda: not group(convenor).is_shared)

    assert count_messages(convenor, MessageKind.CHANNEL_SHARED) == 1


@pytest.mark.slow
def test_slow_lookup_does_not_overwrite_newer_state(slack, convenor, admin):
    class Slow(WebClient):
        def conversations_info(self, **kwargs):
            response = super().conversations_info(**kwargs)
            slack.admin.unshare(CHANNEL, with_team="TOTHER")
            with suppress(TimeoutError):  # the event may overtake this lookup
                slack.wait_until(lambda: not group(convenor).is_shared, 1)
            return response

    slack.admin.share(CHANNEL, with_team="TOTHER")
    slack.wait_until(
        lambda: direct_messages_with(admin, "now shared with another workspace")
    )

    client = Slow(slack.bot_token, slack.api_url)
    refresh_channels(Workspace(client, group(convenor).team_id), convenor.deps)

    assert count_messages(convenor, MessageKind.CHANNEL_SHARED) == 1
    slack.wait_until(lambda: not group(convenor).is_shared)


def test_setup_form_warns_of_already_shared_channel(slack, convenor, admin):
    slack.wait_until(lambda: admin.view is None)
    admin.command("/sig", "setup", channel="CSIG")
    slack.wait_until(lambda: admin.view is not None)
    admin.fill({"name": "Shared SIG"})

    assert "shared with another workspace" in str(admin.view)
    admin.submit()
    slack.wait_until(
        lambda: messages_with(admin, "CSIG", "has been set up in this channel")
    )
    assert count_messages(convenor, MessageKind.CHANNEL_SHARED) == 0


def test_event_state_is_used_when_lookup_fails(slack, convenor, admin):
    finish_starting(slack, convenor)
    slack.faults.refuse("internal_error", method="conversations.info")

    slack.admin.archive(CHANNEL)

    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))


@pytest.mark.slow
def test_startup_catches_up_on_missed_channel_events(slack, convenor, admin, start):
    convenor.close()
    slack.workspace.channels[CHANNEL].archived = True

    restarted = start()

    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))
    assert group_state(restarted) is SigState.ARCHIVED


def test_setup_command_reactivates_group_after_missed_event(slack, convenor, admin):
    slack.admin.remove_bot(CHANNEL)
    slack.wait_until(lambda: direct_messages_with(admin, "no longer in the channel"))
    slack.installation.events = set()
    slack.admin.invite_bot(CHANNEL)

    admin.command("/sig", "setup", channel=CHANNEL)

    slack.wait_until(lambda: group_state(convenor) is SigState.ACTIVE)


def test_demoted_user_cannot_move_group(slack, convenor, admin):
    slack.admin.invite_bot(NEW)
    slack.admin.archive(CHANNEL)
    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))
    admin.command("/sig", "setup", channel=NEW)
    slack.wait_until(lambda: messages_with(admin, NEW, "like to move a group here"))
    slack.workspace.users["UADMIN"].is_admin = False
    demote(convenor)

    admin.press(messages_with(admin, NEW, "like to move a group here")[0], "Move here")

    slack.wait_until(lambda: messages_with(admin, NEW, "can move it"))
    assert main_channel(convenor) == CHANNEL


@pytest.mark.slow
def test_configured_group_stays_moved_after_restart(slack, admin, settings, start):
    configured = settings.model_copy(update={"convenor_channel": CHANNEL})
    start(configured).close()
    slack.admin.invite_bot(NEW)
    bot = start(configured)
    slack.admin.archive(CHANNEL)
    slack.wait_until(lambda: direct_messages_with(admin, "has been archived"))
    admin.command("/sig", "setup", channel=NEW)
    slack.wait_until(lambda: messages_with(admin, NEW, "like to move a group here"))
    admin.press(messages_with(admin, NEW, "like to move a group here")[0], "Move here")
    slack.wait_until(lambda: main_channel(bot) == NEW)
    slack.workspace.channels[CHANNEL].archived = False
    bot.close()

    restarted = start(configured)
    restarted.set_up()

    assert main_channel(restarted) == NEW
    assert len(groups(restarted)) == 1


def groups(convenor):
    with convenor.deps.db.read() as session:
        return sig_rows.all_sigs(session)


def group(convenor):
    (sig,) = groups(convenor)
    return sig


def main_channel(convenor):
    return group(convenor).channel_id


def group_state(convenor):
    return group(convenor).state


def demote(convenor):
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql("UPDATE membership SET role = 'member'")


def enqueue_announcement(convenor):
    """Enqueue another message for the channel."""
    sig = group(convenor)
    now = convenor.deps.clock()
    message = OutboxMessage(
        key="again",
        kind=MessageKind.GROUP_SET_UP,
        sig_id=sig.id,
        object_id=sig.id,
        recipient=CHANNEL,
        due_at=now,
    )
    with convenor.deps.db.begin() as session:
        outbox.enqueue(session, message)


def count_messages(convenor, kind):
    """Wait for pending work, then count all outbox messages of a kind."""
    assert convenor.close()
    with convenor.deps.db.read() as session:
        query = select(OutboxRow).where(OutboxRow.kind == kind)
        return len(session.exec(query).all())
