"""Formatted texts of a practice: kept as Markdown, and plain texts as they are."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    TextSpan,
    from_markdown,
    from_slack,
    to_plain_text,
    to_slack,
)
from bot.domain.common.rich_text import tidy as tidy_document
from bot.domain.practices import FORMATTABLE, LIMITS, tidy
from bot.domain.practices.drafts import MAX_BYTES, read_text_file
from bot.domain.practices.texts import (
    document_of,
    plain_document,
    readable_text,
    with_document,
)
from bot.domain.practices.validation import ADVISED, changed_fields, check_lengths

from support.factories import a_content
from support.rich_text_strategies import BLOCKS

NAMES = st.sampled_from(FORMATTABLE)
A_LIST = "Two parts:\n\n- **one**\n- two"


def a_formatted(name="description", text=A_LIST, **changes):
    return replace(a_content(**changes), formatted=(name,), **{name: text})


def through_the_editor(content, name):
    """Return the content after Slack showed a text and gave it back untouched."""
    shown = to_slack(document_of(content, name))
    return with_document(content, name, from_slack(shown))


@given(NAMES, BLOCKS)
def test_what_was_written_comes_back(name, blocks):
    document = tidy_document(blocks)

    content = with_document(a_content(), name, document)

    read = document_of(content, name)
    assert [block.text for block in read] == [block.text for block in document]
    assert tidy(content) == content


@given(NAMES, st.text())
def test_a_text_that_is_only_shown_does_not_change(name, text):
    content = tidy(a_content(**{name: text}))

    assert through_the_editor(content, name) == content


@given(NAMES, BLOCKS)
def test_a_formatted_text_that_is_only_shown_does_not_change(name, blocks):
    content = with_document(a_content(), name, tidy_document(blocks))

    assert readable_text(through_the_editor(content, name), name) == readable_text(
        content, name
    )


@given(st.text())
def test_a_text_without_formatting_keeps_its_signs(text):
    content = with_document(a_content(), "problem", plain_document(text))

    assert content.formatted == ()
    assert content.problem == "\n\n".join(block.text for block in plain_document(text))


def test_signs_that_were_typed_are_no_formatting():
    content = with_document(a_content(), "problem", plain_document("*not* `bold`"))

    assert (content.problem, content.formatted) == ("*not* `bold`", ())


def test_a_list_is_markdown_and_reads_well():
    document = (
        RichBlock(kind=BlockKind.ITEM, spans=(TextSpan("one", bold=True),)),
        RichBlock(kind=BlockKind.ITEM, spans=(TextSpan("two & *"),)),
    )

    content = with_document(a_content(), "transfer", document)

    assert content.transfer == "- **one**\n- two & \\*"
    assert content.formatted == ("transfer",)
    assert readable_text(content, "transfer") == "• one\n• two & *"


def test_a_text_may_become_plain_again():
    content = with_document(a_formatted(), "description", plain_document("Plain."))

    assert (content.description, content.formatted) == ("Plain.", ())


def test_an_address_in_a_text_that_nobody_touched_makes_no_formatting():
    content = a_content(description="See https://example.org now.")
    linked = (
        RichBlock(
            spans=(
                TextSpan("See "),
                TextSpan("https://example.org", url="https://example.org"),
                TextSpan(" now."),
            )
        ),
    )

    assert with_document(content, "description", linked) == content
    written = with_document(a_content(), "description", linked)
    assert written.description == "See <https://example.org> now."


def test_tidying_keeps_only_formatting_that_is_there():
    content = tidy(a_formatted(text="just words"))
    unknown = tidy(replace(a_content(title=" x "), formatted=("title",)))

    assert (content.description, content.formatted) == ("just words", ())
    assert (unknown.title, unknown.formatted) == ("x", ())


@given(NAMES, st.text())
def test_markdown_from_anywhere_becomes_canonical(name, text):
    content = tidy(a_formatted(name, text))

    assert tidy(content) == content
    assert (
        readable_text(content, name).split()
        == to_plain_text(from_markdown(text)).split()
    )


def test_only_what_one_reads_is_counted():
    fits = a_formatted("problem", "**" + "x" * LIMITS["problem"] + "**")
    over = a_formatted("problem", "**" + "x" * (LIMITS["problem"] + 1) + "**")

    assert check_lengths(fits) == {}
    assert list(check_lengths(over)) == ["problem"]


def test_a_description_may_be_longer_than_is_advised():
    assert ADVISED["description"] < LIMITS["description"] == 40_000


def test_a_change_of_formatting_is_a_change_of_the_text():
    before = a_content(description="one")
    after = a_formatted(text="**one**")

    assert changed_fields(before, after) == ("description",)
    assert changed_fields(a_formatted(text="one"), before) == ("description",)


# --- texts from files ---------------------------------------------------------------


@pytest.mark.parametrize(
    ("data", "text"),
    [
        ("Põhjus — déjà vu".encode(), "Põhjus — déjà vu"),
        ("\ufeffPõhjus".encode(), "Põhjus"),
        ("Põhjus 👩‍⚕️".encode("utf-16"), "Põhjus 👩‍⚕️"),
        ("\ufeffPõhjus".encode("utf-16-be"), "Põhjus"),
        ("Größe und Zeit".encode("cp1252"), "Größe und Zeit"),
        (b"one\r\n\r\ntwo", "one\n\ntwo"),
        (b"*not* formatted", "*not* formatted"),
    ],
)
def test_files_in_several_encodings_are_read(data, text):
    assert to_plain_text(read_text_file("a.txt", data)) == text


def test_markdown_files_keep_their_formatting():
    document = read_text_file("Story.MD", b"# Head\n\n- **one**\n  - two\n")

    content = with_document(a_content(), "description", document)
    assert content.description == "**Head**\n\n- **one**\n    - two"


@pytest.mark.parametrize(
    ("name", "data", "said"),
    [
        ("a.docx", b"PK\x03\x04", "only read .md and .txt files"),
        ("noending", b"text", "only read .md and .txt files"),
        (
            "a.md",
            b"PK\x03\x04\x14\x00",
            "Despite its name, this is a Word, Excel or zip",
        ),
        ("a.txt", b"%PDF-1.7", "Despite its name, this is a PDF"),
        ("a.md", b"\x89PNG\r\n\x1a\n", "an image"),
        ("a.txt", b"{\\rtf1 text}", "RTF"),
        ("a.txt", b"MZ\x00\x03" + bytes(range(32)) * 9, "isn't a text file"),
        ("a.txt", b"\xff\xfea", "incomplete or damaged"),
        ("a.txt", b"\x81\x8d\xff", "can't read the characters"),
        ("a.txt", b"", "no text in this file"),
        ("a.md", b" \n\t\n", "no text in this file"),
        ("a.txt", b"x" * 40_001, "40,001 characters, and the limit is 40,000"),
        ("a.txt", b"x" * (MAX_BYTES + 1), "the limit is 320 kB"),
    ],
)
def test_what_is_no_text_is_refused_with_what_to_do(name, data, said):
    with pytest.raises(InvalidInputError, match=said) as caught:
        read_text_file(name, data)

    assert list(caught.value.fields) == ["file"]


@given(st.binary(max_size=200), st.sampled_from(["a.md", "a.txt"]))
def test_any_bytes_are_read_or_refused(data, name):
    try:
        document = read_text_file(name, data)
    except InvalidInputError as refused:
        said = refused.fields
    else:
        said = {"file": to_plain_text(document)}

    assert list(said) == ["file"]
    assert said["file"]
