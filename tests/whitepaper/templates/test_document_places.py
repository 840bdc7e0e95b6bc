"""How the paper prints a practice's location."""

import pytest

from templates.whitepaper.documents import words

from support.factories import make_content


@pytest.mark.parametrize(
    ("region", "expected"),
    [
        ("Odense", "Odense, Denmark"),
        ("Odense, Denmark", "Odense, Denmark"),
        ("Odense (Denmark)", "Odense, Denmark"),
        ("Denmark", "Denmark"),
        ("Region of Southern Denmark", "Region of Southern Denmark, Denmark"),
    ],
)
def test_country_is_not_repeated_after_region(region, expected):
    content = make_content(country="DK", nuts=None, nuts_name=region)

    assert words.place(content) == expected
