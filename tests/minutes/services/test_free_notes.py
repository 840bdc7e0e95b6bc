"""How much of a chair's own notes is right once Save's suggestions are accepted.

The notes are fictional, model-written and model-labelled. The rules were developed
on `tuning.jsonl`; don't read `unseen.jsonl`, or its score will mean nothing.
"""

import json
import shutil
from collections import Counter
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import MonthlyGroup, owner_of, table
from support.meetings.scenarios_meetings import add_meeting_now

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).parents[2] / "data" / "free_notes"
HELD_AT = datetime(2027, 2, 9, 13, tzinfo=UTC)
STATUSES = {"open": "open", "done": "done", "dropped": "cancelled"}
# The most wrong results of each kind.
LIMITS = {
    "tuning": {
        "whole meeting": 76,
        "done": 33,
        "task": 27,
        "extra": 28,
        "decision": 23,
        "dropped": 11,
        "new date": 10,
        "new owner": 6,
    },
    "unseen": {
        "whole meeting": 32,
        "done": 18,
        "task": 9,
        "extra": 11,
        "dropped": 5,
        "decision": 5,
        "new date": 3,
        "open": 1,
    },
}


def cases_in(name):
    lines = (FOLDER / f"{name}.jsonl").read_text(encoding="utf-8").splitlines()
    return [json.loads(line) for line in lines]


def save(group, case):
    """Save last month's actions and then the notes, accepting every suggestion."""
    rows = (
        f"{number} | {each['title']} | {each['owner']} | {each['due']} | Open"
        for number, each in enumerate(case["open"], start=1)
    )
    group.save(1, table(*rows))
    accept_all(group, case["notes"])


def accept_all(group, notes):
    view = group.preview(2, notes)
    while view.draft.overlooked:
        view = group.do(answers.accept_overlooked, token=view.draft.token)
    group.confirm(view)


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


def results_of(group, case):
    save(group, case)
    actions = group.actions()
    titles = [action.title for action in actions[len(case["open"]) :]]
    decisions = [text for _, text in group.decisions()]
    results = [
        *old_action_results(case, actions),
        *new_record_results("task", case["tasks"], titles),
        *new_record_results("decision", case["decisions"], decisions),
    ]
    return [*results, ("whole meeting", all(is_right for _, is_right in results))]


def groups_for(name, template, engines, folder):
    """Yield each case with a group of its own."""
    for number, case in enumerate(cases_in(name)):
        path = shutil.copy(template, folder / f"{number}.db")
        with closing(engines.open(f"sqlite:///{path}")) as database:
            group = MonthlyGroup(database, months=1)
            add_meeting_now(database, group.group.sig.id, HELD_AT)
            yield group, case


def score(name, template, engines, folder):
    """Return how many results of each kind are right, and how many there are."""
    right = Counter()
    total = Counter()
    for group, case in groups_for(name, template, engines, folder):
        for kind, is_right in results_of(group, case):
            right[kind] += is_right
            total[kind] += 1
    return right, total


def records_of(group):
    actions = [(a.title, a.status, a.owner, a.due_on) for a in group.actions()]
    return actions, group.decisions()


@pytest.mark.parametrize("name", LIMITS)
def test_notes_are_read_no_worse_than_recorded(
    name, migrated_sqlite, engines, tmp_path
):
    right, total = score(name, migrated_sqlite, engines, tmp_path)

    print({kind: f"{right[kind]} of {total[kind]}" for kind in sorted(total)})  # noqa: T201
    wrong = total - right
    assert not wrong - Counter(LIMITS[name])


def test_resent_notes_leave_the_records_as_they_are(migrated_sqlite, engines, tmp_path):
    for group, case in groups_for("tuning", migrated_sqlite, engines, tmp_path):
        save(group, case)
        before = records_of(group)

        accept_all(group, f"{case['notes']}\n\nIt rained a lot.")

        assert records_of(group) == before, case["notes"]
