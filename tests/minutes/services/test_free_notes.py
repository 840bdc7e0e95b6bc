"""How much of a chair's own notes is right, with and without Save's suggestions.

The notes are fictional, model-written and model-labelled. The rules and the
classifiers were developed on the tuning files; don't read the unseen ones, or their
scores will mean nothing.
"""

import json
import shutil
from collections import Counter
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import MonthlyGroup, owner_of, table
from support.meetings.offers import first_name
from support.meetings.scenarios_meetings import add_meeting_now

# Saving all of the tuning notes twice takes over two minutes on an idle machine.
pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]

FOLDER = Path(__file__).parents[2] / "data" / "free_notes"
HELD_AT = datetime(2027, 2, 9, 13, tzinfo=UTC)
STATUSES = {"open": "open", "done": "done", "dropped": "cancelled"}
# The most wrong results of each kind.
LIMITS = {
    "tuning": {
        "whole meeting": 41,
        "extra": 13,
        "done": 13,
        "task": 13,
        "new date": 10,
        "dropped": 6,
        "new owner": 3,
        "decision": 2,
    },
    "unseen": {
        "whole meeting": 38,
        "task": 16,
        "done": 15,
        "extra": 10,
        "dropped": 5,
        "new date": 5,
        "decision": 4,
        "new owner": 2,
    },
}
LIMITS_AS_TICKED = {
    "whole meeting": 64,
    "done": 38,
    "task": 34,
    "new date": 15,
    "decision": 16,
    "dropped": 8,
    "extra": 4,
    "new owner": 3,
}
# The most single reports that are wrongly ticked, wrongly suggested and missed.
REPORT_LIMITS = {
    "reports_tuning": {"wrongly suggested": 3, "missed": 32},
    "reports_unseen": {"wrongly ticked": 3, "wrongly suggested": 4, "missed": 39},
    "plain_reports_unseen": {
        "wrongly ticked": 1,
        "wrongly suggested": 9,
        "missed": 40,
    },
}
# The most wrong results of each kind on single lines.
LINE_LIMITS = {
    "lines_tuning": {
        "task missed": 37,
        "decision missed": 8,
        "extra ticked": 16,
        "extra suggested": 31,
    },
    "lines_unseen": {
        "task missed": 33,
        "decision missed": 14,
        "extra ticked": 10,
        "extra suggested": 24,
    },
}


def cases_in(name):
    lines = (FOLDER / f"{name}.jsonl").read_text(encoding="utf-8").splitlines()
    return [json.loads(line) for line in lines]


def accept_all(group, notes):
    view = group.preview(2, notes)
    while view.draft.overlooked:
        view = group.do(answers.accept_overlooked, token=view.draft.token)
    group.confirm(view)


def accept_ticked(group, notes):
    group.confirm(group.preview(2, notes))


def save(group, case, accept=accept_all):
    """Save last month's actions, and then the notes."""
    rows = (
        f"{number} | {each['title']} | {each['owner']} | {each['due']} | Open"
        for number, each in enumerate(case["open"], start=1)
    )
    group.save(1, table(*rows))
    accept(group, case["notes"])


def old_action_results(case, actions):
    """Yield each label on an earlier action, and whether the action now agrees."""
    for label, action in zip(case["open"], actions, strict=False):
        yield label["status"], action.status == STATUSES[label["status"]]
        if label["new_due"]:
            yield "new date", str(action.due_on) == label["new_due"]
        if label["new_owner"]:
            yield "new owner", (owner_of(action) or "").startswith(label["new_owner"])


def new_record_results(kind, labels, texts):
    """Yield whether each labelled record was saved, and a failure for each other."""
    quotes = [label["quote"].lower() for label in labels]
    texts = [text.lower() for text in texts]
    for quote in quotes:
        yield kind, any(quote in text for text in texts)
    for text in texts:
        if not any(quote in text for quote in quotes):
            yield "extra", False


def results_of(group, case, accept=accept_all):
    save(group, case, accept)
    actions = group.actions()
    titles = [action.title for action in actions[len(case["open"]) :]]
    decisions = [text for _, text in group.decisions()]
    results = [
        *old_action_results(case, actions),
        *new_record_results("task", case["tasks"], titles),
        *new_record_results("decision", case["decisions"], decisions),
    ]
    return [*results, ("whole meeting", all(is_right for _, is_right in results))]


@contextmanager
def new_group(template, engines, path):
    shutil.copy(template, path)
    with closing(engines.open(f"sqlite:///{path}")) as database:
        group = MonthlyGroup(database, months=1)
        add_meeting_now(database, group.group.sig.id, HELD_AT)
        yield group


def groups_for(name, template, engines, folder):
    """Yield each case with a group of its own."""
    for case in cases_in(name):
        # One path means one engine, which compiles each statement only once.
        with new_group(template, engines, folder / "group.db") as group:
            yield group, case


def wrong_results(cases, accept):
    """Print the score, and return how many results of each kind are wrong."""
    right = Counter()
    total = Counter()
    for group, case in cases:
        for kind, is_right in results_of(group, case, accept):
            right[kind] += is_right
            total[kind] += 1
    print({kind: f"{right[kind]} of {total[kind]}" for kind in sorted(total)})  # noqa: T201
    return total - right


def reading_of(group, case):
    """Return what the preview does with a report on the group's only action."""
    row = f"1 | {case['task']} | {case['owner']} | 1 February 2027 | Open"
    group.save(1, table(row))
    draft = group.preview(2, f"Present: Anna, Piet\n\n{case['report']}").draft
    for item in (*draft.items, *draft.to_review):
        if item.numbers and item.is_done and (item.selected or item.is_untouched):
            how = "ticked" if item.selected else "suggested"
            return how if item.status == STATUSES[case["status"]] else f"wrongly {how}"
    return "left open" if case["status"] == "open" else "missed"


def line_readings(group, case):
    """Yield what the preview does with each label of a line, and with anything else."""
    notes = f"Present: Anna, Piet, Zora\n\nWe had a long talk.\n\n{case['text']}"
    items = group.preview(2, notes).draft.items
    left = [item for item in items if item.selected or item.is_untouched]
    for label in case["tasks"]:
        found = [item for item in left if is_task(item, label)]
        yield f"task {how_offered(found)}"
        left = [item for item in left if item not in found]
    if case["decision"]:
        found = [item for item in left if item.is_decision]
        yield f"decision {how_offered(found)}"
        left = [item for item in left if item not in found]
    for item in left:
        yield f"extra {how_offered([item])}"


def is_task(item, label):
    owner = "*" if label["owner"] == "All" else label["owner"]
    has_word = label["word"].lower() in item.text.lower()
    return has_word and owner in map(first_name, item.owners)


def how_offered(items):
    if not items:
        return "missed"
    return "ticked" if any(item.selected for item in items) else "suggested"


def records_of(group):
    actions = [(a.title, a.status, a.owner, a.due_on) for a in group.actions()]
    return actions, group.decisions()


@pytest.mark.parametrize("name", LIMITS)
def test_notes_are_read_no_worse_than_recorded(
    name, migrated_sqlite, engines, tmp_path
):
    cases = groups_for(name, migrated_sqlite, engines, tmp_path)

    assert not wrong_results(cases, accept_all) - Counter(LIMITS[name])


def test_unseen_notes_are_ticked_no_worse_than_recorded(
    migrated_sqlite, engines, tmp_path
):
    cases = groups_for("unseen", migrated_sqlite, engines, tmp_path)

    assert not wrong_results(cases, accept_ticked) - Counter(LIMITS_AS_TICKED)


@pytest.mark.parametrize("name", REPORT_LIMITS)
def test_single_reports_are_read_no_worse_than_recorded(
    name, migrated_sqlite, engines, tmp_path
):
    cases = groups_for(name, migrated_sqlite, engines, tmp_path)

    readings = Counter(reading_of(group, case) for group, case in cases)

    print(dict(sorted(readings.items())))  # noqa: T201
    for kind in ("wrongly ticked", "wrongly suggested", "missed"):
        assert readings[kind] <= REPORT_LIMITS[name].get(kind, 0), kind


@pytest.mark.parametrize("name", LINE_LIMITS)
def test_single_lines_are_read_no_worse_than_recorded(
    name, migrated_sqlite, engines, tmp_path
):
    with new_group(migrated_sqlite, engines, tmp_path / "group.db") as group:
        readings = Counter(
            reading for case in cases_in(name) for reading in line_readings(group, case)
        )

    print(dict(sorted(readings.items())))  # noqa: T201
    for kind, limit in LINE_LIMITS[name].items():
        assert readings[kind] <= limit, kind


def test_resent_notes_leave_the_records_as_they_are(migrated_sqlite, engines, tmp_path):
    for group, case in groups_for("tuning", migrated_sqlite, engines, tmp_path):
        save(group, case)
        before = records_of(group)

        accept_all(group, f"{case['notes']}\n\nIt rained a lot.")

        assert records_of(group) == before, case["notes"]
