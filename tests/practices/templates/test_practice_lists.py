"""Lists, exports and import previews stay within Slack's limits for any input."""

import csv
import io
import json
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.content import ContentSource
from bot.domain.common.tables import cell
from bot.domain.common.text import decode_slack
from bot.domain.group.models import Sig
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import Funding, PracticeStatus
from bot.domain.practices.filters import FilterOptions, PracticeFilters, parse
from bot.domain.practices.offline_form import read
from bot.domain.practices.texts import plain_document
from bot.playground import validation as playground_validation
from templates.common.files import UploadOutcome
from templates.common.messages import info_modal, paragraph, warning_modal
from templates.imports import uploads
from templates.practices import cards, exports, imports, labels
from templates.practices import lists as practice_lists
from templates.practices.exports import ExportFormat
from templates.practices.imports import ImportTarget

from support.factories import a_content, a_practice
from support.filled_forms import ANSWERS, QUESTIONS, as_markdown
from support.paths import DATA

ADVERSARIAL = json.loads((DATA / "adversarial.json").read_text("utf-8"))["entries"]
THEMES = {theme.slug: theme.label for theme in DEFAULT_THEMES}
WORST = a_content(
    title="&" * 100, organisation="<" * 150, themes=tuple(list(THEMES)[:5])
)


def post_is_fine(post):
    playground_validation.check_message(post.arguments())
    assert post.text


def view_is_fine(view):
    playground_validation.check_view(view.to_dict(), kind="modal")


def show(practices, filters=None, *, offset=0):
    return practice_lists.listing(
        practices, filters or PracticeFilters(), total=99, themes=THEMES, offset=offset
    )


@pytest.mark.parametrize("count", [0, 1, 10, 11, 200])
def test_list_of_any_length_is_valid(count):
    many = [
        a_practice(id=n, number=n, content=WORST, cluster_name="*" * 200)
        for n in range(1, count + 1)
    ]
    all_themes = parse(
        " ".join(f"theme:{slug}" for slug in THEMES),
        FilterOptions(themes=DEFAULT_THEMES),
    )

    for offset in range(0, max(count, 1), 10):
        for filters in (PracticeFilters(), all_themes):
            post_is_fine(show(many, filters, offset=offset))


def pages(post):
    last = post.blocks[-1].to_dict()
    return [
        (element["text"]["text"], practice_lists.read_place(element["value"]))
        for element in last.get("elements", [])
    ]


def test_paging_buttons_keep_filter():
    many = [a_practice(id=n, number=n) for n in range(1, 32)]
    filters = PracticeFilters(mine=True, countries={"EE": "Estonia"})
    text = "mine country:EE"

    assert pages(show(many, filters)) == [("Next", (text, 10))]
    assert pages(show(many, filters, offset=10)) == [
        ("Previous", (text, 0)),
        ("Next", (text, 20)),
    ]
    assert pages(show(many, filters, offset=30)) == [("Previous", (text, 20))]
    # A list may have become shorter since the button was shown.
    assert pages(show(many[:5], filters, offset=30)) == []
    assert practice_lists.read_place("15") == ("", 15)


def test_heading_shows_count_and_filters():
    filters = PracticeFilters(
        countries={"EE": "Estonia"}, statuses=(PracticeStatus.ACCEPTED,)
    )

    text = show([a_practice()], filters).text

    assert text.startswith("*1 practice* of 99: country: Estonia; status: accepted.\n")
    assert (
        "*P-7* Digital prescriptions in all pharmacies — 🇪🇪 Estonia, accepted" in text
    )


def test_draft_row_has_continue_button():
    draft = a_practice(number=None, status=PracticeStatus.DRAFT)

    row = show([draft]).blocks[1].to_dict()

    assert row["accessory"]["text"]["text"] == "Continue"


@pytest.mark.parametrize(
    ("code", "label"),
    [("EE", "🇪🇪 Estonia"), (None, "no country"), ("XX", "XX"), ("<!", "<!")],
)
def test_country_label_has_flag_and_name(code, label):
    assert labels.country(code) == label


def test_suggestion_gives_reason():
    post_is_fine(practice_lists.suggestion(None, waiting=0))
    post = practice_lists.suggestion(a_practice(cluster_name="<!here>"), waiting=3)

    post_is_fine(post)
    assert "Of the 3 not yet presented, it has been waiting the longest." in post.text
    assert "<!" not in post.text


def test_card_fallback_text_is_complete():
    practice = a_practice(
        cluster_name="Connected Health", content=a_content(valid_as_of="2021-03-01")
    )

    post = cards.card(practice)

    post_is_fine(post)
    title, facts, *rest = post.text.split("\n")
    assert title == "P-7 Digital prescriptions in all pharmacies"
    assert facts.startswith("🇪🇪 Estonia · National health insurance fund")
    assert "shared by Connected Health" in facts
    assert "correct as of 1 March 2021" in facts
    assert "accepted" in facts
    for text in (practice.content.problem, practice.content.transfer):
        assert text in "\n".join(rest)


@pytest.mark.parametrize(
    ("raw_text", "expected"),
    [
        ("2021", "correct as of 2021 "),
        ("2021-03", "correct as of March 2021 "),
        ("2021-13", "correct as of 2021-13 "),
        ("2021-00-<", "correct as of 2021-00-&lt; "),
    ],
)
def test_as_of_date_is_shown_at_its_precision(raw_text, expected):
    post = cards.card(a_practice(content=a_content(valid_as_of=raw_text)))

    post_is_fine(post)
    assert expected in post.text


# --- Files ----------------------------------------------------------------------------


def made(kind, *practices):
    file = exports.export_file(
        kind, practices, group="<Group> #1", filters=PracticeFilters(), themes=THEMES
    )
    return file.content


def rows_of(data):
    text = data.decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(text, newline="")))


def test_csv_uses_labels_and_escapes_formulas():
    content = a_content(
        title="=cmd|' /C calc'!A0",
        summary="+1",
        problem="-1\n=2",
        funding=Funding(total=1200000, currency="EUR"),
        links=("https://a.example",),
    )

    (row,) = rows_of(made(ExportFormat.CSV, a_practice(content=content)))

    assert row["Practice"] == "P-7"
    assert row["Title"] == "'=cmd|' /C calc'!A0"
    assert row["Summary"] == "'+1"
    assert row["Country"] == "Estonia"
    assert row["Themes"] == "ePrescription and medication"
    assert "1,200,000" in row["Funding"]
    assert all(value == cell(value) for value in row.values())


@settings(max_examples=40)
@given(st.text(max_size=60), st.text(max_size=60))
def test_no_csv_cell_is_formula(title, cluster):
    practice = a_practice(content=a_content(title=title), cluster_name=cluster)

    (row,) = rows_of(made(ExportFormat.CSV, practice))

    for value in row.values():
        assert not re.match(r"\s*[=+\-@\t\r]", value)


def test_json_export_omits_author():
    value = json.loads(made(ExportFormat.JSON, a_practice(author_name="Somebody")))

    (record,) = value["practices"]
    assert record["id"] == "P-7"
    assert record["title"] == "Digital prescriptions in all pharmacies"
    assert "author" not in record
    assert "Somebody" not in json.dumps(value)


@pytest.mark.parametrize(
    "entry", ADVERSARIAL, ids=[element["id"] for element in ADVERSARIAL]
)
def test_hostile_text_stays_text_in_every_export(entry):
    values = [
        decode_slack(case["value"]) if case["source"] == "command" else case["value"]
        for case in entry["inputs"]
        if case["target"].startswith("practice.")
    ]
    practices = [
        a_practice(id=n, number=n, content=a_content(title=value, description=value))
        for n, value in enumerate(values, 1)
    ]
    if not practices:
        return

    text = made(ExportFormat.MARKDOWN, *practices).decode()
    table = made(ExportFormat.CSV, *practices).decode("utf-8-sig")

    for pattern in entry["checks"].get("md_must_not_match", ()):
        assert not re.search(pattern, text)
    for pattern in entry["checks"].get("csv_must_not_match", ()):
        assert not re.search(pattern, table)
    assert json.loads(made(ExportFormat.JSON, *practices))["practices"]
    headings = [line for line in text.split("\n") if line.startswith("## ")]
    assert len(headings) == len(practices)


def test_export_messages_are_valid():
    for kind in ExportFormat:
        post_is_fine(paragraph(exports.sending(kind, 1).progress))
        post_is_fine(paragraph(exports.sending(kind, 24).started))
        for upload in UploadOutcome:
            post_is_fine(exports.sending(kind, 24).delivered(upload))
    for raw_text in ("", "<!channel>" * 99):
        post_is_fine(exports.format_prompt(raw_text))
        assert "<!" not in exports.format_prompt(raw_text).text


# --- Imports and messages -------------------------------------------------------------


def a_reading(*answers):
    return read("form.md", as_markdown(*answers).encode(), QUESTIONS)


@pytest.mark.parametrize(
    "answers",
    [
        [ANSWERS],
        [ANSWERS | {"title": "<!channel>" * 9}] * 20,
        [{"title": "&" * 3000, "country": "<@U1>", "links": "x" * 3000}] * 9,
        [{"trl": "x"}] * 20,
    ],
)
def test_preview_is_valid_and_mentions_nobody(answers):
    form = a_reading(*answers)

    post = imports.preview("<!here>.md", form, ImportTarget("F" * 20, 1))

    post_is_fine(post)
    assert "<!" not in post.text
    assert "<@" not in post.text
    assert ("Import" in str(post.content()["blocks"])) is form.is_valid


def test_import_messages_are_valid():
    view_is_fine(imports.import_modal(1))
    many = [a_practice(id=n, number=None, content=WORST) for n in range(1, 21)]
    for is_repeat in (True, False):
        post_is_fine(imports.imported(many, is_repeat=is_repeat))
        post_is_fine(imports.imported(many[:1], is_repeat=is_repeat))
    post_is_fine(imports.for_sponsor(many[0]))
    groups, source = [Sig(name="<!here>" * 20)] * 30, ContentSource(file_id="F1")
    post_is_fine(uploads.group_prompt(groups, source))
    post_is_fine(uploads.join_prompt(groups[:1], source))
    for upload in UploadOutcome:
        post_is_fine(imports.SENDING.delivered(upload))


def test_group_modal_carries_message():
    document = plain_document("One\n\nTwo")
    groups = [Sig(id=n, name="&" * 200) for n in range(1, 150)]

    view = imports.which_group(groups, document=document, permalink="https://a.b")

    view_is_fine(view)
    view_is_fine(imports.which_group(groups))
    view_is_fine(info_modal(imports.SAVE_AS, imports.SAVING))
    view_is_fine(warning_modal(imports.SAVE_AS, "<!channel>" * 500))
    blocks = {block.block_id: block.to_dict() for block in view.blocks}
    state = {
        "group": {"value": {"selected_option": {"value": "3"}}},
        "description": {
            "value": {
                "type": "rich_text_input",
                "rich_text_value": blocks["description"]["element"]["initial_value"],
            }
        },
    }
    choice = imports.read_group_choice(view.to_dict() | {"state": {"values": state}})
    assert choice == imports.GroupChoice(
        sig_id=3, document=document, permalink="https://a.b"
    )
