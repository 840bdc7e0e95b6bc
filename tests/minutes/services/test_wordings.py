"""Minutes that word a decision in two ways wait until somebody has chosen."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.minutes.wordings import WordingError
from bot.services.minutes import commands as minutes
from bot.services.minutes import rewordings
from templates.common.text import markdown_inline
from templates.minutes import wordings

from support.meetings.monthly_minutes import after_first_minutes

DRIVER = "We hire a driver for the tour"
PILOT = "We hire a pilot for the tour"
NOTES = f"Present: Anna Tamm\n\nDecision: {DRIVER}\nDecision: We buy a van\n"
IN_LIST = "** We hire a driver", "** We hire a pilot"
IN_NOTES = ": We hire a driver", ": We hire a pilot"


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


def body(group, number=1):
    return group.record(number).newest.body


def keep_record(group, old, new):
    """Edit the notes, and untick the change to their decision."""
    group.confirm(group.edit(1, old, new), {0: False})


def first_key(group):
    return group.do(rewordings.check, number=1)[1][0].key


def settle(group, key, *, is_record_right=True):
    return group.do(
        rewordings.settle,
        number=1,
        mention_key=key,
        is_record_right=is_record_right,
        escape=markdown_inline,
    )


def circulate(group, **options):
    latest = group.record(1).newest
    shown = {"revision": latest.revision, "body": latest.body} | options
    return group.do(minutes.circulate, number=1, takes_in=latest.takes_in, **shown)


def approve(group):
    return group.do(minutes.approve, number=1, revision=group.record(1).revision)


@pytest.mark.parametrize("edit", [IN_LIST, IN_NOTES])
@pytest.mark.parametrize("right", [DRIVER, PILOT])
def test_answer_applies_to_the_record_the_list_and_the_notes(group, edit, right):
    if edit == IN_LIST:
        group.edit_whole(1, *edit)
    else:
        keep_record(group, *edit)
    for step in (circulate, approve):
        with pytest.raises(WordingError):
            step(group)

    assert settle(group, first_key(group), is_record_right=right == DRIVER)

    assert group.decisions()[0] == (1, right)
    assert body(group).count(right) == 2
    assert approve(group).approval


@pytest.mark.parametrize("text", [DRIVER, "We hire a driver for the May tour"])
def test_rewording_is_never_merged_with_an_edit(group, text):
    keep_record(group, "We hire", "We do not hire")

    group.reword(text)

    assert group.unsettled(1) == ["We do not hire a driver for the tour"]


def test_notes_follow_a_rewording_that_the_list_already_has(group):
    group.edit_whole(1, *IN_LIST)

    group.reword(PILOT)

    assert "driver" not in body(group)


def test_minutes_with_two_wordings_are_not_moved(group):
    keep_record(group, *IN_NOTES)

    with pytest.raises(WordingError):
        group.move(1, 2)


def test_minutes_cannot_reword_a_vote(group):
    keep_record(group, *IN_NOTES)
    record, (mention,) = group.do(rewordings.check, number=1)
    vote = replace(mention.decision, kind=DecisionKind.VOTE)

    asked = (
        wordings.question(record, [each], sig_id=1, kept=0).blocks[-1].to_dict()
        for each in (mention, mention._replace(decision=vote))
    )

    assert ["As in the minutes" in str(each) for each in asked] == [True, False]


def test_edit_to_a_ruling_is_not_posted_with_other_changes(group):
    group.after(2)
    group.group.decide("We rent two buses", kind=DecisionKind.RULING)
    group.save(2, "Decision: We print two posters\nDecision: We rent two buses")

    result = group.confirm(group.edit(2, "two", "three"))

    assert (result.is_posted, result.is_held_back) == (False, True)
    assert group.unsettled(2) == ["We rent three buses"]


def test_kept_notes_are_not_asked_about_until_a_wording_changes(group):
    keep_record(group, *IN_NOTES)

    circulate(group, kept=1)
    group.reword("We buy a bus", number=2)

    assert group.unsettled(1) == []
    group.reword("We hire nobody")
    assert group.unsettled(1) == [PILOT]


def test_list_cannot_keep_another_wording(group):
    group.edit_whole(1, *IN_LIST)

    with pytest.raises(WordingError):
        circulate(group, kept=1)


def test_keeping_counts_only_for_the_version_that_was_shown(group):
    keep_record(group, *IN_NOTES)
    keep_record(group, "pilot", "cook")

    with pytest.raises(WordingError):
        circulate(group, kept=1, revision=3)


def test_late_answer_changes_nothing(group):
    keep_record(group, *IN_NOTES)
    key = first_key(group)
    group.edit(1, "pilot", "guide")

    assert not settle(group, key)
    assert "guide" in body(group)


def test_approved_minutes_take_no_answer(group):
    keep_record(group, *IN_NOTES)
    key = first_key(group)
    circulate(group, kept=1)
    approve(group)

    with pytest.raises(InvalidTransitionError):
        settle(group, key)


def test_edit_is_still_asked_about_after_notes_are_sent_again(group):
    keep_record(group, *IN_NOTES)

    group.save(1, f"{NOTES}\nPiet left early.")

    assert group.unsettled(1) == [PILOT]


def test_wording_changed_in_the_preview_is_asked_about(group):
    view = group.preview(2, "Decision: We print two posters")

    result = group.confirm(
        group.edit_item(view, text="We print ten posters", kind="decision", due="")
    )

    assert result.is_held_back
    assert group.unsettled(2) == ["We print two posters"]


@pytest.mark.parametrize(
    ("notes", "mentions"),
    [
        ("Piet doubts that we print posters.", 1),
        ("Proposal: We print posters.\nDecision: We print posters.", 2),
    ],
)
def test_doubtful_mention_is_asked_about_instead_of_replaced(group, notes, mentions):
    group.after(2)
    group.group.decide("We print posters", kind=DecisionKind.RULING)
    group.save(2, notes)

    group.reword("We print flyers", number=3)

    assert len(group.unsettled(2)) == mentions


def test_dissent_is_replaced_and_removed(group):
    group.reword(DRIVER, dissent="Too dear")
    group.reword(DRIVER, dissent="Too slow")
    assert f"{DRIVER} (adopted) Dissent: Too slow\n" in body(group)

    group.reword(DRIVER)

    assert "Dissent" not in body(group)
