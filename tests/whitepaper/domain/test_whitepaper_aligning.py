"""Diffing long lists and merging concurrent edits."""

from hypothesis import given
from hypothesis import strategies as st

from bot.domain.whitepaper.diff import changed_ranges, equal_ranges

short_lists = st.lists(st.integers(0, 3), max_size=30)
# Long enough to be split at unique items.
long_list_pairs = st.integers(330, 360).flatmap(
    lambda size: st.tuples(
        st.permutations(range(size)), st.lists(st.integers(0, size), max_size=400)
    )
)


def apply_changes(old, new):
    """Apply the changes to the old list."""
    result, at = [], 0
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
