"""A case study that was never meant for Convenor fills in the short form."""

from datetime import UTC, datetime

import docx
import pytest
from sqlmodel import select

from bot.documents import read_document
from bot.domain.common.files.content import ContentKind
from bot.domain.imports.classification import classify_prose
from bot.domain.practices.extraction.case_studies import extract_body
from bot.services.group import form_drafts
from bot.uploads.classification import classify
from bot.uploads.workbooks import to_original_format
from storage.tables import UnsentFormRow

from support.exchange.sample_tables import bytes_of
from support.groups import assign_role
from support.practices.scenarios_reviews import load_practice
from support.slack.forms import field_text, messages_with, open_short_form

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
ROWS = {
    "Region": "Tartu, Estonia",
    "Problem": "The doctor is far away.",
    "Description": "Nurses visit with a tablet.",
    "Author": "Ada Example",
}
RESULTS = ("5,800 home visits in 2026", "GPs save an hour a day")
PASTED = (
    "Home visits\nAuthor: Ada Example\nBackground\nThe doctor is far away.\n"
    "What we did\nNurses visit with a tablet."
)


@pytest.fixture
def member(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    return slack.person("UMEMBER")


def as_table(rows):
    document = docx.Document()
    document.add_heading("Home visits", 0)
    table = document.add_table(0, 2)
    for label, value in (rows | {"Impact": ""}).items():
        left, right = table.add_row().cells
        left.text = label
        right.text = value
    for result in RESULTS:
        right.add_paragraph(result, style="List Bullet")
    return bytes_of(document)


def with_headings(rows):
    document = docx.Document()
    for label, value in rows.items():
        document.add_heading(label)
        document.add_paragraph(value)
    return bytes_of(document)


@pytest.mark.parametrize("make", [as_table, with_headings])
@pytest.mark.parametrize(
    "rows",
    [
        ROWS,
        {"Title": "Visits", "Country": "Estonia", "Summary": "Long. " * 40} | ROWS,
        {"Title": "Visits", "Problem": "It is far.", "Description": "We visit."},
        {"Name": "Visits", "Country": "Estonia", "Challenge": "It is far away."},
    ],
)
def test_case_study_is_neither_the_offline_form_nor_a_spreadsheet(make, rows):
    name, data = to_original_format("case study.docx", make(rows))

    assert classify(name, data).kind is ContentKind.PRACTICE


@pytest.mark.essential
def test_word_table_fills_in_the_form(slack, convenor, member):
    direct = slack.workspace.direct_channel(member.id).id
    member.upload(direct, "case study.docx", as_table(ROWS))
    (reply,) = slack.wait_until(lambda: messages_with(member, direct, "a practice"))
    assert "Author: Ada Example" in reply.text

    member.press(reply, "Check and share")

    slack.wait_until(lambda: member.view is not None)
    assert "left out the lines" in str(member.view)
    member.fill({"publish": "publish"})
    assert member.submit().errors == {}
    content = load_practice(convenor).content
    assert (content.title, content.country) == ("Home visits", "EE")
    assert content.problem == ROWS["Problem"]
    assert content.description == ROWS["Description"]
    assert content.evidence.splitlines() == [f"- {result}" for result in RESULTS]


@pytest.mark.parametrize("user", ["UMEMBER", "UNEW"])
def test_text_after_the_command_loses_only_its_author(slack, convenor, member, user):
    person = slack.person(user)
    open_short_form(slack, person, channel=CHANNEL, text=PASTED)
    assert "left out the lines" in str(person.view)
    assert "Ada" not in field_text(person.view, "what")

    person.fill({"where": "Estonia", "result": "Good.", "publish": "publish"})
    assert person.submit().errors == {}

    content = load_practice(convenor).content
    assert content.problem == ROWS["Problem"]
    assert content.description == ROWS["Description"]


def test_text_pasted_into_the_form_loses_only_its_author(slack, convenor, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill({"title": "Home visits", "what": PASTED, "result": "Good."})
    member.fill({"publish": "publish"})

    assert member.submit().errors == {}

    (receipt,) = slack.wait_until(lambda: messages_with(member, CHANNEL, "been sent"))
    assert "left out the lines" in str(receipt.blocks)
    assert "Ada" not in str(load_practice(convenor).content)


LONG = {
    "Problem": "The doctor is far away from the villages.",
    "Description": "Nurses visit each home with a tablet.",
    "Results": "Journeys to the clinic fell by 28%.",
    "About Example Ltd": "Our company sells many fine things. " * 80,
}


@pytest.fixture
def chooser(slack, member):
    """A member with the checklist of a long document open."""
    direct = slack.workspace.direct_channel(member.id).id
    member.upload(direct, "case study.docx", with_headings(LONG))
    (reply,) = slack.wait_until(lambda: messages_with(member, direct, "a practice"))
    member.press(reply, "Choose passages")
    slack.wait_until(lambda: "Keep everything" in str(member.view))
    assert "About Example Ltd (480 words)" in str(member.view)
    return member


def test_long_document_is_shared_with_the_ticked_passages(slack, convenor, chooser):
    assert chooser.submit().errors == {}
    assert "I left out 1 passage: “Our company sells" in str(chooser.view)
    chooser.fill({"title": "Home visits", "publish": "publish"})
    assert chooser.submit().errors == {}

    content = load_practice(convenor).content
    assert content.problem == LONG["Problem"]
    assert content.description == LONG["Description"]
    assert content.evidence == LONG["Results"]
    direct = slack.workspace.direct_channel(chooser.id).id
    slack.wait_until(lambda: not messages_with(chooser, direct, "longer than a page"))
    with convenor.deps.db.begin() as session:
        assert not any(session.exec(select(UnsentFormRow.typed)))


def test_everything_is_kept_with_one_press(slack, chooser):
    chooser.press(chooser.view, "Keep everything")

    slack.wait_until(lambda: "Permission to publish" in str(chooser.view))
    assert field_text(chooser.view, "what").count("fine things") == 80


def test_at_least_one_passage_is_needed(chooser):
    chooser.fill({"passages": []})

    assert "at least one" in f"{chooser.submit().errors} {chooser.view}"


def test_expired_checklist_says_so(convenor, chooser):
    form_drafts.delete_expired(
        convenor.deps.db, lambda: datetime(2999, 1, 1, tzinfo=UTC)
    )

    assert "has expired" in f"{chooser.submit().errors} {chooser.view}"


@pytest.mark.parametrize("is_turned", [False, True])
def test_rows_for_challenges_and_success_factors_have_their_fields(is_turned):
    rows = {
        "Problem": "The doctor is far away.",
        "Description": "Nurses will visit with a tablet, as agreed at a meeting.",
        "Impact": "Journeys fell by 28%.",
        "Challenges": "There was no wifi.",
        "Key success factors": "Train the nurses first.",
    }
    grid = [[*rows], [*rows.values()]] if is_turned else [*rows.items()]
    document = docx.Document()
    table = document.add_table(0, len(grid[0]))
    for texts in grid:
        for cell, text in zip(table.add_row().cells, texts, strict=True):
            cell.text = text
    data = bytes_of(document)

    content = extract_body(read_document("a.docx", data)).content

    assert classify("a.docx", data).kind is ContentKind.PRACTICE
    fields = ("problem", "description", "evidence", "difficulties", "transfer")
    assert [getattr(content, name) for name in fields] == [*rows.values()]


def test_case_study_that_resembles_notes_needs_no_question():
    text = "| Problem | Far. |\n| Description | We visit. |\n| Impact | Near. |"

    assert classify_prose("a.docx", text, notes=0.4) is ContentKind.PRACTICE
