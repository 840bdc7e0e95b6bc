"""Emails are sent once and encrypted, however the mail server behaves."""

import socket
import ssl
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from itertools import pairwise

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from sqlmodel import select

from bot.delivery import NotSentError
from bot.delivery.email import connected
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.email.server import MailServer, read_server
from storage.tables import OutboxRow

from support.calendar_group import in_days
from support.mail_server import NOWHERE, free_port, hang_up, rows
from support.paths import DATA

# A certificate for localhost, made for these tests; nothing else trusts it.
PEM = DATA / "mail_server.pem"


def test_a_server_that_is_not_there_is_tried_again(
    group, start, server, postbox, clock
):
    group.guest()
    group.schedule()
    start(NOWHERE).deliver_due()
    assert rows(group.database) == [(MessageState.PENDING, None)]
    clock.later(minutes=6)

    start(server).deliver_due()

    assert len(postbox.mails) == 1
    assert rows(group.database) == [(MessageState.SENT, None)]


def test_a_server_that_does_not_answer_is_asked_once_for_all(group, start):
    for number in range(3):
        group.guest(f"guest{number}@example.eu")
    group.schedule()
    callers = []
    with socket.create_server(("127.0.0.1", 0)) as silent, ThreadPoolExecutor() as pool:
        port = silent.getsockname()[1]
        pool.submit(hang_up, silent, callers)

        start(MailServer(host="127.0.0.1", port=port, is_implicit=False)).deliver_due()
        silent.shutdown(socket.SHUT_RDWR)

    assert len(callers) == 1
    assert [state for state, _ in rows(group.database)] == [MessageState.PENDING] * 3


@pytest.mark.parametrize("where", ["answers", "at_recipient"])
def test_a_busy_server_is_tried_again(group, worker, postbox, clock, where):
    group.guest()
    group.schedule()
    getattr(postbox, where).append("451 try later")
    worker.deliver_due()
    assert rows(group.database) == [(MessageState.PENDING, None)]
    clock.later(minutes=6)

    worker.deliver_due()

    assert len(postbox.mails) == 1


def test_a_server_may_take_its_time(group, worker, postbox):
    group.guest()
    group.schedule()
    postbox.seconds = 6

    worker.deliver_due()

    assert rows(group.database) == [(MessageState.SENT, None)]


def wait_for_next_try(group, clock):
    """Put the clock forward to when the e-mail is tried again, if it is."""
    with group.database.read() as session:
        query = select(OutboxRow.retry_at).where(
            OutboxRow.kind == MessageKind.MEETING_MAIL.value,
            OutboxRow.state == MessageState.PENDING,
        )
        clock.moment = session.exec(query).first() or clock.moment


def test_a_server_that_is_never_ready_is_asked_for_days_and_told_of_once(
    group, worker, postbox, slack, clock
):
    group.guest()
    group.schedule()
    postbox.at_recipient += ["450 come back later"] * 1000
    tried = []
    before = len(slack.person("UCHAIR").direct_messages())
    while rows(group.database)[0][0] is MessageState.PENDING:
        tried.append(clock())
        worker.deliver_due()
        wait_for_next_try(group, clock)
    worker.deliver_due()
    assert len(tried) == 1000 - len(postbox.at_recipient)

    pauses = [(b - a).total_seconds() // 60 for a, b in pairwise(tried)]
    assert pauses[:5] == [5, 15, 45, 135, 135]
    assert timedelta(days=4) < tried[-1] - tried[0] < timedelta(days=5)
    assert rows(group.database)[0][0] is MessageState.FAILED
    (told,) = slack.person("UCHAIR").direct_messages()[before:]
    assert "didn't accept it after several attempts" in told.text


def test_an_invitation_is_given_up_before_its_meeting_begins(
    group, worker, postbox, clock
):
    group.guest()
    meeting = group.schedule(in_days(1))
    postbox.answers += ["451 come back later"] * 1000
    while rows(group.database)[0][0] is MessageState.PENDING:
        worker.deliver_due()
        wait_for_next_try(group, clock)

    assert rows(group.database)[0][0] is MessageState.FAILED
    assert timedelta() < meeting.starts_at - clock() <= timedelta(minutes=5)


@pytest.mark.parametrize(
    "refusal",
    [
        ("answers", "the mail server rejected this email (550)"),
        ("at_recipient", "the mail server rejected this address (550)"),
    ],
)
def test_a_server_that_says_never_is_believed(group, worker, postbox, slack, refusal):
    where, why = refusal
    group.guest()
    group.schedule()
    getattr(postbox, where).append("550 no such mailbox")

    worker.deliver_due()
    worker.deliver_due()

    assert postbox.mails == []
    assert rows(group.database) == [(MessageState.FAILED, why)]
    told = slack.person("UCHAIR").direct_messages()[-1].text
    assert f"to a guest by email couldn't be delivered: {why}." in told
    assert "/meeting guests" in told


def test_an_e_mail_whose_answer_is_lost_is_not_sent_twice(
    group, worker, postbox, clock
):
    group.guest()
    group.schedule()
    postbox.hangs_up = True
    worker.deliver_due()
    postbox.hangs_up = False
    clock.later(minutes=10)

    worker.deliver_due()

    assert len(postbox.mails) == 1
    ((state, reason),) = rows(group.database)
    assert state is MessageState.FAILED
    assert reason == "I couldn't confirm whether the email was sent"


def test_a_worker_that_died_over_an_e_mail_does_not_send_it_twice(
    group, start, server, postbox, clock
):
    group.guest()
    group.schedule()
    worker = start(server)
    while (message := worker._claim()) is not None:  # and then it dies
        last = message
    assert last is not None
    clock.later(minutes=2)

    start(server).deliver_due()

    assert postbox.mails == []
    assert rows(group.database)[0][0] is MessageState.FAILED


def test_the_password_is_used_and_never_printed(group, start, postbox):
    seen = []

    def check(server, session, envelope, mechanism, data):
        seen.append((data.login, data.password))
        return AuthResult(success=True)

    controller = Controller(
        postbox,
        hostname="127.0.0.1",
        port=free_port(),
        authenticator=check,
        auth_require_tls=False,
    )
    controller.start()
    address = f"smtp://group%40example.eu:p%3Aw@127.0.0.1:{controller.port}"
    server = read_server(address)
    group.guest()
    group.schedule()

    start(server).deliver_due()
    controller.stop()

    assert len(postbox.mails) == 1
    assert seen == [(b"group@example.eu", b"p:w")]
    assert "p:w" not in repr(server)


@pytest.fixture
def trusted():
    """Trust the certificate of the tests' mail server, and no other."""
    return ssl.create_default_context(cafile=PEM)


@pytest.fixture(params=["from the first byte", "STARTTLS"])
def encrypting(request, postbox):
    """A mail server that takes nothing in the clear."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(PEM)
    is_implicit = request.param != "STARTTLS"
    how = {"tls_context": context, "require_starttls": True}
    if is_implicit:
        how = {"ssl_context": context}
    controller = Controller(postbox, hostname="127.0.0.1", port=free_port(), **how)
    controller.start()
    # Written so, it is not on this same machine as far as the bot knows.
    yield MailServer(host="LOCALHOST", port=controller.port, is_implicit=is_implicit)
    controller.stop()


def test_e_mails_are_handed_over_encrypted(group, start, postbox, trusted, encrypting):
    group.guest()
    group.schedule()

    start(encrypting, context=trusted).deliver_due()

    assert len(postbox.mails) == 1
    assert rows(group.database) == [(MessageState.SENT, None)]


def test_a_server_that_cannot_prove_its_name_gets_nothing(
    group, start, postbox, encrypting
):
    group.guest()
    group.schedule()

    start(encrypting).deliver_due()

    assert postbox.mails == []
    assert rows(group.database) == [(MessageState.PENDING, None)]


def test_a_server_elsewhere_that_knows_no_encryption_gets_nothing(
    group, start, server, postbox
):
    elsewhere = MailServer(host="LOCALHOST", port=server.port, is_implicit=False)
    group.guest()
    group.schedule()

    start(elsewhere).deliver_due()

    assert postbox.mails == []
    assert rows(group.database) == [(MessageState.PENDING, None)]


@pytest.mark.parametrize(
    ("address", "port", "is_implicit"),
    [
        ("smtps://u:p@mail.example.eu", 465, True),
        ("smtp://mail.example.eu", 587, False),
        ("smtp://mail.example.eu:2525/", 2525, False),
    ],
)
def test_an_address_says_how_to_connect(address, port, is_implicit):
    server = read_server(address)

    assert (server.host, server.port) == ("mail.example.eu", port)
    assert server.is_implicit is is_implicit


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
def test_any_other_address_is_refused(address):
    with pytest.raises(ValueError, match="must look like smtps://"):
        read_server(address)


@pytest.mark.parametrize("password", ["a/b", "a#b", "a?b", "a@b:c", "[a]", "100%"])
def test_a_password_may_be_written_as_it_is(password):
    server = read_server(f"smtps://group@example.eu:{password}@mail.example.eu:2465")

    assert (server.user, server.password) == ("group@example.eu", password)
    assert (server.host, server.port) == ("mail.example.eu", 2465)


@pytest.mark.parametrize(
    ("answer", "words"),
    [
        ("550 5.7.30 Basic authentication is not supported.", "Microsoft 365"),
        ("535 5.7.139 SmtpClientAuthentication is disabled.", "Microsoft 365"),
        ("535 5.7.139 The user credentials were incorrect.", "SMTPAuthenticationError"),
    ],
)
def test_a_server_that_takes_no_passwords_is_recognised(postbox, answer, words):
    controller = Controller(
        postbox,
        hostname="127.0.0.1",
        port=free_port(),
        authenticator=lambda *_: AuthResult(
            success=False, handled=False, message=answer
        ),
        auth_require_tls=False,
    )
    controller.start()
    server = read_server(f"smtp://group:secret@127.0.0.1:{controller.port}")
    try:
        with pytest.raises(NotSentError, match=words), connected(server):
            pass
    finally:
        controller.stop()
