"""`convenor doctor --live`."""

import re
import signal
import time

import pytest
from slack_sdk import WebClient
from typer.testing import CliRunner

from bot.cli.application import app
from bot.cli.live import examples
from bot.cli.live.round_trip import RoundTrip
from bot.features.registry import RENDERERS

from support.clocks import tick
from support.processes import environment_of

pytestmark = pytest.mark.extended

AGREED = ("--live", "--user", "UCHAIR", "--yes")
VALID = {"blocks": [{"type": "divider"}]}


@pytest.fixture(autouse=True)
def environment(slack, sqlite_url, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    values = environment_of(slack, sqlite_url, channel="CSIG")
    for name, value in (values | {"PORT": "0"}).items():
        monkeypatch.setenv(name, value)


@pytest.fixture
def client(slack, monkeypatch):
    """A client whose pauses pass in the simulator's time."""
    monkeypatch.setattr(time, "sleep", slack.rate_limits.advance)
    return WebClient(slack.bot_token, base_url=slack.api_url, retry_handlers=[])


def doctor(*arguments, typed=None):
    return CliRunner().invoke(app, ["doctor", *arguments], input=typed)


def left_behind(slack):
    return [*slack.person("UCHAIR").direct_messages(), *slack.workspace.files]


def failures(client, after_step=lambda _: None):
    found = {}

    def show(result):
        if result.advice:
            found[result.name] = result.advice
        after_step(result.name)

    RoundTrip(client, "UCHAIR", show).run()
    return found


@pytest.mark.slow
def test_live_check_passes_and_leaves_nothing(slack, client):
    result = doctor("--live", typed="uchair\ny\n")

    report = result.output.partition("bug report")[2]
    count = len(examples.load())
    assert result.exit_code == 0, result.output
    assert f"({count} of {count} accepted)" in report
    assert not re.search(r"(?i)xox|xapp|chair|http|playground", report)
    assert left_behind(slack) == slack.rate_limited == slack.complaints == []
    posts = [call for call in slack.calls if call.method == "chat.postMessage"]
    assert [call.args["channel"] for call in posts] == ["UCHAIR"]


def test_every_message_kind_has_an_example():
    assert {f"message {kind}" for kind in RENDERERS} <= examples.load().keys()


@pytest.mark.parametrize(
    ("arguments", "typed", "expected"),
    [
        ("--live", "", "Add --user"),
        ("--live", "UCHAIR\n\n", "Nothing has been sent"),
        ("--live --user UCHAIR", "", "add --yes"),
        ("--live --yes --user CSIG", "", "isn't a member ID"),
        ("--live --yes --user UCHAIR,UMEMBER", "", "isn't a member ID"),
        ("--live --yes --user UNOBODY", "", "Copy member ID"),
        ("--live --yes --user U0CONVENOR", "", "This is a bot"),
        ("--live --workspace T1", "", "Leave out --workspace"),
        ("--yes --user UCHAIR", "", "need --live"),
    ],
)
def test_nothing_is_sent_without_a_persons_consent(slack, arguments, typed, expected):
    result = doctor(*arguments.split(), typed=typed)

    assert result.exit_code == 1
    assert expected in result.output
    assert not slack.workspace.published


def test_live_check_waits_for_the_other_checks(slack):
    slack.faults.refuse("invalid_auth", method="auth.test")

    assert "will start once these checks pass" in doctor(*AGREED).output
    assert not slack.workspace.published


@pytest.mark.parametrize(
    ("method", "error", "step", "hint", "left"),
    [
        ("chat.postMessage", "messages_tab_disabled", "Post", "Messages Tab", 0),
        ("chat.update", "edit_window_closed", "Update", "workspace admin", 0),
        ("conversations.history", "missing_scope", "Find", "im:history", 1),
        ("files.getUploadURLExternal", "file_uploads_disabled", "Upload", "allow", 0),
        ("files.completeUploadExternal", "access_denied", "Upload", "policy", 0),
        ("files.info", "missing_scope", "Download", "files:read", 0),
        ("files.delete", "cant_delete_file", "Delete the file", "still in", 1),
        ("chat.delete", "cant_delete_message", "Delete", "still in", 2),
    ],
)
def test_failed_step_says_what_to_do(slack, client, *, method, error, step, hint, left):
    slack.faults.refuse(error, 99, method=method)

    found = failures(client)

    name, advice = next(iter(found.items()))
    assert name.startswith(step)
    assert hint in advice
    assert len(left_behind(slack)) == left
    assert ("still in" in str(found)) == bool(left)


@pytest.mark.parametrize(
    "method", ["chat.postMessage", "files.completeUploadExternal", "files.delete"]
)
def test_call_without_an_answer_is_cleaned_up(slack, client, method):
    slack.faults.lose_answer(4, method=method)

    failures(client)

    assert left_behind(slack) == []


@pytest.mark.essential
def test_edit_without_a_time_is_reported(slack, client):
    def forget_edit(step):
        if step == "Update the message":
            (message,) = slack.person("UCHAIR").direct_messages()
            slack.workspace.channels[message.channel].messages[message.ts].edited = None

    found = failures(client, forget_edit)

    assert list(found) == ["Read when the message was edited"]
    assert "restore a backup" in str(found)


def test_failed_update_is_not_reported_twice(slack, client):
    slack.faults.refuse("edit_window_closed", method="chat.update")

    assert list(failures(client)) == ["Update the message"]


@pytest.mark.parametrize("step", ["Post a message", "Upload a file", "Delete the file"])
def test_ctrl_c_cleans_up(slack, client, step):
    pending = {step}

    def interrupt(name):
        if name in pending:
            pending.clear()
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        failures(client, interrupt)

    assert left_behind(slack) == []


@pytest.mark.essential
@pytest.mark.parametrize("method", ["chat.postMessage", "files.completeUploadExternal"])
def test_unconfirmed_deletion_is_not_reported_as_done(slack, client, method):
    slack.faults.server_error(99, method=method)

    assert "may arrive late" in str(failures(client))


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP])
def test_stop_signal_cleans_up(slack, client, number):
    def stop(step):
        if step == "Upload a file":
            assert signal.getsignal(number) is signal.default_int_handler
            signal.raise_signal(number)

    with pytest.raises(KeyboardInterrupt):
        failures(client, stop)

    assert left_behind(slack) == []


def test_earlier_messages_are_not_read(slack, client):
    failures(client)

    reads = [call for call in slack.calls if call.method == "conversations.history"]
    starts = [float(call.args["oldest"]) for call in reads]
    assert max(starts) - min(starts) < 600


@pytest.mark.parametrize("status", [403, 429, 503])
def test_error_page_is_reported_by_its_status(slack, client, status):
    slack.faults.server_error(99, status=status, method="chat.update")
    slack.faults.server_error(99, status=status, method="auth.test")

    for advice in (failures(client)["Update the message"], doctor().output):
        assert re.search(
            f"127.0.0.1 got an error page .HTTP {status}.*firewall", advice
        )
        assert "upstream error" not in advice


def test_skipped_steps_are_named(slack, client):
    slack.faults.refuse("access_denied", method="chat.postMessage")
    steps = []

    failures(client, steps.append)

    assert "not tested" in steps[-1]


def test_each_deletion_reports_its_own_error(slack, client):
    slack.faults.refuse("cant_delete_file", method="files.delete")
    slack.faults.refuse("cant_delete_message", method="chat.delete")

    found = failures(client)

    assert "cant_delete_file" in found["Delete the file"]
    assert "cant_delete_message" in found["Delete the file's message"]


@pytest.mark.slow
def test_channel_of_a_stored_group_is_checked(slack, convenor, monkeypatch):
    monkeypatch.delenv("CONVENOR_CHANNEL")
    assert "✓ Channel CSIG" in doctor().output

    slack.workspace.channels["CSIG"].archived = True
    assert "✗ Channel CSIG" in doctor().output


def test_rejected_proxy_login_is_named(slack):
    slack.faults.server_error(status=407, method="auth.test")

    assert "login in HTTPS_PROXY" in doctor().output


def test_optional_permission_is_not_required(slack, client):
    slack.installation.scopes -= {"im:write", "mpim:write"}

    assert failures(client) == {}


def test_lost_metadata_and_altered_file_are_noticed(slack, client):
    def alter(_):
        for message in slack.workspace.direct_channel("UCHAIR").messages.values():
            message.metadata = None
        for file in slack.workspace.files.values():
            file.data = file.data.upper()

    found = failures(client, alter)

    assert "sent twice" in found["Find the message by its metadata"]
    assert "differs" in found["Download the file"]
    assert left_behind(slack) == []


@pytest.mark.essential
def test_rejected_examples_are_named_after_a_rate_limit(slack, client):
    slack.faults.rate_limit(2, method="blocks.validate")
    broken = {name: {"blocks": [{"type": "header"}]} for name in "abcde"}

    result = examples.check(client, broken | {"f": {"view": {}}, "g": VALID})

    assert "1 of 7 accepted" in result.name
    assert "Slack rejected a at /0, b at /0, c at /0 and 2 more: " in result.advice
    assert "Slack rejected f at /: " in result.advice


def test_home_and_validation_failures_are_reported(slack):
    slack.installation.home_tab = False
    slack.faults.refuse("unknown_method", method="blocks.validate")

    result = doctor(*AGREED)

    assert "turn on App Home, Home Tab" in result.output
    assert "stopped early. Slack returned unknown_method" in result.output
    assert "2 to fix. Run convenor doctor --live again" in result.output
    assert result.exit_code == 1


@pytest.mark.slow
def test_running_bot_restores_the_home_tab(slack, convenor):
    slack.faults.refuse("unknown_method", method="blocks.validate")
    slack.event("app_home_opened", user="UCHAIR", tab="home")
    home = slack.wait_until(lambda: slack.workspace.homes.get("UCHAIR"))

    assert "✓ Publish the Home tab" in doctor(*AGREED).output
    tick(convenor)

    slack.wait_until(lambda: "test page" not in str(home.body))
