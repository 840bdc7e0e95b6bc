"""A new group's first three months: who gets how many private messages.

Bruno finishes one action, Clara attends but presses nothing, and David joins and is
never seen again. Eva is invited and does not join. The chair sends notes of two
meetings and ignores the third. Run with ``-s`` to see the counts.
"""

import json
import re
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest

from bot.cli import demo, first_day
from bot.cli.story import SimulatedClock

from support.clocks import Clock

CHANNEL = "CSIG"
START = datetime(2027, 1, 4, 9, tzinfo=UTC)
DAYS = 91
HOURS = (9, 16)
MAX_PER_MONTH = 8
# Outbox keys that the weekly limit exempts: the invitation and assigned work (actions,
# and a chair's decisions, minutes and overdue actions).
EXEMPT = re.compile(r"welcome:|action:|proposal:|meeting:\d+:(notes|carried):")
JANUARY = """Monthly call, 12 January 2027
Present: Anna, Bruno, Clara
Apologies: David

Decision: The paper has five chapters.

Actions:
- Bruno to send the slides by 26 January
- Clara to draft the survey
- All: share one practice
"""
FEBRUARY = """Monthly call, 9 February 2027
Present: Anna, Bruno, Clara

Review of actions
- Clara to draft the survey - done

Decision: The survey runs until April.

Actions:
- David to book the room by 1 March
- Bruno to invite the ministry
"""


class Months:
    """The empty workspace, with a clock that runs day by day."""

    def __init__(self, stage, clock):
        self.stage, self.slack, self.clock = stage, stage.slack, clock
        self.people = [stage.person(c.user_id) for c in first_day.PEOPLE[:5]]
        self.chair, self.bruno, self.clara, self.david, self.eva = self.people

    def submit(self, person, callback_id, values):
        self.stage.wait_for_modal(person, f"'callback_id': '{callback_id}")
        person.fill(values)
        assert person.submit().errors == {}

    def set_up(self):
        chair = self.chair
        chair.command("/sig", "setup", channel=CHANNEL)
        self.submit(chair, "sig_setup", {"name": "Digital Health SIG"})
        checklist = self.stage.ephemeral(chair, "Get started")
        chair.press(checklist, "Schedule")
        link = "https://meet.example.org/sig"
        meeting = {"day": "2027-01-12", "time": "14:00", "join_url": link}
        self.submit(chair, "meeting_schedule", meeting)
        while chair.view is not None:
            assert chair.submit().errors == {}
        chair.press(checklist, "Invite")
        for person, character in zip(
            self.people[1:4], first_day.PEOPLE[1:], strict=False
        ):
            person.press(self.direct_message(person, "Welcome to"), "Start")
            self.submit(person, "members_welcome", {"cluster": "unlisted"})
            cluster = {"name": character.cluster, "country": character.country}
            self.submit(person, "members_not_listed", cluster)
            request = self.direct_message(chair, "has joined", character.cluster)
            chair.press(request, "Confirm cluster")
            self.slack.wait_until(lambda: not self.unconfirmed())

    def unconfirmed(self):
        return [
            m
            for m in self.chair.direct_messages()
            if "has joined" in m.text and "Confirm cluster" in str(m.blocks)
        ]

    def remind(self):
        """Send the chair's RSVP reminder, which counts towards the same limit."""
        before = len(self.chair.messages(CHANNEL))
        self.chair.command("/meeting", "remind", channel=CHANNEL)
        self.slack.wait_until(lambda: len(self.chair.messages(CHANNEL)) > before)

    def direct_message(self, person, *parts):
        return self.stage.wait_for(person.direct_messages, *parts)

    def run_until(self, day):
        """Run the bot's jobs twice a day, up to the end of ``day``."""
        end = datetime.fromisoformat(day).replace(hour=23, tzinfo=UTC)
        for days in range(DAYS):
            for hour in HOURS:
                moment = (START + timedelta(days=days)).replace(hour=hour)
                if self.clock.moment < moment < end:
                    self.clock.moment = moment
                    self.stage.tick()

    def send_notes(self, text, ref):
        """Paste notes in reply to the bot's request, and save them."""
        self.direct_message(self.chair, "Do you have notes from", ref)
        self.chair.say(self.slack.workspace.direct_channel(self.chair.id).id, text)
        preview = self.direct_message(self.chair, "Check the minutes", ref)
        self.chair.press(preview, "Save and post minutes")
        self.direct_message(self.chair, "have been posted", ref)


@pytest.fixture
def months(new_demo_folder):
    clock = Clock(START)
    with demo.running_empty(new_demo_folder(), clock=SimulatedClock(clock)) as stage:
        yield Months(stage, clock)
        assert stage.slack.complaints == []


def received(person):
    """Return (week, outbox key, has buttons) for each message from the outbox."""
    return [
        (
            datetime.fromtimestamp(float(m.ts), UTC).isocalendar().week,
            m.metadata["event_payload"]["key"],
            '"button"' in json.dumps(m.blocks),
        )
        for m in person.direct_messages()
        if m.metadata and "key" in m.metadata["event_payload"]
    ]


def test_direct_messages_stay_within_limits_for_three_months(months):
    months.set_up()
    months.run_until("2027-01-06")
    months.remind()
    months.run_until("2027-01-13")
    months.send_notes(JANUARY, "M-1")
    months.run_until("2027-01-20")
    months.bruno.press(
        months.direct_message(months.bruno, "new actions"), "Done", value="1:1"
    )
    months.direct_message(months.bruno, "A-1 is done")
    months.run_until("2027-02-03")
    months.remind()
    months.run_until("2027-02-10")
    months.send_notes(FEBRUARY, "M-2")
    months.run_until("2027-04-04")

    for person in months.people:
        messages = received(person)
        kinds = Counter(key.partition(":")[0] for _, key, _ in messages)
        print(person.user.real_name, len(messages), dict(kinds))  # noqa: T201
        unsolicited = Counter(
            week for week, key, _ in messages if not EXEMPT.match(key)
        )
        assert max(unsolicited.values(), default=0) <= 1
        assert all(buttons or EXEMPT.match(key) for _, key, buttons in messages)
        assert len(messages) <= 3 * MAX_PER_MONTH

    requests = [key for _, key, _ in received(months.chair) if ":notes:" in key]
    assert [key.split(":")[1] for key in requests] == ["1", "2", "3", "3", "3"]
    assert len(received(months.eva)) == 1
    months.direct_message(
        months.david, "Your cluster missed", "The survey runs until April"
    )
    months.direct_message(months.david, "new action", "Book the room")
