"""Written votes, from the request to what is shown afterwards."""

import pytest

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
