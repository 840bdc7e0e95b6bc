"""User scenarios to run while Slack fails; each ends at its first blocked step."""

import asyncio
import json
from contextlib import suppress

from slack_bolt import BoltRequest

from bot.playground.people.outcome import ClientRefusalError
from bot.playground.schema import elements

from support.practices.filled_forms import ANSWERS, as_markdown
from support.slack.forms import STEP_1, STEP_2

CHANNEL = "CSIG"
POLL = {
    "title": "Kick-off",
    "deadline_day": "2026-11-30",
    "deadline_time": "17:00",
    "day_1": "2026-12-07",
    "time_1": "10:00",
}
SERIES = {"title": "Monthly meeting", "day": "2026-12-08", "time": "14:00"}


class InProcessTransport:
    """Delivers payloads to an in-process bot, without a connection."""

    def __init__(self, app):
        self.app = app

    async def send(self, delivery, timeout):  # noqa: ARG002, ASYNC109 - the interface
        request = BoltRequest(body=delivery.payload, mode="socket_mode")
        response = await asyncio.to_thread(self.app.dispatch, request)
        body = response.body or "{}"
        delivery.acknowledge(json.loads(body) if body[0] == "{" else {"text": body})


class ScenarioUser:
    """One user's interactions, each with a timeout for the response."""

    def __init__(self, simulation, name):
        self.simulation = simulation
        self.person = simulation.slack.person(simulation.scene.account(name))

    def command(self, command, text):
        self.person.command(command, text, channel=CHANNEL)
        self.simulation.settle()

    def submit(self, **values):
        """Fill in and submit the open form."""
        self.person.fill(values)
        self.person.submit()
        self.simulation.settle()

    def expand(self, label):
        """Press a button in the open form, to expand it."""
        if self.person.view is None:
            raise ClientRefusalError("no form is open")
        self.person.press(self.person.view, label)
        self.simulation.settle()

    def press(self, label):
        """Press a button of the newest message that has it."""
        messages = (*self.person.messages(CHANNEL), *self.person.direct_messages())
        matching = [message for message in messages if label in captions(message)]
        if not matching:
            raise ClientRefusalError(f"nothing says {label}")
        self.person.press(max(matching, key=lambda message: message.ts), label)
        self.simulation.settle()


def captions(message):
    return [
        (element.get("text") or {}).get("text")
        for _, element in elements(message.blocks)
    ]


def practice(simulation):
    user = ScenarioUser(simulation, "author")
    user.command("/practice", "")
    user.expand("More questions")
    user.submit(**(STEP_1 | {"themes": ["first"]}))
    user.submit(**STEP_2)


def idea(simulation):
    user = ScenarioUser(simulation, "author")
    user.command("/practice", "")
    user.submit(what="Nurses call patients at home", result="Fewer visits")


def poll(simulation):
    chair = ScenarioUser(simulation, "chair")
    chair.command("/meeting", "poll")
    chair.expand("More options")
    chair.submit(**POLL)
    simulation.convenor._slack_outbox.deliver_due()
    member = ScenarioUser(simulation, "member")
    member.press("Vote")
    member.submit()
    member.submit()  # confirms that no time suits


def survey(simulation):
    """Run a survey whose results are announced while Slack is still failing."""
    chair = ScenarioUser(simulation, "chair")
    chair.command("/sig", "ask What would help you?")
    chair.submit(until="2026-11-22")
    chair.submit()
    simulation.convenor._slack_outbox.deliver_due()
    member = ScenarioUser(simulation, "member")
    member.press("Answer")
    member.submit(text="Money")


def schedule(simulation):
    chair = ScenarioUser(simulation, "chair")
    chair.command("/meeting", "schedule")
    chair.submit(**SERIES)
    chair.submit()


def action(simulation):
    user = ScenarioUser(simulation, "member")
    user.command("/action", "@member send the list by 3 December 2027")
    user.press("Save")


def draft(simulation):
    ScenarioUser(simulation, "chair").command("/whitepaper", "draft")


def canvas(simulation):
    simulation.slack.installation.scopes |= {"canvases:write"}
    ScenarioUser(simulation, "chair").command("/whitepaper", "export canvas")


def free_canvas(simulation):
    simulation.slack.workspace.is_free = True
    canvas(simulation)


def upload(simulation):
    user = ScenarioUser(simulation, "member")
    channel = simulation.slack.workspace.direct_channel(user.person.id).id
    user.person.upload(
        channel, "form.md", as_markdown(ANSWERS | {"themes": "first"}).encode()
    )
    simulation.settle()
    user.press("Import")
    user.command("/action", "export")


def home(simulation):
    user = ScenarioUser(simulation, "member")
    user.person.open_home()
    simulation.settle()
    if user.person.home:
        user.person.press(user.person.home, "More")
        simulation.settle()


def arrival(simulation):
    simulation.slack.workspace.add_user(id="ULATE", name="late")
    simulation.slack.person("ULATE").join(CHANNEL)
    simulation.settle()
    simulation.slack.person("ULATE").command("/practice", "", channel=CHANNEL)
    simulation.settle()


SCENARIOS = (
    *(practice, idea, poll, survey, schedule, action, draft, canvas),
    *(free_canvas, upload, home, arrival),
)


def run_scenario(simulation, scenario):
    """Run a scenario as far as it gets."""
    with suppress(ClientRefusalError):
        scenario(simulation)
