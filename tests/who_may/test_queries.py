"""Statement counts per use case; `UPDATE_GOLDEN=1` records them again."""

import json
import os
from pathlib import Path

import pytest

from support.databases import queries
from who_may import checker
from who_may.rules import InnerStep, PureHelper
from who_may.table import TABLE

pytestmark = pytest.mark.slow

COUNTS_FILE = Path(__file__).with_name("queries.json")


def count_statements(snapshot, use_case, case):
    scene = snapshot.reset()
    caller = next(
        member for member in scene.callers.values() if case.rule.allows(member)
    )
    arguments = case.arguments(scene, caller)
    with queries.record_statements(scene.database) as statements:
        checker.call(use_case, scene, caller, arguments)
    return len(statements)


def test_statement_counts_do_not_exceed_recorded_counts(snapshot):
    counts = {
        name: count_statements(snapshot, use_case, TABLE[name][0])
        for name, use_case in sorted(checker.use_cases().items())
        if not isinstance(TABLE[name][0].rule, PureHelper | InnerStep)
    }
    if os.environ.get("UPDATE_GOLDEN"):
        COUNTS_FILE.write_text(json.dumps(counts, indent=0) + "\n", "utf-8")
    recorded = json.loads(COUNTS_FILE.read_text("utf-8"))

    assert {
        name: count for name, count in counts.items() if count > recorded.get(name, -1)
    } == {}
