"""Escaping in each context where text is displayed."""

import html
import json
import re
from urllib.parse import unquote

import pytest
import yaml
from hypothesis import example, given
from hypothesis import strategies as st
from markdown import markdown as python_markdown
from markdown_it import MarkdownIt

from bot.domain.common.text import normalise, normalise_line
from templates.common.text import (
    Markdown,
    markdown_block,
    markdown_inline,
    markdown_link,
    mrkdwn,
    plain,
    prefilled,
    safe_url,
    slug,
    split_for_sections,
    truncate,
    truncate_bytes,
    utf16_length,
    yaml_string,
)

from support.paper.factories_paper import load

pytestmark = pytest.mark.extended

SPECIALS = "\\`*_{}[]|~^$<>&#+-=:%!@().1 \nabé\u00a0"
awkward = st.text(st.sampled_from(SPECIALS)) | st.text()
FIELDS = (
    *("title", "title_original", "summary", "problem", "description"),
    *("stakeholders", "resources", "evidence", "difficulties", "transfer"),
)


def render(source):
    """Return the HTML from two different Markdown parsers."""
    extensions = ["tables", "footnotes", "attr_list", "def_list", "abbr", "sane_lists"]
    return [
        python_markdown(source, extensions=[*extensions, "fenced_code", "admonition"]),
        MarkdownIt("commonmark").enable("table").enable("strikethrough").render(source),
    ]


def words(page):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", page)).split())


# --- Markdown -----------------------------------------------------------------------


@given(awkward)
@example("Title\n---")
@example("Title\n===")
@example("~~~\ncode")
@example("term\n: definition")
@example("*[HTML]: abbreviation")
@example("!!! note")
@example("1. one\n2) two")
@example("٣. three")
@example("[TOC]\n\n{: .x #y}")
@example("| a | b |\n|---|---|\n| c | d |")
@example("    indented")
@example("<!-- comment")
@example("&copy; &#35;")
def test_escaped_block_renders_as_plain_text(text):
    for page in render(f"Before.\n\n{markdown_block(text)}\n\nAfter."):
        tags = set(re.findall(r"<(/?\w+)", page))
        assert tags <= {"p", "/p", "br"}
        assert words(
            page
        ) == f"Before. {' '.join(normalise(text).split())} After.".replace("  ", " ")


@given(awkward)
@example("C#")
@example("ends with ##")
@example("text {#p-1}")
def test_escaped_heading_renders_as_plain_text(text):
    source = f"### P-1: {markdown_inline(text)}x {{#p-1}}\n\nAfter."

    for page in render(source):
        heading = re.search(r"<h3[^>]*>(.*?)</h3>", page, re.DOTALL)
        result = words(heading[1]).removesuffix("{#p-1}").strip()
        assert result == f"P-1: {normalise_line(text)}x"
        assert page.count("<h") == 1


@given(st.lists(awkward, min_size=2, max_size=4))
def test_escaped_cells_keep_table_structure(cells):
    row = "".join(f"| {markdown_inline(cell)} " for cell in cells) + "|"
    head = "| h " * len(cells) + "|"
    rule = "| --- " * len(cells) + "|"

    for page in render(f"{head}\n{rule}\n{row}\n"):
        rendered = re.findall(r"<td>(.*?)</td>", page, re.DOTALL)
        assert [words(cell) for cell in rendered] == [
            normalise_line(cell) for cell in cells
        ]


@given(awkward)
def test_inline_markdown_has_no_control_characters(text):
    result = markdown_inline(text)

    assert isinstance(result, Markdown)
    assert not re.search(r"[\x00-\x1f\x7f-\x9f]", result)


def test_ordinary_text_is_not_escaped():
    fields = [
        practice[name]
        for practice in load("corpus.json")["practices"]
        for name in FIELDS
        if practice[name]
    ]
    altered = [field for field in fields if markdown_block(field) != field]

    assert len(fields) == 239
    assert ["R&D" in field for field in altered] == [True]


def test_block_keeps_line_breaks_and_drops_indentation():
    assert markdown_block("a\n   b\n\n\n    c") == "a  \nb\n\nc"


# --- Slack --------------------------------------------------------------------------


def test_mrkdwn_escapes_only_ampersand_and_angle_brackets():
    text = "R&D < 5 > \"quoted\" 'it's'"

    assert mrkdwn(text) == "R&amp;D &lt; 5 &gt; \"quoted\" 'it's'"


@given(awkward)
def test_mrkdwn_neutralises_control_sequences(text):
    result = mrkdwn(text)

    assert "<" not in result
    assert ">" not in result
    assert not re.search("&(?!amp;|lt;|gt;)", result)
    assert not re.search("@(here|channel|everyone)", result, re.IGNORECASE)


@given(st.text(st.sampled_from(SPECIALS)))
def test_mrkdwn_round_trips_when_pasted_back(text):
    assert normalise(html.unescape(mrkdwn(text))) == normalise(
        html.unescape(text.replace("&", "&amp;"))
    )


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("@here now", "@\u200bhere now"),
        ("mail@hereford.example", "mail@hereford.example"),
        ("*bold*", "*\u200bbold*"),
        ("a snake_case_name", "a snake_case_name"),
        ("2 * 3 * 4", "2 * 3 * 4"),
        ("> quote", "\u200b&gt; quote"),
        ("https://a.example/_x_*y*", "https://a.example/_x_*y*"),
    ],
)
def test_mrkdwn_breaks_only_active_formatting_characters(text, expected):
    assert mrkdwn(text) == expected


@pytest.mark.parametrize("unit", ["a ", "&", "*", "@here", "🎉 ", "\n> *a* & b"])
def test_long_text_is_split_into_sections_that_fit(unit):
    text = unit * (40_000 // len(unit))

    pieces = split_for_sections(text)

    assert "".join(pieces) == text
    assert max(utf16_length(mrkdwn(piece)) for piece in pieces) <= 3000


def test_plain_text_is_not_escaped():
    assert plain(" R&D <x> ", 150) == "R&D <x>"


@given(st.text(), st.integers(0, 30))
def test_truncate_counts_utf16_units(text, limit):
    result = truncate(text, limit)

    assert len(result.encode("utf-16-le", "surrogatepass")) // 2 <= limit
    if len(text.encode("utf-16-le", "surrogatepass")) // 2 <= limit:
        assert result == text


@given(st.text(st.sampled_from("&<>a")), st.integers(0, 30))
def test_truncate_does_not_split_entities(text, limit):
    result = truncate(mrkdwn(text), limit).removesuffix("…")

    assert not re.search("&(?!amp;|lt;|gt;)", result)


@pytest.mark.parametrize(
    ("text", "limit", "expected"),
    [
        pytest.param("ab👩‍⚕️cd", 6, "ab…", id="joined emoji"),
        pytest.param("🇪🇪🇫🇮", 7, "🇪🇪…", id="flags"),
        pytest.param("ab👍🏽cd", 5, "ab…", id="skin tone"),
        pytest.param("abe\u0301cd", 4, "ab…", id="accent"),
        pytest.param("a1\ufe0f\u20e3cd", 4, "a…", id="keycap"),
        pytest.param("one two", 5, "one…", id="space"),
        pytest.param("ab", 1, "…", id="one"),
        pytest.param("ab", 0, "", id="none"),
    ],
)
def test_truncate_does_not_split_graphemes(text, limit, expected):
    assert truncate(text, limit) == expected


@pytest.mark.parametrize(
    ("text", "limit", "expected", "max_length"),
    [
        pytest.param("", 5, None, 5, id="nothing"),
        pytest.param("ab", 5, "ab", 5, id="short"),
        pytest.param("🎉🎉🎉", 3, "🎉🎉🎉", 6, id="fits by characters"),
        pytest.param("ab👩‍⚕️cd", 5, "ab", 5, id="too long"),
        pytest.param("🎉" * 2000, 3000, "🎉" * 1500, 3000, id="more than Slack takes"),
    ],
)
def test_prefilled_keeps_accepted_text(text, limit, expected, max_length):
    assert prefilled(text, limit) == {
        "max_length": max_length,
        "initial_value": expected,
    }


@given(st.text(st.sampled_from("aΩж界🎉&<> ")), st.integers(3, 60))
def test_truncate_bytes_fits_and_keeps_entities(text, limit):
    result = truncate_bytes(mrkdwn(text), limit)

    assert len(result.encode()) <= limit
    if len(mrkdwn(text).encode()) <= limit:
        assert result == mrkdwn(text)
    else:
        assert mrkdwn(text).startswith(result.removesuffix("…"))
        assert not re.search("&(?!amp;|lt;|gt;)", result)


@pytest.mark.parametrize(
    "markup",
    ["<@U0123456789>", "<https://a.example/b|the page>", "<!date^1^{date}|Monday>"],
)
def test_truncate_does_not_split_markup(markup):
    for limit in range(4, len(markup) + 5):
        assert truncate(f"See {markup} today", limit) in {"See…", f"See {markup}…"}

    assert truncate("1 < 2, and so on", 8) == "1 < 2,…"


# --- URLs ---------------------------------------------------------------------------


@pytest.mark.parametrize(
    "url",
    [
        *("javascript:alert(1)", "data:text/html,x", "ftp://a.example", "//a.example"),
        *("https://", "https://[::1", "https://bank.example@evil.example/", "text"),
        *("mailto:nobody", "mailto:a@b.example?bcc=c@d.example", "", " "),
    ],
)
def test_unsafe_url_is_not_linked(url):
    assert safe_url(url) == ""
    assert "<" not in markdown_link(url)


@given(st.text(st.sampled_from(SPECIALS + "/?'\"")))
@example("?a=1&copy;=2&amp;x=%20%")
def test_url_cannot_escape_its_link(rest):
    url = f"https://a.example/{rest}"

    assert not re.search(r"[\s<>\"`|{}\\^\[\]]", safe_url(url))
    for page in render(f"{markdown_link(url)}\n"):
        assert set(re.findall(r"<(\w+)", page)) <= {"p", "a"}
        targets = re.findall(r'href="([^"]*)"', page)
        assert [unquote(html.unescape(target)) for target in targets] == [
            unquote(safe_url(url))
        ]


# --- YAML and anchors ---------------------------------------------------------------


@given(awkward | st.text(st.characters(exclude_categories=())))
@example("\ufffe\uffff\ufeff\x85\u2028")
@example("\ud800")
def test_yaml_string_round_trips(text):
    result = yaml_string(text)

    assert "\n" not in result
    assert yaml.safe_load(f"title: {result}\n") == {"title": normalise(text)}
    assert json.loads(result) == normalise(text)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Ćwierć miliona, łódź", "cwierc-miliona-lodz"),
        ("Straße Ærø", "strasse-aero"),
        ("Ελλάδα", ""),
        ("a" * 90, "a" * 60),
        ("../../etc/passwd", "etc-passwd"),
    ],
)
def test_slug_is_short_ascii(text, expected):
    assert slug(text) == expected
