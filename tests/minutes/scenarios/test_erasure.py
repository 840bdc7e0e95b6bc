"""Erasing someone whom imported notes name in several ways."""

from datetime import timedelta

import pytest
import sqlalchemy as sa

from storage.tables import metadata

from support.clocks import Clock, tick
from support.meetings.notes_group import CHANNEL, FIRST, messages_with, text_of

NOTES = """Present: Tamm, Anna <at17@example.org>; Piet Sousa

Decision: TAMM Anna represents us, and A. Tamm reports back.
Decision: Anna keeps the keys, not Anna Kairys.
Action: Piet to send the figures of Anna Maria Tamm to at17@example.org
"""


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


def stored_text(group):
    with group.db.read() as session:
        tables = metadata.tables.values()
        return str([session.connection().execute(sa.select(t)).all() for t in tables])


@pytest.mark.slow
def test_every_form_is_erased_and_the_chair_checks_the_rest(group, slack):
    chair = group.chair
    anna = slack.person("UMEMBER")
    piet = slack.person("UOTHER")
    group.open(chair, group.wait_for(chair, "Do you have notes"), "Add notes")
    chair.fill({"file": [chair.new_file("Tamm, Anna notes.txt", NOTES.encode())]})
    chair.submit()
    group.save(group.wait_for(chair, "Check the minutes"))
    group.wait_for(piet, "A. Tamm")

    anna.command("/sig", "privacy", channel=CHANNEL)
    anna.press(group.wait_for(anna, "Delete my data"), "Delete my data")
    anna.press(group.wait_for(anna, "What will be deleted"), "Delete")
    assert "remains in 2 places" in group.wait_for(anna, "has been deleted").text
    slack.wait_until(lambda: tick(group.convenor) or not messages_with(piet, "Tamm"))

    for trace in ("Tamm", "TAMM", "at17"):
        assert trace not in stored_text(group)
    review = group.wait_for(chair, "Please check 2 places")
    assert "Anna keeps the keys" in text_of(review)
    (block,) = (b for b in review.blocks if "*D-2*" in str(b))
    chair.press(review, "Remove", value=block["accessory"]["value"])
    chair.press(group.wait_for(chair, "Please check 1 place"), "Keep the rest")
    group.wait_for(chair, "no more places")

    assert group.meeting().decisions[1].text == "[…] keeps the keys, not Anna Kairys"

    attendance = group.meeting().attendance
    group.save(group.resend(NOTES + "\nThe old file is sent again."))

    assert "tamm" not in stored_text(group).lower()
    assert group.meeting().attendance == attendance
