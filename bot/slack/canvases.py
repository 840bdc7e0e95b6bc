"""Creates Slack canvases, if the workspace supports them."""

import logging
from enum import Enum, auto
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.slack import errors

logger = logging.getLogger(__name__)
# A free workspace has one canvas for each channel, and no others.
_FREE_PLAN_ERRORS = {
    "free_teams_cannot_create_standalone_canvases",
    "free_teams_cannot_create_non_tabbed_canvases",
}
_ALREADY_EXISTS = {
    "channel_canvas_already_exists",
    "free_team_canvas_tab_already_exists",
}


class CanvasLocation(Enum):
    """Where a canvas was created."""

    FOR_ONE = auto()
    IN_CHANNEL = auto()
    NOWHERE = auto()


def create(
    client: WebClient, *, user: str, title: str, markdown: str, channel: str | None
) -> CanvasLocation:
    """Create a canvas for one user, falling back to the channel's canvas.

    Everyone in ``channel`` must be allowed to read the text. Disabled canvases, missing
    scopes and unsupported Markdown all return ``NOWHERE``, and the caller sends files
    instead.
    """
    document = {"type": "markdown", "markdown": markdown}
    try:
        try:
            _create_for_user(client, user, title, document)
        except SlackApiError as error:
            if channel is None or errors.error_code(error) not in _FREE_PLAN_ERRORS:
                raise
            _create_in_channel(client, channel, title, document)
            return CanvasLocation.IN_CHANNEL
    except errors.CALL_ERRORS as error:
        logger.warning("The canvas was not created: %s", errors.error_code(error))
        return CanvasLocation.NOWHERE
    return CanvasLocation.FOR_ONE


def _create_for_user(
    client: WebClient, user: str, title: str, document: dict[str, str]
) -> None:
    """Create a canvas owned by the bot and give one user read access.

    https://docs.slack.dev/reference/methods/canvases.create
    """
    response = client.canvases_create(title=title, document_content=document)
    client.canvases_access_set(
        canvas_id=str(response["canvas_id"]), access_level="read", user_ids=[user]
    )


def _create_in_channel(
    client: WebClient, channel: str, title: str, document: dict[str, str]
) -> None:
    """Create the channel's canvas, or insert the text at the top of the existing one.

    https://docs.slack.dev/reference/methods/conversations.canvases.create
    """
    try:
        client.conversations_canvases_create(
            channel_id=channel, document_content=document, title=title
        )
    except SlackApiError as error:
        if errors.error_code(error) not in _ALREADY_EXISTS:
            raise
        info: dict[str, Any] = client.conversations_info(channel=channel)["channel"]
        canvas_id = _canvas_of(info.get("properties") or {})
        if canvas_id is None:
            raise
        text = document["markdown"]
        if not text.startswith("# "):  # the title would have been the canvas's own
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
    ids = (entry.get("file_id") for entry in (properties.get("canvas") or {}, *tabs))
    return next(filter(None, ids), None)
