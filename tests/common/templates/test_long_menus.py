"""Searching the menus of countries, languages and currencies."""

import pytest

from templates.common import forms, prefill
from templates.common.long_menus import LONG_MENUS

pytestmark = pytest.mark.extended


def codes(name, text):
    return [option.value for option in LONG_MENUS[name].search(text)]


@pytest.mark.parametrize(
    ("name", "text", "first"),
    [
        ("country", "est", "EE"),
        ("country", "EE", "EE"),
        ("country", " turkiye", "TR"),
        ("country", "Deutschland", "DE"),
        ("language", "pol", "pl"),
        ("funding_currency", "eur", "EUR"),
    ],
)
def test_best_match_comes_first(name, text, first):
    assert codes(name, text)[0] == first


def test_europe_is_offered_before_any_typing():
    assert {"AT", "MT", "UA"} <= set(codes("country", ""))


@pytest.mark.parametrize("name", LONG_MENUS)
def test_every_option_can_be_found_by_its_label(name):
    for code, label in LONG_MENUS[name].labels.items():
        assert code in codes(name, label)
    assert len(codes(name, "a")) <= 100


def test_unknown_text_finds_nothing():
    assert codes("country", "Narnia <&>") == []


@pytest.mark.parametrize("value", ["LV", None])
def test_value_hidden_under_more_options_is_restored(value):
    block = forms.country("EE").to_dict()

    prefill.set_initial(block, value)

    assert prefill.initial_value(block) == value
