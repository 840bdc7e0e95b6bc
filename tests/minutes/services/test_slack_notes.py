"""Notes from Slack in minutes: edited, added later, and kept beside a file."""

from datetime import date

import pytest

from bot.domain.meetings.decisions import DecisionKind
from templates.minutes import document
from templates.minutes import live as live_views

from support.meetings.listed_minutes import FRENCH, NOTES, ROOM, SLIDES, VAN, body, refs
from support.meetings.monthly_minutes import after_first_minutes, owner_of

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


@pytest.fixture
def live(group):
    """The group, with circulated minutes of a meeting that was recorded in Slack."""
    group.after(2)
    group.group.number = 2
    group.group.note(SLIDES)
    group.group.decide("We rent a bus", kind=DecisionKind.RULING)
    return group


@pytest.mark.parametrize("is_imported", [False, True])
def test_records_follow_an_edit_to_notes_from_slack(live, is_imported):
    if is_imported:
        live.save(2, "")

    live.confirm(live.edit(2, "Piet Sousa", "Anna Tamm"))
    assert owner_of(live.actions()[1]) == "Anna Tamm"
    assert refs(live, 2) == ["D-3", "A-2"]

    live.confirm(live.edit(2, SLIDES.replace("Piet Sousa", "Anna Tamm"), "We met."))
    assert (refs(live, 2), live.statuses()) == (["D-3"], ["open", "cancelled"])


@pytest.mark.parametrize("is_edited", [False, True])
def test_marked_note_from_slack_awaits_an_answer(live, is_edited):
    if is_edited:
        live.edit(2, "## Present", "## Present\n\nA visitor.")

    view = live.changes(2)
    assert view.draft.has_proposals
    live.confirm(view, {0: False})

    view = live.changes(2)
    assert view is None or not view.draft.has_proposals


def test_deleted_note_from_slack_is_not_read_again(live):
    live.save(2, "")
    live.confirm(live.edit(2, SLIDES, "We met."))
    live.group.note(FRENCH)

    assert [item.text for item in live.preview(2, "").draft.items] == ["We go French"]


@pytest.mark.parametrize("is_late", [False, True])
def test_edited_notes_from_slack_outlast_a_file(live, is_late):
    live.save(2, "We met." if is_late else "")
    live.confirm(live.edit(2, SLIDES, FRENCH))
    live.group.note("Piet left early.")

    for text in ("We met online.", "We met in Porto."):
        assert live.confirm(live.preview(2, text)).is_posted

        from_slack = body(live, 2).partition("## Notes from Slack\n\n")[2]
        assert from_slack == f"{FRENCH}\n\n## Later additions\n\nPiet left early."
        assert refs(live, 2) == ["D-3", "D-4"]


@pytest.mark.parametrize("is_late", [False, True])
def test_corrected_records_from_slack_outlast_a_file(live, is_late):
    live.group.note(FRENCH)
    live.save(2, "We met." if is_late else "")
    live.confirm(live.edit_item(live.lists(2), 1, due="2027-06-09"))
    live.withdraw_decision(2, 4)

    assert live.confirm(live.preview(2, "We met online.")).is_posted

    assert refs(live, 2) == ["D-3", "A-2"]
    assert live.actions()[1].due_on == date(2027, 6, 9)


def test_file_is_added_again_to_restored_notes_from_slack(live):
    live.save(2, "")
    live.save(2, FRENCH)
    live.restore(2, 1)

    live.save(2, FRENCH, {0: True})

    assert body(live, 2).endswith(f"{FRENCH}\n\n## Notes from Slack\n\n{SLIDES}")
    assert refs(live, 2) == ["D-3", "D-4", "A-2"]


def test_file_does_not_undo_edits_to_the_same_notes_from_slack(live):
    live.group.note(FRENCH)
    live.save(2, "")
    live.confirm(live.edit(2, "go French", "go Dutch"))
    live.confirm(live.edit(2, SLIDES, "We met."))
    before = live.decisions(), live.statuses()

    preview = live.save(2, f"{FRENCH}\n{SLIDES}")

    assert preview.count("would undo an edit") == 2
    assert (live.decisions(), live.statuses()) == before
    live.save(2, f"{FRENCH}\n\nPiet left early.")
    assert live.decisions() == before[0]


@pytest.mark.parametrize(("heading", "day"), [("Notes", 9), ("Notes from Slack", 2)])
def test_action_in_both_the_file_and_slack_stays_one(live, heading, day):
    live.save(2, SLIDES)
    old = f"## {heading}\n\n{SLIDES}"

    if view := live.edit(2, old, old.replace("2 June", "9 June")):
        live.confirm(view)

    (action,) = live.actions()[1:]
    assert (action.title, action.due_on) == ("Send the slides", date(2027, 6, day))


def test_full_stop_does_not_reword_a_decision_from_slack(live):
    live.group.decide("We go French.", kind=DecisionKind.CONSENSUS)
    live.save(2, "")

    draft = live.preview(2, f"{FRENCH}.").draft

    assert draft.items[0].is_unchanged
    assert not draft.items[0].kept_fields


def test_files_earlier_wording_stays_marked_in_restored_minutes(live):
    live.group.note(FRENCH)
    live.save(2, "")
    live.confirm(live.edit(2, "go French", "go Dutch"))
    live.save(2, FRENCH)
    revision = live.record(2).revision
    live.withdraw(2)

    live.restore(2, revision)

    assert live.misquotes(2) == [FRENCH]


def test_author_is_told_if_saved_minutes_have_an_edited_note(live):
    (note,) = live.record(2).notes
    assert live_views.note_changed(note, live.record(2)) == live_views.CHANGED

    live.save(2, "")

    assert "earlier text" in live_views.note_changed(note, live.record(2)).text


def test_edited_later_additions_outlast_corrected_notes(group):
    added = "Piet left at noon.\n\n## Afterwards\n\nWe had lunch."
    group.group.note("Piet left early.")
    group.edit(1, "Piet left early.", added)

    group.save(1, f"We met online.\n\n{NOTES}")

    assert body(group).endswith(f"{ROOM}\n\n## Notes from Slack\n\n{added}")


def test_later_additions_have_one_heading(group):
    for text in ("Piet left early.", "Anna came late."):
        group.group.note(text)
        group.edit(1, "## Present\n", f"## Present\n\n{text[:4]} was there.\n")

    assert body(group).count("Later additions") == 1


@pytest.mark.parametrize("notes", ["", "We met."])
@pytest.mark.parametrize("is_late", [False, True])
def test_notes_from_slack_follow_a_rewording(live, notes, is_late):
    if is_late:
        live.save(2, notes)
    live.group.note(FRENCH)
    live.save(2, "" if is_late else notes)

    live.reword("We go Dutch", number=4)

    assert "French" not in body(live, 2)


def test_later_addition_does_not_go_under_a_typed_heading(group):
    group.group.note("Piet left early.")
    group.edit(1, "early.", "early.\n\n### Afterwards\n\nWe had lunch.")

    group.group.note("Anna came late.")

    assert document.text_of(group.record(1)).endswith("additions\n\nAnna came late.")


def test_later_additions_join_their_list_with_the_next_edit(group):
    group.group.decide("We hire a driver", kind=DecisionKind.RULING)

    assert group.edit(1, "Present:", "Attending:") is None

    assert f"{VAN}- **D-3** We hire a driver" in body(group)
    assert "Later additions" not in document.text_of(group.record(1))
