"""Translate the demo page's requests into actions of the simulated user."""

import base64
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from bot.playground.models import Json, SlackFile
from bot.playground.page.fields import apply_change, parse_value, suggestions
from bot.playground.page.messages import SLACKBOT
from bot.playground.page.screen import DIRECT, HOME, UserScreen
from bot.playground.page.surface import Surface, SurfaceElement
from bot.playground.page.text import Tree
from bot.playground.people import ActionOutcome, ClientRefusalError, markup
from bot.playground.people.forms import find_field
from bot.playground.people.interactions import Target, blocks_of
from bot.playground.schema import elements


class MalformedError(ValueError):
    """A request that the page would never send."""


@dataclass(frozen=True)
class PageAction(UserScreen):
    """A request from the page: the user's screen and the request body."""

    body: Json

    def text(self, name: str, default: str | None = None) -> str:
        """Return a required string from the body.

        Raises:
            MalformedError: It is missing or not a string.
        """
        value = self.body.get(name, default)
        if not isinstance(value, str):
            raise MalformedError(f"{name} must be a string")
        return value

    def optional(self, name: str) -> str | None:
        """Return an optional string from the body."""
        return self.text(name) if self.body.get(name) is not None else None

    def items(self, name: str) -> list[Json]:
        """Return a list of objects from the body."""
        value = self.body.get(name, [])
        if not isinstance(value, list) or not all(isinstance(i, dict) for i in value):
            raise MalformedError(f"{name} must be a list of objects")
        return value

    def field(self) -> tuple[str, str]:
        """Return the block id and action id of the target field."""
        return self.text("block_id"), self.text("action_id")

    def channel(self) -> str:
        """Return the id of the channel or direct message."""
        if self.place not in {DIRECT, HOME}:
            if self.place not in {channel.id for channel in self.person.channels()}:
                raise ClientRefusalError("you aren't in this channel")
            return self.place
        if self.person.is_outsider:
            raise ClientRefusalError(
                "people from other workspaces can't message the app"
            )
        return self.slack.workspace.direct_channel(self.person.id).id

    def target(self) -> Target:
        """Return the message, modal or Home tab that the action applies to."""
        if view_id := self.optional("view"):
            return self.view(view_id)
        ts = self.text("ts")
        for message in self.person.messages(self.channel()):
            if message.ts == ts:
                return message
        raise ClientRefusalError("that message no longer exists")

    def view(self, view_id: str) -> Json:
        """Return an open view: the top modal or the Home tab."""
        for view in (self.person.view, self.person.home):
            if view is not None and view["id"] == view_id:
                return view
        raise ClientRefusalError("that form has been closed")

    def widget(self, target: Target) -> SurfaceElement:
        """Return the target element and its current value."""
        values = self.person.chosen(target)
        surface = Surface(prefix="", ctx=self.ctx, values=values)
        return SurfaceElement(*find_field(blocks_of(target), self.field()), surface)

    def apply_values(self) -> Target:
        """Apply the page's form values and return the target."""
        self.enter(target := self.target())
        return target

    def enter(self, target: Target) -> dict[str, str]:
        """Apply the page's form values, and return any errors by block id."""
        pairs = elements(blocks_of(target))
        by_ids = {
            (block["block_id"], element["action_id"]): element
            for block, element in pairs
        }
        errors = {}
        for item in self.items("values"):
            ids = (str(item.get("block_id")), str(item.get("action_id")))
            if ids not in by_ids:
                continue  # the bot has just removed it
            try:
                value = parse_value(by_ids[ids], item.get("value"), zone=self.ctx.zone)
                if by_ids[ids]["type"] == "rich_text_input":
                    value = self._parse_rich_text(target, ids, value)
                self.person.enter(target, ids, value)
            except ClientRefusalError as error:
                errors[ids[0]] = _sentence(error)
        return errors

    def _parse_rich_text(
        self, target: Target, ids: tuple[str, str], text: str | None
    ) -> Any:
        """Parse typed rich text, or return the stored value if it is unchanged.

        Re-parsing unchanged text would turn literal formatting characters into
        formatting.
        """
        values = self.person.chosen(target)
        before = values.get(ids[0], {}).get(ids[1], {}).get("rich_text_value")
        if text == (markup.to_markup(before) or None):
            return before
        return markup.from_markup(self.slack.workspace, text) if text else None


def perform(action: PageAction, verb: str) -> Json:
    """Perform an action, wait for the app, and return the outcome.

    Raises:
        MalformedError: The verb is unknown or the request is incomplete.
    """
    if verb not in _VERBS:
        raise MalformedError(f"unknown action: {verb}")
    try:
        result = _VERBS[verb](action)
    except ClientRefusalError as error:
        result = ActionOutcome(ok=False, error="cannot", text=_sentence(error))
    outcome = result if isinstance(result, ActionOutcome) else ActionOutcome(ok=True)
    response = {
        name: getattr(outcome, name) for name in ("ok", "error", "text", "errors")
    }
    return response | {"tree": result} if isinstance(result, list) else response


def _sentence(error: ClientRefusalError) -> str:
    text = str(error)
    return f"{text[:1].upper()}{text[1:].rstrip('.')}."


def _send(action: PageAction) -> ActionOutcome:
    text = action.text("text").strip()
    thread = action.optional("thread_ts")
    if not text:
        raise ClientRefusalError("there's nothing to send")
    if not text.startswith("/"):
        action.person.say(action.channel(), text, thread_ts=thread)
        return ActionOutcome(ok=True)
    name, *rest = text.split(maxsplit=1)
    if thread:
        raise ClientRefusalError(f"{name} doesn't work in threads")
    channel_id = action.channel()
    outcome = action.person.command(name, "".join(rest), channel=channel_id)
    if not outcome.ok:  # Slackbot reports this ephemerally
        action.slack.workspace.post(
            action.slack.workspace.channels[channel_id],
            user=SLACKBOT,
            text=markup.escape(outcome.text or f"{name} failed: {outcome.error}"),
            ephemeral_to=action.person.id,
        )
    return outcome


def _press(action: PageAction) -> ActionOutcome:
    target = action.apply_values()
    block_id, action_id = action.field()
    value = action.optional("value")
    return action.person.press(target, action_id, value=value, block_id=block_id)


def _choose(action: PageAction) -> ActionOutcome:
    target = action.apply_values()
    widget = action.widget(target)
    value = parse_value(
        widget.element, apply_change(widget, action.body), zone=action.ctx.zone
    )
    return action.person.choose(target, action.field(), value)


def _submit(action: PageAction) -> ActionOutcome:
    view = action.view(action.text("view"))
    if errors := action.enter(view):
        open_view = action.slack.workspace.find_view(view_id=view["id"])
        if open_view is not None:
            with action.slack.workspace.change():
                open_view.errors = errors
        return ActionOutcome(ok=False, error="unfinished_form", errors=errors)
    return action.person.submit()


def _close(action: PageAction) -> ActionOutcome:
    action.view(action.text("view"))
    return action.person.close_view(everything=action.body.get("all") is True)


def _options(action: PageAction) -> list[Tree]:
    target = action.apply_values()
    options = action.person.options(action.field(), action.text("query"), target=target)
    return suggestions(action.widget(target), options)


def _attach(action: PageAction) -> ActionOutcome:
    target = action.apply_values()
    files = [_attached_file(action, item) for item in action.items("files")]
    return action.person.choose(target, action.field(), files)


def _upload(action: PageAction) -> None:
    for item in action.items("files"):
        thread = action.optional("thread_ts")
        action.person.upload(
            action.channel(), _file_name(item), _file_data(item), thread_ts=thread
        )


def _next_day(action: PageAction) -> None:
    if action.slack.next_day is None:
        raise ClientRefusalError("this workspace's clock can't be moved forward")
    action.slack.next_day()


def _shortcut(action: PageAction) -> ActionOutcome:
    callback_id = action.text("callback_id")
    ts = action.optional("ts")
    if ts is None:
        return action.person.shortcut(callback_id)
    return action.person.message_shortcut(callback_id, action.channel(), ts)


def _open(action: PageAction) -> ActionOutcome:
    if action.text("tab") == HOME:
        return action.person.open_home()
    # Send this event only to apps that subscribe to it.
    if "app_home_opened" in (action.slack.installation.events or ()):
        return action.person.open_messages_tab()
    return ActionOutcome(ok=True)


def _join(action: PageAction) -> None:
    channel = action.text("channel")
    if channel not in {candidate.id for candidate in action.joinable()}:
        raise ClientRefusalError(
            "only workspace members who aren't in the channel yet can join"
        )
    action.person.join(channel)


def _attached_file(action: PageAction, item: Json) -> SlackFile:
    """Return a new file, or one that this user attached earlier."""
    if "id" not in item:
        return action.person.new_file(_file_name(item), _file_data(item))
    file = action.slack.workspace.files.get(str(item["id"]))
    if file is None or file.user != action.person.id:
        raise ClientRefusalError("that file isn't yours")
    return file


def _file_name(item: Json) -> str:
    name = item.get("name")
    if not isinstance(name, str) or not name:
        raise MalformedError("a file needs a name")
    return name.replace("/", "_")


def _file_data(item: Json) -> bytes:
    try:
        return base64.b64decode(item.get("data", ""), validate=True)
    except ValueError, TypeError:
        raise MalformedError("a file's data must be base64") from None


_VERBS: dict[str, Callable[[PageAction], ActionOutcome | list[Tree] | None]] = {
    "send": _send,
    "press": _press,
    "choose": _choose,
    "submit": _submit,
    "close": _close,
    "options": _options,
    "attach": _attach,
    "upload": _upload,
    "shortcut": _shortcut,
    "open": _open,
    "join": _join,
    "pass_day": _next_day,
}
