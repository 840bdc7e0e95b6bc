"""Search across all kinds of records: permissions, freshness and nearest matches."""

import re
from contextlib import suppress

import pytest

from bot.domain.common.errors import NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.overview.search import RecordKind
from bot.services import decisions, surveys
from bot.services.actions import queries as action_queries
from bot.services.minutes import live
from bot.services.overview import privacy
from bot.services.overview.search import refresh_index, search
from bot.services.recommendations import commands as recommendations
from bot.services.whitepaper import sections
from storage.overview.search import indexing, records
from storage.tables import metadata
from templates.common.text import markdown_block

from support.groups import add_caller, import_sample_group
from support.paths import DATA
from tools.search_quality import misses
from who_may.scene import EXPIRED, clock

pytestmark = pytest.mark.extended

QUERIES = DATA / "search_queries.tsv"
# The use case behind each kind's "Open" button.
OPENERS = {
    RecordKind.MINUTES: lambda hit: (live.get_record, {"text": hit.ref}),
    RecordKind.DECISION: lambda hit: (
        decisions.get_decision,
        {"number": int(hit.ref[2:])},
    ),
    RecordKind.ACTION: lambda hit: (action_queries.show, {"reference": hit.ref}),
    RecordKind.RECOMMENDATION: lambda hit: (
        recommendations.get_recommendation,
        {"text": hit.ref},
    ),
    RecordKind.SURVEY: lambda hit: (surveys.get_survey, {"survey_id": hit.id}),
    RecordKind.SECTION: lambda hit: (sections.history, {"name": hit.key}),
}


@pytest.fixture
def scene(database, load_scene):
    return load_scene(database)


@pytest.fixture
def member(database):
    return add_caller(database, import_sample_group(database), Role.MEMBER)


def exact_hits(scene, role, words):
    hits = []
    total = 1
    while len(hits) < total:
        page = scene.do(search, role, words=words, offset=len(hits))
        hits = hits + [hit for hit in page.hits if hit.is_exact]
        total = page.total
    return hits


def can_open(scene, role, record):
    use_case, arguments = OPENERS[record.kind](record)
    with suppress(NotAllowedError, NotFoundError):
        return bool(scene.do(use_case, role, **arguments))
    return False


@pytest.mark.slow
def test_each_role_finds_exactly_records_it_can_open(scene):
    for kind in OPENERS:
        with scene.database.read() as session:
            stored = records.load(session, kind, range(1, 100))
        matching = [r for r in stored if scene.marker in r.zones()]
        assert matching, kind
        for role in ("chair", "member", "observer", "external"):
            readable = {r.id for r in matching if can_open(scene, role, r)}
            hits = exact_hits(scene, role, f"in:{kind} {scene.marker}")
            nearest = scene.do(search, role, words=f"in:{kind} {scene.marker}s").hits

            assert {hit.record.id for hit in hits} == readable, (kind, role)
            assert all(can_open(scene, role, hit.record) for hit in nearest)
    with pytest.raises(NotAllowedError):
        scene.do(search, EXPIRED, words=scene.marker)


@pytest.mark.slow
def test_survey_answer_is_indexed_without_its_author(scene):
    assert exact_hits(scene, "member", "in:surveys money")
    values = {"text": "Beehives", "name": []}
    scene.do(surveys.answer, "author", survey_id=scene.ids.call_open, values=values)

    (hit,) = exact_hits(scene, "member", "beehives")

    assert (hit.record.id, hit.field) == (scene.ids.call_open, "answer")
    assert hit.passage == (("Beehives", True),)
    assert len(exact_hits(scene, "member", "in:surveys money")) == 1
    assert set(hit.record.zones()) == {"what", "is", "open", "scene", "beehives"}


@pytest.mark.slow
def test_erasure_updates_index_immediately(scene):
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


def test_imported_decision_with_a_successor_is_superseded(database, member):
    page = search(database, clock, member, words="in:decisions title")

    states = {hit.record.ref: hit.record.status for hit in page.hits}
    assert (states["D-11"], states["D-15"]) == ("superseded", "adopted")


def test_exact_matches_precede_inflections(database, member):
    page = search(database, clock, member, words="in:practices hospitals")

    flags = [hit.is_exact for hit in page.hits]
    assert flags == sorted(flags, reverse=True)
    assert 0 < page.total == sum(flags) < len(flags)
    assert len({hit.record.ref for hit in page.hits}) == len(flags)
    for hit in page.hits:
        marked = [text for text, is_match in (*hit.title, *hit.passage) if is_match]
        assert re.search("hospital|clinic", str(marked).lower())


def test_list_filters_narrow_search(database, member):
    page = search(database, clock, member, words="prescription country:Portugal")

    assert [hit.record.ref for hit in page.hits] == ["P-23"]


def test_nonsense_finds_nothing(database, member):
    for words in ("xqzzy", "beehive", "trombone giraffe", "D-999"):
        assert search(database, clock, member, words=words).hits == ()


@pytest.mark.slow
def test_synonyms_typos_and_other_languages_find_practice(database, member):
    # Model-written queries that were used while developing the ranking.
    assert len(misses(database, member, QUERIES)) <= 3


@pytest.mark.slow
@pytest.mark.parametrize("table", ["section_revision", "minutes"])
def test_markdown_is_found_and_shown_as_it_was_typed(scene, table):
    typed = "Quayside R&D is <5% of [all] costs, see x?a=1&copy=2"
    with scene.database.begin() as session:
        update = metadata.tables[table].update().values(body=markdown_block(typed))
        session.connection().execute(update)

    hit, *_ = exact_hits(scene, "chair", "quayside")

    assert " ".join(text for text, _ in hit.passage) == typed
    assert exact_hits(scene, "chair", "amp") == []
