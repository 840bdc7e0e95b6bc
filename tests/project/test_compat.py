"""Programs written for earlier releases keep working."""

import ast
import os
import re
import shutil
import subprocess
import sys
from functools import cache

import pytest

from bot import compat

from support.paths import ROOT

# Each program runs in a process of its own, because old names change classes and
# sys.modules for the rest of the process.
EVERY_NAME = """
import inspect, pkgutil, sys, warnings
from annotationlib import Format, get_annotations
from importlib import import_module
from bot.compat import table

warnings.simplefilter("ignore", DeprecationWarning)
for line in sys.stdin:
    old_module, *names = line.split()
    module = import_module(old_module)
    for name in names:
        old = f"{old_module}:{name}"
        new = table.current_path(old)
        try:
            value = getattr(module, name)
            target = table.resolve(new)
            if callable(value):
                value, target = inspect.unwrap(value), inspect.unwrap(target)
            if not (value is target or inspect.ismethod(value) and value == target):
                print(old, "is not", new)
        except (AttributeError, ImportError) as error:
            print(old, error)
for old, new in table.moves().items():
    if "(" in old:
        continue
    elif table.is_member(old) and table.is_member(new):
        path, _, member = old.rpartition(".")
        cls, successor = pkgutil.resolve_name(path), new.rpartition(".")[2]
        is_declared = any(
            successor in {*vars(base), *get_annotations(base, format=Format.FORWARDREF)}
            for base in cls.__mro__
        )
        if member not in vars(cls):
            print(old, "has no alias")
        if member != successor and member in getattr(cls, "__dataclass_fields__", ()):
            print(old, "hides a field")
        if not is_declared and f"self.{successor}" not in inspect.getsource(cls):
            print(new, "does not exist")
    else:
        pkgutil.resolve_name(old)
"""

# Written as for release 0.1, with its keywords and its use cases.
OLD_USE_CASES = """
import sys
from datetime import UTC, datetime
from bot.domain.errors import ConvenorError
from bot.domain.practices import PracticeContent
from bot.domain.spreadsheets.finding import sheet_of
from bot import spreadsheets
from bot.services import practices, privacy, sigs
from bot.services.calendars import guests
from bot.services.sigs import founding
from bot.services.spreadsheets import for_operator
from bot.services.work import Work
from storage.database import open_database

db = open_database(sys.stdin.read())
clock = lambda: datetime(2021, 6, 1, tzinfo=UTC)
sig = sigs.only(db, None)
chair = for_operator(db, sig, None)

found = practices.search(db, clock, chair, words="hospital")
print(found.total > 0, found.is_counted, found.hits[0].practice.ref[:2])
content = PracticeContent(title="Village heart checks")
for _ in range(2):
    print(practices.collect(db, clock, chair, nonce="n", content=content).is_new)
founding.check(db, team_id="T1", typed={"name": "Another group"}, fields=["name"])
sheet = sheet_of("Action;Owner;Due\\nBook the room;;2021-07-01")
for is_saved in (False, True, True):
    print(spreadsheets.take(db, clock, chair, [sheet], is_saved=is_saved).taken)
try:
    guests.invite(db, clock, chair, typed={})
except ConvenorError as error:
    print(type(error).__name__)
with db.begin() as session:
    privacy.forget(Work(session=session, sig=sig, now=clock()), chair.person)
print(for_operator(db, sig, None).person.id != chair.person.id)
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

# The last line names the adapter modules that had a function called.
RELEASED_CALLS = """
import cProfile, inspect, pathlib, sys
sys.path[:0] = "tests", "tests/tools"
import released_calls
with cProfile.Profile(builtins=False, subcalls=False) as profile:
    released_calls.main(sys.stdin.read())
files = {
    pathlib.Path(call.code.co_filename)
    for call in profile.getstats()
    if inspect.iscode(call.code)
    and call.code.co_flags & inspect.CO_OPTIMIZED
    and call.code.co_name.isidentifier()
}
print(*(file.stem for file in files if file.match("compat/adapters/*")))
"""
RELEASES = sorted(
    path.stem for path in (ROOT / "tests/data/released_results").glob("*.txt")
)
ADAPTERS = sorted((ROOT / "bot/compat/adapters").glob("[!_]*.py"))


def run(program, stdin="", **environment):
    result = subprocess.run(  # noqa: S603 - our own programs
        [sys.executable, "-c", program],
        cwd=ROOT,
        env=os.environ | environment,
        input=stdin,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stderr
    return result


@pytest.mark.slow
def test_every_released_name_resolves():
    released = (ROOT / "tests/data/released_names.txt").read_text()

    assert run(EVERY_NAME, released).stdout == ""


@pytest.mark.slow
def test_every_released_signature_binds():
    program = "from tools import check_signatures; check_signatures.main()"

    assert run(program, PYTHONPATH=str(ROOT / "tests")).stdout == ""


@pytest.mark.slow
def test_replaced_use_cases_still_work(sample_sqlite, tmp_path):
    url = f"sqlite:///{shutil.copy(sample_sqlite, tmp_path)}"

    assert run(OLD_USE_CASES, url).stdout.splitlines() == [
        "True True P-",
        *("True", "False"),
        *("1", "1", "0"),
        "InvalidInputError",
        "True",
    ]


@cache
def replay(release):
    """Return today's results of a release's calls, and the adapters that ran."""
    *results, modules = run(RELEASED_CALLS, release).stdout.splitlines()
    return results, modules.split()


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
def test_adapters_return_what_the_release_returned(release):
    recorded = (ROOT / f"tests/data/released_results/{release}.txt").read_text()

    assert replay(release)[0] == recorded.splitlines()


@pytest.mark.slow
def test_every_adapter_module_has_a_recorded_call():
    called = {module for release in RELEASES for module in replay(release)[1]}

    assert called == {path.stem for path in ADAPTERS}


def unused_arguments(function):
    arguments = {n.arg for n in ast.walk(function.args) if isinstance(n, ast.arg)}
    names = (node for node in ast.walk(function) if isinstance(node, ast.Name))
    used = {name.id for name in names if isinstance(name.ctx, ast.Load)}
    return arguments - used - {"self", "_"}


@pytest.mark.extended
def test_adapters_use_their_arguments():
    unused = {
        f"{path.stem}.{node.name}({argument})"
        for path in ADAPTERS
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.FunctionDef)
        for argument in unused_arguments(node)
    }

    assert unused == set()


def test_no_entry_only_raises():
    marked = [old for old, new in compat.moves().items() if new.startswith("!")]
    raising = [
        node.name
        for path in ADAPTERS
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.FunctionDef)
        and any(isinstance(statement, ast.Raise) for statement in node.body)
        and not any(isinstance(part, ast.Return) for part in ast.walk(node))
    ]

    assert marked + raising == []


@pytest.mark.slow
def test_example_for_scripts_runs_without_warnings(sample_sqlite, tmp_path):
    page = (ROOT / "docs/scripts.md").read_text("utf-8")
    example = re.search(r"```python\n(.*?)```", page, re.DOTALL)[1]
    url = f"sqlite:///{shutil.copy(sample_sqlite, tmp_path)}"

    result = run(example, DATABASE_URL=url)

    assert re.match(r"P-\d+ \w", result.stdout)
    assert re.search(r"^Recorded A-\d+$", result.stdout, re.MULTILINE)
    assert result.stderr == ""


@pytest.mark.slow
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


@pytest.mark.slow
def test_old_methods_work_on_classes_that_are_not_imported():
    assert run(OLD_MEMBERS).stdout.split() == ["True"] * 3


@pytest.mark.slow
def test_stale_bytecode_folders_do_not_hide_modules(tmp_path):
    result = run(STALE_FOLDERS, str(tmp_path))

    assert result.stdout.split() == ["90", "handlers.funding"]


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


@pytest.mark.slow
def test_our_code_uses_no_old_name():
    used = {
        name
        for package in ("bot", "handlers", "storage", "templates")
        for path in (ROOT / package).rglob("*.py")
        for name in imported_names(path)
    }

    assert "bot.slack.router:Request" in used
    assert compat.moves().keys() & used == set()
