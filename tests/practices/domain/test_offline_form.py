"""Parsing completed offline forms."""

import json
import re
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import (
    LIMITS,
    EvidenceLevel,
    Funding,
    GeographicScope,
    PracticeContent,
    PracticeType,
    TransferReadiness,
    TwinningRole,
    tidy,
)
from bot.domain.practices.content import TARGET_GROUPS, PracticeStage
from bot.domain.practices.offline_form import MAX_BYTES, read
from templates.practices import offline_form

from support.paths import DATA
from support.practices.filled_forms import (
    ANSWERS,
    EMPTY,
    LABELS,
    QUESTIONS,
    TABLE,
    TEXTS,
    answers_of,
    as_markdown,
    as_table,
)

ADVERSARIAL = json.loads((DATA / "adversarial.json").read_text("utf-8"))["entries"]


def parse_form(text, name="form.md"):
    return read(name, text.encode() if isinstance(text, str) else text, QUESTIONS)


def problems_of(form):
    return [str(problem) for problem in form.problems]


def any_text(limit):
    chars = st.sampled_from(list("#>\\-*;,\"'`=\n\r\t |_éõ🇪🇪\u200b"))
    lines = st.sampled_from(
        ["## Title", "# Practice", "> Help: x", "\\# a", "- b", '"']
    )
    text = st.one_of(st.text(), st.text(chars), st.lists(lines).map("\n".join))
    return text.map(lambda text: text[:limit])


CONTENTS = st.builds(
    PracticeContent,
    **{name: any_text(LIMITS[name]) for name in TEXTS},
    language=st.none() | st.sampled_from(sorted(LANGUAGES)),
    country=st.none() | st.sampled_from(sorted(COUNTRIES)),
    themes=st.lists(
        st.sampled_from([theme.slug for theme in DEFAULT_THEMES]),
        max_size=5,
        unique=True,
    ).map(tuple),
    target_groups=st.lists(st.sampled_from(TARGET_GROUPS), unique=True).map(tuple),
    scope=st.none() | st.sampled_from(GeographicScope),
    type=st.none() | st.sampled_from(PracticeType),
    stage=st.none() | st.sampled_from(PracticeStage),
    evidence_level=st.none() | st.sampled_from(EvidenceLevel),
    transfer_readiness=st.none() | st.sampled_from(TransferReadiness),
    start=st.none() | st.sampled_from(["2019", "2020-02", "2020-02-29"]),
    end=st.none() | st.sampled_from(["2021", "2022-12-31"]),
    valid_as_of=st.none() | st.just("2026-03"),
    trl=st.none() | st.integers(1, 9),
    twinning_role=st.none() | st.sampled_from(TwinningRole),
    links=st.lists(
        st.sampled_from(["https://example.org/a?b=1", "http://xn--e1afmkfd.example"]),
        max_size=5,
    ).map(tuple),
    funding=st.none()
    | st.builds(
        Funding,
        total=st.none() | st.integers(500, 10**12),
        eu=st.none() | st.integers(0, 500),
        currency=st.sampled_from(["EUR", "DKK"]),
        programme=st.none() | st.just("Interreg"),
        grant=st.none() | st.just("101016000"),
    ),
)


@pytest.mark.slow
@settings(max_examples=75)
@given(CONTENTS)
def test_any_content_round_trips_through_form(content):
    content = tidy(content)
    content = replace(content, title_original=content.title_original or None)
    answers = answers_of(content)
    if not answers:
        return

    for name, text in (("f.md", as_markdown(answers)), ("f.csv", as_table(answers))):
        form = parse_form(text, name)

        assert problems_of(form) == []
        (practice,) = form.practices
        assert practice.content == content


@settings(max_examples=60)
@given(st.text() | any_text(4000), st.sampled_from(["a.md", "b.csv", "c.txt"]))
def test_any_text_is_parsed_or_rejected(text, name):
    try:
        form = parse_form(text.encode("utf-8", "replace"), name)
    except InvalidInputError:
        return
    assert form.is_valid or form.problems


@pytest.mark.extended
@settings(max_examples=60)
@given(st.binary(), st.sampled_from(["a.md", "b.csv"]))
def test_any_bytes_are_parsed_or_rejected(data, name):
    try:
        form = parse_form(data, name)
    except InvalidInputError as error:
        form = error
    assert form


def hostile_cases():
    for entry in ADVERSARIAL:
        for number, case in enumerate(entry["inputs"]):
            kind, _, name = case["target"].partition(".")
            if kind == "practice" and name in TEXTS:
                yield pytest.param(name, case["value"], id=f"{entry['id']}-{number}")


@pytest.mark.parametrize(("name", "value"), list(hostile_cases()))
@pytest.mark.parametrize("write", [as_markdown, as_table])
def test_hostile_value_stays_in_its_field_or_is_rejected(write, name, value):
    text = write(ANSWERS | {name: value})
    file = "form.md" if write is as_markdown else "form.csv"

    form = parse_form(text.encode("utf-8", "replace"), file)

    plain = parse_form(write(ANSWERS), file).practices[0].content
    expected = tidy(replace(plain, **{name: value}))
    if len(getattr(expected, name)) > LIMITS[name]:
        assert [problem.field for problem in form.problems] == [LABELS[name]]
        return
    assert problems_of(form) == []
    assert form.practices[0].content == expected


def test_markdown_and_csv_yield_same_practice():
    from_text = parse_form(as_markdown(ANSWERS))
    from_table = parse_form(as_table(ANSWERS), "form.CSV")

    assert from_text.is_valid
    assert from_text.practices == from_table.practices
    assert from_text.practices[0].content.themes == ("telehealth",)
    assert from_text.practices[0].content.country == "EE"
    assert from_text.practices[0].missing == ()
    assert from_text.digest != from_table.digest


@pytest.mark.parametrize("separator", [";", ",", "\t"])
@pytest.mark.parametrize("newline", ["\r\n", "\n"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_csv_dialects_and_encodings_are_read(separator, newline, encoding):
    text = as_table(ANSWERS, separator=separator, newline=newline)

    form = parse_form(text.encode(encoding), "form.csv")

    assert problems_of(form) == []
    assert form.practices == parse_form(as_table(ANSWERS), "form.csv").practices


def test_windows_1252_is_read_with_note():
    text = as_table(ANSWERS | {"title": "Pôle santé – “õ”"})

    form = parse_form(text.encode("cp1252"), "form.csv")

    assert form.practices[0].content.title == "Pôle santé – “õ”"
    assert "Windows-1252" in form.notes[0]


def test_file_can_hold_several_practices():
    others = ANSWERS | {"title": "Another"}

    for text, name in (
        (as_markdown(ANSWERS, others), "f.md"),
        (as_table(ANSWERS, others), "f.csv"),
    ):
        form = parse_form(text, name)
        titles = [practice.content.title for practice in form.practices]
        assert titles == [ANSWERS["title"], "Another"]


def test_missing_answers_are_listed_but_not_errors():
    form = parse_form(as_markdown({"title": "Half a practice"}))

    assert form.is_valid
    assert form.practices[0].missing == (
        "The approach",
        "Country",
        "Results",
    )


def line_of(text, wanted_line):
    return next(n for n, line in enumerate(text.split("\n"), 1) if line == wanted_line)


@pytest.mark.parametrize(
    ("answers", "message"),
    [
        ({"title": "x" * 130}, "Title: That's 130 characters; the limit is 100."),
        ({"country": "Narnia"}, "Country: I don't recognise “Narnia”."),
        (
            {"stage": "soon"},
            "Stage: I don't recognise “soon”. Choose from: Pilot; R",
        ),
        (
            {"themes": "Quanta\nSkills and workforce"},
            "Themes: I don't recognise “Quanta”.",
        ),
        (
            {"start": "last year"},
            "Start: I don't recognise the date “last year”. Enter",
        ),
        (
            {"start": "2022", "end": "2021"},
            "End: The end date is before the start date.",
        ),
        ({"links": "example.org"}, "Links: “example.org” isn't a full web address."),
        ({"trl": "10"}, "Technology readiness level: I don't recognise “10”."),
        ({"funding_total": "a million"}, "enter a whole amount in figures"),
        ({"funding_total": "100"}, "Total budget: Please select a currency."),
        ({"funding_eu": "100"}, "EU contribution: Please select a currency."),
        (
            {"funding_total": "1", "funding_eu": "2", "funding_currency": "EUR"},
            "EU contribution: The EU contribution is larger than the total budget.",
        ),
        ({"funding_currency": "shells"}, "Currency: I don't recognise “shells”."),
        ({"language": "Klingon"}, "I don't recognise “Klingon”."),
        (
            {"themes": "\n".join(theme.label for theme in DEFAULT_THEMES)},
            "Themes: Choose up to 5.",
        ),
    ],
)
def test_invalid_answer_is_reported_with_line_and_question(answers, message):
    text = as_markdown(answers)
    first = next(iter(answers.values())).split("\n")[0]
    if len(answers) > 1:
        first = list(answers.values())[1]

    (problem,) = problems_of(parse_form(text))

    assert problem.startswith("Line ")
    assert message in problem
    if len(answers) == 1 or "end" in answers:
        assert problem.startswith(f"Line {line_of(text, first)}, ")


@pytest.mark.parametrize(
    ("text", "field", "value"),
    [
        ("Eesti vabariik\n", "organisation", "Eesti vabariik"),
        ("estonia", "country", "EE"),
        ("EL", "country", "GR"),
        ("uk", "country", "GB"),
        ("TÜRKIYE", "country", "TR"),
        ("scaled up.", "stage", PracticeStage.SCALED),
        ("15.03.2021", "start", "2021-03-15"),
        ("3.2021", "start", "2021-03"),
        ("- telehealth\n* skills", "themes", ("telehealth", "skills")),
        ("telehealth; skills;", "themes", ("telehealth", "skills")),
        ("- https://a.example\n- https://b.example", "links", None),
        ("Estonian", "language", "et"),
    ],
)
def test_informal_answers_are_parsed(text, field, value):
    form = parse_form(as_markdown({field: text}))

    assert problems_of(form) == []
    expected = value or ("https://a.example", "https://b.example")
    assert getattr(form.practices[0].content, field) == expected


@pytest.mark.parametrize("text", ["1200000", "1 200 000", "1.200.000", "1,200,000"])
def test_amount_accepts_any_thousands_separator(text):
    answers = {"funding_total": text, "funding_currency": "eur"}

    form = parse_form(as_markdown(answers)).practices[0].content

    assert form.funding == Funding(total=1_200_000, currency="EUR")


def test_stray_text_and_unknown_or_repeated_headings_are_reported():
    text = (
        "Dear colleague,\nhere it is\n# Practice\n## Titel\nA\n## Title\nB\n## title\n"
    )

    before, unknown, twice = problems_of(parse_form(text))

    assert before.startswith("Line 1: This text comes before the first question")
    assert unknown.startswith("Line 4: I don't recognise the question “Titel”.")
    assert twice.startswith(
        "Line 8, Title: This question appears twice. The first time is in li"
    )


def test_other_heading_levels_belong_to_answer():
    form = parse_form("## What is done?\n# One\n### Two\n> Three\n\\## Four\n")

    text = form.practices[0].content.description
    assert text == "# One\n### Two\n> Three\n## Four"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "None of the questions in this form has been answered."),
        (EMPTY, "None of the questions in this form has been answered."),
        ("Title;Help\nx;y", "Cell A2: I don't recognise the question “x”"),
        (
            'Question;Help;Answer\nTitle;;"open',
            "Cell A2: I can't read the table from this row on",
        ),
        (
            "Question;Help;Answer\nTitel;;x",
            "Cell A2: I don't recognise the question “Titel”",
        ),
        (
            "Question;Help;Answer\nTitle;;x\nTITLE;;y",
            "Cell A3, Title: This question appears twice",
        ),
    ],
)
def test_empty_or_malformed_form_is_rejected(text, message):
    name = "f.csv" if text.startswith(("Title", "Question")) else "f.md"

    assert message in problems_of(parse_form(text, name))[0]


def test_blank_table_is_rejected():
    assert problems_of(parse_form(TABLE, "f.csv")) == [
        "None of the questions in this form has been answered."
    ]


@pytest.mark.parametrize(
    ("name", "data", "message"),
    [
        ("form.docx", b"x", "I can only read forms in .md or .csv files."),
        ("form", b"x", "I can only read forms in .md or .csv files."),
        ("form.md", b"PK\x03\x04" + bytes(99), "a Word, Excel or zip file"),
        ("form.csv", b"\xd0\xcf\x11\xe0" + bytes(99), "an old Word or Excel file"),
        ("form.md", b"%PDF-1.7", "This is a PDF"),
        ("form.md", b"\x89PNG\r\n\x1a\n", "This is an image"),
        ("form.md", bytes(range(32)) * 9, "This isn't a text file"),
        ("form.md", b"## Title\n\x81\x8d\xff", "I can't read the characters"),
        ("form.md", b"\xff\xfex", "This file is incomplete or damaged"),
        (
            "form.md",
            b"x" * (MAX_BYTES + 1),
            "This file is 200 kB, and the limit is 200",
        ),
    ],
)
def test_non_text_file_is_rejected(name, data, message):
    with pytest.raises(InvalidInputError) as caught:
        parse_form(data, name)

    assert message in caught.value.fields["file"]


@pytest.mark.slow
def test_parsing_stops_at_error_limit():
    text = "".join(f"## Nonsense {number}\nx\n" for number in range(9000))

    assert len(parse_form(text).problems) <= 61


def test_more_than_20_practices_are_rejected():
    assert (
        "up to 20 practices" in problems_of(parse_form(as_markdown(*[ANSWERS] * 21)))[0]
    )
    assert (
        "up to 20 practices"
        in problems_of(parse_form(as_table(*[ANSWERS] * 21), "f.csv"))[0]
    )


def test_blank_form_states_limits_and_options():
    for question in QUESTIONS:
        assert f"## {question.label}\n" in EMPTY
        if question.limit and question.name in LIMITS:
            assert re.search(
                rf"maximum {question.limit:,}|Up to {question.limit}", EMPTY
            )
    for theme in DEFAULT_THEMES:
        assert theme.label in EMPTY
        assert theme.label in TABLE.decode("utf-8-sig")
    assert TABLE.startswith(b"\xef\xbb\xbf")
    assert (
        offline_form.files(QUESTIONS, group="{x} %s")[0].content.count(b"{x} %s") == 1
    )
