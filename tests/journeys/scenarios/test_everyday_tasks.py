"""Members' and chairs' monthly tasks take a minimum of clicks.

`pytest -s` on this file prints the clicks and fields that each task needs. Typing a
command does not count as a click.
"""

from datetime import timedelta

import pytest

from bot.cli import demo
from bot.cli.demo_group import CHANNEL
from bot.cli.story import SimulatedClock
from bot.domain.common.clock import system_clock

pytestmark = pytest.mark.slow

MAX_CLICKS = 3
MAX_FIELDS = 3
SCREEN = "Next meeting\n"


class CountingUser:
    """Acts as a user and counts their clicks and the fields that they fill in."""

    def __init__(self, stage, user_id):
        self.slack = stage.slack
        self.person = stage.person(user_id)
        self.presses = self.fields = 0

    def type(self, text, answer=""):
        """Type a command; wait for a message with ``answer``, or for a form."""
        command, _, rest = text.partition(" ")
        return self._do(
            lambda: self.person.command(command, rest, channel=CHANNEL), answer
        )

    def press(self, message, button, answer="", **which):
        self.presses += 1
        return self._do(lambda: self.person.press(message, button, **which), answer)

    def choose(self, field, option):
        """Click a radio button in the open form."""
        self.presses += 1
        self.person.fill({field: option})

    def send(self, answer="", **values):
        """Fill in the open form and submit it."""
        self.fields += len(values)
        self.presses += 1
        self.person.fill(
            {name.replace("_", " "): text for name, text in values.items()}
        )
        return self._do(self.person.submit, answer)

    def _do(self, act, answer):
        before = {(m.ts, m.text) for m in self.person.messages(CHANNEL)}
        outcome = act()
        assert outcome.ok, outcome
        assert outcome.errors == {}

        def new():
            if not answer:
                return self.person.view
            return next((m for m in self._messages(before) if answer in m.text), None)

        return self.slack.wait_until(new)

    def _messages(self, before):
        """Return the new and edited messages."""
        messages = self.person.messages(CHANNEL)
        return [m for m in messages if (m.ts, m.text) not in before]


def open_tasks(user):
    return user.press(user.type("/sig", "*Members:*"), "My tasks", SCREEN)


def share_a_practice(user):
    user.type("/practice")
    user.choose("Permission to publish", "For the white paper")
    user.send(
        "has been submitted",
        Title="Calls after discharge",
        The_approach="Nurses call patients at home",
        Results="Fewer come back",
    )


def answer_a_poll(user):
    user.press(user.type("/meeting", SCREEN), "Vote")
    first = next(b for b in user.person.view["blocks"] if b["type"] == "input")
    time = first["element"]["options"][0]["value"]
    user.send("Thank you", **{first["label"]["text"]: [time]})


def accept_invitation(user):
    user.press(user.type("/meeting", SCREEN), "Attending", "You're attending")


def find_a_practice(user):
    user.type("/practice find prescriptions", "P-")


def view_my_tasks(user):
    assert "Your actions" in open_tasks(user).text


def complete_action(user):
    screen = open_tasks(user)
    first = next(block for block in screen.blocks if "'Done'" in str(block))
    user.press(screen, "Done", "is done", block_id=first["block_id"])


def schedule_the_monthly_call(user):
    user.type("/meeting schedule")
    day = (system_clock() + timedelta(days=40)).date().isoformat()
    user.send(**{"Date (or first date of the series)": day, "Start time": "11:00"})
    user.send("has been scheduled")


def start_poll(user):
    user.type("/meeting poll")
    user.send("*Poll 2: Board*", **{"Meeting title": "Board"})


def send_survey(user):
    user.type("/sig ask practices about remote monitoring")
    user.send()
    user.send("*Survey for all clusters:*")


def draft_the_paper(user):
    user.type("/whitepaper draft", "*Edition")


TASKS = {
    share_a_practice: "UFRANCE",
    answer_a_poll: "UFRANCE",
    accept_invitation: "UFRANCE",
    find_a_practice: "UDENMARK",
    view_my_tasks: "USECRETARIAT",
    complete_action: "USECRETARIAT",
    schedule_the_monthly_call: "UCHAIR",
    start_poll: "UCHAIR",
    send_survey: "UCHAIR",
    draft_the_paper: "UCHAIR",
}


@pytest.fixture(scope="module")
def stage(new_demo_folder):
    with demo.running(new_demo_folder(), clock=SimulatedClock(system_clock)) as stage:
        yield stage


@pytest.mark.parametrize("task", TASKS, ids=lambda task: task.__name__)
def test_task_needs_at_most_three_clicks_and_fields(stage, task):
    user = CountingUser(stage, TASKS[task])

    task(user)

    print(  # noqa: T201 - for whoever asks with -s
        f"{task.__name__:26} {user.presses} presses, {user.fields} fields"
    )
    assert user.presses <= MAX_CLICKS
    assert user.fields <= MAX_FIELDS
