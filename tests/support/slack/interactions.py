"""A bot with a full group, and helpers to forge interactions by the wrong users."""

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from slack_bolt import App
from slack_sdk import WebClient

from bot.app import Convenor
from bot.domain.common.outbox import MessageState
from bot.features import registry as features
from bot.playground.delivery import payloads
from bot.playground.delivery.dispatcher import COMMAND, INTERACTIVE
from bot.playground.models import SlackMessage, SlackView
from bot.playground.schema import elements
from bot.playground.server import Playground
from bot.slack.listeners import Listeners
from templates.common.messages import ANSWER, PROBLEM, Post

from support.clocks import has_due_messages
from who_may.scene import Scene

CHANNEL = "CSIG"
UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
FORGED = {"type": "plain_text", "text": "Forged"}
Json = dict[str, Any]


@dataclass(frozen=True)
class ButtonPress:
    """A displayed button: its value and, if any, the form that contains it."""

    value: str
    view: Json | None = None


@dataclass
class InteractionHarness:
    """A running bot, its group, and the local Slack around it."""

    slack: Playground
    convenor: Convenor
    scene: Scene

    @cached_property
    def listeners(self) -> Listeners:
        """The listeners that all features register."""
        app = App(token="xoxb-none", token_verification_enabled=False)
        return features.register(app, self.convenor.deps)

    def post(self, post: Post) -> None:
        """Post a bot message in the channel shared with outsiders."""
        client = WebClient(self.slack.bot_token, base_url=self.slack.api_url)
        client.chat_postMessage(channel=CHANNEL, **post.arguments())
        self.slack.rate_limits.advance()

    def type_as(self, name: str, lines: Iterable[str]) -> None:
        """Run commands as a member and record what they are shown."""
        person = self.slack.person(self.scene.account(name))
        for line in lines:
            self._type(person, line)

    def _type(self, person, line: str) -> None:
        published = self.slack.workspace.published
        count = len(published)
        command, _, text = line.partition(" ")
        handled = count_handled(self.convenor, command)
        person.command(command, text, channel=CHANNEL)
        # A reply may belong to an earlier command, and the next must not overtake this.
        self.slack.wait_until(lambda: count_handled(self.convenor, command) > handled)
        self.slack.wait_until(lambda: len(published) > count)
        while person.view:
            person.close_view()

    def settle(self) -> None:
        """Wait until the bot has sent all pending messages.

        Also covers its periodic jobs, which would otherwise start in the middle of a
        test.
        """
        self.convenor.tick()
        self.slack.wait_until(lambda: not has_due_messages(self.convenor.deps, *UNSENT))

    def pressable(self, person) -> Iterator[tuple[SlackMessage, Json, Json]]:
        """Yield every button of what the bot has posted in the channel."""
        for message in person.messages(CHANNEL):
            if not message.ephemeral:
                for block, element in elements(message.blocks):
                    yield message, block, element

    # What members were shown

    def buttons(self) -> dict[str, list[ButtonPress]]:
        """Return where each button was seen, and with which values."""
        buttons: dict[str, list[ButtonPress]] = {}
        for body in self._published():
            view = body if body.get("type") == "modal" else None
            for element in _elements(body):
                pressed = ButtonPress(str(element.get("value") or ""), view)
                presses = buttons.setdefault(element["action_id"], [])
                if pressed.value not in {press.value for press in presses}:
                    presses.append(pressed)
        return buttons

    def views(self) -> dict[str, Json]:
        """Return a form of each kind that was seen."""
        bodies = [body for body in self._published() if body.get("type") == "modal"]
        return {body["callback_id"]: body for body in bodies}

    def _published(self) -> list[Json]:
        return [item.body for item in self.slack.workspace.published]

    # Forged interactions that Slack's client would not allow

    def forge_press(self, person, action_id: str, pressed: ButtonPress) -> None:
        """Press a button that was shown to someone else."""
        site = self.slack.site
        workspace = self.slack.workspace
        action = {"type": "button", "action_id": action_id, "value": pressed.value}
        # The block id of a checkbox or text field identifies its subject.
        is_input = action_id in {"notes_tick", "search_field"}
        block_id = pressed.value if is_input else "forged"
        action |= {"block_id": block_id, "action_ts": workspace.new_ts()}
        if pressed.view is None:
            message = self._first_message
            payload = payloads.message_action(site, person.user, message, action)
        else:
            view = self._forge_modal(person, pressed.view)
            payload = payloads.view_action(site, person.user, view, action)
        self._send(payload)

    def forge_submission(self, person, view: Json) -> Json:
        """Submit a form that was opened for someone else."""
        modal = self._forge_modal(person, view)
        payload = payloads.view_submission(self.slack.site, person.user, modal)
        return self._send(payload)

    def forge_query(self, person, action_id: str, view: Json) -> Json:
        """Request the options of a menu that the user was never shown."""
        modal = self._forge_modal(person, view)
        ids = ("forged", action_id)
        payload = payloads.suggestion(
            self.slack.site, person.user, modal, ids=ids, value="e"
        )
        return self._send(payload)

    def forge_shortcut(self, person, callback_id: str) -> None:
        """Trigger a global shortcut."""
        payload = payloads.shortcut(self.slack.site, person.user, callback_id)
        self._send(payload)

    def forge_message_shortcut(self, person, callback_id: str) -> None:
        """Trigger a message shortcut."""
        message = self._first_message
        payload = payloads.message_shortcut(
            self.slack.site, person.user, message, callback_id
        )
        self._send(payload)

    def forge_command(self, person, command: str, text: str) -> None:
        """Send a command; Slack offers none to users from other workspaces."""
        channel = self.slack.workspace.channels[CHANNEL]
        site = self.slack.site
        user = person.user
        payload = payloads.command(site, user, channel, name=command, text=text)
        delivery = self.slack.courier.interact(COMMAND, payload)
        assert delivery.acked, (command, text, delivery.failure)

    def _send(self, payload: Mapping[str, Any]) -> Json:
        delivery = self.slack.courier.interact(INTERACTIVE, dict(payload))
        assert delivery.acked, (payload, delivery.failure)
        return delivery.answer or {}

    def _forge_modal(self, person, body: Json) -> SlackView:
        """Return a forged modal that the bot did not open for this user."""
        workspace = self.slack.workspace
        view = workspace.new_view(person.id, body | {"title": FORGED})
        with workspace.change():
            workspace.stack(person.id).clear()
            workspace.stack(person.id).append(view)
        return view

    @cached_property
    def _first_message(self) -> SlackMessage:
        workspace = self.slack.workspace
        with workspace.look():
            return next(iter(workspace.channels[CHANNEL].messages.values())).snapshot()

    def private_replies(self, person) -> list[str]:
        """Return the user's private replies, oldest first."""
        workspace = self.slack.workspace
        with workspace.look():  # avoid copying: the channel holds many messages
            here = [
                m
                for m in workspace.ephemerals.get(person.id, ())
                if m.channel == CHANNEL
            ]
            direct = workspace.direct_channel(person.id).messages.values()
            return [m.text for m in (*here, *direct)]

    def replies_to(self, person, send: Callable[[], object]) -> list[str]:
        """Perform a request as a user and return the private reply.

        The reply is a message or a notice at the top of the open form.
        """
        before = len(self.private_replies(person))
        send()

        def new_replies() -> list[str]:
            return [*self.private_replies(person)[before:], *_problems(person.view)]

        sentences = self.slack.wait_until(new_replies)
        with self.slack.workspace.change():
            self.slack.workspace.stack(person.id).clear()
        return sentences

    def opened_forms(self, people: Collection[str]) -> list[Json]:
        """Return the forms that the bot has opened or updated.

        Excludes forged forms and those that only explain a refusal.
        """
        return [
            item.body
            for item in self.slack.workspace.published
            if item.kind == "modal"
            and item.to in people
            and item.body.get("title") != FORGED
            and not _problems(item.body)
        ]


def bare_view(callback_id: str, **metadata: Any) -> Json:
    """Return a form with only its name and origin."""
    field = {"type": "plain_text_input", "action_id": "value"}
    block = {"type": "input", "block_id": "forged", "label": FORGED, "element": field}
    return {
        "type": "modal",
        "callback_id": callback_id,
        "title": FORGED,
        "submit": FORGED,
        "private_metadata": json.dumps({"c": CHANNEL} | metadata),
        "blocks": [block],
    }


def _problems(view: Json | None) -> list[str]:
    """Return the errors at the top of a form, or a modal's one-sentence answer."""
    blocks = (view or {}).get("blocks", ())
    if len(blocks) == 1 and view.get("callback_id") == ANSWER:
        return [blocks[0]["text"]["text"]]
    errors = [block for block in blocks if block["block_id"] == PROBLEM]
    return [block["text"]["text"] for block in errors]


def _elements(value: Any) -> Iterator[Json]:
    if isinstance(value, dict):
        if "action_id" in value:
            yield value
        for child in value.values():
            yield from _elements(child)
    elif isinstance(value, list):
        for child in value:
            yield from _elements(child)


def count_handled(convenor, name: str) -> float:
    """Return how often the handler of a command or an event has finished."""
    (requests,) = convenor.deps.metrics._requests.collect()
    counts = (each for each in requests.samples if each.name.endswith("_count"))
    return sum(each.value for each in counts if each.labels["feature"] == name)
