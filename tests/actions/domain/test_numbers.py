"""Lists and ranges of action numbers."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.actions.numbers import format_numbers, leading_numbers, split_arguments
from bot.domain.common.errors import InvalidInputError


@pytest.mark.parametrize(
    ("text", "numbers", "rest"),
    [
        ("A-1 to A-3", (1, 2, 3), ""),
        ("A-1-A-3 sent", (1, 2, 3), "sent"),
        ("A-1 \u2013 A-3", (1, 2, 3), ""),
        ("A-1\u20133", (1, 2, 3), ""),
        ("a1 TO a003", (1, 2, 3), ""),
        ("A-1, A-3 and A-7: sent", (1, 3, 7), ": sent"),
        ("A-7, A-1 to A-2, and A-7", (7, 1, 2), ""),
        ("A-1 A-2 A-4", (1, 2, 4), ""),
        ("A-1 3 quotes received", (1,), "3 quotes received"),
        ("A-1 - 3 quotes", (1,), "- 3 quotes"),
        ("A-1, A4 posters printed", (1,), ", A4 posters printed"),
        ("A-1, A-2's twin", (1,), ", A-2's twin"),
        ("A-1 to 5 March", (1,), "to 5 March"),
        ("A-1 to A-2 to 2027-03-05", (1, 2), "to 2027-03-05"),
        ("3 quotes", (), "3 quotes"),
        ("", (), ""),
    ],
)
def test_leading_numbers(text, numbers, rest):
    assert leading_numbers(text) == (numbers, rest)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("A-5 to A-1", "A-1 to A-5"),
        ("A-1 to A-999999999", "up to 100"),
        ("A-1 to A-60, A-61 to A-101", "up to 100"),
        ("P-1", "don't recognise"),
        ("1.5", "don't recognise"),
        ("A-1 to 5", "which actions"),
        ("1 2 3", "which actions"),
        ("A-1, 2 and 3 sent", "which actions"),
        ("A-1 to A5", "which actions"),
        ("A-1, A5", "which actions"),
        ("A-1 to A-5 except A-3", "which actions"),
        ("A-1 A-2 covers this", "which actions"),
    ],
)
def test_unclear_arguments_are_refused(text, words):
    with pytest.raises(InvalidInputError, match=words):
        split_arguments(text)


@pytest.mark.parametrize(
    ("text", "rest"),
    [
        ("1 3 quotes", "3 quotes"),
        ("A-1 3", "3"),
        ("A-1 1,200 visitors", "1,200 visitors"),
        ("A-1 2027-03-05", "2027-03-05"),
        ("A-1 :tada:", ":tada:"),
        ("A-1, 3 quotes", "3 quotes"),
        ("A-1: A-2 covers this", "A-2 covers this"),
        ("A-1 see A-2", "see A-2"),
    ],
)
def test_comment_is_kept(text, rest):
    assert split_arguments(text) == ((1,), rest)


@given(st.sets(st.integers(1, 30)))
def test_formatted_numbers_are_read_back(numbers):
    assert leading_numbers(format_numbers(numbers)) == (tuple(sorted(numbers)), "")
