"""A group's life, at random: every feature, checked after each request."""

from collections import Counter

import pytest
from hypothesis import HealthCheck, Phase, Verbosity, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from life import openings
from life.machine import Life

pytestmark = pytest.mark.extended


@pytest.fixture
def play(new_group, record_property):
    def run(life, opening, steps):
        counts = Counter()
        options = settings(
            max_examples=1,
            stateful_step_count=steps,
            phases=[Phase.generate],  # shrinking would play the life hundreds of times
            suppress_health_check=list(HealthCheck),
            verbosity=Verbosity.quiet,
        )
        machine = seed(life)(lambda: Life(new_group, opening, counts))
        try:
            run_state_machine_as_test(machine, settings=options)
        finally:
            record_property("steps", list(counts.items()))

    return run


def test_sample(play):
    play(0, openings.WHOLE_PAPER, steps=30)


@pytest.mark.slow
@pytest.mark.timeout(1800)
def test_long_life(play, life, pytestconfig):
    is_ci = pytestconfig.getoption("--part") == "ci"
    play(life, openings.FIRST_RECORDS, steps=50 if is_ci else 300)
