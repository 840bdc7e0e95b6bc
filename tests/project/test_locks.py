"""The lock files are complete, match pyproject.toml and name no hosts."""

import re
import tomllib
from importlib import metadata
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from support.paths import ROOT

RUNNING, TOOLS = ROOT / "requirements.lock", ROOT / "requirements-dev.lock"


def pins(*locks):
    """Return the version of each package that the locks name."""
    found = re.findall(
        r"^([\w.-]+)==([^\s;]+)", "".join(map(Path.read_text, locks)), re.MULTILINE
    )
    return {canonicalize_name(name): version for name, version in found}


def asked(*, tools):
    """Return what pyproject.toml asks for."""
    said = tomllib.loads((ROOT / "pyproject.toml").read_text())
    extras = said["project"]["optional-dependencies"]
    lines = [*said["project"]["dependencies"], *said["dependency-groups"]["build"]]
    lines += [line for name in extras for line in extras[name] if name != "dev"]
    return [Requirement(line) for line in lines + (extras["dev"] if tools else [])]


def problems(wanted, pinned):
    """Follow what each package asks for, as an installer would; say what is missing."""
    found, seen = [], set()
    waiting = [(each, "pyproject.toml", frozenset({""})) for each in wanted]
    while waiting:
        one, asker, extras = waiting.pop()
        if one.marker and not any(one.marker.evaluate({"extra": e}) for e in extras):
            continue
        name = canonicalize_name(one.name)
        if name not in pinned or pinned[name] not in one.specifier:
            found.append(f"{asker} asks for {one}; locked is {pinned.get(name)}")
            continue
        if (name, extras := frozenset({"", *one.extras})) in seen:
            continue
        seen.add((name, extras))
        package = metadata.metadata(name)
        offered = map(canonicalize_name, package.get_all("Provides-Extra", []))
        if unknown := set(map(canonicalize_name, one.extras)) - set(offered):
            found.append(f"{asker} asks for {one}; there is no extra {unknown}")
        waiting += [
            (Requirement(line), name, extras)
            for line in package.get_all("Requires-Dist", [])
        ]
    return found


@pytest.mark.parametrize(("tools", "locks"), [(0, [RUNNING]), (1, [RUNNING, TOOLS])])
def test_nothing_has_to_be_looked_up_to_install(tools, locks):
    assert problems(asked(tools=tools), pins(*locks)) == []


def test_a_lock_that_is_behind_is_noticed():
    pinned = pins(RUNNING, TOOLS)
    wanted = [Requirement("typer>=99"), Requirement("pytest-cov[nonsense]")]

    found = problems(wanted, {**pinned, "coverage": "1.0"})

    assert [line.split(" asks for ")[0] for line in found] == [
        *("pyproject.toml", "pytest-cov", "pyproject.toml")
    ]


def test_both_locks_agree_and_name_no_host():
    assert not pins(RUNNING).keys() & pins(TOOLS).keys()
    assert "://" not in RUNNING.read_text() + TOOLS.read_text()
