"""The rich text editor: typed markup and the text it produces."""

from typing import ClassVar

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.playground import validation
from bot.playground.people.markup import encode, extract_tables, from_markup, to_markup

WORDS = st.text("ab *_~`-1.>•", min_size=1, max_size=12).map(str.strip).filter(bool)
MARKUP = """\
Two steps for @member in #sig:
1. a *nurse* comes
  - with a _tablet_
2. ~never~ `always`
> said
> twice
```
x = 1
```
See https://example.org/a"""


@pytest.fixture
def workspace(slack):
    return slack.workspace


@pytest.mark.parametrize(
    ("text", "tables"),
    [("Topic\n\tOne\n\tTwo", 0), ("a\tb\nc\td", 1), ("\tb\nc\td", 1)],
)
def test_only_cells_are_pasted_as_a_table(workspace, text, tables):
    assert len(extract_tables(workspace, text)[1]) == tables


def test_markup_round_trips(workspace):
    value = from_markup(workspace, MARKUP.replace("@member in #sig", "all"))

    assert to_markup(value) == MARKUP.replace("@member in #sig", "all")


def test_markup_becomes_rich_text(workspace):
    value = from_markup(workspace, MARKUP)

    kinds = [part["type"].removeprefix("rich_text_") for part in value["elements"]]
    assert kinds == [
        *("section", "list", "list", "list", "quote", "preformatted", "section")
    ]
    first, nested, second = value["elements"][1:4]
    assert (first["style"], first["indent"]) == ("ordered", 0)
    assert (nested["style"], nested["indent"]) == ("bullet", 1)
    assert second["offset"] == 1
    assert {"type": "text", "text": "nurse", "style": {"bold": True}} in first[
        "elements"
    ][0]["elements"]


@given(st.lists(WORDS, max_size=5))
def test_any_markup_gives_valid_stable_rich_text(lines):
    text = "\n".join(lines)
    value = from_markup(_EmptyWorkspace(), text)

    validation.check_blocks([value] if value["elements"] else [])
    assert from_markup(_EmptyWorkspace(), to_markup(value)) == from_markup(
        _EmptyWorkspace(), to_markup(from_markup(_EmptyWorkspace(), to_markup(value)))
    )


class _EmptyWorkspace:
    """A workspace without users or channels."""

    users: ClassVar = {}

    def user_named(self, _):
        return None

    def channel_named(self, _):
        return None


def test_empty_value_gives_empty_markup(workspace):
    assert to_markup(None) == ""
    assert to_markup(from_markup(workspace, "")) == ""


def test_full_stop_is_no_part_of_a_link(workspace):
    text = encode(workspace, "See https://example.org/a. Thanks")

    assert text == "See <https://example.org/a>. Thanks"
