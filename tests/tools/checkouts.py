"""Measures this checkout, beside an earlier one if there is one."""

import os
import subprocess
import sys
from pathlib import Path

from support.paths import ROOT


def sides(folder, before):
    """Return the checkouts by their own new folders, as their schemas may differ."""
    checkouts = {folder / "before": Path(before).resolve()} if before else {}
    checkouts[folder / "now"] = ROOT
    for place in checkouts:
        place.mkdir()
    return checkouts


def run_in(checkout, *arguments):
    """Run Python with a checkout's code, and return its output."""
    path = os.pathsep.join(map(str, (checkout, checkout / "tests")))
    command = [sys.executable, "-P", *map(str, arguments)]
    return subprocess.check_output(command, env=os.environ | {"PYTHONPATH": path})  # noqa: S603 - our script


def print_header(title, before):
    columns = ("before", "now", "ratio") if before else ("now",)
    print(f"\n{title:<48}" + "".join(f"{name:>10}" for name in columns))


def print_row(label, *values):
    """Print one value for each checkout, and their ratio if there are two."""
    ratio = f"{values[1] / values[0]:>10.2f}" if values[1:] else ""
    print(f"{label:<48}" + "".join(f"{value:>10.1f}" for value in values) + ratio)
