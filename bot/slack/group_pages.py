"""The group's page in Slack: a canvas that is rewritten when its content changes."""

import logging
from dataclasses import replace

from slack_sdk import WebClient

from bot.domain.common.text import digest
from bot.domain.email.upcoming import Upcoming
from bot.domain.group.models import GroupPage, Sig
from bot.services.email import upcoming as upcoming_service
from bot.slack import errors
from bot.slack.deps import Deps
from storage.common.database import Database
from templates.email import upcoming as upcoming_views

logger = logging.getLogger(__name__)
_TITLE = "Our group"
_DELETED = {"canvas_not_found", "canvas_deleted"}


def refresh(deps: Deps, sig: Sig) -> None:
    """Update a group's page; a failure is retried in the next round."""
    page_and_content = upcoming_service.page_of(*deps.db_and_clock, sig)
    if page_and_content and (workspace := deps.workspaces.of(sig.team_id)):
        write(deps.db, workspace.client, *page_and_content)


def write(db: Database, client: WebClient, page: GroupPage, data: Upcoming) -> str:
    """Create or update the page; return the error code, or "" on success."""
    text = upcoming_views.page(data)
    if digest(text) == page.fingerprint:
        return ""
    try:
        canvas_id = _save_canvas(client, page, {"type": "markdown", "markdown": text})
    except errors.CALL_ERRORS as error:
        code = errors.error_code(error)
        logger.info("The page of group %s could not be updated: %s", page.sig_id, code)
        if code in _DELETED or not page.canvas_id:
            upcoming_service.save_page(db, replace(page, canvas_id=""))
        return code
    upcoming_service.save_page(
        db, replace(page, canvas_id=canvas_id, fingerprint=digest(text))
    )
    return ""


def _save_canvas(client: WebClient, page: GroupPage, content: dict[str, str]) -> str:
    if page.canvas_id:
        change = {"operation": "replace", "document_content": content}
        client.canvases_edit(canvas_id=page.canvas_id, changes=[change])
        return page.canvas_id
    response = client.canvases_create(
        title=_TITLE, document_content=content, channel_id=page.channel_id
    )
    return str(response["canvas_id"])
