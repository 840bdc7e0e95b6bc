"""A running group with a mail server, its link pages and one email member."""

from datetime import timedelta

import pytest
from aiosmtpd.controller import Controller
from pydantic import SecretStr

from bot.domain.common.outbox import MessageState
from bot.services import surveys
from bot.services.email import subscriptions
from bot.services.group import members
from bot.services.polls import commands as polls

from support.clocks import Clock, has_due_messages, tick
from support.groups import TEAM, ensure_cluster
from support.mail.mail_server import FROM, SmtpHandler
from support.mail.web_client import links_in, open_listener, serve_pages, visit
from support.processes import free_port, wait_for
from who_may.seed_meetings import POLL_VALUES

CHANNEL = "CSIG"
ADDRESS = "office@example.org"


class MailClock(Clock):
    """Sends the due emails before it advances.

    Otherwise, the lease of one that the bot's worker is sending would expire.
    """

    bot = None

    def advance(self, **time):
        if self.bot:
            self.bot._email_outbox.deliver_due()
            wait_for(lambda: not has_due_messages(self.bot.deps, MessageState.CLAIMED))
        super().advance(**time)


@pytest.fixture
def clock():
    return MailClock()


@pytest.fixture
def smtp():
    return SmtpHandler()


@pytest.fixture
def port():
    with open_listener() as sock:
        yield sock


@pytest.fixture
def settings(settings, smtp, port):
    server = Controller(smtp, hostname="127.0.0.1", port=free_port())
    server.start()
    overrides = {
        "convenor_smtp_url": SecretStr(f"smtp://127.0.0.1:{server.port}"),
        "convenor_mail_from": FROM,
        "convenor_url": f"http://127.0.0.1:{port.getsockname()[1]}",
    }
    yield settings.model_copy(update=overrides)
    server.stop()


class EmailGroup:
    def __init__(self, convenor, smtp):
        self.bot = convenor
        self.postbox = smtp
        self.deps = convenor.deps
        origin = members.Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
        self.chair = members.find(self.deps.db, origin)
        ensure_cluster(self.deps.db, self.chair.sig.id, "MT")
        (self.cluster,) = self.do(members.role_form, user_id="").clusters

    def do(self, use_case, **arguments):
        return use_case(*self.deps.db_and_clock, self.chair, **arguments)

    def mails(self):
        tick(self.bot)
        return self.postbox.read()

    def link(self, purpose):
        links = (links_in(mail).get(purpose) for mail in reversed(self.mails()))
        return next(filter(None, links))

    def day(self, days):
        return str(self.deps.clock().date() + timedelta(days))

    def invite(self):
        values = {
            "name": "Island Office",
            "cluster": self.cluster.key,
            "email": ADDRESS,
        }
        self.do(subscriptions.invite, values=values)

    def poll(self):
        days = {
            "deadline_day": self.day(6),
            "day_1": self.day(20),
            "day_2": self.day(21),
        }
        values = POLL_VALUES | days | {"title": "Monthly call"}
        return self.do(polls.open_poll, nonce=self.day(0), values=values)

    def ask(self, text, kind="question", **more):
        values = {"text": text, "until": self.day(8), "kind": kind} | more
        return self.do(surveys.send_survey, nonce=text, values=values).survey


@pytest.fixture
def group(convenor, smtp, port, clock):
    clock.bot = convenor
    with serve_pages(convenor, port):
        yield EmailGroup(convenor, smtp)


@pytest.fixture
def subscribed(group):
    group.invite()
    assert "now subscribed" in visit(group.link("agree"), do="send").text
    return group


__all__ = ["clock", "group", "port", "settings", "smtp", "subscribed"]
