"""Each table either round-trips through an export or has a reason for exclusion."""

from collections import Counter

import pytest
import sqlalchemy as sa

from storage.tables import metadata

from support.exchange.exchange_files import export_json, import_json, seed_database
from support.exchange.exchange_full import full_group
from support.exchange.exported_tables import EXCLUDED, EXPORTED
from support.paths import ROOT

DOCUMENT = ROOT / "docs" / "exchange-format.md"
# A column with only these values is not exercised by the full group.
_EMPTY_VALUES = {"None", "''", "[]", "{}", "False", "0"}


@pytest.fixture
def full_db(database):
    seed_database(database, full_group())
    return database


def count_values(database):
    """Count each column's values; for ids, only whether they are set."""
    counts = {}
    with database.read() as session:
        for table, columns in exported_columns().items():
            rows = session.connection().execute(sa.select(*columns)).all()
            for index, column in enumerate(columns):
                is_link = column.primary_key or bool(column.foreign_keys)
                values = [row[index] for row in rows]
                if is_link:
                    values = [value is not None for value in values]
                counts[f"{table.name}.{column.name}"] = Counter(map(repr, values))
    return counts


def exported_columns():
    """Return the exported columns, by table."""
    return {
        metadata.tables[name]: [
            column for column in metadata.tables[name].c if column.name not in excluded
        ]
        for name, excluded in EXPORTED.items()
    }


def test_every_table_is_exported_or_excluded_with_reason():
    tables = [*EXPORTED, *EXCLUDED]

    assert sorted(tables) == sorted(metadata.tables)
    assert all(len(reason.split()) > 2 for reason in EXCLUDED.values())


def test_excluded_columns_exist_and_have_reasons():
    for name, excluded in EXPORTED.items():
        assert excluded.keys() <= set(metadata.tables[name].c.keys()), name
        assert all(len(reason.split()) > 2 for reason in excluded.values()), name


@pytest.mark.extended
def test_full_group_fills_every_exported_column(full_db):
    """Ensure that a column added later is also added to the exchange format."""
    empty = [
        name
        for name, counts in count_values(full_db).items()
        if not counts.keys() - _EMPTY_VALUES
    ]

    assert empty == []


@pytest.mark.slow
def test_every_exported_column_round_trips(full_db, second_database, tmp_path):
    import_json(second_database, export_json(full_db, tmp_path / "out"))

    source = count_values(full_db)
    target = count_values(second_database)
    assert {name for name in source if target[name] != source[name]} == set()
