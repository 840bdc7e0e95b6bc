"""The lock files are complete, match pyproject.toml and name no hosts."""

import re
import tomllib
from importlib import metadata
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from support.paths import ROOT

pytestmark = pytest.mark.extended

RUNTIME = ROOT / "requirements.lock"
TOOLS = ROOT / "requirements-dev.lock"
SEMANTIC = ROOT / "requirements-semantic.lock"
MUTATE = ROOT / "requirements-mutate.lock"
OPTIONAL = ("dev", "semantic")


def pins(*locks):
    """Return the pinned version of each package."""
    matches = re.findall(
        r"^([\w.-]+)==([^\s;]+)", "".join(map(Path.read_text, locks)), re.MULTILINE
    )
    return {canonicalize_name(name): version for name, version in matches}


def requirements(optional):
    """Return the runtime requirements in pyproject.toml, and an optional extra's."""
    pyproject = tomllib.loads((ROOT / "pyproject.toml").read_text())
    extras = pyproject["project"]["optional-dependencies"]
    lines = [
        *pyproject["project"]["dependencies"],
        *pyproject["dependency-groups"]["build"],
    ]
    lines += [line for name in extras for line in extras[name] if name not in OPTIONAL]
    return [Requirement(line) for line in lines + extras.get(optional, [])]


def problems(roots, pinned):
    """Resolve the requirements as an installer would, and list what is not locked."""
    errors = []
    seen = set()
    pending = [(root, "pyproject.toml", frozenset({""})) for root in roots]
    while pending:
        requirement, required_by, extras = pending.pop()
        if requirement.marker and not any(
            requirement.marker.evaluate({"extra": extra}) for extra in extras
        ):
            continue
        name = canonicalize_name(requirement.name)
        if name not in pinned or pinned[name] not in requirement.specifier:
            errors.append(
                f"{required_by} asks for {requirement}; locked is {pinned.get(name)}"
            )
            continue
        if (name, extras := frozenset({"", *requirement.extras})) in seen:
            continue
        seen.add((name, extras))
        package = metadata.metadata(name)
        offered = map(canonicalize_name, package.get_all("Provides-Extra", []))
        if unknown := set(map(canonicalize_name, requirement.extras)) - set(offered):
            errors.append(
                f"{required_by} asks for {requirement}; there is no extra {unknown}"
            )
        pending += [
            (Requirement(line), name, extras)
            for line in package.get_all("Requires-Dist", [])
        ]
    return errors


@pytest.mark.parametrize(
    ("optional", "locks"),
    [
        (None, [RUNTIME]),
        ("dev", [RUNTIME, TOOLS]),
        pytest.param("semantic", [RUNTIME, SEMANTIC], marks=pytest.mark.slow),
    ],
)
def test_locks_cover_all_requirements(optional, locks):
    assert problems(requirements(optional), pins(*locks)) == []


def test_outdated_lock_is_detected():
    pinned = pins(RUNTIME, TOOLS)
    roots = [Requirement("typer>=99"), Requirement("pytest-cov[nonsense]")]

    errors = problems(roots, {**pinned, "coverage": "1.0"})

    assert [line.split(" asks for ")[0] for line in errors] == [
        *("pyproject.toml", "pytest-cov", "pyproject.toml")
    ]


def test_locks_are_disjoint_and_name_no_host():
    assert not pins(RUNTIME).keys() & pins(TOOLS, SEMANTIC, MUTATE).keys()
    assert pins(TOOLS, SEMANTIC, MUTATE) == pins(MUTATE, SEMANTIC, TOOLS)
    assert not any(
        "://" in lock.read_text() for lock in (RUNTIME, TOOLS, SEMANTIC, MUTATE)
    )
