"""Emails are sent once and encrypted, however the mail server behaves."""

import socket
import ssl
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from itertools import pairwise

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from pydantic import SecretStr
from sqlmodel import select

from bot.delivery import NotSentError
from bot.delivery.email import connect
from bot.domain.common.outbox import (
    UNCONFIRMED,
    MessageKind,
    MessageState,
    OutboxMessage,
)
from bot.domain.email.server import MailServer, parse_server_url
from bot.settings import Settings
from storage.tables import OutboxRow
from templates.common.notices import delivery_failed

from support.factories import NOW
from support.mail.mail_server import UNREACHABLE, hang_up, outbox_states
from support.meetings.calendar_group import in_days
from support.paths import DATA
from support.processes import free_port

pytestmark = pytest.mark.extended

# A test-only certificate for localhost.
PEM = DATA / "mail_server.pem"


def test_unreachable_server_is_retried(group, make_worker, server, smtp, clock):
    group.guest()
    group.schedule()
    make_worker(UNREACHABLE).deliver_due()
    assert outbox_states(group.database) == [(MessageState.PENDING, None)]
    clock.advance(minutes=6)

    make_worker(server).deliver_due()

    assert len(smtp.mails) == 1
    assert outbox_states(group.database) == [(MessageState.SENT, None)]


def test_unresponsive_server_is_tried_once_per_batch(group, make_worker):
    for number in range(3):
        group.guest(f"guest{number}@example.eu")
    group.schedule()
    connections = []
    with socket.create_server(("127.0.0.1", 0)) as silent, ThreadPoolExecutor() as pool:
        port = silent.getsockname()[1]
        pool.submit(hang_up, silent, connections)

        make_worker(
            MailServer(host="127.0.0.1", port=port, implicit_tls=False)
        ).deliver_due()
        silent.shutdown(socket.SHUT_RDWR)

    assert len(connections) == 1
    assert [state for state, _ in outbox_states(group.database)] == [
        MessageState.PENDING
    ] * 3


@pytest.mark.parametrize("stage", ["answers", "at_recipient"])
def test_temporary_failure_is_retried(group, worker, smtp, clock, stage):
    group.guest()
    group.schedule()
    getattr(smtp, stage).append("451 try later")
    worker.deliver_due()
    assert outbox_states(group.database) == [(MessageState.PENDING, None)]
    clock.advance(minutes=6)

    worker.deliver_due()

    assert len(smtp.mails) == 1


@pytest.mark.slow
def test_slow_server_does_not_time_out(group, worker, smtp):
    group.guest()
    group.schedule()
    smtp.seconds = 6

    worker.deliver_due()

    assert outbox_states(group.database) == [(MessageState.SENT, None)]


def advance_to_retry(group, clock):
    """Advance the clock to the email's next retry, if there is one."""
    with group.database.read() as session:
        query = select(OutboxRow.retry_at).where(
            OutboxRow.kind == MessageKind.MEETING_MAIL.value,
            OutboxRow.state == MessageState.PENDING,
        )
        clock.moment = session.exec(query).first() or clock.moment


@pytest.mark.slow
def test_retries_back_off_for_days_then_notify_chair_once(
    group, worker, smtp, slack, clock
):
    group.guest()
    group.schedule()
    smtp.at_recipient += ["450 come back later"] * 1000
    attempts = []
    before = len(slack.person("UCHAIR").direct_messages())
    while outbox_states(group.database)[0][0] is MessageState.PENDING:
        attempts.append(clock())
        worker.deliver_due()
        advance_to_retry(group, clock)
    worker.deliver_due()
    assert len(attempts) == 1000 - len(smtp.at_recipient)

    pauses = [(b - a).total_seconds() // 60 for a, b in pairwise(attempts)]
    assert pauses[:5] == [5, 15, 45, 135, 135]
    assert timedelta(days=4) < attempts[-1] - attempts[0] < timedelta(days=5)
    assert outbox_states(group.database)[0][0] is MessageState.FAILED
    (notice,) = slack.person("UCHAIR").direct_messages()[before:]
    assert "didn't accept it after several attempts" in notice.text


@pytest.mark.slow
def test_retries_stop_before_meeting_starts(group, worker, smtp, clock):
    group.guest()
    meeting = group.schedule(in_days(1))
    smtp.answers += ["451 come back later"] * 1000
    while outbox_states(group.database)[0][0] is MessageState.PENDING:
        worker.deliver_due()
        advance_to_retry(group, clock)

    assert outbox_states(group.database)[0][0] is MessageState.FAILED
    assert timedelta() < meeting.starts_at - clock() <= timedelta(minutes=5)


@pytest.mark.parametrize(
    "refusal",
    [
        ("answers", "the mail server rejected this email (550)"),
        ("at_recipient", "the mail server rejected this address (550)"),
    ],
)
def test_permanent_failure_is_reported_and_not_retried(
    group, worker, smtp, slack, refusal
):
    stage, reason = refusal
    group.guest()
    group.schedule()
    getattr(smtp, stage).append("550 no such mailbox")

    worker.deliver_due()
    worker.deliver_due()

    assert smtp.mails == []
    assert outbox_states(group.database) == [(MessageState.FAILED, reason)]
    notice = slack.person("UCHAIR").direct_messages()[-1].text
    assert f"to someone by email couldn't be delivered: {reason}." in notice
    assert "/meeting guests" in notice


@pytest.mark.parametrize(
    ("stage", "reply"),
    [
        ("at_recipient", "550 5.7.64 TenantAttribution; Relay Access Denied"),
        ("at_recipient", "554 5.7.1 <guest@example.eu>: Relay access denied"),
        ("at_recipient", "550 relay not permitted"),
        ("at_recipient", "530 Authentication required"),
        ("at_sender", "553 no such sender"),
    ],
)
def test_refused_sender_is_not_blamed_on_the_address(
    *, group, worker, smtp, slack, caplog, stage, reply
):
    group.guest()
    group.schedule()
    getattr(smtp, stage).append(reply)

    worker.deliver_due()

    notice = slack.person("UCHAIR").direct_messages()[-1].text
    assert "the mail server won't let me send it" in notice
    assert "convenor doctor" in notice
    assert f"replied with code {reply[:3]}" in caplog.text
    assert "guest@example.eu" not in caplog.text


def test_email_is_not_resent_after_lost_reply(group, worker, smtp, clock):
    group.guest()
    group.schedule()
    smtp.hangs_up = True
    worker.deliver_due()
    smtp.hangs_up = False
    clock.advance(minutes=10)

    worker.deliver_due()

    assert len(smtp.mails) == 1
    ((state, reason),) = outbox_states(group.database)
    assert state is MessageState.FAILED
    assert reason == "I couldn't confirm whether the email was sent"


def test_email_is_not_resent_after_worker_crash(
    group, make_worker, server, smtp, clock
):
    group.guest()
    group.schedule()
    worker = make_worker(server)
    while (message := worker._claim()) is not None:  # the worker crashes after claiming
        last = message
    assert last is not None
    clock.advance(minutes=2)

    make_worker(server).deliver_due()

    assert smtp.mails == []
    assert outbox_states(group.database)[0][0] is MessageState.FAILED


def test_password_is_used_but_hidden_from_repr(group, make_worker, smtp):
    logins = []

    def check(server, session, envelope, mechanism, data):
        logins.append((data.login, data.password))
        return AuthResult(success=True)

    controller = Controller(
        smtp,
        hostname="127.0.0.1",
        port=free_port(),
        authenticator=check,
        auth_require_tls=False,
    )
    controller.start()
    address = f"smtp://group%40example.eu:p%3Aw@127.0.0.1:{controller.port}"
    server = parse_server_url(address)
    group.guest()
    group.schedule()

    make_worker(server).deliver_due()
    controller.stop()

    assert len(smtp.mails) == 1
    assert logins == [(b"group@example.eu", b"p:w")]
    assert "p:w" not in repr(server)


@pytest.fixture
def trusted_context():
    """An SSL context that trusts only the test certificate."""
    return ssl.create_default_context(cafile=PEM)


@pytest.fixture(params=["from the first byte", "STARTTLS"])
def tls_server(request, smtp):
    """A mail server that requires TLS."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(PEM)
    is_implicit = request.param != "STARTTLS"
    tls_options = {"tls_context": context, "require_starttls": True}
    if is_implicit:
        tls_options = {"ssl_context": context}
    controller = Controller(smtp, hostname="127.0.0.1", port=free_port(), **tls_options)
    controller.start()
    # In upper case, the bot does not recognise the host as local.
    yield MailServer(host="LOCALHOST", port=controller.port, implicit_tls=is_implicit)
    controller.stop()


def test_email_is_sent_over_tls(group, make_worker, smtp, trusted_context, tls_server):
    group.guest()
    group.schedule()

    make_worker(tls_server, context=trusted_context).deliver_due()

    assert len(smtp.mails) == 1
    assert outbox_states(group.database) == [(MessageState.SENT, None)]


def test_untrusted_certificate_blocks_delivery(group, make_worker, smtp, tls_server):
    group.guest()
    group.schedule()

    make_worker(tls_server).deliver_due()

    assert smtp.mails == []
    assert outbox_states(group.database) == [(MessageState.PENDING, None)]


@pytest.mark.essential
def test_remote_server_without_tls_blocks_delivery(group, make_worker, server, smtp):
    remote = MailServer(host="LOCALHOST", port=server.port, implicit_tls=False)
    group.guest()
    group.schedule()

    make_worker(remote).deliver_due()

    assert smtp.mails == []
    assert outbox_states(group.database) == [(MessageState.PENDING, None)]


@pytest.mark.parametrize(
    ("address", "port", "is_implicit"),
    [
        ("smtps://u:p@mail.example.eu", 465, True),
        ("smtp://mail.example.eu", 587, False),
        ("smtp://mail.example.eu:2525/", 2525, False),
    ],
)
def test_url_sets_port_and_tls_mode(address, port, is_implicit):
    server = parse_server_url(address)

    assert (server.host, server.port) == ("mail.example.eu", port)
    assert server.implicit_tls is is_implicit


@pytest.mark.parametrize(
    "address",
    [
        "mail.example.eu",
        "http://mail.example.eu",
        "smtps://",
        "smtp://a:b",
        "smtp://a/x",
    ],
)
def test_invalid_url_is_rejected(address):
    with pytest.raises(ValueError, match="must look like smtps://"):
        parse_server_url(address)


@pytest.mark.parametrize("password", ["a/b", "a#b", "a?b", "a@b:c", "[a]", "100%"])
def test_password_needs_no_url_encoding(password):
    server = parse_server_url(
        f"smtps://group@example.eu:{password}@mail.example.eu:2465"
    )

    assert (server.user, server.password) == ("group@example.eu", password)
    assert (server.host, server.port) == ("mail.example.eu", 2465)


@pytest.mark.parametrize(
    ("reply", "message"),
    [
        ("550 5.7.30 Basic authentication is not supported.", "Microsoft 365"),
        ("535 5.7.139 SmtpClientAuthentication is disabled.", "Microsoft 365"),
        ("535 5.7.139 The user credentials were incorrect.", "SMTPAuthenticationError"),
    ],
)
def test_disabled_basic_auth_is_recognised(smtp, reply, message):
    controller = Controller(
        smtp,
        hostname="127.0.0.1",
        port=free_port(),
        authenticator=lambda *_: AuthResult(
            success=False, handled=False, message=reply
        ),
        auth_require_tls=False,
    )
    controller.start()
    server = parse_server_url(f"smtp://group:secret@127.0.0.1:{controller.port}")
    try:
        with pytest.raises(NotSentError, match=message), connect(server):
            pass
    finally:
        controller.stop()


def test_unconfirmed_email_is_not_called_undelivered():
    message = OutboxMessage(
        key="k",
        kind=MessageKind.RESTORED,
        sig_id=1,
        object_id=1,
        recipient="mail:1",
        due_at=NOW,
    )

    assert "may not have arrived" in delivery_failed(message, reason=UNCONFIRMED).text


@pytest.mark.essential
@pytest.mark.parametrize("excluded", ["PLAIN", "LOGIN"])
def test_greeting_names_our_domain_and_login_is_utf8(smtp, excluded):
    greetings = set()

    def check(server, session, envelope, mechanism, data):
        greetings.add(session.host_name)
        is_right = data == ("jörg".encode(), "grün$€$".encode())
        return AuthResult(success=is_right, handled=False)

    def server_with(password):
        url = SecretStr(f"smtp://jörg:{password}@127.0.0.1:{controller.port}")
        values = {"convenor_smtp_url": url, "convenor_mail_from": "a@harbour.example"}
        return Settings.model_construct(**values).mail_server

    controller = Controller(
        smtp,
        hostname="127.0.0.1",
        port=free_port(),
        authenticator=check,
        auth_require_tls=False,
        auth_exclude_mechanism=[excluded],
    )
    controller.start()
    try:
        with connect(server_with("grün$€%24")):
            assert greetings == {"harbour.example"}
        with pytest.raises(NotSentError, match="refused"), connect(server_with("ü")):
            pass
    finally:
        controller.stop()
