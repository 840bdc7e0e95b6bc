"""Prints the public functions, classes and methods of a release, with their parameters.

Run it in the root folder of the release, and save the output in tests/data/signatures.
"""

import ast
import inspect
import sys
from enum import Enum
from importlib import import_module
from pathlib import Path

PACKAGES = ("bot", "handlers", "storage", "templates")
_USE_CASE = ("db", "clock", "caller", "args", "kwargs")


def signature_of(target):
    """Return the signature that a caller sees, or None if it has none."""
    target = inspect.unwrap(target)
    try:
        signature = inspect.signature(target)
    except TypeError, ValueError:
        return None
    outer = list(signature.parameters.values())
    if tuple(p.name for p in outer) != _USE_CASE:
        return signature
    inner = list(inspect.signature(_body(target)).parameters.values())
    return signature.replace(parameters=outer[:3] + inner[1:])


def _body(use_case):
    """Return the function to which a use case passes its remaining arguments."""
    for value in inspect.getclosurevars(use_case).nonlocals.values():
        if getattr(value, "__name__", None) == use_case.__name__:
            return _body(value)
    return use_case


def describe(signature):
    """Return the parameters without annotations, and with `...` for each default."""
    parameters = [
        p.replace(annotation=p.empty, default=p.empty if p.default is p.empty else ...)
        for p in signature.parameters.values()
    ]
    return str(inspect.Signature(parameters)).replace("=Ellipsis", "=...")


def public_names(path):
    """Return the names that a file defines and, for a package, re-exports."""
    names = []
    for node in ast.parse(path.read_text("utf-8")).body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            names.append(node.name)
        elif isinstance(node, ast.Assign):
            names += [each.id for each in node.targets if isinstance(each, ast.Name)]
        elif isinstance(node, ast.ImportFrom) and _reexports(path, node):
            names += [alias.asname or alias.name for alias in node.names]
    return [name for name in dict.fromkeys(names) if not name.startswith("_")]


def _reexports(path, node):
    package = ".".join(path.parent.parts)
    return path.name == "__init__.py" and (node.module or "").startswith(f"{package}.")


def _is_ours(value):
    is_callable = inspect.isclass(value) or inspect.isfunction(inspect.unwrap(value))
    return is_callable and value.__module__.partition(".")[0] in PACKAGES


def _class_lines(path, cls):
    has_constructor = not issubclass(cls, Enum) and not getattr(cls, "_is_protocol", 0)
    signature = signature_of(cls) if has_constructor else None
    yield f"{path}{describe(signature) if signature else ''}"
    if path != f"{cls.__module__}:{cls.__name__}":
        return
    for name, member in vars(cls).items():
        if name.startswith("_"):
            continue
        if isinstance(member, property):
            yield f"{path}.{name}"
        elif inspect.isfunction(getattr(member, "__func__", member)):
            method = getattr(cls, name)
            if _is_ours(getattr(method, "__func__", method)):
                yield f"{path}.{name}{describe(signature_of(method))}"


def lines():
    for path in sorted(p for name in PACKAGES for p in Path(name).rglob("*.py")):
        if "migrations" in path.parts:
            continue
        module_name = ".".join(path.with_suffix("").parts).removesuffix(".__init__")
        module = import_module(module_name)
        for name in public_names(path):
            value = getattr(module, name)
            if not callable(value) or not _is_ours(value):
                continue
            if inspect.isclass(value):
                yield from _class_lines(f"{module_name}:{name}", value)
            else:
                yield f"{module_name}:{name}{describe(signature_of(value))}"


if __name__ == "__main__":
    sys.path.insert(0, str(Path.cwd()))
    print("\n".join(lines()))
