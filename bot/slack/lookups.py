"""Looks up accounts, names, messages, permalinks and channel members in Slack."""

import copy
import logging
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.domain.common import slack_input
from bot.domain.common.content import ContentSource
from bot.domain.common.errors import NotFoundError, UnavailableError

logger = logging.getLogger(__name__)
_DELETED = {"message_not_found", "message_deleted"}
# A submission must be acknowledged in three seconds, so lookups are few and short.
_TIMEOUT_SECONDS = 1
_MAX_LOOKUPS = 3
_MESSAGE_DELETED = "I can't find that message any more. Please send it again."
_NO_ANSWER = "Slack isn't responding. Please try again in a minute."
_PAGE_SIZE = 1000


@dataclass(slots=True)
class MentionResolver:
    """Resolves ids to names; None if Slack fails or the lookup limit is reached."""

    client: WebClient
    cache: dict[str, str | None] = field(default_factory=dict)

    def __call__(self, mentioned: str) -> str | None:
        """Return the name of a mentioned person or channel."""
        if mentioned not in self.cache and len(self.cache) < _MAX_LOOKUPS:
            self.cache[mentioned] = self._look_up(mentioned)
        return self.cache.get(mentioned)

    def _look_up(self, mentioned: str) -> str | None:
        quick_client = _impatient(self.client)
        if mentioned.startswith(("U", "W")):
            return display_names(quick_client, [mentioned]).get(mentioned)
        try:
            channel = quick_client.conversations_info(channel=mentioned)["channel"]
        except (SlackClientError, OSError) as error:
            logger.info(
                "A channel's name could not be looked up: %s", type(error).__name__
            )
            return None
        return str(channel.get("name") or "") or None


def account(client: WebClient, user_id: str) -> dict[str, Any]:
    """Return an account, or nothing if Slack does not answer within a second."""
    return _user(_impatient(client), user_id)


def _impatient(client: WebClient) -> WebClient:
    client = copy.copy(client)
    client.timeout = _TIMEOUT_SECONDS
    return client


def _user(client: WebClient, user_id: str) -> dict[str, Any]:
    try:
        return dict(client.users_info(user=user_id)["user"])
    except (SlackClientError, OSError) as error:
        logger.info("An account could not be looked up: %s", type(error).__name__)
        return {}


def permalink(client: WebClient, *, channel: str, ts: str) -> str:
    """Return a message's permalink; empty if the bot cannot look it up.

    Raises:
        NotFoundError: the message has been deleted.
    """
    try:
        response = client.chat_getPermalink(channel=channel, message_ts=ts)
    except SlackApiError as error:
        code = error.response.get("error")
        if code in _DELETED:
            message = "That message has been deleted, so nothing was saved."
            raise NotFoundError(message) from None
        logger.info("A permalink could not be looked up: %s", code)
        return ""
    except (SlackClientError, OSError) as error:
        logger.info("A permalink could not be looked up: %s", type(error).__name__)
        return ""
    return str(response.get("permalink") or "")


def display_names(client: WebClient, user_ids: Iterable[str]) -> dict[str, str]:
    """Return users' display names by id, leaving out failed lookups."""
    by_id: dict[str, str] = {}
    for user_id in user_ids:
        user = _user(client, user_id)
        profile = user.get("profile") or {}
        name = profile.get("display_name") or user.get("real_name")
        if name:
            by_id[user_id] = str(name)
    return by_id


def profile_names(client: WebClient, user_id: str | None) -> list[str]:
    """Return all the names in a user's profile; empty if the lookup fails."""
    user = _user(client, user_id) if user_id else {}
    profile = user.get("profile") or {}
    fields = ("real_name", "real_name_normalized", "display_name")
    return [profile[name] for name in fields if profile.get(name)]


def fetch_message(client: WebClient, source: ContentSource) -> dict[str, Any]:
    """Return a message in the shape of its event.

    Raises:
        NotFoundError: it has been deleted.
        UnavailableError: Slack does not respond.
    """
    window: dict[str, Any] = {
        "oldest": source.ts,
        "latest": source.ts,
        "inclusive": True,
    }
    try:
        if source.thread_ts:
            response = client.conversations_replies(
                channel=source.channel, ts=source.thread_ts, **window
            )
        else:
            response = client.conversations_history(channel=source.channel, **window)
    except SlackApiError as error:
        logger.info("A message cannot be read: %s", error.response.get("error"))
        raise NotFoundError(_MESSAGE_DELETED) from None
    except (SlackClientError, OSError):
        raise UnavailableError(_NO_ANSWER) from None
    for entry in response["messages"]:
        if entry["ts"] == source.ts:
            slack_input.normalise_message(entry)
            return {**entry, "channel": source.channel}
    raise NotFoundError(_MESSAGE_DELETED)


def channel_members(client: WebClient, channel: str) -> list[str]:
    """Return the ids of a channel's members; none if the bot cannot see the channel.

    Raises:
        UnavailableError: Slack does not answer.
    """
    try:
        pages = client.conversations_members(channel=channel, limit=_PAGE_SIZE)
        return [str(user) for page in pages for user in page["members"]]
    except SlackApiError as error:
        logger.info(
            "A channel's members could not be read: %s", error.response.get("error")
        )
        return []
    except (SlackClientError, OSError):
        raise UnavailableError(_NO_ANSWER) from None
