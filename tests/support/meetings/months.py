"""A new group in an empty workspace, with a clock that runs day by day."""

import json
import re
import sqlite3
from contextlib import closing
from datetime import UTC, datetime, timedelta

from bot.cli import first_day

from support.mail.web_client import visit

CHANNEL = "CSIG"
START = datetime(2027, 1, 4, 9, tzinfo=UTC)
HOURS = (9, 16)


class Months:
    """The empty workspace, with a clock that runs day by day."""

    def __init__(self, stage, clock):
        self.stage = stage
        self.slack = stage.slack
        self.clock = clock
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

    def run_until(self, day, hours=HOURS):
        """Run the bot's jobs at these hours of each day, up to the end of ``day``."""
        end = datetime.fromisoformat(day).replace(hour=23, tzinfo=UTC)
        self.settle()
        for days in range((end - START).days + 1):
            for hour in hours:
                moment = (START + timedelta(days=days)).replace(hour=hour)
                if self.clock.moment < moment < end:
                    self.clock.moment = moment
                    self.settle()

    def settle(self):
        """Run the due jobs, and wait for what the bot's own worker is still sending.

        If the clock moved on now, that message's lease would expire. It would then be
        sent as one that Slack may already have, which the weekly limit exempts.
        """
        self.stage.tick()
        self.slack.wait_until(lambda: not self.is_sending())

    def is_sending(self):
        return bool(self.rows("SELECT 1 FROM outbox WHERE state = 'claimed'"))

    def rows(self, query):
        with closing(sqlite3.connect(self.stage.folder / "convenor.db")) as database:
            return database.execute(query).fetchall()

    def add_email_member(self, name):
        """Add a cluster whose representative has no Slack, and let them agree."""
        chair = self.chair
        chair.command("/sig", "clusters add", channel=CHANNEL)
        self.submit(chair, "", {"name": "Island Health", "country": "MT"})
        while chair.view is not None:
            assert chair.submit().errors == {}
        chair.command("/sig", "mail", channel=CHANNEL)
        label = "Add someone without Slack"
        chair.press(self.stage.ephemeral(chair, label), label)
        values = {
            "name": name,
            "cluster": "Island Health",
            "email": "office@example.org",
        }
        self.submit(chair, "mail_other", values)
        self.answer_email("agree", "send")

    def answer_email(self, purpose, button):
        """Submit the page behind the latest emailed link of this kind."""
        self.settle()
        mailbox = visit(f"{self.slack.url}/play/state").source
        link = re.search(rf'http[^"]+/answer/{purpose}-[^"]+', mailbox)[0]
        assert visit(link, **visit(link).hidden, do=button).status == 200

    def send_notes(self, text, ref):
        """Paste notes in reply to the bot's request, and save them."""
        self.direct_message(self.chair, "Do you have notes from", ref)
        self.chair.say(self.slack.workspace.direct_channel(self.chair.id).id, text)
        preview = self.direct_message(self.chair, "Check the minutes", ref)
        self.chair.press(preview, "Save and post minutes")
        self.direct_message(self.chair, "have been posted", ref)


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
