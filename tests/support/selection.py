"""A pytest plug-in that splits the suite into a quick part and the rest.

The quick part needs nothing but the lock files. The rest is everything else, plus the
property tests once more with more examples, so the two parts together equal `all`.
"""

import zlib
from collections import Counter

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

_BACKENDS = ("sqlite", "postgresql")
_QUICK_EXAMPLES = 12
_ALL_EXAMPLES = 100
_LEFT_OUT = pytest.StashKey[Counter[str]]()


def pytest_addoption(parser):
    parser.addoption(
        "--part",
        choices=["quick", "rest", "all"],
        default="all",
        help="quick: no slow, browser, crash or PostgreSQL tests; rest: only those",
    )
    parser.addoption(
        "--every-database",
        action="store_true",
        help="use cases on both kinds of database, and not on one kind each",
    )


def _is_quick(config):
    return config.getoption("--part") == "quick"


def pytest_configure(config):
    """Give the property tests the same examples on every run."""
    config.stash[_LEFT_OUT] = Counter()
    settings.register_profile(
        "repeatable",
        derandomize=True,
        max_examples=_QUICK_EXAMPLES if _is_quick(config) else _ALL_EXAMPLES,
        # Deadlines only measure machine load. The test timeout still applies.
        deadline=None,
        suppress_health_check=[HealthCheck.too_slow],
    )
    settings.load_profile("repeatable")
    # Hypothesis also draws literals from the modules loaded so far, which depend on the
    # tests that this worker happened to run before. It has no setting for that.
    providers._get_local_constants = lambda: providers._local_constants


def pytest_collection_modifyitems(config, items):
    selected = []
    deselected = []
    for item in items:
        kind = _slow_kind(item)
        if kind:
            item.add_marker(pytest.mark.slow)
        if _is_selected(config, item, kind):
            selected.append(item)
        else:
            deselected.append(item)
            config.stash[_LEFT_OUT][kind] += 1
    config.hook.pytest_deselected(items=deselected)
    items[:] = selected
    if hasattr(config, "workeroutput"):
        config.workeroutput["left_out"] = dict(config.stash[_LEFT_OUT])


def _slow_kind(item):
    """Return why a test is not in the quick part, or None if it is."""
    folder = item.nodeid.split("/")[1]
    if folder in {"browser", "crash"}:
        return folder
    names = [*item.fixturenames, *_parameters(item).values()]
    if any(isinstance(name, str) and name.startswith("postgresql") for name in names):
        return "PostgreSQL"
    return "slow" if item.get_closest_marker("slow") else None


def _parameters(item):
    return item.callspec.params if hasattr(item, "callspec") else {}


def _is_selected(config, item, kind):
    if _is_quick(config):
        return kind is None
    if not config.getoption("--every-database") and _is_other_backend(item):
        return False
    is_property_test = item.get_closest_marker("hypothesis") is not None
    return config.getoption("--part") == "all" or kind is not None or is_property_test


def _is_other_backend(item):
    """Whether a use case test runs on the other database, as derived from its name."""
    backend = _parameters(item).get("database_url")
    if "services" not in item.path.parts or backend not in _BACKENDS:
        return False
    name = item.nodeid.replace(backend, "")
    return _BACKENDS[zlib.crc32(name.encode()) % len(_BACKENDS)] != backend


def pytest_testnodedown(node):
    """Take over a worker's counts; every worker collects the same tests."""
    if left_out := getattr(node, "workeroutput", {}).get("left_out"):
        node.config.stash[_LEFT_OUT] = Counter(left_out)


def pytest_unconfigure(config):
    """Say in the very last line what the quick part left out."""
    terminal = config.pluginmanager.get_plugin("terminalreporter")
    if terminal is None or not _is_quick(config):
        return
    counts = config.stash[_LEFT_OUT].most_common()
    tests = ", ".join(f"{count:,} {kind}" for kind, count in counts) or "no"
    terminal.write_line(
        f"Left out: {tests} tests, and most property tests tried {_QUICK_EXAMPLES} "
        f"examples instead of {_ALL_EXAMPLES}. `make test-all` runs everything."
    )
