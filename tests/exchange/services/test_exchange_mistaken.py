"""Misspelt, oversized or mistyped values are reported or made harmless."""

import json

import pytest

from bot.domain.common import json_files
from bot.domain.common.errors import ImportRejectedError
from bot.domain.exchange.tables import csv_files
from bot.services import exchange

from support.exchange_files import clock, problems_of, record, take, the_corpus


@pytest.fixture
def corpus():
    return the_corpus()


def test_a_misspelt_field_is_a_doubt(sqlite_database, corpus):
    record(corpus, "practices", "P-01")["visiblity"] = "sig_only"
    corpus["white_paper"]["sections"][2]["lockd"] = True
    corpus["members"] = [
        {"id": "m", "role": "member", "name": "m", "cluster": None, "expires": "x"}
    ]

    report = take(sqlite_database, corpus)

    assert report.doubts == (
        "m: unknown field expires.",
        "P-01: unknown field visiblity.",
        "Executive summary: unknown field lockd.",
    )


def test_a_misspelt_field_of_a_consent_is_refused(sqlite_database, corpus):
    record(corpus, "practices", "P-01")["consent"]["withdrawn_at"] = "2021-09-01"

    found = problems_of(sqlite_database, corpus)

    assert found == ["practices[0] P-01: consent.withdrawn_at: Unknown field."]


def test_of_a_file_on_disk_no_more_than_the_limit_is_read(
    sqlite_database, tmp_path, monkeypatch
):
    monkeypatch.setattr(json_files, "MAX_BYTES", 2**20)
    monkeypatch.setattr(exchange, "MAX_BYTES", 2**20)
    (tmp_path / "large.json").write_bytes(b" " * (2**20 + 2))

    with pytest.raises(ImportRejectedError, match="larger than 1 MB"):
        exchange.import_file(sqlite_database, clock, tmp_path / "large.json")


def test_a_number_that_is_too_large_is_refused(sqlite_database, corpus):
    data = json.dumps(corpus)[:-1] + ', "x": [1.5, -1e999]}'

    found = problems_of(sqlite_database, data.encode())

    assert found == ["The file isn't valid JSON: -1e999 is too large a number."]


@pytest.mark.parametrize(
    ("part", "value", "where"),
    [
        pytest.param(
            "practices",
            "0001-01-01T00:00:00+14:00",
            "practices[0] P-01: submitted_at",
            id="submitted",
        ),
        pytest.param(
            "meetings",
            "0001-01-01T00:00",
            "meetings[0] M-2021-01: starts_local",
            id="first year",
        ),
        pytest.param(
            "meetings",
            "9999-12-31T23:59",
            "meetings[0] M-2021-01: starts_local",
            id="last year",
        ),
    ],
)
def test_a_year_that_cannot_be_meant_is_a_problem(
    sqlite_database, corpus, part, value, where
):
    corpus[part][0].pop("starts_utc", None)
    corpus[part][0][where.rpartition(" ")[2]] = value

    found = problems_of(sqlite_database, corpus)

    assert found == [f"{where}: Enter a year from 1900 to 2200."]


@pytest.mark.parametrize(
    "value", [{}, {"name": "x", "version": "1.0", "practises": []}]
)
def test_a_file_without_anything_known_is_refused(sqlite_database, value):
    (found,) = problems_of(sqlite_database, value)

    assert found == (
        "I can't find any records in this file. Please use a file created by "
        "convenor export."
    )


@pytest.mark.parametrize(
    "text", ["＝1+1", "＋1", "－1", "＠SUM(A1)", " =1+1", "\u00a0=1", '" =1', "a; =1"]
)
def test_no_cell_hides_a_formula_behind_a_space_or_a_wide_sign(text):
    table = csv_files({"themes": [{"id": "x", "label": text}]})["themes.csv"]

    sign = next(each for each in "=＝＋－＠" if each in text)
    assert f"'{sign}" in table
