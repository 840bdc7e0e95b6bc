"""Looks up permalinks, accounts and the names of people and channels."""

import copy
import logging
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.domain.common.errors import NotFoundError

logger = logging.getLogger(__name__)
_DELETED = {"message_not_found", "message_deleted"}
# A submission must be acknowledged in three seconds, so lookups are few and short.
_TIMEOUT_SECONDS = 1
_MAX_LOOKUPS = 3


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
        quick_client = copy.copy(self.client)
        quick_client.timeout = _TIMEOUT_SECONDS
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
    quick_client = copy.copy(client)
    quick_client.timeout = _TIMEOUT_SECONDS
    try:
        return dict(quick_client.users_info(user=user_id)["user"])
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
        try:
            user = client.users_info(user=user_id)["user"]
        except (SlackClientError, OSError) as error:
            logger.info("A name could not be looked up: %s", type(error).__name__)
            continue
        profile = user.get("profile") or {}
        name = profile.get("display_name") or user.get("real_name")
        if name:
            by_id[user_id] = str(name)
    return by_id


def profile_names(client: WebClient, user_id: str | None) -> list[str]:
    """Return all the names in a user's profile; empty if the lookup fails."""
    try:
        user = client.users_info(user=user_id)["user"] if user_id else {}
    except (SlackClientError, OSError) as error:
        logger.info("A name could not be looked up: %s", type(error).__name__)
        return []
    profile = user.get("profile") or {}
    fields = ("real_name", "real_name_normalized", "display_name")
    return [profile[name] for name in fields if profile.get(name)]
