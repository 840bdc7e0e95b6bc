"""Fixtures: a group, a mail server and an email delivery worker."""

import pytest
from aiosmtpd.controller import Controller
from slack_sdk import WebClient

from bot.delivery.email import EmailSender
from bot.domain.common.outbox import MAIL
from bot.domain.email.server import MailServer
from bot.playground.server import Playground
from bot.services.meetings import calendars

from support.mail.mail_server import FROM, SmtpHandler
from support.meetings.calendar_group import CHANNEL, Clock, make_calendar_group
from support.meetings.calendar_group import make_worker as a_worker
from support.processes import free_port


@pytest.fixture
def smtp():
    return SmtpHandler()


@pytest.fixture
def server(smtp):
    controller = Controller(smtp, hostname="127.0.0.1", port=free_port())
    controller.start()
    yield MailServer(host="127.0.0.1", port=controller.port, implicit_tls=False)
    controller.stop()


@pytest.fixture(scope="module")
def slack():
    with Playground() as playground:
        playground.workspace.add_user(id="UCHAIR")
        playground.workspace.add_channel(id=CHANNEL, name="sig", members=["UCHAIR"])
        yield playground


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def group(sqlite_database, clock):
    return make_calendar_group(sqlite_database, clock)


@pytest.fixture
def make_worker(slack, sqlite_database, clock):
    """Return a factory for delivery workers, with or without a mail server."""
    client = WebClient(slack.bot_token, base_url=slack.api_url, retry_handlers=[])

    def run(server, context=None):
        sender = EmailSender(
            db=sqlite_database,
            clock=clock,
            server=server,
            mail_from=FROM,
            context=context,
        )
        senders = {MAIL: sender, calendars.FILE: lambda _: None}
        return a_worker(sqlite_database, clock, client, senders)

    return run


@pytest.fixture
def worker(make_worker, server):
    return make_worker(server)
