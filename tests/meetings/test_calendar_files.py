"""A meeting's calendar file is posted below its notice, once per change."""

from datetime import timedelta

import pytest
from sqlmodel import select

from bot.delivery.files import FileUploader
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.playground.server import Playground
from bot.services.meetings import calendars
from bot.slack.workspaces import SingleWorkspace
from storage.common import outbox
from storage.group import members
from storage.tables import OutboxRow

from playground.helpers import client_of
from support.groups import add_caller, remove_membership
from support.meetings.calendar_client import CalendarClient
from support.meetings.calendar_group import (
    CHANNEL,
    Clock,
    in_days,
    make_calendar_group,
    make_worker,
)

pytestmark = pytest.mark.extended

COMPLETE = "files.completeUploadExternal"


@pytest.fixture(scope="module")
def server():
    with Playground() as playground:
        for user in ("UCHAIR", "UMEMBER", "UGUEST"):
            playground.workspace.add_user(id=user)
        yield playground


@pytest.fixture
def slack(server):
    """Reset the server that the tests of this module share."""
    workspace = server.workspace
    with workspace.change():
        workspace.channels.clear()
    workspace.add_channel(id=CHANNEL, name="sig", members=["UCHAIR", "UMEMBER"])
    server.calls.clear()
    server.faults.clear()
    server.rate_limits.reset()
    server.installation.scopes |= {"im:history", "channels:history"}
    return server


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def group(database, clock):
    return make_calendar_group(database, clock)


@pytest.fixture
def worker(slack, database, clock):
    return start_worker(slack, database, clock)


def start_worker(slack, database, clock, name="first"):
    client = client_of(slack)
    bot_user = slack.workspace.bot.id
    files = FileUploader(
        db=database,
        clock=clock,
        workspaces=SingleWorkspace(client, bot_user_id=bot_user),
    )
    return make_worker(database, clock, client, {calendars.FILE: files}, name)


def uploads(slack, channel=CHANNEL):
    """Return the files in a channel, each with its thread."""
    person = slack.person("UMEMBER")
    return [
        (file, message.thread_ts)
        for message in person.messages(channel)
        for file in message.files
    ]


def notices(slack):
    return [m for m in slack.person("UMEMBER").messages(CHANNEL) if not m.files]


def dm_files(slack, user="UMEMBER"):
    messages = slack.person(user).direct_messages()
    return [file for message in messages for file in message.files]


def states(database, kind=MessageKind.MEETING_FILE):
    with database.read() as session:
        query = select(OutboxRow).where(OutboxRow.kind == kind.value)
        return [row.state for row in session.exec(query.order_by(OutboxRow.id))]


def request_file(database, clock, group, meeting, user="UMEMBER"):
    caller = add_caller(database, group.sig, Role.MEMBER, user)
    return calendars.request_file(database, clock, caller=caller, meeting_id=meeting.id)


def test_file_is_posted_in_announcement_thread(slack, group, worker, database):
    meeting = group.schedule()

    worker.deliver_due()
    worker.deliver_due()

    (notice,) = notices(slack)
    ((file, thread),) = uploads(slack)
    assert (file.name, thread) == ("M-1.ics", notice.ts)
    client = CalendarClient()
    client.receive(slack.person("UMEMBER").download(file))
    assert client.start_times == [meeting.starts_at]
    assert states(database) == [MessageState.SENT]
    assert slack.complaints == []


def test_move_and_cancel_files_update_client(slack, group, worker, clock):
    client = CalendarClient()
    member = slack.person("UMEMBER")
    meeting = group.schedule()
    other = group.schedule(in_days(20))
    worker.deliver_due()
    clock.advance(hours=1)
    moved = group.move(meeting, in_days(12))
    worker.deliver_due()
    for file, _ in uploads(slack):
        client.receive(member.download(file))
    assert client.start_times == [moved.starts_at, other.starts_at]
    clock.advance(hours=1)

    group.cancel(meeting)
    worker.deliver_due()

    for file, _ in uploads(slack):
        client.receive(member.download(file))
    assert client.start_times == [other.starts_at]
    assert len(client.entries) == 2
    assert [file.name for file, _ in uploads(slack)] == [
        "M-1.ics",
        "M-2.ics",
        "M-1-change-1.ics",
        "M-1-change-2-cancelled.ics",
    ]


def test_lost_response_is_looked_up_in_thread(slack, group, worker, database, clock):
    group.schedule()
    slack.faults.lose_answer(method=COMPLETE)
    worker.deliver_due()
    assert states(database) == [MessageState.CLAIMED]
    clock.advance(seconds=61)

    start_worker(slack, database, clock, "second").deliver_due()

    assert len(uploads(slack)) == 1
    assert states(database) == [MessageState.SENT]


def test_failed_upload_is_retried(slack, group, worker, database, clock):
    group.schedule()
    slack.faults.server_error(method=COMPLETE)
    worker.deliver_due()
    assert uploads(slack) == []
    clock.advance(seconds=61)

    start_worker(slack, database, clock, "second").deliver_due()

    assert len(uploads(slack)) == 1
    assert states(database) == [MessageState.SENT]


def test_rate_limited_upload_is_retried_later(slack, group, worker, database, clock):
    group.schedule()
    slack.faults.rate_limit(retry_after=30, method=COMPLETE)
    worker.deliver_due()
    assert states(database) == [MessageState.PENDING]
    clock.advance(seconds=31)

    worker.deliver_due()

    assert len(uploads(slack)) == 1


def test_uncertain_upload_is_not_retried_without_history_scope(
    slack, group, worker, database, clock
):
    group.schedule()
    slack.faults.lose_answer(method=COMPLETE)
    worker.deliver_due()
    clock.advance(seconds=61)
    slack.installation.scopes.discard("channels:history")

    worker.deliver_due()

    assert len(uploads(slack)) == 1
    assert states(database) == [MessageState.FAILED]


def test_superseded_file_is_not_sent(slack, group, worker, database, clock):
    meeting = group.schedule()
    slack.faults.server_error(times=5, method=COMPLETE)
    worker.deliver_due()
    slack.faults.clear()
    moved = group.move(meeting, in_days(12))
    clock.advance(seconds=61)

    worker.deliver_due()

    ((file, _),) = uploads(slack)
    client = CalendarClient()
    client.receive(slack.person("UMEMBER").download(file))
    assert client.start_times == [moved.starts_at]
    assert states(database) == [MessageState.CANCELLED, MessageState.SENT]


def test_superseded_announcement_has_no_file(slack, group, worker, database):
    meeting = group.schedule()
    group.cancel(meeting)

    worker.deliver_due()

    assert [file.name for file, _ in uploads(slack)] == ["M-1-change-1-cancelled.ics"]
    assert states(database) == [MessageState.CANCELLED, MessageState.SENT]


def test_requested_file_includes_new_agenda(slack, group, worker, database, clock):
    meeting = group.schedule()
    request_file(database, clock, group, meeting)
    worker.deliver_due()
    group.put_on_agenda(meeting, "Imaging at night")

    request_file(database, clock, group, meeting)
    request_file(database, clock, group, meeting)
    worker.deliver_due()

    client = CalendarClient()
    files = dm_files(slack)
    assert len(files) == 2
    for file in reversed(files):  # the old one, opened late, changes nothing
        client.receive(slack.person("UMEMBER").download(file))
    (entry,) = client.entries.values()
    assert "Imaging at night" in entry["DESCRIPTION"]


def test_repeated_request_sends_file_once(slack, group, worker, database, clock):
    meeting = group.schedule()
    worker.deliver_due()

    first = request_file(database, clock, group, meeting)
    repeat = request_file(database, clock, group, meeting)
    worker.deliver_due()

    assert (first.is_new, repeat.is_new) == (True, False)
    (file,) = dm_files(slack)
    assert file.name == "M-1.ics"
    assert dm_files(slack, "UCHAIR") == []
    assert "open this file" in slack.person("UMEMBER").direct_messages()[0].text


def test_requester_gets_later_changes(slack, group, worker, database, clock):
    meeting = group.schedule()
    request_file(database, clock, group, meeting)
    worker.deliver_due()
    group.move(meeting, in_days(12))
    worker.deliver_due()

    group.cancel(meeting)
    worker.deliver_due()

    names = [file.name for file in dm_files(slack)]
    assert names == ["M-1.ics", "M-1-change-1.ics", "M-1-change-2-cancelled.ics"]
    texts = [m.text for m in slack.person("UMEMBER").direct_messages() if not m.files]
    assert "has been updated" in texts[1]
    assert "has been *cancelled*" in texts[2]
    assert dm_files(slack, "UCHAIR") == []


def test_former_member_gets_no_changes(slack, group, worker, database, clock):
    meeting = group.schedule()
    request_file(database, clock, group, meeting)
    worker.deliver_due()
    with database.begin() as session:
        (person,) = members.in_group(session, group.sig.id, user_id="UMEMBER")
        remove_membership(session, group.sig.id, person.id)

    group.move(meeting, in_days(12))
    worker.deliver_due()

    assert [file.name for file in dm_files(slack)] == ["M-1.ics"]
    assert [file.name for file, _ in uploads(slack)] == ["M-1.ics", "M-1-change-1.ics"]


def test_lost_response_is_looked_up_in_direct_messages(
    slack, group, worker, database, clock
):
    meeting = group.schedule()
    worker.deliver_due()
    request_file(database, clock, group, meeting)
    slack.faults.lose_answer(method=COMPLETE)
    worker.deliver_due()
    clock.advance(seconds=61)

    worker.deliver_due()

    assert len(dm_files(slack)) == 1
    assert states(database) == [MessageState.SENT, MessageState.SENT]


def test_file_is_due_with_its_announcement(slack, group, worker, database):
    group.schedule(in_days(60), series_id=None)
    with database.read() as session:
        (row,) = session.exec(
            select(OutboxRow).where(OutboxRow.kind == MessageKind.MEETING_FILE.value)
        )
        notice = outbox.by_key(session, row.thread_key)

    assert row.due_at == notice.due_at
    assert row.not_after <= notice.due_at + timedelta(days=61)
