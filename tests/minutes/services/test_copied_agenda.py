"""A chair can copy the agenda's list of actions, and type a remark at each."""

import pytest

from bot.services.actions import commands

from support.meetings.monthly_minutes import after_first_minutes, owner_of

pytestmark = pytest.mark.extended

TITLES = (
    "Write the chapter on barriers",
    "Interview two night nurses",
    "Find a speaker",
    "Order the banner",
    "Send the invitations",
)
FIRST = "Actions\n" + "\n".join(f"- {t} (Piet, by 1 February 2027)" for t in TITLES)
REMARKS = (
    "Piet sent it on Monday",
    "One left, new date 1 March",
    "Anna takes this over",
    "We drop this",
    "Not yet",
)
LAYOUTS = (
    "• A-{number} {title} - {remark}",
    "• A-{number} {title}: {remark}",
    "A-{number} {title}. {remark}.",
    "• A-{number} {title}\n{remark}.",
    "• A-{number} {title}\n   - {remark}",
    "- {title} - {remark}",
    "- {title} (Piet)\n  {remark}.",
    "- {title} (Piet, 1 February)\n{remark}.",
    "{title}\n{remark}.\n",
    "A-{number} {title}\n\n{remark}.\n",
)
EXPECTED = [
    ("done", "Piet Sousa", "2027-02-01"),
    ("open", "Piet Sousa", "2027-03-01"),
    ("open", "Anna Tamm", "2027-02-01"),
    ("cancelled", "Piet Sousa", "2027-02-01"),
    ("open", "Piet Sousa", "2027-02-01"),
]


@pytest.fixture
def group(database):
    return after_first_minutes(database, FIRST)


def notes(layout):
    lines = (
        layout.format(number=number, title=title, remark=remark)
        for number, (title, remark) in enumerate(zip(TITLES, REMARKS, strict=True), 1)
    )
    return "\n".join(["Review of actions", *lines])


def save(group, text):
    view = group.preview(2, text)
    assert not view.draft.overlooked
    assert not any(item.is_asked for item in view.draft.items)
    group.confirm(view)


def states(group):
    return [(a.status, owner_of(a), str(a.due_on)) for a in group.actions()]


@pytest.mark.parametrize(
    "layout", [pytest.param(LAYOUTS[0], marks=pytest.mark.essential), *LAYOUTS[1:]]
)
def test_each_remark_is_applied_and_the_titles_stay(group, layout):
    save(group, notes(layout))

    assert states(group) == EXPECTED
    assert tuple(action.title for action in group.actions()) == TITLES
    assert not group.decisions()


@pytest.mark.parametrize("layout", LAYOUTS)
def test_resent_notes_change_nothing_else(group, layout):
    save(group, notes(layout))

    save(group, f"{notes(layout)}\n\nAction: Anna to order lunch")

    assert states(group)[:-1] == EXPECTED
    assert [action.title for action in group.actions()] == [*TITLES, "Order lunch"]


@pytest.mark.parametrize(
    "report",
    [
        "- A-1 Write the chapter on barriers - sent.",
        "- Write the chapter on barriers - sent.",
        "- A-1 Write the chapter on barriers\n  Finished.",
        "- Piet sent the chapter.",
    ],
)
def test_task_after_a_finished_action_is_new(group, report):
    save(group, f"Review of actions\n{report} Anna will review it by 1 March.")

    assert states(group)[0] == EXPECTED[0]
    assert group.actions()[-1].title == "Review it (chapter)"
    assert states(group)[-1] == ("open", "Anna Tamm", "2027-03-01")


def test_next_topic_is_no_remark_on_the_last_action(group):
    text = "Review of actions\nA-4 Order the banner\nAnna presented the budget."

    draft = group.preview(2, text).draft

    assert not any(item.report for item in draft.to_review)


def test_longer_task_does_not_cite_an_action(group):
    save_text = "Actions\n- Find a speaker for the fair in Graz by 3 May (Anna)"

    (item,) = group.preview(2, save_text).draft.items

    assert item.text == "Find a speaker for the fair in Graz"


def listed(*lines):
    titles = (f"• A-{n} {title}" for n, title in enumerate(TITLES, start=1))
    return "\n".join(["Review of actions", *titles, *lines])


def test_paragraph_after_the_list_reports_on_the_action_it_names(group):
    save(group, listed("Interviews postponed to 1 March. The banner is done."))

    assert [(status, due) for status, _, due in states(group)][1:] == [
        ("open", "2027-03-01"),
        ("open", "2027-02-01"),
        ("done", "2027-02-01"),
        ("open", "2027-02-01"),
    ]


def test_paragraph_about_something_else_changes_no_action(group):
    for line in ("Workshop moved to 3 May.", "Budget approved.", "All done."):
        draft = group.preview(2, listed(line)).draft
        assert all(item.is_unchanged for item in draft.items if item.numbers), line
        assert not any(item.report for item in draft.to_review), line


def test_agendas_own_mark_is_neither_a_remark_nor_part_of_the_title(group):
    mark = ":arrows_counterclockwise: _carried over twice_"
    lines = f"• A-3 Find a speaker {mark}\n• A-5 Send the invitations {mark} - sent"

    save(group, f"Review of actions\n{lines}")

    assert tuple(action.title for action in group.actions()) == TITLES
    assert list(group.statuses()) == ["open", "open", "open", "open", "done"]


def test_remark_that_is_not_understood_is_quoted(group):
    view = group.preview(2, "Review of actions\n• A-3 Find a speaker: Graz hospital")

    assert not view.draft.items
    assert any(item.report.endswith("Graz hospital") for item in view.draft.to_review)


def test_task_for_all_clusters_is_finished_unless_one_is_named(database):
    group = after_first_minutes(database, "Action: All to send the logos")
    line = "Review of actions\n• A-1 to A-2 Send the logos (2 owners)\n  "

    for remark, expected in {"sent": [(1, 2)], "Anna sent it": []}.items():
        draft = group.preview(2, line + remark).draft
        assert [i.numbers for i in draft.to_review if i.selected] == expected, remark


def test_one_sentence_can_suggest_closing_all_the_others(group):
    text = "The banner is not ready.\nAll other actions from last time are done."

    suggested = group.preview(2, text).draft.overlooked.values()

    assert [item.numbers for item in suggested] == [(1,), (2,), (3,), (5,)]


def test_reservation_closes_no_action(group):
    for text in ("All actions are done except one.", "All tasks done. But not Piet's."):
        assert not group.preview(2, text).draft.overlooked, text


def test_action_that_its_owner_closed_later_stays_closed_after_a_resend(group):
    save(group, listed())
    group.do(commands.complete, number=1)

    save(group, listed("The banner is done."))

    assert list(group.statuses()) == ["done", "open", "open", "done", "open"]


def test_resent_notes_keep_an_action_that_was_ticked_by_hand(group):
    text = "Review of actions\n• A-3 Find a speaker: Graz hospital"
    view = group.preview(2, text)
    (at,) = (at for at, item in view.draft.unmentioned.items() if item.report)
    group.confirm(view, {at: True})

    save(group, f"{text}\n\nIt rained.")

    assert group.statuses()[2] == "done"
    assert tuple(action.title for action in group.actions()) == TITLES


@pytest.mark.parametrize(
    "line",
    [
        "• A-1 Write the chapter on barriers - sent on Monday",
        "• A-1 received",
        "✅ Completed since the last meeting:\n• A-1 Write the chapter on barriers",
    ],
)
@pytest.mark.parametrize("closed", [(1,), (1, 2, 3, 4, 5)])
def test_report_on_an_action_that_is_already_done_changes_nothing(group, line, closed):
    for number in closed:
        group.do(commands.complete, number=number)

    view = group.preview(2, f"Review of actions\n{line}")
    group.confirm(view)

    assert all(item.numbers == (1,) for item in view.draft.items)
    assert states(group)[0] == EXPECTED[0]
    assert tuple(action.title for action in group.actions()) == TITLES


def test_new_task_beneath_an_action_is_no_new_date(group):
    lines = "- A-1 Write the chapter on barriers\n  - Anna to review it by 1 March"

    save(group, f"Review of actions\n{lines}")

    assert states(group)[0] == ("open", "Piet Sousa", "2027-02-01")
    assert states(group)[-1] == ("open", "Anna Tamm", "2027-03-01")
