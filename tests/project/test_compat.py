"""Programs written against release 0.1 still find every module and public name."""

import subprocess
import sys

from support.paths import ROOT

# Each program runs in a process of its own, because old names change classes and
# sys.modules for the rest of the process.
EVERY_NAME = """
import inspect, pkgutil, sys, warnings
from importlib import import_module
from bot import compat

warnings.simplefilter("ignore", DeprecationWarning)
moves = compat.moves()
for line in sys.stdin:
    old_module, *names = line.split()
    module = import_module(old_module)
    for name in names:
        old = f"{old_module}:{name}"
        new = moves.get(old, f"{moves.get(old_module, old_module)}:{name}")
        try:
            if getattr(module, name) is not pkgutil.resolve_name(new):
                print(old, "is not", new)
        except (AttributeError, ImportError) as error:
            print(old, error)
for old, new in moves.items():
    if new.partition(":")[2].count(".") == 2:
        method, _, keyword = new.rpartition(".")
        if keyword not in inspect.signature(pkgutil.resolve_name(method)).parameters:
            print(new, "is no keyword")
    else:
        pkgutil.resolve_name(old)
"""

OLD_PROGRAM = """
from datetime import UTC, datetime
import bot.domain.permissions
from bot.domain import records
from bot.domain.errors import *
from bot.services.work import Work
from handlers.asking import Asking

class Listeners:
    def action(self, action_id, **_):
        print("bound", action_id)

Asking(Listeners(), None).action("hello", then=print)
work = Work(session=None, sig=None, now=datetime(2026, 1, 1, tzinfo=UTC))
print(work.tell.__name__, records.Words.__name__, NotFoundError.__name__)
print(bot.domain.permissions.who_may.__module__, hasattr(records, "never_existed"))
"""


def run(program, given=""):
    done = subprocess.run(  # noqa: S603 - our own programs
        [sys.executable, "-c", program],
        cwd=ROOT,
        input=given,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return done


def test_every_released_name_leads_to_its_successor():
    released = (ROOT / "tests/data/released_names.txt").read_text()

    assert run(EVERY_NAME, released).stdout == ""


def test_an_old_program_runs_and_is_told_the_new_names():
    done = run(OLD_PROGRAM)

    assert done.stdout.splitlines() == [
        "bound hello",
        "notify_user LongText NotFoundError",
        "bot.domain.common.permissions False",
    ]
    assert "<string>:3: DeprecationWarning: bot.domain.permissions is" in done.stderr
    assert "handlers.asking:Asking is deprecated; use bot.slack.router" in done.stderr
    assert "The keyword then is deprecated; use handler." in done.stderr
