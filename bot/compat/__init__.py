"""Keeps the import paths and names of release 0.1 working, with a warning.

``moves.txt`` maps each old module, name, method and keyword to the current one. The
four top-level packages install the import hook below, so a program needs no change.
"""

import inspect
import pkgutil
import sys
import warnings
from collections.abc import Sequence
from functools import cache, partial, wraps
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType
from typing import Any


@cache
def moves() -> dict[str, str]:
    """Return the current path for each old one, in the form ``module:Class.member``."""
    table = pkgutil.get_data(__name__, "moves.txt") or b""
    lines = (line for line in table.decode().splitlines() if not line.startswith("#"))
    return dict(line.split() for line in lines)


def resolve(path: str) -> Any:
    """Return the object at a current path of the table."""
    name, _, key = path.removesuffix("]").partition("[")
    target = pkgutil.resolve_name(name)
    return target[key] if key else target


@cache
def _old_modules() -> frozenset[str]:
    return frozenset(old.partition(":")[0] for old in moves())


@cache
def _old_packages() -> frozenset[str]:
    return frozenset(name.rpartition(".")[0] for name in _old_modules())


def install() -> None:
    if _Finder not in sys.meta_path:
        sys.meta_path.insert(0, _Finder)
    # A top-level package is already being imported when it calls this.
    for name in _old_modules() & {"bot", "handlers", "storage", "templates"}:
        if name in sys.modules:
            _serve_old_names(sys.modules[name])


class _Finder:
    """Finds modules that have moved, and those that still exist but have lost names."""

    @staticmethod
    def find_spec(
        name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name not in _old_modules():
            return None
        spec = PathFinder.find_spec(name, path)
        # A folder without a loader is left over from an update: only bytecode is in it.
        if spec is None or spec.loader is None:
            return ModuleSpec(name, _AliasLoader(), is_package=True)
        execute = spec.loader.exec_module

        def execute_with_old_names(module: ModuleType) -> None:
            execute(module)
            _serve_old_names(module)

        spec.loader.exec_module = execute_with_old_names  # type: ignore[method-assign]
        return spec


class _AliasLoader(Loader):
    """Creates an empty module that looks every name up at its new place."""

    def exec_module(self, module: ModuleType) -> None:
        if new := moves().get(module.__name__):
            _warn(module.__name__, new)
        _serve_old_names(module)


def _serve_old_names(module: ModuleType) -> None:
    vars(module)["__getattr__"] = partial(_look_up, module)
    # A package that has become one file must still lead to its former modules.
    if module.__name__ in _old_packages():
        vars(module).setdefault("__path__", [])


def _look_up(module: ModuleType, name: str) -> object:
    old, moved_to = f"{module.__name__}:{name}", moves().get(module.__name__)
    new = moves().get(old)
    # Python probes a package for a submodule before it imports it.
    is_submodule = PathFinder.find_spec(name, vars(module).get("__path__", []))
    if name == "__all__" and moved_to:
        return _star_names(module.__name__, moved_to)
    if not is_submodule and not name.startswith("_"):
        if new is None and moved_to and hasattr(import_module(moved_to), name):
            new = f"{moved_to}:{name}"
        if new is not None:
            _warn(old, new)
            successor = resolve(new)
            _alias_members()
            return successor
    raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")


def _star_names(old: str, new: str) -> list[str]:
    renamed = (path.partition(":")[2] for path in moves() if path.startswith(f"{old}:"))
    names = {*vars(import_module(new)), *renamed}
    return sorted(name for name in names if name.isidentifier() and name[0] != "_")


@cache
def _pending_members() -> dict[str, str]:
    return {old: new for old, new in moves().items() if "." in old.partition(":")[2]}


def _alias_members() -> None:
    """Give the classes that are loaded their old methods and keywords back.

    This happens only once a program uses an old name, so our own code cannot come to
    depend on the aliases.
    """
    pending = _pending_members()
    for old, new in list(pending.items()):
        module, _, path = new.partition(":")
        class_name, member, *keyword = path.split(".")
        cls = getattr(sys.modules.get(module), class_name, None)
        if cls is None or not pending.pop(old, None):
            continue
        old_name = old.rpartition(".")[2]
        if keyword:
            _accept_keyword(cls, member, old_name, keyword[0])
            continue
        setattr(cls, old_name, _MemberAlias(old, new))
        if member in getattr(cls, "__dataclass_fields__", ()):
            _accept_keyword(cls, "__init__", old_name, member)
        elif member in getattr(cls, "_fields", ()):
            _accept_keyword(cls, "__new__", old_name, member)


class _MemberAlias:
    """A descriptor that forwards to a renamed member, on an instance or its class."""

    def __init__(self, old: str, new: str) -> None:
        self._old, self._new = old, new

    def __get__(self, instance: object, owner: type) -> object:
        _warn(self._old, self._new)
        member = self._new.rpartition(".")[2]
        return getattr(owner if instance is None else instance, member)

    def __set__(self, instance: object, value: object) -> None:
        _warn(self._old, self._new)
        setattr(instance, self._new.rpartition(".")[2], value)


def _accept_keyword(cls: type, name: str, old: str, new: str) -> None:
    """Wrap a method so that it also accepts a keyword by its old name."""
    method = inspect.getattr_static(cls, name)
    function = getattr(method, "__func__", method)

    @wraps(function)
    def call(*args: object, **kwargs: object) -> object:
        if old in kwargs:
            _warn(f"The keyword {old}", new)
            kwargs[new] = kwargs.pop(old)
        return function(*args, **kwargs)

    # A class method or static method stays one.
    setattr(cls, name, call if method is function else type(method)(call))


def _warn(old: str, new: str) -> None:
    # Python itself skips the frames of the import machinery.
    warnings.warn(f"{old} is deprecated; use {new}.", DeprecationWarning, stacklevel=3)
