"""The register of rules. The more a rule costs, the lower its weight."""

from functools import cache
from importlib import import_module
from pathlib import Path

_WEIGHTS = {}


def weight(number):
    """Register a function as a rule, which is chosen in proportion to this number."""

    def register(function):
        _WEIGHTS[function] = number
        return function

    return register


@cache
def all_weights():
    """Return every rule's weight, in an order that doesn't depend on other tests."""
    for path in Path(__file__).parent.glob("rules/*.py"):
        import_module(f"life.rules.{path.stem}")
    rules = sorted(_WEIGHTS, key=lambda rule: (rule.__module__, rule.__name__))
    return {rule: _WEIGHTS[rule] for rule in rules}
