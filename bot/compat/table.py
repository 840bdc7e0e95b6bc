"""Reads ``moves.txt``, whose header describes its lines."""

import pkgutil
from functools import cache
from typing import Any


class RemovedError(NotImplementedError):
    """Kept for programs that catch it; nothing in the table raises it."""

    def __init__(self, old: str, entry: str) -> None:
        super().__init__(f"{old} has been removed; use {entry}.")


@cache
def moves() -> dict[str, str]:
    """Return the current path for each old one, in the form ``module:Class.member``."""
    table = pkgutil.get_data("bot.compat", "moves.txt") or b""
    lines = (line for line in table.decode().splitlines() if not line.startswith("#"))
    return dict(line.split() for line in lines)


def resolve(path: str) -> Any:
    """Return the object at a current path of the table."""
    name, _, key = path.removesuffix("]").partition("[")
    target = pkgutil.resolve_name(name)
    return target[key] if key else target


def is_member(path: str) -> bool:
    """Whether a path has the form ``module:Class.member``."""
    return "." in path.partition(":")[2]


def current_path(old: str) -> str:
    """Return where the function or class at ``module:name`` is now."""
    module, _, name = old.partition(":")
    return moves().get(old) or f"{moves().get(module, module)}:{name}"


@cache
def old_modules() -> frozenset[str]:
    return frozenset(old.partition(":")[0] for old in moves())


@cache
def keywords() -> dict[str, dict[str, str]]:
    """Return the renamed keywords of each function, class and method, by old path."""
    renamed: dict[str, dict[str, str]] = {}
    for old, new in moves().items():
        path, _, keyword = old.removesuffix(")").partition("(")
        if keyword:
            renamed.setdefault(path, {})[keyword] = new
    return renamed


@cache
def members() -> dict[str, set[str]]:
    """Return the members that have a line in the table, by their class's old path."""
    by_class: dict[str, set[str]] = {}
    for old in moves():
        module, _, path = old.partition("(")[0].partition(":")
        name, _, member = path.partition(".")
        if member:
            by_class.setdefault(f"{module}:{name}", set()).add(member)
    return by_class
