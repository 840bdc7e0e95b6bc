"""The import hook that serves old modules and names."""

import sys
from collections.abc import Sequence
from functools import cache, partial
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType

from bot.compat import aliases, table
from bot.compat.table import moves, old_modules


def install() -> None:
    if _Finder not in sys.meta_path:
        sys.meta_path.insert(0, _Finder)
    # A top-level package is already being imported when it calls this.
    for name in old_modules() & {"bot", "handlers", "storage", "templates"}:
        if name in sys.modules:
            _serve_old_names(sys.modules[name])


class _Finder:
    """Finds modules that have moved, and those that still exist but have changed."""

    @staticmethod
    def find_spec(
        name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name not in old_modules():
            return None
        spec = PathFinder.find_spec(name, path)
        # A folder without a loader is left over from an update: only bytecode is in it.
        if spec is None or spec.loader is None:
            return ModuleSpec(name, _AliasLoader(), is_package=True)
        execute = spec.loader.exec_module

        def execute_with_old_names(module: ModuleType) -> None:
            execute(module)
            _restore_unmoved(module)
            _serve_old_names(module)

        spec.loader.exec_module = execute_with_old_names  # type: ignore[method-assign]
        return spec


class _AliasLoader(Loader):
    """Creates an empty module that looks every name up at its new place."""

    def exec_module(self, module: ModuleType) -> None:
        if new := moves().get(module.__name__):
            aliases.warn(module.__name__, new)
        _serve_old_names(module)


@cache
def _old_packages() -> frozenset[str]:
    return frozenset(name.rpartition(".")[0] for name in old_modules())


def _restore_unmoved(module: ModuleType) -> None:
    """Restore what is still at its old path, as no lookup will tell us of its use."""
    for name, value in list(vars(module).items()):
        old = f"{module.__name__}:{name}"
        if old in table.keywords() or old in table.members():
            vars(module)[name] = aliases.restore(old, value)


def _serve_old_names(module: ModuleType) -> None:
    vars(module)["__getattr__"] = partial(_look_up, module)
    # A package that has become one file must still lead to its former modules.
    if module.__name__ in _old_packages():
        vars(module).setdefault("__path__", [])


def _look_up(module: ModuleType, name: str) -> object:
    old = f"{module.__name__}:{name}"
    moved_to = moves().get(module.__name__)
    if name == "__all__" and moved_to:
        return _star_names(module.__name__, moved_to)
    # Python probes a package for a submodule before it imports it.
    is_submodule = PathFinder.find_spec(name, vars(module).get("__path__", []))
    is_public = not is_submodule and not name.startswith("_")
    if not is_public or not _has_moved(old, moved_to):
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")
    new = table.current_path(old)
    aliases.warn(old, new)
    successor = aliases.restore(old, table.resolve(new))
    aliases.restore_loaded_classes()
    return successor


def _has_moved(old: str, new_module: str | None) -> bool:
    if old in moves():
        return True
    name = old.partition(":")[2]
    return new_module is not None and hasattr(import_module(new_module), name)


def _star_names(old: str, new: str) -> list[str]:
    renamed = (path.partition(":")[2] for path in moves() if path.startswith(f"{old}:"))
    names = {*vars(import_module(new)), *renamed}
    return sorted(name for name in names if name.isidentifier() and name[0] != "_")
