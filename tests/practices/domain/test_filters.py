"""Practice list filters, and choosing the next practice to present."""

from datetime import timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import PracticeStatus
from bot.domain.practices.filters import (
    FilterOptions,
    PracticeFilters,
    not_yet_presented,
    parse,
)

from support.factories import NOW, make_content, make_practice

CLUSTERS = (
    Cluster(id=4, key="cl-ee", name="Connected Health Eesti", country="EE"),
    Cluster(id=5, key="cl-fr", name="Pôle Santé", acronym="PS", country="FR"),
)
MERGED_THEME = Theme(slug="erx", label="eRx", position=40, merged_into="eprescription")
OPTIONS = FilterOptions(themes=(*DEFAULT_THEMES, MERGED_THEME), clusters=CLUSTERS)


def parse_filters(text):
    return parse(text, OPTIONS)


@pytest.mark.parametrize(
    ("text", "canonical"),
    [
        ("", ""),
        ("mine", "mine"),
        ("theme:ai", "theme:ai"),
        ("THEME: Artificial Intelligence", "theme:ai"),
        ("themes:ai", "theme:ai"),
        ("theme:erx", "theme:eprescription"),
        (
            'theme:"personalised medicine and diagnostics"',
            "theme:personalised_medicine",
        ),
        ("country:ee", "country:EE"),
        ("country:el", "country:GR"),
        ("country:UK", "country:GB"),
        ("country:türkiye", "country:TR"),
        ("country:Turkiye", "country:TR"),
        ("country:Estonia mine", "mine country:EE"),
        ("mine country:EE", "mine country:EE"),
        ("cluster:pole sante", "cluster:cl-fr"),
        ("cluster:ps", "cluster:cl-fr"),
        ("cluster:Connected", "cluster:cl-ee"),
        ("status:accepted", "status:accepted"),
        ("status:under review", "status:under_review"),
        ("status:not accepted", "status:rejected"),
        (
            "status:accepted theme:ai country:EE cluster:Eesti",
            "theme:ai country:EE cluster:cl-ee status:accepted",
        ),
        ("theme:ai theme:skills", "theme:ai theme:skills"),
        ("theme:ai theme:AI", "theme:ai"),
    ],
)
def test_filters_are_parsed_to_canonical_text(text, canonical):
    assert parse_filters(text).text == canonical
    assert parse_filters(canonical).text == canonical


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (
            "topic:ai",
            "You can filter by: mine, theme:…, country:…, cluster:…, status:….",
        ),
        ("telehealth", "I don't recognise the filter “telehealth”"),
        ("mine telehealth", "I don't recognise the filter “telehealth”"),
        (
            "theme:zzz",
            "I don't recognise the theme “zzz”. Choose from: eprescription, ehr_",
        ),
        ("theme:", "I don't know which theme you mean. Choose from: epre"),
        ("theme:???", "I don't recognise the theme “???”"),
        (
            "country:Estland",
            "I don't recognise the country “Estland”. Try, for example, ",
        ),
        (
            "cluster:e",
            "“e” matches more than one cluster: Connected Health Eesti, Pôle",
        ),
        ("country:XX", "I don't recognise the country “XX”"),
        ("cluster:none", "Choose from: Connected Health Eesti, Pôle Santé."),
        ("status:done", "Choose from: draft, idea, submitted"),
        ("theme:" + "a" * 3000, "That filter is too long"),
        ("theme:ai " * 21, "You can use up to 20 filters at once."),
    ],
)
def test_unknown_filter_error_lists_valid_options(text, message):
    with pytest.raises(InvalidInputError) as caught:
        parse_filters(text)

    assert message in str(caught.value)
    assert len(str(caught.value)) < 500


def test_cluster_filter_reports_group_without_clusters():
    with pytest.raises(InvalidInputError, match="This group has none yet"):
        parse("cluster:any", FilterOptions())


FILTERS = st.builds(
    PracticeFilters,
    mine=st.booleans(),
    themes=st.dictionaries(
        st.sampled_from([theme.slug for theme in DEFAULT_THEMES]),
        st.just(""),
        max_size=4,
    ).map(lambda selection: {slug: labels()[slug] for slug in selection}),
    countries=st.lists(st.sampled_from(sorted(COUNTRIES)), unique=True, max_size=4).map(
        lambda codes: {code: COUNTRIES[code] for code in codes}
    ),
    clusters=st.lists(st.sampled_from([0, 1]), unique=True).map(
        lambda selection: {
            CLUSTERS[n].id: (CLUSTERS[n].key, CLUSTERS[n].name) for n in selection
        }
    ),
    statuses=st.lists(st.sampled_from(PracticeStatus), unique=True).map(tuple),
)


def labels():
    return {theme.slug: theme.label for theme in DEFAULT_THEMES}


@given(FILTERS)
def test_filters_round_trip_through_text(filters):
    assert parse_filters(filters.text) == filters


@given(st.text(max_size=80))
def test_any_text_is_parsed_or_rejected(typed):
    try:
        filters = parse_filters(typed)
    except InvalidInputError:
        return
    assert parse_filters(filters.text) == filters


PRACTICES = [
    make_practice(
        id=number,
        number=number,
        author_id=number % 2,
        cluster_id=4 + number % 2,
        status=status,
        content=make_content(themes=(theme,), country=country),
    )
    for number, (status, theme, country) in enumerate(
        (status, theme, country)
        for status in (PracticeStatus.ACCEPTED, PracticeStatus.SUBMITTED)
        for theme in ("ai", "skills")
        for country in ("EE", "FR", None)
    )
]


@given(FILTERS)
def test_different_filters_are_anded_and_repeats_ored(filters):
    passed = [
        candidate for candidate in PRACTICES if filters.matches(candidate, person_id=1)
    ]

    for practice in PRACTICES:
        content = practice.content
        assert (practice in passed) is (
            (not filters.mine or practice.author_id == 1)
            and (not filters.themes or content.themes[0] in filters.themes)
            and (not filters.countries or content.country in filters.countries)
            and (not filters.clusters or practice.cluster_id in filters.clusters)
            and (not filters.statuses or practice.status in filters.statuses)
        )


def test_filters_are_described_in_phrases():
    filters = parse_filters("mine theme:ai country:EE country:FR status:under_review")

    assert filters.phrases == (
        "yours",
        "theme: Artificial intelligence",
        "country: Estonia or France",
        "status: under review",
    )


def make_accepted(number, days, **changes):
    moment = None if days is None else NOW + timedelta(days=days)
    return make_practice(id=number, number=number, accepted_at=moment, **changes)


def test_oldest_unpresented_practice_comes_first():
    practices = [
        make_accepted(1, 5),
        make_accepted(2, 1),
        make_accepted(3, 3, status=PracticeStatus.PUBLISHED),
        make_accepted(4, 0, status=PracticeStatus.SUBMITTED),
        make_accepted(5, 0, status=PracticeStatus.WITHDRAWN),
    ]

    assert [practice.number for practice in not_yet_presented(practices, set())] == [
        2,
        3,
        1,
    ]
    assert not_yet_presented(practices, {2})[0].number == 3
    assert not_yet_presented(practices, {1, 2, 3}) == ()


def test_undated_practice_comes_first_and_ties_go_by_number():
    practices = [make_accepted(7, 0), make_accepted(3, None), make_accepted(2, 0)]

    assert [practice.number for practice in not_yet_presented(practices, ())] == [
        3,
        2,
        7,
    ]


@given(
    st.lists(st.tuples(st.sampled_from(PracticeStatus), st.none() | st.integers(0, 9))),
    st.sets(st.integers(0, 9)),
)
def test_presented_or_unaccepted_practices_are_never_suggested(kinds, presented):
    practices = [
        make_accepted(number, days, status=status)
        for number, (status, days) in enumerate(kinds)
    ]

    suggested = not_yet_presented(practices, presented)

    assert set(suggested) == {
        practice
        for practice in practices
        if practice.status in {"accepted", "published"} and practice.id not in presented
    }
