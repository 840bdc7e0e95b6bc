"""Calendar invitations: the file, the button and emails to guests."""

import asyncio
import socket
import threading

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Message as Handler
from pydantic import SecretStr

from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Role
from storage.group import sigs

from support.groups import TEAM, assign_role
from support.meetings.calendar_client import CalendarClient
from support.meetings.calendar_group import CalendarGroup, Clock, in_days
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


class RecordingHandler(Handler):
    """An SMTP handler that stores messages and can be made to stall."""

    def __init__(self):
        super().__init__()
        self.mails = []
        self.is_ready = threading.Event()
        self.is_ready.set()
        self.callers = 0

    async def handle_RCPT(self, _server, _session, envelope, address, _options):  # noqa: N802 - its name
        self.callers += 1
        await asyncio.to_thread(self.is_ready.wait)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    def handle_message(self, message):
        self.mails.append(message)


@pytest.fixture
def smtp():
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
    controller = Controller(RecordingHandler(), hostname="127.0.0.1", port=port)
    controller.start()
    yield controller
    controller.handler.is_ready.set()  # a stalled handler would block the exit
    controller.stop()


def group_of(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    return CalendarGroup(convenor.deps.db, Clock(system_clock()), sig)


def days(group, number):
    return in_days(number, clock=group.clock())


def files(messages):
    return [file for message in messages for file in message.files]


@pytest.mark.essential
def test_calendar_button_sends_file_by_direct_message(slack, convenor):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")
    group = group_of(convenor)
    meeting = group.schedule(days(group, 10), title="Monthly <b> & @channel")
    convenor.deps.wake()
    slack.wait_until(lambda: files(member.messages(CHANNEL)))
    (notice,) = [m for m in member.messages(CHANNEL) if "Monthly" in m.text]
    ((_, thread),) = [(m, m.thread_ts) for m in member.messages(CHANNEL) if m.files]
    assert thread == notice.ts

    assert member.press(notice, "Add to my calendar").ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "in a direct message"))
    slack.wait_until(lambda: files(member.direct_messages()))
    assert member.press(notice, "Add to my calendar").ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "already"))

    (file,) = files(member.direct_messages())
    client = CalendarClient()
    client.receive(member.download(file))
    assert client.start_times == [meeting.starts_at]
    assert other.direct_messages() == []

    group.clock.moment = system_clock()
    group.cancel(meeting)
    convenor.deps.wake()
    slack.wait_until(lambda: len(files(member.direct_messages())) == 2)
    client.receive(member.download(files(member.direct_messages())[-1]))
    assert client.start_times == []
    assert slack.complaints == []


def test_calendar_command_sends_named_meeting(slack, convenor):
    member = slack.person("UMEMBER")
    group = group_of(convenor)
    group.schedule(days(group, 10))

    assert member.command("/meeting", "calendar m-1", channel=CHANNEL).ok
    slack.wait_until(lambda: files(member.direct_messages()))
    assert member.command("/meeting", "calendar M-77", channel=CHANNEL).ok

    slack.wait_until(lambda: messages_with(member, CHANNEL, "find a meeting M-77"))


@pytest.mark.slow
def test_guest_is_invited_and_removed_by_email(slack, start, settings, smtp):
    with_mail = settings.model_copy(
        update={
            "convenor_smtp_url": SecretStr(f"smtp://127.0.0.1:{smtp.port}"),
            "convenor_mail_from": "group@example.eu",
        }
    )
    convenor = start(with_mail)
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    member = slack.person("UMEMBER")
    group = group_of(convenor)
    meeting = group.schedule(days(group, 10))
    assert member.command("/meeting", "guests", channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "No one has been invited"))
    message = messages_with(member, CHANNEL, "No one has been invited")[-1]

    assert member.press(message, "Invite by email").ok
    slack.wait_until(lambda: member.view is not None)
    form = {
        "email": "no address",
        "name": "Head of the pharmacy",
        "organisation": "County hospital",
        "purpose": "Advice on medicines",
    }
    member.fill(form)
    assert list(member.submit().errors) == ["email"]
    member.fill({"email": "pharmacy@hospital.example"})
    assert member.submit().errors == {}

    slack.wait_until(lambda: smtp.handler.mails)
    (mail,) = smtp.handler.mails
    assert mail["To"] == "pharmacy@hospital.example"
    (part,) = [p for p in mail.walk() if p.get_content_subtype() == "calendar"]
    client = CalendarClient()
    client.receive(part.get_payload(decode=True))
    assert client.start_times == [meeting.starts_at]
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been invited. I'll email")
    )

    assert member.command("/meeting", "guests", channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*1 guest*"))
    listing = messages_with(member, CHANNEL, "*1 guest*")[-1]
    assert member.press(listing, "Remove guest").ok
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "their email address deleted")
    )
    group.cancel(meeting)
    convenor.deps.wake()
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been cancelled"))
    assert len(smtp.handler.mails) == 1
    assert slack.complaints == []


@pytest.mark.slow
def test_slow_smtp_server_does_not_block_slack(slack, start, settings, smtp):
    mail = {
        "convenor_smtp_url": SecretStr(f"smtp://127.0.0.1:{smtp.port}"),
        "convenor_mail_from": "group@example.eu",
    }
    convenor = start(settings.model_copy(update=mail))
    member = slack.person("UMEMBER")
    group = group_of(convenor)
    group.guest()
    smtp.handler.is_ready.clear()
    group.schedule(days(group, 10), title="First")
    slack.wait_until(lambda: smtp.handler.callers)

    group.schedule(days(group, 11), title="Second")
    convenor.deps.wake()

    slack.wait_until(lambda: messages_with(member, CHANNEL, "Second"))
    assert smtp.handler.mails == []
    smtp.handler.is_ready.set()
    slack.wait_until(lambda: len(smtp.handler.mails) == 2)


def test_guests_command_explains_missing_smtp(slack, convenor):
    chair = slack.person("UCHAIR")

    assert chair.command("/meeting", "guests", channel=CHANNEL).ok

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Email isn't set up here"))
