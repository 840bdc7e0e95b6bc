"""Looks up accounts, names, messages, permalinks and channel members in Slack."""

import copy
import logging
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError
from slack_sdk.web import SlackResponse

from bot.domain.common.errors import NotFoundError, UnavailableError
from bot.domain.common.files.content import ContentSource
from bot.domain.common.pasting import slack_input
from bot.domain.group.presence import ChannelRoster
from bot.slack import errors
from bot.slack.retries import with_retries

logger = logging.getLogger(__name__)

Json = dict[str, Any]
_DELETED = {"message_not_found", "message_deleted"}
# A submission must be acknowledged in three seconds, so lookups are few and short.
_TIMEOUT_SECONDS = 1
_MAX_LOOKUPS = 3
_MESSAGE_DELETED = "I can't find that message any more. Please send it again."
_NO_ANSWER = "Slack isn't responding. Please try again in a minute."
_NO_MEMBER_LIST = (
    "I can't see who is in the group's channel. Type /invite @Convenor there and try "
    "again."
)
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
        quick_client = impatient(self.client)
        if mentioned.startswith(("U", "W")):
            return display_names(quick_client, [mentioned]).get(mentioned)
        try:
            channel = quick_client.conversations_info(channel=mentioned)["channel"]
        except errors.CALL_ERRORS as error:
            logger.info(
                "A channel's name could not be looked up: %s", type(error).__name__
            )
            return None
        return str(channel.get("name") or "") or None


def account(
    client: WebClient, user_id: str, *, seconds: int = _TIMEOUT_SECONDS
) -> dict[str, Any]:
    """Return an account, or nothing if Slack does not answer in time."""
    return _user(impatient(client, seconds), user_id)


def is_guest(user: Mapping[str, Any]) -> bool:
    """Return whether an account is that of a Slack guest."""
    return bool(user.get("is_restricted") or user.get("is_ultra_restricted"))


def impatient(client: WebClient, seconds: int = _TIMEOUT_SECONDS) -> WebClient:
    """Return a copy of a client that gives up on a call after ``seconds``."""
    client = copy.copy(client)
    client.timeout = seconds
    return client


def _user(client: WebClient, user_id: str) -> dict[str, Any]:
    try:
        return dict(client.users_info(user=user_id)["user"])
    except errors.CALL_ERRORS as error:
        logger.info("An account could not be looked up: %s", type(error).__name__)
        return {}


def permalink(client: WebClient, *, channel: str, ts: str) -> str:
    """Return a message's permalink; empty if the bot cannot look it up.

    Raises:
        NotFoundError: the message has been deleted.
    """
    try:
        response = client.chat_getPermalink(channel=channel, message_ts=ts)
    except errors.CALL_ERRORS as error:
        code = errors.error_code(error)
        if code in _DELETED:
            message = "That message has been deleted, so nothing was saved."
            raise NotFoundError(message) from None
        logger.info("A permalink could not be looked up: %s", code)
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
    return names_in(_user(client, user_id)) if user_id else []


def names_in(account: Mapping[str, Any]) -> list[str]:
    """Return the names in an account's profile, the full name first."""
    profile = account.get("profile") or {}
    fields = ("real_name", "real_name_normalized", "display_name")
    return [profile[name] for name in fields if profile.get(name)]


def account_pages(client: WebClient) -> Iterator[list[Json]]:
    """Yield the workspace's accounts; people from other workspaces are not listed."""
    return _pages(client.users_list)


def _pages(method: Callable[..., SlackResponse]) -> Iterator[list[Any]]:
    cursor = None
    while True:
        response = method(limit=_PAGE_SIZE, cursor=cursor)
        yield response["members"]
        metadata: Json = response.get("response_metadata") or {}
        cursor = metadata.get("next_cursor")
        if not cursor:
            return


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
        logger.info("A message cannot be read: %s", errors.error_code(error))
        raise NotFoundError(_MESSAGE_DELETED) from None
    except errors.CALL_ERRORS:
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
        pages = _pages(partial(client.conversations_members, channel=channel))
        return [str(user) for page in pages for user in page]
    except errors.CALL_ERRORS as error:
        if errors.is_temporary(error):
            raise UnavailableError(_NO_ANSWER) from None
        code = errors.error_code(error)
        logger.info("A channel's members could not be read: %s", code)
        return []


def channel_roster(client: WebClient, channel: str) -> ChannelRoster | None:
    """Return who is in a channel; None if Slack's answer is missing or incomplete."""
    try:
        info = client.conversations_info(channel=channel)["channel"]
        user_ids = frozenset(channel_members(client, channel))
        is_private = bool(info.get("is_private"))
        # The bot sees a private channel only from inside, so a full list includes it.
        if is_private and client.auth_test()["user_id"] not in user_ids:
            return None
    except (*errors.CALL_ERRORS, UnavailableError) as error:
        logger.info("A channel could not be read: %s", type(error).__name__)
        return None
    if info.get("is_archived") or not user_ids:
        return None
    return ChannelRoster(channel_id=channel, is_private=is_private, user_ids=user_ids)


def channel_accounts(client: WebClient, channel: str) -> dict[str, Json]:
    """Return the accounts in a channel by id, waiting out any rate limit.

    Those from other workspaces are only marked as strangers.

    Raises:
        UnavailableError: Slack does not answer, or the bot cannot see the channel.
    """

    def patient(method: Callable[..., SlackResponse]) -> Iterator[list[Any]]:
        return _pages(lambda **page: with_retries(partial(method, **page)))

    accounts: dict[str, Json] = {}
    try:
        in_channel = patient(partial(client.conversations_members, channel=channel))
        unlisted = {str(user) for page in in_channel for user in page}
        for page in patient(client.users_list):
            accounts |= {user["id"]: user for user in page if user["id"] in unlisted}
            unlisted -= accounts.keys()
            if not unlisted:
                break
    except errors.CALL_ERRORS as error:
        code = errors.error_code(error)
        logger.warning("A channel's accounts could not be read: %s", code)
        message = _NO_ANSWER if errors.is_temporary(error) else _NO_MEMBER_LIST
        raise UnavailableError(message) from None
    return accounts | {user: {"id": user, "is_stranger": True} for user in unlisted}
