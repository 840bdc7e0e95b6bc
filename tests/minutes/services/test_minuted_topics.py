"""A topic moves to the next meeting only if the minutes don't cover it."""

import pytest

from bot.domain.meetings import AgendaState

from support.meetings.meeting_group import add_items
from support.meetings.monthly_minutes import MonthlyGroup, after

pytestmark = pytest.mark.extended

TOPIC = "Fees & dues"


def with_topic(database, state):
    group = MonthlyGroup(database)
    meeting = group.record(1).meeting
    add_items(database, group.group.sig.id, meeting, TOPIC, state=state)
    return group


@pytest.fixture
def group(database):
    return with_topic(database, AgendaState.PROPOSED)


@pytest.mark.parametrize(
    ("words", "returns"),
    [("We compared them.", False), ("", True), ("Postponed, no time.", True)],
)
def test_topic_in_the_template(group, words, returns):
    place = "(proposed)\n\n**Notes:** "

    group.save(1, group.template(1).replace(place, place + words))

    assert ("dues" in group.template(2)) is returns


@pytest.mark.parametrize(
    ("notes", "returns"),
    [
        (f"1. Licence\nFine.\n\n2. {TOPIC}\nWe compared them.", False),
        (f"- {TOPIC}: we compared them", False),
        (f"## {TOPIC}\n\n1. We compared them.", False),
        (f"1. {TOPIC}\n2. Licence\nFine.", True),
        (f"- {TOPIC}\n- Licence", True),
        (f"{TOPIC} - not discussed", True),
        ("We discussed the licence.", True),
    ],
)
def test_topic_in_own_notes(group, notes, returns):
    group.save(1, notes)

    assert ("dues" in group.template(2)) is returns


@pytest.fixture
def with_accepted_topic(database):
    return with_topic(database, AgendaState.ACCEPTED)


@pytest.mark.parametrize(
    ("words", "returns"),
    [
        ("No time, postponed to February.", True),
        ("Not discussed.", True),
        ("Postponed", True),
        ("Moved to the next meeting.", True),
        ("Postponed to February.", True),
        ("Postponed to the autumn.", False),
        ("Piet had no time to compare them.", False),
        ("We compared them.", False),
    ],
)
def test_accepted_topic_returns_only_if_it_is_put_off(
    with_accepted_topic, words, returns
):
    with_accepted_topic.save(1, f"## {TOPIC}\n\n{words}")

    assert ("dues" in with_accepted_topic.template(2)) is returns


def test_accepted_topic_is_put_off_in_the_template(with_accepted_topic):
    group = with_accepted_topic
    before, title, rest = group.template(1).partition("dues")

    group.save(1, before + title + after(rest, "Notes", "No time."))

    assert "dues" in group.template(2)


def test_resent_notes_put_a_topic_off_once(with_accepted_topic):
    group = with_accepted_topic
    group.save(1, f"{TOPIC}: no time")
    once = group.template(2).count("dues")

    group.save(1, f"{TOPIC}: no time\n\nIt rained a lot.")

    assert group.template(2).count("dues") == once > 0
