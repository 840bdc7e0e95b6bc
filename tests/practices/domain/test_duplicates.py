"""Duplicate detection tolerates spelling differences and avoids false matches."""

import json
from dataclasses import replace
from functools import cache
from itertools import combinations
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st
from rapidfuzz import fuzz

from bot.domain.practices import PracticeContent
from bot.domain.practices.duplicates import THRESHOLD, fold_gist, gist_of, most_similar

from support.paths import DATA

pytestmark = pytest.mark.extended

SAMPLE = DATA / "test_group.json"
COMPARED = ("title", "title_original", "summary", "organisation", "country")
OTHER = "Bees, honey and orchards: how a valley keeps its pollinators alive all year"


@cache
def sample():
    practices = json.loads(SAMPLE.read_text("utf-8"))["practices"]
    return [
        PracticeContent(**{name: practice[name] for name in COMPARED})
        for practice in practices
    ]


@cache
def sample_gists():
    return [gist_of(content, index) for index, content in enumerate(sample())]


def add_typos(text, seed):
    """Swap two neighbouring letters in every third word."""
    rng = Random(seed)  # noqa: S311 - the same each time
    words = text.split()
    for index in range(0, len(words), 3):
        if len(words[index]) > 4:
            cut = rng.randrange(1, len(words[index]) - 2)
            word = words[index]
            words[index] = word[:cut] + word[cut + 1] + word[cut] + word[cut + 2 :]
    return " ".join(words)


def shuffled(text):
    words = text.split()
    Random(3).shuffle(words)  # noqa: S311 - the same each time
    return " ".join(words)


VARIATIONS = {
    "the same": lambda content: content,
    "capitals": lambda content: replace(
        content, title=content.title.upper(), summary=content.summary.upper()
    ),
    "word order": lambda content: replace(
        content, title=shuffled(content.title), summary=shuffled(content.summary)
    ),
    "accents": lambda content: replace(
        content, title=content.title.replace("e", "é").replace("o", "ö")
    ),
    "typing mistakes": lambda content: replace(
        content,
        title=add_typos(content.title, 1),
        summary=add_typos(content.summary, 2),
    ),
    "other punctuation": lambda content: replace(
        content,
        title=f"«{content.title}»".replace(":", " –").replace("-", "‑"),
        summary=content.summary,
    ),
    "another summary": lambda content: replace(content, summary=OTHER),
    "another title": lambda content: replace(
        content, title=OTHER[:80], title_original=None
    ),
    "another organisation": lambda content: replace(
        content, organisation=OTHER, country="XK"
    ),
    "the title alone": lambda content: replace(
        content, title_original=None, summary=OTHER, organisation=OTHER, country="XK"
    ),
    "without a summary": lambda content: replace(content, summary=""),
    "its own language as title": lambda content: replace(
        content, title=content.title_original or content.title, title_original=None
    ),
}


def similar(content, others, limit=3):
    return most_similar(fold_gist(gist_of(content)), map(fold_gist, others), limit)


def test_sample_practices_are_not_duplicates():
    for one, other in combinations(range(24), 2):
        assert similar(sample()[one], [sample_gists()[other]]) == ()


@pytest.mark.parametrize("variation", sorted(VARIATIONS))
def test_retyped_practice_matches_only_its_original(variation):
    for index, content in enumerate(sample()):
        matches = similar(VARIATIONS[variation](content), sample_gists())

        assert [match.practice_id for match in matches] == [index]


def test_threshold_has_margin_for_changed_title():
    retitle = VARIATIONS["another title"]
    scores = [
        similar(retitle(content), sample_gists())[0].score for content in sample()
    ]

    assert min(scores) > THRESHOLD + 3


def test_hyphens_and_quotation_styles_are_ignored():
    one = PracticeContent(title="e-Prescription: for all", summary="“Paperless”")
    other = PracticeContent(title="Eprescription for all", summary="„Paperless“")

    (match,) = similar(one, [gist_of(other, 7)])
    assert match[:2] == (7, 1)
    assert match.score == pytest.approx(85)


def test_organisation_and_country_alone_do_not_match():
    first = sample()[5]
    other = replace(first, title=OTHER, title_original=None, summary=OTHER)

    assert similar(other, [gist_of(first)]) == ()


def test_empty_content_matches_nothing():
    assert similar(PracticeContent(), sample_gists()) == ()
    assert similar(PracticeContent(), [gist_of(PracticeContent())]) == ()
    assert similar(sample()[0], []) == ()


def test_matches_are_sorted_and_limited():
    content = sample()[0]
    others = [
        gist_of(replace(content, summary=OTHER[: 9 * index]), index)
        for index in range(9)
    ]

    matches = similar(content, [*others, gist_of(content, 99)])

    assert len(matches) == 3
    assert matches[0] == (99, 1, pytest.approx(100))
    assert [match.score for match in matches] == sorted(
        (match.score for match in matches), reverse=True
    )


@given(st.text(max_size=100), st.text(max_size=100))
def test_similarity_is_symmetric(one, other):
    first = PracticeContent(title=one)
    second = PracticeContent(title=other)

    forward = [match.score for match in similar(first, [gist_of(second)])]
    backward = [match.score for match in similar(second, [gist_of(first)])]
    assert forward == pytest.approx(backward)


def score(one, other):
    """Compute the score as documented, without shortcuts."""

    def ratio(mine, theirs):
        return fuzz.ratio(mine, theirs) if mine and theirs else 0

    one = fold_gist(gist_of(one))
    other = fold_gist(other)
    titles = [
        ratio(mine, theirs)
        for mine in (one.title, one.title_original)
        for theirs in (other.title, other.title_original)
    ]
    return (
        0.55 * max(titles)
        + 0.30 * ratio(one.summary, other.summary)
        + 0.10 * ratio(one.organisation, other.organisation)
        + 5 * (one.country == other.country != "")
    )


@pytest.mark.slow
def test_optimised_search_agrees_with_plain_scoring():
    rng = Random(5)  # noqa: S311 - the same each time
    contents = sample()
    mixed = []
    for index in range(3000):
        first, second, third = rng.choices(contents, k=3)
        content = replace(first, summary=second.summary, organisation="Other")
        if index % 2:
            words = f"{first.title} {third.title}".split()
            content = replace(content, title=" ".join(rng.sample(words, k=6)))
        mixed.append(gist_of(content, index))

    for content in contents[:6]:
        matches = similar(content, mixed, limit=3000)

        scores = {gist.practice_id: score(content, gist) for gist in mixed}
        expected = {index for index, value in scores.items() if value >= THRESHOLD}
        assert 20 < len(expected) < 1500
        assert {match.practice_id for match in matches} == expected
        assert all(match.score == pytest.approx(scores[match[0]]) for match in matches)
