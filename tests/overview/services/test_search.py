"""Search across all kinds of records: permissions, freshness and nearest matches."""

import re
from contextlib import suppress

import pytest

from bot.domain.common.errors import NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.overview.search import RecordKind
from bot.services import decisions, recommendations, surveys
from bot.services.actions import queries as action_queries
from bot.services.minutes import live
from bot.services.overview import privacy
from bot.services.overview.search import refresh_index, search
from bot.services.whitepaper import sections
from storage.overview.search import indexing, records

from support.groups import a_caller, the_sample_group
from support.paths import DATA
from tools.search_quality import misses
from who_may.building import build
from who_may.scene import EXPIRED, Scene, clock

QUERIES = DATA / "search_queries.tsv"
# The use case behind each kind's "Open" button.
OPENERS = {
    RecordKind.MINUTES: lambda e: (live.get_record, {"text": e.ref}),
    RecordKind.DECISION: lambda e: (decisions.get_decision, {"number": int(e.ref[2:])}),
    RecordKind.ACTION: lambda e: (action_queries.show, {"named": e.ref}),
    RecordKind.RECOMMENDATION: lambda e: (
        recommendations.get_recommendation,
        {"text": e.ref},
    ),
    RecordKind.SURVEY: lambda e: (surveys.get_survey, {"call_id": e.id}),
    RecordKind.SECTION: lambda e: (sections.history, {"name": e.key}),
}


@pytest.fixture
def scene(database):
    return build(Scene(database), "Group")


@pytest.fixture
def member(database):
    return a_caller(database, the_sample_group(database), Role.MEMBER)


def exact(scene, who, words):
    hits, total = [], 1
    while len(hits) < total:
        page = scene.do(search, who, words=words, offset=len(hits))
        hits, total = hits + [hit for hit in page.hits if hit.is_exact], page.total
    return hits


def can_open(scene, who, record):
    use_case, arguments = OPENERS[record.kind](record)
    with suppress(NotAllowedError, NotFoundError):
        return bool(scene.do(use_case, who, **arguments))
    return False


def test_everyone_finds_exactly_the_records_that_they_can_open(scene):
    for kind in OPENERS:
        with scene.database.read() as session:
            stored = records.load(session, kind, range(1, 100))
        wanted = [each for each in stored if scene.word in each.zones()]
        assert wanted, kind
        for who in ("chair", "member", "observer", "external"):
            readable = {each.id for each in wanted if can_open(scene, who, each)}
            hits = exact(scene, who, f"in:{kind} {scene.word}")
            nearest = scene.do(search, who, words=f"in:{kind} {scene.word}s").hits

            assert {hit.record.id for hit in hits} == readable, (kind, who)
            assert all(can_open(scene, who, hit.record) for hit in nearest)
    with pytest.raises(NotAllowedError):
        scene.do(search, EXPIRED, words=scene.word)


def test_an_answer_is_found_at_once_but_not_by_who_gave_it(scene):
    assert exact(scene, "member", "in:surveys money")
    values = {"text": "Beehives", "name": []}
    scene.do(surveys.answer, "author", call_id=scene.ids.call_open, values=values)

    (hit,) = exact(scene, "member", "beehives")

    assert (hit.record.id, hit.field) == (scene.ids.call_open, "answer")
    assert hit.passage == (("Beehives", True),)
    assert len(exact(scene, "member", "in:surveys money")) == 1
    assert set(hit.record.zones()) == {"what", "is", "open", "scene", "beehives"}


def test_deleting_a_person_empties_the_index_without_waiting_for_a_search(scene):
    def indexed_words():
        with scene.database.read() as session:
            assert not indexing.is_pending(session)
            run = session.connection().exec_driver_sql
            return set(run("SELECT word FROM search_word").scalars())

    author = scene.callers["author"].person
    with scene.database.begin() as session:
        run = session.connection().exec_driver_sql
        run(f"UPDATE person SET display_name = 'Ines Quayle' WHERE id = {author.id}")  # noqa: S608
        run("UPDATE decision SET text = 'Ines Quayle keeps the bees'")
        run("UPDATE meeting_note SET text = 'Thanks to Ines Quayle'")
        run(
            "UPDATE practice_revision SET title = 'Wasps' WHERE practice_id IN "  # noqa: S608
            "(SELECT id FROM practice WHERE number IS NULL "
            f"AND author_id = {author.id})"
        )
    refresh_index(scene.database)
    assert {"quayle", "wasps", "bees"} <= indexed_words()

    scene.do(privacy.erase, "chair", person_id=author.id)

    assert {"quayle", "wasps", "bees"} & indexed_words() == {"bees"}


def test_exact_matches_come_first_and_inflections_follow(database, member):
    page = search(database, clock, member, words="in:practices hospitals")

    flags = [hit.is_exact for hit in page.hits]
    assert flags == sorted(flags, reverse=True)
    assert 0 < page.total == sum(flags) < len(flags)
    assert len({hit.record.ref for hit in page.hits}) == len(flags)
    for hit in page.hits:
        marked = [text for text, is_match in (*hit.title, *hit.passage) if is_match]
        assert re.search("hospital|clinic", str(marked).lower())


def test_the_filters_of_the_list_narrow_a_search(database, member):
    page = search(database, clock, member, words="prescription country:Portugal")

    assert [hit.record.ref for hit in page.hits] == ["P-23"]


def test_nonsense_finds_nothing(database, member):
    for words in ("xqzzy", "beehive", "trombone giraffe", "D-999"):
        assert search(database, clock, member, words=words).hits == ()


def test_other_words_mistakes_and_languages_find_the_right_practice(database, member):
    # Model-written queries that were used while developing the ranking.
    assert len(misses(database, member, QUERIES)) <= 3
