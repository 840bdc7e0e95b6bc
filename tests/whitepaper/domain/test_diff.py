"""Diffing long lists and merging concurrent edits."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.comparing.diff import (
    DiffKind,
    changed_ranges,
    diff_texts,
    equal_ranges,
)
from bot.domain.common.comparing.merging import merge, merge_order, merge_texts

pytestmark = pytest.mark.extended

short_lists = st.lists(st.integers(0, 3), max_size=30)
# Long enough to be split at unique items.
long_list_pairs = st.integers(330, 360).flatmap(
    lambda size: st.tuples(
        st.permutations(range(size)), st.lists(st.integers(0, size), max_size=400)
    )
)

lines = st.lists(st.sampled_from(["a", "b", "c", "", "d e"]), max_size=8)
texts = lines.map("\n".join)


def apply_changes(old, new):
    """Apply the changes to the old list."""
    result = []
    at = 0
    for span in changed_ranges(old, new):
        result += [*old[at : span.start], *new[span.new_start : span.new_end]]
        at = span.end
    return [*result, *old[at:]]


def assert_valid_diff(old, new):
    for same in equal_ranges(old, new):
        assert old[same.start : same.end] == new[same.new_start : same.new_end]
    assert apply_changes(old, new) == new


@given(short_lists, short_lists)
def test_changes_transform_old_list_into_new(old, new):
    assert_valid_diff(old, new)


@given(long_list_pairs)
def test_changes_transform_long_lists(lists):
    assert_valid_diff(*lists)


def test_changes_in_long_list_are_located_exactly():
    old = [*range(3000)]
    new = [*range(1000), "more", *range(1000, 2000), *range(2500, 3000)]

    changes = [*changed_ranges(old, new)]

    assert changes == [(1000, 1000, 1000, 1001), (2000, 2500, 2001, 2001)]


def test_thousands_of_changes_are_all_found():
    old = [item for number in range(20_000) for item in (number, "same", "old", "")]
    new = ["new" if item == "old" else item for item in old]

    assert sum(1 for _ in changed_ranges(old, new)) == 20_000


def test_long_repetitive_lists_finish_quickly():
    old = ["first", *["a", "b"] * 100_000]

    assert apply_changes(old, [*["b", "a"] * 90_000, "last"])[-1] == "last"


def test_edits_to_different_paragraphs_merge():
    base = "One.\n\nTwo.\n\nThree."

    merged = merge(base, "One, edited.\n\nTwo.\n\nThree.", "One.\n\nTwo.\n\nThree!")

    assert merged == "One, edited.\n\nTwo.\n\nThree!"


def test_edits_to_same_line_conflict():
    assert merge("One.", "One, mine.", "One, yours.") is None


def test_edits_to_adjacent_lines_merge():
    assert merge("1\n2\n3", "one\n2\n3", "1\ntwo\n3") == "one\ntwo\n3"


def test_move_that_conflicts_is_held_as_a_whole():
    base = "Cheap measures come first. Meters come later."
    ours = base.replace("Cheap measures come first", "Begin with what is free")

    merged = merge_texts(base, ours, "Meters come later. Cheap measures come first.")

    assert not merged.is_clean
    assert all(text.count("Meters come later.") == 1 for text in merged)


def test_merging_never_runs_two_lines_together():
    assert merge("One.\n\nOne.", "Two.\nOne.", "One.\nThree.") is None


def test_edits_to_different_words_of_a_paragraph_merge():
    base = "Nurses was alone. They calls now."

    merged = merge(base, base.replace("was", "were"), base.replace("calls", "call"))

    assert merged == "Nurses were alone. They call now."


def test_edits_to_neighbouring_words_conflict():
    assert merge("A small ward.", "One small ward.", "A large ward.") is None


def test_conflict_keeps_the_other_changes_on_both_sides():
    merged = merge_texts(
        "Red or old or cold", "Blue or new or cold", "Tan or old or hot"
    )

    assert merged == ("Blue or new or hot", "Tan or new or hot")


def test_order_keeps_the_moves_of_both_sides():
    assert merge_order("abcde", "bacde", "abced") == [*"baced"]


def test_stripped_last_line_break_does_not_join_paragraphs():
    assert merge("One.\n", "One!", "One.\n\nTwo.\n") == "One!\n\nTwo."


def test_additions_at_same_position_conflict():
    assert merge("", "Mine.", "Yours.") is None


def test_identical_addition_is_applied_once():
    base = "One.\n\nTwo.\n\nThree."
    extended = "One.\n\nTwo.\n\nThree.\n\nFour."

    assert merge(base, extended, extended.replace("One", "1")) == extended.replace(
        "One", "1"
    )


def test_deletion_conflicts_with_edit():
    assert merge("a\n\nb\n\nc", "a\n\nc", "a\n\nB\n\nc") is None


def test_unicode_line_separators_do_not_split_lines():
    assert merge("a\x0cb\u2028c\nd", "a\x0cb\u2028c\ne", "a\x0cb\u2028c\nd") == (
        "a\x0cb\u2028c\ne"
    )


@given(texts, texts)
def test_unchanged_side_yields_other_side(base, other):
    assert merge(base, other, base) == other
    assert merge(base, base, other) == other
    assert merge(base, other, other) == other


@given(texts, texts, texts)
def test_merge_is_symmetric(base, ours, theirs):
    assert merge(base, ours, theirs) == merge(base, theirs, ours)


@given(texts, texts, texts)
def test_merge_keeps_all_added_words(base, ours, theirs):
    merged = merge(base, ours, theirs)

    if merged is not None:
        added = {*ours.split(), *theirs.split()} - {*base.split()}
        assert added <= {*merged.split()}


def test_diff_marks_only_changed_words():
    pieces = diff_texts("97 % of them in 2019.", "98 % of them in 2020.")

    assert [(piece.change.value, piece.text) for piece in pieces] == [
        ("removed", "97 "),
        ("added", "98 "),
        ("same", "% of them in "),
        ("removed", "2019."),
        ("added", "2020."),
    ]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        pytest.param("a b " * 3000, "b a a " * 2000, id="two words"),
        pytest.param("a. b! " * 1500, "b! a. a. " * 900, id="short sentences"),
        pytest.param("\n" * 6000, "\n.\n" * 2000, id="line breaks"),
        pytest.param("\u0301" * 3000, "\u0301 " * 3000, id="accents alone"),
    ],
)
def test_diff_of_repetitive_texts_completes(before, after):
    pieces = diff_texts(before, after)

    removed = (piece.text for piece in pieces if piece.change is not DiffKind.ADDED)
    assert "".join(removed) == before


def test_repetitive_passages_between_unique_words_are_not_compared_by_word():
    before = "".join(f"x {'a ' * 200}mark{at} " for at in range(14))
    after = "".join(f"{'a b ' * 240}mark{at} " for at in range(14))

    assert diff_texts(before, after) == (
        (DiffKind.REMOVED, before),
        (DiffKind.ADDED, after),
    )
