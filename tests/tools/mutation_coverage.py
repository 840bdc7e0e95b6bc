"""Records which tests reach each statement of the rules, cached per test file.

A call before each statement does the recording. Unlike a tracer, it does not slow
down other code, and its records stay valid when lines move.
"""

import ast
import json
import time
from collections import Counter, defaultdict
from itertools import pairwise
from pathlib import Path

import pytest

from tools import mutation_runs as runs


def _statements(path, tree):
    """Yield each statement in a function, with its key; outer statements first."""
    for function in runs.functions(tree):
        version = runs.digest(ast.unparse(function))
        nodes = [node for node in ast.walk(function) if isinstance(node, ast.stmt)]
        for number, node in enumerate(nodes[1:]):
            yield node, f"{path}:{function.name}:{version}:{number}"


class _Probes(ast.NodeTransformer):
    def __init__(self, keys):
        self._keys = keys

    def visit(self, node):
        self.generic_visit(node)
        if node not in self._keys:
            return node
        return [*ast.parse(f"_reach({self._keys[node]!r})").body, node]


class _Recorder:
    def __init__(self):
        self._reached = set()
        self._by_fixture = defaultdict(set)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        """Count what a shared fixture reaches for every test that uses it."""
        result = yield
        if fixturedef.scope != "function":
            self._by_fixture[fixturedef.argname] |= self._reached
        return result

    def record(self, session, rules, files):
        session.config.pluginmanager.register(self)
        for path, source in rules.sources.items():
            tree = ast.parse(source)
            runs.import_module(path)._reach = self._reached.add
            rules.replace(path, _Probes(dict(_statements(path, tree))).visit(tree))
        for file, tests in files:
            runs.save(file, json.dumps(dict(self._run([*tests, session]))))

    def _run(self, tests):
        for test, following in pairwise(tests):
            self._reached.clear()
            start = time.process_time()
            if not runs.passes(test, following):
                print(f"Fails without a mutant: {test.nodeid}", flush=True)
            shared = [self._by_fixture[name] for name in test.fixturenames]
            keys = sorted(self._reached.union(*shared))
            yield test.nodeid, (time.process_time() - start, keys)


def record(session, rules, *, cache, workers):
    """Run the test files that are new or changed, and return all record files."""
    by_path = defaultdict(list)
    for test in session.items:
        by_path[test.path].append(test)
    files = {}
    for path, tests in by_path.items():
        version = runs.digest(f"{runs.MODULES}{path.read_text()}")
        files[cache / f"{path.stem}-{version}.json"] = tests
    missing = [(file, tests) for file, tests in files.items() if not file.exists()]
    print(f"Recording the coverage of {len(missing)} test files.", flush=True)
    runs.in_parallel(
        lambda share: runs.isolated(_Recorder().record, session, rules, share),
        missing,
        workers,
    )
    return list(files)


class Coverage:
    """The recorded tests of each statement, function and module."""

    def __init__(self, files, tests):
        by_id = {test.nodeid: test for test in tests}
        self._seconds = {}
        self._tests = defaultdict(set)
        for file in files:
            for nodeid, (seconds, keys) in json.loads(file.read_text()).items():
                if test := by_id.get(nodeid):
                    self._seconds[test] = seconds
                    for key in keys:
                        self._tests[key].add(test)

    def tests_of(self, path, source, line):
        """Return the tests that may reach a line, the most promising first."""
        *_, key = (
            key
            for node, key in _statements(path, ast.parse(source))
            if node.lineno <= line <= node.end_lineno
        )
        _, name, version, _ = key.split(":")
        # A test recorded before the function was edited may reach any of its lines,
        # and a function without records may be new.
        function = self._below(f"{path}:{name}:") or self._below(f"{path}:")
        outdated = function - self._below(f"{path}:{name}:{version}:")
        return self._ordered(self._tests[key] | outdated, Path(path))

    def _below(self, prefix):
        found = (tests for key, tests in self._tests.items() if key.startswith(prefix))
        return set().union(*found)

    def _ordered(self, tests, module):
        words = {*module.parts, f"test_{module.name}"}
        cases = Counter()
        costs = {}
        for test in sorted(tests, key=lambda test: (self._seconds[test], test.nodeid)):
            # Each further case of one test is less likely to find something new.
            cases[test.function] += 1
            nearness = len(words.intersection(test.path.parts[-3:]))
            costs[test] = self._seconds[test] * cases[test.function] / 4**nearness
        return sorted(costs, key=costs.get)
