"""`convenor doctor` tries the sender and a recipient, and sends nothing."""

import pytest
from typer.testing import CliRunner

from bot.cli.application import app

from support.mail.mail_server import FROM
from support.processes import environment_of

pytestmark = pytest.mark.extended

NO_CONNECTOR = "550 5.7.64 TenantAttribution; Relay Access Denied"
UNKNOWN_DOMAIN = "450 4.1.2 Recipient address rejected: Domain not found"
REAL_ADDRESS = ("--mail-to", "guest@example.org")


@pytest.fixture
def doctor(*, slack, sqlite_url, server, smtp, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    environment = environment_of(slack, sqlite_url) | {
        "PORT": "0",
        "CONVENOR_SMTP_URL": f"smtp://{server.host}:{server.port}",
        "CONVENOR_MAIL_FROM": FROM,
    }
    yield lambda *options: CliRunner().invoke(
        app, ["doctor", *options], env=environment, catch_exceptions=False
    )
    assert smtp.mails == []


def test_working_server_passes(doctor):
    result = doctor()

    assert f"✓ Sender {FROM}" in result.output
    assert "✓ Email to other organisations (nothing was sent)" in result.output
    assert result.exit_code == 0


@pytest.mark.parametrize(
    ("stage", "reply", "advice"),
    [
        ("at_recipient", NO_CONNECTOR, "needs a connector"),
        ("at_recipient", "454 4.7.1 Relay access denied", "other organisations as"),
        ("at_sender", "550 5.7.60 Client can't send as this sender", "may send as"),
    ],
)
def test_refusal_fails_with_the_servers_reason(doctor, smtp, stage, reply, advice):
    getattr(smtp, stage).append(reply)

    result = doctor()

    assert f"The server replied “{reply}”." in result.output
    assert advice in result.output
    assert result.exit_code == 1


@pytest.mark.essential
def test_refusing_the_made_up_address_is_no_failure(doctor, smtp):
    smtp.at_recipient.append(UNKNOWN_DOMAIN)

    result = doctor()

    assert "couldn't be tested" in result.output
    assert "--mail-to" in result.output
    assert result.exit_code == 0


def test_real_address_can_be_tried(doctor, smtp):
    smtp.at_recipient.append("550-5.1.1 No such\r\n550 user")

    result = doctor(*REAL_ADDRESS)

    assert "✗ Email to guest@example.org" in result.output
    assert "550 5.1.1 No such" in result.output
    assert "Check the address." in result.output
    assert "✓ Email to guest@example.org" in doctor(*REAL_ADDRESS).output


def test_malformed_address_is_rejected(doctor):
    result = doctor("--mail-to", "a@example.org>\r\nDATA")

    assert "Mail server" not in result.output
    assert result.exit_code == 1
