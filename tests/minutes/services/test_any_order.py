"""An action is what the minutes in force and people's changes say, in their order."""

import random
from datetime import date

import pytest

from bot.services.actions import commands as actions

from support.meetings.monthly_minutes import MonthlyGroup, owner_of, start_of, table
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended

MONTHS = 4
STEPS = 14
TASKS = ("Book a room", "Send the slides", "Draft the survey")
VALUES = {
    "owner": list(NAMES.values()),
    "due": [date(2027, month, 1) for month in (6, 7, 8)],
    "status": ["open", "open", "done", "cancelled"],
}


def pytest_generate_tests(metafunc):
    count = metafunc.config.getoption("--sequences")
    slow = [pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, count)]
    metafunc.parametrize("seed", [0, *slow])


class Sequence:
    """Takes random steps, and keeps the documents and changes apart from the bot."""

    def __init__(self, database, seed):
        self.random = random.Random(seed)  # noqa: S311 - not for secrets
        self.group = MonthlyGroup(database, MONTHS)
        self.month = 1
        self.versions = {number: [] for number in range(1, MONTHS + 1)}
        self.changes = []
        self.history = {number: [] for number in self.versions}

    def step(self):
        steps = [self.meet, self.save, self.change, self.undo, self.withdraw, self.move]
        (step,) = self.random.choices(steps, [3, 6, 4, 1, 1, 1])
        number = self.random.randint(1, self.month)
        print(step.__name__, number, step(number))  # noqa: T201 - shown on failure

    def meet(self, _):
        if self.month < MONTHS:
            self.month += 1
            self.group.after(self.month)

    def save(self, number):
        copied = (self.versions[number] or self.versions.get(number - 1) or [{}])[-1]
        rows = {}
        for task in self.random.sample(TASKS, self.random.randint(1, len(TASKS))):
            rows[task] = {name: self.random.choice(v) for name, v in VALUES.items()}
            for name, value in copied.get(task, {}).items():
                if self.random.random() < 0.6:
                    rows[task][name] = value
        lines = (
            f"A-{TASKS.index(task) + 1} | {task} | {' | '.join(map(str, row.values()))}"
            for task, row in rows.items()
        )
        text = f"Reference {self.random.getrandbits(64)}\n\n{table(*lines)}"
        view = self.group.preview(number, text)
        numbers = {action.title: action.number for action in self.group.actions()}
        for index, item in enumerate(view.draft.items):
            if item.choices:
                self.group.answer(view, index, numbers.get(item.text))
        conflicts = (at for at, i in enumerate(view.draft.items) if i.is_conflict)
        self.group.confirm(view, dict.fromkeys(conflicts, True))
        self.add(number, rows)
        return rows

    def add(self, number, rows):
        self.versions[number].append(rows)
        self.history[number].append(rows)

    def retire(self, number):
        """Withdraw a version; what it said about unknown tasks is forgotten."""
        rows = self.versions[number].pop()
        copy = dict(rows)
        for task in set(rows) - {action.title for action in self.group.actions()}:
            del rows[task]
        return copy

    def undo(self, number):
        if self.versions[number]:
            self.group.undo(number)
            self.retire(number)

    def withdraw(self, number):
        if self.versions[number]:
            self.group.withdraw(number)
        while self.versions[number]:
            self.retire(number)

    def move(self, number):
        to = self.random.randint(1, self.month)
        if self.versions[number] and to != number:
            self.group.move(number, to)
            self.add(to, self.retire(number))
        return to

    def change(self, _):
        listed = [action for action in self.group.actions() if action.meeting]
        if not listed:
            return None
        action = self.random.choice(listed)
        name = self.random.choice(list(VALUES)) if action.is_open else "status"
        old = values_of(action)[name]
        new = self.random.choice([value for value in VALUES[name] if value != old])
        if not action.is_open:
            new = "open"
        use_case, arguments = {
            "open": (actions.reopen, {}),
            "done": (actions.complete, {}),
            "cancelled": (actions.cancel, {"reason": "Not needed"}),
            "due": (actions.set_due_date, {"due_on": new}),
            "owner": (actions.assign, {"text": new, "names": NAMES}),
        }[new if name == "status" else name]
        self.group.do(use_case, number=action.number, **arguments)
        self.changes.append((self.group.group.moment, action.title, name, new, old))
        return self.changes[-1]

    def expected(self, task, name):
        """Return a field's value: the last change, by a person or between minutes."""
        events = [
            (start_of(number), task, name, versions[-1][task][name], None)
            for number, versions in self.versions.items()
            if versions and task in versions[-1]
        ]
        events += [change for change in self.changes if change[1:3] == (task, name)]
        value = None
        cell = "open" if name == "status" else None
        changed_at = None
        for at, _, _, new, replaced in sorted(events):
            is_overtaken = changed_at and (name != "status" or value == "open")
            copied = is_overtaken and self.withdrawn(task, at, changed_at).get(name)
            is_value = changed_at and name != "status"
            original = is_value and self.uncorrected(task, changed_at).get(name)
            if replaced or new not in {cell, copied, original} or value is None:
                value = new
                changed_at = at if replaced else None
            cell = (cell or replaced) if replaced else new
        return value

    def uncorrected(self, task, changed_at):
        """Return the first version of the last row from before a change."""
        earlier = [n for n in reversed(self.versions) if start_of(n) < changed_at]
        versions = (rows for number in earlier for rows in self.versions[number])
        return next((rows[task] for rows in versions if task in rows), {})

    def withdrawn(self, task, at, changed_at):
        """Return the previous minutes' row, if withdrawn and older than a change."""
        for number in reversed([n for n in self.versions if start_of(n) < at]):
            valid = self.versions[number]
            if valid and task in valid[-1]:
                break
            if listed := [rows for rows in self.history[number] if task in rows]:
                is_valid = any(rows is listed[-1] for rows in valid)
                is_older = start_of(number) < changed_at
                return listed[-1][task] if is_older and not is_valid else {}
        return {}


def values_of(action):
    return {"owner": owner_of(action), "due": action.due_on, "status": action.status}


def test_actions_follow_the_minutes_and_people(database, seed):
    sequence = Sequence(database, seed)
    for _ in range(STEPS):
        sequence.step()

        for task in TASKS:
            stored = [values_of(a) for a in sequence.group.actions() if a.title == task]
            expected = {name: sequence.expected(task, name) for name in VALUES}
            expected["status"] = expected["status"] or "cancelled"
            if stored or expected["status"] == "open":
                (values,) = stored
                assert values == {n: expected[n] or values[n] for n in VALUES}, task
