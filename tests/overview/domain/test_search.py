"""Search: folding, queries, similar words, and the passage that is shown."""

import re
from dataclasses import fields

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.words import (
    MAX_QUERY,
    MAX_WORDS,
    excerpt,
    is_query,
    parse_query,
    words_of,
)
from bot.domain.overview.search import RecordKind, Zone, split_kinds
from bot.domain.overview.search.glossary import related_words
from bot.domain.overview.search.meaning import passages_to_encode
from bot.domain.overview.search.similarity import fragments, similarity, variants
from bot.domain.practices import Attribution, Funding, PracticeContent
from bot.domain.practices.search import passages

from support.factories import make_content, make_practice
from support.practices.search_pages import LABELS, hit_of, record_of


def test_words_ignore_accents_case_script_and_punctuation():
    assert words_of("Śląskie, ÜLERIIGILINE!") == ["slaskie", "uleriigiline"]
    assert words_of("Ηλεκτρονική") == words_of("ilektroniki")
    assert words_of("рецепта") == words_of("retsepta")
    assert words_of("Cafe\u0301") == words_of("café") == ["cafe"]


@pytest.mark.parametrize(
    "search", ["e-prescription", "ePrescription", "E–Prescription"]
)
def test_hyphenated_prefix_matches_joined_or_split(search):
    assert parse_query(search).words == ("eprescription",)
    assert set(words_of("An e-prescription")) >= {"prescription", "eprescription"}
    assert parse_query("P-7").words == ("p7",)


@given(st.text(max_size=MAX_QUERY))
def test_query_words_are_words_of_its_text(text):
    if is_query(text):
        query = parse_query(text)

        assert set(query.words) <= set(words_of(query.text))


@given(st.text("eE-– xéh1'"), st.text("eE-– xéh1'", min_size=1, max_size=20))
def test_substring_prefilter_misses_no_passage(text, typed):
    if is_query(typed) and set(parse_query(typed).words) & set(words_of(text)):
        content = PracticeContent(title="Title", summary="Summary", evidence=text)

        assert hit_of(make_practice(content=content), typed).field == "evidence"


@given(st.text())
def test_words_are_short_ascii_alphanumerics(text):
    assert all(word.isascii() and word.isalnum() for word in words_of(text))
    assert all(len(word) <= 60 for word in words_of(text))


def test_long_word_is_truncated_to_sixty_letters():
    assert words_of("x" * 3000) == ["x" * 60]
    assert words_of("x-" + "y" * 3000)[-1] == parse_query("x-" + "y" * 100).words[0]


@pytest.mark.parametrize(
    ("search", "message"),
    [
        pytest.param("", "Enter a few words", id="nothing"),
        pytest.param("?!*", "Enter a few words", id="punctuation"),
        pytest.param("x" * 201, "up to 200 characters", id="long"),
        pytest.param(" ".join(map(str, range(13))), "up to 12", id="many words"),
        pytest.param("\u0301" * 150, "Enter a few words", id="accents alone"),
    ],
)
def test_invalid_query_is_rejected_with_advice(search, message):
    with pytest.raises(InvalidInputError, match=re.escape(message)):
        parse_query(search)


def test_last_word_is_prefix_unless_short_or_reference():
    assert parse_query("digital presc").prefix
    assert not parse_query("vitamin d3").prefix
    assert not parse_query("P-123").prefix
    assert MAX_WORDS == 12


def test_word_counts_in_most_significant_zone():
    content = make_content(networks=("net",), evidence="Voucher, voucher, VOUCHER.")
    zones = record_of(
        make_practice(content=content, cluster_name="Cluster Alpha")
    ).zones()

    expected = {
        Zone.TITLE: "digital prescriptions p7",
        Zone.SUMMARY: "dispense",
        Zone.FACTS: "estonia alpha scanbalt medication eprescription voucher",
        Zone.BODY: "interactions mandate",
    }
    for zone, words in expected.items():
        assert {zones[word] for word in words.split()} == {zone}


# `/practice list` filters the choice fields; the author is not the subject.
NOT_SEARCHED = {
    *("language", "nuts", "nuts_version", "scope", "type", "stage", "start", "end"),
    "difficulty_kinds",
    *("target_groups", "evidence_level", "transfer_readiness", "trl", "twinning_role"),
    *("attribution", "visibility", "valid_as_of", "submitter_role", "provenance"),
    *("interest_disclosure", "formatted"),
}


def test_every_text_field_is_searched():
    names = {field.name for field in fields(PracticeContent)}
    content = make_content(
        **{name: f"Word of {name}" for name in names - NOT_SEARCHED}
        | {
            "themes": ("one",),
            "networks": ("two",),
            "links": ("https://three.example",),
            "funding": Funding(programme="Four"),
        }
    )

    searched = dict(
        passages(make_practice(content=content, cluster_name="Five"), LABELS)
    )
    assert names - set(searched) == NOT_SEARCHED
    assert set(searched) - names == {"cluster"}


def test_markdown_is_stripped_before_matching():
    content = make_content(
        evidence="An **e\\-prescription** a [day](https://x.example)",
        formatted=("evidence",),
    )

    hit = hit_of(make_practice(content=content), "e-prescription day")
    assert hit.field == "evidence"
    assert next(text for text, is_hit in hit.passage if is_hit) == "e-prescription"


def test_author_details_are_not_searched():
    content = make_content(submitter_role="Beekeeper")
    words = (
        record_of(make_practice(content=content, author_name="Somebody")).zones().keys()
    )

    assert not words & {"beekeeper", "somebody"}


def test_hit_shows_passage_with_most_words():
    practice = make_practice(
        content=make_content(
            summary="About paper.", evidence="Since 2019 the paper has gone."
        )
    )

    hit = hit_of(practice, "paper gone")

    assert hit.field == "evidence"
    assert [text for text, is_hit in hit.passage if is_hit] == ["paper", "gone."]


def test_title_only_hit_shows_summary():
    hit = hit_of(make_practice(), "pharmacies digital")

    assert hit.field == "summary"


def test_excerpt_shows_context_of_match():
    text = f"{'before ' * 40}the Élan {'after ' * 40}"

    parts = excerpt(text, {"elan"})

    assert parts[0][0].startswith("… before")
    assert parts[1] == ("Élan", True)
    assert parts[-1][0].endswith("after …")
    assert sum(len(part) + 1 for part, _ in parts) < 230


@given(st.text(min_size=1), st.text(min_size=1, max_size=MAX_QUERY))
def test_excerpt_contains_only_words_of_text(text, typed):
    if is_query(typed):
        words = [
            word
            for part, _ in excerpt(text, set(parse_query(typed).words))
            for word in part.split()
        ]

        assert {*words} <= {*text.split(), "…"}


def test_question_is_searched_by_content_words():
    assert parse_query("When did we talk about vouchers?").words == ("vouchers",)
    assert parse_query("IT and AI in care").words == ("it", "ai", "care")
    assert parse_query("to be").words == ("to", "be")


def test_kind_filters_are_read_anywhere_in_text():
    kinds, rest = split_kinds("IN:Decision licence in:minutes log-in:failed")

    assert kinds == {RecordKind.DECISION, RecordKind.MINUTES}
    assert rest.split() == ["licence", "log-in:failed"]
    with pytest.raises(InvalidInputError, match="in:practices, in:minutes"):
        split_kinds("licence in:cupboard")


@pytest.mark.parametrize(
    "words",
    [
        "vouchers voucher",
        "merging merger",
        "dorne drone",
        "hosptial hospital",
        "diagnostyka diagnostics",
        "validazione validation",
        "telemedizinplattform platform",
    ],
)
def test_similar_words_share_fragment_and_outrank_unrelated(words):
    needle, word = words.split()

    assert fragments(needle) & fragments(word)
    assert similarity(needle, word) > 0.5 > similarity(needle, "meeting")


@pytest.mark.parametrize(
    "words",
    [
        "cardiology card",
        "hospice hospital",
        "transplant transfer",
        "station statistics",
    ],
)
def test_shared_prefix_is_no_match(words):
    first, second = words.split()

    assert similarity(first, second) < 0.5 > similarity(second, first)


def test_compound_outweighs_translation_of_its_part():
    vocabulary = {"krankenhaus": 2, "bezirkskrankenhaus": 1, "hospital": 9}

    found = variants(parse_query("Krankenhaus"), vocabulary, 20)

    assert [variant.word for variant in found] == [*vocabulary]


def test_long_text_is_encoded_whole_in_short_passages_without_names():
    text = f"{'A sentence of six short words. ' * 20}{'endless ' * 100}".strip()
    record = record_of(make_practice(content=make_content(description=text)))

    encoded = passages_to_encode(record)

    pieces = [piece for name, piece in encoded if name == "description"]
    assert " ".join(pieces) == text
    assert max(map(len, pieces)) <= 300
    assert not {"themes", "country"} & {name for name, _ in encoded}


def test_numbers_are_never_similar():
    assert similarity("2026", "2027") == similarity("p12", "p13") == 0


def test_compound_is_related_to_each_part():
    assert [group[0] for group in related_words("gesundheitsdaten")] == [
        "health",
        "data",
    ]
    assert "sme" in related_words("companies")[0]
    assert related_words("beehive") == ()


def test_anonymous_practice_is_not_found_by_cluster_name():
    content = make_content(organisation="Quayside", attribution=Attribution.ANONYMOUS)

    record = record_of(make_practice(content=content, cluster_name="Quayside"))

    assert "quayside" not in record.zones()
