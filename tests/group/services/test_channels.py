"""Changes to a group's channel are applied or reported once, in any order."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.group.models import (
    ChannelState,
    ChannelStatus,
    Membership,
    Person,
    Sig,
    SigState,
)
from bot.services.group import setup
from storage.common import outbox
from storage.group import members
from storage.group import sigs as sig_rows

TEAM = "T1"
NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
LEASE = timedelta(seconds=60)
MESSAGE_BY_STATUS = {
    ChannelStatus.ARCHIVED: MessageKind.CHANNEL_ARCHIVED,
    ChannelStatus.DELETED: MessageKind.CHANNEL_DELETED,
    ChannelStatus.LEFT: MessageKind.CHANNEL_LEFT,
}


def clock():
    return NOW


@pytest.fixture
def sig(database):
    """A group with a chair, a secretariat and a member."""
    with database.begin() as session:
        new = Sig(
            name="Group", team_id=TEAM, channel_id="CSIG", chairs_channel_id="GCHAIRS"
        )
        added = sig_rows.add(session, new)
        for role in (Role.CHAIR, Role.SECRETARIAT, Role.MEMBER):
            user_id = f"U{role.upper()}"
            person = members.add_person(session, Person(team_id=TEAM, user_id=user_id))
            membership = Membership(sig_id=added.id, person_id=person.id, role=role)
            members.set_membership(session, membership)
    return added


def record_state(database, status=None, *, shared=None, channel="CSIG", team=TEAM):
    setup.record_state(
        database,
        clock,
        team_id=team,
        channel_id=channel,
        state=ChannelState(status=status, is_shared=shared),
    )


def reload_sig(database, sig):
    with database.read() as session:
        return sig_rows.get(session, sig.id)


def claim_due(database):
    """Claim and return the due messages, oldest first, as the worker would."""
    messages = []
    with database.begin() as session:
        while message := outbox.claim(session, NOW, LEASE, "worker"):
            messages.append(message)
    return messages


def enqueue(database, sig, key, recipient="CSIG", **changes):
    message = OutboxMessage(
        key=key,
        kind=MessageKind.GROUP_SET_UP,
        sig_id=sig.id,
        object_id=sig.id,
        recipient=recipient,
        due_at=NOW,
    )
    with database.begin() as session:
        outbox.enqueue(session, replace(message, **changes))


@pytest.mark.parametrize("status", sorted(MESSAGE_BY_STATUS))
def test_lost_channel_notifies_leaders_once(database, sig, status):
    for _ in range(3):
        record_state(database, status, shared=False)

    messages = claim_due(database)
    assert reload_sig(database, sig).state is SigState.ARCHIVED
    assert [m.recipient for m in messages] == ["UCHAIR", "USECRETARIAT"]
    assert {m.kind for m in messages} == {MESSAGE_BY_STATUS[status]}
    assert all(setup.load_message(database, m) for m in messages)


def test_notice_is_dropped_if_channel_returns_first(database, sig):
    record_state(database, ChannelStatus.ARCHIVED)
    record_state(database, ChannelStatus.OPEN)

    messages = claim_due(database)
    assert reload_sig(database, sig).state is SigState.ACTIVE
    assert [setup.load_message(database, m) for m in messages] == [None, None]


def test_second_loss_notifies_again(database, sig):
    record_state(database, ChannelStatus.ARCHIVED)
    record_state(database, ChannelStatus.OPEN)
    claim_due(database)

    record_state(database, ChannelStatus.LEFT)

    assert len(claim_due(database)) == 2


def test_unknown_state_changes_nothing(database, sig):
    record_state(database)

    assert reload_sig(database, sig) == sig
    assert claim_due(database) == []


def test_lost_channel_holds_only_its_own_messages(database, sig):
    enqueue(database, sig, "channel")
    enqueue(database, sig, "person", recipient="UMEMBER")
    record_state(database, ChannelStatus.ARCHIVED)

    sent = [m.recipient for m in claim_due(database)]
    with database.read() as session:
        held = outbox.by_key(session, "channel")
        overdue = outbox.overdue_since(session)

    assert "CSIG" not in sent
    assert "UMEMBER" in sent
    assert held.state is MessageState.PENDING
    assert overdue == NOW  # from the claimed messages, not the held one

    record_state(database, ChannelStatus.OPEN)
    assert [m.key for m in claim_due(database)] == ["channel"]


def test_held_messages_are_not_overdue(database, sig):
    enqueue(database, sig, "channel")
    record_state(database, ChannelStatus.ARCHIVED)
    claim_due(database)
    with database.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE outbox SET state = 'sent' WHERE recipient <> 'CSIG'"
        )

    with database.read() as session:
        assert outbox.overdue_since(session) is None


def test_shared_channel_notifies_leaders_once(database, sig):
    for _ in range(2):
        record_state(database, ChannelStatus.OPEN, shared=True)

    messages = claim_due(database)
    assert reload_sig(database, sig).is_shared
    assert [m.kind for m in messages] == [MessageKind.CHANNEL_SHARED] * 2

    record_state(database, ChannelStatus.OPEN, shared=False)
    assert not reload_sig(database, sig).is_shared
    assert claim_due(database) == []


def test_group_and_messages_follow_channel_id_change(database, sig):
    enqueue(database, sig, "waiting")
    enqueue(database, sig, "sent")
    with database.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE outbox SET state='sent', channel_id='CSIG', ts='1.1' "
            "WHERE key='sent'"
        )

    for _ in range(2):
        setup.change_channel_id(database, clock, team_id=TEAM, old="CSIG", new="CNEW")
    setup.change_channel_id(database, clock, team_id=TEAM, old="GCHAIRS", new="CCHAIRS")

    moved = reload_sig(database, sig)
    assert (moved.channel_id, moved.chairs_channel_id) == ("CNEW", "CCHAIRS")
    assert [m.recipient for m in claim_due(database)] == ["CNEW"]
    with database.read() as session:
        assert outbox.by_key(session, "sent").channel_id == "CNEW"


def test_events_for_other_channels_or_workspaces_are_ignored(database, sig):
    setup.change_channel_id(database, clock, team_id=TEAM, old="CELSE", new="CNEW")
    setup.change_channel_id(database, clock, team_id="T2", old="CSIG", new="CNEW")
    record_state(database, ChannelStatus.ARCHIVED, team="T2")

    assert reload_sig(database, sig) == sig


@pytest.mark.parametrize(
    ("status", "shared"),
    [(ChannelStatus.ARCHIVED, False), (ChannelStatus.LEFT, None), (None, True)],
)
def test_unusable_or_shared_chairs_channel_is_dropped(database, sig, status, shared):
    for _ in range(2):
        record_state(database, status, shared=shared, channel="GCHAIRS")

    messages = claim_due(database)
    assert reload_sig(database, sig).chairs_channel_id is None
    assert [m.kind for m in messages] == [MessageKind.CHAIRS_CHANNEL_LOST] * 2
    assert reload_sig(database, sig).state is SigState.ACTIVE


def test_usable_chairs_channel_is_kept(database, sig):
    record_state(database, ChannelStatus.OPEN, shared=False, channel="GCHAIRS")

    assert reload_sig(database, sig) == sig


def test_only_unused_channel_is_greeted_once(database, sig):
    for channel in ("CNEW", "CNEW", "CSIG", "GCHAIRS"):
        setup.greet(database, clock, team_id=TEAM, channel_id=channel)

    (greeting,) = claim_due(database)
    assert (greeting.recipient, greeting.sig_id) == ("CNEW", 0)
    assert setup.is_free(database, "CNEW")
    assert not setup.is_free(database, "CSIG")


def test_used_channels_are_per_workspace(database, sig):
    with database.begin() as session:
        sig_rows.add(session, Sig(name="Elsewhere", team_id="T2", channel_id="CELSE"))
        sig_rows.add(session, Sig(name="Imported"))

    assert setup.used_channels(database, TEAM) == ("CSIG", "GCHAIRS")
