"""The operator's command line."""

import json
import re
import socket
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bot.cli import app, main
from bot.cli.demo_group import SAMPLE
from storage.common import engines

from support.processes import environment_of

CHANNEL = "CSIG"


@pytest.fixture
def environment(slack, sqlite_url, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    values = environment_of(slack, sqlite_url, channel=CHANNEL)
    for name, value in (values | {"PORT": "0"}).items():
        monkeypatch.setenv(name, value)
    return monkeypatch


def run(*arguments):
    return CliRunner().invoke(app, list(arguments))


def crosses(output):
    """Return what is not in order, with the advice under it."""
    return re.findall(r"✗ (.*)\n +(.*)", output)


def test_the_doctor_is_content(environment):
    result = run("doctor")

    assert crosses(result.output) == []
    assert "All checks passed. Start the bot with: convenor run" in result.output
    assert result.exit_code == 0


def test_a_new_database_is_no_fault(environment):
    environment.setenv("DATABASE_URL", "sqlite:///new.db")

    result = run("doctor")

    assert "✓ Database (convenor run will upgrade it)" in result.output
    assert result.exit_code == 0


def test_the_doctor_finds_the_bot_outside_the_channel(environment, slack):
    slack.workspace.channels[CHANNEL].members.remove(slack.bot_user_id)

    result = run("doctor")

    ((_, advice),) = crosses(result.output)
    assert advice == "The bot isn't in #sig yet. Type /invite @Convenor there."
    assert result.exit_code == 1


@pytest.mark.parametrize(
    ("name", "value", "found", "advice"),
    [
        ("SLACK_BOT_TOKEN", "xoxb-wrong", "Bot token", "invalid_auth"),
        ("SLACK_APP_TOKEN", "xapp-wrong", "App-level token", "connections:write"),
        ("CONVENOR_CHANNEL", "CNOWHERE", "Channel CNOWHERE", "channel_not_found"),
        ("CONVENOR_CHAIRS", "UNOBODY", "Chair UNOBODY", "Copy member ID"),
        ("DATABASE_URL", "sqlite:////nowhere/x.db", "Database", "unable to open"),
        ("DATABASE_URL", "sqlite:///old.txt", "Database", "not a database"),
        ("PORT", "x", "Settings", "PORT"),
        ("CONVENOR_BACKUPS", "old.txt/backups", "backups", "isn't writable"),
    ],
)
def test_the_doctor_says_what_to_do(environment, name, value, found, advice):
    environment.setenv(name, value)
    Path("old.txt").write_text("no database, " * 100)

    result = run("doctor")

    said = [f"{what}: {how}" for what, how in crosses(result.output)]
    assert any(found in each and advice in each for each in said), result.output
    assert result.exit_code == 1


def test_the_doctor_notices_that_slack_is_unreachable(environment):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # reserved, but refuses connections
        port = closed.getsockname()[1]
        environment.setenv("SLACK_API_URL", f"http://127.0.0.1:{port}")

        result = run("doctor")

    assert "isn't responding" in dict(crosses(result.output))["Bot token"]
    assert result.exit_code == 1


@pytest.mark.parametrize(
    ("error", "advice"),
    [
        ("account_inactive", "Reinstall the app"),
        ("token_revoked", "Reinstall the app"),
        ("token_expired", "Reinstall the app"),
        ("invalid_auth", "Copy the Bot User OAuth Token (xoxb-) again"),
        ("accesslimited", "Ask a workspace admin for details"),
        ("an_unknown_reason", "Ask a workspace admin for details"),
        ("internal_error", "Try again in a minute"),
    ],
)
def test_the_doctor_knows_what_is_wrong_with_a_token(environment, slack, error, advice):
    slack.faults.refuse(error, method="auth.test")

    ((found, said),) = crosses(run("doctor").output)

    assert found == "Bot token"
    assert said.startswith(f"Slack returned {error}. ")
    assert advice in said


def test_the_doctor_says_how_to_set_up_a_group_in_slack(environment):
    environment.delenv("CONVENOR_CHANNEL")
    environment.delenv("CONVENOR_CHAIRS")

    result = run("doctor")

    assert "can type /sig setup in Slack" in result.output
    assert result.exit_code == 0


def test_the_doctor_names_each_missing_permission(environment, slack):
    slack.installation.scopes -= {"files:write", "files:read", "im:write"}

    result = run("doctor")

    (read, write) = sorted(crosses(result.output))
    assert (read[0], write[0]) == ("Permission files:read", "Permission files:write")
    assert "file fields in forms" in read[1]
    assert "uploading the white paper and calendar files to the channel" in write[1]
    assert "Permission im:write is off (optional" in result.output


def test_from_the_sample_group_to_its_paper_twice_the_same(environment, tmp_path):
    as_of = ("--as-of", "2021-11-15")
    assert run("import", str(SAMPLE)).exit_code == 0
    first = run("whitepaper", "draft", *as_of, "--output", "first")
    second = run("whitepaper", "draft", *as_of, "--output", "second")

    assert (first.exit_code, second.exit_code) == (0, 0)
    files = sorted(path.name for path in (tmp_path / "first").iterdir())
    assert files == [
        "coverage.png",
        *("white-paper-0.1.html", "white-paper-0.1.md"),
    ]
    for name in files:
        one = (tmp_path / "first" / name).read_bytes()
        assert one == (tmp_path / "second" / name).read_bytes()
    paper = (tmp_path / "first" / "white-paper-0.1.md").read_text("utf-8")
    printed = re.findall(r"^#+ .* \{#p-(\d+)\}$", paper, re.MULTILINE)
    expected = json.loads(SAMPLE.read_text("utf-8"))["expected"]["in_white_paper"]
    assert sorted(map(int, printed)) == [int(name[2:]) for name in expected]


def test_without_a_group_the_command_line_says_what_to_do(environment):
    result = run("whitepaper", "draft")

    assert "convenor import FILE.json" in result.output


def test_a_folder_that_cannot_be_written_is_named(environment, tmp_path):
    (tmp_path / "file").write_text("in the way")
    run("import", str(SAMPLE))

    result = run("whitepaper", "draft", "--output", "file")

    assert "Can't write to file" in result.output


def test_a_missing_setting_is_one_line(environment, capsys):
    environment.delenv("SLACK_BOT_TOKEN")
    environment.setattr("sys.argv", ["convenor", "run"])

    with pytest.raises(SystemExit) as ended:
        main()

    line = "convenor: SLACK_BOT_TOKEN is not set; see .env.example\n"
    assert (ended.value.code, capsys.readouterr().err) == (1, line)


def test_the_doctor_notices_a_port_that_is_taken(environment):
    with socket.create_server(("127.0.0.1", 0)) as other:
        environment.setenv("PORT", str(other.getsockname()[1]))

        ((_, advice),) = crosses(run("doctor").output)

    assert advice == "Another program is using it. Set another PORT in .env."


@pytest.mark.parametrize("command", ["run", "doctor"])
@pytest.mark.parametrize(
    ("name", "value", "hint"),
    [
        ("SLACK_BOT_TOKEN", "\u201cxoxb-hunter2\u201d", "quotation marks"),
        ("SLACK_APP_TOKEN", "xapp-hunter2\u200b", "stray characters"),
        ("SLACK_BOT_TOKEN", "xoxb-hunter2\nmore", "stray characters"),
        ("DATABASE_URL", "postgresql://me:hunter2@localhost:abc/db", "be a number"),
        ("DATABASE_URL", "postgresql://me:hunter2/db", "be a number"),
        ("DATABASE_URL", "postgresql://me:a@hunter2@localhost/db", "write %40"),
        ("DATABASE_URL", "postgresql://me:a@b/hunter2@localhost/db", "write %40"),
        ("DATABASE_URL", "postgresql://me:a@b:hunter2@localhost/db", "write %40"),
        ("DATABASE_URL", "postgresql://me:a@hunter2?b@localhost/db", "write %40"),
        ("DATABASE_URL", "postgresql://me:a@hunter2=@localhost/db?a=b", "write %40"),
        (
            "DATABASE_URL",
            "postgresql:///db?host=HERE&password=hunter2",
            "Couldn't prepare",
        ),
        ("DATABASE_URL", "sqlite://data/convenor.db", "Use sqlite:///"),
    ],
)
def test_a_mistake_gets_one_line_without_the_secret(
    environment, command, name, value, hint
):
    environment.setenv(name, value.replace("HERE", str(Path.cwd())))
    environment.setattr("logging.basicConfig", lambda **_: None)

    result = run(command)

    assert isinstance(result.exception, SystemExit)
    assert hint in result.output
    assert "hunter2" not in result.output
    assert command == "doctor" or len(result.output.splitlines()) == 1


def test_the_version_is_said():
    assert re.fullmatch(r"convenor \d+\.\d+\.\d+\n", run("--version").output)


def test_what_is_not_installed_comes_with_a_command_that_works_here(
    environment, capsys
):
    environment.setattr(engines, "find_spec", lambda _: None)
    environment.setattr(sys, "argv", ["convenor", "migrate"])
    environment.setenv("DATABASE_URL", "postgresql://localhost/x")

    with pytest.raises(SystemExit):
        main()

    command = f"{sys.executable} -m pip install 'convenor[postgres]'"
    assert command in capsys.readouterr().err
