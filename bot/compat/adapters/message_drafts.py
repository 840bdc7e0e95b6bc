"""Adapters for saving a message or a file as the draft of a practice."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.rich_text import to_plain_text
from bot.domain.common.rich_text.blocks import NameLookup
from bot.domain.common.text import normalise_line, shorten
from bot.domain.group.models import Sig
from bot.domain.practices import LIMITS, Practice, PracticeContent, drafts
from bot.domain.practices.texts import document_of, plain_document, with_document
from bot.domain.practices.validation import is_web_link
from bot.slack.durable_jobs.job import button_request
from bot.slack.payloads import merge_metadata
from templates.common.messages import Post, paragraph
from templates.common.text import mrkdwn
from templates.practices import buttons as practice_buttons
from templates.practices.imports import group_modal


@dataclass(frozen=True, slots=True, kw_only=True)
class Found:
    """A message as a practice; ``is_cut`` if it was too long."""

    content: PracticeContent
    is_cut: bool = False


def nonce_of(*, team_id: str, channel_id: str, ts: str, user_id: str) -> str:
    return drafts._hash("message", team_id, channel_id, ts, user_id)


def practice_of(
    message: drafts.Json, *, names: NameLookup = lambda _: None, permalink: str = ""
) -> Found:
    """Return a message as a practice whose title is the first line."""
    document = drafts.document_of_message(message, names)
    first_line = normalise_line(document[0].text.partition("\n")[0])
    title = shorten(first_line, LIMITS["title"])
    rest = drafts._without_title(document, title)
    text = to_plain_text(rest)
    is_cut = len(text) > LIMITS["description"]
    if is_cut:
        rest = plain_document(shorten(text, LIMITS["description"]))
    links = (permalink,) if is_web_link(permalink) else ()
    content = PracticeContent(title=title, links=links)
    return Found(content=with_document(content, "description", rest), is_cut=is_cut)


def continuing(practice: Practice) -> dict[str, Any]:
    return button_request(
        practice_buttons.CONTINUE, practice_buttons.value_of(practice)
    )


def cut_off(practice: Practice) -> Post:
    link = " The link to the message is in it." if practice.content.links else ""
    return paragraph(f"The message is too long, so your draft ends with “…”.{link}")


def which_channel(groups: Sequence[Sig], command: str) -> Post:
    names = ", ".join(mrkdwn(sig.name) for sig in groups)
    return paragraph(
        f"You are in several groups ({names}). Please add the file with `{command}` in "
        "the channel of the group that it is for."
    )


def which_group(
    groups: Sequence[Sig], *, nonce: str = "", content: PracticeContent | None = None
) -> View:
    """Ask which group to use, carrying the content and the nonce."""
    view = group_modal(groups)
    if content is not None:
        text = (*plain_document(content.title), *document_of(content, "description"))
        link = next(iter(content.links), "")
        view = group_modal(groups, document=text, permalink=link)
    view.private_metadata = merge_metadata(view.private_metadata, {"n": nonce})
    return view
