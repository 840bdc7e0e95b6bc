"""Finding a wording in notes, and replacing it."""

import pytest

from bot.domain.minutes.passages import Words, in_place_of, is_same_wording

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
    ("wording", "notes", "found"),
    [
        ("We buy two vans. Carried.", "We buy two vans. Seconded. Carried.", 1),
        ("We buy two vans. Carried.", "We buy two vans. Lost. We buy two vans.", 0),
        ("Budget: approved", "### Budget", 0),
    ],
)
def test_start_stands_for_a_wording_only_if_it_is_telling(wording, notes, found):
    assert len(Words(notes).locate(Words(wording))) == found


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
