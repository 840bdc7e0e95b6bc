"""The operator's command line."""

import json
import re
import socket
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bot.cli.application import app, main
from bot.cli.demo_group import SAMPLE
from storage.common import engines

from support.exchange.exchange_files import CORPUS
from support.processes import environment_of

pytestmark = pytest.mark.extended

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


def failed_checks(output):
    """Return each failed check with its hint."""
    return re.findall(r"✗ (.*)\n +(.*)", output)


def test_doctor_passes(environment):
    result = run("doctor")

    assert failed_checks(result.output) == []
    assert "All checks passed. Start the bot with: convenor run" in result.output
    assert result.exit_code == 0


def test_doctor_accepts_new_database(environment):
    environment.setenv("DATABASE_URL", "sqlite:///new.db")

    result = run("doctor")

    assert "✓ Database (convenor run will upgrade it)" in result.output
    assert "No group yet" in result.output
    assert result.exit_code == 0


def test_doctor_mentions_restoring_until_there_is_a_group(environment):
    assert "convenor restore FILE" in run("doctor").output

    run("import", str(SAMPLE), "--yes")

    assert "convenor restore" not in run("doctor").output


def test_doctor_reports_bot_not_in_channel(environment, slack):
    slack.workspace.channels[CHANNEL].members.remove(slack.bot_user_id)

    result = run("doctor")

    ((_, hint),) = failed_checks(result.output)
    assert hint == "The bot isn't in #sig yet. Type /invite @Convenor there."
    assert result.exit_code == 1


@pytest.mark.parametrize(
    ("name", "value", "check", "hint"),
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
def test_doctor_gives_hint_for_bad_setting(environment, name, value, check, hint):
    environment.setenv(name, value)
    Path("old.txt").write_text("no database, " * 100)

    result = run("doctor")

    failures = [f"{name}: {remedy}" for name, remedy in failed_checks(result.output)]
    assert any(check in failure and hint in failure for failure in failures), (
        result.output
    )
    assert result.exit_code == 1


def test_doctor_reports_unreachable_slack(environment):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # reserved, but refuses connections
        port = closed.getsockname()[1]
        environment.setenv("SLACK_API_URL", f"http://127.0.0.1:{port}")

        result = run("doctor")

    assert "isn't responding" in dict(failed_checks(result.output))["Bot token"]
    assert result.exit_code == 1


@pytest.mark.parametrize(
    ("error", "hint"),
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
def test_doctor_explains_token_errors(environment, slack, error, hint):
    slack.faults.refuse(error, method="auth.test")

    ((check, message),) = failed_checks(run("doctor").output)

    assert check == "Bot token"
    assert message.startswith(f"Slack returned {error}. ")
    assert hint in message


def test_doctor_suggests_no_setup_if_the_database_is_damaged(environment, tmp_path):
    (tmp_path / "damaged.db").write_text("Not a database")
    environment.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/damaged.db")
    environment.delenv("CONVENOR_CHANNEL")
    environment.delenv("CONVENOR_CHAIRS")

    output = run("doctor").output

    assert "Bot token" in output
    assert "/sig setup" not in output


def test_doctor_suggests_sig_setup_without_channel(environment):
    environment.delenv("CONVENOR_CHANNEL")
    environment.delenv("CONVENOR_CHAIRS")

    result = run("doctor")

    assert "can type /sig setup in Slack" in result.output
    assert result.exit_code == 0


def test_doctor_lists_missing_scopes(environment, slack):
    slack.installation.scopes -= {"files:write", "files:read", "im:write"}

    result = run("doctor")

    (read, write) = sorted(failed_checks(result.output))
    assert (read[0], write[0]) == ("Permission files:read", "Permission files:write")
    assert "file fields in forms" in read[1]
    assert "uploading the white paper and calendar files to the channel" in write[1]
    assert "Permission im:write is off (optional" in result.output


@pytest.mark.slow
def test_sample_draft_is_reproducible(environment, tmp_path):
    as_of = ("--as-of", "2021-11-15")
    assert run("import", str(CORPUS)).exit_code == 0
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
    numbers = re.findall(r"^#+ .* \{#p-(\d+)\}$", paper, re.MULTILINE)
    expected = json.loads(CORPUS.read_text("utf-8"))["expected"]["in_white_paper"]
    assert sorted(map(int, numbers)) == [int(name[2:]) for name in expected]


def test_draft_without_group_suggests_import(environment):
    result = run("whitepaper", "draft")

    assert "convenor import FILE.json" in result.output
    assert "convenor init and convenor run, then type /sig setup" in result.output


@pytest.mark.slow
def test_unwritable_output_folder_is_reported(environment, tmp_path):
    (tmp_path / "file").write_text("in the way")
    run("import", str(CORPUS))

    result = run("whitepaper", "draft", "--output", "file")

    assert "Can't write to file" in result.output


def test_missing_setting_prints_one_line(environment, capsys):
    environment.delenv("SLACK_BOT_TOKEN")
    environment.setattr("sys.argv", ["convenor", "run"])

    with pytest.raises(SystemExit) as caught:
        main()

    line = "convenor: SLACK_BOT_TOKEN is not set; run convenor init; see .env.example\n"
    assert (caught.value.code, capsys.readouterr().err) == (1, line)


def test_doctor_reports_port_in_use(environment):
    environment.setattr("bot.cli.checks._TIMEOUT_SECONDS", 0.05)  # it never answers
    with socket.create_server(("127.0.0.1", 0)) as other:
        environment.setenv("PORT", str(other.getsockname()[1]))

        ((_, hint),) = failed_checks(run("doctor").output)

    assert hint == "Another program is using it. Set another PORT in .env."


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
def test_bad_setting_error_hides_secret(environment, command, name, value, hint):
    environment.setenv(name, value.replace("HERE", str(Path.cwd())))
    environment.setattr("logging.basicConfig", lambda **_: None)

    result = run(command)

    assert isinstance(result.exception, SystemExit)
    assert hint in result.output
    assert "hunter2" not in result.output
    assert command == "doctor" or len(result.output.splitlines()) == 1


def test_version_flag():
    assert re.fullmatch(r"convenor \d+\.\d+\.\d+\n", run("--version").output)


@pytest.mark.essential
def test_missing_extra_prints_install_command(environment, capsys):
    environment.setattr(engines, "find_spec", lambda _: None)
    environment.setattr(sys, "argv", ["convenor", "migrate"])
    environment.setenv("DATABASE_URL", "postgresql://localhost/x")

    with pytest.raises(SystemExit):
        main()

    command = f"{sys.executable} -m pip install 'convenor[postgres]'"
    assert command in capsys.readouterr().err


@pytest.mark.essential
@pytest.mark.parametrize("command", ["run", "doctor", "migrate"])
def test_old_sqlite_is_refused_with_advice(environment, command):
    environment.setattr("sqlite3.sqlite_version_info", (3, 34, 1))
    environment.setattr("sqlite3.sqlite_version", "3.34.1")
    environment.setattr("logging.basicConfig", lambda **_: None)

    result = run(command)

    assert "SQLite 3.34.1, but Convenor needs 3.35 or newer" in result.output
    assert "PostgreSQL" in result.output
    assert result.exit_code == 1


@pytest.mark.essential
@pytest.mark.parametrize(
    ("command", "switch"),
    [("", "--version"), ("restore", "--yes"), ("whitepaper import", "--help")],
)
def test_help_shows_switches_without_a_value(command, switch):
    output = run(*command.split(), "--help").output

    assert re.search(rf"{switch} +[A-Z][a-z]", output)


@pytest.mark.parametrize("group", ["", "whitepaper", "meeting", "practice", "model"])
def test_help_cuts_no_description_short(group):
    _, commands = run(*group.split(), "--help").output.split("Commands:")

    assert "..." not in commands


@pytest.mark.parametrize("has_folder", [True, False])
def test_restore_says_whether_the_bot_can_start(environment, has_folder):
    environment.setenv("CONVENOR_TEMPLATES", "." if has_folder else "lost")
    run("backup", "backup.zip")

    result = run("restore", "backup.zip", "--yes")

    assert result.exit_code == 0
    assert "Backup restored" in result.output
    assert ("You can start" in result.output) == has_folder
    assert ("CONVENOR_TEMPLATES" in result.output) != has_folder
