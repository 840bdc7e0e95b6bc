"""Times the nightly backup of 250 practices with photos, beside an earlier checkout."""

import shutil
import statistics
import subprocess
import sys
from contextlib import closing

from bot.services.practices import images
from bot.services.whitepaper import editions
from storage.common.database import open_database

from support.paper.photos import practice_photos
from tools import checkouts
from tools.bench_uploads import (
    running_group,
)

_NIGHT = """
import re, sys, time
from pathlib import Path
import bot.app
from bot.domain.common.clock import system_clock
from bot.services.overview import backups
from storage.common.database import open_database
database = open_database(sys.argv[1])
start = time.perf_counter()
assert backups.nightly(database, system_clock, Path(sys.argv[2]), days=14)
peak = re.search(r"VmHWM:\\s*(\\d+)", Path("/proc/self/status").read_text())[1]
print(time.perf_counter() - start, int(peak) / 1024)
"""


def bench_backups(folder, _rounds, before=None):
    """Print the medians of three runs in turn, each in a process of its own."""
    folder /= "nightly"
    url = f"sqlite:///{folder}/bench.db"
    with running_group(folder, 250), closing(open_database(url)) as database:
        practices = editions.snapshot_for_operator(database, 1).practices
        numbers = [practice.number for practice in practices if practice.is_printable]
        images.save_all(database, 1, practice_photos(numbers))
    roots = checkouts.sides(folder, before).values()
    turns = [[_night(root, url, folder) for root in roots] for _ in range(3)]
    checkouts.print_header(f"nightly backup with {len(numbers)} pictures", before)
    for index, label in enumerate(("seconds", "peak memory, MB")):
        medians = (
            statistics.median(values[index] for values in side)
            for side in zip(*turns, strict=True)
        )
        checkouts.print_row(label, *medians)


def _night(checkout, url, folder):
    shutil.rmtree(folder / "backups", ignore_errors=True)
    command = [sys.executable, "-c", _NIGHT, url, folder / "backups"]
    output = subprocess.check_output(command, cwd=checkout)  # noqa: S603 - our own code
    return [float(value) for value in output.split()]
