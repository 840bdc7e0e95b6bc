"""The simulator's data model: users, channels, messages, files and views."""

import copy
import hashlib
import json
import mimetypes
import re
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
ENTERPRISE = "E0PLAYGROUND"
_CANVAS = {"filetype": "quip", "mode": "quip", "mimetype": "application/vnd.slack-docs"}


@dataclass(slots=True, kw_only=True)
class User:
    """A person or a bot; the flags are those of Slack's user object.

    https://docs.slack.dev/reference/objects/user-object
    """

    id: str
    name: str
    team_id: str
    real_name: str = ""
    email: str = ""
    tz: str = "Europe/Brussels"
    is_admin: bool = False
    is_owner: bool = False
    is_restricted: bool = False
    is_ultra_restricted: bool = False
    is_stranger: bool = False
    is_bot: bool = False
    deleted: bool = False
    updated: int = 0
    # On Enterprise Grid, the user's workspaces; ``team_id`` may be any of them or the
    # organisation.
    teams: tuple[str, ...] = ()

    def belongs_to(self, team: str) -> bool:
        """Return whether the user is a member of a workspace."""
        return team in (self.teams or (self.team_id,))

    @property
    def is_guest(self) -> bool:
        """Whether the user is a single-channel or multi-channel guest."""
        return self.is_restricted or self.is_ultra_restricted

    def to_json(self, *, home_team: str, with_email: bool = False) -> Json:
        """Return the object of `users.info`, as an app of `home_team` sees it."""
        profile = {"real_name": self.real_name, "display_name": self.name}
        if with_email and self.belongs_to(home_team):
            profile["email"] = self.email or f"{self.name}@example.org"
        body = {
            "id": self.id,
            "team_id": self.team_id,
            "name": self.name,
            "deleted": self.deleted,
            "profile": profile | {"team": self.team_id},
            "is_bot": self.is_bot,
            "is_app_user": False,
            "updated": self.updated,
        }
        if self.teams:
            grid = {"id": self.id, "enterprise_id": ENTERPRISE, "teams": [*self.teams]}
            body["enterprise_user"] = grid
        elif self.team_id != home_team:
            body["is_stranger"] = self.is_stranger
        if self.deleted:  # Slack omits the remaining fields
            return body
        return body | {
            "real_name": self.real_name,
            "tz": self.tz,
            "is_admin": self.is_admin or self.is_owner,
            "is_owner": self.is_owner,
            "is_primary_owner": False,
            "is_restricted": self.is_guest,
            "is_ultra_restricted": self.is_ultra_restricted,
        }


@dataclass(slots=True, kw_only=True)
class SlackMessage:
    """A message; `ephemeral_to` is the only user who can see it."""

    ts: str
    channel: str
    user: str
    text: str = ""
    blocks: list[Json] = field(default_factory=list)
    attachments: list[Json] = field(default_factory=list)
    thread_ts: str | None = None
    metadata: Json | None = None
    files: list[SlackFile] = field(default_factory=list)
    edited: str | None = None
    ephemeral_to: str | None = None
    bot_id: str | None = None
    client_msg_id: str | None = None

    @property
    def ephemeral(self) -> bool:
        """Whether only one user can see the message."""
        return self.ephemeral_to is not None

    def snapshot(self) -> SlackMessage:
        """Return a copy that is unaffected by later edits."""
        return copy.copy(self)

    def to_json(self, *, full_metadata: bool = False) -> Json:
        """Serialise the message for history and interaction payloads.

        Without `include_all_metadata`, only the metadata's event type is returned
        (https://docs.slack.dev/reference/methods/conversations.history).
        """
        body: Json = {"type": "message", "user": self.user, "ts": self.ts}
        body["text"] = self.text
        optional = {
            "bot_id": self.bot_id,
            "client_msg_id": None if self.bot_id else self.client_msg_id,
            "blocks": self.blocks,
            "attachments": self.attachments,
            "thread_ts": self.thread_ts,
            "files": [file.to_json() for file in self.files],
            "edited": self.edited and {"user": self.user, "ts": self.edited},
        }
        body |= {key: value for key, value in optional.items() if value}
        if self.metadata is not None:
            metadata = _deep_copy(self.metadata)
            body["metadata"] = (
                metadata if full_metadata else {"event_type": metadata["event_type"]}
            )
        return body


@dataclass(slots=True, kw_only=True)
class Channel:
    """A public or private channel, or a direct message with the bot.

    A group direct message (``is_mpim``) is private and named after its members.
    """

    id: str
    name: str = ""
    members: list[str] = field(default_factory=list)
    private: bool = False
    archived: bool = False
    is_ext_shared: bool = False
    topic: str = ""
    created: int = 0
    user: str | None = None  # the other party of a direct message
    is_mpim: bool = False
    messages: dict[str, SlackMessage] = field(default_factory=dict)
    canvas: str | None = None

    @property
    def is_im(self) -> bool:
        """Whether this is a direct message."""
        return self.user is not None

    @property
    def kind(self) -> str:
        """The scope prefix for this conversation: channels, groups, im or mpim."""
        if self.is_im or self.is_mpim:
            return "im" if self.is_im else "mpim"
        return "groups" if self.private else "channels"

    def to_json(self, *, member: str, team: str) -> Json:
        """Return the object of `conversations.info`, as `member` sees it."""
        body: Json = {
            "id": self.id,
            "created": self.created,
            "is_im": self.is_im,
            "is_mpim": self.is_mpim,
            "is_archived": self.archived,
            "is_shared": self.is_ext_shared,
            "is_ext_shared": self.is_ext_shared,
            "is_org_shared": False,
            "is_pending_ext_shared": False,
            "context_team_id": team,
        }
        if self.is_im:
            return body | {"user": self.user, "is_user_deleted": False}
        tabs: list[Json] = [{"id": "files", "label": "", "type": "files"}]
        if self.canvas:
            data = {"file_id": self.canvas}
            tabs.append({"id": "Ct0", "label": "", "type": "canvas", "data": data})
        return body | {
            "name": self.name,
            "name_normalized": self.name,
            "is_channel": not self.private,
            "is_group": False,
            "is_private": self.private,
            "is_member": member in self.members,
            "is_general": False,
            "topic": {"value": self.topic, "creator": "", "last_set": 0},
            "purpose": {"value": "", "creator": "", "last_set": 0},
            "num_members": len(self.members),
            "properties": {"tabs": tabs},
        }


@dataclass(slots=True, kw_only=True)
class SlackFile:
    """An uploaded file or a canvas."""

    id: str
    name: str
    user: str
    base_url: str
    title: str = ""
    data: bytes = b""
    created: int = 0
    channels: list[str] = field(default_factory=list)
    shares: dict[str, Json] = field(default_factory=dict)  # by kind, then by channel
    is_canvas: bool = False  # then `data` is its HTML export
    is_deleted: bool = False

    @property
    def mimetype(self) -> str:
        """The MIME type, guessed from the name, that the download has."""
        if self.is_canvas:
            return "text/html"
        return mimetypes.guess_type(self.name)[0] or "application/octet-stream"

    def to_json(self) -> Json:
        """Return the file object of `files.info`."""
        if self.is_deleted:
            return {"id": self.id, "mode": "tombstone"}
        name = re.sub(r"[^a-z0-9._-]", "_", self.name.lower())  # keep it URL-safe
        url = f"{self.base_url}/files-pri/{self.id}/download/{name}"
        body = {
            "id": self.id,
            "created": self.created,
            "timestamp": self.created,
            "name": self.name,
            "title": self.title or self.name,
            "mimetype": self.mimetype,
            "filetype": self.name.rpartition(".")[2] if "." in self.name else "text",
            "user": self.user,
            "size": len(self.data),
            "mode": "hosted",
            "is_external": False,
            "is_public": False,
            "url_private": url,
            "url_private_download": url,
            "permalink": f"{self.base_url}/files/{self.user}/{self.id}",
            "channels": [c for c in self.channels if c.startswith("C")],
            "groups": [c for c in self.channels if c.startswith("G")],
            "ims": [c for c in self.channels if c.startswith("D")],
            "shares": _deep_copy(self.shares),
        }
        return body | _CANVAS if self.is_canvas else body


@dataclass(slots=True, kw_only=True)
class SlackView:
    """A modal or Home tab, with the values entered so far."""

    id: str
    user: str
    body: Json  # as Slack stores it: with ids and defaults
    root_view_id: str
    previous_view_id: str | None = None
    version: int = 0
    values: dict[str, dict[str, Json]] = field(default_factory=dict)
    errors: dict[str, str] = field(default_factory=dict)

    @property
    def hash(self) -> str:
        """The hash that `views.update` checks; it changes with every version."""
        content = json.dumps([self.id, self.version, self.body], sort_keys=True)
        return f"{self.version}.{hashlib.sha256(content.encode()).hexdigest()[:8]}"

    def to_json(self, *, team: str, app: str, bot: str) -> Json:
        """Return the view object of `views.open` and of every view payload."""
        return {
            "id": self.id,
            "team_id": team,
            "app_id": app,
            "app_installed_team_id": team,
            "bot_id": bot,
            **_deep_copy(self.body),
            "hash": self.hash,
            "state": {"values": _deep_copy(self.values)},
            "root_view_id": self.root_view_id,
            "previous_view_id": self.previous_view_id,
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class DisplayedItem:
    """A record of something that the bot displayed, kept for audits."""

    kind: str  # "message", "ephemeral", "update", "modal" or "home"
    to: str  # a channel, or a user for views and ephemerals
    body: Json


def _deep_copy(value: Json) -> Json:
    """Copy a value through JSON, which is three times as fast as a deep copy."""
    result: Json = json.loads(json.dumps(value))
    return result
