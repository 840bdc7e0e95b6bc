"""Notes for the wrong meeting or for several, and edits that the records follow."""

from datetime import date

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    StaleVersionError,
)
from bot.services import decisions
from bot.services.actions import commands as actions
from bot.services.meetings import attendance
from bot.services.minutes.notes import drafts
from storage.actions import statements
from templates.meetings import attendance as attendance_views

from support.databases import stored
from support.meetings.monthly_minutes import (
    after_first_minutes,
    shown,
    table,
)
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended

ROOM = "1 | Book a room | Anna Tamm | 1 June 2027 | Open"
FEE = "Raise the fee to EUR 450"
JANUARY = f"# Meeting of 12 January 2027\n\nPresent: Anna Tamm\n\nDecision: {FEE}\n\n"
COPY = JANUARY.replace("450", "475").replace("Anna Tamm", "Piet Sousa")
FEBRUARY = COPY.replace("January", "February")


@pytest.fixture
def group(database):
    group = after_first_minutes(database, JANUARY + table(ROOM))
    group.after(2)
    return group


def test_copy_with_last_months_date_is_asked_about(group):
    text = shown(group.preview(None, COPY))

    assert "M-2, 12 February 2027" in text
    assert "Save and post" not in text
    group.save(2, COPY)
    assert group.preview(None, COPY).draft.must_choose


def test_correction_is_not_asked_about_if_no_meeting_awaits_notes(group):
    group.save(2, FEBRUARY)

    assert not group.preview(None, COPY).draft.must_choose


@pytest.mark.parametrize(
    ("held", "heading", "reason"),
    [
        (None, "Minutes of M-3, 12 March 2027", "M-3, which hasn't taken place"),
        (None, "Minutes of M-3", "M-3, which hasn't taken place"),
        (3, "Minutes", "M-3, which hasn't taken place"),
        (None, "Meeting of 12 March 2027", "12 March 2027, which is in the future"),
    ],
)
def test_notes_for_a_future_meeting_are_not_offered_as_a_correction(
    group, held, heading, reason
):
    group.save(2, FEBRUARY)
    text = f"# {heading}\n\nPresent: Anna Tamm\n\nDecision: Buy a van"

    draft = group.do(drafts.parse, text=text, names=NAMES, held=held)
    question = shown(group.do(drafts.store, draft=draft))

    assert reason in question
    assert "M-2" not in question
    assert "Save and post" not in question


def test_early_template_is_not_offered_to_a_meeting_that_awaits_notes(group):
    question = shown(group.preview(None, f"{group.template(3)}\nDecision: Buy a van"))

    assert "M-3, which hasn't taken place" in question
    assert "Save and post" not in question


def test_one_move_repairs_both_meetings(group):
    present = group.record(1).meeting.attendance
    rows = (
        "2 | Send the slides | Piet Sousa | in two weeks | Open",
        "3 | Pay the bill | Anna Tamm | |",
    )
    group.save(1, COPY + table(*rows))
    group.do(actions.set_due_date, number=3, due_on=date(2027, 9, 1))

    group.move(1, 2)

    assert [(a.meeting, str(a.due_on), a.status) for a in group.actions()] == [
        (1, "2027-06-01", "open"),
        (2, "2027-02-26", "open"),
        (2, "2027-09-01", "open"),
    ]
    assert group.decisions() == [(1, FEE), (2, FEE.replace("450", "475"))]
    assert (group.record(1).revision, group.record(1).meeting.attendance) == (
        1,
        present,
    )
    assert group.record(2).meeting.attendance.present == present.absent
    assert "Present: Piet Sousa" in group.record(2).newest.body


def test_move_that_changes_no_action_tells_no_owner(group):
    group.save(1, COPY + table(ROOM))

    group.move(1, 2, earlier="move")

    assert group.record(1).is_withdrawn
    assert [meeting for meeting, _ in group.decisions()] == [2]
    assert not stored.messages(group.database, "action_changed")


def test_restoring_moved_minutes_brings_back_only_their_last_version(group):
    for day in ("5 June", "9 June"):
        group.save(2, table(ROOM.replace("1 June", day)))
    group.after(3)
    group.move(2, 3, earlier="move")
    group.withdraw(3)

    group.restore(2, 2)

    assert group.actions()[0].due_on == date(2027, 6, 9)
    assert sum(each.is_in_force for each in stated_by(group, 2)) == 1


def test_restored_correction_of_moved_minutes_has_its_attendance(group):
    present = group.record(1).meeting.attendance.present
    group.save(1, JANUARY + "We met.")
    group.move(1, 2)
    group.withdraw(1)
    group.withdraw(2)

    group.restore(1, 2)

    assert group.record(1).meeting.attendance.present == present


def stated_by(group, number):
    with group.database.read() as session:
        return statements.all_statements(session, group.group.sig.id, meeting=number)


def test_attendance_follows_a_restored_version_and_its_undo(group):
    first = group.record(1).meeting.attendance
    group.save(1, COPY)
    second = group.record(1).meeting.attendance

    group.restore(1, 1)
    assert group.record(1).meeting.attendance == first

    group.undo(1)
    assert (group.record(1).revision, group.record(1).meeting.attendance) == (2, second)


def test_move_does_not_guess_where_earlier_versions_belong(group):
    group.save(1, COPY)

    with pytest.raises(InvalidInputError, match="earlier"):
        group.move(1, 2, earlier="")


def test_move_takes_the_text_whole(group):
    group.confirm(group.correct(1, FEE, f"{FEE}\n\nDecision: We buy a van"))
    group.save(1, JANUARY.replace("Anna Tamm", "Piet Sousa"))
    assert group.edit(1, "Meeting of", "Call of") is None

    group.move(1, 2)

    assert "We buy a van" in group.record(1).newest.body
    assert "We buy a van" in group.record(2).newest.body
    assert "Call of" in group.record(2).newest.body


@pytest.mark.parametrize("number", [1, 2])
def test_notes_from_slack_prevent_a_move(group, number):
    group.after(number)
    group.group.note("Action: Piet Sousa to send the slides")

    with pytest.raises(InvalidTransitionError, match=f"M-{number} has notes from"):
        group.move(1, 2)


def test_reason_for_a_cancellation_ignores_an_undone_version(group):
    group.save(1, FEBRUARY + table(ROOM))
    group.undo(1)

    group.save(1, JANUARY)

    assert group.actions()[0].reason == "Not in the corrected minutes."


def test_added_meeting_does_not_borrow_a_single_meetings_title(group):
    _, added = group.move(1, "other", day="2027-01-05")

    assert added.title == "Group meeting"


def test_corrected_attendance_points_to_the_minutes(group):
    sheets = (group.do(attendance.get_sheet, text=number) for number in "12")

    cards = [attendance_views.card(sheet, saved=True).content() for sheet in sheets]

    assert ["Correct the minutes" in str(each) for each in cards] == [True, False]


def test_minutes_are_not_moved_to_their_own_day(group):
    with pytest.raises(InvalidInputError, match="already saved"):
        group.move(1, "other", day="2027-01-12")


def test_right_meeting_can_be_saved_before_the_wrong_one_is_withdrawn(group):
    group.save(2, JANUARY + table(ROOM))

    group.withdraw(1)

    assert group.decisions() == [(2, FEE)]
    assert [(a.meeting, a.status) for a in group.actions()] == [(2, "open")]


def test_decision_follows_an_edit_after_a_preview(group):
    corrected = FEE.replace("450", "4500")
    view = group.edit(1, FEE, corrected)
    assert (len(view.draft.items), group.decisions()) == (1, [(1, FEE)])

    group.confirm(view)

    assert group.decisions() == [(1, corrected)]
    assert group.record(1).newest.body.split().count("4500") == 2
    group.undo(1)
    assert group.decisions() == [(1, FEE)]


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_edit_replaces_an_earlier_rewording(group):
    """Earlier releases reworded a decision without changing its minutes."""
    group.do(decisions.reword, number=1, version=1, values={"text": "A higher fee"})

    group.confirm(group.correct(1, "450", "475"))

    assert group.decisions() == [(1, FEE.replace("450", "475"))]


def test_action_follows_an_edit(group):
    group.confirm(group.correct(1, "1 June", "9 June"))

    assert [str(action.due_on) for action in group.actions()] == ["2027-06-09"]


def test_other_edits_need_no_preview_but_outdate_one(group):
    assert group.edit(1, "Meeting of", "Call of") is None
    view = group.edit(1, "450", "475")
    group.edit(1, "475", "480")

    with pytest.raises(StaleVersionError):
        group.confirm(view)


@pytest.mark.parametrize("text", [JANUARY + FEBRUARY, FEBRUARY + JANUARY])
@pytest.mark.parametrize(("held", "part"), [(None, FEBRUARY), (1, JANUARY)])
def test_only_one_part_of_a_running_document_is_read(group, text, held, part):
    draft = group.preview(held, text).draft

    assert (draft.text, draft.meeting, draft.must_choose) == (
        part.strip(),
        held or 2,
        False,
    )


def test_part_is_asked_for_if_none_is_the_meetings(group):
    assert "Which part" in shown(group.preview(3, JANUARY + FEBRUARY))
    assert group.preview(3, JANUARY + FEBRUARY, part=2).draft.text == JANUARY.strip()


@pytest.mark.parametrize(
    "rest",
    [
        "## Minutes of the meeting of 12 January 2027\n\nApproved.",
        "Next meeting\n\nDate: 12 March 2027",
    ],
)
def test_mention_of_another_meeting_splits_nothing(group, rest):
    text = f"Date: 12 February 2027\n\nPresent: Anna Tamm\n\n{rest}"

    assert group.preview(None, text).draft.text == text


def test_list_of_dates_splits_nothing(group):
    text = "Schedule\n\n12 January 2027\n\n12 February 2027"

    assert group.preview(2, text).draft.text == text


def test_any_date_above_the_attendance_starts_a_part(group):
    text = (JANUARY + FEBRUARY).replace(
        "# Meeting of", "# Our record\n\nHeld online on"
    )

    assert "450" not in group.preview(2, text).draft.text


def test_move_takes_back_the_attendance_and_approvals_that_it_replaces(group):
    template = group.template(2).replace(") |  |", ") | Yes |")
    group.save(2, f"{template}\n\nApologies: Piet Sousa")
    assert group.record(2).meeting.attendance.apologies
    group.save(3, "Present: Anna Tamm\n\nWe met.")

    withdrawal, _ = group.move(3, 2)

    assert not group.record(2).meeting.attendance.apologies
    assert (group.record(1).approval, withdrawal.replaced) == (None, ("M-1",))
    group.undo(2)
    assert group.record(2).meeting.attendance.apologies
    assert group.record(1).approval.meeting == 2
