import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.references import RecordKind, label, parse


@given(st.sampled_from(RecordKind), st.integers(1, 999_999_999))
def test_label_round_trips_through_parse(kind, number):
    assert parse(label(kind, number), kind) == number


@pytest.mark.parametrize("text", ["P-7", "p-7", "P7", "p 7", "P-007", "7", " P-7 "])
def test_parse_accepts_spelling_variants(text):
    assert parse(text, RecordKind.PRACTICE) == 7


@pytest.mark.parametrize(
    "text", ["", "P", "A-7", "P-0", "P-", "seven", "P-7 P-8", "P-١", "-7", "1e3"]
)
def test_invalid_reference_error_gives_example(text):
    with pytest.raises(InvalidInputError, match="Use its number, such as P-7"):
        parse(text, RecordKind.PRACTICE)
