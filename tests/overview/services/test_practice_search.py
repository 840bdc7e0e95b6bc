"""Searching the sample group's practices, for every role and on both databases."""

import re
from dataclasses import replace

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.folding import fold_for_search
from bot.domain.common.permissions import Role
from bot.domain.common.words import is_query, words_of
from bot.domain.group.models import Sig
from bot.domain.overview.search import RecordKind
from bot.domain.practices import Declaration, Visibility
from bot.domain.practices.search import PracticeLabels, passages
from bot.services import practices
from bot.services.group import themes
from bot.services.overview import search as service
from storage.group import clusters, sigs
from storage.group import themes as theme_rows
from storage.overview.search import records

from support.factories import NOW, make_content
from support.groups import add_caller, import_sample_group

pytestmark = pytest.mark.extended

DECLARED = Declaration(has_rights=True, may_publish=True, names_no_patient=True)
LANGUAGES = {"da", "de", "es", "et", "fi", "fr", "lt", "lv", "nl", "pl", "pt", "sv"}


def clock():
    return NOW


@pytest.fixture
def sig(database):
    return import_sample_group(database)


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR)


def search(database, clock, *, caller, words, offset=0):
    """Return the exact matches among the practices."""
    page = service.search(
        database, clock, caller, words=f"in:practices {words}", offset=offset
    )
    return replace(page, hits=tuple(hit for hit in page.hits if hit.is_exact))


def find_refs(database, caller, words):
    """Return the references of all exact matches, over all pages."""
    names = []
    page = search(database, clock, caller=caller, words=words)
    while len(names) < page.total:
        page = search(database, clock, caller=caller, words=words, offset=len(names))
        names += [hit.record.ref for hit in page.hits]
    return names


def long_words(text):
    """Return the three longest words, unchanged."""
    words = re.findall(r"[^\W_]{4,}", text)
    return " ".join(sorted(dict.fromkeys(words), key=len)[-3:])


EXPECTED = {
    "ePrescription": "P-19 P-17 P-3 P-23 P-1",
    "e-prescription": "P-19 P-17 P-3 P-23 P-1",
    "presc": "P-23 P-21 P-19 P-17 P-1 P-3 P-5",
    "prescription portugal": "P-23",
    "P-7": "P-7",
    "slaskie VOUCHER": "P-16",
    "bees": "",
}


def test_both_databases_give_same_order(database, chair):
    names = {words: " ".join(find_refs(database, chair, words)) for words in EXPECTED}

    assert names == EXPECTED


@pytest.mark.slow
def test_practice_is_found_by_words_of_any_field(database, chair):
    all_practices = practices.list_practices(database, clock, caller=chair)
    themed = [p for p in all_practices if "eprescription" in p.content.themes]

    assert len(themed) == 5
    for practice in themed:
        with database.read() as session:
            (record,) = records.load(session, RecordKind.PRACTICE, [practice.id])
        texts = [record.title, *(p.text for p in record.passages if words_of(p.text))]
        assert len(texts) > 12
        for words in (long_words(text) or text for text in texts):
            assert practice.ref in find_refs(database, chair, words)
            assert practice.ref in find_refs(database, chair, fold_for_search(words))


@pytest.mark.slow
def test_twelve_languages_match_with_and_without_accents(database, chair):
    all_practices = practices.list_practices(database, clock, caller=chair)
    original = [p for p in all_practices if p.content.title_original]

    assert {p.content.language for p in original} == LANGUAGES
    for practice in original:
        words = long_words(practice.content.title_original)
        assert practice.ref in find_refs(database, chair, words)
        assert practice.ref in find_refs(
            database, chair, fold_for_search(words).upper()
        )


def test_title_matches_rank_first(database, chair):
    names = find_refs(database, chair, "national")

    all_practices = {
        p.ref: p for p in practices.list_practices(database, clock, caller=chair)
    }
    in_title = [
        "national" in words_of(all_practices[name].content.title) for name in names
    ]
    assert in_title == sorted(in_title, reverse=True)
    assert 0 < sum(in_title) < len(in_title)


def test_each_role_finds_exactly_what_it_may_read(database, sig):
    author = add_caller(database, sig, Role.MEMBER, "UAUTHOR")
    save_draft(database, author, "draft")
    submit(database, author, "waits")
    submit(database, author, "hidden", visibility=Visibility.SIG_ONLY)

    counts = {}
    for role in Role:
        reader = add_caller(database, sig, role, f"U{role}")
        all_practices = practices.list_practices(database, clock, caller=reader)
        readable = [p.ref for p in all_practices if "and" in all_words(p)]
        assert sorted(find_refs(database, reader, "and")) == sorted(readable)
        counts[role] = len(readable)
    assert counts[Role.CHAIR] > counts[Role.OBSERVER] > counts[Role.EXTERNAL] > 15


def all_words(practice):
    return {
        word
        for _, text in passages(practice, PracticeLabels({}, {}))
        for word in words_of(text)
    }


def save_draft(database, caller, nonce, **content):
    return practices.save_draft(
        database,
        clock,
        caller=caller,
        nonce=nonce,
        change=lambda _: make_content(**content),
    )


def submit(database, caller, nonce, **content):
    return practices.submit(
        database,
        clock,
        caller=caller,
        nonce=nonce,
        change=lambda _: make_content(**content),
        declaration=DECLARED,
    )


def edit(database, caller, practice, **content):
    return practices.edit(
        database,
        clock,
        caller=caller,
        practice_id=practice.id,
        revision=practice.revision,
        change=lambda _: make_content(**content),
        declaration=DECLARED,
    ).practice


def test_index_follows_practice_lifecycle(database, sig, chair):
    author = add_caller(database, sig, Role.MEMBER, "UAUTHOR")
    other = add_caller(database, sig, Role.OBSERVER, "UOTHER")

    save_draft(database, author, "n", title="Beehive diary")
    assert find_refs(database, author, "beehive") == ["draft"]
    assert (
        find_refs(database, chair, "beehive")
        == find_refs(database, other, "beehive")
        == []
    )

    practice = submit(database, author, "n", title="Beehive journal")
    assert find_refs(database, other, "beehive journal") == [practice.ref]
    assert find_refs(database, author, "diary beehive") == []

    practice = edit(database, author, practice, title="Apiary journal")
    assert find_refs(database, other, "beehive") == []
    assert find_refs(database, other, "apiary") == [practice.ref]

    practices.withdraw(database, clock, caller=author, practice_id=practice.id)
    assert find_refs(database, other, "apiary") == []
    assert find_refs(database, author, "apiary") == [practice.ref]


def test_edited_practice_is_found_by_version_each_reader_sees(database, sig, chair):
    author = add_caller(database, sig, Role.MEMBER, "UAUTHOR")
    external = add_caller(database, sig, Role.EXTERNAL, "UEXTERNAL")
    practice = submit(database, author, "n", title="Beehive journal")
    practice = practices.accept(
        database, clock, caller=chair, practice_id=practice.id, revision=1
    )

    edit(database, author, practice, title="Apiary journal")

    assert find_refs(database, external, "beehive") == [practice.ref]
    assert find_refs(database, external, "apiary") == []
    assert find_refs(database, chair, "apiary") == [practice.ref]
    assert find_refs(database, chair, "beehive") == []
    hit = search(database, clock, caller=external, words="beehive").hits[0]
    assert hit.record.practice.content.title == "Beehive journal"


def test_withdrawn_practice_ranks_last(database, sig, chair):
    author = add_caller(database, sig, Role.MEMBER, "UAUTHOR")
    in_title = submit(database, author, "1", title="A beehive")
    withdrawn = submit(database, author, "2", title="Another beehive")
    practices.withdraw(database, clock, caller=author, practice_id=withdrawn.id)

    in_summary = submit(database, author, "3", title="Bees", summary="No beehive.")

    assert find_refs(database, chair, "beehive") == [
        in_title.ref,
        in_summary.ref,
        withdrawn.ref,
    ]


def test_other_group_finds_nothing(database, sig, chair):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
    stranger = add_caller(database, other, Role.CHAIR, "USTRANGER")

    assert find_refs(database, stranger, "prescription") == []


def test_index_follows_theme_merge_and_undo(database, sig, chair):
    with database.begin() as session:
        theme_id = theme_rows.ids_by_slug(session, sig.id)["eprescription"]
    before = find_refs(database, chair, "robotics eprescription")

    arguments = {"caller": chair, "record_id": theme_id}
    themes.merge(database, clock, **arguments, into="robotics_iot")
    merged = find_refs(database, chair, "robotics eprescription")
    themes.undo_merge(database, clock, **arguments)

    assert before == find_refs(database, chair, "robotics eprescription") == []
    assert len(merged) == 3  # the other two had the word only as their theme


def test_practice_is_found_by_cluster_name(database, sig):
    with database.read() as session:
        cluster = clusters.clusters(session, sig.id)[0]
    author = add_caller(database, sig, Role.MEMBER, "UAUTHOR", cluster_id=cluster.id)
    practice = submit(database, author, "n", title="Beehive journal", country="LV")

    assert find_refs(database, author, f"beehive {cluster.name}") == [practice.ref]


HOSTILE = [
    '"',
    "'",
    '" OR 1=1 --',
    "NEAR(prescription)",
    "prescription AND",
    "NOT prescription",
    "pres*",
    "-prescription",
    "title:prescription",
    "{title} : prescription",
    "prescription & !digital",
    "prescription:*",
    "prescription\\",
    "%",
    "(((",
    "^prescription + -",
    "<!channel> prescription",
]


@pytest.mark.slow
def test_query_syntax_characters_are_ignored(database, chair):
    for words in HOSTILE:
        plain = " ".join(re.findall(r"\w+", words))
        if plain:
            assert find_refs(database, chair, words) == find_refs(
                database, chair, plain
            )
        else:
            with pytest.raises(InvalidInputError):
                search(database, clock, caller=chair, words=words)


@pytest.mark.slow
@settings(
    max_examples=30,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(words=st.text(max_size=60))
def test_any_valid_query_returns_page(database, chair, words):
    if is_query(words):
        page = search(database, clock, caller=chair, words=words)
        assert len(page.hits) == min(page.total, 10)


def test_pages_do_not_overlap_and_offset_is_clamped(database, chair):
    names = find_refs(database, chair, "health")
    assert len(names) == len(set(names)) == 23

    page = search(database, clock, caller=chair, words="health", offset=990)
    assert (page.total, page.offset) == (len(names), 20)
    assert [hit.record.ref for hit in page.hits] == names[20:]
    nothing = search(database, clock, caller=chair, words="bees", offset=10)
    assert (nothing.total, nothing.offset, nothing.hits) == (0, 0, ())


@pytest.mark.slow
def test_paging_continues_beyond_count_limit(database, chair, monkeypatch):
    every = find_refs(database, chair, "health")
    monkeypatch.setattr(service, "MAX_COUNT", 4)

    first = search(database, clock, caller=chair, words="health")
    beyond = search(database, clock, caller=chair, words="health", offset=990)

    assert (first.total, len(first.hits)) == (11, 10)  # there is another page
    assert find_refs(database, chair, "health") == every
    assert (beyond.total, beyond.offset) == (23, 20)
