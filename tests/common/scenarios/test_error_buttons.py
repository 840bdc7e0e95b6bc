"""An error that recommends a command has a button that runs it."""

import pytest

from support.slack.forms import messages_with

CHANNEL = "CSIG"


@pytest.mark.extended
def test_button_runs_recommended_command(slack, convenor):
    chair = slack.person("UCHAIR")
    chair.command("/meeting", "poll 7", channel=CHANNEL)
    (error,) = slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "/meeting poll list")
    )

    assert chair.press(error, "List polls").ok

    slack.wait_until(lambda: chair.messages(CHANNEL)[-1].ts != error.ts)
    assert "poll" in chair.messages(CHANNEL)[-1].text
    assert slack.complaints == []
