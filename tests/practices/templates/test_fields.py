"""Practice fields are declared once, and every view follows that declaration."""

import runpy
from pathlib import Path

import pytest

from bot.domain.common.records import FormOptions
from bot.domain.practices import LIMITS, content
from bot.domain.practices.content import DETAIL_FIELDS, STEP_1_FIELDS, STEP_2_FIELDS
from bot.domain.practices.filters import PracticeFilters
from templates.practices import cards, exports, offline_form

from support.factories import make_content, make_practice

FORM_FIELDS = (*STEP_1_FIELDS, *STEP_2_FIELDS, *DETAIL_FIELDS)


@pytest.mark.parametrize("name", [name for name in FORM_FIELDS if name in LIMITS])
def test_every_form_text_appears_in_views_and_exports(name):
    practice = make_practice(content=make_content(**{name: "Zebra"}), key="P-7")

    assert "Zebra" in str(cards.reading_view(practice).to_dict())
    assert b"Zebra" in exports.to_csv([practice], {})
    assert b"Zebra" in exports.to_json([practice])
    markdown = exports.to_markdown(
        [practice], group="Group", filters=PracticeFilters(), themes={}
    )
    assert b"Zebra" in markdown


def test_offline_form_asks_same_fields():
    names = {question.name for question in offline_form.questions(())}

    assert {*FORM_FIELDS} - names == {"cluster", "nuts", "funding"}
    assert {"funding_total", "funding_currency"} < names


@pytest.mark.parametrize(
    ("annotations", "form"),
    [
        ('FieldLabel("Training")', "DETAIL_FIELDS"),
        ('FieldLabel("Training"), FormOptions(first=True)', "STEP_2_FIELDS"),
        ('FieldLabel("Training", needed="its training")', "STEP_2_FIELDS"),
    ],
)
def test_new_field_is_asked_and_shown_from_its_declaration(tmp_path, annotations, form):
    new = f"    training: Annotated[str | None, LongText(500), {annotations}] = None\n"
    source = Path(content.__file__).read_text("utf-8")
    module_path = tmp_path / "values.py"
    module_path.write_text(
        source.replace("    formatted: ", f"{new}    formatted: "), "utf-8"
    )

    namespace = runpy.run_path(str(module_path), {"FormOptions": FormOptions})

    lists = ("STEP_1_FIELDS", "STEP_2_FIELDS", "DETAIL_FIELDS", "SECTION_FIELDS")
    assert [name for name in lists if "training" in namespace[name]] == [
        form,
        "SECTION_FIELDS",
    ]
    assert ("training" in namespace["FOLLOW_UP_FIELDS"]) is ("needed" in annotations)
