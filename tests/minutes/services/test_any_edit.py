"""Whatever is done to minutes, their lists, their notes and the records agree."""

import random
import re

import pytest

from bot.domain.minutes import edits, lists
from bot.domain.minutes.ancestry import parent_of
from templates.minutes import document

from support.meetings.monthly_minutes import MonthlyGroup, owner_of

pytestmark = pytest.mark.extended

STEPS = 12
DECISIONS = ("The fee is {} euros", "We print {} posters", "Lunch lasts {} minutes")
TASKS = ("book a room", "send the slides", "draft the survey")
OWNERS = ("Anna Tamm", "Piet Sousa")


def pytest_generate_tests(metafunc):
    count = metafunc.config.getoption("--sequences")
    slow = [pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, count)]
    metafunc.parametrize("seed", [0, *slow])


class Sequence:
    """Edits, restores, resends and undoes the minutes of one meeting at random.

    With an odd seed, the first minutes are made from notes in Slack.
    """

    def __init__(self, database, seed):
        self.random = random.Random(seed)  # noqa: S311 - not for secrets
        self.group = MonthlyGroup(database, 1)
        self.file = [self.line(each) for each in (DECISIONS[0], TASKS[0])]
        others = [self.line(DECISIONS[1]), self.line(TASKS[1]), "The end."]
        self.subjects = [*DECISIONS[1:], *TASKS[1:]]
        self.left_out = set()
        self.records_at = {}
        if seed % 2:
            for each in others:
                self.group.group.note(each)
            self.group.save(1, "")
        else:
            self.file += others
            self.subjects += [DECISIONS[0], TASKS[0]]
            self.resend()

    def line(self, subject):
        number = self.random.randint(10, 28)
        if subject in DECISIONS:
            return f"Decision: {subject.format(number)}"
        owner = self.random.choice(OWNERS)
        return f"Action: {owner} to {subject} by {number} June 2027"

    def remember(self):
        self.records_at[self.group.record(1).revision] = set(self.recorded())

    def step(self):
        self.remember()
        steps = [self.edit, self.restore, self.resend, self.undo]
        (step,) = self.random.choices(steps, [6, 2, 2, 1])
        print(step.__name__, step())  # noqa: T201 - shown on failure

    def edit(self):
        subject = self.random.choice(self.subjects)
        new = self.line(subject)
        pattern = subject.format(r"\d+")
        old = re.search(f".*{pattern}.*", self.notes())
        if old is None:
            change = "The end.", f"{new}\n\nThe end."
        else:
            change = old[0], self.random.choice([new, ""])
        self.group.edit(1, *change)
        return change

    def restore(self):
        versions = self.group.record(1).versions
        revision = self.random.choice(versions).revision
        if self.random.random() < 0.3:
            self.group.withdraw(1)
        self.group.restore(1, revision)
        record = self.group.record(1)
        if record.revision > versions[-1].revision:
            original = parent_of(record.newest, record.versions)
            assert set(self.recorded()) == self.records_at[original.revision]
        return revision

    def resend(self):
        start = f"Reference {self.random.getrandbits(32)}"
        view = self.group.preview(1, "\n\n".join([start, *self.file]))
        self.group.confirm(view)
        for item in view.draft.items:
            if item.is_editable and (item.kept_fields or not item.selected):
                self.left_out.add(item.cells.text.lower())

    def undo(self):
        record = self.group.record(1)
        in_force = [each for each in record.versions if not each.is_withdrawn]
        if in_force != edits.last_step(in_force) and record.newest.notes_import:
            self.group.undo(1)

    def notes(self):
        return edits.written_text(self.group.record(1).newest.body)

    def recorded(self):
        """Yield the records as lines of notes."""
        for each in self.group.record(1).decisions:
            yield f"Decision: {each.decision.text}"
        for action in self.group.actions():
            if action.is_open:
                task = f"{action.title.lower()} by {action.due_on:%-d %B %Y}"
                yield f"Action: {owner_of(action)} to {task}"


def test_minutes_agree_with_the_records(database, seed):
    sequence = Sequence(database, seed)
    group = sequence.group
    for _ in range(STEPS):
        sequence.step()
        sequence.remember()
        view = group.changes(1)
        if view and sequence.random.random() < 0.7:
            print("confirm")  # noqa: T201 - shown on failure
            group.confirm(view)
            view = group.changes(1)
            assert view is None

        record = group.record(1)
        generated = document.compose_markdown(record, "")
        assert lists.lines_of(document.text_of(record)) == lists.lines_of(generated)
        if not (view and view.draft.has_proposals):
            written = re.findall(r"(?m)^(?:Decision|Action): .*\S", sequence.notes())
            assert len(written) == len(set(written))
            # A preview can show a line of the notes as one that it won't save.
            for line in set(written) ^ set(sequence.recorded()):
                assert any(text in line.lower() for text in sequence.left_out)
