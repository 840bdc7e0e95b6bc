"""Builds the image and runs it as it says, with a read-only root: `make container`.

It needs root and buildah, and no daemon. Arguments are passed on to the build.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from bot.playground.server import Playground

IMAGE = "convenor-tried"
INSIDE = """
set -e; root=$1 data=$2 user=$3; shift 3
mount --bind "$root" "$root"; mount -o remount,bind,ro "$root"
mount --bind "$data" "$root/data"; mount -t tmpfs tmp "$root/tmp"
mount --rbind /dev "$root/dev"
exec chroot --userspec="$user" "$root" env -i -C /data "$@"
"""


def buildah(*words):
    """Return what it prints."""
    return subprocess.check_output(["buildah", *words], text=True).strip()


def use(inside, image):
    """Print a paper, start the bot, ask its health check, and stop it."""
    convenor = [*inside, *image["Entrypoint"]]
    check = [*inside, *image["Healthcheck"]["Test"][1:]]
    assert subprocess.check_output([*inside, "id", "-u"]).strip() != b"0"
    assert subprocess.run([*inside, "touch", "/var/tmp/x"], check=False).returncode
    sample = "convenor import /app/lib/*/site-packages/bot/cli/sample_group.json"
    subprocess.run([*inside, "sh", "-c", sample], check=True)
    subprocess.run([*convenor, "whitepaper", "draft", "--format", "pdf"], check=True)
    assert subprocess.call(check, stderr=subprocess.DEVNULL), "healthy without a bot"
    with subprocess.Popen([*convenor, *image["Cmd"]]) as bot:
        try:
            end = time.monotonic() + 60
            while subprocess.call(check, stderr=subprocess.DEVNULL):
                assert time.monotonic() < end, "it does not become healthy"
                time.sleep(1)
            subprocess.run([*convenor, "backup", "backup.zip"], check=True)
        finally:
            bot.terminate()
    assert bot.returncode == 0


def main():
    """Build, use, and leave nothing behind."""
    how = ["--isolation=chroot", "--format=docker", *sys.argv[1:]]
    buildah("build", *how, "-t", IMAGE, Path(__file__).parents[1])
    with ExitStack() as stack, Playground() as slack:
        stack.callback(buildah, "rmi", IMAGE)
        image = json.loads(buildah("inspect", IMAGE))["Docker"]["config"]
        stack.callback(buildah, "rm", container := buildah("from", IMAGE))
        root = buildah("mount", container)
        data = stack.enter_context(tempfile.TemporaryDirectory())
        os.chown(data, Path(root, "data").stat().st_uid, -1)
        names = ("bot_token", "app_token", "api_url")
        settings = [f"SLACK_{each.upper()}={getattr(slack, each)}" for each in names]
        settings += ["HOST=127.0.0.1", "PORT=39128"]
        entering = ["unshare", "--mount", "sh", "-c", INSIDE, "-", root, data]
        use([*entering, image["User"], *image["Env"], *settings], image)
    print("The image works without root and with a read-only root.")


if __name__ == "__main__":
    main()
