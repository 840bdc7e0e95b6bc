"""Pasted text is stored before it is read, so that a restart loses nothing."""

import pytest

from support import stored
from support.clocks import tick
from support.processes import wait_for
from support.setup_forms import fill

NOTES = "Present: Chair\nDecision: Buy a van"


@pytest.mark.parametrize(
    ("command", "words", "values"),
    [
        ("/meeting", f"minutes {NOTES}", None),
        ("/meeting", "minutes", {"text": NOTES}),
        ("/practice", "import", {"pasted": "Title\tCountry\nBuy a van\tFinland"}),
    ],
)
def test_pasted_text_survives_a_restart(slack, start, command, words, values):
    chair = slack.person("UCHAIR")
    first = start()
    first.deps.slow.shutdown()  # it goes down before it gets to the text
    chair.command(command, words, channel="CSIG")
    if values:
        slack.wait_until(lambda: chair.view)
        fill(chair, values)
    wait_for(lambda: stored.column(first.deps.db, "job.key"))
    first.close()

    second = start()
    wait_for(lambda: tick(second) or not stored.column(second.deps.db, "job.key"))

    messages = [*chair.messages("CSIG"), *chair.direct_messages()]
    assert sum("Buy a van" in str(each.blocks) for each in messages) == 1
