"""The delivery log for the chair and secretariat: sent and failed messages."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.meetings.reminders import reminder_key
from bot.services.overview import status
from storage.common import outbox
from storage.group import sigs
from storage.meetings import records as meetings
from storage.overview import status as status_rows
from templates.overview import status as status_views

from support.factories import NOW
from support.groups import add_caller
from support.meetings.factories_meetings import make_meeting

LEASE = timedelta(seconds=60)
DAY = timedelta(days=1)


def clock():
    return NOW


@pytest.fixture
def sig(database):
    with database.begin() as session:
        return sigs.add(session, Sig(name="Group"))


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR)


def add_message(database, sig, key, *, due, sent=None, ended=None, recipient="C1"):
    """Store a message that is sent, pending, or ended with a (state, reason)."""
    kind = MessageKind.MEETING_REMINDER
    kind = kind if ":reminder:" in key else MessageKind.PRACTICE_SUBMITTED
    kind = MessageKind.REPLY if key == "reply" else kind
    message = OutboxMessage(
        key=key, kind=kind, sig_id=sig.id, object_id=1, recipient=recipient, due_at=due
    )
    with database.begin() as session:
        outbox.enqueue(session, message)
        if sent is None and ended is None:
            return
        claimed = outbox.claim(session, due, LEASE, "w")
        if sent is not None:
            outbox.confirm(
                session, claimed, worker="w", ts="1", channel_id="C1", now=sent
            )
        else:
            state, reason = ended
            outbox.finish(session, claimed, state=state, worker="w", reason=reason)


def render_log(database, caller):
    stats, lines = status.delivery_log(database, clock, caller=caller)
    return status_views.log(stats, lines)


def test_log_shows_outcome_of_each_message(database, sig, chair):
    with database.begin() as session:
        meeting = meetings.add(session, sig.id, make_meeting())
    key = reminder_key(meeting.id, 15, meeting.starts_at)
    late = NOW - 3 * DAY
    add_message(database, sig, "in time", due=NOW - 4 * DAY, sent=NOW - 4 * DAY)
    add_message(database, sig, "late", due=late, sent=late + timedelta(hours=2))
    missed = (MessageState.MISSED, "too late to be useful")
    add_message(database, sig, key, due=NOW - 2 * DAY, ended=missed)
    failed = (MessageState.FAILED, "is_archived")
    add_message(database, sig, "failed", due=NOW - DAY, ended=failed, recipient="U1")
    add_message(database, sig, "waits", due=NOW - timedelta(minutes=1))

    text = render_log(database, chair).text

    first, *lines = text.partition("*Latest 5, newest first*\n")[::2]
    assert "2 sent, 1 of them late, 1 missed, 1 failed, 1 pending." in first
    pending_line, failed_line, missed_line, late_line, in_time = lines[0].splitlines()
    assert pending_line.endswith("*pending*")
    assert failed_line.startswith("• Practice submitted to one person, due ")
    assert failed_line.endswith("*failed*: is archived")
    assert missed_line.startswith(
        "• Reminder for M-1 (15 minutes before) to the channel"
    )
    assert missed_line.endswith("*missed*: it would have arrived too late to be useful")
    assert "*sent late*" in late_line
    assert "late" not in in_time


def test_log_shows_latest_ten_of_own_group(database, sig, chair):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
    for number in range(12):
        due = NOW - timedelta(hours=number + 1)
        add_message(database, sig, f"key-{number}", due=due, sent=due)
    add_message(database, other, "other", due=NOW - 2 * DAY, sent=NOW)

    post = render_log(database, chair)

    assert "12 sent, 0 missed, 0 failed, 0 pending." in post.text
    assert post.text.count("• ") == 10


def test_log_omits_cancelled_old_and_future_messages(database, sig, chair):
    cancelled = (MessageState.CANCELLED, "its reason is gone")
    add_message(database, sig, "called off", due=NOW - DAY, ended=cancelled)
    add_message(database, sig, "old", due=NOW - 31 * DAY, sent=NOW - 31 * DAY)
    add_message(database, sig, "to come", due=NOW + DAY)

    assert (
        "No messages were due in the last 30 days." in render_log(database, chair).text
    )


@pytest.mark.parametrize("role", [Role.MEMBER, Role.EDITOR, Role.EXTERNAL])
def test_log_requires_chair_or_secretariat(database, sig, role):
    caller = add_caller(database, sig, role)

    with pytest.raises(NotAllowedError):
        render_log(database, caller)


def test_status_lists_three_latest_problems(database, sig, chair):
    for number in range(5):
        due = NOW - timedelta(hours=number + 1)
        missed = (MessageState.MISSED, "too late to be useful")
        add_message(database, sig, f"key-{number}", due=due, ended=missed)

    stats = status.read(database, clock, caller=chair).leaders.delivery

    assert stats.missed == 5
    assert [entry.due_at for entry in stats.problems] == [
        NOW - timedelta(hours=number) for number in (1, 2, 3)
    ]


def test_log_lists_lost_messages_that_are_not_among_the_latest(database, sig, chair):
    missed = (MessageState.MISSED, "too late to be useful")
    failed = (MessageState.FAILED, "is_archived")
    add_message(database, sig, "failed", due=NOW - 3 * DAY, ended=failed)
    add_message(database, sig, "earlier", due=NOW - 2 * DAY, ended=missed)
    for number in range(10):
        add_message(database, sig, f"key-{number}", due=NOW - DAY, sent=NOW - DAY)
    add_message(database, sig, "latest", due=NOW, ended=missed)

    shown = "".join(block.text.text for block in render_log(database, chair).blocks)

    assert shown.count("*missed*") == 2
    assert shown.count("*failed*") == 1


def test_home_counts_only_what_the_log_lists(database, sig):
    missed = (MessageState.MISSED, "too late to be useful")
    add_message(database, sig, "reply", due=NOW - DAY, ended=missed)
    add_message(database, sig, "notice", due=NOW - DAY, ended=missed)

    with database.read() as session:
        assert status_rows.lost_messages(session, sig.id, NOW).total() == 1
