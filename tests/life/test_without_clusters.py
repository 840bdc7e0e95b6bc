"""What a new group is told when it starts something that needs a cluster."""

import pytest

from templates.common.forms import read_values

from life.people import Person, SlackPerson

pytestmark = pytest.mark.extended


@pytest.fixture
def chair(new_group):
    with new_group() as group:
        chair = SlackPerson(group, is_admin=True)
        yield chair.type("/sig setup").submit(name="Digital Health SIG")


def count_decisions(chair):
    return len(chair.group.bot.values("SELECT id FROM decision"))


def test_vote_waits_in_its_form_until_a_cluster_is_added(chair):
    chair.type("/decision start a vote on the new logo, closing on Friday")

    chair.do("submits", chair.client.submit)

    assert count_decisions(chair) == 0
    assert "no clusters that can vote" in chair.client.view_errors["kind"]

    chair.press("Add cluster").fill(name="Baltic Health", nuts=None)
    chair.do("submits the name", chair.client.submit)
    chair.do("submits the profile", chair.client.submit)

    assert read_values(chair.client.view)["text"] == "the new logo"
    chair.do("submits", chair.client.submit)
    assert count_decisions(chair) == 1


def test_chair_can_still_record_their_own_decision(chair):
    chair.type("/decision We meet monthly.").do("submits", chair.client.submit)

    assert count_decisions(chair) == 1


def test_first_member_on_email_brings_their_cluster(chair):
    address = Person(chair.group).address
    chair.type(f"/sig add Ada Example {address} from Baltic Health")
    chair.client.options("country", "Latvia")
    chair.client.fill({"country": "LV"})

    chair.do("submits", chair.client.submit)

    assert chair.group.bot.values("SELECT name FROM organisation") == ["Baltic Health"]


def test_missing_cluster_is_added_with_a_button(chair):
    assert "`/sig" not in chair.type("/sig merge").last.reply

    chair.press("Add cluster")

    assert chair.client.view["callback_id"] == "cluster_basics"
