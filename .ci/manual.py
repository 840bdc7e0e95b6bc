"""Does what the manual tells whoever installs and updates Convenor, word for word.

It runs each command of the pages' `sh` blocks on a fresh clone: as root, because they
make a user and give it the folder. The unit for systemd is started and stopped as it
says, without systemd. Slack is the local one. Then the package is installed without a
checkout, in an empty folder.
"""

import configparser
import json
import os
import pwd
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

CHECKOUT = Path(__file__).parents[1]
PAGES = ("README.md", "docs/install.md", "docs/running.md")
# CI runs this one by itself, on the checkout.
ELSEWHERE = {"make test"}
FOLDER = "/srv/convenor"
USER = "convenor"
# Below the ports that the system hands out, which the tests use at the same time.
PORT = "29127"
SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
PATH = f"{Path(sys.executable).parent}:{SYSTEM_PATH}"
SLACK = """
import json, sys
from bot.playground.server import Playground
with Playground() as slack:
    names = ("bot_token", "app_token", "api_url")
    print(json.dumps({f"SLACK_{n.upper()}": getattr(slack, n) for n in names}))
    sys.stdout.flush()
    sys.stdin.read()
"""
GIT = ("git", "-c", "user.name=ci", "-c", "user.email=ci@localhost")


class Machine:
    """A server on which somebody follows the manual."""

    def __init__(self, root):
        self.folder = root / "srv" / "convenor"
        self.source = root / "source"
        self.environment = {"PATH": PATH, "HOME": str(root), "LANG": "C.UTF-8"}
        self.service = self.slack = self.tokens = None

    def run(self, command, *, user=None, succeeds=True):
        """Run a line in Convenor's folder; return what it printed."""
        line = command.replace(FOLDER, str(self.folder))
        done = subprocess.run(
            ["bash", "-c", line],
            cwd=self.folder,
            env=self.environment,
            user=user,
            group=user and pwd.getpwnam(user).pw_gid,
            extra_groups=[] if user else None,
            capture_output=True,
            text=True,
            check=False,
        )
        said = done.stdout + done.stderr
        print(f"{'as ' + user + ': ' if user else ''}{command}", flush=True)
        if succeeds != (done.returncode == 0) or "Traceback" in said:
            raise SystemExit(f"It ended with {done.returncode}:\n{said[-3000:]}")
        return said

    def follow(self, command):
        """Do one line of the manual."""
        words = command.removeprefix("sudo ").split()
        if command in ELSEWHERE or words[0] == "cd":
            return
        if command == "make demo":
            self.run("make demo ARGS=--once")
        elif command.endswith("convenor init"):
            self.connect(command)
        elif words[0] == "systemctl":
            self.control("stop" if "stop" in words else "start")
        elif words[:2] == ["-u", USER]:
            self.run(" ".join(words[2:]), user=USER)
        else:
            self.run(" ".join(words))

    def control(self, step):
        """Start or stop the service as the manual's unit says."""
        page = (self.folder / "docs/install.md").read_text()
        unit = configparser.ConfigParser()
        unit.optionxform = str
        unit.read_string(re.search(r"```ini\n(.*?)```", page, re.DOTALL)[1])
        service = unit["Service"]
        if step == "start":
            self.service = subprocess.Popen(
                service["ExecStart"].replace(FOLDER, str(self.folder)).split(),
                cwd=service["WorkingDirectory"].replace(FOLDER, str(self.folder)),
                env=self.environment,
                user=service["User"],
                group=service["User"],
                extra_groups=[],
            )
            self.wait_until_ready()
        else:
            self.service.send_signal(signal.SIGTERM)
            assert self.service.wait(int(service["TimeoutStopSec"])) == 0
        print(f"the service: {step}", flush=True)

    def wait_until_ready(self):
        """Wait until the bot says that it is connected."""
        for _ in range(120):
            assert self.service.poll() is None, "the service ended by itself"
            try:
                urllib.request.urlopen(f"http://127.0.0.1:{PORT}/readyz", timeout=5)
            except OSError:
                time.sleep(0.5)
            else:
                return
        raise SystemExit("The service did not become ready within a minute.")

    def wait_for_backup(self):
        """Wait for the nightly backup, which starts a few seconds after the bot."""
        for _ in range(120):
            if any(self.folder.glob("backups/convenor-????-??-??.zip")):
                return
            time.sleep(0.5)
        raise SystemExit("The service made no nightly backup within a minute.")

    def connect(self, command):
        """Run `convenor init` with the local Slack's tokens, and choose a port."""
        if self.slack is None:
            self.slack = subprocess.Popen(
                [self.folder / ".venv/bin/python", "-c", SLACK],
                cwd=self.folder,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
            )
            self.tokens = json.loads(self.slack.stdout.readline())
        settings = self.folder / ".env"
        usual = self.environment
        self.environment = usual | self.tokens | {"PORT": PORT}
        self.run(f"{command} --yes" if settings.exists() else command)
        self.environment = usual
        settings.write_text(f"{settings.read_text()}PORT={PORT}\n")


def commands(page):
    """Return the lines of the page's blocks for a terminal."""
    blocks = re.findall(r"```sh\n(.*?)```", (CHECKOUT / page).read_text(), re.DOTALL)
    return [line for block in blocks for line in block.splitlines() if line.strip()]


def follow_all(machine):
    """Follow the pages from the first command to the update."""
    subprocess.run([*GIT, "clone", "-q", CHECKOUT, machine.source], check=True)
    subprocess.run([*GIT, "clone", "-q", machine.source, machine.folder], check=True)
    try:
        for page in PAGES:
            for command in commands(page):
                machine.follow(command)
                if "chmod 600" in command:
                    said = machine.run(
                        ".venv/bin/convenor doctor", user="nobody", succeeds=False
                    )
                    assert "cannot read .env" in said, said
                elif "systemctl stop" in command:
                    news = [
                        *GIT,
                        "commit",
                        "-q",
                        "--allow-empty",
                        "-m",
                        "A new version",
                    ]
                    subprocess.run(news, cwd=machine.source, check=True)
                    shutil.chown(machine.source, USER, USER)
                    for path in machine.source.rglob("*"):
                        shutil.chown(path, USER, USER)
        machine.wait_for_backup()
        machine.control("stop")
    finally:
        if machine.service:
            machine.service.kill()


def try_package(machine):
    """Install from git's address, without a checkout; add what it says is missing."""
    machine.folder = machine.source.with_name("empty")
    machine.folder.mkdir()
    pins = machine.folder.with_name("pins.txt")
    locked = (CHECKOUT / "requirements.lock").read_text()
    pins.write_text("\n".join(re.findall(r"^\w.*==[^\\\n]+", locked, re.MULTILINE)))
    machine.environment["PIP_CONSTRAINT"] = str(pins)
    machine.run("python3 -m venv environment")
    machine.run(f"environment/bin/pip install -q git+file://{CHECKOUT}")
    machine.run("environment/bin/convenor --version")
    machine.connect("environment/bin/convenor init")
    machine.run("environment/bin/convenor demo --once")
    machine.run(f"environment/bin/convenor import {CHECKOUT}/bot/cli/sample_group.json")
    machine.run("environment/bin/convenor whitepaper draft")
    for form in ("pdf", "docx"):
        draft = f"environment/bin/convenor whitepaper draft --format {form}"
        advice = machine.run(draft, succeeds=False).splitlines()[-1]
        machine.run(advice)
        machine.run(draft)


def main():
    """Follow the manual in a folder and with a user that are gone afterwards."""
    was_there = USER in {each.pw_name for each in pwd.getpwall()}
    if was_there or os.geteuid():
        raise SystemExit(f"This needs root, and no user named {USER} yet.")
    with tempfile.TemporaryDirectory(prefix="manual-") as root:
        Path(root).chmod(0o755)
        machine = Machine(Path(root))
        try:
            follow_all(machine)
            try_package(machine)
        finally:
            if machine.slack:
                machine.slack.kill()
            subprocess.run(["userdel", USER], check=False)
    print("Every command of the manual works as written.")


if __name__ == "__main__":
    main()
