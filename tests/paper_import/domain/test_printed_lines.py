"""An edited passage shares the parsing of its unedited fields with the original."""

import pytest

from bot.paper_import.records.lines import printed_lines, printed_versions


def test_unedited_field_is_parsed_once():
    text = "**The approach.** We call.\n\n**Results.** Visits fell."

    before, after = printed_versions(text, text.replace("call", "write"))

    assert after[0].text == "The approach. We write."
    assert after[1] is before[1]


@pytest.mark.parametrize(
    "text",
    [
        "```\ncode\n\n**Results.** More code\n```",
        "~~~\ncode\n\n**Results.** More code\n~~~",
        "See [it].\n\n**Results.** Good.\n\n[it]: https://example.org",
        "<pre>\n\n**Results.** Good.\n</pre>",
        "1. One\n\n   **Two**\n\n**Results.** Good.\n\n1. Three",
        "| A |\n| --- |\n\n**Results.** Good.",
    ],
)
def test_fields_read_as_they_do_in_the_whole_passage(text):
    assert printed_versions(text, "") == [printed_lines(text), []]
