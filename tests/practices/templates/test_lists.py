"""Lists, exports and import previews stay within Slack's limits for any input."""

import csv
import io
import json
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.compat.adapters import joining
from bot.domain.common.files.content import ContentSource
from bot.domain.common.files.tables import cell
from bot.domain.common.text import decode_slack
from bot.domain.group.models import Sig
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import Funding, PracticeStatus
from bot.domain.practices.filters import FilterOptions, PracticeFilters, parse
from bot.domain.practices.offline_form import read
from bot.domain.practices.texts import plain_document
from templates.common.files import UploadOutcome
from templates.common.messages import info_modal, paragraph, warning_modal
from templates.imports import uploads
from templates.practices import cards, exports, imports, labels
from templates.practices import lists as practice_lists
from templates.practices.exports import ExportFormat
from templates.practices.imports import ImportTarget

from support.factories import make_content, make_practice
from support.paths import DATA
from support.practices.filled_forms import ANSWERS, QUESTIONS, as_markdown
from support.slack.slack_views import (
    assert_valid_post,
    assert_valid_view,
)

ADVERSARIAL = json.loads((DATA / "adversarial.json").read_text("utf-8"))["entries"]
THEMES = {theme.slug: theme.label for theme in DEFAULT_THEMES}
WORST = make_content(
    title="&" * 100, organisation="<" * 150, themes=tuple(list(THEMES)[:5])
)


def render_list(practices, filters=None, *, offset=0, themes=THEMES):
    return practice_lists.listing(
        practices, filters or PracticeFilters(), total=99, themes=themes, offset=offset
    )


def test_rows_name_themes_only_if_their_labels_are_given():
    practices = [make_practice(content=WORST)]
    label = THEMES[WORST.themes[0]]

    plain = render_list(practices, themes=None)

    assert label in decode_slack(render_list(practices).blocks[1].text.text)
    assert label not in decode_slack(plain.blocks[1].text.text)


@pytest.mark.parametrize("count", [0, 1, 10, 11, 200])
def test_list_of_any_length_is_valid(count):
    many = [
        make_practice(id=n, number=n, content=WORST, cluster_name="*" * 200)
        for n in range(1, count + 1)
    ]
    all_themes = parse(
        " ".join(f"theme:{slug}" for slug in THEMES),
        FilterOptions(themes=DEFAULT_THEMES),
    )

    for offset in range(0, max(count, 1), 10):
        for filters in (PracticeFilters(), all_themes):
            assert_valid_post(render_list(many, filters, offset=offset))


def paging_targets(post):
    last = post.blocks[-1].to_dict()
    return [
        (element["text"]["text"], practice_lists.read_position(element["value"]))
        for element in last.get("elements", [])
    ]


def test_paging_buttons_keep_filter():
    many = [make_practice(id=n, number=n) for n in range(1, 32)]
    filters = PracticeFilters(mine=True, countries={"EE": "Estonia"})
    text = "mine country:EE"

    assert paging_targets(render_list(many, filters)) == [("Next", (text, 10))]
    assert paging_targets(render_list(many, filters, offset=10)) == [
        ("Previous", (text, 0)),
        ("Next", (text, 20)),
    ]
    assert paging_targets(render_list(many, filters, offset=30)) == [
        ("Previous", (text, 20))
    ]
    # A list may have become shorter since the button was shown.
    assert paging_targets(render_list(many[:5], filters, offset=30)) == []
    assert practice_lists.read_position("15") == ("", 15)


def test_heading_shows_count_and_filters():
    filters = PracticeFilters(
        countries={"EE": "Estonia"}, statuses=(PracticeStatus.ACCEPTED,)
    )

    text = render_list([make_practice()], filters).text

    assert text.startswith("*1 practice* of 99: country: Estonia; status: accepted.\n")
    assert "*P-7* Digital prescriptions in all pharmacies (🇪🇪 Estonia)" in text


def test_draft_row_has_continue_button():
    draft = make_practice(number=None, status=PracticeStatus.DRAFT)

    row = render_list([draft], themes=None).blocks[1].to_dict()

    assert row["accessory"]["text"]["text"] == "Continue"
    assert row["text"]["text"].endswith("Estonia, a draft)")


@pytest.mark.parametrize(
    ("code", "label"),
    [("EE", "🇪🇪 Estonia"), (None, "no country"), ("XX", "XX"), ("<!", "<!")],
)
def test_country_label_has_flag_and_name(code, label):
    assert labels.country(code) == label


def test_suggestion_gives_reason():
    assert_valid_post(practice_lists.suggestion(None, waiting=0))
    post = practice_lists.suggestion(make_practice(cluster_name="<!here>"), waiting=3)

    assert_valid_post(post)
    assert "Of the 3 not yet presented, it has been waiting the longest." in post.text
    assert "<!" not in post.text


def test_card_fallback_text_is_complete():
    practice = make_practice(
        cluster_name="Connected Health", content=make_content(valid_as_of="2021-03-01")
    )

    post = cards.card(practice)

    assert_valid_post(post)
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
    post = cards.card(make_practice(content=make_content(valid_as_of=raw_text)))

    assert_valid_post(post)
    assert expected in post.text


# --- Files ----------------------------------------------------------------------------


def export_content(kind, *practices):
    file = exports.export_file(
        kind, practices, group="<Group> #1", filters=PracticeFilters(), themes=THEMES
    )
    return file.content


def rows_of(data):
    text = data.decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(text, newline="")))


def test_csv_uses_labels_and_escapes_formulas():
    content = make_content(
        title="=cmd|' /C calc'!A0",
        summary="+1",
        problem="-1\n=2",
        funding=Funding(total=1200000, currency="EUR"),
        links=("https://a.example",),
    )

    (row,) = rows_of(export_content(ExportFormat.CSV, make_practice(content=content)))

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
    practice = make_practice(content=make_content(title=title), cluster_name=cluster)

    (row,) = rows_of(export_content(ExportFormat.CSV, practice))

    for value in row.values():
        assert not re.match(r"\s*[=+\-@\t\r]", value)


def test_json_export_omits_author():
    value = json.loads(
        export_content(ExportFormat.JSON, make_practice(author_name="Somebody"))
    )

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
        make_practice(
            id=n, number=n, content=make_content(title=value, description=value)
        )
        for n, value in enumerate(values, 1)
    ]
    if not practices:
        return

    text = export_content(ExportFormat.MARKDOWN, *practices).decode()
    table = export_content(ExportFormat.CSV, *practices).decode("utf-8-sig")

    for pattern in entry["checks"].get("md_must_not_match", ()):
        assert not re.search(pattern, text)
    for pattern in entry["checks"].get("csv_must_not_match", ()):
        assert not re.search(pattern, table)
    assert json.loads(export_content(ExportFormat.JSON, *practices))["practices"]
    headings = [line for line in text.split("\n") if line.startswith("## ")]
    assert len(headings) == len(practices)


def test_export_messages_are_valid():
    for kind in ExportFormat:
        assert_valid_post(paragraph(exports.delivery_messages(kind, 1).progress))
        assert_valid_post(paragraph(exports.delivery_messages(kind, 24).started))
        for upload in UploadOutcome:
            assert_valid_post(exports.delivery_messages(kind, 24).delivered(upload))
    for raw_text in ("", "<!channel>" * 99):
        assert_valid_post(exports.format_prompt(raw_text))
        assert "<!" not in exports.format_prompt(raw_text).text


# --- Imports and messages -------------------------------------------------------------


def make_form(*answers):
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
    form = make_form(*answers)

    post = imports.preview("<!here>.md", form, ImportTarget("F" * 20, 1))

    assert_valid_post(post)
    assert "<!" not in post.text
    assert "<@" not in post.text
    assert ("Import" in str(post.content()["blocks"])) is form.is_valid


def test_import_messages_are_valid():
    assert_valid_view(imports.import_modal(1))
    many = [make_practice(id=n, number=None, content=WORST) for n in range(1, 21)]
    for is_repeat in (True, False):
        assert_valid_post(imports.imported(many, is_repeat=is_repeat))
        assert_valid_post(imports.imported(many[:1], is_repeat=is_repeat))
    assert_valid_post(imports.for_sponsor(many[0]))
    groups = [Sig(name="<!here>" * 20)] * 30
    source = ContentSource(file_id="F1")
    assert_valid_post(uploads.group_prompt(groups, source))
    assert_valid_post(joining.upload_prompt(groups[:1], source))
    for upload in UploadOutcome:
        assert_valid_post(imports.SENDING.delivered(upload))


def test_group_modal_carries_message():
    document = plain_document("One\n\nTwo")
    groups = [Sig(id=n, name="&" * 200) for n in range(1, 150)]

    view = imports.group_modal(groups, document=document, permalink="https://a.b")

    assert_valid_view(view)
    assert_valid_view(imports.group_modal(groups))
    assert_valid_view(info_modal(imports.SAVE_AS, imports.SAVING))
    assert_valid_view(warning_modal(imports.SAVE_AS, "<!channel>" * 500))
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
