"""Looks up an earlier message, and the members of a channel."""

from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.domain.common import slack_input
from bot.domain.common.content import ContentSource
from bot.domain.common.errors import NotFoundError, UnavailableError
from bot.slack.lookups import logger

_MESSAGE_DELETED = "I can't find that message any more. Please send it again."
_NO_ANSWER = "Slack isn't responding. Please try again in a minute."
_PAGE_SIZE = 1000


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
