"""Soak test with twenty commands a second under injected faults: `make soak`.

One bot runs on PostgreSQL. Slack is slow, rejects calls and loses responses throughout;
every two minutes the database goes down, the disk fills up or the connection is cut.
"""

import argparse
import itertools
import re
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from pathlib import Path

from PIL import Image, ImageDraw

from support.databases import postgres
from support.paths import IMAGES
from support.processes import http_get
from support.slack.fault_injection import CHANNEL, READERS, start_deployment
from tools.slack_failures import COMMANDS
from tools.timing import percentiles

RATE = 20
SAMPLE_SECONDS = 10
METRICS = {
    "Memory, MB": ("resident_memory_bytes", 2**20),
    "Open files": ("open_fds", 1),
}


def send_commands(deployment, seconds):
    """Send commands at a fixed rate regardless of latency; return the latencies."""

    def send(user, line):
        name, _, text = line.partition(" ")
        outcome = deployment.slack.person(user).command(name, text, channel=CHANNEL)
        return outcome.seconds if outcome.ok else None

    start = time.monotonic()
    futures = []
    turns = itertools.cycle(itertools.product(READERS, COMMANDS))
    with ThreadPoolExecutor(4 * RATE) as pool:
        for number in range(RATE * seconds):
            time.sleep(max(0, start + number / RATE - time.monotonic()))
            futures.append(pool.submit(send, *next(turns)))
    return [future.result() for future in futures]


def inject_faults(deployment, seconds):
    for number in range(seconds // 120):
        time.sleep(100)
        if number % 3 == 2:
            deployment.slack.sockets.drop()
        with (deployment.database_down, deployment.disk_full, nullcontext)[
            number % 3
        ]():
            time.sleep(10)
        time.sleep(10)


def sample(deployment, bot):
    time.sleep(SAMPLE_SECONDS)
    slack = deployment.slack
    (_, metrics) = http_get(f"{bot.address}/metrics")
    with slack.workspace.look():  # otherwise the local Slack's own memory grows
        for records in (
            slack.calls,
            slack.deliveries,
            slack.workspace.published,
            slack.workspace.ephemerals,
        ):
            records.clear()
    return [
        float(re.search(rf"\nprocess_{name} (.+)", metrics)[1]) / unit
        for name, unit in METRICS.values()
    ]


def draw(samples, minutes, file):
    picture = Image.new("RGB", (800, 400), "white")
    pen = ImageDraw.Draw(picture)
    for baseline, title, values in zip(
        (170, 370), METRICS, zip(*samples, strict=True), strict=True
    ):
        top = max(values)
        step = 720 / (len(values) - 1)
        pen.line([(50, baseline - 130), (50, baseline), (770, baseline)], "grey")
        pen.line(
            [
                (50 + n * step, baseline - 120 * value / top)
                for n, value in enumerate(values)
            ],
            "navy",
            2,
        )
        labels = {
            (50, -156): title,
            (15, -128): f"{top:.0f}",
            (32, -8): "0",
            (700, 5): f"{minutes} minutes",
        }
        for (x, y), label in labels.items():
            pen.text((x, baseline + y), label, "black", font_size=14)
        print(title, [round(value) for value in values[:: 120 // SAMPLE_SECONDS]])
    picture.save(file, optimize=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=int, default=30)
    minutes = parser.parse_args().minutes
    with (
        tempfile.TemporaryDirectory() as folder,
        postgres.server() as server,
        postgres.new_database(server) as url,
        start_deployment(url, Path(folder)) as deployment,
        ThreadPoolExecutor() as pool,
    ):
        bot = deployment.start()
        seconds = minutes * 60
        deployment.inject_slack_faults(0.02)
        with deployment.users_submitting(pause=20):
            commands, faults = (
                pool.submit(task, deployment, seconds)
                for task in (send_commands, inject_faults)
            )
            samples = [
                sample(deployment, bot) for _ in range(seconds // SAMPLE_SECONDS)
            ]
            faults.result()
        deployment.slack.faults.clear()
        draw(samples, minutes, IMAGES / "soak.png")
        times = [*filter(None, commands.result())]
        print(f"{len(times)} of {RATE * seconds} acknowledged, {percentiles(times)} ms")
        log = Path(folder, "bots.log").read_text("utf-8")
        print("worked on:", dict(Counter(re.findall(r"outcome=(\w+)", log))))
        raise SystemExit(any(deployment.outcome()))


if __name__ == "__main__":
    main()
