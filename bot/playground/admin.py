"""Workspace administration, and the events that it sends to the bot.

https://docs.slack.dev/reference/events
"""

from typing import Any

from bot.playground.context import SimulatorContext
from bot.playground.delivery.dispatcher import DeliveryAttempt
from bot.playground.models import Channel, Json, User


class WorkspaceAdmin:
    """A simulated admin who changes channels, users and the installation."""

    def __init__(self, sim: SimulatorContext) -> None:
        self._sim = sim
        self._workspace = sim.workspace

    def archive(self, channel: str) -> DeliveryAttempt | None:
        return self._archive(channel, "archive", archived=True)

    def unarchive(self, channel: str) -> DeliveryAttempt | None:
        return self._archive(channel, "unarchive", archived=False)

    def rename(self, channel: str, name: str) -> DeliveryAttempt | None:
        conversation = self._workspace.channels[channel]
        with self._workspace.change():
            conversation.name = name
        details = {"id": channel, "name": name, "created": conversation.created}
        return self._sim.emit(
            {"type": f"{_event_prefix(conversation)}_rename", "channel": details}
        )

    def delete(self, channel: str) -> DeliveryAttempt | None:
        """Delete a channel and everything in it."""
        with self._workspace.change():
            conversation = self._workspace.channels.pop(channel)
        event = {"type": f"{_event_prefix(conversation)}_deleted", "channel": channel}
        return self._sim.emit(event)

    def change_id(self, old: str, new: str) -> DeliveryAttempt | None:
        """Change a channel's id, as Slack does when sharing starts or ends."""
        with self._workspace.change():
            conversation = self._workspace.channels.pop(old)
            conversation.id = new
            self._workspace.channels[new] = conversation
        event = {"type": "channel_id_changed", "old_channel_id": old}
        return self._sim.emit(event | {"new_channel_id": new})

    def share(self, channel: str, *, with_team: str) -> DeliveryAttempt | None:
        """Share a channel with another workspace."""
        event = {"type": "channel_shared", "connected_team_id": with_team}
        return self._share(channel, event, shared=True)

    def unshare(self, channel: str, *, with_team: str) -> DeliveryAttempt | None:
        """Stop sharing a channel."""
        event = {"type": "channel_unshared", "previously_connected_team_id": with_team}
        return self._share(channel, {**event, "is_ext_shared": False}, shared=False)

    def invite_bot(self, channel: str) -> DeliveryAttempt | None:
        """Add the bot to a channel."""
        conversation = self._workspace.channels[channel]
        return self._sim.set_membership(
            self._workspace.bot.id, conversation, is_joining=True
        )

    def remove_bot(self, channel: str) -> DeliveryAttempt | None:
        """Remove the bot from a channel."""
        conversation = self._workspace.channels[channel]
        with self._workspace.change():
            conversation.members.remove(self._workspace.bot.id)
        return self._sim.emit(
            {"type": f"{_event_prefix(conversation)}_left", "channel": channel}
        )

    def add_user(self, **fields: Any) -> User:
        """Add a user to the workspace."""
        user = self._workspace.add_user(**fields)
        self._emit_user_event("team_join", user)
        return user

    def change_user(self, user_id: str, **fields: Any) -> DeliveryAttempt | None:
        """Change a user's profile or rights; `deleted=True` deactivates them."""
        user = self._workspace.users[user_id]
        with self._workspace.change():
            for name, value in fields.items():
                setattr(user, name, value)
            user.updated = int(self._workspace.now())
        return self._emit_user_event("user_change", user)

    def uninstall(self) -> None:
        """Uninstall the app and revoke its token."""
        with self._workspace.change():
            self._sim.installation.revoked = True
            self._sim.installation.grants.clear()
        tokens = {"oauth": [], "bot": [self._workspace.bot.id]}
        self._sim.emit({"type": "tokens_revoked", "tokens": tokens})
        self._sim.emit({"type": "app_uninstalled"})

    def _archive(
        self, channel: str, verb: str, *, archived: bool
    ) -> DeliveryAttempt | None:
        conversation = self._workspace.channels[channel]
        with self._workspace.change():
            conversation.archived = archived
        return self._sim.emit(
            {"type": f"{_event_prefix(conversation)}_{verb}", "channel": channel}
        )

    def _share(
        self, channel: str, event: Json, *, shared: bool
    ) -> DeliveryAttempt | None:
        with self._workspace.change():
            self._workspace.channels[channel].is_ext_shared = shared
        return self._sim.emit(event | {"channel": channel})

    def _emit_user_event(self, kind: str, user: User) -> DeliveryAttempt | None:
        profile = user.to_json(home_team=self._workspace.team_id)
        return self._sim.emit({"type": kind, "user": profile})


def _event_prefix(channel: Channel) -> str:
    return "group" if channel.private else "channel"
