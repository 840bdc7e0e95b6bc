"""`convenor init` in an empty folder, against the local Slack."""

import json
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.playground import manifest
from bot.settings import load

pytestmark = pytest.mark.extended

ENV = Path(".env")


@pytest.fixture
def init(slack, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PORT", "0")

    def run(*arguments, answers=()):
        line = ["init", "--slack-api-url", slack.api_url, *arguments]
        text = "".join(f"{answer}\n" for answer in answers)
        result = CliRunner().invoke(app, line, input=text, catch_exceptions=False)
        assert slack.bot_token not in result.output
        assert slack.app_token not in result.output
        return result

    return run


@pytest.fixture
def flags(slack):
    return "--bot-token", slack.bot_token, "--app-token", slack.app_token


def test_init_with_two_tokens_writes_env_file(slack, init):
    result = init(answers=[f" {slack.bot_token} ", slack.app_token])

    assert "All checks passed" in result.output
    assert "/sig setup" in result.output
    assert ENV.stat().st_mode & 0o777 == 0o600
    assert load().slack_bot_token.get_secret_value() == slack.bot_token
    assert [path.name for path in Path().iterdir()] == [".env"]
    (link,) = (word for word in result.output.split() if "manifest_json" in word)
    assert link == init("--link").output.strip()
    (filled_in,) = parse_qs(urlsplit(link).query)["manifest_json"]
    assert json.loads(filled_in) == manifest.load_manifest()


def test_invalid_token_is_prompted_again(slack, init):
    quoted = f"“{slack.bot_token}”"

    result = init(answers=[slack.app_token, quoted, slack.bot_token, slack.app_token])

    assert "must start with xoxb-" in result.output
    assert "quotation marks" in result.output
    assert result.exit_code == 0


def test_flags_skip_prompts(init, flags):
    assert init(*flags).exit_code == 0


def test_rejected_token_exits_with_error(slack, init):
    result = init("--bot-token", "xoxb-wrong", "--app-token", slack.app_token)

    assert "invalid_auth" in result.output
    assert result.exit_code == 1


@pytest.mark.parametrize("answers", [[], ["n"], [""]])
def test_existing_env_file_is_kept_without_confirmation(init, flags, answers):
    ENV.write_text("SLACK_BOT_TOKEN=xoxb-old\n")

    result = init(*flags, answers=answers)

    assert "add --yes" in result.output
    assert result.exit_code == 1
    assert ENV.read_text() == "SLACK_BOT_TOKEN=xoxb-old\n"


def test_overwrite_changes_only_tokens(init, flags):
    ENV.write_text("# mine\nexport SLACK_BOT_TOKEN=xoxb-old\nCONVENOR_NAME=Ageing")

    assert init(*flags, "--yes").exit_code == 0

    assert ENV.read_text().startswith("# mine\nCONVENOR_NAME=Ageing\n")
    assert "xoxb-old" not in ENV.read_text()
    assert ENV.stat().st_mode & 0o777 == 0o600


def test_aborted_init_writes_nothing(slack, init):
    assert init(answers=[slack.bot_token]).exit_code == 1
    assert not ENV.exists()


@pytest.mark.essential
@pytest.mark.parametrize(
    "wrong", [("--bot-token", "xoxb-wrong"), ("--app-token", "xapp-wrong")]
)
def test_rejected_token_does_not_replace_working_ones(init, flags, wrong):
    init(*flags)
    working = ENV.read_text()

    result = init(*flags, *wrong, "--yes")

    assert "invalid_auth" in result.output
    assert ".env hasn't been changed" in result.output
    assert result.exit_code == 1
    assert ENV.read_text() == working


def test_tokens_that_cannot_be_checked_replace_nothing(slack, init, flags):
    ENV.write_text("SLACK_BOT_TOKEN=xoxb-old\n")
    slack.faults.refuse("service_unavailable", method="auth.test")

    assert "Try again in a minute" in init(*flags, "--yes").output
    assert ENV.read_text() == "SLACK_BOT_TOKEN=xoxb-old\n"
