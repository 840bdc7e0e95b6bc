"""What the form asks for is declared once; everything that shows it follows."""

import pytest

from bot.domain.practices import (
    DETAIL_FIELDS,
    LIMITS,
    STEP_1_FIELDS,
    STEP_2_FIELDS,
)
from bot.domain.practices.listing import Filters
from templates.practices import cards, files, forms_outside

from factories import a_content, a_practice

ASKED = (*STEP_1_FIELDS, *STEP_2_FIELDS, *DETAIL_FIELDS)


@pytest.mark.parametrize("name", [name for name in ASKED if name in LIMITS])
def test_a_text_that_is_asked_for_can_be_read_everywhere(name):
    practice = a_practice(content=a_content(**{name: "Zebra"}), key="P-7")

    assert "Zebra" in str(cards.reading_view(practice).to_dict())
    assert b"Zebra" in files.table([practice], {})
    assert b"Zebra" in files.exchange([practice])
    read = files.text([practice], group="Group", filters=Filters(), themes={})
    assert b"Zebra" in read


def test_people_without_slack_are_asked_for_the_same():
    asked = {question.name for question in forms_outside.questions(())}

    assert {*ASKED} - asked == {"cluster", "nuts", "funding"}
    assert {"funding_total", "funding_currency"} < asked
