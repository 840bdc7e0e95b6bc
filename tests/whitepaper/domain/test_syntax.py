"""Every format agrees on what a footnote is."""

import pytest

from bot.domain.whitepaper.markup import syntax


@pytest.mark.parametrize(
    ("text", "labels"),
    [
        ("Costs fell.[^1][^é-2]\n\n[^1]: Audit.", ["1", "é-2"]),
        ("An unfinished mark[^a[^1]", ["1"]),
        ("No notes: [^a[b], [^a b] and [^].", []),
    ],
)
def test_label_has_no_brackets_or_spaces(text, labels):
    assert syntax.cited_labels(text) == labels


def test_definition_has_the_same_labels_and_is_not_in_code():
    text = "```\n[^1]: Code.\n```\n\n[^a[b]: Text.\n\n[^2]: Audit."

    matches = syntax.FOOTNOTE_DEFINITION.finditer(text)

    assert [match["text"] for match in matches if match["label"]] == ["Audit."]
