"""Statement counts per use case; `UPDATE_GOLDEN=1` records them again."""

import json
import os
from pathlib import Path

from support import queries
from who_may import walking
from who_may.asking import Helper, Step
from who_may.table import TABLE

NOTED = Path(__file__).with_name("queries.json")


def counted(stage, use_case, case):
    scene = stage.set()
    who = next(each for each in scene.callers.values() if case.asks.lets(each))
    arguments = case.arguments(scene, who)
    with queries.noted(scene.database) as sent:
        walking.call(use_case, scene, who, arguments)
    return len(sent)


def test_no_use_case_asks_the_database_more_often_than_noted(stage):
    found = {
        name: counted(stage, use_case, TABLE[name][0])
        for name, use_case in sorted(walking.use_cases().items())
        if not isinstance(TABLE[name][0].asks, Helper | Step)
    }
    if os.environ.get("UPDATE_GOLDEN"):
        NOTED.write_text(json.dumps(found, indent=0) + "\n", "utf-8")
    noted = json.loads(NOTED.read_text("utf-8"))

    assert {name: e for name, e in found.items() if e > noted.get(name, -1)} == {}
