"""Validation, advice and sort order of the registers."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.common.form_input import FormReader
from bot.domain.group import cluster_profiles, networks, themes
from bot.domain.group.clusters import Cluster, Network, Theme

TODAY = date(2026, 11, 21)
CLUSTER = Cluster(key="cl-x", name="Health cluster", country="DK")
NETWORK = Network(slug="n", name="N", kind="network", relation="liaison")
THEMES = [
    Theme(slug=slug, label=slug, position=place)
    for place, slug in enumerate(("a", "b", "c"), 1)
]


@pytest.mark.parametrize(
    ("field", "value", "said"),
    [
        ("members_total", "about 80", "enter a whole number"),
        ("members_total", "99999999", "enter a whole number"),
        ("staff_fte", "-1", "enter a number up to 1000"),
        ("established", "1066", "enter a year"),
        ("established", "2031", "That year is in the future."),
        ("members_as_of", "2021-13", "Enter a date such as"),
        ("members_as_of", "2030", "That date is in the future."),
        ("strategy_period", "2027-2023", "enter years, for example"),
        ("strategy_url", "javascript:alert(1)", "https://"),
        ("strategy_url", "https://user@example.org", "https://"),
        ("hubs", "Patras, XX99", "Line 1: there is no NUTS code XX99."),
        ("hubs", "Patras\nVolos, EL99", "Line 2: there is no NUTS code EL99."),
        ("networks", ["nowhere"], "Please select from the list."),
        ("excellence_label", "platinum", "Please select an option from the list."),
        ("s3_priorities", "x" * 151, "Line 1 has 151 characters; the limit is 150."),
        (
            "s3_priorities",
            "\n".join("abcdefghijk"),
            "You've entered 11 lines; the limit is 10.",
        ),
        ("membership_criteria", "x" * 501, "That's 501 characters; the limit is 500."),
    ],
)
def test_a_profile_that_cannot_be_is_refused_beside_its_field(field, value, said):
    typed = FormReader({field: value})

    cluster_profiles.read_profile(typed, CLUSTER, networks={"scanbalt"}, today=TODAY)

    assert list(typed.problems) == [field]
    assert said in typed.problems[field]


def test_what_a_file_said_stays_though_no_list_offers_it():
    known = replace(CLUSTER, kind="think_tank", scope="planetary", networks=("old",))
    basics = FormReader({"name": "X", "country": "DK", "kind": "think_tank"})
    profile = FormReader({"networks": ["old"]})

    changed = cluster_profiles.read_basics(basics, known)
    changed = cluster_profiles.read_profile(profile, changed, networks=(), today=TODAY)

    assert basics.problems == profile.problems == {}
    assert (changed.kind, changed.networks) == ("think_tank", ("old",))


@pytest.mark.parametrize(
    ("count", "said"),
    [
        (4, "This group expects 5 to 10 clusters; there are 4."),
        (1, "This group expects 5 to 10 clusters; there is 1."),
        (5, None),
        (10, None),
        (11, "This group expects 5 to 10 clusters; there are 11."),
    ],
)
def test_another_number_of_clusters_is_a_remark(count, said):
    assert cluster_profiles.size_note(count, 5, 10) == said


def test_a_full_profile_gets_no_advice():
    full = replace(
        CLUSTER,
        website="https://example.org",
        staff_fte=0.5,
        members_total=15,
        members_companies=10,
        members_public=1,
        members_as_of="2024-11",
    )

    assert cluster_profiles.advice(full, TODAY) == ()


@pytest.mark.parametrize(
    ("days", "ended", "silent"),
    [
        (None, None, True),
        (90, None, True),
        (89, None, False),
        (200, TODAY, False),
        (200, TODAY + timedelta(days=1), True),
    ],
)
def test_a_network_is_silent_after_ninety_days(days, ended, silent):
    last = None if days is None else TODAY - timedelta(days=days)
    network = replace(NETWORK, last_contact_on=last, ended_on=ended)

    assert networks.needs_contact(network, TODAY) is silent


def test_networks_that_wait_longest_come_first_and_those_that_ended_last():
    def network(slug, days=None, ended=None):
        last = None if days is None else TODAY - timedelta(days=days)
        found = replace(NETWORK, slug=slug, name=slug, last_contact_on=last)
        return replace(found, ended_on=ended)

    known = [
        network("fresh", 3),
        network("over", 3, TODAY),
        network("old", 120),
        network("never"),
        network("older", 400),
        network("also fresh", 30),
    ]

    found = [each.slug for each in networks.ordered(known, TODAY)]

    assert found == ["never", "older", "old", "also fresh", "fresh", "over"]


def test_an_older_contact_never_hides_a_later_one():
    known = replace(NETWORK, last_contact_on=date(2026, 11, 1), next_step="Call")
    typed = FormReader({"day": "2026-10-01", "next_step": "Write"})

    changed = networks.read_contact(typed, known, today=TODAY)

    assert changed.last_contact_on == date(2026, 11, 1)
    assert changed.next_step == "Write"


@pytest.mark.parametrize(
    ("day", "said"),
    [
        ("2026-11-22", "in the future"),
        ("", "Please select a date."),
        ("soon", "enter a date, for example"),
        ("2026-02-30", "enter a date, for example"),
    ],
)
def test_a_contact_needs_a_day_that_was(day, said):
    typed = FormReader({"day": day})

    networks.read_contact(typed, NETWORK, today=TODAY)

    assert said in typed.problems["day"]


@pytest.mark.parametrize(
    ("after", "order"),
    [
        ("first", ("b", "a", "c")),
        ("a", ("a", "b", "c")),
        ("c", ("a", "c", "b")),
        (None, ("a", "b", "c")),
    ],
)
def test_a_theme_moves_behind_another(after, order):
    assert themes.read_order(FormReader({"after": after}), THEMES, "b") == order


def test_the_place_of_a_theme_is_behind_the_one_before():
    found = [themes.preceding_slug(THEMES, slug) for slug in ("a", "b", "c", "new")]

    assert found == ["first", "a", "b", "c"]


def test_old_short_names_lead_to_the_last_successor():
    a, b, c = THEMES
    known = [replace(a, merged_into="b"), replace(b, merged_into="c"), c]

    assert themes.successors(known) == {"a": "c", "b": "c", "c": "c"}
