"""What Slack knows about a message: where it is, its thread, and whom it mentions."""

import copy
import logging
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.domain.errors import NotFoundError

logger = logging.getLogger(__name__)
_GONE = {"message_not_found", "message_deleted"}
# A form is answered within three seconds, so each question is short and few are asked.
_SECONDS = 1
_MOST = 3


@dataclass(slots=True)
class Names:
    """Tells the name for an id; None where Slack does not, or too many were asked."""

    client: WebClient
    known: dict[str, str | None] = field(default_factory=dict)

    def __call__(self, mentioned: str) -> str | None:
        """Return what the mentioned person or channel is called."""
        if mentioned not in self.known and len(self.known) < _MOST:
            self.known[mentioned] = self._ask(mentioned)
        return self.known.get(mentioned)

    def _ask(self, mentioned: str) -> str | None:
        hasty = copy.copy(self.client)
        hasty.timeout = _SECONDS
        if mentioned.startswith(("U", "W")):
            return names(hasty, [mentioned]).get(mentioned)
        try:
            channel = hasty.conversations_info(channel=mentioned)["channel"]
        except (SlackClientError, OSError) as error:
            logger.info("A channel's name is not known: %s", type(error).__name__)
            return None
        return str(channel.get("name") or "") or None


def account(client: WebClient, user_id: str) -> dict[str, Any]:
    """Return an account, or nothing if Slack does not answer within a second."""
    hasty = copy.copy(client)
    hasty.timeout = _SECONDS
    try:
        return dict(hasty.users_info(user=user_id)["user"])
    except (SlackClientError, OSError) as error:
        logger.info("An account could not be looked up: %s", type(error).__name__)
        return {}


def permalink(client: WebClient, *, channel: str, ts: str) -> str:
    """Return the address of a message; empty where the bot cannot look it up.

    Raises:
        NotFoundError: the message is not there any more.
    """
    try:
        answer = client.chat_getPermalink(channel=channel, message_ts=ts)
    except SlackApiError as error:
        code = error.response.get("error")
        if code in _GONE:
            said = "This message is not there any more, so I saved nothing."
            raise NotFoundError(said) from None
        logger.info("A message has no address: %s", code)
        return ""
    except (SlackClientError, OSError) as error:
        logger.info("A message has no address: %s", type(error).__name__)
        return ""
    return str(answer.get("permalink") or "")


def names(client: WebClient, user_ids: Iterable[str]) -> dict[str, str]:
    """Return what people are called in Slack; whom it does not tell is left out."""
    found: dict[str, str] = {}
    for user_id in user_ids:
        try:
            user = client.users_info(user=user_id)["user"]
        except (SlackClientError, OSError) as error:
            logger.info("A name is not known: %s", type(error).__name__)
            continue
        profile = user.get("profile") or {}
        name = profile.get("display_name") or user.get("real_name")
        if name:
            found[user_id] = str(name)
    return found


def names_of(client: WebClient, user_id: str | None) -> list[str]:
    """Return all that Slack calls somebody; nothing where it does not say."""
    try:
        user = client.users_info(user=user_id)["user"] if user_id else {}
    except (SlackClientError, OSError) as error:
        logger.info("A name is not known: %s", type(error).__name__)
        return []
    profile = user.get("profile") or {}
    ways = ("real_name", "real_name_normalized", "display_name")
    return [profile[each] for each in ways if profile.get(each)]
