"""Where sentences end."""

import pytest

from bot.domain.common.sentences import split


@pytest.mark.parametrize(
    "sentences",
    [
        ["Cllr. Doe asked for max. EUR 50.", "Thanks to Max.", "He agreed."],
        ["It is due on 5 Oct.", "Piet voted no.", "See no. 5 of Oct. 2026."],
        ["We bought beds, lamps etc.", "They came on May 12.", "Costs rose."],
        ["Action: MS.", "Ms. Kask will help."],
        ["4.1. Die 12. Tagung ist Montag, 20. April."],
    ],
)
def test_abbreviations_and_numbers_are_read_in_context(sentences):
    assert split(" ".join(sentences)) == sentences
