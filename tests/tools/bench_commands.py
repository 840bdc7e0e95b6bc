"""Times `migrate`, `backup` and the bot's start, beside an earlier checkout."""

import resource
import statistics
import time
from functools import partial

from support.processes import run_process
from tools import checkouts
from tools.bench_requests import running_bot


def bench_commands(folder, rounds, before=None):
    """Print the medians of runs in turn."""
    sides = checkouts.sides(folder, before)
    cases = {
        "migrate, with nothing to do": partial(_command, ["migrate"]),
        "start until connected": _start,
        "backup of a new group": partial(_command, ["backup", "backup.zip"]),
    }
    checkouts.print_header("commands, p50, ms", before)
    for label, run in cases.items():
        # The first turn creates the database and the bytecode.
        _, *turns = (
            [_measure(run, home, str(root)) for home, root in sides.items()]
            for _ in range(1 + max(1, rounds // 10))
        )
        for clock in ("elapsed", "CPU"):
            medians = (
                statistics.median(times[clock] for times in side) * 1000
                for side in zip(*turns, strict=True)
            )
            checkouts.print_row(f"{label}, {clock}", *medians)


def _measure(run, folder, checkout):
    start = _cpu_seconds()
    elapsed = run(folder, checkout)
    return {"elapsed": elapsed, "CPU": _cpu_seconds() - start}


def _cpu_seconds():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def _convenor(checkout):
    """Return Python's arguments; ``run_process`` sets PYTHONPATH to this checkout."""
    path = f"import sys; sys.path.insert(0, {checkout!r})"
    return ["-c", f"{path}; from bot.__main__ import main; main()"]


def _command(arguments, folder, checkout):
    variables = {"DATABASE_URL": f"sqlite:///{folder}/bench.db"}
    start = time.perf_counter()
    with run_process([*_convenor(checkout), *arguments], variables, folder) as process:
        output, _ = process.communicate()
    assert process.returncode == 0, output
    return time.perf_counter() - start


def _start(folder, checkout):
    with running_bot(folder, [*_convenor(checkout), "run"]) as (_, _, seconds):
        return seconds
