"""The search index follows every change, whatever code made it."""

import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from bot.compat.adapters import search as released
from bot.domain.common.permissions import Role
from bot.services.overview.search import refresh_index, search
from storage import migrate
from storage.common.database import open_database
from storage.tables import search as tables

from support.databases import postgres
from support.exchange.exchange_files import import_json, load_corpus
from support.factories import NOW
from support.groups import add_caller, import_sample_group

pytestmark = pytest.mark.extended

OLDER = "0002"


@pytest.fixture
def sig(database):
    return import_sample_group(database)


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR)


def find_refs(database, caller, words):
    page = search(database, lambda: NOW, caller, words=f"in:practices {words}")
    return [hit.record.ref for hit in page.hits if hit.is_exact]


def run(database, statement):
    with database.begin() as session:
        session.connection().exec_driver_sql(statement)


def dump_index(database):
    """Return the index without its row ids."""
    refresh_index(database)
    with database.read() as session:
        run = session.connection().exec_driver_sql
        tokens = "tokens"
        if database.is_sqlite:
            tokens = "(SELECT tokens FROM {}_fts WHERE rowid = d.id)"
        return [
            sorted(run(f"SELECT {names}, {tokens.format(table)} FROM {table} d").all())  # noqa: S608
            for table, names in (
                ("search_document", "kind, record_id, revision, state, day, size"),
                ("search_word", "sig_id, word, documents"),
            )
        ]


@pytest.mark.slow
def test_imported_text_is_found_immediately(database, sig, chair):
    corpus = load_corpus()
    corpus["practices"][0]["title"] = "Beehives on hospital roofs"

    import_json(database, corpus)

    assert find_refs(database, chair, "beehives") == ["P-1"]
    assert find_refs(database, chair, "digital prescriptions 97 beehives") == ["P-1"]


def test_released_calls_index_what_was_never_queued(database, sig, chair):
    def retitle(title):
        run(database, f"UPDATE practice_revision SET title = '{title}' WHERE id = 1")  # noqa: S608
        run(database, "DELETE FROM search_queue")

    (hit,) = search(database, lambda: NOW, chair, words="P-1").hits
    retitle("Beehives")
    for sig_id, expected in (sig.id + 1, []), (sig.id, ["P-1"]):
        with database.begin() as session:
            released.index_group(session, sig_id)
        assert find_refs(database, chair, "beehives") == expected

    retitle("Orchards")
    with database.begin() as session:
        released.index_practice(session, hit.record.practice)
    assert find_refs(database, chair, "orchards") == ["P-1"]


def test_edited_practice_keeps_its_rank(database, sig, chair):
    before = find_refs(database, chair, "eprescription")
    run(database, "UPDATE practice_revision SET evidence = 'New' WHERE practice_id = 1")

    assert "P-1" in before[1:]
    assert find_refs(database, chair, "eprescription") == before


def test_imported_theme_label_is_found(database, sig, chair):
    corpus = load_corpus()
    corpus["themes"][0]["label"] = "Beekeeping"

    import_json(database, {"themes": corpus["themes"]})

    assert len(find_refs(database, chair, "beekeeping")) == 5


def test_renamed_theme_is_found_by_new_name(database, sig, chair):
    refresh_index(database)
    run(database, "UPDATE theme SET label = 'Beekeeping' WHERE slug = 'eprescription'")

    assert len(find_refs(database, chair, "beekeeping")) == 5
    assert len(find_refs(database, chair, "eprescription")) == 5  # by its slug


def test_deleted_practice_leaves_no_words(database, sig):
    assert "digiretsept" in str(dump_index(database))

    run(database, "DELETE FROM practice WHERE number = 1")

    assert "digiretsept" not in str(dump_index(database))


CHANGES = (
    "UPDATE practice_revision SET summary = 'Bees' WHERE id < 4",
    "UPDATE practice SET status = 'withdrawn' WHERE id = 5",
    "DELETE FROM practice_theme WHERE revision_id = 6",
    "DELETE FROM practice_network WHERE revision_id > 12",
    "UPDATE theme SET label = 'Wasps' WHERE id = 2",
    "UPDATE network SET name = 'Hornets ' || id",
    "UPDATE organisation SET name = 'Ants ' || id",
    "UPDATE meeting SET title = 'Moths' WHERE id = 1",
    "UPDATE agenda_item SET title = 'Beetles' WHERE meeting_id = 2",
    "UPDATE decision SET text = 'Flies' WHERE id = 1",
    "UPDATE action_item SET detail = 'Gnats' WHERE id = 1",
    "UPDATE recommendation SET statement = 'Midges' WHERE id = 1",
    "UPDATE section SET title = 'Crickets' WHERE id = 1",
    "UPDATE section_revision SET body = 'Locusts'",
)


@pytest.mark.slow
def test_index_equals_rebuild_after_raw_sql_changes(database, sig):
    updated = dump_index(database)
    for change in CHANGES:
        before = updated
        run(database, change)
        updated = dump_index(database)
        assert updated != before, change

    with database.begin() as session:
        tables.drop(session.connection())
        tables.create(session.connection())

    assert dump_index(database) == updated


def test_concurrent_searches_index_each_change_once(database, sig, chair):
    with ThreadPoolExecutor(3) as pool:
        pages = pool.map(lambda _: find_refs(database, chair, "prescription"), range(3))

    assert [len(page) for page in pages] == [5, 5, 5]
    assert (sig.id, "digiretsept", 1) in [row[:3] for row in dump_index(database)[1]]


@pytest.fixture(params=["sqlite", "postgresql"])
def older_url(request, migrated_sqlite, shared_databases, tmp_path):
    """The URL of an empty database whose schema the test may change."""
    if request.param == "sqlite":
        yield f"sqlite:///{shutil.copy(migrated_sqlite, tmp_path)}"
        return
    server = request.getfixturevalue("postgresql_server")
    template = shared_databases.get("postgresql")
    with postgres.new_database(server, template=template) as url:
        yield url


@pytest.mark.slow
def test_existing_practices_are_found_after_upgrade(older_url):
    migrate.upgrade(older_url)
    database = open_database(older_url)
    chair = add_caller(database, import_sample_group(database), Role.CHAIR)
    before = find_refs(database, chair, "prescription")
    database.close()
    migrate.downgrade(older_url, OLDER)

    migrate.upgrade(older_url)

    database = open_database(older_url)
    assert find_refs(database, chair, "prescription") == before
    assert len(before) == 5
    database.close()
