"""The lists in minutes follow the records, which follow the notes after a preview."""

import re
from datetime import date

import pytest

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.common.errors import InvalidTransitionError
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.domain.minutes import lists, outcomes
from bot.domain.minutes.drafts import NotesItem, NotesItemKind
from bot.services import decisions
from bot.services.actions import commands as actions
from bot.services.meetings import attendance
from bot.services.minutes import commands as minutes
from templates.minutes import document, moves, printing

from support.meetings.listed_minutes import (
    FRENCH,
    GREEN,
    LOGO,
    NOTES,
    ROOM,
    SLIDES,
    VAN,
    body,
    refs,
)
from support.meetings.monthly_minutes import after_first_minutes, owner_of, shown, table

pytestmark = pytest.mark.extended

TRANSCRIPT = "WEBVTT\n\n00:00:01.000 --> 00:00:04.000\n<v Piet Sousa>Hello.</v>\n"
EDITS = [
    (GREEN, f"{GREEN}\n{FRENCH}"),
    (ROOM, f"{ROOM}\n{SLIDES}"),
    ("We buy a van", "No vehicle, only trains from now on"),
    ("1 June", "9 June"),
    (f"{GREEN}  \n", ""),
    (ROOM, ""),
]


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def approve(group, number=1):
    revision = group.record(number).revision
    return group.do(minutes.approve, number=number, revision=revision)


def apply_edit(group, old, new):
    result = group.confirm(group.correct(1, old, new))
    assert result.is_posted
    assert group.changes(1) is None
    return result.record.newest.body


def test_decision_added_to_the_notes_is_listed(group):
    text = apply_edit(group, GREEN, f"{GREEN}\n{FRENCH}")

    assert f"{LOGO}{VAN}- **D-3** We go French (adopted)\n\n## Actions" in text


def test_action_added_in_a_new_section_is_listed(group):
    apply_edit(group, ROOM, f"{ROOM}\n\n## Other business\n\n{SLIDES}")

    assert refs(group) == ["D-1", "D-2", "A-1", "A-2"]


def test_deleted_lines_leave_the_lists(group):
    apply_edit(group, GREEN, "")
    text = apply_edit(group, ROOM, "")

    assert (refs(group), group.statuses()) == (["D-2"], ["cancelled"])
    assert "## Actions" not in text
    assert "withdrawn" not in text


def test_deleting_all_notes_offers_to_take_everything_back(group):
    text = body(group)

    apply_edit(group, text[text.index("## Notes") :], "")

    assert refs(group) == []


def test_edit_leaves_other_entries_as_they_were_minuted(group):
    group.do(actions.cancel, number=1, reason="Not needed")

    text = apply_edit(group, GREEN, f"{GREEN}\n{FRENCH}")

    assert "**A-1** Book a room" in text


@pytest.mark.parametrize(("old", "new"), EDITS)
def test_lists_wait_for_the_answer_to_an_edit(group, old, new):
    before = lists.lines_of(body(group))

    group.edit(1, old, new)

    assert lists.lines_of(body(group)) == before
    assert group.changes(1).draft.has_proposals
    with pytest.raises(InvalidTransitionError, match="select Edit lists"):
        group.move(1, 2)


def test_next_meeting_does_not_approve_an_unanswered_edit(group):
    group.edit(1, "1 June", "9 June")
    view = group.preview(2, "The minutes of M-1 were approved.")
    assert "select Edit lists" in shown(view)

    result = group.confirm(view, {10_000: True})

    assert "select Edit lists" in result.approvals[0].obstacle
    assert group.record(1).approval is None


def test_unticked_change_is_not_offered_again(group):
    group.confirm(group.correct(1, "1 June", "9 June"), {0: False})

    assert group.changes(1) is None
    printed = group.printed(1)
    assert "9 June 2027 (A-1, without this change)" in printed
    assert "| 1 June 2027 |" in printed


@pytest.mark.parametrize(("old", "new"), EDITS)
def test_applied_edit_outlasts_corrected_notes(group, old, new):
    edited = apply_edit(group, old, new)

    result = group.confirm(group.preview(1, f"We met online.\n\n{NOTES}"))

    assert result.is_posted
    assert body(group).replace("We met online.\n\n", "") == edited


@pytest.mark.parametrize(("old", "new"), EDITS)
def test_corrected_notes_offer_an_unanswered_edit_too(group, old, new):
    before = lists.lines_of(body(group))
    group.edit(1, old, new)

    result = group.confirm(group.preview(1, f"We met online.\n\n{NOTES}"))

    assert (result.is_posted, group.changes(1)) == (True, None)
    assert lists.lines_of(body(group)) != before


@pytest.mark.parametrize(("old", "new"), EDITS)
def test_applied_edit_is_moved_once(group, old, new):
    edited = apply_edit(group, old, new)
    group.after(2)

    group.move(1, 2)

    moved = body(group, 2)
    assert moved.partition("## Decisions")[2] == edited.partition("## Decisions")[2]
    assert (group.misquotes(2), group.changes(2)) == ([], None)


@pytest.mark.parametrize(
    ("old", "added"),
    [
        ("## Present\n\n", "A visitor from the ministry came.\n\n"),
        (ROOM, "\n\n### Afterwards\n\nPiet showed his slides."),
    ],
)
def test_edits_survive_a_move_and_corrected_notes(group, old, added):
    group.edit(1, old, old + added)
    group.after(2)

    group.move(1, 2)
    assert body(group, 2).count(added) == 1
    assert body(group, 2).startswith("# Minutes of M-2")

    group.save(2, f"We met online.\n\n{NOTES}")
    assert body(group, 2).count(added) == 1


def test_action_is_corrected_in_the_list(group):
    group.edit(1, "Present:", "Attending:")
    view = group.lists(1)
    assert not view.draft.has_proposals

    group.confirm(group.edit_item(view, 2, due="2027-06-09"))

    assert group.actions()[0].due_on == date(2027, 6, 9)
    assert "due 9 June 2027)\n" in body(group)
    group.undo(1)
    assert "Attending:" in body(group)


@pytest.mark.parametrize("is_by_hand", [False, True])
def test_correction_in_the_list_keeps_an_earlier_one(group, is_by_hand):
    if is_by_hand:
        group.confirm(group.edit_item(group.lists(1), 2, due="2027-06-09"))
    else:
        apply_edit(group, "1 June", "9 June")
    view = group.lists(1)
    assert "Changes the" not in shown(view)

    group.confirm(group.edit_item(view, 2, text="Book a hall"))

    (action,) = group.actions()
    assert (action.title, action.due_on) == ("Book a hall", date(2027, 6, 9))


def test_decision_reworded_in_the_list_is_reworded_in_the_notes(group):
    view = group.edit_item(group.lists(1), 1, kind="decision", text="We rent a bus")

    assert group.confirm(view).is_posted
    assert body(group).count("We rent a bus") == 2
    assert group.changes(1) is None


def test_decision_withdrawn_in_the_list_is_marked_in_the_notes(group):
    group.edit(1, ROOM, f"{ROOM}\n\nIf the logo is green.")

    group.withdraw_decision(1, 1)
    group.save(1, f"We met online.\n\n{NOTES}")

    assert f"{GREEN} (D-1 withdrawn)" in body(group)
    assert body(group).count("withdrawn") == 1
    assert (refs(group), group.changes(1)) == (["D-2", "A-1"], None)


def test_only_the_notes_own_decisions_can_be_changed_in_the_list(group):
    group.group.decide("We rent a bus", kind=DecisionKind.RULING)

    assert "D-3" not in shown(group.lists(1))


@pytest.mark.parametrize("download", [str, printing.printable])
def test_download_is_not_read_as_notes_for_its_own_meeting(group, download):
    file = download(body(group))

    view = group.preview(1, file)

    assert "my own download" in shown(view)
    assert "Save and post" not in shown(view)
    with pytest.raises(InvalidTransitionError, match="my own download"):
        group.confirm(view)


def test_download_can_be_copied_and_corrected_for_another_meeting(group):
    file = group.printed(1).replace("M-1", "M-2") + f"\n\n{SLIDES}"
    group.save(2, file)

    row = table("A-2 | Send the slides | Piet Sousa | 9 June 2027 | Open")
    group.save(2, file.replace(SLIDES, row))

    assert group.actions()[1].due_on == date(2027, 6, 9)


@pytest.mark.parametrize("is_edit", [False, True])
def test_cell_in_a_copied_download_can_be_put_back(group, is_edit):
    row = table("A-1 | Book a room | Tallinn Health Cluster | 1 June 2027 | Open")
    file = group.printed(1).partition("## Notes")[0] + row
    file = file.replace("M-1", "M-2")
    group.save(2, file.replace("1 June", "9 June"))
    assert group.actions()[0].due_on == date(2027, 6, 9)

    group.confirm(
        group.edit(2, "9 June", "1 June") if is_edit else group.preview(2, file)
    )

    assert group.actions()[0].due_on == date(2027, 6, 1)


@pytest.mark.parametrize("text", ["", "Send the logos"])
def test_partly_closed_row_creates_actions_only_with_a_wording(text):
    row = NotesItem(
        kind=NotesItemKind.ACTION,
        text=text,
        owners=(ALL_CLUSTERS,),
        is_done=True,
        closed_for=("pt",),
    )

    assert outcomes.is_unmatched(row) == (not text)


def test_untouched_owner_in_a_template_survives_corrections(group):
    apply_edit(group, "Anna Tamm to", "Piet Sousa to")
    group.restore(1, 1)
    apply_edit(group, "Anna Tamm to", "Piet Sousa to")
    group.undo(1)
    group.after(2)

    group.save(2, group.template(2).replace("1 June", "9 June"))

    assert owner_of(group.actions()[0]) == "Anna Tamm"


def test_untouched_owner_in_a_template_survives_an_edit_to_its_row(group):
    apply_edit(group, "Anna Tamm to", "Piet Sousa to")
    group.restore(1, 1)
    group.save(2, group.template(2).replace("June 2027 |  |", "June 2027 | Done |"))

    group.confirm(group.correct(2, "| Done |", "|  |"))

    assert (owner_of(group.actions()[0]), group.statuses()) == ("Anna Tamm", ["open"])


@pytest.mark.parametrize("text", ["The logo is blue", "We meet in Porto"])
def test_overwritten_leftover_is_a_new_decision(group, text):
    group.save(2, GREEN)

    group.confirm(group.correct(2, "The logo is green", text))
    group.save(1, NOTES.replace(GREEN, ""))

    assert group.decisions() == [
        (None, "The logo is green"),
        (1, "We buy a van"),
        (2, text),
    ]


@pytest.mark.parametrize(("old", "new"), EDITS)
def test_unticked_change_is_not_offered_after_corrected_notes(group, old, new):
    view = group.edit(1, old, new)
    group.confirm(view, dict.fromkeys(range(len(view.draft.items)), False))
    before = lists.lines_of(body(group))

    assert group.confirm(group.preview(1, f"We met.\n\n{NOTES}")).is_posted

    assert (lists.lines_of(body(group)), group.changes(1)) == (before, None)


@pytest.mark.parametrize("is_ticked", [False, True])
def test_line_that_contradicts_a_ruling_is_asked_about(group, is_ticked):
    group.group.decide("We admit Delta as a member", kind=DecisionKind.RULING)
    line = "D-3 We admit Delta as a member was rejected, 0 in favour, 2 against"

    view = group.edit(1, ROOM, f"{ROOM}\n\nDecision: {line}")
    assert view.draft.has_proposals
    assert "Changes the wording" not in shown(view)

    group.confirm(view, {0: is_ticked})
    assert group.misquotes(1) == [f"Decision: {line}"]


def test_line_of_another_decision_is_not_taken_for_a_wording(group):
    view = group.edit(1, GREEN, FRENCH)

    assert group.confirm(view, {1: False}).is_posted
    assert refs(group) == ["D-1", "D-2", "D-3", "A-1"]


def test_unticked_change_to_an_earlier_action_is_marked_until_it_is_saved(group):
    group.after(2)
    group.save(2, group.template(2).replace("1 June", "5 June"))

    group.confirm(group.correct(2, "5 June", "9 June"), {0: False})
    assert "Book a room (recorded as A-1, without this change) |" in body(group, 2)

    group.confirm(group.correct(2, "9 June", "8 June"))
    assert "without this change" not in body(group, 2)


@pytest.mark.parametrize(
    ("sent", "other"),
    [
        (ROOM, ROOM.replace("book a room", "book a bus")),
        ("Anna Tamm said that the fee is fair.", "Anna Tamm said goodbye at noon."),
    ],
)
def test_edit_is_not_applied_to_another_sentence(group, sent, other):
    group.save(2, f"We met.\n\n{sent}")
    if view := group.edit(2, "Anna Tamm", "Piet Sousa"):
        group.confirm(view)
    view = group.preview(2, f"We met.\n\n{other}")
    for index, item in enumerate(view.draft.items):
        view = group.answer(view, index, None) if item.choices else view

    result = group.confirm(view)

    assert (result.is_posted, result.replaced_edits) == (True, 1)
    assert body(group, 2).endswith(other)


def test_preview_says_that_minutes_with_additions_cannot_be_approved(group):
    group.group.note("Piet left early.")

    view = group.preview(2, "The minutes of M-1 were approved.")

    assert "circulate them again" in shown(view)


def test_move_names_what_replacing_other_minutes_changes(group):
    group.save(2, FRENCH)

    text = moves.confirmation(*group.move(2, 1)).text

    assert "D-1, D-2 and A-1" in text


corrections = pytest.mark.parametrize(
    "change",
    [
        {"text": "Rent a hall"},
        {"owners": ["T0PLAYGROUND.UCOLLEAGUE"]},
        {"status": "cancelled"},
    ],
)


@corrections
def test_action_corrected_in_the_list_is_marked_in_the_notes(group, change):
    group.confirm(group.edit_item(group.lists(1), 2, **change))
    corrected = group.actions()
    assert "what the notes say" not in shown(group.lists(1))

    assert group.confirm(group.preview(1, f"We met.\n\n{NOTES}")).is_posted

    printed = group.printed(1)
    assert f"{ROOM} (A-1, since corrected)\n" in printed
    assert "| A-1 |" in printed
    assert (group.actions(), group.changes(1)) == (corrected, None)


@pytest.mark.parametrize(
    "edit",
    [
        ("five contacts | All | 1", "ten contacts | All | 9"),
        ("| All |", "| PT |"),
        None,
    ],
)
def test_change_to_an_action_for_all_outlasts_corrected_notes(group, edit):
    notes = table("1 | Send five contacts | All | 1 July 2027 | Open")
    group.save(2, notes)
    if edit:
        group.confirm(group.answer(group.edit(2, *edit), 0, 2))
    else:
        group.confirm(group.edit_item(group.lists(2), text="Send ten contacts"))
    corrected = group.actions()

    assert group.confirm(group.preview(2, f"We met.\n\n{notes}")).is_posted

    assert group.actions() == corrected


def test_approval_of_minutes_is_not_ticked_as_a_decision(group):
    notes = (
        "Apologies: Piet\n\nDecision: The minutes of the last meeting were approved."
    )

    draft = group.preview(2, notes).draft

    assert [each.selected for each in (*draft.items, *draft.approvals)] == [False] * 2


def test_notes_from_slack_join_the_list_but_leave_an_edit_unanswered(group):
    group.edit(1, "1 June", "9 June")
    group.group.note(SLIDES)

    result = group.confirm(group.preview(1, ""))

    assert (result.is_posted, refs(group)[2:]) == (False, ["A-1", "A-2"])
    assert group.confirm(group.changes(1)).is_posted


def test_later_supersession_leaves_the_list_alone(group):
    group.after(2)

    group.group.decide("No van", kind=DecisionKind.RULING, supersedes=2)

    assert VAN in document.text_of(approve(group))


def test_vote_that_has_closed_is_not_approved_as_open(group):
    group.after(2)
    group.group.decide("We rent a bus")
    group.save(2, "We met.")
    for member in ("member", "other"):
        group.do(decisions.vote, member, number=3, choice=VoteChoice.FOR)
    group.do(decisions.close, number=3)

    assert "adopted; 2 in favour" in document.text_of(group.record(2))
    with pytest.raises(InvalidTransitionError, match="circulate them again"):
        approve(group, 2)


def test_withdrawn_vote_is_minuted_as_withdrawn(group):
    group.after(2)
    group.group.decide("We rent a bus")
    group.save(2, "We met.")

    group.do(decisions.withdraw, number=3)

    assert "withdrawn" in document.text_of(group.record(2))


def test_rewritten_minutes_need_no_lists_and_withdraw_nothing(group):
    text = f"# Our call\n\nA van it is.\n\n{FRENCH}"
    group.edit_whole(1, body(group), text)

    group.confirm(group.changes(1))

    assert body(group) == text
    assert [meeting for meeting, _ in group.decisions()] == [1, 1, 1]
    group.restore(1, 1)
    assert refs(group) == ["D-1", "D-2", "A-1"]


def test_corrected_notes_keep_the_own_list_of_rewritten_minutes(group):
    own = "\n\n## Actions\n\nNothing for the summer."
    text = "# Our call\n\n" + body(group).partition("## Notes\n\n")[2] + own
    group.edit_whole(1, body(group), text)

    group.save(1, NOTES.replace("green", "blue"))

    assert body(group) == text.replace("green", "blue")


@pytest.mark.parametrize("is_in_notes", [False, True])
def test_edited_attendance_is_recorded_after_a_preview(group, is_in_notes):
    first = group.record(1).present.clusters
    other = "Lisbon Health Cluster"
    change = ("Anna Tamm\n", "Anna Tamm, Piet Sousa\n")
    if not is_in_notes:
        change = ("## Present\n\n", f"## Present\n\n- {other}\n")

    view = group.edit(1, *change)
    assert f"Added to the attendance:* {other}" in shown(view)
    group.confirm(view)
    assert group.confirm(group.preview(1, f"We met.\n\n{NOTES}")).is_posted

    assert {*group.record(1).present.clusters} == {*first, other}
    assert body(group).count(f"- {other}\n") == 1
    assert group.restore(1, 1) is None
    assert group.record(1).present.clusters == first


@pytest.mark.parametrize("source", ["notes", "Slack", "transcript"])
def test_text_does_not_undo_a_later_correction_of_the_attendance(group, source):
    number = 1
    if source == "Slack":
        number = 2
        group.after(2)
        group.group.note("Present: Anna Tamm")
        group.save(2, "")
    elif source == "transcript":
        group.save(1, TRANSCRIPT)
    sheet = group.do(attendance.editable_sheet, text=str(number))
    assert sheet.stored.attendance.present

    group.do(attendance.record, number=number, digest=sheet.stored.digest, values={})

    assert group.changes(number) is None


@pytest.mark.parametrize("answer", ["saved", "unticked", "none"])
def test_replaced_line_is_never_spliced_with_the_notes_change(group, answer):
    other = "Action: Piet Sousa to call the mayor by 1 June 2027"
    view = group.edit(1, ROOM, other)
    if answer != "none":
        group.confirm(view, {1: answer == "saved"})
    resent = ROOM.replace("1 June", "9 June")

    (lost,) = group.preview(1, NOTES.replace(ROOM, resent)).draft.correction.lost

    assert (lost.before, lost.after) == (ROOM, other)


@pytest.mark.parametrize("listed", ["{0}\n{1}", "{1}\n{0}"])
def test_edited_attendance_list_has_each_cluster_once_after_new_notes(group, listed):
    names = "- Tallinn Health Cluster", "- Lisbon Health Cluster"
    group.confirm(group.correct(1, f"{names[0]}\n", f"{listed.format(*names)}\n"))

    result = group.confirm(group.preview(1, f"We met.\n\n{NOTES}"))

    assert [body(group).count(name) for name in names] == [1, 1]
    assert (result.is_posted, result.replaced_edits) == (True, 0)


@pytest.mark.parametrize("is_edited", [False, True])
def test_change_unticked_in_corrected_notes_is_marked_and_settled(group, is_edited):
    if is_edited:
        group.edit(1, GREEN, f"{GREEN}\n{FRENCH}")
    view = group.preview(1, NOTES.replace("1 June", "9 June"))
    index = [item.link for item in view.draft.items].index("A-1")

    group.confirm(view, {index: False})

    assert "9 June 2027 (recorded as A-1, without this change)" in body(group)
    assert group.changes(1) is None


@pytest.mark.parametrize("is_mark", [False, True])
def test_edit_of_a_deleted_line_does_not_pass_to_the_changed_one_above(group, is_mark):
    school = "Decision: We will hold the summer school in Riga."
    website = "Decision: The website stays in English."
    group.save(2, f"{school}\n{website}\n{SLIDES}")
    if is_mark:
        group.withdraw_decision(2, 4)
    else:
        group.confirm(group.correct(2, "English.", "English. And in Dutch."))
    school = school.replace("Riga", "Vilnius")
    view = group.preview(2, f"{school}\n{SLIDES}")

    result = group.confirm(view, dict.fromkeys(range(len(view.draft.items)), True))

    assert body(group, 2).endswith(f"{school}  \n{SLIDES}")
    assert (result.is_posted, group.changes(2)) == (True, None)


def test_edited_attendance_outlasts_a_move_and_corrected_notes(group):
    apply_edit(group, "Anna Tamm\n", "Piet Sousa\n")
    group.after(2)
    group.move(1, 2)

    assert group.confirm(group.preview(2, f"We met.\n\n{NOTES}")).is_posted
    assert group.record(2).present.clusters == ("Lisbon Health Cluster",)


@pytest.mark.parametrize("way", ["notes", "section", "resent"])
def test_last_apology_can_be_removed(group, way):
    apology = "Apologies: Piet Sousa\n"
    group.save(1, apology + NOTES)
    assert group.record(1).present.apologies

    if way == "resent":
        group.save(1, NOTES)
    elif way == "notes":
        group.confirm(group.correct(1, "Apologies: Piet Sousa", "Apologies: none"))
    else:
        group.confirm(group.correct(1, "Apologies: Lisbon Health Cluster.", ""))

    assert not group.record(1).present.apologies
    assert "Apologies: Lisbon" not in body(group)


def test_unanswered_action_is_not_taken_for_a_similar_one_in_the_notes(group):
    group.edit(1, ROOM, f"{ROOM}\n\n{SLIDES}")
    mayor = SLIDES.replace("send the slides", "call the mayor")

    group.save(1, f"{NOTES}\n\n{mayor}")

    assert re.findall("Action: .*2027", body(group)) == [ROOM, SLIDES, mayor]


def test_move_is_not_offered_for_minutes_with_notes_from_slack(group):
    assert moves.move_buttons(1, group.record(1))

    group.group.note("Piet left early.")

    assert not moves.move_buttons(1, group.record(1))
