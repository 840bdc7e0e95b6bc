"""Gives functions and classes their old keywords and members back."""

import inspect
import sys
import warnings
from collections.abc import Callable, Mapping
from functools import cache, wraps
from typing import Any, NoReturn, cast

from bot.compat import table


def warn(old: str, new: str) -> None:
    # An adapter is no place to send anyone.
    advice = "" if new.startswith("bot.compat.") else f"; use {new}"
    # Python itself skips the frames of the import machinery.
    warnings.warn(f"{old} is deprecated{advice}.", DeprecationWarning, stacklevel=3)


def removed(old: str) -> Callable[..., NoReturn]:
    """Return a stand-in that fails when it is called. Released, but unused here."""

    def fail(*_args: object, **_kwargs: object) -> NoReturn:
        raise table.RemovedError(old, table.moves()[old])

    return fail


def restore(old: str, target: Any) -> Any:
    """Return a function or class as programs knew it at an old path.

    A class is changed in place, because our own code creates most of its instances.
    """
    if inspect.isclass(target):
        _restore_class(old, cast("type", target))
    elif old in table.keywords():
        return _with_old_keywords(target, table.keywords()[old])
    return target


def restore_loaded_classes() -> None:
    """Restore the classes that a program may receive without importing them.

    This happens only once a program uses an old name, so our own code cannot come to
    depend on the aliases.
    """
    for old in table.members():
        module_name, _, name = _own_class(old).partition(":")
        module = sys.modules.get(module_name)
        if module is not None and name in vars(module):
            _restore_class(old, vars(module)[name])


@cache
def _own_class(old: str) -> str:
    """Return the path of the class that we instantiate, even if it has an adapter."""
    for member in table.members()[old]:
        entry = table.moves().get(f"{old}.{member}", "")
        if table.is_member(entry):
            return entry.rpartition(".")[0]
    return table.current_path(old)


@cache
def _restore_class(old: str, cls: type) -> None:
    constructor = dict(table.keywords().get(old, {}))
    for member in table.members().get(old, ()):
        path = f"{old}.{member}"
        entry = table.moves().get(path)
        if entry is not None and not table.is_member(entry):
            setattr(cls, member, _MemberAdapter(path, entry))
            continue
        successor = member
        if entry is not None:
            successor = entry.rpartition(".")[2]
            setattr(cls, member, _MemberAlias(path, entry))
        if successor != member and successor in _fields(cls):
            constructor[member] = successor
        if path in table.keywords():
            _accept_keywords(cls, successor, table.keywords()[path])
    if constructor:
        method = "__new__" if issubclass(cls, tuple) else "__init__"
        _accept_keywords(cls, method, constructor)


def _fields(cls: type) -> tuple[str, ...]:
    return (*getattr(cls, "__dataclass_fields__", ()), *getattr(cls, "_fields", ()))


class _MemberAlias:
    """A descriptor that forwards to a renamed member, on an instance or its class."""

    def __init__(self, old: str, new: str) -> None:
        self._old = old
        self._new = new

    def __get__(self, instance: object, owner: type) -> object:
        warn(self._old, self._new)
        member = self._new.rpartition(".")[2]
        return getattr(owner if instance is None else instance, member)

    def __set__(self, instance: object, value: object) -> None:
        warn(self._old, self._new)
        setattr(instance, self._new.rpartition(".")[2], value)


class _MemberAdapter:
    """A descriptor that imports the adapter of a former member when it is used."""

    def __init__(self, old: str, new: str) -> None:
        self._old = old
        self._new = new

    def __get__(self, instance: object, owner: type) -> object:
        warn(self._old, self._new)
        return table.resolve(self._new).__get__(instance, owner)


def _accept_keywords(cls: type, name: str, renamed: Mapping[str, str]) -> None:
    method = inspect.getattr_static(cls, name)
    function = getattr(method, "__func__", method)
    call = _with_old_keywords(function, renamed)
    # A class method or static method stays one.
    setattr(cls, name, call if method is function else type(method)(call))


def _with_old_keywords(
    function: Callable[..., object], renamed: Mapping[str, str]
) -> Callable[..., object]:
    @wraps(function)
    def call(*args: object, **kwargs: object) -> object:
        for old in renamed.keys() & kwargs.keys():
            warn(f"The keyword {old}", renamed[old])
            if ":" in renamed[old]:
                return table.resolve(renamed[old])(*args, **kwargs)
            kwargs[renamed[old]] = kwargs.pop(old)
        return function(*args, **kwargs)

    vars(call)["old_keywords"] = {**getattr(function, "old_keywords", {}), **renamed}
    return call
