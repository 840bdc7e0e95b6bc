"""Simulated users who read, type, click and fill in forms."""

import uuid

from bot.playground.api.chat import apply_response
from bot.playground.api.files import share
from bot.playground.context import CHANNEL_TYPES
from bot.playground.delivery import payloads
from bot.playground.delivery.dispatcher import COMMAND, DeliveryAttempt
from bot.playground.methods import SlackError
from bot.playground.models import Channel, Json, SlackFile, SlackMessage
from bot.playground.people.interactions import Interactor
from bot.playground.people.markup import encode, extract_tables, rich_text, shared
from bot.playground.people.outcome import ActionOutcome, ClientRefusalError, outcome

_RESPONSE_FIELDS = {"text", "blocks", "attachments", "delete_original"}


class SimulatedUser(Interactor):
    """A simulated user with a Slack client."""

    def command(
        self,
        name: str,
        text: str = "",
        *,
        channel: str | None = None,
        pasted: bool = False,
    ) -> ActionOutcome:
        """Run a slash command; `@name` and `#channel` become references.

        With `pasted`, spaces become no-break spaces, as in Slack's editor.
        """
        text = text.replace(" ", "\u00a0") if pasted else text
        if not self._is_available(name, self._sim.installation.commands):
            reason = f"{name} is not a valid command."
            return ActionOutcome(ok=False, error="unknown_command", text=reason)
        conversation = self._conversation(channel)
        if self._sim.installation.escapes_commands:
            text = encode(self._workspace, text, labels=True)
        payload = payloads.command(
            self._sim, self.user, conversation, name=name, text=text
        )
        delivery = self._dispatcher.interact(COMMAND, payload)
        if not delivery.acked:
            result = outcome(delivery)
            message = f"{name} failed with the error “{result.error}”"
            return ActionOutcome(ok=False, error=result.error, text=message)
        return self._apply_command_response(delivery, conversation)

    def shortcut(self, callback_id: str) -> ActionOutcome:
        """Run a global shortcut."""
        self._require_shortcut(callback_id)
        return self._interact(payloads.shortcut(self._sim, self.user, callback_id))

    def message_shortcut(
        self, callback_id: str, channel: str, ts: str
    ) -> ActionOutcome:
        """Run a message shortcut."""
        self._require_shortcut(callback_id)
        message = self._message(self._conversation(channel).id, ts)
        if message.ephemeral:
            raise ClientRefusalError("ephemeral messages have no shortcuts")
        return self._interact(
            payloads.message_shortcut(self._sim, self.user, message, callback_id)
        )

    def open_home(self) -> ActionOutcome:
        """Open the app's Home tab."""
        return self._open_app("home")

    def open_messages_tab(self) -> ActionOutcome:
        """Open the app's Messages tab."""
        return self._open_app("messages")

    def say(
        self,
        channel: str,
        text: str,
        *,
        thread_ts: str | None = None,
        forwarded: SlackMessage | None = None,
    ) -> SlackMessage:
        """Send a message; `@name`, `#channel` and links work as in Slack.

        Lines with tabs are treated as pasted spreadsheet cells and become a table.
        """
        conversation = self._writable(channel)
        text, attachments = extract_tables(self._workspace, text)
        if forwarded:
            attachments.append(shared(forwarded))
        message = self._workspace.post(
            conversation,
            user=self.id,
            text=encode(self._workspace, text),
            blocks=[rich_text(self._workspace, text)],
            attachments=attachments,
            thread_ts=thread_ts,
            client_msg_id=str(uuid.uuid4()),
        )
        self._emit_message(message, conversation)
        return message.snapshot()

    def upload(
        self,
        channel: str,
        filename: str,
        data: bytes,
        *,
        comment: str = "",
        thread_ts: str | None = None,
    ) -> SlackFile:
        """Share a file in a channel, a thread or a direct message with the app."""
        conversation = self._writable(channel)
        file = self.new_file(filename, data)
        share(
            self._sim,
            [file],
            conversation,
            user=self.id,
            text=comment,
            thread_ts=thread_ts,
        )
        return file

    def share_canvas(
        self, channel: str, title: str, html: str, *, owner: str | None = None
    ) -> SlackFile:
        """Share a canvas whose export is `html`; huddle notes belong to Slackbot."""
        conversation = self._writable(channel)
        export = f'<div class="quip-canvas-content">{html}</div>'
        file = self.new_file(title, export.encode())
        file.is_canvas = True
        file.user = owner or self.id
        share(self._sim, [file], conversation, user=self.id)
        return file

    def new_file(self, filename: str, data: bytes) -> SlackFile:
        """Upload a file for use in a form's file input."""
        file = self._workspace.new_file(filename, self.id)
        file.data = data
        file.created = int(self._workspace.now())
        with self._workspace.change():
            self._workspace.files[file.id] = file
        return file

    def join(self, channel: str) -> None:
        """Join a channel, or be invited to a private one."""
        conversation = self._workspace.channels[channel]
        self._await(self._sim.set_membership(self.id, conversation, is_joining=True))

    def leave(self, channel: str) -> None:
        self._await(
            self._sim.set_membership(
                self.id, self._conversation(channel), is_joining=False
            )
        )

    def _apply_command_response(
        self, delivery: DeliveryAttempt, conversation: Channel
    ) -> ActionOutcome:
        response = delivery.answer or {}
        if not response.keys() & _RESPONSE_FIELDS:
            return outcome(delivery)
        try:
            message = apply_response(
                self._sim, response, channel=conversation.id, user=self.id
            )
        except SlackError as error:
            self._sim.complaints.append(f"response to a command: {error}")
            return ActionOutcome(ok=False, error=error.error, answer=response)
        return outcome(delivery, text=message.text if message else None)

    def _is_available(self, name: str, registered: set[str] | None) -> bool:
        return self.has_commands and (registered is None or name in registered)

    def _require_shortcut(self, callback_id: str) -> None:
        if not self.has_commands:
            raise ClientRefusalError("only workspace members can use shortcuts")
        if not self._is_available(callback_id, self._sim.installation.shortcuts):
            raise ClientRefusalError(f"the app has no shortcut {callback_id}")

    def _writable(self, channel: str) -> Channel:
        """Return a conversation to post in, unless the app has turned messages off."""
        conversation = self._conversation(channel)
        if conversation.is_im and not self._sim.installation.accepts_messages:
            raise ClientRefusalError(
                "Sending messages to this app has been turned off."
            )
        return conversation

    def _open_app(self, tab: str) -> ActionOutcome:
        if self.is_outsider:
            raise ClientRefusalError("people from other workspaces have no App Home")
        event: Json = {
            "type": "app_home_opened",
            "user": self.id,
            "channel": self._workspace.direct_channel(self.id).id,
            "tab": tab,
        }
        if tab == "home" and (home := self.home):
            event["view"] = home
        return self._await(self._sim.emit(event))

    def _emit_message(self, message: SlackMessage, conversation: Channel) -> None:
        body = message.to_json() | {
            "channel": conversation.id,
            "event_ts": message.ts,
            "team": self.user.team_id,
        }
        if self._workspace.bot.id not in conversation.members:
            return
        kind = CHANNEL_TYPES[conversation.kind]
        self._await(self._sim.emit(body | {"channel_type": kind}))
        if f"<@{self._workspace.bot.id}>" in message.text and not conversation.is_im:
            self._await(self._sim.emit(body | {"type": "app_mention"}))

    def _await(self, delivery: DeliveryAttempt | None) -> ActionOutcome:
        if delivery is None:
            return ActionOutcome(ok=True)
        delivery.wait(self._dispatcher.timeout + 1)
        return outcome(delivery)
