"""Whatever is corrected and resent, minutes have only what people wrote."""

import random
import re

import pytest

from bot.domain.minutes import edits, lists
from templates.minutes import document
from templates.minutes.changes import not_carried_over

from support.meetings.monthly_minutes import MonthlyGroup, owner_of

pytestmark = pytest.mark.extended

FORMS = (
    "Decision: The fee is {day} euros",
    "Decision: We print {day} posters",
    "Decision: Lunch lasts {day} minutes",
    "Action: {who} to book a room by {day} June 2027",
    "Action: {who} to send the slides by {day} June 2027",
    "Action: {who} to draft the survey by {day} June 2027",
    "Action: {who} to call the mayor by {day} June 2027",
    "{who} reported on the pilot in {day} wards.",
    "{who} thanked all {day} speakers for their time.",
)


OWNERS = ("Anna Tamm", "Piet Sousa")


def pytest_generate_tests(metafunc):
    count = metafunc.config.getoption("--sequences")
    slow = [pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, count)]
    metafunc.parametrize("seed", [0, *slow])


def values(chance):
    return {"who": chance.choice(OWNERS), "day": chance.randint(10, 28)}


def changed(chance, original):
    """Return lines, as values by form, of which two are changed, replaced or moved."""
    lines = list(original.items())
    unused = [form for form in FORMS if form not in original]
    for form in chance.sample(unused, 2):
        at = chance.randrange(len(lines))
        old = lines.pop(at)
        new = form, values(chance)
        name = chance.choice(["who", "day"])
        corrected = old[0], old[1] | {name: new[1][name]}
        if chance.random() < 0.1:
            lines.append(old)
        else:
            options = [corrected], [corrected], [], [new], [old, new]
            lines[at:at] = chance.choice(options)
    return dict(lines)


def written(lines):
    return [form.format(**each) for form, each in lines.items()]


def recorded(group):
    for each in group.record(1).decisions:
        yield f"Decision: {each.decision.text}"
    for action in group.actions():
        if action.is_open:
            task = f"{action.title.lower()} by {action.due_on:%-d %B %Y}"
            yield f"Action: {owner_of(action)} to {task}"


def save(group, view):
    for index, item in enumerate(view.draft.items):
        view = group.answer(view, index, None) if item.choices else view
    return group.confirm(view)


def test_lines_were_written_and_edits_are_kept_or_quoted(database, seed):
    chance = random.Random(seed)  # noqa: S311 - not for secrets
    group = MonthlyGroup(database, 1)
    first = {form: values(chance) for form in chance.sample(FORMS, 5)}
    original = written(first)
    edited = written(changed(chance, first))
    resent = written(changed(chance, first))
    gap = chance.choice(["  \n", "\n\n"])
    print(original, edited, resent, sep="\n")  # noqa: T201 - shown on failure
    group.save(1, gap.join(original))
    save(group, group.correct(1, gap.join(original), gap.join(edited)))

    view = group.preview(1, gap.join(resent))
    record = save(group, view).record

    lines = {*re.findall(r"(?m)^\w.*\S", edits.written_text(record.newest.body))}
    quoted = not_carried_over(view.draft.correction)
    generated = document.compose_markdown(record, "")
    assert {*resent} - {*original} <= lines <= {*edited, *resent}
    assert lists.lines_of(record.newest.body) == lists.lines_of(generated)
    for line in {*edited} ^ {*original}:
        assert (line in lines) == (line in edited) or line in quoted
    assert {each for each in lines if ":" in each} == set(recorded(group))
