"""The paper in GitHub's dialect of Markdown."""

import re
from dataclasses import replace
from datetime import date

import nh3
import pytest
from markdown_it import MarkdownIt

from bot.domain.whitepaper import Edition, EditionState
from bot.domain.whitepaper.editions import ExportFormat, format_in_slack
from bot.domain.whitepaper.markup.gfm import from_gfm, to_gfm
from bot.domain.whitepaper.markup.markers import parse_draft

from support.paths import ROOT

PAPER = (ROOT / "tests/data/golden/paper.md").read_text("utf-8")


def convert(paper):
    converted = to_gfm(paper)
    assert from_gfm(converted) == from_gfm(paper) == paper
    return converted


@pytest.mark.parametrize("subtitle", ["And a", "From A --> B"])
def test_ids_are_hidden_and_links_have_targets(subtitle):
    text = convert(PAPER.replace("And a", subtitle, 1))
    page = MarkdownIt().enable("table").render(text)

    assert not re.search(r"\{#|snapshot|\bsig\b", nh3.clean(page, tags=set()))
    links = set(re.findall(r'href="#(.*?)"', page))
    assert {"p-7", "r-1", "ref-3"} <= links <= set(re.findall(r'id="(.*?)"', page))


@pytest.mark.parametrize(
    "own",
    [
        "A literal {#x}",
        '### Ours <a id="p-7"></a>',
        "`[^1]` and `{#x}`",
        "```\n### Code {#x}\n[^1]\n```",
        "~~~\n### Never closed {#x}",
    ],
)
def test_own_text_is_unchanged(own):
    text = convert(PAPER.replace("# Ahead?", own))

    assert own in text
    assert "{#" not in text.replace(own, "")


def test_code_in_a_template_is_unchanged():
    assert "`{#x}`" in convert(PAPER.replace("Write a paper.", "`{#x}`"))


def test_id_of_an_own_heading_is_hidden():
    assert "{#" not in convert(PAPER.replace("# Ahead?", "### Ahead? {#ahead}"))


def test_sections_keep_their_own_footnotes():
    text = convert(PAPER)

    notes = dict(re.findall(r"(?m)^\[\^(.*)\]: (.*)", text))
    cited = re.findall(r"\.\[\^(.*)\]", text)
    assert [notes[label] for label in cited] == ["Ours.", "No."]


def test_wrapped_file_from_windows_is_read_like_the_source():
    text = to_gfm(PAPER).replace(" data-sig", "\ndata-sig").replace("\n", "\r\n")

    assert parse_draft(text.encode("utf-8-sig")) == parse_draft(PAPER.encode())


def test_slack_converts_only_the_markdown_of_drafts():
    draft = Edition(version="1", as_of=date.min, sha256="", fingerprint="", markdown="")

    assert format_in_slack(ExportFormat.MARKDOWN, draft) is ExportFormat.GFM
    assert format_in_slack(ExportFormat.PDF, draft) is ExportFormat.PDF
    for state in (EditionState.PUBLISHED, EditionState.WITHDRAWN):
        edition = replace(draft, state=state)
        assert format_in_slack(ExportFormat.MARKDOWN, edition) is ExportFormat.MARKDOWN
