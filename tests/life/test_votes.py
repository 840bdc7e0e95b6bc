"""Written votes, from the request to what is shown afterwards."""

import pytest

from templates.common.forms import read_values

from life.rules import membership

pytestmark = pytest.mark.extended


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        yield group


def test_withdrawn_vote_is_shown_as_withdrawn(group):
    chair = group.chair.say("start a vote on the logo until Friday").press("Yes")
    chair.submit(text="We adopt the blue logo.", supersedes=None, dissent=None)

    chair.type("/decision show D-1").press("Withdraw proposal")

    for line in (
        "/decision show D-1",
        "/decision list",
        "/sig search logo",
        "/sig recap",
    ):
        reply = chair.type(line).last.reply
        assert "withdrawn" in reply, line
        assert "not adopted" not in reply, line


def test_confirmation_quotes_the_proposal_as_the_form_has_it(group):
    cases = {
        "start a vote on raising the fee, close it on Friday": "raising the fee",
        "start a vote until Friday on raising the fee": "raising the fee",
        "start a vote: should we raise it? closes on Friday": "should we raise it?",
    }
    for typed, proposal in cases.items():
        question = group.chair.say(typed).last.reply
        values = read_values(group.chair.press("Yes").client.view)
        group.chair.close()

        assert f"on “{proposal}” (until 27 November 2026)?" in question
        assert (values["text"], values["ends_on"]) == (proposal, "2026-11-27")


def test_typed_decision_is_recorded_whole(group):
    cases = {
        "Decision: each cluster has one vote": "each cluster has one vote",
        "We decided that each cluster has one vote": "each cluster has one vote",
        "Record the decision that members vote by email": "members vote by email",
        "new decision: the fee stays, as approved in May": (
            "the fee stays, as approved in May"
        ),
    }
    for typed, decision in cases.items():
        question = group.chair.say(typed).last.reply

        assert f"Record the decision “{decision}”?" in question, typed
