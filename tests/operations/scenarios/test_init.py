"""`convenor init` in an empty folder, against the local Slack."""

import json
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
from typer.testing import CliRunner

from bot.cli import app
from bot.playground import manifest
from bot.settings import load

ENV = Path(".env")


@pytest.fixture
def init(slack, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PORT", "0")

    def run(*arguments, typed=()):
        line = ["init", "--slack-api-url", slack.api_url, *arguments]
        text = "".join(f"{each}\n" for each in typed)
        result = CliRunner().invoke(app, line, input=text, catch_exceptions=False)
        assert slack.bot_token not in result.output
        assert slack.app_token not in result.output
        return result

    return run


@pytest.fixture
def flags(slack):
    return "--bot-token", slack.bot_token, "--app-token", slack.app_token


def test_two_pasted_tokens_are_enough_to_run(slack, init):
    result = init(typed=[f" {slack.bot_token} ", slack.app_token])

    assert "All checks passed" in result.output
    assert "/sig setup" in result.output
    assert ENV.stat().st_mode & 0o777 == 0o600
    assert load().slack_bot_token.get_secret_value() == slack.bot_token
    assert [each.name for each in Path().iterdir()] == [".env"]
    (link,) = (each for each in result.output.split() if "manifest_json" in each)
    assert link == init("--link").output.strip()
    (filled_in,) = parse_qs(urlsplit(link).query)["manifest_json"]
    assert json.loads(filled_in) == manifest.load_manifest()


def test_a_wrong_paste_is_asked_for_again(slack, init):
    quoted = f"“{slack.bot_token}”"

    result = init(typed=[slack.app_token, quoted, slack.bot_token, slack.app_token])

    assert "must start with xoxb-" in result.output
    assert "quotation marks" in result.output
    assert result.exit_code == 0


def test_flags_replace_the_questions(init, flags):
    assert init(*flags).exit_code == 0


def test_a_token_that_slack_refuses_is_a_failure(slack, init):
    result = init("--bot-token", "xoxb-wrong", "--app-token", slack.app_token)

    assert "invalid_auth" in result.output
    assert result.exit_code == 1


@pytest.mark.parametrize("typed", [[], ["n"], [""]])
def test_an_existing_file_stays_without_a_yes(init, flags, typed):
    ENV.write_text("SLACK_BOT_TOKEN=xoxb-old\n")

    result = init(*flags, typed=typed)

    assert "add --yes" in result.output
    assert result.exit_code == 1
    assert ENV.read_text() == "SLACK_BOT_TOKEN=xoxb-old\n"


def test_after_a_yes_only_the_tokens_change(init, flags):
    ENV.write_text("# mine\nexport SLACK_BOT_TOKEN=xoxb-old\nCONVENOR_NAME=Ageing")

    assert init(*flags, "--yes").exit_code == 0

    assert ENV.read_text().startswith("# mine\nCONVENOR_NAME=Ageing\n")
    assert "xoxb-old" not in ENV.read_text()
    assert ENV.stat().st_mode & 0o777 == 0o600


def test_giving_up_halfway_writes_nothing(slack, init):
    assert init(typed=[slack.bot_token]).exit_code == 1
    assert not ENV.exists()
