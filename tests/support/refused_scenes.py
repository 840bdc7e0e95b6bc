"""User scenarios to run while Slack fails; each ends at its first blocked step."""

import asyncio
import json
from contextlib import suppress

from slack_bolt import BoltRequest

from bot.playground.people.outcome import ClientRefusalError
from bot.playground.schema import elements

from support.filled_forms import ANSWERS, as_markdown
from support.scenarios_forms import STEP_1, STEP_2

CHANNEL = "CSIG"
POLL = {
    "title": "Kick-off",
    "deadline_day": "2026-11-30",
    "deadline_time": "17:00",
    "day_1": "2026-12-07",
    "time_1": "10:00",
}
SERIES = {"title": "Monthly meeting", "day": "2026-12-08", "time": "14:00"}


class Direct:
    """Delivers payloads to an in-process bot, without a connection."""

    def __init__(self, app):
        self.app = app

    async def carry(self, delivery, timeout):  # noqa: ARG002, ASYNC109 - as all carriers
        request = BoltRequest(body=delivery.payload, mode="socket_mode")
        answer = await asyncio.to_thread(self.app.dispatch, request)
        said = answer.body or "{}"
        delivery.settle(json.loads(said) if said[0] == "{" else {"text": said})


class Hand:
    """One user's interactions, each with a timeout for the response."""

    def __init__(self, living, name):
        self.living = living
        self.person = living.slack.person(living.scene.account(name))

    def type(self, command, text):
        self.person.command(command, text, channel=CHANNEL)
        self.living.settle()

    def send(self, **values):
        """Fill in and submit the open form."""
        self.person.fill(values)
        self.person.submit()
        self.living.settle()

    def unfold(self, what):
        """Press the button that expands the open form."""
        if self.person.view is None:
            raise ClientRefusalError("no form is open")
        self.person.press(self.person.view, what)
        self.living.settle()

    def press(self, what):
        """Press a button of the newest message that has it."""
        found = (*self.person.messages(CHANNEL), *self.person.direct_messages())
        shown = [each for each in found if what in captions(each)]
        if not shown:
            raise ClientRefusalError(f"nothing says {what}")
        self.person.press(max(shown, key=lambda each: each.ts), what)
        self.living.settle()


def captions(message):
    return [
        (each.get("text") or {}).get("text") for _, each in elements(message.blocks)
    ]


def practice(living):
    hand = Hand(living, "author")
    hand.type("/practice", "")
    hand.unfold("More questions")
    hand.send(**(STEP_1 | {"themes": ["first"]}))
    hand.send(**STEP_2)


def idea(living):
    hand = Hand(living, "author")
    hand.type("/practice", "")
    hand.send(what="Nurses call patients at home", result="Fewer visits")


def poll(living):
    chair = Hand(living, "chair")
    chair.type("/meeting", "poll")
    chair.unfold("More options")
    chair.send(**POLL)
    living.convenor._delivery.deliver_due()
    member = Hand(living, "member")
    member.press("Vote")
    member.send()


def question(living):
    """Run a survey whose results are announced while Slack is still failing."""
    chair = Hand(living, "chair")
    chair.type("/sig", "ask What would help you?")
    chair.send(until="2026-11-22")
    chair.send()
    living.convenor._delivery.deliver_due()
    member = Hand(living, "member")
    member.press("Answer")
    member.send(text="Money")


def schedule(living):
    chair = Hand(living, "chair")
    chair.type("/meeting", "schedule")
    chair.send(**SERIES)
    chair.send()


def action(living):
    hand = Hand(living, "member")
    hand.type("/action", "@member send the list by 3 December 2027")
    hand.press("Save")


def draft(living):
    Hand(living, "chair").type("/whitepaper", "draft")


def canvas(living):
    living.slack.installation.scopes |= {"canvases:write"}
    Hand(living, "chair").type("/whitepaper", "export canvas")


def free_canvas(living):
    living.slack.workspace.is_free = True
    canvas(living)


def upload(living):
    hand = Hand(living, "member")
    place = living.slack.workspace.direct_channel(hand.person.id).id
    hand.person.upload(
        place, "form.md", as_markdown(ANSWERS | {"themes": "first"}).encode()
    )
    living.settle()
    hand.press("Import")
    hand.type("/action", "export")


def home(living):
    hand = Hand(living, "member")
    hand.person.open_home()
    living.settle()
    if hand.person.home:
        hand.person.press(hand.person.home, "More")
        living.settle()


def arrival(living):
    living.slack.workspace.add_user(id="ULATE", name="late")
    living.slack.person("ULATE").join(CHANNEL)
    living.settle()
    living.slack.person("ULATE").command("/practice", "", channel=CHANNEL)
    living.settle()


SCENES = (
    *(practice, idea, poll, question, schedule, action, draft, canvas),
    *(free_canvas, upload, home, arrival),
)


def play(living, scene):
    """Run a scenario as far as it gets."""
    with suppress(ClientRefusalError):
        scene(living)
