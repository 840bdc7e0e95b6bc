"""Hostile and broken files are treated as text or rejected with all errors."""

import csv
import html
import json
import re

import markdown
import pytest

from bot.domain.common.errors import ImportRejectedError
from bot.domain.common.files import json_files
from bot.domain.common.text import decode_slack, normalise, normalise_line
from bot.domain.exchange.tables import csv_files
from bot.domain.group.models import Sig
from bot.services import exchange
from storage.group import sigs

from support.exchange.exchange_errors import (
    BROKEN,
    BROKEN_FORM_FIELDS,
    BROKEN_PARTS,
    part_case,
)
from support.exchange.exchange_files import (
    clock,
    export_json,
    find_record,
    import_errors,
    import_json,
    read_errors,
)
from support.exchange.exchange_full import full_group
from support.exchange.exchange_small import (
    AT,
    make_position,
    small_group,
    with_comments,
    with_minutes,
)
from support.paths import DATA

pytestmark = pytest.mark.extended

ADVERSARIAL = json.loads((DATA / "adversarial.json").read_text("utf-8"))
LISTS = {
    "practice": "practices",
    "recommendation": "recommendations",
    "action": "action_items",
}
MULTILINE_FIELDS = {"practice.description", "recommendation.statement"}


def insert_inputs(corpus, entry, without=()):
    """Insert an entry's inputs into the corpus and return their locations."""
    locations = []
    used = {}
    for item in entry["inputs"]:
        target = item["target"]
        if target in without:
            continue
        kind, field = target.split(".")
        index = used.get(target, 0)
        used[target] = index + 1
        target_record = corpus["white_paper"] if kind == "white_paper" else None
        target_record = target_record or corpus[LISTS[kind]][index]
        is_command = item["source"] == "command"
        value = decode_slack(item["value"]) if is_command else item["value"]
        target_record[field] = value
        stored = (
            normalise(value) if target in MULTILINE_FIELDS else normalise_line(value)
        )
        locations.append((kind, index, field, stored))
    return locations


def value_at(exported, location):
    kind, index, field, _ = location
    return (
        exported["white_paper"]
        if kind == "white_paper"
        else exported[LISTS[kind]][index]
    )[field]


@pytest.mark.slow
@pytest.mark.parametrize("entry", ADVERSARIAL["entries"], ids=lambda entry: entry["id"])
def test_hostile_text_round_trips_as_plain_text(database, corpus, tmp_path, entry):
    rejected = entry["checks"].get("rejected_fields", [])
    if rejected or entry["disposition"] == "reject":
        names = {name.split(".")[1] for name in rejected}
        hostile = json.loads(json.dumps(corpus))
        insert_inputs(hostile, entry)
        errors = import_errors(database, hostile)
        assert {problem.split(": ")[1] for problem in errors} == names
    locations = insert_inputs(corpus, entry, without=rejected)

    report = import_json(database, corpus)
    out = tmp_path / "some/where/out"
    before = files_below(tmp_path)
    paths = exchange.export(database, None, out)

    exported = json.loads((out / "convenor.json").read_text("utf-8"))
    for location in locations:
        assert value_at(exported, location) == location[3]
        assert without_guard(cell_of(out, location)) == without_guard(location[3])
    check_files(entry, paths, out)
    assert files_below(tmp_path) - before == set(paths)
    assert bool(report.warnings) == entry["checks"].get("duplicate_warning", False)
    assert import_json(database, corpus).is_empty


def files_below(folder):
    """Return all files below a folder, except the database's transient ones."""
    files = {path for path in folder.rglob("*") if path.is_file()}
    return files - set(folder.glob("convenor.db*"))


def cell_of(folder, location):
    """Return the CSV cell at a location; the paper's title is in no table."""
    kind, index, field, text = location
    if kind == "white_paper":
        return text
    with (folder / f"{LISTS[kind]}.csv").open(encoding="utf-8", newline="") as table:
        return list(csv.DictReader(table))[index][field]


def without_guard(text):
    return text.replace("'", "")


def check_files(entry, paths, folder):
    # File names are fixed: they never contain text from a record.
    names = {exchange.JSON_NAME, exchange.MARKDOWN_NAME, *csv_files({})}
    assert set(paths) == {folder / name for name in names}
    assert {path.name for path in folder.iterdir()} == names
    texts = {path.suffix: "" for path in paths}
    for path in paths:
        texts[path.suffix] += path.read_bytes().decode("utf-8")
    for pattern in entry["checks"].get("csv_must_not_match", ()):
        assert not re.search(pattern, texts[".csv"])
    for pattern in entry["checks"].get("md_must_not_match", ()):
        assert not re.search(pattern, texts[".md"])
    for pattern in entry["checks"].get("html_must_not_match", ()):
        assert not re.search(pattern, markdown.markdown(texts[".md"]))
    for text in texts.values():
        assert not re.search("[\x00-\x08\x0b-\x1f\x7f-\x9f]", text)


def test_csv_export_escapes_formulas(sqlite_database, corpus, tmp_path):
    corpus["practices"][0] |= {
        "title": "=1+1",
        "summary": '"=2+2',
        "description": "first\n-second\n=third;=fourth,@fifth\n+sixth",
        "organisation": "@SUM(A1)",
        "links": ["https://example.org/a,=b"],
    }
    import_json(sqlite_database, corpus)
    exchange.export(sqlite_database, None, tmp_path / "out")

    text = (tmp_path / "out/practices.csv").read_text("utf-8")
    assert not re.search(r'(?m)(?:^|[,;\t])"*[=+\-@]', text)
    row = next(csv.DictReader(text.splitlines(keepends=True)))
    assert row["title"] == "'=1+1"
    assert (
        row["description"].replace("'", "") == (corpus["practices"][0]["description"])
    )
    assert "\r" not in text


def test_markdown_export_escapes_hostile_titles(sqlite_database, corpus, tmp_path):
    titles = [
        "<script>alert(1)</script> & more",
        "# Heading *bold* _it_ `code`",
        "[click](javascript:alert(1)) ![x](y)",
        "1. item | cell ~~gone~~ ^up^ $x$ {#id}",
    ]
    for practice, title in zip(corpus["practices"], titles, strict=False):
        practice["title"] = title
    import_json(sqlite_database, corpus)
    exchange.export(sqlite_database, None, tmp_path / "out")

    text = (tmp_path / "out/convenor.md").read_text("utf-8")
    page = markdown.markdown(text, extensions=["extra", "sane_lists"])
    visible = html.unescape(re.sub(r"<[^>]+>", "", page))
    for title in titles:
        assert title in visible
    assert set(re.findall(r"<(\w+)", page)) <= {"h1", "h2", "ul", "li", "p", "strong"}


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        pytest.param(b"", "isn't valid JSON", id="empty"),
        pytest.param(b"practices:\n - id: P-1", "isn't valid JSON", id="yaml"),
        pytest.param(b'{"a": 1', "line 1, column", id="incomplete or damaged"),
        pytest.param(b'{"a": NaN}', "NaN is not a number", id="nan"),
        pytest.param(b"[]", "a single JSON object", id="list"),
        pytest.param(
            '{"a": 1}'.encode("utf-16")[:-1],
            "incomplete or damaged",
            id="half a letter",
        ),
        pytest.param(b"PK\x03\x04", "Excel or zip", id="a workbook"),
        pytest.param(b'{"a": 1, "a": 2}', "duplicate keys: a", id="repeated name"),
        pytest.param(b'{"a":' * 100 + b"1" + b"}" * 100, "deeply", id="deep"),
        pytest.param(b"[" * 100_000, "deeply", id="very deep"),
        pytest.param(
            b'{"a": 1' + b"0" * 5000 + b"}", "isn't valid JSON", id="huge number"
        ),
        pytest.param(b'{"schema_version": "2.0"}', "can only read 1.0", id="version"),
    ],
)
def test_non_exchange_file_gives_single_error(sqlite_database, data, expected):
    errors = import_errors(sqlite_database, data)

    assert len(errors) == 1
    assert expected in errors[0]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be"])
def test_import_accepts_bom_utf16_and_crlf(sqlite_database, corpus, encoding):
    import_json(sqlite_database, corpus)
    text = json.dumps(corpus, ensure_ascii=False, indent=2).replace("\n", "\r\n")

    assert import_json(sqlite_database, text.encode(encoding)).is_empty


@pytest.mark.parametrize(("corrupt", "expected"), BROKEN.values(), ids=BROKEN)
def test_errors_name_record_field_and_reason(corpus, corrupt, expected):
    corrupt(corpus)

    errors = read_errors(corpus)

    for reason in expected:
        assert any(problem.startswith(reason) for problem in errors), errors


def test_import_is_rejected_with_the_same_errors(sqlite_database, corpus):
    corrupt, _ = BROKEN["empty after normalising"]
    corrupt(corpus)

    assert import_errors(sqlite_database, corpus) == read_errors(corpus)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("corrupt", "expected"), BROKEN_FORM_FIELDS.values(), ids=BROKEN_FORM_FIELDS
)
def test_fields_are_validated_like_their_forms(corrupt, expected):
    group = full_group()
    corrupt(group)

    (problem,) = read_errors(group)

    assert problem.startswith(expected)


def test_duplicates_are_reported(sqlite_database):
    group = full_group()
    group["sig"]["objectives_history"][0]["revision"] = 2
    group["offers"][1]["id"] = "offer-1"

    errors = import_errors(sqlite_database, group)

    assert errors == [
        "sig.objectives_history: Revision 2 appears twice.",
        "offers[0] offer-1: id: offer-1 appears twice.",
        "offers[1] offer-1: id: offer-1 appears twice.",
    ]


@pytest.mark.slow
def test_all_errors_in_large_file_are_reported(sqlite_database, corpus):
    template = corpus["practices"][0]
    practices = [
        template | {"id": f"P-{number}", "title": "x" * 101 if number % 2 else "fine"}
        for number in range(1, 5001)
    ]
    errors = import_errors(sqlite_database, corpus | {"practices": practices})

    titles = [problem for problem in errors if ": title: " in problem]
    assert len(titles) == 2500
    assert titles[-1] == (
        "practices[4998] P-4999: title: That's 101 characters; the limit is 100."
    )


@pytest.mark.slow
def test_large_file_is_imported(database, corpus):
    template = corpus["practices"][0]
    practices = [
        template | {"id": f"P-{number:02}", "title": f"Practice {number}"}
        for number in range(1, 1001)
    ]
    actions = [
        corpus["action_items"][14] | {"id": f"A-{number}"} for number in range(1, 201)
    ]
    value = corpus | {"practices": practices, "action_items": actions}
    report = import_json(database, value)

    assert len(report.added["practices"]) == 1000


def test_misspelt_field_gives_warning(sqlite_database, corpus):
    find_record(corpus, "practices", "P-01")["visiblity"] = "sig_only"
    corpus["white_paper"]["sections"][2]["lockd"] = True
    corpus["members"] = [
        {"id": "m", "role": "member", "name": "m", "cluster": None, "expires": "x"}
    ]

    report = import_json(sqlite_database, corpus)

    assert report.warnings == (
        "m: unknown field expires.",
        "P-01: unknown field visiblity.",
        "Executive summary: unknown field lockd.",
    )


def test_misspelt_consent_field_is_rejected(sqlite_database, corpus):
    find_record(corpus, "practices", "P-01")["consent"]["withdrawn_at"] = "2021-09-01"

    errors = import_errors(sqlite_database, corpus)

    assert errors == ["practices[0] P-01: consent.withdrawn_at: Unknown field."]


def test_oversized_file_is_rejected(sqlite_database, tmp_path, monkeypatch):
    monkeypatch.setattr(json_files, "MAX_BYTES", 2**20)
    monkeypatch.setattr(exchange, "MAX_BYTES", 2**20)
    (tmp_path / "large.json").write_bytes(b" " * (2**20 + 2))

    with pytest.raises(ImportRejectedError, match="larger than 1 MB"):
        exchange.import_file(sqlite_database, clock, tmp_path / "large.json")


def test_overflowing_number_is_rejected(sqlite_database, corpus):
    data = json.dumps(corpus)[:-1] + ', "x": [1.5, -1e999]}'

    errors = import_errors(sqlite_database, data.encode())

    assert errors == ["The file isn't valid JSON: -1e999 is too large a number."]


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
def test_year_out_of_range_is_rejected(sqlite_database, corpus, part, value, where):
    corpus[part][0].pop("starts_utc", None)
    corpus[part][0][where.rpartition(" ")[2]] = value

    errors = import_errors(sqlite_database, corpus)

    assert errors == [f"{where}: Enter a year from 1900 to 2200."]


@pytest.mark.parametrize(
    "value", [{}, {"name": "x", "version": "1.0", "practises": []}]
)
def test_file_without_known_records_is_rejected(sqlite_database, value):
    (error,) = import_errors(sqlite_database, value)

    assert error == (
        "I can't find any records in this file. Please use a file created by "
        "convenor export."
    )


@pytest.mark.parametrize(
    "text", ["＝1+1", "＋1", "－1", "＠SUM(A1)", " =1+1", "\u00a0=1", '" =1', "a; =1"]
)
def test_csv_escapes_formulas_behind_spaces_or_full_width_signs(text):
    table = csv_files({"themes": [{"id": "x", "label": text}]})["themes.csv"]

    sign = next(char for char in "=＝＋－＠" if char in text)
    assert f"'{sign}" in table


HOSTILE = [
    given["value"]
    for entry in json.loads((DATA / "adversarial.json").read_text("utf-8"))["entries"]
    for given in entry["inputs"]
]


@pytest.mark.slow
@pytest.mark.parametrize("case", BROKEN_PARTS.values(), ids=BROKEN_PARTS)
def test_errors_in_nested_records_are_reported(case):
    group = full_group()
    corrupt, prefix, reason = part_case(case)
    corrupt(group)

    errors = read_errors(group)

    assert any(error.startswith(prefix) and reason in error for error in errors), errors


def test_hostile_text_in_nested_records_round_trips(database, tmp_path):
    with database.begin() as session:
        source, target = (sigs.add(session, Sig()).id for _ in range(2))
    file = with_minutes(with_comments(small_group()))
    base = {"section": "methodology", "said_at": AT}
    for index, text in enumerate(HOSTILE):
        comment = base | {
            "id": f"h-{index}",
            "text": text[:900],
            "proposal": text[:900],
        }
        file["white_paper"]["comments"].append(comment | {"answer": text[:150]})
        note = {"position": index + 3, "text": text[:900]}
        file["meetings"][0]["notes"].append(note)
        answer = {"revision": 1, "text": text[:600], "person": "m"}
        file["meetings"][0].setdefault("answers", []).append(answer)
    objection = make_position("d", "object", reason="\n".join(HOSTILE)[:300])
    file["recommendations"][0]["rounds"][0]["positions"].append(objection)

    import_json(database, file, sig_id=source)
    first = export_json(database, tmp_path / "one", source)
    import_json(database, first, sig_id=target)

    assert export_json(database, tmp_path / "two", target) == first
    assert import_json(database, first, sig_id=source).is_empty
    assert import_json(database, file, sig_id=source).is_empty
    comments = first["white_paper"]["comments"][-len(HOSTILE) :]
    assert [item["text"] for item in comments] == [
        normalise(item[:900]) for item in HOSTILE
    ]
