"""Rich text in the paper renders words, lists and links, and no other markup."""

import pytest
from hypothesis import given

from bot.domain.common.rich_text import from_markdown, tidy, to_markdown, to_plain_text
from templates.common.rich_text import markdown_rich

from support.paper.paper_readers import READERS
from support.slack.rich_text_strategies import BLOCKS

pytestmark = pytest.mark.extended

ALLOWED = {"p", "br", "ul", "ol", "li", "em", "strong", "a", "blockquote"}


def source_text(document):
    return "".join("".join(block.text for block in document).split())


def page_text(page):
    return "".join(page.text.split()).replace("\u200b", "")


@pytest.mark.parametrize("reader", sorted(READERS))
@given(BLOCKS)
def test_all_text_is_rendered_with_allowed_tags_only(reader, blocks):
    document = tidy(blocks)
    read = READERS[reader]
    frame = READERS[reader]("")

    page = read(f"**Label.** {markdown_rich(to_markdown(document))}\n")

    assert set(page.elements) - set(frame.elements) <= ALLOWED
    assert len(page.headings) == len(frame.headings)
    assert source_text(document) in page_text(page)


def test_lists_links_and_bold_are_preserved():
    text = (
        "We **first** ask:\n\n- hospitals\n    - [all](<https://example.org>)\n\nThen."
    )

    assert markdown_rich(text) == (
        "We **first** ask:\n\n- hospitals\n    - [all](<https://example.org>)\n\nThen."
    )


def test_leading_list_starts_on_new_line():
    assert markdown_rich("1. one\n2. two") == "\n\n1. one\n2. two"


def test_plain_text_has_no_markup():
    assert to_plain_text(
        from_markdown("**a**\n\n- b\n- [c](<https://example.org>)")
    ) == ("a\n• b\n• c (https://example.org)")
