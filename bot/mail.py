"""E-mails, for those who take part without Slack; off unless a server is set.

A mail server cannot be asked whether it has a message. So an e-mail is sent once: what
fails before its text was handed over, and what the server wants to see again (4xx),
comes again after ever longer pauses, for days; where the connection ended after that,
before the answer, or the server says never (5xx), it is given up, and the chairs are
told.

Servers may take minutes for each answer (RFC 5321, 4.5.3.2), so e-mails have a worker
and a lease of their own, and nothing in Slack waits for them. Every e-mail of
one change has the same Message-ID and UID, so that one that is forwarded or
sent by hand after all makes no second entry in a calendar.
"""

import logging
import re
import smtplib
import ssl
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from email.message import EmailMessage

from bot.delivery import NotSentError, RefusedError
from bot.domain.clock import Clock
from bot.domain.mail_server import MailServer
from bot.domain.outbox import Message, MessageKind
from bot.services import calendars, letters
from storage.database import Database
from templates.letters import Head, Links, asking, letter

logger = logging.getLogger(__name__)
# How long one worker may take over an e-mail, all answers together.
LEASE = timedelta(hours=1)
_SECONDS = 5 * 60
_SECONDS_FOR_TEXT = 10 * 60
_SECONDS_FOR_FAREWELL = 5
# What a hand-over may have taken before its text; the text takes half an hour at most.
_PATIENCE = LEASE / 2
# After the first pauses it is tried every two hours or so. Many servers want to see an
# unknown sender twice, and those that are down are back in days (RFC 5321, 4.5.4.1).
_LATER = timedelta(minutes=5)
_PAUSES = (_LATER, 3 * _LATER, 9 * _LATER, 27 * _LATER)
_DAYS = timedelta(days=5)
_NAMESPACE = uuid.UUID("c2f0a1de-93f1-4c0e-8d0f-0f5c6b8f6a7d")
_GIVEN_UP = 500
_DOUBTFUL = "I cannot find out whether the e-mail was sent"
_NEVER_TAKEN = "the mail server did not take it, however often I tried"
_NO_ADDRESS = "the mail server takes nothing for this address ({})"
# Exchange Online: "550 5.7.30 Basic authentication is not supported for Client
# Submission", "535 5.7.139 … SmtpClientAuthentication is disabled for the Tenant".
_PASSWORDS_OFF = re.compile(
    r"5\.7\.30\b|(basic |smtpclient)authentication is (disabled|not supported)"
    r"|security defaults",
    re.IGNORECASE,
)
_MICROSOFT = (
    "Microsoft 365 no longer accepts a password for sending mail. Use a Microsoft 365 "
    "connector, Azure Communication Services or another mail service (docs/e-mail.md)"
)
_REFUSED = "the mail server refuses this e-mail ({})"


@dataclass(frozen=True, slots=True, kw_only=True)
class MailCarrier:
    """Hands e-mails over to a mail server; without one there are no e-mails.

    ``resting`` is until when a server that did not answer is left alone: not every
    e-mail shall wait for it. ``url`` is where the links in them lead.
    """

    db: Database
    clock: Clock
    server: MailServer | None
    mail_from: str | None
    url: str | None = None
    context: ssl.SSLContext | None = None
    resting: list[datetime] = field(default_factory=list)

    def __call__(self, message: Message) -> str | None:
        """Send it; return its Message-ID, or None when there is nothing to send.

        Raises:
            NotSentError: the server did not take it yet, for certain.
            RefusedError: it never will, or whether it did cannot be found out.
        """
        if self.server is None or self.mail_from is None:
            return None
        if message.is_uncertain:
            raise RefusedError(_DOUBTFUL)
        now = self.clock()
        domain = self.mail_from.rpartition("@")[2]
        message_id = f"<{uuid.uuid5(_NAMESPACE, message.key)}@{domain}>"
        head = Head(to="", mail_from=self.mail_from, message_id=message_id, date=now)
        made = self._written(message, head)
        if made is None:
            return None
        try:
            self._send(self.server, str(made["To"]), made.as_bytes(), now=now)
        except NotSentError as error:
            wait = _pause(message, now=self.clock())
            raise NotSentError(str(error), wait=max(wait, error.wait)) from None
        return message_id

    def _written(self, message: Message, head: Head) -> EmailMessage | None:
        box = letters.mailbox_of(self.db, message)
        links = Links(self.url, box) if self.url and box else None
        if message.kind is MessageKind.LETTER:
            said = letters.for_message(self.db, message, now=head["date"])
            if said is None or links is None:
                return None
            return asking(said, links, **head | {"to": links.box.address})
        found = calendars.mail_for_message(self.db, message, now=head["date"])
        return (
            letter(found[0], links=links, **head | {"to": found[1]}) if found else None
        )

    def _send(
        self, server: MailServer, address: str, data: bytes, *, now: datetime
    ) -> None:
        with self._connected(server, now) as smtp:
            self._address(smtp, address)
            if self.clock() - now > _PATIENCE:
                raise NotSentError("the mail server was slow", wait=_LATER)
            _hand_over(smtp, data)

    @contextmanager
    def _connected(self, server: MailServer, now: datetime) -> Iterator[smtplib.SMTP]:
        until = max(self.resting, default=now)
        if until > now:
            raise NotSentError("the mail server did not answer", wait=until - now)
        self.resting.clear()
        with ExitStack() as stack:
            try:
                smtp = stack.enter_context(connected(server, self.context))
            except NotSentError as error:
                self.resting.append(now + error.wait)
                raise
            yield smtp

    def _address(self, smtp: smtplib.SMTP, address: str) -> None:
        try:
            _require(smtp.mail(str(self.mail_from))[0], refused=_REFUSED)
            _require(smtp.rcpt(address)[0], refused=_NO_ADDRESS)
        except OSError as error:
            raise _not_sent(error) from None


@contextmanager
def connected(
    server: MailServer,
    context: ssl.SSLContext | None = None,
    *,
    seconds: float = _SECONDS,
) -> Iterator[smtplib.SMTP]:
    """Give a connection to the server, encrypted and signed in.

    ``seconds`` are how long to wait for each of its answers.

    Raises:
        NotSentError: there is none.
    """
    context = context or ssl.create_default_context()
    try:
        smtp = _open(server, context, seconds)
    except (OSError, ValueError) as error:
        raise _not_sent(error) from None
    try:
        yield smtp
    finally:
        # What it was given it has by then, whatever it answers to a farewell.
        with suppress(OSError):
            _wait_at_most(smtp, _SECONDS_FOR_FAREWELL)
            smtp.quit()
        smtp.close()


def _open(server: MailServer, context: ssl.SSLContext, seconds: float) -> smtplib.SMTP:
    smtp: smtplib.SMTP
    if server.is_implicit:
        smtp = smtplib.SMTP_SSL(
            server.host, server.port, timeout=seconds, context=context
        )
    else:
        smtp = smtplib.SMTP(server.host, server.port, timeout=seconds)
    try:
        smtp.ehlo_or_helo_if_needed()
        if not server.is_implicit and not server.is_here:
            smtp.starttls(context=context)
            # What was said in the clear counts no more (RFC 3207, 4.2).
            smtp.ehlo_or_helo_if_needed()
        if server.user:
            smtp.login(server.user, server.password)
    except BaseException:
        smtp.close()
        raise
    return smtp


def _wait_at_most(smtp: smtplib.SMTP, seconds: float) -> None:
    if smtp.sock is not None:
        smtp.sock.settimeout(seconds)


def _hand_over(smtp: smtplib.SMTP, data: bytes) -> None:
    """Give the text; what fails from here on may have arrived.

    Raises:
        NotSentError: the server says that it did not take it.
        RefusedError: it never will; or the connection ended before its answer.
    """
    try:
        _wait_at_most(smtp, _SECONDS_FOR_TEXT)
        code, _ = smtp.data(data)
    except smtplib.SMTPDataError as error:
        code = error.smtp_code
    except OSError:
        logger.warning("The mail server did not answer; it may have the e-mail.")
        raise RefusedError(_DOUBTFUL) from None
    _require(code, refused=_REFUSED)


def _pause(message: Message, *, now: datetime) -> timedelta:
    """Return how long an e-mail waits for its next try.

    The last one is shortly before it is of no use any more.

    Raises:
        RefusedError: that one was it.
    """
    last = (message.first_tried_at or now) + _DAYS
    last = min(last, message.not_after or last) - _LATER
    if now >= last:
        raise RefusedError(_NEVER_TAKEN)
    return min(_PAUSES[: message.attempts][-1], last - now)


def _require(code: int, *, refused: str) -> None:
    """Let the answer of a server pass if it is a yes (RFC 5321, 4.2.1)."""
    if code in {250, 251, 252}:
        return
    if code >= _GIVEN_UP:
        raise RefusedError(refused.format(code))
    raise NotSentError(f"the mail server said {code}", wait=_LATER)


def _not_sent(error: Exception) -> NotSentError:
    code = getattr(error, "smtp_code", "")
    if _PASSWORDS_OFF.search(str(getattr(error, "smtp_error", ""))):
        return NotSentError(_MICROSOFT, wait=_LATER)
    why = f"{type(error).__name__} {code}".strip()
    return NotSentError(f"no connection to the mail server ({why})", wait=_LATER)
