"""What happens to the workspace itself, with the events that tell the bot.

https://docs.slack.dev/reference/events
"""

from typing import Any

from bot.playground.delivery.courier import Delivery
from bot.playground.records import Channel, Json, User
from bot.playground.site import Site


class Admin:
    """Somebody who changes channels, people and the installation."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._space = site.workspace

    def archive(self, channel: str) -> Delivery | None:
        """Archive a channel."""
        return self._archive(channel, "archive", archived=True)

    def unarchive(self, channel: str) -> Delivery | None:
        """Bring an archived channel back."""
        return self._archive(channel, "unarchive", archived=False)

    def rename(self, channel: str, name: str) -> Delivery | None:
        """Give a channel another name."""
        place = self._space.channels[channel]
        with self._space.change():
            place.name = name
        about = {"id": channel, "name": name, "created": place.created}
        return self._site.emit({"type": f"{_word(place)}_rename", "channel": about})

    def delete(self, channel: str) -> Delivery | None:
        """Delete a channel and everything in it."""
        with self._space.change():
            place = self._space.channels.pop(channel)
        event = {"type": f"{_word(place)}_deleted", "channel": channel}
        return self._site.emit(event)

    def change_id(self, old: str, new: str) -> Delivery | None:
        """Give a channel another id, as happens when sharing begins or ends."""
        with self._space.change():
            place = self._space.channels.pop(old)
            place.id = new
            self._space.channels[new] = place
        event = {"type": "channel_id_changed", "old_channel_id": old}
        return self._site.emit(event | {"new_channel_id": new})

    def share(self, channel: str, *, with_team: str) -> Delivery | None:
        """Share a channel with another workspace."""
        event = {"type": "channel_shared", "connected_team_id": with_team}
        return self._share(channel, event, shared=True)

    def unshare(self, channel: str, *, with_team: str) -> Delivery | None:
        """End the sharing of a channel."""
        event = {"type": "channel_unshared", "previously_connected_team_id": with_team}
        return self._share(channel, {**event, "is_ext_shared": False}, shared=False)

    def invite_bot(self, channel: str) -> Delivery | None:
        """Make the bot a member of a channel."""
        place = self._space.channels[channel]
        return self._site.move(self._space.bot.id, place, is_joining=True)

    def remove_bot(self, channel: str) -> Delivery | None:
        """Remove the bot from a channel."""
        place = self._space.channels[channel]
        with self._space.change():
            place.members.remove(self._space.bot.id)
        return self._site.emit({"type": f"{_word(place)}_left", "channel": channel})

    def add_user(self, **fields: Any) -> User:
        """Let somebody join the workspace."""
        user = self._space.add_user(**fields)
        self._tell_about("team_join", user)
        return user

    def change_user(self, user_id: str, **fields: Any) -> Delivery | None:
        """Change somebody's profile or rights; `deleted=True` deactivates."""
        user = self._space.users[user_id]
        with self._space.change():
            for name, value in fields.items():
                setattr(user, name, value)
            user.updated = int(self._space.now())
        return self._tell_about("user_change", user)

    def uninstall(self) -> None:
        """Remove the app: its token is dead from now on."""
        with self._space.change():
            self._site.installation.revoked = True
            self._site.installation.grants.clear()
        tokens = {"oauth": [], "bot": [self._space.bot.id]}
        self._site.emit({"type": "tokens_revoked", "tokens": tokens})
        self._site.emit({"type": "app_uninstalled"})

    def _archive(self, channel: str, what: str, *, archived: bool) -> Delivery | None:
        place = self._space.channels[channel]
        with self._space.change():
            place.archived = archived
        return self._site.emit({"type": f"{_word(place)}_{what}", "channel": channel})

    def _share(self, channel: str, event: Json, *, shared: bool) -> Delivery | None:
        with self._space.change():
            self._space.channels[channel].is_ext_shared = shared
        return self._site.emit(event | {"channel": channel})

    def _tell_about(self, kind: str, user: User) -> Delivery | None:
        shown = user.to_json(home_team=self._space.team_id)
        return self._site.emit({"type": kind, "user": shown})


def _word(channel: Channel) -> str:
    return "group" if channel.private else "channel"
