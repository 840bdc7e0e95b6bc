"""A decision that two sentences state together: a proposal and its answer."""

from datetime import date

import pytest

from bot.domain.minutes.notes import parse_notes
from bot.domain.minutes.notes.prose import find_skipped_months

HEAD = "Notes, 12 January 2027\nPresent: Anna Example, Piet van Proef\n\n"
PROPOSAL = "Anna proposed to hold the workshop in Riga"


def parse(text):
    return parse_notes(HEAD + text, held_on=date(2027, 1, 12))


def decisions(text):
    return [(each.text, each.selected) for each in parse(text).decisions]


@pytest.mark.parametrize("separator", [". ", ".\n", ", "])
@pytest.mark.parametrize(
    "answer",
    [
        "Everybody agreed",
        "No objections",
        "Nobody objected",
        "Everyone was fine with that",
        "OK for everyone",
        "That was accepted by all",
        "The group agreed with this",
    ],
)
def test_accepted_proposal_is_a_decision_with_both_parts(separator, answer):
    ((text, is_ticked),) = decisions(f"{PROPOSAL}{separator}{answer}.")

    assert is_ticked
    assert text.startswith(PROPOSAL)
    assert text.endswith(answer)


@pytest.mark.parametrize("answer", ["We decided to do so", "We decided against it"])
def test_decision_that_refers_back_has_its_proposal(answer):
    assert decisions(f"{PROPOSAL}. {answer}.") == [(f"{PROPOSAL}. {answer}", True)]


@pytest.mark.parametrize(
    "text",
    [
        f"{PROPOSAL}. Piet said that is too expensive. All agreed",
        "The workshop could be in Riga. Everybody was fine with that",
        "Should we meet in Riga? Everybody said yes",
        "Do we want a stand at the fair? Yes, everybody is in favour",
        "Should the workshop be hybrid? We decided yes",
        "We discussed whether to charge a fee. We decided not to",
        "Anna showed the new logo. Everybody was happy with it",
        "Anna proposed to discuss the budget next time. Everybody agreed",
        "The ministry proposed a new law on data. It was approved",
        "Piet suggested 1 March as the new deadline. Everyone agreed",
    ],
)
def test_uncertain_agreement_is_only_suggested(text):
    assert decisions(f"{text}.") == [(text, False)]


def test_agreement_with_an_opinion_is_no_decision():
    assert decisions("Anna said the fair was a success. Everybody agreed.") == []


def test_proposal_that_some_oppose_is_not_ticked():
    found = decisions(f"{PROPOSAL}. Not everybody was fine with that.")

    assert not any(is_ticked for _, is_ticked in found)


@pytest.mark.parametrize("answer", ["Approved", "We approved it with one change"])
def test_approval_keeps_what_was_presented(answer):
    text = f"Anna presented the draft programme. {answer}"

    assert decisions(f"{text}.") == [(text, True)]


def test_decision_about_them_says_who_they_are():
    text = "Piet asked whether outsiders can write. We decided that they can"

    assert decisions(f"{text}.") == [(text, True)]


def test_proposal_to_skip_a_meeting_names_its_month():
    text = "I proposed to skip the April meeting. All agreed."

    assert find_skipped_months(text) == ["April"]
