"""State shared across the simulator: one workspace with one installed app."""

import itertools
import secrets
import time
from dataclasses import dataclass, field

from bot.playground import manifest
from bot.playground.delivery.dispatcher import DeliveryAttempt, PayloadDispatcher
from bot.playground.delivery.sockets import SocketModeTransport
from bot.playground.methods import SlackError
from bot.playground.models import Channel, Json, SlackFile
from bot.playground.rate_limits import RateLimits
from bot.playground.workspace import SimulatedWorkspace

RESPONSE_URL_USES = 5
RESPONSE_URL_SECONDS = 30 * 60

# The `channel_type` of message events, by kind of channel.
CHANNEL_TYPES = {"channels": "channel", "groups": "group", "im": "im", "mpim": "mpim"}
_MESSAGE_EVENTS = {
    channel_type: f"message.{kind}" for kind, channel_type in CHANNEL_TYPES.items()
}
# The simulated events, by the scope that they require
# (https://docs.slack.dev/reference/events). If listed under two, either is enough.
_SHARED_CHANNEL_EVENTS = (
    *("member_joined_channel", "member_left_channel"),
    *("channel_id_changed", "channel_shared", "channel_unshared"),
)
_CHANGES = ("left", "rename", "archive", "unarchive", "deleted")
_EVENTS = {
    "": ["app_home_opened", "tokens_revoked", "app_uninstalled"],
    "app_mentions:read": ["app_mention"],
    "channels:read": [
        *_SHARED_CHANNEL_EVENTS,
        *(f"channel_{change}" for change in _CHANGES),
    ],
    "groups:read": [
        *_SHARED_CHANNEL_EVENTS,
        *(f"group_{change}" for change in _CHANGES),
    ],
    "users:read": ["user_change", "team_join"],
    "files:read": ["file_shared"],
    **{f"{kind}:history": [f"message.{kind}"] for kind in CHANNEL_TYPES},
}
# The default subscriptions exclude conversations between users, which an app must opt
# in to.
_CONVERSATION_EVENTS = {"message.channels", "message.groups", "message.mpim"}
_DEFAULT_EVENTS = {
    name for names in _EVENTS.values() for name in names
} - _CONVERSATION_EVENTS


@dataclass(slots=True, kw_only=True)
class AppInstallation:
    """The installed app: its tokens, scopes and registrations."""

    app_id: str = "A0CONVENOR"
    bot_token: str = "xoxb-playground-bot"  # noqa: S105 - not a secret
    app_token: str = "xapp-playground-app"  # noqa: S105 - not a secret
    signing_secret: str = "playground-signing-secret"  # noqa: S105 - not a secret
    verification_token: str = "playground-verification"  # noqa: S105 - not a secret
    scopes: set[str] = field(default_factory=manifest.scopes)
    commands: set[str] | None = None  # None: any command
    events: set[str] | None = None  # None: the default events
    shortcuts: set[str] | None = None  # callback ids; None: any shortcut
    methods_off: set[str] = field(default_factory=set)
    escapes_commands: bool = True  # `should_escape` of the manifest
    home_tab: bool = True
    accepts_messages: bool = True  # not `messages_tab_read_only_enabled`
    revoked: bool = False
    client_id: str = "1.2"
    client_secret: str = "playground-client"  # noqa: S105 - not a secret
    rotates: bool = False
    # Authorisation codes with their redirect URIs, and refresh tokens.
    grants: dict[str, str] = field(default_factory=dict)
    expiries: dict[str, float] = field(default_factory=dict)

    def has_credential(self, *credentials: str | None) -> bool:
        """Return whether any of these is a token or code for this workspace."""
        return not {self.bot_token, *self.grants, *self.expiries}.isdisjoint(
            credentials
        )

    def is_subscribed(self, event: Json) -> bool:
        """Return whether the app subscribes to an event and has the scope for it."""
        name = event["type"]
        if name == "message":
            name = _MESSAGE_EVENTS[event["channel_type"]]
        if name not in (_DEFAULT_EVENTS if self.events is None else self.events):
            return False
        needed = {scope for scope, names in _EVENTS.items() if scope and name in names}
        return not needed or bool(self.scopes & needed)


@dataclass(slots=True)
class Trigger:
    """The user, originating modal and expiry of a trigger id."""

    user: str
    root_view_id: str | None
    expires: float
    used: bool = False
    from_submission: bool = False


class Triggers:
    """Single-use trigger ids, valid for three seconds.

    https://docs.slack.dev/interactivity/handling-user-interaction
    """

    lifetime = 3.0

    def __init__(self) -> None:
        self._issued: dict[str, Trigger] = {}
        self._numbers = itertools.count(1)

    def issue(
        self, user: str, root_view_id: str | None = None, *, submitted: bool = False
    ) -> str:
        """Issue a trigger id for a user's action."""
        trigger_id = f"{next(self._numbers)}.{secrets.token_hex(8)}"
        expires = time.monotonic() + self.lifetime
        self._issued[trigger_id] = Trigger(
            user, root_view_id, expires, from_submission=submitted
        )
        return trigger_id

    def use(self, trigger_id: str) -> Trigger:
        """Exchange a trigger id.

        Raises:
            SlackError: It is unknown, already used or expired.
        """
        trigger = self._issued.get(trigger_id)
        if trigger is None:
            raise SlackError("invalid_trigger_id")
        if trigger.used:
            raise SlackError("exchanged_trigger_id")
        if time.monotonic() > trigger.expires:
            raise SlackError("expired_trigger_id")
        trigger.used = True
        return trigger


@dataclass(slots=True, kw_only=True)
class ResponseUrl:
    """An interaction's response URL, usable five times within 30 minutes."""

    channel: str
    user: str
    expires: float
    original: str | None = None  # ts of the source message
    uses_left: int = RESPONSE_URL_USES


@dataclass(slots=True, kw_only=True)
class PendingUpload:
    """A file between `getUploadURLExternal` and `completeUploadExternal`."""

    file: SlackFile
    length: int
    received: bool = False


@dataclass(slots=True, kw_only=True)
class SimulatorContext:
    """The shared context of Web API methods and simulated users."""

    workspace: SimulatedWorkspace
    installation: AppInstallation
    dispatcher: PayloadDispatcher
    sockets: SocketModeTransport
    rate_limits: RateLimits | None = None
    triggers: Triggers = field(default_factory=Triggers)
    response_urls: dict[str, ResponseUrl] = field(default_factory=dict)
    uploads: dict[str, PendingUpload] = field(default_factory=dict)
    # Errors in the bot's responses that Slack would ignore silently.
    complaints: list[str] = field(default_factory=list)
    # Other workspaces that are served at the same Web API URL.
    neighbours: list[SimulatorContext] = field(default_factory=list)

    def emit(self, event: Json) -> DeliveryAttempt | None:
        """Deliver an event if the app subscribes to it and has the scope for it."""
        if not self.installation.is_subscribed(event):
            return None
        channel = event.get("channel") or event.get("channel_id")
        conversation = self.workspace.channels.get(str(channel))
        return self.notify(
            event, shared=conversation is not None and conversation.is_ext_shared
        )

    def notify(self, event: Json, *, shared: bool = False) -> DeliveryAttempt:
        """Deliver any event in its envelope (https://docs.slack.dev/apis/events-api)."""
        body = {"event_ts": self.workspace.new_ts()} | event
        team = self.workspace.team_id
        envelope = {
            "token": self.installation.verification_token,
            "team_id": team,
            "context_team_id": team,
            "context_enterprise_id": self.workspace.enterprise_id,
            "api_app_id": self.installation.app_id,
            "event": body,
            "type": "event_callback",
            "event_id": self.workspace.new_id("Ev"),
            "event_time": int(self.workspace.now()),
            "authorizations": [
                {
                    "enterprise_id": self.workspace.enterprise_id,
                    "team_id": team,
                    "user_id": self.workspace.bot.id,
                    "is_bot": True,
                    "is_enterprise_install": False,
                }
            ],
            "is_ext_shared_channel": shared,
            "event_context": f"4-{secrets.token_hex(12)}",
        }
        return self.dispatcher.notify(envelope)

    def set_membership(
        self, user: str, channel: Channel, *, is_joining: bool
    ) -> DeliveryAttempt | None:
        """Add a user to a channel or remove them, and emit the event."""
        with self.workspace.change():
            (channel.members.append if is_joining else channel.members.remove)(user)
        event = {
            "type": f"member_{'joined' if is_joining else 'left'}_channel",
            "user": user,
            "channel": channel.id,
            "channel_type": "G" if channel.private else "C",
            "team": self.workspace.team_id,
        }
        return self.emit(event)

    def new_response_url(
        self, channel: str, user: str, *, original: str | None = None
    ) -> str:
        """Issue a response URL."""
        key = secrets.token_hex(12)
        self.response_urls[key] = ResponseUrl(
            channel=channel,
            user=user,
            original=original,
            expires=self.workspace.now() + RESPONSE_URL_SECONDS,
        )
        return f"{self.workspace.base_url}/response/{key}"

    def require(self, *scopes: str) -> None:
        """Require at least one of the scopes.

        Raises:
            SlackError: `missing_scope`, with the needed and provided scopes.
        """
        granted = self.installation.scopes
        if scopes and not granted.intersection(scopes):
            provided = ",".join(sorted(granted))
            raise SlackError("missing_scope", needed=scopes[0], provided=provided)
