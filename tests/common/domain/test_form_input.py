"""Reading form fields."""

import pytest

from bot.domain.common.form_input import FormReader


@pytest.mark.parametrize(
    ("text", "expected"),
    [("0", 0), ("0000000082", 82), ("1000001", None), ("0" * 9 + "9" * 30, None)],
)
def test_count_limit_ignores_leading_zeros(text, expected):
    form = FormReader({"members": text})

    assert form.count("members") == expected
    assert bool(form.problems) is (expected is None)
