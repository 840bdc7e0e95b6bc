"""The canvas version of the paper omits what Slack would reject."""

import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from templates.whitepaper.documents.canvas import canvas_text

from support.hostile_texts import MORE_TEXTS, TEXTS
from support.paper.printed_paper import GREEK, SQUARE, paper

pytestmark = pytest.mark.extended


@pytest.mark.essential
def test_canvas_has_content_without_internal_markup():
    text = canvas_text(paper(), pictures=[SQUARE])

    assert text.startswith("With a subtitle\n\nA group\n\n15 November 2021")
    assert "## What helps" in text
    assert f"### {GREEK} (P-1)" in text
    assert "1. First\n2. Second\n    - inside\n    - also\n        1. deep" in text
    assert "| Barrier | Who can lower it | How often |\n| --- | --- | --- |" in text
    assert "Two editors met. (1) They met again. (1) And wrote. (2)" in text
    assert "1. The first note, with [a link](<https://example.org/note>)." in text
    assert "*A red square*" in text
    for markup in ("---\n", "<!--", "{#", "title:", "](#"):
        assert markup not in text.replace("| --- |", "").replace("\n---\n", "")


def test_headings_have_at_most_three_levels():
    text = canvas_text(paper(analysis="### a\n\n#### b\n\n##### c\n\n###### d"))

    assert not re.search(r"^####", text, re.MULTILINE)


def test_list_in_quotation_is_flattened():
    text = canvas_text(paper(analysis="> Said:\n>\n> - one\n> - two"))

    assert "> Said&#58; - one - two" in text or "> Said: - one - two" in text


@pytest.mark.parametrize("rows", [99, 100, 250])
def test_tables_have_at_most_300_cells(rows):
    body = "| a | b | c |\n|---|---|---|\n" + "| 1 | 2 | 3 |\n" * rows
    text = canvas_text(paper(analysis=body))

    tables = re.findall(r"(?:^\|.*\n)+", text, re.MULTILINE)
    cells = [(table.count("\n") - 1) * 3 for table in tables if "| a |" in table]
    assert max(cells) <= 300
    assert text.count("| 1 | 2 | 3 |") == rows


@pytest.mark.slow
@settings(max_examples=25)
@given(st.lists(st.sampled_from([*TEXTS, *MORE_TEXTS, "![](@U123)", "![](#C1)"])))
def test_user_text_cannot_mention_anyone(texts):
    text = canvas_text(paper(analysis="\n\n".join(texts)))

    assert "![" not in text
    assert not re.search(r"^####", text, re.MULTILINE)
