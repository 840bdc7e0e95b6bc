"""Wordings that a chair uses every month are read without a question."""

import pytest

from support.meetings.monthly_minutes import after_first_minutes

pytestmark = pytest.mark.extended

FIRST = """Actions
- Piet to contact the agency about a speaker for March by 1 February 2027
- Anna to write a one-pager on the relocation desk by 1 February 2027
- Anna to share the apprenticeship contract template by 1 February 2027
- Piet to send the save-the-date by 1 February 2027
- Anna to draft the programme for the study visit by 1 February 2027
- All to send the logos by 1 February 2027"""
SPEAKER = "Review of actions\n• A-1 Contact the agency about a speaker for March - "


@pytest.fixture
def group(database):
    return after_first_minutes(database, FIRST)


def draft_of(group, text):
    return group.preview(2, text).draft


def test_approval_beneath_its_heading_approves_the_minutes(group):
    for text in (
        "1. Minutes of last meeting\nApproved.\n\n2. Budget\nWe talked.",
        "Approval of the minutes of M-1 — as circulated, 5 min\nok, no comments",
    ):
        draft = draft_of(group, text)
        assert [each.selected for each in draft.approvals] == [True], text
        assert not draft.items, text


def test_heading_alone_approves_no_minutes(group):
    for below in ("Not approved.", "The budget was approved.", "Piet has a question."):
        draft = draft_of(group, f"1. Minutes of last meeting\n{below}")
        assert [each.selected for each in draft.approvals] == [False], below


def test_decision_without_a_subject(group):
    cases = {
        "Decided to run it in English only": "Decided to run it in English only",
        "The paper will have 20 pages (agreed)": "The paper will have 20 pages",
    }
    for sentence, text in cases.items():
        (item,) = draft_of(group, f"Notes 11 Feb\nA long talk. {sentence}.").items
        assert (item.is_decision, item.selected, item.text) == (True, True, text)


def test_drop_it_cancels_an_action(group):
    (item,) = draft_of(group, f"{SPEAKER}they have nobody, drop it").items

    assert (item.selected, item.is_cancelled) == (True, True)
    assert item.report == "they have nobody, drop it"


def test_conditional_drop_is_not_ticked(group):
    draft = draft_of(group, f"{SPEAKER}if they have nobody, drop it")

    assert not any(item.selected for item in draft.items)


def test_month_in_a_title_is_no_new_date(group):
    assert not draft_of(group, f"{SPEAKER}not yet").items


def test_plain_report_is_ticked(group):
    cases = {
        "Anna's one-pager is done.": (2,),
        "Anna sent the contract template round last week.": (3,),
        "Save-the-date went out in January.": (4,),
        "Actions\n• A-6 to A-7 Send the logos (2 owners) - all received": (6, 7),
    }
    for text, numbers in cases.items():
        ticked = [i.numbers for i in draft_of(group, text).to_review if i.selected]
        assert ticked == [numbers], text


def test_another_members_work_is_not_ticked(group):
    draft = draft_of(group, "Piet's one-pager is done.")

    assert not any(item.selected for item in draft.to_review)


def test_praise_for_a_presentation_is_a_report(group):
    draft = draft_of(group, "Anna presented the programme, everyone happy with it.")

    assert [item.numbers for item in draft.overlooked.values()] == [(5,)]


def test_title_has_no_request_or_passing_date(group):
    for line in (
        "Piet, can you order the bus by 4 June?",
        "Piet will order the bus next week",
        "Piet to order the bus for next time",
    ):
        (item,) = draft_of(group, f"Next steps:\n* {line}").items
        assert (item.text, len(item.owners)) == ("Order the bus", 1), line


def test_month_of_an_event_is_no_deadline(group):
    (item,) = draft_of(group, "Anna will ask about the conference in October.").items

    assert item.due is None


def test_report_leaves_no_stray_item(group):
    for text in (
        "Dear all,\n\n* The programme is delayed, Anna and Piet now aim for 18 June.",
        "Open actions\nOne-pager - still open, Piet takes this over, by 15 June",
        "Review of actions\n• A-2 moved to 15 June\n• and 2 more",
    ):
        assert [bool(i.numbers) for i in draft_of(group, text).items] == [True], text


def test_attendance_in_brackets_after_the_meeting(group):
    text = (
        "Dear all,\n\nthanks for the meeting yesterday (Zora, Anna, Jo; Piet excused)."
    )

    attendance = draft_of(group, text).attendance

    assert (attendance.present, attendance.apologies) == (("ee",), ("pt",))


def test_agendas_own_lines_are_not_printed(group):
    group.save(
        2,
        "Agenda for M-2: Licence and figures\nTomorrow, 10:00\n"
        "15 of 90 minutes allocated.\nPresent: Anna\n"
        "Review of actions — 7 actions are open (5 overdue), 10 min\n"
        "• A-2 moved to 15 June\n• and 2 more\n\nWe talked for 10 min",
    )

    notes = group.printed(2).partition("## Notes")[2].partition("## Action list")[0]

    printed = " ".join(notes.split())
    assert (
        printed == "### Review of actions - A-2 moved to 15 June We talked for 10 min"
    )
