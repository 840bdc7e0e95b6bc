"""Formatted texts are stored as Markdown, and plain texts as entered."""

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
from bot.domain.practices.validation import (
    RECOMMENDED_LENGTHS,
    changed_fields,
    check_lengths,
)

from support.factories import make_content
from support.slack.rich_text_strategies import BLOCKS

NAMES = st.sampled_from(FORMATTABLE)
LIST_TEXT = "Two parts:\n\n- **one**\n- two"


def make_formatted(name="description", text=LIST_TEXT, **changes):
    return replace(make_content(**changes), formatted=(name,), **{name: text})


def editor_round_trip(content, name):
    """Return the content after an untouched round trip through Slack's editor."""
    blocks = to_slack(document_of(content, name))
    return with_document(content, name, from_slack(blocks))


@given(NAMES, BLOCKS)
def test_document_round_trips_through_content(name, blocks):
    document = tidy_document(blocks)

    content = with_document(make_content(), name, document)

    restored = document_of(content, name)
    assert [block.text for block in restored] == [block.text for block in document]
    assert tidy(content) == content


@given(NAMES, st.text())
def test_plain_text_survives_editor_round_trip(name, text):
    content = tidy(make_content(**{name: text}))

    assert editor_round_trip(content, name) == content


@given(NAMES, BLOCKS)
def test_formatted_text_survives_editor_round_trip(name, blocks):
    content = with_document(make_content(), name, tidy_document(blocks))

    assert readable_text(editor_round_trip(content, name), name) == readable_text(
        content, name
    )


@given(st.text())
def test_plain_text_keeps_special_characters(text):
    content = with_document(make_content(), "problem", plain_document(text))

    assert content.formatted == ()
    assert content.problem == "\n\n".join(block.text for block in plain_document(text))


def test_typed_markdown_syntax_stays_literal():
    content = with_document(make_content(), "problem", plain_document("*not* `bold`"))

    assert (content.problem, content.formatted) == ("*not* `bold`", ())


def test_list_is_stored_as_markdown_and_read_as_bullets():
    document = (
        RichBlock(kind=BlockKind.ITEM, spans=(TextSpan("one", bold=True),)),
        RichBlock(kind=BlockKind.ITEM, spans=(TextSpan("two & *"),)),
    )

    content = with_document(make_content(), "transfer", document)

    assert content.transfer == "- **one**\n- two & \\*"
    assert content.formatted == ("transfer",)
    assert readable_text(content, "transfer") == "• one\n• two & *"


def test_formatted_text_can_become_plain():
    content = with_document(make_formatted(), "description", plain_document("Plain."))

    assert (content.description, content.formatted) == ("Plain.", ())


def test_autolinked_url_in_untouched_text_adds_no_formatting():
    content = make_content(description="See https://example.org now.")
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
    edited = with_document(make_content(), "description", linked)
    assert edited.description == "See <https://example.org> now."


def test_tidy_drops_unused_formatted_flags():
    content = tidy(make_formatted(text="just words"))
    unknown = tidy(replace(make_content(title=" x "), formatted=("title",)))

    assert (content.description, content.formatted) == ("just words", ())
    assert (unknown.title, unknown.formatted) == ("x", ())


@given(NAMES, st.text())
def test_tidy_canonicalises_any_markdown(name, text):
    content = tidy(make_formatted(name, text))

    assert tidy(content) == content
    assert (
        readable_text(content, name).split()
        == to_plain_text(from_markdown(text)).split()
    )


def test_length_ignores_markdown_syntax():
    fits = make_formatted("problem", "**" + "x" * LIMITS["problem"] + "**")
    too_long = make_formatted("problem", "**" + "x" * (LIMITS["problem"] + 1) + "**")

    assert check_lengths(fits) == {}
    assert list(check_lengths(too_long)) == ["problem"]


def test_description_limit_exceeds_recommended_length():
    assert RECOMMENDED_LENGTHS["description"] < LIMITS["description"] == 40_000


def test_formatting_change_counts_as_change():
    before = make_content(description="one")
    after = make_formatted(text="**one**")

    assert changed_fields(before, after) == ("description",)
    assert changed_fields(make_formatted(text="one"), before) == ("description",)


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
def test_text_file_encodings_are_detected(data, text):
    assert to_plain_text(read_text_file("a.txt", data)) == text


def test_markdown_file_keeps_formatting():
    document = read_text_file("Story.MD", b"# Head\n\n- **one**\n  - two\n")

    content = with_document(make_content(), "description", document)
    assert content.description == "**Head**\n\n- **one**\n    - two"


@pytest.mark.parametrize(
    ("name", "data", "message"),
    [
        ("a.docx", b"PK\x03\x04", "only read .md and .txt files"),
        ("noending", b"text", "only read .md and .txt files"),
        (
            "a.md",
            b"PK\x03\x04\x14\x00",
            "This is a Word, Excel or zip",
        ),
        ("a.txt", b"%PDF-1.7", "This is a PDF"),
        ("a.md", b"\x89PNG\r\n\x1a\n", "an image"),
        ("a.txt", b"{\\rtf1 text}", "RTF"),
        ("a.txt", b"MZ\x00\x03" + bytes(range(32)) * 9, "isn't a text file"),
        ("a.txt", b"\xff\xfea", "incomplete or damaged"),
        ("a.txt", b"\x81\x8d\xff", "can't read the characters"),
        ("a.txt", b"", "no text in this file"),
        ("a.md", b" \n\t\n", "no text in this file"),
        ("forged.txt", b"PK\x03\x04\x00\x00", "a Word, Excel or zip file"),
        ("program.txt", b"MZ\x00\x01\x02\x03\x04\x05\x06", "isn't a text file"),
        ("empty.txt", b" ", "no text in this file"),
        ("long.txt", b"word " * 9000, "44,999 characters, and the limit is 40,000"),
        ("huge.md", b"x" * 320_001, "the limit is 320 kB"),
        ("a.txt", b"x" * 40_001, "40,001 characters, and the limit is 40,000"),
        ("a.txt", b"x" * (MAX_BYTES + 1), "the limit is 320 kB"),
    ],
)
def test_non_text_file_is_rejected_with_hint(name, data, message):
    with pytest.raises(InvalidInputError, match=message) as caught:
        read_text_file(name, data)

    assert list(caught.value.fields) == ["file"]


@given(st.binary(max_size=200), st.sampled_from(["a.md", "a.txt"]))
def test_any_bytes_are_read_or_rejected(data, name):
    try:
        document = read_text_file(name, data)
    except InvalidInputError as error:
        fields = error.fields
    else:
        fields = {"file": to_plain_text(document)}

    assert list(fields) == ["file"]
    assert fields["file"]
