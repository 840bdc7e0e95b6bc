"""Fuzz our parsers for crashes, and for time or memory that outgrows the input.

Each finding names a target and a seed; ``--only TARGET --seed N --cases 1`` repeats it.
"""

import argparse
import logging
import sys

from bot.sandbox import LimitExceededError, Sandbox

from tools import fuzz_cases as cases
from tools.fuzz_targets import TARGETS, target

# The allowed cost ratio for ten times the input; tiny costs are ignored as noise.
FACTOR = 30
NOISE = {cases.seconds: 0.25, cases.megabytes: 20}
SLOW = 1  # seconds; tracing the memory of a slower case would exceed the time limit
CORRUPTIONS_PER_SEED = 20


def find_growth(sandbox, name, seed, worst):
    """Yield costs that grow faster than the input; record the highest in ``worst``."""
    size = target(name).typical_size
    cost = 0
    (usual, change), (large, _) = (cases.enlarge(name, seed, size * n) for n in (1, 10))
    for measure, noise in NOISE.items():
        if measure is cases.megabytes and cost > SLOW:
            break
        try:
            costs = [sandbox.run(measure, name, data) for data in (usual, large)]
        except LimitExceededError:
            yield f"over the sandbox's limit with {change}"
            return
        cost = costs[1]
        worst[measure] = max(worst[measure], costs[::-1])
        if costs[1] > max(noise, FACTOR * costs[0]):
            yield f"{costs[0]:.2f} -> {costs[1]:.2f} {measure.__name__} with {change}"
            return
    if finding := sandbox.run(cases.find_crash, name, large):
        yield finding


def find_crashes(sandbox, name, seed):
    for case_seed in range(
        seed * CORRUPTIONS_PER_SEED, (seed + 1) * CORRUPTIONS_PER_SEED
    ):
        try:
            finding = sandbox.run(cases.find_crash_for_seed, name, case_seed)
        except LimitExceededError:
            finding = "over the sandbox's limit"
        if finding:
            yield finding, f"corrupt({name!r}, {case_seed})"


def fuzz(sandbox, name, seeds):
    """Print each distinct finding and the costs; return the number of findings."""
    sandbox.run(cases.find_crash, name, cases.encode(target(name).sample))  # warm-up
    seen = set()
    worst = dict.fromkeys(NOISE, [0, 0])  # noqa: RUF024 - never changed
    for seed in seeds:
        growth_findings = [
            (problem, "grown") for problem in find_growth(sandbox, name, seed, worst)
        ]
        for finding, case in (*find_crashes(sandbox, name, seed), *growth_findings):
            if finding not in seen:
                seen.add(finding)
                print(f"  FOUND {name} seed {seed}, {case}: {finding}", flush=True)
    (slow, quick), (big, small) = worst.values()
    costs = f"{quick:.2f} -> {slow:.2f} s, {small:.0f} -> {big:.0f} MB"
    print(f"{name}: {len(seen)} findings; at worst {costs}", flush=True)
    return len(seen)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=TARGETS, default=TARGETS)
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--cases", type=int, default=100, help="seeds for each target")
    options = parser.parse_args()
    logging.disable()
    seeds = range(options.seed, options.seed + options.cases)
    print(
        "Costs are CPU time and peak memory at the usual size, and at ten times that."
    )
    sandbox = Sandbox(seconds=10, children=1)
    sys.exit(sum(fuzz(sandbox, name, seeds) for name in options.only) > 0)


if __name__ == "__main__":
    main()
