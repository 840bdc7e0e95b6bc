"""Changing several actions at once, such as the copies of one for all clusters."""

from datetime import UTC, date, datetime

import pytest

from bot.domain.actions import ActionItem
from storage.actions import records as action_rows
from storage.group import clusters, sigs

from support.clocks import Clock
from support.groups import TEAM
from support.meetings.scenarios_meetings import CHANNEL, run_command, seed_meeting
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

OVERDUE = date(2026, 9, 1)
MARCH = date(2027, 3, 5)


class Group:
    """A-1 and A-3 are two clusters' copies, and A-2 is another action."""

    def __init__(self, slack, convenor):
        self.slack = slack
        self.db = convenor.deps.db
        self.member, self.other, self.chair, _ = seed_meeting(slack, convenor)
        with self.db.begin() as session:
            self.sig = sigs.by_channel(session, TEAM, CHANNEL)
            first, second = clusters.active(session, self.sig.id)
            for title, owner, due in (
                ("Send figures", first.key, OVERDUE),
                ("Book a room", None, None),
                ("Send figures", second.key, OVERDUE),
            ):
                action = ActionItem(number=0, title=title, owner=owner, due_on=due)
                action_rows.add(session, self.sig.id, action)

    def stored(self, field="status"):
        with self.db.read() as session:
            actions = action_rows.all_actions(session, self.sig.id)
        return [getattr(action, field) for action in actions]

    def run(self, line, words, person=None):
        command, _, text = line.partition(" ")
        return run_command(self.slack, person or self.chair, command, text, words)

    def press(self, message, label, words, person=None):
        person = person or self.chair
        person.press(message, label)
        self.slack.wait_until(lambda: messages_with(person, CHANNEL, words))
        return messages_with(person, CHANNEL, words)[-1]

    def submit(self, **values):
        self.slack.wait_until(lambda: self.chair.view is not None)
        self.chair.fill(values)
        assert self.chair.submit().errors == {}


@pytest.fixture
def clock():
    return Clock(datetime(2026, 11, 18, 12, tzinfo=UTC))


@pytest.fixture
def group(slack, convenor):
    yield Group(slack, convenor)
    assert slack.complaints == []


@pytest.mark.parametrize(
    ("word", "field"), [("done", "evidence"), ("cancel", "reason")]
)
def test_undo_reopens_only_those_just_closed(group, word, field):
    group.run("/action done A-2", "A-2 is done")
    reply = group.run(f"/action {word} A-1 to A-3 3 quotes", "Unchanged: A-2 (done)")
    assert group.stored(field)[::2] == ["3 quotes"] * 2
    again = group.run(f"/action {word} A-1 to A-3 again", "Nothing has changed")
    assert "Undo" not in str(again.blocks)

    group.press(reply, "Undo", "Reopened: A-1, A-3")

    assert group.stored() == ["open", "done", "open"]


def test_refusal_changes_nothing(group):
    group.run("/action done A-1 to A-4", "no action A-4")
    group.run("/action done A-1 and A-3", "A-3 is assigned to", group.member)
    for word in ("block", "start", "assign", "snooze", "link", "show", "take"):
        group.run(f"/action {word} A-1 to A-3", "one action at a time")

    assert group.stored("version") == [1, 1, 1]


def test_date_is_not_taken_for_a_range(group):
    group.run("/action due A-1 to 5 March", "A-1 is now due")
    assert group.stored("due_on") == [MARCH, None, OVERDUE]
    group.run("/action due A-2 and A-3 to 5 March", "Now due 5 March")
    assert group.stored("due_on") == [MARCH] * 3


@pytest.mark.parametrize("line", ["/meeting agenda M-1", "/practice review", ""])
def test_chair_settles_the_whole_from_its_line(group, line):
    def shown():
        if line:
            return group.run(line, "A-1, A-3")
        listing = group.run("/action list overdue", "Overdue actions: 1")
        return group.press(listing, "View", "A-1, A-3: Send figures")

    reply = group.press(shown(), "Mark all as done", "Marked as done")
    assert group.stored() == ["done", "open", "done"]
    group.press(reply, "Undo", "Reopened")

    message = shown()
    group.chair.press(message, "New date for all")
    group.submit(due_on=str(MARCH))
    assert group.stored("due_on") == [MARCH, None, MARCH]

    group.run("/action done A-1", "A-1 is done")
    group.chair.press(message, "Cancel for all")
    group.submit(reason="Not needed")
    assert group.stored() == ["done", "open", "cancelled"]


def test_member_gets_their_own_copy(group):
    agenda = group.run("/meeting agenda M-1", "A-1, A-3", group.other)
    assert "Mark all" not in str(agenda.blocks)
    listing = group.run("/action list overdue", "Overdue actions", group.other)
    card = group.press(listing, "View", "A-3 (open)", group.other)
    group.press(card, "Done", "A-3 is done", group.other)

    assert group.stored() == ["open", "open", "done"]


def test_range_in_plain_words_may_start_with_a_closed_action(slack, group):
    group.run("/action done A-1", "A-1 is done")
    group.chair.say(slack.workspace.direct_channel("UCHAIR").id, "A-1 to A-3 are done")
    (question,) = slack.wait_until(
        lambda: [
            m for m in group.chair.direct_messages() if "Mark A-1 to A-3" in m.text
        ]
    )

    group.chair.press(question, "Yes")

    slack.wait_until(lambda: group.stored() == ["done"] * 3)


def test_report_on_a_member_finishes_their_clusters_copy(group):
    question = group.run("/action the figures from @other are done", "as done for")
    group.press(question, "Yes", "A-3 is done")

    assert group.stored() == ["open", "open", "done"]


def test_list_for_a_member_has_their_clusters_copy(group):
    listing = group.run("/action list @other", "actions for")

    assert "*A-3* Send figures" in str(listing.blocks)
    assert "A-1" not in str(listing.blocks)
