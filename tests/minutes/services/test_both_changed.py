"""When minutes are edited and their notes corrected, each line keeps its changes."""

import random
import re
from itertools import chain

import pytest

from bot.domain.minutes import edits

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


def edit_and_resend(group, chance):
    """Return the original, edited and resent lines, and the preview of the last."""
    original = {form: values(chance) for form in chance.sample(FORMS, 5)}
    edited = changed(chance, original)
    resent = changed(chance, original)
    gap = chance.choice(["  \n", "\n\n"])
    texts = [gap.join(written(each)) for each in (original, edited, resent)]
    group.save(1, texts[0])
    if view := group.edit(1, texts[0], texts[1]):
        save(group, view)
    print(*texts, sep="\n-----\n")  # noqa: T201 - shown on failure
    return original, edited, resent, group.preview(1, texts[2])


def test_records_follow_any_choice_of_changes(database, seed):
    chance = random.Random(seed)  # noqa: S311 - not for secrets
    group = MonthlyGroup(database, 1)
    *_, view = edit_and_resend(group, chance)
    view = group.merge_edits(view, prefers_edits=chance.random() < 0.5)

    expected = set()
    for at, change in enumerate(view.draft.merged.changes if view.draft.merged else ()):
        is_wanted = chance.random() < 0.5
        view = group.choose_change(view, at, is_wanted=is_wanted)
        expected.add(change.after if is_wanted else change.before)
    save(group, view)

    lines = re.findall(r"(?m)^\w.*\S", edits.written_text(group.record(1).newest.body))
    assert expected <= {"", *lines}
    assert {each for each in lines if ":" in each} == set(recorded(group))


def test_lines_keep_their_own_changes(database, seed):
    chance = random.Random(seed)  # noqa: S311 - not for secrets
    group = MonthlyGroup(database, 1)
    original, edited, resent, view = edit_and_resend(group, chance)

    is_asked = view.draft.merged and not view.draft.merged.is_settled
    prefers_edits = chance.random() < 0.5
    quoted = []
    if is_asked:
        quoted = [*view.draft.merged.edited, *view.draft.merged.sent]
        view = group.merge_edits(view, prefers_edits=prefers_edits)
    save(group, view)

    text = edits.written_text(group.record(1).newest.body)
    lines = re.findall(r"(?m)^\w.*\S", text)
    found = {form: re.findall(form.format(who=".*", day=".*"), text) for form in FORMS}
    assert sorted(lines) == sorted(chain(*found.values())), "spliced"
    for form, printed in found.items():
        old, ours, theirs = (
            [form.format(**each[form])] if form in each else []
            for each in (original, edited, resent)
        )
        assert len(printed) <= 1, "doubled"
        if not (ours and theirs) and {*ours, *theirs}.intersection(quoted):
            assert printed == (ours if prefers_edits else theirs), "not as answered"
        elif ours in (old, theirs):
            assert printed == theirs, "correction lost"
        elif theirs == old:
            assert printed == ours, "edit lost"
        else:
            assert all((ours, theirs)), "deleted and changed, but not asked"
    assert {each for each in lines if ":" in each} == set(recorded(group))
    assert group.changes(1) is None
