"""An edit and corrected notes that change the same line."""

from datetime import date
from itertools import permutations

import pytest

from bot.domain.common.errors import ConvenorError
from bot.services.minutes.notes import drafts
from templates.minutes import conflicts

from support.meetings.listed_minutes import (
    FRENCH,
    GREEN,
    NOTES,
    ROOM,
    SLIDES,
    body,
    refs,
)
from support.meetings.monthly_minutes import after_first_minutes, owner_of, table

pytestmark = pytest.mark.extended

TRIAL = "Decision: The trial will continue until June"
REWORDINGS = [
    (TRIAL, TRIAL.replace("June", "July"), "Decision: Testing ends in May"),
    (SLIDES, SLIDES.replace("2 J", "9 J"), "Action: Piet Sousa to share his deck"),
    ("Costs rose by 12 per cent.", "Costs rose by 8 per cent.", "It got dearer."),
]
CELLS = {
    "owner": ("room | Tallinn Health Cluster", "room | Piet Sousa"),
    "due": ("1 June", "9 June"),
    "status": ("June 2027 |  |", "June 2027 | Done |"),
}


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def changed_cells(group):
    (action,) = group.actions()
    changes = {
        "owner": owner_of(action) == "Piet Sousa",
        "due": action.due_on == date(2027, 6, 9),
        "status": not action.is_open,
    }
    return {name for name, is_changed in changes.items() if is_changed}


@pytest.mark.parametrize("is_put_back", [False, True])
@pytest.mark.parametrize(("edited", "resent"), list(permutations(CELLS, 2)))
def test_cells_of_a_templates_row_both_apply(group, edited, resent, is_put_back):
    group.after(2)
    file = group.template(2)
    edit = CELLS[edited]
    if is_put_back:
        file = file.replace(*edit)
        edit = edit[::-1]
    group.save(2, file)
    group.confirm(group.correct(2, *edit))
    file = file.replace(*CELLS[resent])

    for _ in range(2):
        group.save(2, file)

        assert changed_cells(group) == ({resent} if is_put_back else {edited, resent})
        assert not (group.changes(2) and group.changes(2).draft.has_proposals)


def resend(group, number, text, *, prefers_edits):
    view = group.preview(number, text)
    assert not view.draft.merged.is_settled
    return group.confirm(group.merge_edits(view, prefers_edits=prefers_edits))


@pytest.mark.parametrize("prefers_edits", [False, True])
def test_answer_about_a_deleted_action_lasts(group, prefers_edits):
    group.confirm(group.correct(1, ROOM, ""))
    notes = "We met.\n\n" + NOTES.replace("1 June", "9 June")

    resend(group, 1, notes, prefers_edits=prefers_edits)
    group.save(1, notes)

    assert group.statuses() == ["cancelled" if prefers_edits else "open"]
    assert ("book a room" in body(group)) != prefers_edits


@pytest.mark.parametrize("prefers_edits", [False, True])
def test_withdrawn_decision_in_other_words_is_asked_about(group, prefers_edits):
    group.withdraw_decision(1, 1)

    resend(group, 1, NOTES.replace("green", "greenish"), prefers_edits=prefers_edits)

    assert len(group.record(1).decisions) == (1 if prefers_edits else 2)
    assert ("withdrawn" in body(group)) == prefers_edits


@pytest.mark.parametrize("prefers_edits", [False, True])
def test_attendance_follows_the_answer(group, prefers_edits):
    group.confirm(group.correct(1, "Anna Tamm\n", "Piet Sousa\n"))
    notes = NOTES.replace("Anna Tamm\n", "Tallinn Health Cluster\n")

    resend(group, 1, notes, prefers_edits=prefers_edits)

    cluster = f"{'Lisbon' if prefers_edits else 'Tallinn'} Health Cluster"
    assert group.record(1).present.clusters == (cluster,)
    assert f"## Present\n\n- {cluster}\n\n## " in body(group)


def test_owner_follows_a_line_that_has_become_a_row(group):
    group.confirm(group.correct(1, "Anna Tamm to", "Piet Sousa to"))
    row = table("1 | Book a room | Anna Tamm | 1 June 2027 | Open")

    resend(group, 1, NOTES.replace(ROOM, row), prefers_edits=False)

    assert changed_cells(group) == set()


@pytest.mark.parametrize("owners", list(permutations(["All clusters", "Piet Sousa"])))
def test_new_date_keeps_an_edit_to_or_from_all_clusters(group, owners):
    notes = f"Action: {owners[0]} to name two speakers by 1 July 2027"
    group.save(2, notes)
    group.confirm(group.correct(2, *owners))
    before = group.statuses()

    group.save(2, notes.replace("1 July", "9 July"))

    assert group.statuses() == before
    assert {a.due_on.day for a in group.actions()[1:] if a.is_open} == {9}


def test_edit_made_since_the_preview_is_merged_with_what_was_typed(group):
    view = group.preview(1, f"We met.\n\n{NOTES}")
    view = group.edit_item(view, 2, due="2027-06-09")
    view = group.edit_item(view, 9, kind="decision", text="We go French")
    assert group.merge_edits(view) is None
    group.confirm(group.correct(1, "green", "blue"))

    group.confirm(view)

    texts = [each.decision.text for each in group.record(1).decisions]
    assert texts == ["The logo is blue", "We buy a van", "We go French"]
    assert changed_cells(group) == {"due"}


def test_added_action_stays_after_a_change_in_the_preview(group):
    group.confirm(group.correct(1, ROOM, f"{ROOM}\n\n{SLIDES}"))
    view = group.edit_item(group.preview(1, NOTES), 2, due="2027-06-09")

    group.confirm(view)

    assert group.statuses() == ["open", "open"]


def test_decision_written_over_a_remark_outlasts_its_deletion(group):
    group.save(1, f"It was cold.\n\n{NOTES}")
    group.confirm(group.correct(1, "It was cold.", FRENCH))

    resend(group, 1, NOTES, prefers_edits=True)

    assert FRENCH in body(group)


def test_withdrawal_does_not_pass_to_a_new_decision(group):
    group.withdraw_decision(1, 1)

    view = group.preview(1, NOTES.replace("The logo", "In print the logo"))

    assert group.confirm(view).is_posted
    assert refs(group) == ["D-2", "D-3", "A-1"]
    assert "withdrawn" not in body(group)


def test_decision_is_not_withdrawn_without_being_in_the_preview(group):
    group.edit(1, GREEN, f"{GREEN} (D-1 withdrawn)")
    view = group.edit(1, "1 June", "9 June")
    assert [item.link for item in view.draft.items] == ["A-1"]

    assert not group.confirm(view).withdrawn


@pytest.mark.parametrize("prefers_edits", [False, True])
def test_answer_leaves_one_version_of_an_action_with_a_new_word(group, prefers_edits):
    line = "Action: Piet Sousa to nominate two speakers by 25 June 2027"
    group.save(2, line)
    group.confirm(group.correct(2, "25", "30"))

    resend(group, 2, line.replace("two", "three"), prefers_edits=prefers_edits)

    chosen = line.replace("25", "30") if prefers_edits else line.replace("two", "three")
    assert body(group, 2).endswith(f"## Notes\n\n{chosen}")


@pytest.mark.parametrize("prefers_edits", [False, True])
def test_decision_follows_the_answer(group, prefers_edits):
    line = "Decision: The workshop will be held in Aarhus"
    group.save(2, line)
    group.confirm(group.correct(2, "Aarhus", "Odense"))

    resend(group, 2, line.replace("Aarhus", "Ribe"), prefers_edits=prefers_edits)

    assert body(group, 2).count("Odense" if prefers_edits else "Ribe") == 2


def test_question_quotes_what_each_answer_gives(group):
    line = "The room holds 40 people. Lunch is not included."
    group.save(2, line)
    group.edit(2, line, line.replace("40", "50") + " Parking is free.")

    merged = group.preview(2, line.replace("40", "45")).draft.merged

    assert merged.sent == (line.replace("40", "45") + " Parking is free.",)


@pytest.mark.parametrize("prefers_edits", [False, True])
@pytest.mark.parametrize(
    ("line", "edited", "sent"),
    [
        (TRIAL, "Decision: Testing ends in May", TRIAL.replace("June", "July")),
        (TRIAL, "", TRIAL.replace("June", "July")),
        (SLIDES, "Action: Piet Sousa to share his deck", SLIDES.replace("2 J", "9 J")),
    ],
)
def test_answer_leaves_one_version_of_a_rewritten_line(
    group, line, edited, sent, prefers_edits
):
    group.save(2, f"We met.\n\n{line}")
    view = group.edit(2, line, edited)
    group.confirm(group.answer(view, 0, None))

    resend(group, 2, f"We met.\n\n{sent}", prefers_edits=prefers_edits)

    chosen = edited if prefers_edits else sent
    assert body(group, 2).partition("We met.")[2].strip() == chosen
    record = group.record(2)
    assert len(record.decisions) + len(record.actions) == (1 if chosen else 0)


def test_row_that_is_matched_by_hand_follows_the_chosen_text(group):
    row = table("21 | Print the leaflets | Anna Tamm | 15 June 2027 | Open")
    group.save(2, row)
    group.confirm(group.correct(2, "Anna Tamm", "Piet Sousa"))
    view = group.preview(2, row.replace("Print the leaflets", "Produce a brochure"))
    view = group.merge_edits(view, prefers_edits=False)
    assert view.draft.items[0].choices

    group.confirm(group.answer(view, 0, 2))

    action = group.actions()[1]
    assert (action.title, owner_of(action)) == ("Produce a brochure", "Anna Tamm")


def choose(group, view, words, *, is_wanted):
    """Apply or skip the change that brings these words."""
    changes = enumerate(view.draft.merged.changes)
    (index,) = (at for at, change in changes if words in change.after)
    return group.choose_change(view, index, is_wanted=is_wanted)


def moved_and_reworded(group, line, changed, reworded, *, prefers_edits):
    """Answer in favour of a change to a line that the other side has put elsewhere."""
    original = f"{line}\n\nWe met."
    texts = f"{changed}\n\nWe met.", f"We met.\n\nIt rained.\n\n{reworded}"
    edited, sent = texts if prefers_edits else reversed(texts)
    group.save(2, original)
    if view := group.edit(2, original, edited):
        group.confirm(group.answer(view, 0, None))
    return group.merge_edits(group.preview(2, sent), prefers_edits=prefers_edits)


@pytest.mark.parametrize("prefers_edits", [False, True])
@pytest.mark.parametrize("lines", REWORDINGS)
def test_moved_line_in_other_words_can_be_skipped(group, lines, prefers_edits):
    line, changed, reworded = lines
    view = moved_and_reworded(group, *lines, prefers_edits=prefers_edits)

    for _ in range(2):  # a double click
        view = choose(group, view, reworded, is_wanted=False)
    group.confirm(view)
    group.save(2, view.draft.text)

    assert body(group, 2).endswith(f"Notes\n\n{changed}\n\nWe met.\n\nIt rained.")
    assert len(refs(group, 2)) == line.count(":")


def test_new_action_in_the_place_of_a_moved_one_can_be_applied(group):
    hotel = "Action: Anna Tamm to find a hotel by 5 July 2027"
    group.save(2, f"{SLIDES}\n\nWe met.")
    group.confirm(group.correct(2, "2 June", "9 June"))
    view = group.preview(2, f"{hotel}\n\nWe met.\n\n{REWORDINGS[1][2]}")
    view = group.merge_edits(view, prefers_edits=True)

    view = choose(group, view, "hotel", is_wanted=True)
    group.confirm(choose(group, view, "deck", is_wanted=False))

    listed = [(each.title, each.due_on.day) for each in group.actions()[1:]]
    assert listed == [("Send the slides", 9), ("Find a hotel", 5)]


@pytest.mark.parametrize("prefers_edits", [False, True])
def test_each_conflict_can_have_its_own_answer(group, prefers_edits):
    group.confirm(group.correct(1, "green", "blue"))
    group.confirm(group.correct(1, "a van", "a bus"))
    view = group.preview(1, NOTES.replace("green", "red").replace("van", "car"))
    view = group.merge_edits(view, prefers_edits=prefers_edits)

    view = choose(group, view, "car" if prefers_edits else "blue", is_wanted=True)

    assert group.confirm(view).replaced_edits == (0 if prefers_edits else 1)
    texts = [each.decision.text for each in group.record(1).decisions]
    assert texts == ["The logo is blue", "We buy a car"]


def test_single_change_needs_no_review(group):
    group.confirm(group.correct(1, "green", "blue"))
    view = group.preview(1, NOTES.replace("green", "red"))

    assert not group.merge_edits(view, prefers_edits=True).draft.merged.changes


def test_answer_does_not_cover_an_edit_made_since_the_question(group):
    group.confirm(group.correct(1, "green", "blue"))
    view = group.preview(1, NOTES.replace("green", "red").replace("van", "car"))
    group.confirm(group.correct(1, "a van", "a bus"))

    merged = group.merge_edits(view, prefers_edits=False).draft.merged

    assert not merged.is_settled
    assert "Decision: We buy a bus" in merged.edited


def test_two_changes_to_a_sentence_are_not_combined(group):
    group.save(2, "The course fee is 40 euros.")
    group.edit(2, "40", "45")
    view = group.preview(2, "We met.\n\nThe dinner fee is 40 euros.")
    assert not view.draft.merged.is_settled

    view = group.merge_edits(view, prefers_edits=True)
    group.confirm(choose(group, view, "dinner", is_wanted=True))

    assert body(group, 2).endswith("The dinner fee is 40 euros.")


def test_deleted_line_does_not_return_unseen_in_other_words(group):
    group.save(2, f"{TRIAL}\n\nWe met.")
    group.confirm(group.correct(2, TRIAL, ""))

    view = group.preview(2, "We met.\n\nDecision: Testing ends in May")

    assert f"> {TRIAL}" in conflicts.review(view.draft.merged, str)
    result = group.confirm(choose(group, view, "Testing", is_wanted=False))
    assert (refs(group, 2), result.replaced_edits) == ([], 0)


@pytest.mark.parametrize("gap", [" ", "\n\n"])
def test_changes_are_shown_beside_edits_that_may_depend_on_them(group, gap):
    notes = f"The Bari team hired three nurses.{gap}Morale is good."
    group.save(2, notes)
    group.edit(2, "good", "poor")
    assert not group.preview(2, notes).draft.merged.changes

    merged = group.preview(2, notes.replace("Bari", "Lecce")).draft.merged

    (change,) = merged.changes
    assert "Lecce" in change.after
    assert "Morale is poor" in str([*conflicts.review(merged, str)])


def test_question_shows_the_conflict_in_a_long_paragraph(group):
    long = " ".join(f"Ward {number} is ready." for number in range(200))
    group.save(2, f"{long} It cost 7000 euros.")
    group.edit(2, "7000", "9000")

    merged = group.preview(2, f"{long} It cost 8000 euros.").draft.merged

    assert "> … It cost 9000 euros." in conflicts.question(merged)


@pytest.mark.essential
def test_preview_of_a_replaced_edit_is_not_offered_again(group):
    view = group.edit(1, GREEN, FRENCH)
    resend(group, 1, NOTES.replace("green", "red"), prefers_edits=False)

    with pytest.raises(ConvenorError, match="changed again"):
        group.do(drafts.recheck, token=view.draft.token, ticks={})
