"""Finding a wording in notes, and following it through an edit."""

import pytest

from bot.domain.minutes.passages import Edit, Words, in_place_of, is_same_wording

NOTES = "Piet spoke.\n\nDecision: Buy two vans. Anna left.  \nDecision: Buy a bus."
WORDING = Words("Buy two vans")


def text_of(words, passage):
    return words.markdown[slice(*words.offsets(passage))] if passage else ""


@pytest.mark.parametrize(
    ("notes", "found"),
    [
        ("Decision:Buy **two** vans.", ["Buy **two** vans."]),
        ("| Buy two vans | Yes |", ["Buy two vans"]),
        ("- Buy two vans (all in favour)", ["Buy two vans"]),
        ("Agreed to buy two  \nvans.", ["buy two  \nvans."]),
        ("Buy two vans a year.", []),
        ("Buy two vans  \na year.", []),
    ],
)
def test_wording_is_found_unless_its_sentence_runs_on(notes, found):
    words = Words(notes)

    assert [text_of(words, each) for each in words.find(WORDING)] == found


@pytest.mark.parametrize(
    ("old", "new", "passage"),
    [
        ("two", "three", "Buy three vans."),
        ("Buy two", "Do not buy two", "Do not buy two vans."),
        ("vans.", "vans (or one).", "Buy two vans (or one)."),
        ("vans.", "vans. It rained.", "Buy two vans."),
        ("Buy two", "Walk. Or two", "Walk. Or two vans."),
        ("Buy two", "It rained. Buy two", "Buy two vans."),
        ("Buy two vans", "Walk", "Walk."),
        ("spoke.\n\n", "spoke.\n\nDecision: Buy two hats.  \n", "Buy two vans."),
        ("Buy two vans. ", "", ""),
        ("Decision: Buy two vans. Anna left.  \n", "", ""),
    ],
)
def test_passage_is_followed_through_an_edit(old, new, passage):
    before = Words(NOTES)
    after = Words(NOTES.replace(old, new))

    followed = Edit(before, after).follow(next(before.find(WORDING)))

    assert text_of(after, followed) == passage


@pytest.mark.parametrize("other", ["Pay €15", "Pay $1.5", "Pay €1.5 each"])
def test_figures_and_signs_are_part_of_a_wording(other):
    assert is_same_wording("pay **€1&#46;5**.", "Pay €1.5")
    assert not is_same_wording(other, "Pay €1.5")


@pytest.mark.parametrize(
    ("old", "new", "fitted"),
    [
        ("buy vans.", "Buy buses", "buy buses."),
        ("buy vans.", "Anna pays!", "Anna pays!"),
        ("Buy vans.**", "Walk", "Walk.**"),
        ("**Buy vans", "Walk", "**Walk"),
        ("Buy **vans**", "Walk", "Walk"),
    ],
)
def test_replacement_fits_its_surroundings(old, new, fitted):
    assert in_place_of(old, new) == fitted


@pytest.mark.parametrize(
    ("lines", "passage"),
    [
        (
            ["autumn fair is in Bonn", "spring fair is in Faro"],
            "spring fair is in Faro",
        ),
        (
            ["autumn fair is in Kiel", "spring fair is in Faro"],
            "spring fair is in Faro",
        ),
        (["autumn fair is in Bonn", "Piet left"], ""),
    ],
)
def test_line_that_is_moved_and_edited_is_not_taken_for_its_neighbour(lines, passage):
    before = Words("spring fair is in Porto\nautumn fair is in Kiel")
    after = Words("\n".join(lines))

    followed = Edit(before, after).follow(before.on_lines(0, 0))

    assert text_of(after, followed) == passage
