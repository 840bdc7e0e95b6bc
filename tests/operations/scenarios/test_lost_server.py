"""The manual's way back from a lost server, and the buttons of the lost period."""

import os
import re
import shlex
import shutil
import subprocess
from datetime import timedelta

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Role
from storage import migrate

from support.clocks import tick
from support.databases import stored
from support.groups import assign_role
from support.paths import ROOT
from support.processes import environment_of, wait_for
from support.slack.setup_forms import fill

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(
        not (shutil.which("restic") or os.getenv("CI")),
        reason="restic is not installed",
    ),
]
CHANNEL = "CSIG"
RECIPE, RECOVERY = (ROOT / "docs/backups.md").read_text().split("## The server is gone")


@pytest.fixture(params=["sqlite", "postgresql"])
def database_url(request, tmp_path, monkeypatch):
    monkeypatch.setenv("CONVENOR_BACKUPS", str(tmp_path / "backups"))
    monkeypatch.setenv("RESTIC_CACHE_DIR", str(tmp_path / "cache"))
    monkeypatch.chdir(tmp_path)
    return request.getfixturevalue(f"{request.param}_url")


def commands(text):
    lines = re.search(r"(?s)```sh\n(.*?)```", text)[1].splitlines()
    return [line.removeprefix("sudo -u convenor ") for line in lines]


def shell(line, typed=b""):
    subprocess.run(shlex.split(line), check=True, input=typed)  # noqa: S603 - our manual


def stop(slack, convenor):
    convenor.close()
    slack.wait_until(lambda: not slack.sockets.connections)
    long_ago = system_clock() - timedelta(minutes=1)
    stored.update(convenor.deps.db, "pulse", {"updated_at": long_ago})
    convenor.deps.db.close()


def propose(slack, text):
    chair = slack.person("UCHAIR")
    chair.command("/decision", "", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"kind": "written_procedure"})
    slack.wait_until(lambda: "Start vote" in str(chair.view["submit"]))
    fill(chair, {"text": text, "ends_on": str(system_clock().date() + timedelta(9))})
    assert not chair.view_errors
    return post_with(slack, text)


def post_with(slack, text):
    def find():
        messages = slack.person("UMEMBER").messages(CHANNEL)
        return [message for message in messages if text in message.text]

    slack.wait_until(find)
    return find()[-1]


def test_manual_brings_the_group_back(slack, start, database_url, tmp_path):
    member = slack.person("UMEMBER")
    environment = environment_of(slack, database_url) | {"PORT": "0"}
    old = start()
    assign_role(old.deps.db, CHANNEL, member.id, Role.MEMBER, "EE")
    kept = propose(slack, "Buy a van")
    nightly = f"backups/convenor-{system_clock().date()}.zip"
    tick(old)
    assert CliRunner().invoke(app, ["backup", nightly], env=environment).exit_code == 0
    template = tmp_path / "paper-templates/thanks.md"
    template.parent.mkdir()
    template.write_text("With thanks to our hosts.")
    environment["CONVENOR_TEMPLATES"] = str(template.parent)
    for line in commands(RECIPE) + re.findall(r"ExecStart=(.*)", RECIPE):
        shell(line)
    lost = propose(slack, "Raise the fee")
    stop(slack, old)
    shutil.rmtree("backups")
    shutil.rmtree(template.parent)
    migrate.replace(database_url, migrate.head(), lambda _: None)
    tick(early := start())
    assign_role(early.deps.db, CHANNEL, member.id, Role.MEMBER, "EE")
    too_early = propose(slack, "Start afresh")
    wait_for(lambda: too_early.ts in stored.column(early.deps.db, "outbox.ts"))
    member.press(kept, "decision_vote_for")
    post_with(slack, "running on a new database")

    stopping, fetch, doctor, restore, starting = commands(RECOVERY)
    assert stopping.replace("stop", "start") == starting
    stop(slack, early)
    shell(fetch, (tmp_path / "restic-password").read_bytes())
    advice = CliRunner().invoke(app, doctor.split()[1:], env=environment).output
    restore = restore.replace("FILE", re.search(r"convenor restore (.+)", advice)[1])
    CliRunner().invoke(app, restore.split()[1:], env=environment, input="y\n")
    database = start().deps.db

    assert template.read_text() == "With thanks to our hosts."
    post_with(slack, "restored from a backup")
    assert "D-2" in propose(slack, "Close the office").text
    for post in (lost, too_early, kept):
        member.press(post, "decision_vote_for")
    wait_for(lambda: stored.column(database, "ballot.decision_id"))
    wait_for(
        lambda: sum("no longer works" in m.text for m in member.messages(CHANNEL)) == 2
    )
    assert stored.column(database, "ballot.decision_id") == [1]
    assert stored.column(database, "decision.text") == ["Buy a van", "Close the office"]
