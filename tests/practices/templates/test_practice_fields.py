"""Practice fields are declared once, and every view follows that declaration."""

import runpy
from pathlib import Path

import pytest

from bot.domain.common.records import FormOptions
from bot.domain.practices import LIMITS, content
from bot.domain.practices.content import DETAIL_FIELDS, STEP_1_FIELDS, STEP_2_FIELDS
from bot.domain.practices.filters import PracticeFilters
from templates.practices import cards, exports, offline_form

from support.factories import a_content, a_practice

ASKED = (*STEP_1_FIELDS, *STEP_2_FIELDS, *DETAIL_FIELDS)


@pytest.mark.parametrize("name", [name for name in ASKED if name in LIMITS])
def test_a_text_that_is_asked_for_can_be_read_everywhere(name):
    practice = a_practice(content=a_content(**{name: "Zebra"}), key="P-7")

    assert "Zebra" in str(cards.reading_view(practice).to_dict())
    assert b"Zebra" in exports.to_csv([practice], {})
    assert b"Zebra" in exports.to_json([practice])
    read = exports.to_markdown(
        [practice], group="Group", filters=PracticeFilters(), themes={}
    )
    assert b"Zebra" in read


def test_people_without_slack_are_asked_for_the_same():
    asked = {question.name for question in offline_form.questions(())}

    assert {*ASKED} - asked == {"cluster", "nuts", "funding"}
    assert {"funding_total", "funding_currency"} < asked


@pytest.mark.parametrize(
    ("notes", "form"),
    [
        ('FieldLabel("Training")', "DETAIL_FIELDS"),
        ('FieldLabel("Training"), FormOptions(first=True)', "STEP_2_FIELDS"),
        ('FieldLabel("Training", needed="its training")', "STEP_2_FIELDS"),
    ],
)
def test_a_new_field_is_asked_and_shown_by_its_declaration(tmp_path, notes, form):
    new = f"    training: Annotated[str | None, LongText(500), {notes}] = None\n"
    source = Path(content.__file__).read_text("utf-8")
    grown = tmp_path / "values.py"
    grown.write_text(
        source.replace("    formatted: ", f"{new}    formatted: "), "utf-8"
    )

    found = runpy.run_path(str(grown), {"FormOptions": FormOptions})

    lists = ("STEP_1_FIELDS", "STEP_2_FIELDS", "DETAIL_FIELDS", "SECTION_FIELDS")
    assert [name for name in lists if "training" in found[name]] == [
        form,
        "SECTION_FIELDS",
    ]
    assert ("training" in found["FOLLOW_UP_FIELDS"]) is ("needed" in notes)
