"""A paragraph that is added to a recommendation whose heading is its statement."""

import pytest

from support.paper.corrected_paper import ONE_SENTENCE, seed_records

pytestmark = pytest.mark.extended

SENTENCE = "Regions should pay for outcomes"


@pytest.mark.parametrize(
    ("heading", "added", "expected"),
    [
        (SENTENCE, "Boxes go unused.", (SENTENCE, f"{SENTENCE}.", "Boxes go unused.")),
        ("Results first", f"{SENTENCE}.", ("Results first", f"{SENTENCE}.", "")),
    ],
)
def test_added_paragraph_never_displaces_the_statement(
    sqlite_database, heading, added, expected
):
    paper = seed_records(sqlite_database)
    markdown = paper.draft()
    old = next(line for line in markdown.split("\n") if "{#r-2}" in line)
    new = f"{old.replace(ONE_SENTENCE, heading)}\n\n{added}"

    paper.import_draft(markdown.replace(old, new))

    item = paper.recommendation(2).recommendation
    assert (item.title, item.statement, item.rationale) == expected
