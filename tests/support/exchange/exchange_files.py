"""Import and export helpers for tests, and the corpus."""

import json
from datetime import UTC, datetime

import pytest

from bot.domain.common.errors import ImportRejectedError
from bot.domain.common.files.json_files import decode
from bot.domain.exchange.documents import ExchangeDocument
from bot.domain.exchange.parsing import read
from bot.services import exchange
from storage.group import sigs

from support.databases import database_cache
from support.paths import DATA

# The tests use the demo's sample group, so there is only one to maintain.
CORPUS = DATA / "test_group.json"


def clock():
    return datetime(2026, 11, 21, 12, tzinfo=UTC)


def load_corpus():
    return json.loads(CORPUS.read_text("utf-8"))


def import_json(database, value, **options):
    """Import a file given as bytes or as JSON values."""
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return exchange.import_file(database, clock, data, **options)


def seed_database(database, value):
    """Populate a database as if the file had been imported into an empty one."""
    data = json.dumps(value).encode()
    database_cache.populate_cached(database, data, lambda: import_json(database, data))


def export_json(database, folder, sig_id=None):
    """Export and return the JSON values."""
    exchange.export(database, sig_id, folder)
    return json.loads((folder / exchange.JSON_NAME).read_text("utf-8"))


def import_errors(database, value):
    """Import a file that must be rejected entirely, and return the errors."""
    with database.read() as session:
        before = sigs.all_sigs(session)
    with pytest.raises(ImportRejectedError) as caught:
        import_json(database, value)
    with database.read() as session:
        assert sigs.all_sigs(session) == before
    return list(caught.value.problems)


def read_errors(value):
    """Return the errors in a file for a new group, without a database."""
    raw = decode(json.dumps(value).encode())
    _, problems, _ = read(raw, ExchangeDocument(), today=clock().date())
    return list(problems)


def find_record(value, name, key):
    """Return the record of a list by its identifier."""
    return next(item for item in value[name] if item["id"] == key)
