"""A short fuzzer run, and regression tests for the findings of long runs."""

from contextlib import closing

import pytest

from bot.domain.common.files.content import ContentKind
from bot.sandbox import Sandbox, run
from bot.uploads.classification import classify

from support.costly_files import FILES
from tools import fuzz_cases
from tools.fuzz_targets import TARGETS, target

# Inputs that crashed a parser: its target, a piece of the sample, and its replacement.
CRASHES = [
    ("word-table", "<w:body>", "<w:body"),
    ("pdf", "/F 20 Tf", "/F 99999999 Tf"),
]
# Inputs whose cost was quadratic, at a size at which that would take hours.
QUADRATIC = [("markdown", "€", "\u00a0" * 500_000)]


@pytest.fixture(scope="module")
def small_sandbox():
    with closing(Sandbox(megabytes=500)) as sandbox:
        yield sandbox


@pytest.mark.extended
@pytest.mark.parametrize("name", TARGETS)
def test_damaged_sample_is_read_or_rejected_cleanly(name):
    seeds = range(3 if name == "word-return" else 20)  # this target is slow

    crashes = {seed: run(fuzz_cases.find_crash_for_seed, name, seed) for seed in seeds}

    assert crashes == dict.fromkeys(crashes)


@pytest.mark.parametrize(
    ("name", "old", "new"), CRASHES + QUADRATIC, ids=lambda value: ascii(value[:20])
)
def test_fuzzer_finding_does_not_crash(name, old, new):
    sample = target(name).sample
    assert old in sample

    assert (
        run(fuzz_cases.find_crash, name, sample.replace(old, new, 1).encode()) is None
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("merged-cells.xlsx", ContentKind.TABLE),
        ("wide-form.csv", ContentKind.FORM),
        ("empty-lines.csv", ContentKind.TABLE),
    ],
)
def test_costly_file_fits_in_half_the_memory_limit(small_sandbox, name, kind):
    assert small_sandbox.run(classify, name, FILES[name]()).kind is kind
