"""The group's page in Slack: a canvas of its own, written anew when it is not true."""

import logging
from dataclasses import replace

from slack_sdk import WebClient

from bot.delivery import refusals
from bot.deps import Deps
from bot.domain.outlook import GroupPage, Outlook
from bot.domain.sigs import Sig
from bot.domain.text import digest
from bot.services import outlook
from storage.database import Database
from templates import outlook as views

logger = logging.getLogger(__name__)
_TITLE = "Our group"
_GONE = {"canvas_not_found", "canvas_deleted"}


def refresh(deps: Deps, sig: Sig) -> None:
    """Bring a group's page up to date; what fails is tried the next time."""
    found = outlook.page_of(*deps.given, sig)
    if found and (workspace := deps.workspaces.of(sig.team_id)):
        write(deps.db, workspace.client, *found)


def write(db: Database, client: WebClient, page: GroupPage, found: Outlook) -> str:
    """Make a page, or let it say what is true; return why not, if that fails."""
    text = views.page(found)
    if digest(text) == page.fingerprint:
        return ""
    try:
        canvas_id = _written(client, page, {"type": "markdown", "markdown": text})
    except refusals.UNANSWERED as error:
        why = refusals.word(error)
        logger.info("The page of group %s is not written: %s", page.sig_id, why)
        if why in _GONE or not page.canvas_id:
            outlook.note_page(db, replace(page, canvas_id=""))
        return why
    outlook.note_page(db, replace(page, canvas_id=canvas_id, fingerprint=digest(text)))
    return ""


def _written(client: WebClient, page: GroupPage, content: dict[str, str]) -> str:
    if page.canvas_id:
        change = {"operation": "replace", "document_content": content}
        client.canvases_edit(canvas_id=page.canvas_id, changes=[change])
        return page.canvas_id
    made = client.canvases_create(
        title=_TITLE, document_content=content, channel_id=page.channel_id
    )
    return str(made["canvas_id"])
