"""The checks of `convenor doctor` for the mail server. No email is sent."""

import smtplib
from collections.abc import Iterator

from bot.cli.checks import CheckResult
from bot.delivery import NotSentError
from bot.delivery.email import PasswordsDisabledError, connect, parse_reply
from bot.domain.email.replies import SmtpReply
from bot.settings import Settings

_TIMEOUT_SECONDS = 10
# Servers accept their own domains from anyone, so only an outside address tests
# relaying. This one belongs to nobody (RFC 2606).
_OUTSIDE_ADDRESS = "test@example.invalid"
_CHECK_URL = (
    "Check CONVENOR_SMTP_URL: host, port, user and password. In the password, write "
    "% as %25 and $ as %24."
)
_CHECK_SENDER = "Check that this account may send as CONVENOR_MAIL_FROM."
_CHECK_RELAY = (
    "The server must let this machine or account send to other organisations as "
    "CONVENOR_MAIL_FROM."
)
_CHECK_CONNECTOR = (
    "Microsoft 365 needs a connector for this machine's public IP address, and "
    "CONVENOR_MAIL_FROM must be in one of your domains (docs/e-mail.md)."
)
_NO_CONNECTOR = {"5.7.64", "4.4.62"}


def check_mail(settings: Settings, recipient: str | None) -> Iterator[CheckResult]:
    """Sign in, offer the sender and a recipient, and disconnect."""
    if settings.mail_server is None:
        if recipient:
            yield CheckResult(f"Email to {recipient}", "CONVENOR_SMTP_URL is not set.")
        return
    name = f"Mail server {settings.mail_server.host}"
    try:
        with connect(settings.mail_server, seconds=_TIMEOUT_SECONDS) as smtp:
            yield CheckResult(name)
            yield from _check_envelope(
                smtp, str(settings.convenor_mail_from), recipient
            )
    except NotSentError as error:
        yield CheckResult(name, _connection_advice(error))
    except OSError:
        advice = "The server stopped responding. Please try again in a minute."
        yield CheckResult("Sender and recipient", advice)


def _connection_advice(error: NotSentError) -> str:
    sentences = [f"{str(error).rstrip('.')}."]
    if isinstance(cause := error.__cause__, smtplib.SMTPResponseException):
        sentences.append(_quote(parse_reply(cause.smtp_code, cause.smtp_error)))
    if not isinstance(error, PasswordsDisabledError):
        sentences.append(_CHECK_URL)
    return " ".join(sentences)


def _check_envelope(
    smtp: smtplib.SMTP, sender: str, recipient: str | None
) -> Iterator[CheckResult]:
    reply = parse_reply(*smtp.mail(sender))
    if not reply.is_accepted:
        yield CheckResult(f"Sender {sender}", f"{_quote(reply)} {_CHECK_SENDER}")
        return
    yield CheckResult(f"Sender {sender}")
    reply = parse_reply(*smtp.rcpt(recipient or _OUTSIDE_ADDRESS))
    yield _recipient_result(reply, recipient)


def _recipient_result(reply: SmtpReply, recipient: str | None) -> CheckResult:
    name = f"Email to {recipient or 'other organisations'}"
    if reply.is_accepted:
        return CheckResult(f"{name} (nothing was sent)")
    if reply.status in _NO_CONNECTOR:
        return CheckResult(name, f"{_quote(reply)} {_CHECK_CONNECTOR}")
    if reply.is_about_sender:
        return CheckResult(name, f"{_quote(reply)} {_CHECK_RELAY}")
    if recipient:
        advice = "Check the address." if reply.is_permanent else "Try again later."
        return CheckResult(name, f"{_quote(reply)} {advice}")
    # A server that looks domains up is right to refuse the test address.
    return CheckResult(
        f"{name} couldn't be tested with a made-up address. {_quote(reply)} To try a "
        "real one, run: convenor doctor --mail-to ADDRESS"
    )


def _quote(reply: SmtpReply) -> str:
    return f"The server replied “{reply}”."
