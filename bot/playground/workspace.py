"""The simulator's state: one workspace, guarded by one lock."""

import itertools
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import UTC, datetime
from typing import Any

from bot.playground.models import (
    ENTERPRISE,
    Channel,
    DisplayedItem,
    Json,
    SlackFile,
    SlackMessage,
    SlackView,
    User,
)
from bot.playground.schema import state_of, with_ids_and_defaults

_POLL_INTERVAL = 0.02  # seconds
_VIEW_TEXT_FIELDS = ("private_metadata", "callback_id", "external_id")
Clock = Callable[[], datetime]


def direct_id(user: str) -> str:
    """Return the id of a user's direct message with the bot, open or not."""
    return f"D{user[1:]}"


class SimulatedWorkspace:
    """The users, channels, messages, views and files of one workspace.

    All public methods are thread-safe. Every change wakes callers of `wait_until` and
    `wait_for_change`.
    """

    def __init__(self, *, clock: Clock, team_id: str, bot: User, app_id: str) -> None:
        self.team_id = team_id
        self.app_id = app_id
        self.domain = "playground"
        self.bot = bot
        self.bot_id = f"B{bot.id[1:]}"
        self.base_url = ""
        self.users: dict[str, User] = {bot.id: bot}
        self.channels: dict[str, Channel] = {}
        self.files: dict[str, SlackFile] = {}
        self.canvases: dict[str, Json] = {}
        self.is_free = False  # the free plan allows one canvas per channel
        self.enterprise_id: str | None = None  # the organisation on Enterprise Grid
        self.modals: dict[str, list[SlackView]] = {}  # the modal stack of each user
        self.homes: dict[str, SlackView] = {}
        self.ephemerals: dict[str, list[SlackMessage]] = {}
        self.published: list[DisplayedItem] = []
        self.version = 0
        self._clock = clock
        self._changed = threading.Condition(threading.RLock())
        self._last_ts = 0
        self._numbers = itertools.count(1)

    # Locking and waiting

    @contextmanager
    def change(self) -> Iterator[None]:
        """Hold the lock for a change, then wake any waiters."""
        with self._changed:
            yield
            self.version += 1
            self._changed.notify_all()

    def look(self) -> AbstractContextManager[object]:
        """Hold the lock for a consistent read."""
        return self._changed

    def touch(self) -> None:
        """Wake waiters after a change outside the workspace."""
        with self.change():
            pass

    def wait_for_change(self, version: int, timeout: float) -> int:
        """Wait for a change after `version`, and return the current version."""
        with self._changed:
            self._changed.wait_for(lambda: self.version > version, timeout)
            return self.version

    def wait_until(self, predicate: Callable[[], object], timeout: float) -> object:
        """Wait until `predicate` is true and return its value (falsy on timeout).

        The predicate runs without the lock, because it may call the bot, which may call
        the simulator.
        """
        deadline = time.monotonic() + timeout
        while True:
            before = self.version
            value = predicate()
            remaining = deadline - time.monotonic()
            if value or remaining <= 0:
                return value
            # Poll as well: the predicate may depend on outside state, such as the bot's
            # database.
            self.wait_for_change(before, min(remaining, _POLL_INTERVAL))

    # Time and ids

    def now(self) -> float:
        """Return Slack's time in seconds."""
        return self._clock().astimezone(UTC).timestamp()

    def new_ts(self) -> str:
        """Return a unique, increasing message timestamp."""
        with self._changed:
            self._last_ts = max(round(self.now() * 1_000_000), self._last_ts + 1)
            seconds, micros = divmod(self._last_ts, 1_000_000)
            return f"{seconds}.{micros:06d}"

    def new_id(self, prefix: str) -> str:
        """Return a unique id in Slack's format."""
        return f"{prefix}{next(self._numbers):010d}"

    # Users and channels

    def add_user(self, **fields: Any) -> User:
        """Add a user; the arguments are the fields of `User`."""
        fields["team_id"] = fields.get("team_id") or self.team_id
        fields.setdefault("name", fields["id"].lower())
        fields.setdefault("real_name", fields["name"].title())
        with self.change():
            user = self.users[fields["id"]] = User(**fields)
            if user.teams:
                self.enterprise_id = ENTERPRISE
        return user

    def add_channel(self, *, bot_is_member: bool = True, **fields: Any) -> Channel:
        """Add a channel; the other arguments are the fields of `Channel`."""
        fields["members"] = list(fields.get("members", ()))
        fields.setdefault("name", fields["id"].lower())
        fields.setdefault("created", int(self.now()))
        if bot_is_member and self.bot.id not in fields["members"]:
            fields["members"].append(self.bot.id)
        with self.change():
            channel = self.channels[fields["id"]] = Channel(**fields)
        return channel

    def direct_channel(self, user: str) -> Channel:
        """Return a user's direct message with the bot, creating it if needed."""
        with self._changed:
            if (id_ := direct_id(user)) not in self.channels:
                self.add_channel(id=id_, name="", user=user, members=[user])
            return self.channels[id_]

    def group_channel(self, users: list[str]) -> Channel:
        """Return these users' group message with the bot, creating it if needed."""
        with self._changed:
            members = [*users, self.bot.id]
            for channel in self.channels.values():
                if channel.is_mpim and set(channel.members) == set(members):
                    return channel
            names = "--".join(self.users[member].name for member in members)
            return self.add_channel(
                id=self.new_id("C"),
                name=f"mpdm-{names}-1",
                members=members,
                private=True,
                is_mpim=True,
            )

    def user_named(self, name: str) -> User | None:
        """Return the user with this handle or display name."""
        with self._changed:
            users = list(self.users.values())
        handles = {user.name: user for user in users}
        return handles.get(name) or {user.real_name: user for user in users}.get(name)

    def channel_named(self, name: str) -> Channel | None:
        """Return the channel with that name."""
        with self._changed:
            return next((c for c in self.channels.values() if c.name == name), None)

    # Messages

    def post(self, channel: Channel, **fields: Any) -> SlackMessage:
        """Store a message, from the bot unless `user` is given.

        With `ephemeral_to`, only that user sees it.
        """
        if "user" not in fields:
            fields |= {"user": self.bot.id, "bot_id": self.bot_id}
        fields["blocks"] = with_ids_and_defaults(
            fields.get("blocks") or [], self.new_block_id
        )
        with self.change():
            message = SlackMessage(ts=self.new_ts(), channel=channel.id, **fields)
            if message.ephemeral_to is None:
                channel.messages[message.ts] = message
            else:
                self.ephemerals.setdefault(message.ephemeral_to, []).append(message)
            self._publish(message, "ephemeral" if message.ephemeral else "message")
        return message

    def edit(self, message: SlackMessage, **fields: Any) -> None:
        """Change a message in place."""
        if "blocks" in fields:
            fields["blocks"] = with_ids_and_defaults(
                fields["blocks"], self.new_block_id
            )
        with self.change():
            for name, value in fields.items():
                setattr(message, name, value)
            message.edited = self.new_ts()
            self._publish(message, "update")

    def remove(self, message: SlackMessage) -> None:
        """Delete a channel message or an ephemeral message."""
        with self.change():
            if message.ephemeral_to is not None:
                self.ephemerals[message.ephemeral_to].remove(message)
            else:
                del self.channels[message.channel].messages[message.ts]

    def find_message(
        self, channel: str, ts: str, *, reader: str = ""
    ) -> SlackMessage | None:
        """Return a message of a channel, or an ephemeral one of `reader`."""
        with self._changed:
            conversation = self.channels.get(channel)
            if conversation is not None and ts in conversation.messages:
                return conversation.messages[ts]
            ephemerals = self.ephemerals.get(reader, [])
            return next((m for m in ephemerals if m.ts == ts), None)

    def visible_to(self, user: str, channel: str) -> list[SlackMessage]:
        """Return the messages that a user sees in a channel, oldest first."""
        with self._changed:
            conversation = self.channels.get(channel)
            if conversation is None or user not in conversation.members:
                return []
            ephemerals = [
                m for m in self.ephemerals.get(user, []) if m.channel == channel
            ]
            messages = sorted(
                [*conversation.messages.values(), *ephemerals], key=lambda m: m.ts
            )
            return [message.snapshot() for message in messages]

    def new_file(self, name: str, user: str) -> SlackFile:
        """Return a new empty file that is not yet stored in the workspace."""
        return SlackFile(
            id=self.new_id("F"), name=name, user=user, base_url=self.base_url
        )

    # Views

    def new_view(
        self, user: str, body: Json, *, under: SlackView | None = None
    ) -> SlackView:
        """Create a view from a validated body, optionally on top of another."""
        view_id = self.new_id("V")
        root = under.root_view_id if under else view_id
        view = SlackView(id=view_id, user=user, body={}, root_view_id=root)
        view.previous_view_id = under.id if under else None
        self.show(view, body)
        return view

    def show(self, view: SlackView, body: Json) -> None:
        """Replace a view's body; inputs keep their values if both ids are unchanged."""
        with self.change():
            blocks = with_ids_and_defaults(body["blocks"], self.new_block_id)
            modal = body["type"] == "modal"
            defaults: Json = dict.fromkeys(_VIEW_TEXT_FIELDS, "")
            if modal:
                defaults |= {"submit": None, "close": None}
                defaults |= {"clear_on_close": False, "notify_on_close": False}
            view.body = defaults | body | {"blocks": blocks}
            view.values = state_of(blocks, view.values)
            view.errors = {}
            view.version += 1
            kind = "modal" if modal else "home"
            self.published.append(
                DisplayedItem(kind=kind, to=view.user, body=view.body)
            )

    def stack(self, user: str) -> list[SlackView]:
        """Return a user's modal stack, with the visible modal last."""
        with self._changed:
            return self.modals.setdefault(user, [])

    def close(self, view: SlackView) -> None:
        """Remove a modal from its stack."""
        with self.change():
            if view in (stack := self.stack(view.user)):
                stack.remove(view)

    def find_view(
        self, *, view_id: str = "", external_id: str = ""
    ) -> SlackView | None:
        """Return an open modal or a Home tab by either of its ids."""
        with self._changed:
            for view in itertools.chain(*self.modals.values(), self.homes.values()):
                if view_id and view.id == view_id:
                    return view
                if external_id and view.body["external_id"] == external_id:
                    return view
            return None

    def view_json(self, view: SlackView) -> Json:
        """Serialise a view for API responses and interaction payloads."""
        with self._changed:
            return view.to_json(team=self.team_id, app=self.app_id, bot=self.bot_id)

    # Internals

    def new_block_id(self) -> str:
        """Generate an id for a block or element that has none."""
        return f"x{next(self._numbers):04x}"

    def _publish(self, message: SlackMessage, kind: str) -> None:
        if message.user == self.bot.id:
            to = message.ephemeral_to or message.channel
            body = message.to_json(full_metadata=True)
            self.published.append(DisplayedItem(kind=kind, to=to, body=body))
