"""Prints each call of a released function, class or method that no longer binds.

With --write, it also adds to bot/compat/moves.txt the renamed keywords that follow
from their position.
"""

import inspect
import pkgutil
import sys
import warnings
from importlib import import_module
from pathlib import Path

from bot.compat import table

from tools.record_signatures import signature_of

SIGNATURES = Path(__file__).parents[1] / "data" / "signatures"
MOVES = Path(table.__file__).with_name("moves.txt")
_POSITIONAL = (
    inspect.Parameter.POSITIONAL_ONLY,
    inspect.Parameter.POSITIONAL_OR_KEYWORD,
)
_VARIADIC = (inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD)


def released():
    """Yield each released path with its parameters, or None if it takes none."""
    text = "".join(file.read_text() for file in sorted(SIGNATURES.glob("*.txt")))
    for line in dict.fromkeys(text.splitlines()):  # most are in several releases
        path, _, parameters = line.removesuffix(")").partition("(")
        if line.endswith(")"):
            function = eval(f"lambda {parameters}: None")  # noqa: S307 - our own file
            yield path, list(inspect.signature(function).parameters.values())
        else:
            yield path, None


def old_keywords(target):
    """Return the old keywords that the callable itself says it accepts."""
    parts = [target.__init__, target.__new__] if inspect.isclass(target) else [target]
    return {
        k: v for part in parts for k, v in getattr(part, "old_keywords", {}).items()
    }


def problem(target, parameters):
    """Return why a call with the old parameters fails, or None if all bind."""
    signature = signature_of(target)
    renamed = old_keywords(target)
    for parameter in parameters:
        if ":" in renamed.get(parameter.name, ""):
            return problem(table.resolve(renamed[parameter.name]), parameters)
    named = [p for p in parameters if p.kind not in _VARIADIC]
    required = [p for p in named if p.default is p.empty]
    by_position = [p for p in named if p.kind in _POSITIONAL]
    by_position_only = [p for p in named if p.kind is p.POSITIONAL_ONLY]
    calls = [(named, by_position), (named, by_position_only), (required, by_position)]
    for passed, positional in calls:
        args = [p.name for p in passed if p in positional]
        kwargs = {
            renamed.get(p.name, p.name): p.name for p in passed if p not in positional
        }
        try:
            bound = signature.bind(*args, **kwargs)
        except TypeError as error:
            return str(error)
        for name, old in bound.arguments.items():
            if old in args and old in signature.parameters and old != name:
                return f"{old} is passed as {name}"
    return None


def renamed_keywords(path, target, parameters):
    """Yield table lines for the keywords that are renamed without any doubt."""
    current = signature_of(target).parameters
    known = old_keywords(target)
    kept = {known.get(p.name, p.name) for p in parameters}
    gone = [p for p in parameters if known.get(p.name, p.name) not in current]
    added = [p for p in current.values() if p.name not in kept]
    same_position = list(current.values())
    for old in gone:
        position = parameters.index(old)
        new = same_position[position] if position < len(same_position) else None
        if new not in added or new.kind != old.kind or old.kind in _VARIADIC:
            continue
        if old.kind is old.POSITIONAL_ONLY:
            continue
        fields = (
            *getattr(target, "__dataclass_fields__", ()),
            *getattr(target, "_fields", ()),
        )
        if new.name in fields and not hasattr(target, old.name):
            yield f"{path}.{old.name} {table.current_path(path)}.{new.name}"
        else:
            yield f"{path}({old.name}) {new.name}"


def is_unmoved(path):
    module, _, name = path.partition(":")
    try:
        return name.partition(".")[0] in vars(import_module(module))
    except ImportError:
        return False


def main():
    warnings.simplefilter("ignore", DeprecationWarning)
    lines = []
    entries = released()
    # Unmoved paths come first: they must work before a program has used any old name.
    for path, parameters in sorted(entries, key=lambda entry: not is_unmoved(entry[0])):
        try:
            target = pkgutil.resolve_name(path)
        except (AttributeError, ImportError) as error:
            print(f"{path}: {error}")
            continue
        if parameters is not None and (reason := problem(target, parameters)):
            print(f"{path}: {reason}")
            lines += renamed_keywords(path, target, parameters)
    if "--write" in sys.argv:
        old = MOVES.read_text().splitlines()
        header = [line for line in old if line.startswith("#")]
        body = sorted({*old, *lines} - {*header})
        MOVES.write_text("\n".join([*header, *body, ""]))


if __name__ == "__main__":
    main()
