"""Merging two edits of the same text."""

from hypothesis import given
from hypothesis import strategies as st

from bot.domain.whitepaper.diff import merge

lines = st.lists(st.sampled_from(["a", "b", "c", "", "d e"]), max_size=8)
texts = lines.map("\n".join)


def test_edits_to_different_paragraphs_merge():
    base = "One.\n\nTwo.\n\nThree."

    merged = merge(base, "One, edited.\n\nTwo.\n\nThree.", "One.\n\nTwo.\n\nThree!")

    assert merged == "One, edited.\n\nTwo.\n\nThree!"


def test_edits_to_same_line_conflict():
    assert merge("One.", "One, mine.", "One, yours.") is None


def test_edits_to_adjacent_lines_conflict():
    assert merge("1\n2\n3", "one\n2\n3", "1\ntwo\n3") is None


def test_additions_at_same_position_conflict():
    assert merge("", "Mine.", "Yours.") is None


def test_identical_addition_is_applied_once():
    base, extended = "One.\n\nTwo.\n\nThree.", "One.\n\nTwo.\n\nThree.\n\nFour."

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
def test_merge_keeps_all_added_lines(base, ours, theirs):
    merged = merge(base, ours, theirs)

    if merged is not None:
        merged_lines = set(merged.split("\n"))
        added = {*ours.split("\n"), *theirs.split("\n")} - {*base.split("\n")}
        assert added <= merged_lines
