"""Notes that word a decision differently from its record are marked, never mixed."""

import pytest

from bot.domain.meetings.decisions import DecisionKind
from templates.minutes import document

from support.meetings.monthly_minutes import after_first_minutes

pytestmark = pytest.mark.extended

DRIVER = "We hire a driver for the tour"
PILOT = "We hire a pilot for the tour"
NOTES = f"Present: Anna Tamm\n\nDecision: {DRIVER}\nDecision: We buy a van\n"
MOTION = (
    "Apologies: Piet\n\n"
    "Anna moved that the group rents a bus. Seconded by Clara. Carried."
)
MARKED = f"{PILOT} (recorded as D-1, whose wording differs)"


@pytest.fixture
def group(database):
    return after_first_minutes(database, NOTES)


@pytest.fixture
def misquoted(group):
    """The group, after an edit to the notes whose change to D-1 was unticked."""
    group.confirm(group.correct(1, DRIVER, PILOT), {0: False})
    return group


def body(group):
    return group.record(1).newest.body


def printed(group):
    return group.printed(1)


def test_readers_see_the_mark_and_the_recorded_wording(misquoted):
    record = misquoted.record(1)
    page = document.page(record, language="en")

    for text in (page, document.canvas_text(record)):
        assert (text.count(MARKED), text.count(DRIVER)) == (1, 1)
    assert misquoted.misquotes(1) == [f"Decision: {PILOT}"]
    assert "recorded as" not in document.text_of(record)


def test_mark_goes_when_either_wording_is_corrected(misquoted):
    assert misquoted.edit(1, PILOT, DRIVER) is None
    assert misquoted.misquotes(1) == []

    misquoted.restore(1, 2)
    misquoted.reword(PILOT)
    assert misquoted.misquotes(1) == []


@pytest.mark.parametrize("is_resent", [False, True])
def test_mark_outlasts_corrected_notes_and_a_move(misquoted, is_resent):
    if is_resent:
        misquoted.save(1, f"{NOTES}\nPiet left early.")
    misquoted.after(2)

    misquoted.move(1, 2, earlier="move")

    assert misquoted.misquotes(2) == [f"Decision: {PILOT}"]


def test_mark_outlasts_a_withdrawal(misquoted):
    revision = misquoted.record(1).revision
    misquoted.withdraw(1)

    misquoted.restore(1, revision)

    assert misquoted.misquotes(1) == [f"Decision: {PILOT}"]


def test_mark_is_not_copied_into_a_decision(misquoted):
    draft = misquoted.preview(2, printed(misquoted).replace("M-1", "M-2")).draft

    assert PILOT in [item.cells.text for item in draft.items]


@pytest.mark.parametrize("text", [DRIVER, "We hire a driver for the May tour"])
def test_rewording_is_never_merged_with_an_edit(misquoted, text):
    misquoted.reword(text)

    assert MARKED.replace("recorded as ", "") in printed(misquoted)


def test_notes_follow_a_rewording_that_the_list_already_has(group):
    group.edit_whole(1, "** We hire a driver", "** We hire a pilot")

    group.reword(PILOT)

    assert "driver" not in body(group)


def test_edit_does_not_reword_a_ruling(group):
    group.after(2)
    group.group.decide("We rent two buses", kind=DecisionKind.RULING)
    group.save(2, "Decision: We print two posters\nDecision: We rent two buses")

    group.confirm(group.correct(2, "two", "three"))

    assert group.misquotes(2) == ["Decision: We rent three buses"]


def test_decision_shortened_in_the_preview_stays_in_the_list(group):
    view = group.preview(1, NOTES)

    group.confirm(group.edit_item(view, text="We hire a driver", kind="decision"))

    assert "- **D-1** We hire a driver\n" in printed(group)
    assert group.misquotes(1) == [f"Decision: {DRIVER}"]


@pytest.mark.parametrize(
    ("notes", "mentions"),
    [
        ("Piet doubts that we print posters.", 1),
        ("Proposal: We print posters.\nDecision: We print posters.", 2),
    ],
)
def test_doubtful_mention_is_marked_instead_of_replaced(group, notes, mentions):
    group.after(2)
    group.group.decide("We print posters", kind=DecisionKind.RULING)
    group.save(2, notes)

    group.reword("We print flyers", number=3)

    assert len(group.misquotes(2)) == mentions


def test_motion_is_marked_although_its_record_omits_the_seconder(group):
    group.save(2, MOTION)
    assert (len(group.decisions()), group.misquotes(2)) == (3, [])

    group.reword("The group rents a bike", number=3)

    assert group.misquotes(2) == ["Anna moved that the group rents a bus."]


def test_withdrawn_motion_is_marked_and_stays_withdrawn(group):
    group.save(2, MOTION)
    group.withdraw_decision(2, 3)

    assert group.confirm(group.preview(2, f"We met.\n\n{MOTION}")).is_posted

    assert "(D-3 withdrawn)" in group.record(2).newest.body
    assert group.decisions()[2][0] is None


def test_dissent_is_replaced_and_removed(group):
    group.reword(DRIVER, dissent="Too dear")
    group.reword(DRIVER, dissent="Too slow")
    assert f"{DRIVER} (adopted) Dissent: Too slow\n" in body(group)

    group.reword(DRIVER)

    assert "Dissent" not in body(group)


def test_motion_with_a_label_is_marked_when_its_decision_is_reworded(database):
    motion = "Motion: That the group spend 900 euros on printing."
    group = after_first_minutes(
        database, f"{motion} Moved by Anna, seconded by Piet. Carried."
    )

    group.reword(group.decisions()[0][1].replace("900", "950"))

    assert group.misquotes(1) == [motion]
    assert group.edit(1, "Piet.", "Piet Sousa.") is None
