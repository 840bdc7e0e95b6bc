"""The editable form of a record's text, and who made a tracked change."""

from hypothesis import given
from hypothesis import strategies as st

from bot.domain.practices.texts import plain_document
from bot.domain.whitepaper.paper_import.record_fields import (
    FIELDS,
    PRACTICE,
)
from bot.domain.whitepaper.paper_import.tracking import KnownNames


@given(st.text("ab *-1.\n\\`_#>|&;", max_size=30))
def test_text_survives_its_editable_form(text):
    field = FIELDS[PRACTICE]["description"]
    document = plain_document(text)

    assert field.parse(field.text_of(document)) == document


def test_only_author_of_tracked_changes_is_the_sender_unless_known():
    names = KnownNames(editors=("Edda Example",), others=("Max Muster",))

    assert names.editors_among(["Unknown Author"]) == ["Unknown Author"]
    assert names.editors_among(["Muster, Max"]) == []
    assert names.editors_among(["Unknown Author", "Edda Example"]) == ["Edda Example"]
