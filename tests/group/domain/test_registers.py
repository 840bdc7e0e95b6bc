"""Validation, profile tips and sort order of the registers."""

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
    Theme(slug=slug, label=slug, position=position)
    for position, slug in enumerate(("a", "b", "c"), 1)
]


@pytest.mark.parametrize(
    ("field", "value", "expected"),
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
def test_invalid_profile_value_gives_field_error(field, value, expected):
    form = FormReader({field: value})

    cluster_profiles.read_profile(form, CLUSTER, networks={"scanbalt"}, today=TODAY)

    assert list(form.problems) == [field]
    assert expected in form.problems[field]


def test_imported_values_outside_menus_are_kept():
    stored = replace(CLUSTER, kind="think_tank", scope="planetary", networks=("old",))
    basics = FormReader({"name": "X", "country": "DK", "kind": "think_tank"})
    profile = FormReader({"networks": ["old"]})

    updated = cluster_profiles.read_basics(basics, stored)
    updated = cluster_profiles.read_profile(profile, updated, networks=(), today=TODAY)

    assert basics.problems == profile.problems == {}
    assert (updated.kind, updated.networks) == ("think_tank", ("old",))


@pytest.mark.parametrize(
    ("count", "expected"),
    [
        (4, "This group expects 5 to 10 clusters; there are 4."),
        (1, "This group expects 5 to 10 clusters; there is 1."),
        (5, None),
        (10, None),
        (11, "This group expects 5 to 10 clusters; there are 11."),
    ],
)
def test_size_note_appears_outside_expected_range(count, expected):
    assert cluster_profiles.size_note(count, 5, 10) == expected


def test_complete_profile_has_no_tips():
    full = replace(
        CLUSTER,
        website="https://example.org",
        staff_fte=0.5,
        members_total=15,
        members_companies=10,
        members_public=1,
        members_as_of="2024-11",
    )

    assert cluster_profiles.profile_tips(full, TODAY) == ()


@pytest.mark.parametrize(
    ("days", "ended", "is_due"),
    [
        (None, None, True),
        (90, None, True),
        (89, None, False),
        (200, TODAY, False),
        (200, TODAY + timedelta(days=1), True),
    ],
)
def test_contact_is_due_after_ninety_days(days, ended, is_due):
    last = None if days is None else TODAY - timedelta(days=days)
    network = replace(NETWORK, last_contact_on=last, ended_on=ended)

    assert networks.needs_contact(network, TODAY) is is_due


def test_networks_sort_by_overdue_contact_with_ended_last():
    def network(slug, days=None, ended=None):
        last = None if days is None else TODAY - timedelta(days=days)
        base = replace(NETWORK, slug=slug, name=slug, last_contact_on=last)
        return replace(base, ended_on=ended)

    records = [
        network("fresh", 3),
        network("over", 3, TODAY),
        network("old", 120),
        network("never"),
        network("older", 400),
        network("also fresh", 30),
    ]

    slugs = [record.slug for record in networks.sort_networks(records, TODAY)]

    assert slugs == ["older", "old", "also fresh", "fresh", "never", "over"]


def test_older_contact_keeps_latest_date():
    stored = replace(NETWORK, last_contact_on=date(2026, 11, 1), next_step="Call")
    form = FormReader({"day": "2026-10-01", "next_step": "Write"})

    updated = networks.read_contact(form, stored, today=TODAY)

    assert updated.last_contact_on == date(2026, 11, 1)
    assert updated.next_step == "Write"


@pytest.mark.parametrize(
    ("day", "expected"),
    [
        ("2026-11-22", "in the future"),
        ("", "Please select a date."),
        ("soon", "enter a date, for example"),
        ("2026-02-30", "enter a date, for example"),
    ],
)
def test_contact_date_must_be_valid_and_not_in_future(day, expected):
    form = FormReader({"day": day})

    networks.read_contact(form, NETWORK, today=TODAY)

    assert expected in form.problems["day"]


@pytest.mark.parametrize(
    ("after", "order"),
    [
        ("first", ("b", "a", "c")),
        ("a", ("a", "b", "c")),
        ("c", ("a", "c", "b")),
        (None, ("a", "b", "c")),
    ],
)
def test_theme_moves_after_another(after, order):
    assert themes.read_order(FormReader({"after": after}), THEMES, "b") == order


def test_preceding_slug():
    slugs = [themes.preceding_slug(THEMES, slug) for slug in ("a", "b", "c", "new")]

    assert slugs == ["first", "a", "b", "c"]


def test_merged_slugs_resolve_to_final_successor():
    a, b, c = THEMES
    merged = [replace(a, merged_into="b"), replace(b, merged_into="c"), c]

    assert themes.successors(merged) == {"a": "c", "b": "c", "c": "c"}
