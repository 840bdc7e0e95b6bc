"""Programs written against release 0.1 still find the modules and names they use."""

import ast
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
            value, target = getattr(module, name), compat.resolve(new)
            if not (value is target or inspect.ismethod(value) and value == target):
                print(old, "is not", new)
        except (AttributeError, ImportError) as error:
            print(old, error)
for old, new in moves.items():
    if new.partition(":")[2].count(".") == 2:
        method, _, keyword = new.rpartition(".")
        if keyword not in inspect.signature(pkgutil.resolve_name(method)).parameters:
            print(new, "is no keyword")
    elif "." in old.partition(":")[2]:
        path, _, member = old.rpartition(".")
        cls, successor = pkgutil.resolve_name(path), new.rpartition(".")[2]
        is_declared = any(
            successor in {*vars(base), *vars(base).get("__annotations__", ())}
            for base in cls.__mro__
        )
        if member not in vars(cls):
            print(old, "has no alias")
        if not is_declared and f"self.{successor}" not in inspect.getsource(cls):
            print(new, "does not exist")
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

# A register's methods receive a request, though the program never imports its class.
OLD_MEMBERS = """
from handlers.registers import Register
from bot.slack.router import Request
print(Request.tell is Request.reply)
from bot.services.work import Asked
print(Asked.by == Asked.for_caller)
from handlers.asking import Ask
request = Ask(args=None, deps=None, listeners=None, found="chair")
print(request.found == request.known_caller == "chair")
"""

# `git pull` leaves the folder of a package that has moved if bytecode is in it.
STALE_FOLDERS = """
import pathlib, sys
import bot.domain, handlers
root = sys.stdin.read()
for package, name in (bot.domain, "dates"), (handlers, "schemes"):
    folder = pathlib.Path(root, package.__name__)
    (folder / name / "__pycache__").mkdir(parents=True)
    package.__path__.insert(0, str(folder))
from bot.domain.dates.cells import minutes
from handlers import schemes
print(minutes("1h30"), schemes.register.__module__)
"""


def run(program, stdin=""):
    result = subprocess.run(  # noqa: S603 - our own programs
        [sys.executable, "-c", program],
        cwd=ROOT,
        input=stdin,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stderr
    return result


def test_every_released_name_resolves():
    released = (ROOT / "tests/data/released_names.txt").read_text()

    assert run(EVERY_NAME, released).stdout == ""


def test_old_program_runs_with_deprecation_warnings():
    result = run(OLD_PROGRAM)

    assert result.stdout.splitlines() == [
        "bound hello",
        "notify_user LongText NotFoundError",
        "bot.domain.common.permissions False",
    ]
    assert "<string>:3: DeprecationWarning: bot.domain.permissions is" in result.stderr
    assert "handlers.asking:Asking is deprecated; use bot.slack.router" in result.stderr
    assert "The keyword then is deprecated; use handler." in result.stderr


def test_old_methods_work_on_classes_that_are_not_imported():
    assert run(OLD_MEMBERS).stdout.split() == ["True"] * 3


def test_stale_bytecode_folders_do_not_hide_modules(tmp_path):
    result = run(STALE_FOLDERS, str(tmp_path))

    assert result.stdout.split() == ["90", "handlers.funding"]


def names_in(filename):
    lines = (ROOT / "tests/data" / filename).read_text().splitlines()
    return {
        f"{module}:{name}" for module, *names in map(str.split, lines) for name in names
    }


def imported_names(path):
    """Yield what a file takes from other modules, as ``module:name``."""
    nodes = list(ast.walk(ast.parse(path.read_text())))
    modules = {}
    for node in nodes:
        if isinstance(node, ast.ImportFrom):
            for alias in node.names:
                modules[alias.asname or alias.name] = f"{node.module}.{alias.name}"
                yield f"{node.module}:{alias.name}"
    for node in nodes:
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            yield f"{modules.get(node.value.id)}:{node.attr}"


def test_our_code_uses_no_removed_name():
    removed = names_in("removed_names.txt")
    used = {
        name
        for package in ("bot", "handlers", "storage", "templates")
        for path in (ROOT / package).rglob("*.py")
        for name in imported_names(path)
    }

    assert "bot.slack.router:Request" in used
    assert not removed & used
    assert not removed & names_in("released_names.txt")
