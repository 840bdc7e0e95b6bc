"""A pytest plug-in that splits the suite into a quick part and the rest.

The quick part needs nothing but the lock files. docs/testing.md describes the parts.
"""

import re
import zlib
from collections import Counter, defaultdict

import pytest
from hypothesis import HealthCheck, is_hypothesis_test, settings
from hypothesis.internal.conjecture import providers

_BACKENDS = ("sqlite", "postgresql")
_QUICK_EXAMPLES = 12
_ALL_EXAMPLES = 100
_CI_SEEDS = 2
_EXAMPLES_DIVISOR = 4
_MIN_EXAMPLES = 6
# A use case takes much longer on PostgreSQL, so one in eight runs there.
_ROTATION = ("postgresql", *7 * ["sqlite"])
_USE_CASE_FOLDERS = {"services", "waiting"}
# These are searched for in the names of a test and of its file.
_GUARD = re.compile(
    r"permission|consent|privacy|eras(e|ing|ure)"
    r"|_only_(chair|editor|lead|author)|(member|guest|observer|outsider|party)s?_cannot"
)
_NEEDS_BOTH = re.compile(r"concurren|simultaneous|_racing|crash|migrat")
_LEFT_OUT = pytest.StashKey[Counter[str]]()


def pytest_addoption(parser):
    parser.addoption(
        "--part",
        choices=["quick", "rest", "all", "ci", "seeds", "mutation"],
        default="all",
        help="which tests to run; see docs/testing.md",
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
    is_brief = config.getoption("--part") in {"quick", "mutation"}
    settings.register_profile(
        "repeatable",
        derandomize=True,
        max_examples=_QUICK_EXAMPLES if is_brief else _ALL_EXAMPLES,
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
    later_seeds = _later_seeds(items)
    for item in items:
        kind = _slow_kind(item)
        if kind not in {None, "extended"}:
            item.add_marker(pytest.mark.slow)
        if _is_selected(config, item, kind, is_later_seed=item in later_seeds):
            selected.append(item)
        else:
            deselected.append(item)
            config.stash[_LEFT_OUT][kind] += 1
    config.hook.pytest_deselected(items=deselected)
    items[:] = selected
    if config.getoption("--part") == "ci":
        _shorten_property_tests(selected)
    if hasattr(config, "workeroutput"):
        config.workeroutput["left_out"] = dict(config.stash[_LEFT_OUT])


def _shorten_property_tests(items):
    """Try a fraction of the examples, also where a test asks for its own number."""
    for test in filter(is_hypothesis_test, {item.function for item in items}):
        # A profile cannot override a test's own settings.
        own = test._hypothesis_internal_use_settings
        count = max(_MIN_EXAMPLES, own.max_examples // _EXAMPLES_DIVISOR)
        if count < own.max_examples:
            test._hypothesis_internal_use_settings = settings(own, max_examples=count)


def _slow_kind(item):
    """Return why a test is not in the quick part, or None if it is."""
    folder = item.nodeid.split("/")[1]
    if folder in {"browser", "crash"}:
        return folder
    names = [*item.fixturenames, *_parameters(item).values()]
    if any(isinstance(name, str) and name.startswith("postgresql") for name in names):
        return "PostgreSQL"
    if item.get_closest_marker("slow"):
        return "slow"
    if item.get_closest_marker("extended") and not _is_essential(item):
        return "extended"
    return None


def _is_essential(item):
    """Whether a test stays in the quick part although its file is extended."""
    if item.get_closest_marker("essential") or _is_named(item, _GUARD):
        return True
    return "NotAllowedError" in item.function.__code__.co_names


def _is_named(item, pattern):
    return pattern.search(f"{item.path.stem} {item.originalname}") is not None


def _later_seeds(items):
    """Return the cases of randomised tests that come after their first few seeds."""
    first_seeds = defaultdict(set)
    later = set()
    for item in filter(_has_seed, items):
        seed = _parameters(item)["seed"]
        first = first_seeds[item.function]
        if len(first) < getattr(item.module, "CI_SEEDS", _CI_SEEDS):
            first.add(seed)
        if seed not in first:
            later.add(item)
    return later


def _has_seed(item):
    return "seed" in _parameters(item)


def _parameters(item):
    return item.callspec.params if hasattr(item, "callspec") else {}


def _is_selected(config, item, kind, *, is_later_seed):
    part = config.getoption("--part")
    if part == "quick":
        return kind is None
    if part == "mutation":
        return kind in {None, "extended"}
    if not config.getoption("--every-database") and _is_other_backend(item):
        return False
    if part == "ci":
        return kind is not None and not is_later_seed
    if part == "rest":
        return kind is not None or is_hypothesis_test(item.obj)
    return part == "all" or _has_seed(item)


def _is_other_backend(item):
    """Whether a use case test runs on the other database, as derived from its name."""
    backend = _parameters(item).get("database_url")
    if _USE_CASE_FOLDERS.isdisjoint(item.path.parts) or backend not in _BACKENDS:
        return False
    if _is_named(item, _NEEDS_BOTH):
        return False
    name = item.nodeid.replace(backend, "")
    return _ROTATION[zlib.crc32(name.encode()) % len(_ROTATION)] != backend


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
