"""Notes for the wrong meeting or for several, and edits that the records follow."""

import html
from datetime import date

import pytest

from bot.domain.common.errors import InvalidInputError, StaleVersionError
from bot.domain.meetings.decisions import DecisionKind
from bot.services import decisions
from bot.services.actions import commands as actions
from bot.services.minutes import commands as minutes
from bot.services.minutes import rewordings
from templates.minutes import document, messages

from support.databases import stored
from support.meetings.monthly_minutes import (
    after_first_minutes,
    shown,
    table,
)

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

    group.move(1, 2, earlier=["all"])

    assert group.record(1).is_withdrawn
    assert [meeting for meeting, _ in group.decisions()] == [2]
    assert not stored.messages(group.database, "action_changed")


def test_minutes_are_not_moved_to_their_own_day(group):
    with pytest.raises(InvalidInputError, match="already saved"):
        group.move(1, "other", day="2027-01-12")


def test_right_meeting_can_be_saved_before_the_wrong_one_is_withdrawn(group):
    group.save(2, JANUARY + table(ROOM))

    group.withdraw(1)

    assert group.decisions() == [(2, FEE)]
    assert [(a.meeting, a.status) for a in group.actions()] == [(2, "open")]


@pytest.mark.parametrize("place", ["", "** ", "Decision: "])
def test_decision_follows_an_edit_after_a_preview(group, place):
    corrected = FEE.replace("450", "4500")
    view = group.edit(1, place + FEE, place + corrected)
    assert (len(view.draft.items), group.decisions()) == (1, [(1, FEE)])

    group.confirm(view)

    assert group.decisions() == [(1, corrected)]
    assert group.record(1).newest.body.split().count("4500") == 2
    group.undo(1)
    assert group.decisions() == [(1, FEE)]


def reword(group, text, number=1):
    before = group.do(decisions.get_rewordable, number=number).decision
    group.do(
        decisions.reword, number=number, version=before.version, values={"text": text}
    )
    group.do(rewordings.update_minutes, before=before, compose=document.compose)


def test_rewording_can_be_edited_back(group):
    reword(group, "Charge more")

    group.confirm(group.edit(1, "Charge more", FEE))

    assert group.decisions() == [(1, FEE)]


def test_rewording_outlasts_the_same_notes(group):
    reword(group, "Charge more")

    group.save(1, JANUARY + table(ROOM))

    assert group.decisions() == [(1, "Charge more")]
    assert FEE not in group.record(1).newest.body


@pytest.mark.parametrize("text", ["We buy two tablets", "We buy two tablets."])
def test_notes_with_the_earlier_wording_of_a_live_decision_add_nothing(group, text):
    group.group.decide(text, kind=DecisionKind.CONSENSUS)
    group.do(decisions.reword, number=2, version=1, values={"text": "We buy three"})

    preview = group.save(2, "Decision: We buy two tablets.")

    assert "We buy three" in preview
    assert group.decisions() == [(1, FEE), (2, "We buy three")]


def test_notes_with_both_wordings_have_two_decisions(group):
    group.group.decide("We buy tablets", kind=DecisionKind.CONSENSUS)
    group.do(decisions.reword, number=2, version=1, values={"text": "We rent a van"})

    group.save(2, "Decision: We buy tablets.\nDecision: We rent a van.")

    assert group.decisions()[1:] == [(2, "We rent a van"), (2, "We buy tablets")]


def test_rewording_keeps_a_remark_on_its_line(group):
    group.edit(1, "(adopted)", "(adopted) Piet had left.")

    reword(group, f"{FEE}0")

    body = group.record(1).newest.body
    assert f"{FEE}0 (adopted) Piet had left.\n" in body
    assert f"Decision: {FEE}0\n" in body


def test_rewording_does_not_restore_a_deleted_line(group):
    group.edit(1, f"- **D-1** {FEE} (adopted)", "None.")

    reword(group, "Charge more")

    assert group.record(1).revision == 2


@pytest.mark.parametrize("text", [f"{FEE}0", "Charge more (R&D too)", "Raise the fee"])
def test_minutes_follow_a_rewording(group, text):
    reword(group, text)
    reword(group, text)

    record = group.record(1)
    assert record.revision == 2
    assert f"**D-1** {text} (adopted)" in html.unescape(record.newest.body)
    assert f"Decision: {text}\n" in html.unescape(record.newest.body)
    assert group.edit(1, "Meeting of", "Call of") is None
    group.confirm(group.edit(1, "| 1 June", "| 9 June"))
    assert group.decisions() == [(1, text)]


def test_edit_replaces_an_earlier_rewording(group):
    group.do(decisions.reword, number=1, version=1, values={"text": "A higher fee"})

    group.confirm(group.edit(1, "450", "475"))

    assert group.decisions() == [(1, FEE.replace("450", "475"))]


@pytest.mark.parametrize("place", ["due ", "| "])
def test_action_follows_an_edit(group, place):
    group.confirm(group.edit(1, f"{place}1 June", f"{place}9 June"))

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


@pytest.mark.parametrize("is_other_edited", [False, True])
def test_notes_that_catch_up_with_a_rewording_change_nothing(group, is_other_edited):
    other = "We buy a domain for the conference too"
    group.save(2, f"Decision: We buy a domain.\nDecision: {other}.")
    reword(group, "We rent a domain", number=2)
    if is_other_edited:
        group.confirm(group.edit(2, "conference too (", "summer school ("))
    before = group.decisions()

    group.confirm(group.edit(2, "We buy a domain.", "We rent a domain."))

    assert group.decisions() == before


def test_rewording_leaves_a_longer_sentence_alone(group):
    group.save(2, "Decision: We buy a **van**.\n\nWe buy a van every year, said Piet.")

    reword(group, "We rent a bus", number=2)

    assert "We buy a van every year" in group.record(2).newest.body


@pytest.mark.parametrize(
    "text", ["Raise every fee to EUR 460", "Cut the fee to EUR 450"]
)
def test_disputed_decision_is_pointed_out_and_never_mixed(group, text):
    reword(group, text)

    preview = group.save(1, JANUARY.replace("450", "475") + table(ROOM))

    assert "the minutes will have both wordings" in preview
    assert "Decision: Raise the fee to EUR 475\n" in group.record(1).newest.body
    assert group.decisions() == [(1, text)]


def test_post_of_a_replaced_version_says_so_after_approval(group):
    reword(group, "Charge more")

    record = group.do(minutes.approve, number=1, revision=2)

    assert "replaced by version 2" in messages.channel_post((record, 1)).text
    assert "replaced" not in messages.channel_post((record, 2)).text
