"""What the two demos offer when they are opened."""

import re
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from urllib.request import urlopen

import pytest

from bot.cli import demo, first_day
from bot.cli.demo_group import CHAIR, CHANNEL
from bot.cli.story import SimulatedClock

from playground.page_client import act

pytestmark = pytest.mark.slow

NOW = datetime(2026, 11, 16, 9, tzinfo=UTC)


def read(url):
    with urlopen(url) as response:  # noqa: S310 - the demo's own address
        return response.read().decode()


def test_sample_opens_without_warnings_or_findings(new_demo_folder):
    with demo.running(new_demo_folder(), clock=SimulatedClock(lambda: NOW)) as stage:
        chair = stage.person(CHAIR)
        chair.command("/whitepaper", "check", channel=CHANNEL)
        check = stage.ephemeral(chair, "Editor's check")
        stage.tick()

        assert "nothing to fix" in check.text
        assert chair.direct_messages() == []
        assert "no minutes" not in str(stage.person("USECRETARIAT").direct_messages())
        chair.command("/action", "list", channel=CHANNEL)
        assert ":warning:" not in str(stage.ephemeral(chair, "Open actions").blocks)
        paper = stage.paper.with_suffix(".md").read_text("utf-8")
        assert paper.lower().count("endorsed by") == 1


def test_last_minutes_of_the_sample_can_be_approved(new_demo_folder):
    with demo.running(new_demo_folder(), clock=SimulatedClock(lambda: NOW)) as stage:
        chair = stage.person(CHAIR)
        chair.command("/meeting", "minutes M-11", channel=CHANNEL)

        chair.press(stage.ephemeral(chair, "Awaiting approval"), "Approve")

        stage.ephemeral(chair, "approved")


def test_empty_demo_has_guest_and_email(new_demo_folder):
    clock = SimulatedClock(lambda: NOW)
    with demo.running_empty(new_demo_folder(), clock=clock) as stage:
        chair = stage.person(first_day.PEOPLE[0].user_id)
        chair.command("/sig", "setup", channel=CHANNEL)
        stage.wait_for_modal(chair, "sig_setup")
        chair.fill({"name": "Digital Health SIG", "objectives": "Share what works."})
        assert not chair.submit().errors
        chair.command("/sig", "mail", channel=CHANNEL)
        chair.press(stage.ephemeral(chair, "Subscribe"), "Subscribe")
        stage.wait_for_modal(chair, "Email address")
        chair.fill({"email": "anna@example.org"})
        assert not chair.submit().errors
        stage.tick()

        def find_link():
            state = read(f"{stage.slack.url}/play/state")
            return re.search(r'"href":"([^"]+/answer/[^"]+)"', state)

        link = stage.slack.wait_until(find_link)[1]

        assert "Digital Health SIG" in read(link)
        assert stage.person(first_day.GUEST.user_id).user.is_restricted


def test_skipping_a_day_sends_reminders_due_at_any_time(months):
    chair = months.chair
    chair.command("/sig", "setup", channel=CHANNEL)
    months.submit(chair, "sig_setup", {"name": "Digital Health SIG"})
    chair.press(months.stage.ephemeral(chair, "Get started"), "Schedule")
    link = "https://meet.example.org/sig"
    meeting = {"day": "2027-01-05", "time": "11:30", "join_url": link}
    months.submit(chair, "meeting_schedule", meeting)
    while chair.view is not None:
        assert not chair.submit().errors
    months.settle()

    months.slack.next_day()
    months.slack.next_day()

    assert months.rows("SELECT key FROM outbox WHERE state = 'missed'") == []
    assert months.rows(
        "SELECT key FROM outbox WHERE state = 'sent' AND key LIKE '%:reminder:15%'"
    )


def test_command_typed_during_startup_waits_for_the_bot(new_demo_folder):
    clock = SimulatedClock(lambda: NOW)
    chair = first_day.PEOPLE[0].user_id
    with (
        demo._local_services(0, clock, (), {}) as services,
        ThreadPoolExecutor() as pool,
    ):
        slack = services.slack
        first_day.populate(slack)
        typed = pool.submit(act, slack, chair, CHANNEL, "send", text="/sig help")
        with demo._bot(services, new_demo_folder(), clock, {}):
            assert typed.result()["error"] is None
