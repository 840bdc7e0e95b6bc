"""What is written in a template comes back exactly; an empty place says nothing."""

import io
import re
from dataclasses import replace
from datetime import date

import docx
import pytest

from bot.documents import read_document
from bot.domain.minutes.approvals import Approval
from bot.services.actions import commands as actions
from bot.services.minutes import documents
from bot.services.minutes.notes import drafts
from templates.minutes import blank, printing

from support.databases import stored
from support.meetings.monthly_minutes import (
    after,
    after_first_minutes,
    owner_of,
    shown,
    table,
    write,
)
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended

ROWS = (
    "1 | Book a room & a bus [2] | Anna Tamm | 1 June 2027 | Open",
    "2 | Send the logos | All | 1 July 2027 | Open",
)
EMPTY_ROW = "|  |  |  |  |  |  |"
AUGUST = date(2027, 8, 1)


@pytest.fixture
def group(database):
    return after_first_minutes(
        database, "Present: Anna Tamm\n\nDecision: Buy a van\n\n" + table(*ROWS)
    )


def filled_in(text):
    text = write(text, "No reply", 2, "X")
    text = write(text, "A-2", 4, "Done: EE")
    text = text.replace(EMPTY_ROW, "| | Pay the bill | Piet | 3 May 2027 | |", 1)
    text = after(text, "Notes", "We decided to wait. Anna will call Jo by 3 May.")
    text = after(text, "Decision", "The fee is EUR 450, if Porto agrees.")
    return after(text, "Action", "Anna to order the signs by 5 May 2027")


def state(group):
    return [(a.title, a.owner, a.due_on, a.status) for a in group.actions()]


def test_untouched_template_says_nothing(group):
    group.do(actions.set_due_date, number=1, due_on=AUGUST)
    group.do(actions.complete, number=2)
    text = group.template(2)
    group.do(actions.set_due_date, number=1, due_on=date(2027, 9, 1))
    group.do(actions.assign, number=1, text="Piet Sousa", names=NAMES)
    group.after(2)

    draft = group.preview(None, text).draft

    assert (draft.meeting, draft.stated_on) == (2, date(2027, 2, 12))
    assert draft.items + draft.unread + draft.strangers == ()
    assert not any(each.selected for each in draft.approvals)
    assert not draft.attendance.present


def test_entries_are_saved_and_prose_is_not(group):
    group.save(2, filled_in(group.template(2)))

    assert group.decisions()[1:] == [(2, "The fee is EUR 450, if Porto agrees")]
    assert [(a.title, owner_of(a), str(a.due_on)) for a in group.actions()[3:]] == [
        ("Pay the bill", "Piet Sousa", "2027-05-03"),
        ("Order the signs", "Anna Tamm", "2027-05-05"),
    ]
    assert [a.owner for a in group.actions() if not a.is_open] == ["ee"]
    assert len(group.record(2).meeting.attendance.present) == 1


def test_printed_minutes_have_no_hints_and_nothing_twice(group):
    group.save(2, filled_in(group.template(2)))

    text = group.printed(2)

    for words in ("eur 450", "pay the bill", "send the logos"):
        assert text.lower().count(words) == 1
    assert not re.search(r"Fill in|Put an X|Prepared|No reply|Notes:|Approved\?", text)
    assert "by 5 May 2027 (A-5)" in text


@pytest.mark.parametrize("number", [2, 3])
def test_sending_or_reusing_it_again_changes_nothing(group, number):
    text = write(filled_in(group.template(2)), "A-1", 3, "1 May 2027")
    group.save(2, text)
    group.do(actions.set_due_date, number=1, due_on=AUGUST)
    group.do(actions.complete, number=5)
    before = state(group), group.decisions()

    group.save(number, text)

    assert (state(group), group.decisions()) == before


def test_earlier_date_can_be_written_back_and_corrected(group):
    group.do(actions.set_due_date, number=1, due_on=AUGUST)
    text = group.template(2)

    group.save(2, write(text, "A-1", 3, "1 June 2027"))
    assert group.actions()[0].due_on == date(2027, 6, 1)
    assert owner_of(group.actions()[0]) == "Anna Tamm"

    group.save(2, text)
    assert group.actions()[0].due_on == AUGUST


def test_edit_and_move_keep_the_other_entries(group):
    group.save(2, write(filled_in(group.template(2)), "A-1", 2, "Piet"))
    attendance = group.record(2).meeting.attendance

    group.confirm(group.correct(2, "| 1 June", "| 9 June"))
    group.after(3)
    group.move(2, 3)

    room = group.actions()[0]
    assert (owner_of(room), room.due_on) == ("Piet Sousa", date(2027, 6, 9))
    assert group.record(3).meeting.attendance == attendance


@pytest.mark.essential
def test_own_minutes_can_be_copied(group):
    before = state(group)
    text = group.record(1).newest.body.replace("July 2027)", "July 2027) - done")

    group.save(2, text + "\n\nDecision: Sell the bicycle")

    assert state(group) == [before[0], *((*row[:3], "done") for row in before[1:])]
    assert group.decisions() == [(1, "Buy a van"), (2, "Sell the bicycle")]


@pytest.mark.parametrize(
    ("row", "column", "value"),
    [
        ("No reply", 2, "joined late?"),
        ("No reply", 1, "was there"),
        ("Minutes of M-1", 1, "Yes, except item 3"),
        ("No reply", 0, "Lisbon Health Cluster X"),
        ("Minutes of M-1", 0, "Minutes of M-1 (12 January 2027) - yes"),
        ("A-1", 4, "Done by Friday"),
        ("No reply", 2, "✗"),
        ("Minutes of M-1", 1, "✗"),
        (EMPTY_ROW, 0, "Order badges | Piet"),
        ("A-1", 4, "done?"),
        ("A-1", 4, "nearly"),
        ("A-1", 3, "after the summer"),
        (EMPTY_ROW, 2, "Piet alone"),
    ],
)
def test_unreadable_entry_is_quoted_and_kept(group, row, column, value):
    before = state(group)

    preview = group.save(2, write(group.template(2), row, column, value))

    assert value.replace(" | ", ", ") in preview

    assert value in group.record(2).newest.body
    assert (state(group), group.record(1).approval) == (before, None)
    assert not group.record(2).meeting.attendance.present


@pytest.mark.parametrize(
    ("label", "words"),
    [
        ("Decision", "Minutes approved"),
        ("Action", "Anna will not send the slides"),
    ],
)
def test_doubtful_text_is_not_ticked(group, label, words):
    draft = group.preview(2, after(group.template(2), label, words)).draft

    assert not any(item.selected for item in draft.items)


def test_status_in_the_wrong_cell_is_asked_about(group):
    text = write(group.template(2), "A-1", 1, "Book a room & a bus [2] - DONE")

    assert "Is this finished?" in group.save(2, text)


def test_mistyped_label_is_quoted(group):
    text = after(group.template(2), "Notes", "\n\nDecison: the fee stays")

    assert group.preview(2, text).draft.unread == ("Decison: the fee stays",)


def test_cross_beside_a_tick_is_not_taken_for_yes(group):
    text = write(write(group.template(2), "Lisbon", 2, "✓"), "Tallinn", 2, "x")

    draft = group.preview(2, text).draft

    assert (draft.attendance.present, len(draft.unread)) == (("pt",), 1)


@pytest.mark.parametrize(
    "words",
    [
        "Anna: minutes to the auditor",
        "Anna will notarise the statutes by 3 May",
        "Anna and Piet to liaise with Porto",
        "Notarise the statutes (Anna, 3 May)",
        "Anna sends the slides",
        "Anna to print the map for the fair on 20 June by 1 May",
    ],
)
def test_plain_action_is_ticked(group, words):
    (item,) = group.preview(2, after(group.template(2), "Action", words)).draft.items

    assert item.selected
    assert item.owners


@pytest.mark.parametrize(
    "words",
    [
        "We will not renew the licence",
        "Agreed not to raise the fee",
        "No meeting in August",
    ],
)
def test_decision_against_something_is_ticked(group, words):
    text = after(group.template(2), "Decision", words)

    (item,) = group.preview(2, text).draft.items

    assert (item.text, item.selected) == (words, True)


@pytest.mark.parametrize("event", ["field day", "health week"])
def test_name_of_an_event_does_not_shift_its_date(group, event):
    text = f"Action: Piet to print the slides for the {event} on 21 June"

    assert group.preview(2, text).draft.items[0].due == date(2027, 6, 21)


def test_sentence_ends_after_a_short_reference(group):
    group.save(2, "We adopted R-3. The poster needs a new logo.")

    assert group.decisions()[1:] == [(2, "We adopted R-3")]


def test_word_file_is_read_without_its_styles(group):
    file = blank.word_file(group.do(documents.get_template, text="2"))
    word = docx.Document(io.BytesIO(file.content))
    word.tables[0].cell(1, 2).text = "x"
    word.tables[1].cell(1, 1).text = "Yes"
    word.tables[2].cell(1, 4).text = "Dropped"
    added = word.tables[2].add_row().cells
    added[1].text = "Pay the bill"
    added[2].text = "Piet"
    word.add_paragraph("Item 7: Fees")
    word.add_paragraph("Decision: R-9 is adopted.")
    word.paragraphs[-1].add_run(" R-8 is, too.").font.strike = True
    for paragraph in word.paragraphs:
        paragraph.style = "Normal"
    saved = io.BytesIO()
    word.save(saved)
    group.after(2)

    view = group.preview(None, read_document("copy.docx", saved.getvalue()).text)
    group.confirm(view)

    assert "Notes:" not in group.record(2).newest.body
    assert (len(view.draft.items), view.draft.unread) == (3, ())
    assert group.statuses() == ["cancelled", "open", "open", "open"]
    assert group.decisions()[1:] == [(2, "R-9 is adopted")]
    assert group.record(1).approval.meeting == 2
    assert len(group.record(2).meeting.attendance.present) == 1


@pytest.mark.slow
def test_copy_of_the_printed_minutes_changes_nothing(group):
    group.save(2, filled_in(group.template(2)))
    before = state(group), group.decisions()
    file = printing.all_files(group.record(2), group.do(documents.get_design))[-1]

    group.save(3, read_document(file.name, file.content).text)

    assert (state(group), group.decisions()) == before


@pytest.mark.essential
def test_sentence_becomes_an_action_without_retyping(group):
    token = group.preview(2, "It was cold. Piet to see to it by 3 May.").draft.token
    assert len(group.do(drafts.sentences, token=token)) == 2
    values = {"kind": "action", "sentence": "1"}

    view = group.do(drafts.edit_item, token=token, index=9, values=values, names=NAMES)
    group.confirm(view)

    added = group.actions()[-1]
    assert (added.title, owner_of(added)) == ("See to it", "Piet Sousa")
    assert added.due_on == date(2027, 5, 3)


def test_minutes_say_nothing_of_an_item_that_was_only_proposed(group):
    stored.update(group.database, "agenda_item", {"state": "proposed"})

    group.save(2, "We discussed the licence.")

    assert "proposed" not in group.record(2).newest.body


def test_fullest_preview_fits_into_a_message(group):
    words = "a long entry " * 40
    lines = "".join(f"\nAction: Zora to send {n} {words}" for n in range(20))
    view = group.preview(2, group.template(2) + lines)
    offers = tuple(
        Approval(ref=f"R-{n}", title=words, selected=True) for n in range(30)
    )
    draft = replace(view.draft, approvals=offers, unread=(words,) * 30)

    assert len(shown(replace(view, draft=draft))) < 13_000


def test_leftovers_of_two_months_ago_change_nothing(group):
    text = filled_in(group.template(2))
    group.save(2, text)
    group.save(3, write(group.template(3), "A-5", 2, "Piet"))
    before = state(group), group.decisions()

    assert "left over from M-2" in group.save(4, text)

    assert (state(group), group.decisions()) == before


def test_struck_through_marks_do_not_count(group):
    text = write(group.template(2), "Lisbon", 2, "~~X~~")

    draft = group.preview(2, write(text, "Minutes of M-1", 1, "~~Yes~~")).draft

    assert (draft.attendance.present, len(draft.open_rows)) == ((), 2)
    assert not draft.approvals[0].selected


@pytest.mark.slow
def test_struck_words_are_printed_without_markup(group):
    group.save(2, "We meet in ~~Porto~~ Ghent.")

    file = printing.pdf_file(group.record(2), group.do(documents.get_design))

    assert "in (struck out: Porto) Ghent" in read_document(file.name, file.content).text


def test_older_printed_minutes_repeat_nothing_when_copied(group):
    group.save(2, write(filled_in(group.template(2)), "No reply |  |", 3, "X"))
    copy = group.printed(2)
    group.save(3, write(group.template(3), "A-5", 3, "1 August 2027"))
    before = state(group), group.decisions()

    group.save(4, copy)

    assert (state(group), group.decisions()) == before
    printed = group.printed(4)
    assert printed.count("Present") == printed.count("Apologies") == 1


def test_status_with_more_than_done_is_left_to_the_chair(group):
    text = write(group.template(2), "A-1", 4, "Done first call, contract to sign")

    assert "Is this finished?" in group.save(2, text)
    assert group.actions()[0].is_open


def test_minutes_keep_a_label_above_text_and_call_nobody_present(group):
    text = write(group.template(2), "Lisbon", 2, "excused")

    group.save(2, after(text, "Decision", "\n\nLeave out marinas"))

    body = group.record(2).newest.body
    assert "**Decision:** Leave out marinas" in body
    assert "Lisbon Health Cluster: excused" in body


def test_no_is_a_decision_that_is_offered_and_kept(group):
    assert "Save this decision" in group.save(
        2, after(group.template(2), "Decision", "No")
    )
    assert "**Decision:** No" in group.record(2).newest.body


def printed(group, text):
    group.save(2, text)
    return group.printed(2)


def test_unread_mark_is_printed_as_written(group):
    text = write(write(group.template(2), "Lisbon", 2, "x"), "No reply |  |", 2, "✓")

    assert "Lisbon Health Cluster: marked “x”" in printed(group, text)


@pytest.mark.parametrize("to", ["Gdansk", "jo@example.org"])
def test_itinerary_is_printed_unlike_an_email_header(group, to):
    text = after(group.template(2), "Notes", f"Trip\n\nFrom: Hamburg\n\nTo: {to}")

    assert (f"To: {to}" in printed(group, text)) is (to == "Gdansk")


def test_same_words_under_two_items_are_saved_and_printed_once_each(group):
    text = write(group.template(2), "A-1", 4, "✓")
    for item, owner, day in (("7: Fair", "Anna", 1), ("8: Members", "Piet", 11)):
        text += f"\n## Item {item}\n\nDecision: Approved as proposed.\n\n"
        text += f"Action: {owner} to post the letter by {day} May\n"

    minutes = printed(group, text)

    assert group.decisions()[2] == (2, "Approved as proposed (Members)")
    assert minutes.count("as proposed") == minutes.count("to post the letter") == 2
    assert re.findall(r"\(([AD]-\d)\)", minutes) == ["D-2", "A-4", "D-3", "A-5"]
    assert minutes.count("Book a room") == 1


@pytest.mark.essential
def test_unreadable_due_date_is_printed_as_written(group):
    row = "| | Pay the rent | Anna | 1 May if the grant arrives | |"

    minutes = printed(group, group.template(2).replace(EMPTY_ROW, row, 1))

    assert "Due: 1 May if the grant arrives" in minutes


def test_brackets_around_an_entry_are_not_part_of_it(group):
    text = after(group.template(2), "Action", "[Anna to get a SIM card]")

    assert group.preview(2, text).draft.items[0].text == "Get a SIM card"


def test_row_for_one_of_two_people_is_not_ticked(group):
    row = "| | Count the birds | Anna or Piet | | |"

    (item,) = group.preview(2, group.template(2).replace(EMPTY_ROW, row, 1)).draft.items

    assert not item.selected


def test_wrong_weekday_does_not_move_a_date(group):
    text = "Action: Anna to send the map by Friday 12 May"

    assert group.preview(2, text).draft.items[0].due == date(2027, 5, 12)


def test_action_cancelled_after_the_download_is_printed_as_dropped(group):
    text = group.template(2)
    group.do(actions.cancel, number=1, reason="No trip")

    group.save(2, after(text, "Decision", "Buy a bike"))

    assert "| Tallinn Health Cluster | 1 June 2027 | Dropped |" in group.printed(2)
    assert "Not tracked" not in group.printed(2)


def test_owner_who_has_not_joined_is_named_without_a_question(database):
    group = after_first_minutes(database, "Action: Marta Ruiz to print the flyer")
    text = group.template(2)

    assert "| A-1 | Print the flyer | Marta Ruiz |" in text
    assert not group.preview(2, write(text, "No reply", 2, "X")).draft.items


@pytest.mark.parametrize(("status", "listed"), [("Done", []), ("", [(1,)])])
def test_blank_status_is_asked_about_only_if_none_is_filled_in(group, status, listed):
    group.do(actions.set_due_date, number=1, due_on=date(2027, 2, 1))
    text = write(group.template(2), "A-2", 4, status)

    assert [each.numbers for each in group.preview(2, text).draft.to_review] == listed
