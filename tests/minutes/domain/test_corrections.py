"""Merging corrected notes with corrections that were made by hand."""

from dataclasses import replace
from datetime import date, datetime

import pytest

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.meetings import Attendance, Decision, DecisionStatus, MinutesStatus
from bot.domain.minutes import MinutesVersion, corrections
from bot.domain.minutes.drafts import OWNER_NOTE, NotesItem
from bot.domain.minutes.edits import keep_edits
from bot.domain.minutes.imports import (
    ActionState,
    ImportedItem,
    ItemValues,
    NotesImport,
    NotesItemKind,
    merge_attendance,
    restore_action,
)

from support.factories_meetings import make_meeting

ACTION = NotesItemKind.ACTION
SLIDES = NotesItem(kind=ACTION, text="Send the slides", owners=("anna",))


def meeting(**changes):
    starts = datetime.fromisoformat("2027-01-12T14:00")
    return make_meeting(
        starts, number=1, minutes_status=MinutesStatus.CIRCULATED, **changes
    )


def earlier(item, kind=None):
    saved = ImportedItem(kind=kind or item.kind, read=item.values, numbers=(1,))
    return [NotesImport(items=(saved,))]


def match(item, imports, **stored):
    action = ActionItem(number=1, meeting=1, **stored)
    (matched,) = corrections.match_actions(
        [item], [action], imports, meeting=meeting(), cluster_of={}
    )
    return matched


def test_renamed_and_moved_action_is_neither_duplicated_nor_changed():
    stored = {"title": "Upload the deck", "owner": "piet", "due_on": date(2027, 3, 1)}
    item = match(SLIDES, earlier(SLIDES), **stored)
    assert (item.numbers, item.changed_fields) == ((1,), ())
    assert item.kept_fields == ("text", "owners")


def test_difference_is_unticked_if_earlier_notes_are_unknown():
    item = match(SLIDES, [], title="Send the slides", owner="piet")
    assert (item.changed_fields, item.selected) == (("owners",), False)


def test_reworded_decision_is_neither_duplicated_nor_changed():
    item = NotesItem(kind=NotesItemKind.DECISION, text="The fee stays")
    reworded = Decision(
        number=1,
        text="Dues remain €50",
        kind="consensus",
        status=DecisionStatus.ADOPTED,
    )
    (matched,) = corrections.match_decisions(
        [item], meeting(decisions=(reworded,)), earlier(item)
    )
    assert (matched.numbers, matched.text) == ((1,), "Dues remain €50")
    assert corrections.changes_to_apply(matched, matched.current) == ItemValues()


def test_reopened_action_is_not_ticked_as_done_again():
    item = NotesItem(kind=ACTION, text="A-1", numbers=(1,), is_done=True)
    action = ActionItem(number=1, title="Send the slides")
    imports = earlier(item, NotesItemKind.DONE)
    assert [i.selected for i in corrections.review([item], [action], [])] == [True]
    assert [i.selected for i in corrections.review([item], [action], imports)] == [
        False
    ]


def test_only_differences_between_attendance_lists_are_applied():
    corrected = Attendance(present=("ee", "lt"), apologies=("pt",))
    old = Attendance(present=("ee", "pt"))
    new = Attendance(present=("pt", "fi"))
    assert merge_attendance(corrected, old=old, new=new) == Attendance(
        present=("lt", "fi"), apologies=("pt",)
    )


@pytest.mark.parametrize(
    ("edited", "composed", "expected", "replaced"),
    [
        ("a\nB\nc", "a\nb\nC", "a\nB\nC", 0),
        ("a\nc", "A\nb\nc\nd", "A\nc\nd", 0),
        ("a\nB\nc", "a\nB\nc", "a\nB\nc", 0),
        ("a\nB\nc", "a\nx\nc", "a\nx\nc", 1),
        ("A\nb\nc\n\n## Later additions\n\nd", "a\nb\nc\nd", "A\nb\nc\nd", 0),
    ],
)
def test_edits_are_kept_unless_notes_change_the_same_line(
    edited, composed, expected, replaced
):
    versions = [
        MinutesVersion(revision=1, body="a\nb\nc", sha256="", reason="From notes"),
        MinutesVersion(revision=2, body=edited, sha256=""),
    ]
    assert keep_edits(composed, versions) == (expected, replaced)


FIRST, SECOND, THIRD = (date(2027, 2, day) for day in (1, 2, 3))


@pytest.mark.parametrize(
    ("old", "stored", "new", "offered", "is_conflict"),
    [
        (FIRST, FIRST, THIRD, THIRD, False),
        (FIRST, SECOND, THIRD, THIRD, True),
        (FIRST, SECOND, SECOND, SECOND, False),
        (FIRST, SECOND, None, SECOND, False),
        (None, SECOND, THIRD, THIRD, False),
    ],
)
def test_new_due_date_conflicts_only_with_one_set_by_hand(
    old, stored, new, offered, is_conflict
):
    imports = earlier(replace(SLIDES, due=old))

    item = match(
        replace(SLIDES, due=new),
        imports,
        title=SLIDES.text,
        owner="anna",
        due_on=stored,
    )

    assert (item.due, item.is_conflict, item.selected) == (
        offered,
        is_conflict,
        not is_conflict,
    )


def test_owner_who_was_chosen_by_hand_is_neither_asked_for_nor_replaced():
    unknown = replace(SLIDES, owners=(), written="P.")
    stored = {"title": SLIDES.text, "owner": "piet"}

    assert match(SLIDES, earlier(unknown), **stored).is_conflict
    assert match(unknown, earlier(unknown), **stored).written == ""
    assert match(unknown, earlier(unknown), title=SLIDES.text).written == "P."


@pytest.mark.parametrize(
    ("origin", "version", "owner", "is_conflict"),
    [(1, 1, "anna", False), (1, 2, "anna", True), (2, 2, "piet", False)],
)
def test_first_notes_change_an_unedited_action_and_only_the_date_of_an_older_one(
    origin, version, owner, is_conflict
):
    action = ActionItem(
        number=1, title=SLIDES.text, owner="piet", meeting=origin, version=version
    )
    noted = replace(SLIDES, numbers=(1,), due=FIRST)
    held = replace(meeting(), minutes_status=MinutesStatus.NONE)

    (item,) = corrections.match_actions(
        [noted], [action], [], meeting=held, cluster_of={}
    )

    assert (item.owners, item.due, item.is_conflict) == ((owner,), FIRST, is_conflict)


@pytest.mark.parametrize(
    ("kind", "version", "text", "is_conflict"),
    [
        ("consensus", 1, "New", False),
        ("consensus", 2, "New", True),
        ("vote", 1, "Old", False),
    ],
)
def test_notes_reword_only_a_consensus(kind, version, text, is_conflict):
    decision = Decision(
        number=1, text="Old", kind=kind, status=DecisionStatus.ADOPTED, version=version
    )
    held = replace(meeting(decisions=(decision,)), minutes_status=MinutesStatus.NONE)
    noted = NotesItem(kind=NotesItemKind.DECISION, text="New", numbers=(1,))

    (item,) = corrections.match_decisions([noted], held, [])

    assert (item.text, item.is_conflict) == (text, is_conflict)


def test_declined_item_stays_unticked_until_it_changes():
    declined = [NotesImport(items=(ImportedItem(kind=ACTION, read=SLIDES.values),))]

    assert not match(SLIDES, declined, title="Book a room").selected
    assert match(replace(SLIDES, due=FIRST), declined, title="Book a room").selected


def test_field_that_changed_since_the_preview_is_not_overwritten():
    shown = ItemValues(text="Old", owners=("piet",))
    item = replace(SLIDES, current=shown)

    changes = corrections.changes_to_apply(item, replace(shown, text="By hand"))

    assert changes == ItemValues(owners=("anna",))


def test_copies_of_an_action_have_their_full_text_and_commonest_date():
    action = ActionItem(number=1, title="Send…", detail=f"Send it\n\n{OWNER_NOTE} P.")
    copies = [replace(action, due_on=day) for day in (FIRST, SECOND, SECOND)]

    assert corrections.action_values(copies) == ItemValues(
        text="Send it", owners=(ALL_CLUSTERS,), due=SECOND
    )
    assert corrections.action_values(copies[:2]).owners == (ALL_CLUSTERS,)
    assert corrections.action_values([replace(action, title="Send")]) == ItemValues(
        text="Send"
    )


def test_undo_reopens_an_action_but_keeps_a_later_title():
    before = ActionItem(number=1, title="Old")
    after = replace(before, title="New", status=ActionStatus.DONE, done_on=FIRST)
    states = ActionState.of(before), ActionState.of(after)
    blocked = replace(before, status=ActionStatus.BLOCKED, reason="No room")

    assert restore_action(replace(after, title="Later"), *states) == replace(
        before, title="Later"
    )
    assert restore_action(blocked, *states) == blocked
