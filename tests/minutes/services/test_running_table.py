"""Minutes that are copied from last month's, with a running table of actions."""

from datetime import date
from itertools import permutations

import pytest

from bot.services.actions import commands as actions
from bot.services.minutes.notes import drafts

from support.databases import stored
from support.meetings.monthly_minutes import MonthlyGroup, owner_of, shown, table

pytestmark = pytest.mark.extended

ROOM = "1 | Book a room | Anna Tamm | 1 June 2027 | Open"
SLIDES = "2 | Send the slides | Piet Sousa | 1 July 2027 | Open"
LOGOS = "3 | Send the logos | All | 1 June 2027 | Open"
AUGUST = date(2027, 8, 1)


@pytest.fixture
def group(database):
    return MonthlyGroup(database)


def done(row, status="Completed"):
    return row.replace("Open", status)


def told(group):
    return [m.recipient for m in stored.messages(group.database, "action_changed")]


def test_finished_action_stays_done(group):
    group.save(1, table(ROOM))
    group.do(actions.complete, "member", number=1)

    assert "done since 13 January 2027" in group.save(2, table(ROOM))
    assert group.statuses() == ["done"]


@pytest.mark.parametrize("due", ["1 June 2027", "in two weeks"])
def test_owners_date_stands_until_the_cell_changes(group, due):
    row = ROOM.replace("1 June 2027", due)
    group.save(1, table(row))
    group.do(actions.set_due_date, "member", number=1, due_on=AUGUST)

    assert "Keeps the saved due date" in group.save(2, table(row))
    assert (group.actions()[0].due_on, told(group)) == (AUGUST, [])

    group.save(3, table(ROOM.replace("June", "May")))

    assert (group.actions()[0].due_on, told(group)) == (date(2027, 5, 1), ["UMEMBER"])


@pytest.mark.parametrize("number", ["1", ""])
def test_another_name_reassigns_and_both_are_told_once(group, number):
    row = number + ROOM[1:]
    group.save(1, table(row))

    group.save(2, table(row.replace("Anna Tamm | 1", "Piet Sousa | 9")))

    assert [owner_of(action) for action in group.actions()] == ["Piet Sousa"]
    assert sorted(told(group)) == ["UMEMBER", "UOTHER"]


@pytest.mark.parametrize("notes", [table(done(f"A-{SLIDES}")), "A-2 done"])
def test_secretariats_number_is_not_taken_for_ours(group, notes):
    group.save(1, table(f"A-{SLIDES}", f"A-{ROOM}"))

    group.save(2, notes)

    assert [a.title for a in group.actions() if a.is_open] == ["Book a room"]


@pytest.mark.parametrize("withdrawn", [2, 3])
def test_completion_outlasts_one_of_two_minutes(group, withdrawn):
    for number, row in enumerate([ROOM, done(ROOM), done(ROOM)], start=1):
        group.save(number, table(row))

    assert group.withdraw(withdrawn).actions == ()
    assert [a.done_on for a in group.actions()] == [date(2027, 5 - withdrawn, 12)]


@pytest.mark.parametrize("order", list(permutations([1, 2, 3])))
def test_order_of_saving_prose_does_not_matter(group, order):
    line = "ACTION: Anna Tamm to book a room by 1 {} 2027\n{}"
    notes = {
        1: line.format("June", ""),
        2: "## Matters arising\n" + line.format("August", "Carried forward"),
        3: "## Matters arising\nACTION: Anna Tamm to book a room\nCompleted",
    }
    for number in order:
        group.save(number, notes[number])

    (action,) = group.actions()
    assert (action.meeting, action.due_on, action.done_on) == (
        1,
        AUGUST,
        date(2027, 3, 12),
    )
    assert "due 1 June 2027" in group.record(1).newest.body


def test_renumbered_rows_are_matched_by_wording(group):
    group.save(1, table(ROOM, SLIDES))

    group.save(2, table(done("1" + SLIDES[1:]), "2" + ROOM[1:]))

    assert group.statuses() == ["open", "done"]


def test_monthly_task_in_a_new_row_is_new(group):
    again = "2" + ROOM[1:].replace("June", "July")
    group.save(1, table(ROOM))

    for number in (2, 3):
        group.save(number, table(done(ROOM), again))

        assert group.statuses() == ["done", "open"]


@pytest.mark.parametrize(
    "notes",
    [
        table(ROOM.replace("Book a room", "Find a venue")),
        table("7" + ROOM[1:].replace("Anna Tamm", "Piet Sousa")),
        table("7" + ROOM[1:].replace("June", "July")),
        "ACTION: Anna Tamm to book a room for the summer school",
    ],
)
@pytest.mark.parametrize(("answer", "count"), [(1, 1), (None, 2)])
def test_disagreement_is_asked_about_once(group, notes, answer, count):
    group.save(1, table(ROOM))
    view = group.preview(2, notes)
    assert "Same as A-1" in shown(view)

    group.confirm(group.answer(view, 0, answer))

    assert "Same as" not in group.save(3, notes)
    assert len(group.actions()) == count


def test_unanswered_item_is_left_out_and_reported(group):
    group.save(1, table(ROOM))

    view = group.preview(1, table(ROOM.replace("Book a room", "Find a venue")))

    assert len(group.confirm(view).open_items) == 1
    assert [(a.title, a.status) for a in group.actions()] == [("Book a room", "open")]


def test_wrong_link_can_be_changed(group):
    group.save(1, table(ROOM, SLIDES))

    group.confirm(group.edit_item(group.preview(2, "A-1 done"), link="A-2"))

    assert group.statuses() == ["open", "done"]


@pytest.mark.parametrize("month", [1, 2])
def test_edit_in_the_preview_outlasts_copies_of_its_cell(group, month):
    if month > 1:
        group.save(1, table(ROOM))
    group.confirm(group.edit_item(group.preview(month, table(ROOM)), due=str(AUGUST)))

    for number in (month, 3):
        group.save(number, table(ROOM))

        assert group.actions()[0].due_on == AUGUST


def test_unknown_status_is_quoted_and_can_be_set(group):
    group.save(1, table(ROOM))
    view = group.preview(2, table(done(ROOM, "Sorted")))
    assert "Status in the notes: “Sorted”" in shown(view)

    group.confirm(group.edit_item(view, status="done"))

    assert group.statuses() == ["done"]


@pytest.mark.parametrize(
    ("ticks", "status"), [(None, "cancelled"), ({1: False}, "open")]
)
def test_row_that_a_correction_drops_is_cancelled_unless_unticked(group, ticks, status):
    group.save(1, table(ROOM, SLIDES))

    group.save(1, table(ROOM), ticks)

    assert group.statuses() == ["open", status]


def test_row_that_was_left_out_stays_out_when_copied(group):
    group.save(1, table(ROOM), {0: False})

    group.save(2, table(ROOM))

    assert not group.actions()


def test_preview_is_renewed_if_other_minutes_were_saved_meanwhile(group):
    view = group.preview(2, table(done(ROOM)))
    group.save(1, table(ROOM))

    assert "Mark A-1 as done" in shown(
        group.do(drafts.recheck, token=view.draft.token, ticks={})
    )


@pytest.mark.parametrize(
    ("notes", "statuses"),
    [
        (table(done(LOGOS)), "done done"),
        (table(done(LOGOS, "Done: Piet")), "done open"),
        (table(done(LOGOS, "Done: Anna; open: Piet")), "open done"),
        (table(done(LOGOS, "Piet done, Anna not yet")), "done open"),
        (table(done(LOGOS, "PT done, EE cancelled")), "done cancelled"),
        (table(done(LOGOS, "Cancelled for EE; done for PT")), "done cancelled"),
        (table(done(LOGOS, "EE dropped")), "open cancelled"),
        (table(done(LOGOS, "PT done and EE cancelled")), "open open"),
        (table(done(LOGOS, "Done (1 of 2)")), "open open"),
        (table(done(LOGOS.replace("All", "Anna Tamm"))), "open done"),
        (table(LOGOS.replace("All", "Anna Tamm")), "cancelled cancelled open"),
        ("ACTION: Anna Tamm to send the logos", "open open"),
        ("A-2 done", "open done"),
        ("A-1 to A-2 done", "done done"),
        ("A-1 and A-2 are cancelled", "cancelled cancelled"),
        ("A-1 to A-2 done: Anna", "open done"),
        ("A-2 Send the logos - done", "open done"),
        ("A-1 Send the logos (2 owners) - done", "done done"),
        ("A-1 to A-2 Send the logos - done", "done done"),
    ],
)
def test_exactly_the_clusters_meant_are_closed(group, notes, statuses):
    group.save(1, table(LOGOS))

    group.save(2, notes)

    assert group.statuses() == statuses.split()


@pytest.mark.parametrize(
    ("status", "rest"), [("Ongoing", "open"), ("Dropped", "cancelled")]
)
def test_cluster_that_has_finished_stays_done(group, status, rest):
    for number, cell in enumerate(["Open", "Done: Piet", status], start=1):
        group.save(number, table(done(LOGOS, cell)))

    assert group.statuses() == ["done", rest]


def test_reviewed_task_that_is_also_given_to_another_is_asked_about(group):
    group.save(1, table(ROOM))

    notes = f"{table(ROOM)}\n## Venue\n\nACTION: Piet Sousa to book a room"

    assert "Same as A-1" in shown(group.preview(2, notes))


@pytest.mark.slow
@pytest.mark.parametrize("offset", [0, 100])
def test_fullest_preview_fits_into_a_message(group, offset):
    task = "Compare" + " R&D <plans> and" * 30
    rows = [
        f"{task} lot{n % 8} | Anna Tamm | {n} June 2027 | Open" for n in range(1, 17)
    ]
    group.save(1, table(*(f"{n} | {row}" for n, row in enumerate(rows))))
    notes = table(*(f"{n} | {row}, {task}" for n, row in enumerate(rows, offset)))
    notes = notes.replace("Anna Tamm", "Piet Sousa, Jo Doe").replace("June", "July")

    assert len(shown(group.preview(2, notes))) < 13_000


def test_done_for_all_also_closes_a_copy_that_was_reopened(group):
    group.save(1, table(done(LOGOS, "Done: Piet")))
    group.do(actions.reopen, number=1)

    group.save(2, table(done(LOGOS)))

    assert group.statuses() == ["done", "done"]


def test_country_code_is_not_taken_for_initials(group):
    text = table(done(LOGOS, "Done: PT"))

    draft = group.do(drafts.parse, text=text, names={"UMEMBER": "Pia Tamm"}, held=1)

    assert draft.items[0].closed_for == ("pt",)


def test_dropping_some_copies_leaves_a_finished_one_done(group):
    group.save(1, table(LOGOS))
    group.do(actions.complete, number=1)

    group.save(2, table(done(LOGOS, "Dropped").replace("All", "Estonia, Portugal")))

    assert group.statuses() == ["done", "cancelled"]


def test_row_with_an_owner_is_one_action(group):
    group.save(1, table(ROOM.replace("Book a room", "Invite Prof. Lind to open it")))

    assert [a.title for a in group.actions()] == ["Invite Prof. Lind to open it"]


def test_next_meeting_is_the_one_after_the_minutes(group):
    group.save(2, table(ROOM.replace("1 June 2027", "next meeting")))
    assert group.actions()[0].due_on == date(2027, 3, 12)

    group.move(2, 1)

    assert group.actions()[0].due_on == date(2027, 2, 12)


def test_one_of_two_owners_does_not_close_their_action(group):
    row = ROOM.replace("Anna Tamm", "Estonia, Portugal")
    group.save(1, table(row))

    assert "Please check the status" in group.save(2, table(done(row, "Done: PT")))
    assert group.statuses() == ["open"]


@pytest.mark.parametrize("rest", ["EE postponed to 30/08/2027", "EE is excused"])
def test_status_that_says_more_than_who_has_finished_is_pointed_out(group, rest):
    group.save(1, table(LOGOS))

    preview = group.save(2, table(done(LOGOS, f"Done: PT; {rest}")))

    assert "Please check the status" in preview


@pytest.mark.parametrize(
    ("cell", "status"),
    [("Done", "open"), ("Done 10 February", "open"), ("Done on 10 March 2027", "done")],
)
def test_reopened_action_is_closed_by_a_later_completion_date(group, cell, status):
    group.save(1, table(ROOM))
    group.save(2, table(done(ROOM)))
    group.do(actions.reopen, number=1)

    group.save(3, table(done(ROOM, cell)))

    assert group.statuses() == [status]


@pytest.mark.parametrize("cell", ["Done 50%", "done 2 of 5"])
def test_share_of_the_work_closes_nothing(group, cell):
    group.save(1, table(ROOM))

    assert "Please check the status" in group.save(2, table(done(ROOM, cell)))
    assert group.statuses() == ["open"]


def test_completion_saved_before_its_action_is_reported_once(group):
    group.save(2, table(done(ROOM)))
    group.save(1, table(ROOM))

    group.save(3, table(SLIDES))

    assert "Book a room" not in group.record(3).newest.body


def test_correction_does_not_make_a_later_copy_override_the_owner(group):
    group.save(1, table(ROOM))
    group.do(actions.set_due_date, "member", number=1, due_on=AUGUST)
    group.save(2, table(ROOM))

    preview = group.save(1, table(ROOM.replace("June", "July")))

    assert "correct those minutes too" not in preview
    assert group.actions()[0].due_on == AUGUST


def test_preview_names_the_copies_with_another_date(group):
    group.save(1, table(LOGOS))
    group.do(actions.set_due_date, number=2, due_on=AUGUST)

    assert "Another due date applies to A-2" in group.save(2, table(LOGOS))


def test_corrected_minutes_keep_a_cluster_that_dropped_out_later(group):
    group.save(1, table(LOGOS))
    group.do(actions.cancel, number=1, reason="Not applicable")

    group.save(1, table(LOGOS, ROOM))

    assert "(all 2 clusters, due 1 June 2027)" in group.record(1).newest.body


def test_copy_of_withdrawn_minutes_overrides_nobody(group):
    notes = table(ROOM.replace("June", "July"), done(SLIDES))
    group.save(1, table(ROOM, SLIDES))
    group.save(2, notes)
    group.do(actions.set_due_date, "member", number=1, due_on=AUGUST)
    group.do(actions.reopen, number=2)
    group.save(3, notes)

    assert group.withdraw(2).actions == ()


def test_correction_that_closes_one_copy_and_reopens_another_says_both(group):
    group.save(1, table(LOGOS))
    group.save(2, table(done(LOGOS, "Done: PT")))

    preview = group.save(2, table(done(LOGOS, "Done: EE")))

    assert "Reopens A-1 and closes A-2" in preview
    assert "Reopen A-1 to A-2" not in preview


@pytest.mark.parametrize("row", [done(ROOM), ROOM.replace("June", "July")])
def test_correction_names_the_later_minutes_that_prevail(group, row):
    for number in (1, 2, 3):
        group.save(number, table(ROOM))

    preview = group.save(2, table(row))

    assert "The later minutes of M-3" in preview
    assert "reopened" not in preview
