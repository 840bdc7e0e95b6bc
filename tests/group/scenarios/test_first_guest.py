"""Inviting a guest to a group that has no clusters yet."""

import pytest

from support.groups import onboard
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended


def test_chair_is_offered_to_add_a_cluster(slack, convenor):
    onboard(convenor.deps.db, "CSIG", "UCHAIR")
    chair = slack.person("UCHAIR")

    chair.command("/sig", "members invite", channel="CSIG")

    (reply,) = slack.wait_until(lambda: messages_with(chair, "CSIG", "has none yet"))
    chair.press(reply, "Add cluster")
    slack.wait_until(lambda: chair.view is not None)
