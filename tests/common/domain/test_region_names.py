"""A region can be entered by name wherever a NUTS code is accepted."""

from datetime import date

import pytest

from bot.domain.common.form_input import FormReader
from bot.domain.group.cluster_profiles import BLANK, read_profile
from bot.domain.group.clusters import Hub


def read_hubs(text):
    form = FormReader({"hubs": text})
    cluster = read_profile(form, BLANK, networks=(), today=date(2026, 12, 1))
    return cluster.hubs, form.problems


@pytest.mark.parametrize("line", ["Odense, South Denmark", "Thun, Bern", "Lecce"])
def test_hub_keeps_a_region_name_as_entered(line):
    assert read_hubs(line) == ((Hub(city=line),), {})


def test_hub_still_accepts_a_code():
    assert read_hubs("Odense, dk031") == ((Hub(city="Odense", nuts="DK031"),), {})


@pytest.mark.parametrize("code", ["DK099", "DK-0311"])
def test_mistyped_hub_code_is_reported(code):
    _, problems = read_hubs(f"Odense, {code}")
    assert code in problems["hubs"]
