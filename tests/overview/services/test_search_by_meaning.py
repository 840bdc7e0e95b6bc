"""Search with the real model, which `make semantic` downloads."""

import json
import os
import shutil
import signal
from contextlib import closing
from types import SimpleNamespace

import pytest
import sqlalchemy as sa
from typer.testing import CliRunner

from bot import sandbox
from bot.cli.application import app
from bot.cli.search_checks import check_search_model
from bot.domain.common.errors import UnavailableError
from bot.domain.common.permissions import Role
from bot.embeddings import files
from bot.embeddings.model import MEGABYTES, PATIENT_SECONDS, SearchModel, search_model
from bot.memory import budget
from bot.services.overview.search import refresh_index, refresh_vectors, search
from storage.overview.privacy import erasure
from storage.overview.search import vectors
from storage.tables import metadata
from storage.tables.search import VECTOR

from support.factories import NOW
from support.groups import add_caller
from support.paths import DATA
from support.practices import search_sets
from tools import search_quality

EXAMPLES = search_sets.examples("tuning")[:3]
HACKERS = "preparing for hackers"
slow = pytest.mark.slow


@pytest.fixture(autouse=True)
def _switch_off():
    yield
    search_model.use("")


@pytest.fixture
def model():
    files.locate(files.DEFAULT_MODEL)  # says what is missing
    search_model.use(files.DEFAULT_MODEL)
    return search_model


@pytest.fixture
def group(database, tmp_path):
    sig = search_sets.import_examples(
        database, tmp_path, EXAMPLES, visibility="sig_only"
    )
    member = add_caller(database, sig, Role.MEMBER)

    def find(words, caller=member, seconds=PATIENT_SECONDS):
        return search(database, lambda: NOW, caller, words=words, model_seconds=seconds)

    return SimpleNamespace(sig=sig, find=find)


@pytest.fixture
def encoded(model, database, group):
    assert not refresh_vectors(database, seconds=120)
    return group


def stored_vectors(database):
    query = sa.select(VECTOR.c.record_id, VECTOR.c.vectors)
    with database.read() as session:
        rows = session.connection().execute(query.where(VECTOR.c.kind == "practices"))
        return dict(map(tuple, rows))


def rewrite_first_practice(database, **values):
    table = metadata.tables["practice_revision"]
    first = min(stored_vectors(database))
    with database.begin() as session:
        update = table.update().where(table.c.practice_id == first)
        session.connection().execute(update.values(**values))
    refresh_index(database)
    return first


def refs(results):
    return [hit.record.ref for hit in results.hits]


@slow
def test_encoder_agrees_with_sentence_transformers():
    """The vectors are from sentence-transformers 6.3, rounded to four decimals."""
    from bot.embeddings.encoder import Encoder  # noqa: PLC0415 - needs the extra

    encoder = Encoder(files.locate(files.DEFAULT_MODEL))
    for line in (DATA / "search" / "reference_vectors.jsonl").read_text().splitlines():
        expected = json.loads(line)
        vector = encoder.embed(expected["text"]).tolist()
        assert vector == pytest.approx(expected["vector"], abs=0.003)


@slow
def test_quality_on_unseen_topics(model, sqlite_database, tmp_path):
    examples = search_sets.examples("test")
    sig = search_sets.import_examples(sqlite_database, tmp_path, examples)
    chair = add_caller(sqlite_database, sig, Role.CHAIR)
    refresh_vectors(sqlite_database, seconds=240)

    failed = search_quality.failures(sqlite_database, chair, "test")

    kinds = [query.kind for query in failed]
    assert kinds.count("meaning") <= 5
    assert kinds.count("none") <= 2
    assert kinds.count("exact") == 0


@slow
def test_meaning_is_found_only_within_permissions(database, encoded):
    guest = add_caller(database, encoded.sig, Role.EXTERNAL, user="UGUEST")

    (best, *others) = encoded.find(HACKERS).hits

    assert (best.record.ref, best.is_exact, best.is_weak) == ("P-1", False, False)
    assert all(hit.is_weak for hit in others)
    assert encoded.find(HACKERS, guest).hits == ()


@slow
def test_end_of_long_text_is_found_and_shown(database, encoded):
    filler = "The steering committee met again and approved the annual budget. " * 18
    ending = "Dogs visit sick children on the ward and comfort them. " * 4
    rewrite_first_practice(database, description=filler + ending)
    refresh_vectors(database)

    best = encoded.find("pet therapy").hits[0]

    assert best.record.ref == "P-1"
    assert "Dogs" in best.passage[0].text


@slow
def test_search_uses_words_while_model_hangs_then_recovers(model, encoded):
    os.kill(model._process.pid, signal.SIGSTOP)
    results = encoded.find("ransomwear", seconds=0.05)
    assert results.is_partial
    assert refs(results) == ["P-1"]

    stuck = model._process
    stuck.kill()
    stuck.wait()

    assert refs(encoded.find(HACKERS))[0] == "P-1"


@slow
def test_heavy_job_takes_back_the_models_memory(model, encoded):
    process = model._process
    assert budget._reserved["search model"] == MEGABYTES

    with sandbox.exclusive():
        assert process.poll() is not None
        assert budget._reserved["search model"] == 0
        assert encoded.find(HACKERS).is_partial

    assert refs(encoded.find(HACKERS))[0] == "P-1"


@slow
def test_idle_model_exits_and_restarts():
    model = SearchModel(idle_seconds=0.2)
    model.use(files.DEFAULT_MODEL)
    vector = model.encode("Hospital")

    assert model._process.wait(30) == 0
    assert model.encode("Hospital") == vector
    model.stop()


@slow
def test_corrupt_model_is_reported_and_search_goes_on(database, group, tmp_path):
    for name in (files.CONFIG, files.TOKENIZER):
        shutil.copy(files.locate(files.DEFAULT_MODEL) / name, tmp_path)
    (tmp_path / files.WEIGHTS).write_bytes(b"not a model")
    search_model.use(str(tmp_path))

    assert not refresh_vectors(database)
    assert refs(group.find("ransomware")) == ["P-1"]
    assert "may be corrupt" in check_search_model(str(tmp_path)).advice
    assert check_search_model(files.DEFAULT_MODEL).advice is None


@slow
def test_parsers_fit_their_memory_with_numpy_installed():
    with closing(sandbox.Sandbox(megabytes=130)) as pool:
        pool.run(exec, "import openpyxl; openpyxl.Workbook()")

        assert pool.run(eval, "__import__('sys').modules['numpy']") is None


def test_missing_model_is_logged_once(database, group, tmp_path, caplog):
    search_model.use(str(tmp_path))

    for _ in range(2):
        assert not refresh_vectors(database)

    assert refs(group.find("ransomware")) == ["P-1"]
    assert caplog.text.count("Search is using words only") == 1


def test_changed_text_loses_vectors_even_while_being_encoded(database, group):
    refresh_index(database)
    filled = []
    with database.begin() as session:
        while pending := vectors.next_pending(session, "model"):
            vectors.fill(session, pending, "model", b"old")
            filled.append(pending)

    changed = rewrite_first_practice(database, problem="A name has been removed.")
    with database.begin() as session:
        for pending in filled:
            vectors.fill(session, pending, "model", b"late")

    stored = stored_vectors(database)
    assert stored.pop(changed) is None
    assert [*stored.values()] == [b"late", b"late"]


def test_erasing_group_deletes_its_vectors(database, group):
    refresh_index(database)
    assert len(stored_vectors(database)) == 3

    with database.begin() as session:
        erasure.erase_group(session, group.sig.id)

    with database.read() as session:
        assert session.connection().execute(VECTOR.select()).all() == []


def test_file_with_wrong_checksum_is_deleted(tmp_path):
    blob = tmp_path / "blob"
    blob.write_bytes(b"truncated")
    link = tmp_path / files.WEIGHTS
    link.symlink_to(blob)

    with pytest.raises(UnavailableError, match="wrong checksum"):
        files._verify(link, files._DEFAULT_SHA256[files.WEIGHTS])

    assert [*tmp_path.iterdir()] == []


@pytest.mark.parametrize(
    ("name", "words", "match"),
    [
        ("", "ransomware drills", "exact"),
        pytest.param(files.DEFAULT_MODEL, HACKERS, "near", marks=slow),
    ],
)
def test_command_updates_index_and_prints_json(database_url, group, name, words, match):
    result = CliRunner().invoke(
        app,
        ["search", *words.split(), "--json", "--database-url", database_url],
        env={"CONVENOR_SEARCH_MODEL": name},
    )

    first = json.loads(result.stdout)[0]
    assert (first["ref"], first["title"]) == ("P-1", "Ransomware drills")
    assert first["snippet"].startswith("An attack encrypted")
    assert first["match"] == match
