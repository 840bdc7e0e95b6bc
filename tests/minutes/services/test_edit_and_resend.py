"""A correction is one text, one preview and one version."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest
from pydantic import TypeAdapter

from bot.compat.adapters import minutes_edits
from bot.domain.common.errors import ConvenorError
from bot.domain.minutes import edits
from bot.domain.minutes.drafts import FIRST_SUGGESTION, NotesDraft
from bot.services.minutes import commands as minutes
from bot.services.minutes.notes import drafts, typed_text
from templates.minutes import document

from support.databases import stored
from support.meetings.listed_minutes import (
    FRENCH,
    GREEN,
    NOTES,
    ROOM,
    SLIDES,
    body,
    refs,
)
from support.meetings.monthly_minutes import after_first_minutes, owner_of, shown, table
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended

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


def test_owner_follows_a_line_that_has_become_a_row(group):
    group.confirm(group.correct(1, "Anna Tamm to", "Piet Sousa to"))
    row = table("1 | Book a room | Anna Tamm | 1 June 2027 | Open")

    group.save(1, NOTES.replace(ROOM, row))

    assert changed_cells(group) == set()


def test_edit_made_since_the_preview_is_kept_with_what_was_typed(group):
    view = group.preview(1, f"We met.\n\n{NOTES}")
    view = group.edit_item(view, 2, due="2027-06-09")
    view = group.edit_item(view, 9, kind="decision", text="We go French")
    assert group.refresh(view) is None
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


def test_row_that_is_matched_by_hand_follows_the_chosen_text(group):
    row = table("21 | Print the leaflets | Anna Tamm | 15 June 2027 | Open")
    group.save(2, row)
    group.confirm(group.correct(2, "Anna Tamm", "Piet Sousa"))
    view = group.preview(2, row.replace("Print the leaflets", "Produce a brochure"))
    assert view.draft.items[0].choices

    group.confirm(group.answer(view, 0, 2))

    action = group.actions()[1]
    assert (action.title, owner_of(action)) == ("Produce a brochure", "Anna Tamm")


def test_preview_of_a_replaced_edit_is_not_offered_again(group):
    view = group.correct(1, GREEN, FRENCH)
    group.save(1, NOTES.replace("green", "red"))

    with pytest.raises(ConvenorError, match="changed again"):
        group.do(drafts.recheck, token=view.draft.token, ticks={})


@pytest.mark.parametrize(
    ("edited", "resent"), [("owner", "due"), ("due", "status"), ("status", "owner")]
)
def test_resent_row_replaces_an_edit_to_it(group, edited, resent):
    group.after(2)
    file = group.template(2)
    group.save(2, file)
    group.confirm(group.correct(2, *CELLS[edited]))

    assert "aren't carried over" in group.save(2, file.replace(*CELLS[resent]))

    assert changed_cells(group) == {resent}


@pytest.mark.essential
def test_nothing_changes_before_the_save_that_writes_one_version(group):
    before = group.record(1)
    view = group.correct(1, "1 June", "9 June")
    assert (group.record(1), changed_cells(group)) == (before, set())
    assert "Now: Action: Anna Tamm to book a room by 9 June" in shown(view)

    assert group.confirm(view).is_posted

    assert (group.record(1).revision, changed_cells(group)) == (2, {"due"})
    assert group.do(typed_text.get_unsaved, number=1) is None


@pytest.mark.parametrize("reason", ["From Anna", edits.AFTER_EDIT, edits.REWORDED])
def test_typed_reason_has_no_effect(group, reason):
    draft = group.correct(1, "green", "blue").draft
    draft = replace(draft, correction=replace(draft.correction, reason=reason))
    group.confirm(group.do(drafts.store, draft=draft))

    group.save(1, f"We met.\n\n{NOTES}")

    assert body(group).count("blue") == 2


def test_discarding_an_old_preview_keeps_a_newer_text(group):
    old = group.correct(1, "green", "blue")
    new = group.correct(1, "green", "red")

    group.do(drafts.discard, token=old.draft.token)
    assert "red" in group.do(typed_text.get_unsaved, number=1).body

    group.do(drafts.discard, token=new.draft.token)
    assert group.do(typed_text.get_unsaved, number=1) is None


def test_undo_brings_back_the_text_and_the_suggestion(group):
    group.do(minutes.suggest_correction, "member", number=1, nonce="a", text="Blue")
    group.confirm(group.correct(1, "green", "blue"))
    assert not group.record(1).corrections

    group.undo(1)

    assert group.record(1).corrections
    assert "blue" in group.do(typed_text.get_unsaved, number=1).body


def test_correction_resolves_none_of_several_suggestions_unasked(group):
    for text in ("Blue", "A bus"):
        group.do(minutes.suggest_correction, "member", number=1, nonce=text, text=text)
    first, second = group.record(1).corrections

    group.confirm(
        group.correct(1, "green", "blue"), {FIRST_SUGGESTION + first.id: True}
    )

    assert group.record(1).corrections == (second,)


def test_notes_without_a_date_ask_for_their_meeting(group):
    draft = group.preview(None, f"Notes of today's call\n\n{FRENCH}").draft

    assert draft.must_choose
    assert [each.meeting for each in draft.readings] == [None, 1]


@pytest.mark.parametrize(
    "change", [("1 June", "9 June"), ("Anna Tamm to", "Piet Sousa to")]
)
def test_corrected_line_is_printed_with_its_plain_number(group, change):
    group.confirm(group.correct(1, *change))

    assert "June 2027 (A-1)\n" in group.printed(1)


def test_later_call_does_not_change_the_next_meeting(group):
    group.group.moment += timedelta(days=9)
    group.save(None, f"Meeting of 20 January 2027\n\n{FRENCH}")
    group.confirm(group.correct(1, "green", "blue"))

    assert group.printed(1).endswith("is on 12 February 2027.")


def test_lost_edit_does_not_take_its_neighbour_with_it(group):
    group.confirm(group.correct(1, "a van", "a bus"))
    group.confirm(group.correct(1, "1 June", "9 June"))

    view = group.preview(1, NOTES.replace("a van", "a car"))
    group.confirm(view)

    assert [each.after for each in view.draft.correction.lost] == [
        "Decision: We buy a bus"
    ]
    assert changed_cells(group) == {"due"}


def test_added_sentence_that_may_be_an_action_is_asked_about(group):
    added = "Piet could send the slides to everybody by 10 February."
    view = group.correct(1, GREEN, f"{added}\n\n{GREEN}")

    assert group.confirm(group.reply(view, "yes")).actions == 1


def test_attendance_follows_beside_a_typed_line(group):
    group.confirm(group.correct(1, "## Present\n\n", "## Present\n\n- A visitor\n"))
    group.confirm(group.correct(1, "Present: Anna Tamm", "Present: Piet Sousa"))

    assert re.findall(r"- (\w+)", edits.attendance_of(body(group))) == ["Lisbon", "A"]


def test_review_from_the_previous_release_can_be_finished(group):
    group.confirm(group.edit(1, "green", "blue"))
    view = group.preview(1, NOTES.replace("1 June", "9 June"))
    old = TypeAdapter(NotesDraft).dump_python(view.draft, mode="json")
    old["merged"] = old.pop("correction") | {"body": "A merge", "reviewed": 7}
    stored.update(group.database, "unsent_form", {"typed": old})

    group.confirm(group.refresh(view))

    assert (body(group).count("blue"), changed_cells(group)) == (2, {"due"})


def test_program_can_still_prefer_the_edits(group):
    group.confirm(group.edit(1, "green", "blue"))
    token = group.preview(1, NOTES.replace("green", "red")).draft.token
    options = {"token": token, "names": NAMES, "compose": document.compose}

    group.do(minutes_edits.choose_side, **options, ticks={}, prefers_edits=True)
    group.confirm(group.do(minutes_edits.review_changes, token=token, start=0))

    assert body(group).count("blue") == 2


def test_notes_without_a_date_correct_the_minutes_that_they_repeat(group):
    text = (
        "Notes of the call\n\nWe compared thin film with paper wrap.\n\n"
        "Decision: Test paper wrap in May\n\nAction: Anna to order paper wrap samples"
    )
    group.save(1, text)

    draft = group.preview(None, f"{text}\n\nAction: Piet to book the lab").draft

    assert (draft.meeting, draft.must_choose) == (1, False)

    group.group.moment += timedelta(weeks=4)
    assert group.preview(None, text).draft.must_choose
