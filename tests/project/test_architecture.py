"""Rules of the architecture that the linters do not check."""

import ast
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

import pytest

from support.paths import ROOT

PACKAGES = ("bot", "handlers", "storage", "templates")
MODULES = sorted(path for name in PACKAGES for path in (ROOT / name).rglob("*.py"))
LONGEST_FUNCTION = 60


def tree(path):
    return ast.parse(path.read_text("utf-8"))


@pytest.mark.slow
def test_import_contracts_hold():
    # A process of its own: the linter reconfigures the logging of the one it runs in.
    linter = Path(sys.executable).with_name("lint-imports")
    run = subprocess.run(  # noqa: S603 - our own tool
        [linter], cwd=ROOT, capture_output=True, text=True, check=False
    )

    assert run.returncode == 0, run.stdout


@pytest.mark.extended
def test_functions_are_short():
    too_long = [
        f"{path.relative_to(ROOT)}:{node.name}"
        for path in MODULES
        # A migration's table is one call, however many columns it has.
        if "migrations" not in path.parts
        for node in ast.walk(tree(path))
        if isinstance(node, ast.FunctionDef)
        and node.end_lineno - node.lineno + 1 > LONGEST_FUNCTION
    ]

    assert not too_long, "\n".join(too_long)


def test_slack_error_codes_are_read_in_one_place():
    """The field may hold a proxy's page instead, which can name the user."""
    readers = [
        str(path.relative_to(ROOT))
        for path in MODULES
        if 'response.get("error")' in path.read_text("utf-8")
    ]

    assert readers == ["bot/slack/errors.py"]


def test_packages_define_no_functions_or_classes():
    defined = [
        f"{path.relative_to(ROOT)}:{node.name}"
        for path in MODULES
        if path.name == "__init__.py"
        for node in tree(path).body
        if isinstance(node, ast.FunctionDef | ast.ClassDef)
    ]

    assert not defined, "\n".join(defined)


@pytest.mark.slow
def test_each_module_is_imported_under_one_name():
    names = defaultdict(set)
    for path in MODULES:
        for node in ast.walk(tree(path)):
            for alias in node.names if isinstance(node, ast.ImportFrom) else ():
                source = ROOT.joinpath(*node.module.split("."), alias.name)
                if source.with_suffix(".py").exists() or source.is_dir():
                    module = f"{node.module}.{alias.name}"
                    names[module].add(alias.asname or alias.name)

    assert names["storage.meetings.records"] == {"meeting_rows"}
    assert {module: each for module, each in names.items() if len(each) > 1} == {}


@pytest.mark.slow
def test_one_assignment_per_line():
    """Only a swap needs to assign several values at once."""
    crowded = [
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in MODULES
        for node in ast.walk(tree(path))
        if _assigns_several(node)
    ]

    assert crowded == []


def _assigns_several(node):
    if not (isinstance(node, ast.Assign) and isinstance(node.value, ast.Tuple)):
        return False
    (target, *_) = node.targets
    if not isinstance(target, ast.Tuple):
        return False
    return set(map(ast.unparse, target.elts)) != set(map(ast.unparse, node.value.elts))


def test_system_clock_is_read_in_one_place():
    """The linter bans it elsewhere. The stand-in for Slack has a clock of its own."""
    exempt = {
        str(path.relative_to(ROOT))
        for path in (*MODULES, *(ROOT / "tests").rglob("*.py"))
        if "noqa: TID" + "251" in path.read_text("utf-8")
    }

    assert exempt == {"bot/domain/common/clock.py", "bot/playground/server.py"}


def test_handlers_contain_no_sql_or_block_kit():
    found = [
        f"{path.relative_to(ROOT)}: {code}"
        for path in sorted((ROOT / "handlers").rglob("*.py"))
        for code in ("select(", '"type":', "begin(")
        if code in path.read_text("utf-8")
    ]

    assert not found, "\n".join(found)


@pytest.mark.slow
def test_only_app_imports_scheduler():
    """APScheduler only runs the tick; due work is read from the database."""
    users = {
        str(path.relative_to(ROOT))
        for path in MODULES
        if any("apscheduler" in name for name in _imported(tree(path)))
    }

    assert users == {"bot/app.py"}


def _imported(module):
    for node in ast.walk(module):
        if isinstance(node, ast.ImportFrom):
            yield node.module or ""
        elif isinstance(node, ast.Import):
            yield from (name.name for name in node.names)
