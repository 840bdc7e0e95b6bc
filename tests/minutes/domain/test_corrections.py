"""Merging corrected notes with corrections that were made by hand."""

from dataclasses import replace
from datetime import date, datetime
from itertools import permutations

import pytest

from bot.compat.adapters import notes_matching
from bot.compat.adapters.notes_patches import (
    keep_edits,
    reported_closed,
    restore_action,
)
from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.meetings import Attendance, Decision, DecisionStatus, MinutesStatus
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.minutes import MinutesVersion, corrections
from bot.domain.minutes.drafts import OWNER_NOTE, NotesItem
from bot.domain.minutes.imports import (
    ActionState,
    ChangedAction,
    ImportedItem,
    ItemValues,
    NotesImport,
    NotesItemKind,
    merge_attendance,
)

from support.meetings.factories_meetings import make_meeting

ACTION = NotesItemKind.ACTION
SLIDES = NotesItem(kind=ACTION, text="Send the slides", owners=("anna",))
FEE = NotesItem(kind=NotesItemKind.DECISION, text="Raise the fee to EUR 450")


def meeting(**changes):
    starts = datetime.fromisoformat("2027-01-12T14:00")
    return make_meeting(
        starts, number=1, minutes_status=MinutesStatus.CIRCULATED, **changes
    )


def earlier(*items):
    """Return an import that saved these items as records 1, 2 and so on."""
    saved = (
        ImportedItem(kind=item.kind, read=item.values, numbers=(number,))
        for number, item in enumerate(items, start=1)
    )
    return [NotesImport(items=tuple(saved))]


def adopted(number, text, **changes):
    values = {"kind": "consensus", "status": DecisionStatus.ADOPTED} | changes
    return Decision(number=number, text=text, **values)


def match_all(items, actions, imports=()):
    return notes_matching.match_actions(
        items, actions, imports, meeting=meeting(), cluster_of={}
    )


def match(item, imports, **stored):
    action = ActionItem(number=1, meeting=1, **stored)
    (matched,) = match_all([item], [action], imports)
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
    reworded = adopted(1, "Dues remain €50")
    (matched,) = corrections.match_decisions(
        [item], meeting(decisions=(reworded,)), earlier(item)
    )
    assert (matched.numbers, matched.text) == ((1,), "Dues remain €50")
    assert corrections.changes_to_apply(matched, matched.current) == ItemValues()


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


ROOM_ENTRY = "\n- **A-1** Book the room (Piet, 5 May)"
SLIDES_ENTRY = "\n- **A-2** Send the slides (Anna, 9 May)"


@pytest.mark.parametrize(
    ("edit", "correction", "is_kept"),
    [
        (("well", "badly"), ("Jo", "Anna"), True),
        (("5 May", "5 June"), ("Book", "Find"), True),
        ((ROOM_ENTRY, ""), ("slides", "photos"), True),
        ((ROOM_ENTRY, ""), (SLIDES_ENTRY, ""), True),
        ((ROOM_ENTRY, ""), ("Book", "Find"), False),
        (("5 May", "5 June"), ("A-1** Book the room", "A-3** Call the mayor"), False),
    ],
)
def test_edits_merge_by_words_but_stay_with_their_row(edit, correction, is_kept):
    body = f"## Notes\n{ROOM_ENTRY}{SLIDES_ENTRY}\n- Jo reported. It went well."
    composed = body.replace(*correction)
    versions = [
        MinutesVersion(revision=1, body=body, sha256="", reason="From notes"),
        MinutesVersion(revision=2, body=body.replace(*edit), sha256=""),
    ]

    expected = (composed.replace(*edit), 0) if is_kept else (composed, 1)
    assert keep_edits(composed, versions) == expected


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
    unknown = replace(SLIDES, owners=(), written="P.", candidates={"piet": "Piet"})
    stored = {"title": SLIDES.text, "owner": "piet"}

    assert match(SLIDES, earlier(unknown), **stored).is_conflict
    resolved = match(unknown, earlier(unknown), **stored)
    assert (resolved.owners, resolved.written, resolved.candidates) == (
        ("piet",),
        "",
        {},
    )
    assert match(unknown, [], **stored).written == "P."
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

    (item,) = notes_matching.match_actions(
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
    decision = adopted(1, "Old", kind=kind, version=version)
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
    assert corrections.changes_to_apply(SLIDES, shown) == SLIDES.values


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


def test_imports_in_force_are_newest_first():
    first, last = NotesImport(composed="First"), NotesImport(composed="Last")
    records = (first, None, NotesImport(is_undone=True), last)
    versions = [
        MinutesVersion(revision=revision, body="", sha256="", notes_import=record)
        for revision, record in enumerate(records, start=1)
    ]

    assert corrections.imports_in_force(versions) == [last, first]


@pytest.mark.parametrize(
    ("is_reopened", "is_uncertain", "selected"),
    [(False, False, True), (True, False, False), (False, True, False)],
)
def test_reopened_or_uncertain_action_is_not_ticked_as_done(
    is_reopened, is_uncertain, selected
):
    item = replace(SLIDES, numbers=(1,), is_done=True, is_uncertain=is_uncertain)
    done = replace(item, kind=NotesItemKind.DONE)
    action = ActionItem(number=1, title=SLIDES.text)
    imports = earlier(done if is_reopened else SLIDES)

    offered = notes_matching.review([SLIDES, item], [action], imports)

    read = ImportedItem(kind=done.kind, read=done.values)
    assert [*offered] == [
        SLIDES,
        replace(done, read=read, selected=selected, is_conflict=is_reopened),
    ]


def test_action_counts_as_closed_until_later_notes_reopen_it():
    kinds = (NotesItemKind.DONE, NotesItemKind.CANCEL, ACTION)
    (closing,) = earlier(*(replace(SLIDES, kind=kind) for kind in kinds))
    state = ActionState.of(ActionItem(number=1, title=SLIDES.text))
    done = replace(state, status=ActionStatus.DONE)
    reopening = NotesImport(
        actions=(ChangedAction(number=1, before=done, after=state),)
    )

    assert reported_closed([reopening, closing]) == {2}
    assert reported_closed([closing, reopening]) == {1, 2}


def test_closed_action_of_another_meeting_matches_only_if_these_notes_closed_it():
    action = ActionItem(number=1, title=SLIDES.text, status=ActionStatus.DONE)
    closing = earlier(replace(SLIDES, kind=NotesItemKind.DONE))

    assert match_all([SLIDES], [action], closing)[0].numbers == (1,)
    assert match_all([SLIDES], [action])[0].numbers == ()


def test_notes_of_a_new_meeting_do_not_take_over_an_action():
    action = ActionItem(number=1, title=SLIDES.text, owner="piet", meeting=1)

    (item,) = notes_matching.match_actions(
        [SLIDES], [action], [], meeting=None, cluster_of={}
    )

    assert item.numbers == ()


@pytest.mark.parametrize(
    ("heading", "noted", "rival", "is_uncertain"),
    [
        ("", {}, {}, True),
        ("", {"numbers": (1,)}, {}, False),
        ("", {"is_done": False}, {}, False),
        ("", {}, {"status": ActionStatus.DONE}, False),
        ("", {"agenda_item": "Budget"}, {"owner": "piet"}, False),
        ("", {"owners": ()}, {"owner": "piet"}, True),
        (" (Fair)", {"agenda_item": "Fair"}, {}, False),
        (" (Fair)", {"agenda_item": "Budget"}, {"owner": "piet"}, True),
        (" (Fair)", {}, {"owner": "piet"}, False),
    ],
)
def test_completion_is_uncertain_if_another_action_may_be_meant(
    heading, noted, rival, is_uncertain
):
    action = ActionItem(number=1, title=SLIDES.text + heading, owner="anna")
    actions = [action, replace(action, number=2, **rival)]
    done = replace(SLIDES, is_done=True)

    (item,) = match_all([replace(done, **noted)], actions)

    assert (item.numbers, item.is_uncertain) == ((1,), is_uncertain)


PIETS = replace(SLIDES, owners=("piet",))


@pytest.mark.parametrize(
    ("old", "new", "numbers"),
    [
        ([SLIDES, PIETS], [PIETS, SLIDES], [(2,), (1,)]),
        ([SLIDES, SLIDES], [SLIDES, SLIDES], [(1,), (2,)]),
        ([SLIDES], [PIETS, SLIDES], [(), (1,)]),
        ([SLIDES], [PIETS], [(1,)]),
        ([SLIDES], [replace(SLIDES, is_done=True), SLIDES], [(), (1,)]),
        ([SLIDES], [replace(SLIDES, numbers=(2,))], [(2,)]),
        ([], [replace(SLIDES, numbers=(3,))], [()]),
        (
            [replace(SLIDES, text="Book room 12")],
            [replace(SLIDES, text="Book room 14")],
            [()],
        ),
    ],
)
def test_each_item_finds_the_action_that_it_was_saved_as(old, new, numbers):
    renamed = [ActionItem(number=n, title="Upload a deck", meeting=1) for n in (1, 2)]

    matched = match_all(new, renamed, earlier(*old))

    assert [item.numbers for item in matched] == numbers


def test_notes_are_compared_with_the_latest_ones():
    imports = earlier(PIETS) + earlier(SLIDES)

    item = match(SLIDES, imports, title=SLIDES.text, owner="piet")

    assert (item.owners, item.is_conflict) == (("anna",), False)


def test_conflict_in_one_field_unticks_the_whole_item():
    imports = earlier(replace(SLIDES, due=FIRST))
    stored = {"title": SLIDES.text, "owner": "zora", "due_on": FIRST}

    item = match(replace(PIETS, due=SECOND), imports, **stored)

    assert (item.changed_fields, item.selected) == (("owners", "due"), False)


def test_other_figure_corrects_a_decision_unless_that_is_still_stated():
    held = meeting(decisions=(adopted(1, FEE.text),))
    corrected = replace(FEE, text="Raise the fee to EUR 475")
    repeated = replace(FEE, text=f"{FEE.text}.")

    (alone,) = corrections.match_decisions([corrected], held, earlier(FEE))
    both = corrections.match_decisions([corrected, repeated], held, earlier(FEE))

    assert (alone.numbers, alone.text, alone.selected) == ((1,), corrected.text, True)
    assert [item.numbers for item in both] == [(), (1,)]


@pytest.mark.parametrize(
    ("noted", "stored", "ticks"),
    [
        ({}, {}, [False]),
        ({"is_cancelled": True}, {}, [True]),
        ({"selected": True}, {}, []),
        ({"is_conflict": True}, {}, []),
        ({}, {"is_from_notes": False}, []),
        ({}, {"status": DecisionStatus.REJECTED}, []),
    ],
)
def test_withdrawal_is_offered_for_what_the_notes_no_longer_decide(
    noted, stored, ticks
):
    item = replace(FEE, numbers=(1,), selected=False)
    decision = replace(adopted(1, FEE.text, is_from_notes=True), **stored)

    offers = notes_matching.propose_withdrawals(
        [replace(item, **noted)], [RecordedDecision(sig_id=1, decision=decision)]
    )

    assert [*offers] == [
        replace(item, kind=NotesItemKind.WITHDRAW, selected=tick) for tick in ticks
    ]


def test_mere_suggestion_does_not_confirm_a_reworded_decision():
    decision = adopted(1, "Higher fee", is_from_notes=True)
    suggestion = replace(FEE, text=f"{FEE.text} perhaps", selected=False)
    held = meeting(decisions=(decision,))

    items = corrections.match_decisions([suggestion], held, earlier(FEE))

    stored = [RecordedDecision(sig_id=1, decision=decision)]
    assert [i.numbers for i in notes_matching.propose_withdrawals(items, stored)] == [
        (1,)
    ]


@pytest.mark.parametrize("gap", ["  \n", "\n", "\n\n"])
@pytest.mark.parametrize(("edited", "deleted"), list(permutations(range(3), 2)))
def test_edit_outlasts_the_deletion_of_another_line(gap, edited, deleted):
    def text(changes):
        lines = dict(enumerate(["We print it.", "Riga hosts it in May.", "We pay."]))
        kept = filter(None, (lines | changes).values())
        return "## Notes\n\n" + gap.join(f"Decision: {line}" for line in kept)

    edit = {edited: "Graz hosts it in June."}
    versions = [
        MinutesVersion(revision=1, body=text({}), sha256="", reason="From notes"),
        MinutesVersion(revision=2, body=text(edit), sha256=""),
    ]

    assert keep_edits(text({deleted: ""}), versions) == (text(edit | {deleted: ""}), 0)


def test_edit_never_passes_to_a_similar_line():
    survey = "Decision: The survey runs in May."
    poll = "Decision: Members are polled by telephone in autumn."
    body = f"Decision: We print it.  \nDecision: The fee is 250 euros.  \n{survey}"
    composed = f"{survey}  \nDecision: Riga hosts the workshop in May."
    versions = [
        MinutesVersion(revision=1, body=body, sha256="", reason="From notes"),
        MinutesVersion(revision=2, body=body.replace(survey, poll), sha256=""),
    ]

    assert keep_edits(composed, versions) == (composed.replace(survey, poll), 0)
