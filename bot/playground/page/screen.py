"""The state of one user's screen, as JSON."""

from dataclasses import dataclass
from functools import cached_property

from bot.playground.delivery.dispatcher import COMMAND
from bot.playground.models import Channel, Json, User
from bot.playground.page import blocks
from bot.playground.page.context import RenderContext, format_day, zone_named
from bot.playground.page.messages import SLACKBOT, ConversationRenderer
from bot.playground.people import SimulatedUser
from bot.playground.server import Playground
from bot.playground.workspace import direct_id

# Locations that are not channels.
DIRECT = "direct"
HOME = "home"


@dataclass(frozen=True)
class UserScreen:
    """A snapshot of the workspace as one user sees it from one location.

    ``features`` comes from the app's manifest, or is None if that is unknown
    (https://docs.slack.dev/reference/app-manifest).
    """

    slack: Playground
    features: Json | None
    person: SimulatedUser
    place: str

    def to_json(self, *, thread: str, last: int) -> Json:
        """Return the page's state, with a thread and the `last` messages."""
        person = self.person
        direct = _direct_channel(self.slack, self.person.id)
        place = direct.id if direct and self.place == DIRECT else self.place
        messages = person.messages(place)
        renderer = ConversationRenderer(
            person, self.ctx, self.place, self._shortcuts("message")
        )
        tab = person.home if self.place == HOME else None
        # The first message creates the direct message channel.
        has_direct = direct or not person.is_outsider
        latest = _latest_ts(self.slack, person.id, direct)
        today = format_day(self.ctx.local_time(self.ctx.now))
        return {
            "me": _user_summary(self.slack, person.user),
            "channels": [self._channel(channel) for channel in person.channels()],
            # Shown only if the clock can be advanced.
            "today": today if self.slack.next_day else None,
            "joinable": [{"id": c.id, "name": c.name} for c in self.joinable()],
            "direct": {"latest": latest} if has_direct else None,
            "home_tab": self._has_home(),
            "commands": self._commands() if person.has_commands else [],
            "shortcuts": self._shortcuts("global"),
            "items": renderer.items(messages, last=last),
            "thread": renderer.thread(messages, thread),
            "home": blocks.home(tab, self.ctx) if tab else None,
            "modal": self._modal(),
        }

    def joinable(self) -> list[Channel]:
        """Return the public channels that the user can join; guests must be invited."""
        if self.person.is_outsider or self.person.user.is_guest:
            return []
        with self.slack.workspace.look():
            public = (
                channel
                for channel in self.slack.workspace.channels.values()
                if not (channel.private or channel.is_im or channel.archived)
            )
            return [
                channel for channel in public if self.person.id not in channel.members
            ]

    @cached_property
    def ctx(self) -> RenderContext:
        """The user's rendering context."""
        workspace = self.slack.workspace
        users = _users(self.slack)
        channels = {channel.id: channel.name for channel in self.person.channels()}
        places = {id_: f"#{name}" for id_, name in channels.items()}
        if direct := _direct_channel(self.slack, self.person.id):
            places[direct.id] = workspace.bot.real_name
        return RenderContext(
            names={user.id: _name(user) for user in users} | {SLACKBOT: "Slackbot"},
            people={user.id: _name(user) for user in users if is_selectable(user)},
            apps=(workspace.bot.id, SLACKBOT),
            channels=channels,
            places=places,
            zone=zone_named(self.person.user.tz),
            # Rounded, or the state would change every second.
            now=workspace.now() // 60 * 60,
        )

    def _commands(self) -> list[Json]:
        """Return the available commands, with their hints."""
        declared = (self.features or {}).get("slash_commands") or ()
        hints = {command["command"]: command for command in declared}
        names = self.slack.installation.commands
        if names is None:
            sent = [d for d in list(self.slack.deliveries) if d.kind == COMMAND]
            names = {*hints, *(d.payload["command"] for d in sent if d.acked)}
        return [
            {
                "name": name,
                "hint": hints.get(name, {}).get("usage_hint", ""),
                "description": hints.get(name, {}).get("description", ""),
            }
            for name in sorted(names)
        ]

    def _shortcuts(self, kind: str) -> list[Json]:
        if not self.features or not self.person.has_commands:
            return []
        shortcuts = self.features.get("shortcuts") or ()
        return [
            {"name": shortcut["name"], "callback_id": shortcut["callback_id"]}
            for shortcut in shortcuts
            if shortcut.get("type") == kind
        ]

    def _has_home(self) -> bool:
        if self.person.is_outsider or not self.slack.installation.home_tab:
            return False
        if self.features is None:
            return self.person.home is not None
        return bool((self.features.get("app_home") or {}).get("home_tab_enabled"))

    def _modal(self) -> Json | None:
        with self.slack.workspace.look():
            view = self.person.view
            errors = self.person.view_errors
            depth = len(self.slack.workspace.stack(self.person.id))
        return view and blocks.modal(view, self.ctx, errors=errors, depth=depth)

    def _channel(self, channel: Channel) -> Json:
        details = [
            "Archived" if channel.archived else "",
            "Private" if channel.private else "",
            f"{len(channel.members)} people and apps",
            "shared with other workspaces" if channel.is_ext_shared else "",
            channel.topic,
        ]
        # A group message is named after its other members.
        others = (self.ctx.names[m] for m in channel.members if m != self.person.id)
        return {
            "id": channel.id,
            "sign": "" if channel.is_mpim else "#",
            "name": ", ".join(others) if channel.is_mpim else channel.name,
            "private": channel.private,
            "about": " · ".join(filter(None, details)),
            "latest": _latest_ts(self.slack, self.person.id, channel),
        }


def start_page(slack: Playground) -> Json:
    """Return the state of the start page: the list of users to choose from."""
    people = [
        _user_summary(slack, user) for user in _users(slack) if is_selectable(user)
    ]
    return {"bot": slack.workspace.bot.real_name, "people": people, "me": None}


def is_selectable(user: User) -> bool:
    """Return whether a user can be selected: not a bot and not deactivated."""
    return not user.is_bot and not user.deleted


def _users(slack: Playground) -> list[User]:
    with slack.workspace.look():
        return list(slack.workspace.users.values())


def _name(user: User) -> str:
    return user.real_name or user.name


def _user_summary(slack: Playground, user: User) -> Json:
    latest = _latest_ts(slack, user.id, _direct_channel(slack, user.id))
    kind = _account_type(slack, user)
    return {"id": user.id, "name": _name(user), "kind": kind, "latest": latest}


def _account_type(slack: Playground, user: User) -> str:
    if user.team_id != slack.workspace.team_id:
        return "from another workspace"
    if user.is_guest:
        return "single-channel guest" if user.is_ultra_restricted else "guest"
    return "workspace admin" if user.is_admin or user.is_owner else "member"


def _direct_channel(slack: Playground, user: str) -> Channel | None:
    return slack.workspace.channels.get(direct_id(user))


def _latest_ts(slack: Playground, user: str, channel: Channel | None) -> str:
    if channel is None:
        return ""
    with slack.workspace.look():
        ephemerals = slack.workspace.ephemerals.get(user, ())
        stamps = (m.ts for m in ephemerals if m.channel == channel.id)
        return max([next(reversed(channel.messages), ""), *stamps])
