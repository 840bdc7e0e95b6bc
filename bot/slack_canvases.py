"""Canvases in Slack, where the workspace has them."""

import logging
from enum import Enum, auto
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackClientError

logger = logging.getLogger(__name__)
# A free workspace has one canvas for each channel, and no others.
_FREE = {
    "free_teams_cannot_create_standalone_canvases",
    "free_teams_cannot_create_non_tabbed_canvases",
}
_THERE = {"channel_canvas_already_exists", "free_team_canvas_tab_already_exists"}


class Made(Enum):
    """Where a text stands as a canvas now."""

    FOR_ONE = auto()
    IN_CHANNEL = auto()
    NOWHERE = auto()


def make(
    client: WebClient, *, user: str, title: str, markdown: str, channel: str | None
) -> Made:
    """Make a canvas that one person can read, else put it into that of a channel.

    ``channel`` is one whose people may all read it. Canvases that are switched off,
    missing scopes and Markdown that canvases do not know all end the same way: the
    caller sends files instead.
    """
    document = {"type": "markdown", "markdown": markdown}
    try:
        try:
            _for_one(client, user, title, document)
        except SlackApiError as error:
            if channel is None or error.response.get("error") not in _FREE:
                raise
            _in_channel(client, channel, title, document)
            return Made.IN_CHANNEL
    except SlackApiError as error:
        logger.info("No canvas: %s", error.response.get("error"))
        return Made.NOWHERE
    except (SlackClientError, OSError) as error:
        logger.warning("No canvas: %s", type(error).__name__)
        return Made.NOWHERE
    return Made.FOR_ONE


def _for_one(
    client: WebClient, user: str, title: str, document: dict[str, str]
) -> None:
    """Make a canvas of the bot; nobody sees it before access is given.

    https://docs.slack.dev/reference/methods/canvases.create
    """
    made = client.canvases_create(title=title, document_content=document)
    client.canvases_access_set(
        canvas_id=str(made["canvas_id"]), access_level="read", user_ids=[user]
    )


def _in_channel(
    client: WebClient, channel: str, title: str, document: dict[str, str]
) -> None:
    """Make the canvas of a channel, or put the text above what stands in it.

    https://docs.slack.dev/reference/methods/conversations.canvases.create
    """
    try:
        client.conversations_canvases_create(
            channel_id=channel, document_content=document, title=title
        )
    except SlackApiError as error:
        if error.response.get("error") not in _THERE:
            raise
        found: dict[str, Any] = client.conversations_info(channel=channel)["channel"]
        canvas_id = _canvas_of(found.get("properties") or {})
        if canvas_id is None:
            raise
        text = document["markdown"]
        if not text.startswith("# "):  # its title was that of the canvas
            text = f"# {title}\n\n{text}"
        change = {
            "operation": "insert_at_start",
            "document_content": document | {"markdown": text},
        }
        client.canvases_edit(canvas_id=canvas_id, changes=[change])


def _canvas_of(properties: dict[str, Any]) -> str | None:
    """Return the id of a channel's canvas: its first canvas tab in newer channels."""
    tabs = (
        tab.get("data") or {}
        for tab in properties.get("tabs") or ()
        if tab.get("type") in {"canvas", "channel_canvas"}
    )
    ids = (each.get("file_id") for each in (properties.get("canvas") or {}, *tabs))
    return next(filter(None, ids), None)
