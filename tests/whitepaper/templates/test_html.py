"""The paper's HTML: what hand-written text may contain, and how it renders."""

import re

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from markdown.extensions.footnotes import FootnoteExtension
from markdown.treeprocessors import InlineProcessor

from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.editions import ExportFormat
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import (
    pages,
    sanitised_html,
)
from templates.whitepaper.documents.export import export
from templates.whitepaper.documents.sanitised_html import (
    PRACTICES_PER_BATCH,
    render_generated,
    render_handwritten,
)

from support.paper.factories_paper import (
    AS_OF,
    make_practice,
    make_section,
    make_snapshot,
)
from support.paper.paper_readers import Page, collapse_spaces, our_page
from support.paper.printed_paper import SQUARE

pytestmark = pytest.mark.extended

CASES = [
    f"#### P-{n}: A {{#p-{n}}}\n\nSee [it].\n\n" for n in range(PRACTICES_PER_BATCH + 2)
]


def markdown_with(*bodies):
    """Return a paper whose hand-written sections have these bodies."""
    sections = [
        make_section(f"hand_{position}", body=body, position=position)
        for position, body in enumerate(bodies)
    ]
    sections.append(make_section("practices", "generated", position=9))
    snapshot = make_snapshot(
        paper=Paper(title="The paper", sections=tuple(sections)),
        practices=(make_practice(1, title="The practice", description="Neighbour."),),
    )
    return documents.build_draft(snapshot, as_of=AS_OF).markdown


def html_of(*bodies):
    return pages.render_html(markdown_with(*bodies), title="T", language="en")


# Markdown syntax, and the parser's internal placeholders.
TOKENS = st.sampled_from(
    [
        *"\\`*_[]()!<>&:^ \n\"'",
        *("  \n", "![", "[^1]", "&amp;", "<https://a.b>", "[a](b)", "[a]: b"),
        *("\n[^1]: n", "a", "b1", "\x02", "\x03", "é"),
    ]
)


@given(st.lists(TOKENS, max_size=30).map("".join))
@example('**a *b* `c` [d](e "f") ![g](h)** <i@j.k> &lt; \\*  \nl')
def test_fast_inline_processor_matches_standard_one(text):
    fast = sanitised_html._parser()
    standard = sanitised_html._parser()
    for parser in (fast, standard):
        parser.registerExtensions([FootnoteExtension()], {})
    standard.treeprocessors.register(InlineProcessor(standard), "inline", 20)

    assert fast.convert(text) == standard.convert(text)


# --- The page ---


def test_page_is_self_contained():
    page = html_of("Text")

    assert not re.search(r"<(?:script|link|img|iframe)|@import|url\(", page)
    assert "default-src 'none'" in page


def test_page_has_landmarks_skip_link_and_language():
    page = pages.render_html("# T {#t}\n\nx\n\n## S {#s}\n", title="T", language="fr")
    parsed = Page(page)

    assert '<html lang="fr">' in page
    assert {"header", "nav", "main"} <= set(parsed.elements)
    assert parsed.links[0] == "#main"
    assert parsed.headings[0] == [1, "T"]


@pytest.mark.parametrize("language", ['"><script>', "", "english language"])
def test_invalid_language_falls_back_to_english(language):
    page = pages.render_html("Text", title="T", language=language)

    assert '<html lang="en">' in page


def test_page_title_is_escaped():
    page = pages.render_html("Text", title="</title><script>", language="en")

    assert "<title>&lt;/title&gt;&lt;script&gt;</title>" in page


def test_text_without_title_page_renders():
    page = pages.render_html("Only text.", title="T", language="en")

    assert "<main id=" in page
    assert "<p>Only text.</p>" in page


def test_tables_are_wrapped_in_labelled_region():
    page = html_of("### Barriers\n\n| a | b |\n|---|--:|\n| c | d |")

    assert (
        '<div aria-label="Table: Barriers" class="table" role="region" tabindex="0">'
    ) in page
    assert '<td style="text-align:right">d</td>' in page


def test_practice_is_article_labelled_by_title():
    page = html_of("Text")

    assert '<article aria-labelledby="p-1" class="case"><h4 id="p-1">' in page


# --- Hand-written sections ---


def test_sections_can_share_footnote_and_link_labels():
    page = html_of(
        "One.[^1] [Site][x]\n\n[^1]: First note.\n\n[x]: https://one.example",
        "Two.[^1] [Site][x]\n\n[^1]: Second note.\n\n[x]: https://two.example",
    )
    parsed = Page(page)

    assert {"https://one.example", "https://two.example"} <= set(parsed.links)
    assert len(parsed.ids) == len(set(parsed.ids))
    for key in ("hand_0", "hand_1"):
        assert f"#sec-{key}--fn:1" in parsed.links
        assert f"sec-{key}--fn:1" in parsed.ids


def test_sections_can_share_heading_ids():
    page = Page(html_of("### Same {#x}\n\n[here](#x)\n\n### Same", "### Same {#x}"))

    assert [anchor for anchor in page.ids if "hand" in anchor and "--" in anchor] == [
        "sec-hand_0--x",
        "sec-hand_0--same",
        "sec-hand_1--x",
    ]
    assert "#sec-hand_0--x" in page.links


def test_section_can_link_to_practice():
    assert "#p-1" in our_page(markdown_with("See [P-1](#p-1).")).links


def test_explicit_id_cannot_shadow_practice():
    page = Page(html_of("### Mine {#p-1}\n\n### Again {#p-1}"))

    assert page.ids.count("p-1") == 1
    assert len(page.ids) == len(set(page.ids))


@pytest.mark.parametrize(
    "body",
    [
        "```\ncode without end",
        "~~~~ python\ncode\n~~~",
        "<!-- comment without end",
        "<div>\n<script>\n<pre>",
        "- open list\n\n    deep",
        "> quote",
        "[^1]: note without use",
        "text\n```",
    ],
)
def test_unclosed_markup_ends_with_section(body):
    page = our_page(markdown_with(body, "Second section."))

    for words in ("Second section.", "Neighbour."):
        (path,) = (path for text, path in page.paragraphs if words in text)
        assert not {"pre", "code", "blockquote", "li"} & set(path)
    assert [text for level, text in page.outline if level == 2] == [
        "Hand 0",
        "Hand 1",
        "Practices",
    ]


@pytest.mark.parametrize(
    ("body", "levels"),
    [
        ("# One\n\n## Two", [3, 4]),
        ("## One\n\n#### Two", [3, 4]),
        ("### One\n\n#### Two", [3, 4]),
        ("One\n===\n\n###### Two", [3, 4]),
    ],
)
def test_subheadings_stay_below_section_level(body, levels):
    page = our_page(markdown_with(body))

    assert [level for level, text in page.outline if text in {"One", "Two"}] == levels


@pytest.mark.parametrize(
    "body",
    [
        "<script>alert(1)</script>",
        "<b onclick=x>bold</b> and <br>",
        "[x](javascript:alert(1)) and <javascript:alert(2)>",
        "![picture](http://tracker.example/p.gif)",
        "text {: onclick=alert(1) style=color:red}",
        "### Heading {: onclick=alert(1)}",
        "| a |\n|---|\n| b {: onclick=x style=position:fixed} |",
    ],
)
def test_raw_html_handlers_and_remote_images_are_removed(body):
    page = html_of(body)
    parsed = our_page(markdown_with(body))

    assert not {"script", "b", "img"} & set(parsed.elements)
    assert not [name for name in parsed.attributes if name.startswith("on")]
    assert "javascript" not in " ".join(parsed.links)
    assert not re.search(r"style=\"(?!text-align|\")", page)


def test_remote_picture_becomes_link():
    page = html_of("![A chart](https://a.example/chart.png)")

    assert '<a href="https://a.example/chart.png">A chart</a>' in page


def test_raw_html_is_shown_as_text():
    assert "<b>not bold</b>" in our_page(markdown_with("<b>not bold</b>")).text


def test_html_comments_are_hidden():
    body = "Before <!-- check\nthis --> after, but `<!-- code -->` stays."

    assert (
        "Before after, but <!-- code --> stays." in our_page(markdown_with(body)).text
    )
    assert body in markdown_with(body)


def test_region_markers_are_hidden():
    page = html_of("Text")

    assert "sig:" not in page


def test_stray_marker_is_hidden():
    broken = markdown_with("Text").replace("<!-- sig:end hand_0 -->", "")

    page = pages.render_html(broken, title="T", language="en")
    assert "sig:begin" not in page
    assert "Text" in page


def test_adjacent_markup_loses_no_text():
    assert "a**bc" in our_page(markdown_with("*a**b*`c`")).text


def test_common_markdown_renders():
    body = (
        "*a* **b** `c`\n\n1. one\n2. two\n\n> quote\n\n```python\nx < 1\n```\n\n"
        "| h |\n|---|\n| d |\n\nhttps://a.example <https://b.example>\n\n---\n"
    )
    parsed = our_page(markdown_with(body))

    assert {"em", "strong", "code", "ol", "blockquote", "pre", "table", "hr"} <= set(
        parsed.elements
    )
    assert "x < 1" in parsed.text


_BODY = st.text(
    st.sampled_from("#`~*_[]()<>!-=|{}^:.1a \n\\&\x00\u202e"), max_size=60
) | st.sampled_from(["[^1]: a", "```\n", "<!--", "-->", "[x]: y", "***", "\n\n    c"])


@pytest.mark.slow
@settings(max_examples=150)
@given(st.lists(_BODY, max_size=4).map("".join))
@example("<!-- sig:begin hand_0 rev=1 sha=00000000 -->\n")
@example("<!-- sig:end hand_0 -->")
def test_any_body_leaves_rest_of_page_intact(body):
    markdown = markdown_with(body, "Second section.")
    page = our_page(markdown)
    html = pages.render_html(markdown, title="T", language="en")

    assert f"-->\n{body}\n<!-- sig:end hand_0 -->" in markdown
    assert [text for level, text in page.outline if level == 2][-2:] == [
        "Hand 1",
        "Practices",
    ]
    assert "Second section." in page.text
    assert collapse_spaces("The practice (P-1)") in [text for _, text in page.outline]
    assert not re.search("[\x00-\x09\x0b-\x1f\x7f-\x9f\u202a-\u202e]", html)
    ids = Page(html).ids
    assert len(ids) == len(set(ids))


def test_deeply_nested_list_is_shown_as_text():
    body = "".join(f"{'    ' * depth}- level {depth}\n" for depth in range(300))

    html = render_handwritten(body, "analysis").html

    assert "level 299" in html
    assert "<ul>" not in html


# --- Pictures and export ---


def test_own_pictures_are_embedded():
    body = "![A red square](square.png) and ![else](other.png)"
    page = pages.render_html(
        markdown_with(body), title="T", language="en", pictures=[SQUARE]
    )

    assert page.count('<img src="data:image/png;base64,') == 1
    assert 'alt="A red square"' in page
    assert '<a href="other.png">else</a>' in page


def test_missing_picture_shows_alt_text():
    page = pages.render_html(
        "## S {#s}\n\n![How themes are covered](coverage.png)\n",
        title="T",
        language="en",
    )

    assert "<img" not in page
    assert "<em>How themes are covered</em>" in page


def test_exported_html_equals_draft_html():
    draft = documents.build_draft(
        make_snapshot(practices=(make_practice(1),)), as_of=AS_OF
    )

    assert export(draft.edition, ExportFormat.HTML).content.decode() == draft.html


def test_batched_rendering_loses_no_practice():
    whole = render_generated("".join(CASES))

    assert whole.html == "".join(render_generated(case).html for case in CASES)
    assert len(whole.headings) == len(CASES)


def test_link_definition_reaches_all_practices():
    whole = render_generated("".join([*CASES, "[it]: https://example.org"]))

    assert whole.html.count("<a href") == len(CASES)
