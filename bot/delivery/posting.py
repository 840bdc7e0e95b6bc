"""Posts to Slack and finds a post by its key; other addresses have a carrier."""

import uuid
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any, Protocol

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.delivery import refusals
from bot.domain.outbox import Message, MessageKind
from templates.messages import Post


class RefusedError(Exception):
    """The message can never arrive; the text says why, in a few words."""


class NotSentError(Exception):
    """It was not sent, for certain, and may be tried again after ``wait``."""

    def __init__(self, reason: str, *, wait: timedelta) -> None:
        self.wait = wait
        super().__init__(reason)


class Carrier(Protocol):
    """Takes messages to recipients whose address begins with a scheme (``mailto:``).

    A carrier renders the message itself, from what is true when it is sent. It returns
    an id of what it sent, or None when the reason of the message is gone.

    Where it cannot find out whether something arrived it raises an ``OSError`` (those
    of ``smtplib`` are some). The message then comes again after the lease, with
    ``is_uncertain`` set: whether repeating it does harm is the carrier's to know. What
    Slack refuses (``SlackApiError``) the worker understands by itself.

    Raises:
        NotSentError: not yet, for certain.
        RefusedError: it can never arrive.
    """

    def __call__(self, message: Message) -> str | None:
        """Send it."""


EVENT_TYPE = "convenor_message"
# For client_msg_id, a second belt: Slack may drop a repetition by it.
_NAMESPACE = uuid.UUID("8a1c7d5e-6f3b-4e0c-9b57-2d1f4c0e6a90")
# The look-up begins that long before the first try: the clock of this machine may
# have been wrong then, by a time zone, and Slack's is the one that counts there.
_CLOCK_MAY_BE_WRONG = timedelta(hours=26)
_PAGE = 200


class DoubtfulError(Exception):
    """Whether the message was posted cannot be found out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Where a message goes: a recipient, and the thread of a message there."""

    recipient: str
    thread_ts: str | None = None


@dataclass(frozen=True, slots=True)
class Poster:
    """Talks to Slack about one message at a time."""

    client: WebClient

    def post(self, message: Message, post: Post, place: Place) -> tuple[str, str]:
        """Post it with its key; return the channel and the time Slack gave it.

        Raises:
            SlackApiError: Slack refuses it.
        """
        is_shared = "," in place.recipient
        payload: dict[str, Any] = {"key": message.key}
        if message.kind is MessageKind.ACTION_DIGEST:
            # Not all of its buttons name their group, and a reader may be in several.
            payload["g"] = message.sig_id
        answer = self.client.chat_postMessage(
            channel=self._channel_of(place) if is_shared else place.recipient,
            thread_ts=place.thread_ts,
            metadata={"event_type": EVENT_TYPE, "event_payload": payload},
            client_msg_id=str(uuid.uuid5(_NAMESPACE, message.key)),
            **post.arguments(),
        )
        return str(answer["channel"]), str(answer["ts"])

    def change(self, earlier: Message, post: Post) -> tuple[str, str]:
        """Let an earlier message say something else.

        Raises:
            SlackApiError: Slack refuses it.
        """
        channel, ts = str(earlier.channel_id), str(earlier.ts)
        self.client.chat_update(channel=channel, ts=ts, **post.content())
        return channel, ts

    def find(self, message: Message, place: Place) -> tuple[str, str] | None:
        """Find a message by its key, in the channel or in the thread.

        Raises:
            DoubtfulError: the bot may not read there.
            SlackApiError: Slack refuses it for another reason.
        """
        try:
            channel = self._channel_of(place)
            for entry in self._history(message, place, channel):
                payload = (entry.get("metadata") or {}).get("event_payload") or {}
                if payload.get("key") == message.key:
                    return channel, str(entry["ts"])
        except SlackApiError as error:
            if refusals.read(error).cannot_look:
                raise DoubtfulError from None
            raise
        return None

    def is_deactivated(self, user_id: str) -> bool:
        """Whether somebody's account is switched off, as far as Slack says so."""
        try:
            user = self.client.users_info(user=user_id)["user"]
        except refusals.UNANSWERED:
            return False
        return bool(user.get("deleted"))

    def _history(
        self, message: Message, place: Place, channel: str
    ) -> Iterator[Mapping[str, Any]]:
        """Yield what was said since the first try, the latest pages first."""
        since = (message.first_tried_at or message.due_at) - _CLOCK_MAY_BE_WRONG
        return history(
            self.client, channel, place.thread_ts, f"{since.timestamp():.6f}"
        )

    def _channel_of(self, place: Place) -> str:
        """Return the channel; a conversation of several people is always the same.

        Opening it again returns the one there is, so it can be looked through
        (https://docs.slack.dev/reference/methods/conversations.open).
        """
        if place.recipient[0] not in "UW":
            return place.recipient
        opened = self.client.conversations_open(users=place.recipient)
        return str(opened["channel"]["id"])


def history(
    client: WebClient, channel: str, thread_ts: str | None, oldest: str
) -> Iterator[Mapping[str, Any]]:
    """Yield what was said since then in a channel, or in a thread of it."""
    asked: dict[str, Any] = {"channel": channel, "oldest": oldest, "limit": _PAGE}
    read = client.conversations_history
    if thread_ts is not None:
        read = partial(client.conversations_replies, ts=thread_ts)
    for page in read(**asked, include_all_metadata=True):
        yield from page["messages"]
