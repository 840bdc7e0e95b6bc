"""Puts small faults into the rules, and counts how many the tests catch.

It uses the quick and the extended tests.
The same command resumes an interrupted run. No source file is changed.
"""

import argparse
import gc
import sys
import tempfile
import time
from collections import Counter
from itertools import pairwise
from pathlib import Path

import pytest

from storage.migrate import upgrade

from tools import mutants, mutation_coverage
from tools import mutation_runs as runs

_FOLDERS = ("bot", "handlers", "storage", "templates", "tests")
_PYTEST = [
    "--part=mutation",
    "-qq",
    "--capture=sys",
    "--tb=no",
    "-p",
    "no:cacheprovider",
]


def _options():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--seed", type=int, default=1)
    add("--count", type=int, default=200)
    add("--only", default="", help="part of a module's path")
    add("--without-seed", type=int, nargs="+", default=(), help="samples to leave out")
    add("--seconds", type=float, default=60, help="processor time for one mutant")
    add("--workers", type=int, default=3)
    add("--cache", type=Path, default=Path(".venv/mutation"))
    return parser.parse_args()


def _sample(rules, options):
    def draw(seed):
        ordered = sorted(pool, key=lambda mutant: runs.digest(f"{seed} {mutant.name}"))
        return ordered[: options.count]

    pool = {
        mutant
        for path, source in rules.sources.items()
        if options.only in path
        for mutant in mutants.of_module(path, source)
    }
    for seed in options.without_seed:
        pool -= set(draw(seed))
    if not pool:
        raise pytest.UsageError("No mutant matches. See mutation_modules.txt.")
    print(f"Drawing from {len(pool)} mutants with seed {options.seed}.", flush=True)
    return draw(options.seed)


class _Run:
    """A pytest plug-in that tries the mutants instead of running each test once."""

    def __init__(self, options, database):
        self._options = options
        self._database = database
        files = sorted(file for name in _FOLDERS for file in Path(name).rglob("*.py"))
        version = runs.digest("".join(map(Path.read_text, files)))
        self._results = options.cache / f"results-{version}"
        self._results.mkdir(parents=True, exist_ok=True)
        self._undecided = f"undecided in {options.seconds:g} seconds"

    @pytest.hookimpl(tryfirst=True)
    def pytest_report_teststatus(self):
        """Print no progress marks."""
        return "", "", ""

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session):
        if session.testsfailed:
            raise pytest.UsageError("Some tests cannot be collected. Run `make test`.")
        options = self._options
        self._rules = runs.Rules(runs.MODULES)
        sample = _sample(self._rules, options)
        # As for xdist's workers, so that no process has to migrate a database.
        session.config.workerinput = {"prepared": {"sqlite": self._database}}
        files = mutation_coverage.record(
            session, self._rules, cache=options.cache, workers=options.workers
        )
        self._coverage = mutation_coverage.Coverage(files, session.items)
        gc.freeze()
        runs.in_parallel(self._try_all, sample, options.workers)
        del session.config.workerinput
        results = [(self._results / mutant.name).read_text() for mutant in sample]
        counts = Counter(result.split()[0] for result in results)
        print(
            f"Caught {counts['caught']} of {len(sample)} "
            f"({counts['caught'] / len(sample):.1%}); {counts['survived']} survived, "
            f"{counts['undecided']} undecided."
        )
        return True

    def _try_all(self, sample):
        for mutant in sample:
            file = self._results / mutant.name
            verdict = file.read_text() if file.exists() else ""
            # With another time limit, only the undecided mutants are tried again.
            if not verdict.startswith(("caught", "survived", self._undecided)):
                verdict = self._verdict(mutant)
                runs.save(file, verdict)
            diff = "" if verdict.startswith("caught") else f"\n{mutant.diff()}\n"
            place = f"{mutant.path}:{mutant.line}"
            print(f"{place} {verdict}{diff}", flush=True)

    def _verdict(self, mutant):
        def run(source, tests):
            return runs.isolated(self._until_failure, mutant.path, source, tests)

        original = self._rules.sources[mutant.path]
        mutated = mutant.source()
        tests = self._coverage.tests_of(mutant.path, original, mutant.line)
        done = 0
        while done < len(tests):
            count, has_failed = run(mutated, tests[done:])
            done += count
            if not has_failed:
                break
            # A broken test, or one that timed out under load, proves nothing. On its
            # own, it must pass without the mutant and then fail with it again.
            test = tests[done - 1]
            if not run(original, [test])[1] and run(mutated, [test])[1]:
                return f"caught by {test.nodeid}"
        if done < len(tests):
            return f"{self._undecided}, after {done} of {len(tests)} tests"
        return f"survived {done} tests"

    def _until_failure(self, path, source, tests):
        """Return how many tests ran, and whether the last one failed."""
        self._rules.replace(path, source)
        for count, pair in enumerate(pairwise([*tests, None]), start=1):
            if not runs.passes(*pair):
                return count, True
            if time.process_time() > self._options.seconds:
                break
        return count, False


def main():
    options = _options()
    with tempfile.TemporaryDirectory() as folder:
        database = f"{folder}/empty.db"
        upgrade(f"sqlite:///{database}")
        return pytest.main(_PYTEST, plugins=[_Run(options, database)])


if __name__ == "__main__":
    sys.exit(main())
