"""A mail server that records messages and can simulate failures."""

import asyncio
import email
import email.policy
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache

from sqlmodel import select

from bot.domain.common.outbox import MessageKind
from bot.domain.email.server import MailServer
from storage.tables import OutboxRow

from support.processes import free_port

FROM = "group@example.eu"


@dataclass
class SmtpHandler:
    """An SMTP handler that records messages and can simulate failures.

    ``answers`` are returned in order instead of a success reply. With ``hangs_up`` it
    accepts the email and disconnects without replying. ``seconds`` is the delay per
    recipient.
    """

    mails: list = field(default_factory=list)
    answers: list = field(default_factory=list)
    at_sender: list = field(default_factory=list)
    at_recipient: list = field(default_factory=list)
    hangs_up: bool = False
    seconds: float = 0

    async def handle_MAIL(self, _server, _session, envelope, address, _options):  # noqa: N802 - its name
        if self.at_sender:
            return self.at_sender.pop(0)
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, _server, _session, envelope, address, _options):  # noqa: N802 - its name
        await asyncio.sleep(self.seconds)
        if self.at_recipient:
            return self.at_recipient.pop(0)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, _session, envelope):  # noqa: N802 - its name
        if self.answers:
            return self.answers.pop(0)
        self.mails.append(envelope)
        if self.hangs_up:
            server.transport.abort()
            return "250 nobody hears this"
        return "250 OK"

    def read(self):
        return [_parse(envelope.content) for envelope in self.mails]


@cache  # long scenarios read the same emails many times
def _parse(content):
    return email.message_from_bytes(content, policy=email.policy.default)


UNREACHABLE = MailServer(host="127.0.0.1", port=free_port(), implicit_tls=False)


def outbox_states(database):
    with database.read() as session:
        query = select(OutboxRow).where(
            OutboxRow.kind == MessageKind.MEETING_MAIL.value
        )
        return [(r.state, r.reason) for r in session.exec(query.order_by(OutboxRow.id))]


def calendar_of(mail):
    (part,) = [p for p in mail.walk() if p.get_content_subtype() == "calendar"]
    return part


def hang_up(server, peers):
    """Close every connection immediately, and count them."""
    with suppress(OSError):
        while True:
            connection, _ = server.accept()
            peers.append(connection.getpeername())
            connection.close()
