"""Calendar and email settings: accepted values and error messages."""

import pytest

from bot.cli.mail_checks import check_mail
from bot.settings import SettingsError, load

from support.processes import free_port

REQUIRED = {"slack_bot_token": "xoxb-1-a", "slack_app_token": "xapp-1-a"}


def settings(**values):
    return load(None, **REQUIRED, **values)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("https://convenor.example.eu/", "https://convenor.example.eu"),
        ("https://example.eu/bot", "https://example.eu/bot"),
        ("http://localhost:3000", "http://localhost:3000"),
    ],
)
def test_public_url_loses_trailing_slash(value, expected):
    assert settings(convenor_url=value).convenor_url == expected


@pytest.mark.parametrize(
    "value",
    [
        "convenor.example.eu",
        "http://convenor.example.eu",
        "https://",
        "https://user@convenor.example.eu",
        "https://convenor.example.eu/?a=b",
        "ftp://convenor.example.eu",
    ],
)
def test_invalid_public_url_is_rejected(value):
    with pytest.raises(SettingsError, match="CONVENOR_URL must be a URL such as"):
        settings(convenor_url=value)


def test_smtp_url_requires_sender():
    with pytest.raises(SettingsError, match="needs CONVENOR_MAIL_FROM"):
        settings(convenor_smtp_url="smtps://mail.example.eu")


@pytest.mark.parametrize("value", ["group", "a@b.eu\r\nBcc: c@d.eu", "a@b.eu, c@d.eu"])
def test_sender_must_be_plain_address(value):
    with pytest.raises(
        SettingsError, match="CONVENOR_MAIL_FROM must be an email address"
    ):
        settings(convenor_mail_from=value)


def test_invalid_smtp_url_error_hides_password():
    with pytest.raises(SettingsError) as caught:
        settings(convenor_smtp_url="http://u:hidden@x", convenor_mail_from="a@b.eu")

    assert "CONVENOR_SMTP_URL must look like smtps://" in str(caught.value)
    assert "hidden" not in str(caught.value)


def test_mail_and_public_url_are_off_by_default():
    loaded = settings()

    assert loaded.mail_server is None
    assert loaded.convenor_url is None


def test_doctor_reports_unreachable_smtp_server():
    address = f"smtp://u:hidden@127.0.0.1:{free_port()}"
    loaded = settings(convenor_smtp_url=address, convenor_mail_from="a@b.eu")

    (finding,) = check_mail(loaded, None)

    assert "Check CONVENOR_SMTP_URL" in finding.advice
    assert "hidden" not in finding.advice
    assert list(check_mail(settings(), None)) == []
