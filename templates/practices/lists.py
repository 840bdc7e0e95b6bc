"""Paged lists of practices, search results and the suggestion for the next meeting.

Free text can be either a search or the title of a new practice.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from slack_sdk.models.blocks import ButtonElement, SectionBlock

from bot.domain.common.text import normalise, normalise_line
from bot.domain.common.words import is_query
from bot.domain.practices import LIMITS, Practice, PracticeContent
from bot.domain.practices.filters import PracticeFilters
from bot.domain.practices.models import DECIDED
from templates.common import pagination
from templates.common.button_values import read_number, read_text
from templates.common.messages import (
    Post,
    button,
    fallback_text,
    paragraph,
    read_value,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.practices import buttons as practice_buttons
from templates.practices import formatting
from templates.practices.labels import country

BEFORE, AFTER = pagination.paging_action_ids("practice")
_TITLE_LIMIT = 300
_FALLBACK_LIMIT = 4000
SEARCH_BEFORE = "practice_search_before"
SEARCH_AFTER = "practice_search_after"
SEARCH = "practice_search_words"
BEGIN = "practice_begin_with"
_COMMAND = "/practice"
_QUOTE_LIMIT = 200
# Slack's limit for a button value (https://docs.slack.dev/reference/block-kit).
_VALUE_LIMIT = 2000


def listing(
    practices: Sequence[Practice],
    filters: PracticeFilters,
    *,
    total: int,
    themes: Mapping[str, str] | None = None,
    offset: int = 0,
) -> Post:
    """List one page of the filtered practices; ``total`` is the unfiltered count.

    With ``themes``, the labels by slug, each row also names the practice's themes.
    """
    criteria = truncate(mrkdwn("; ".join(filters.phrases)), _TITLE_LIMIT)
    count = len(practices)
    if not practices and not criteria:
        return paragraph("No one has shared a practice yet.", share_button())
    if not practices:
        rest = f" Use `/practice list` to see all {total}." if total else ""
        if filters == PracticeFilters(mine=True):
            return paragraph(
                f"You haven't shared a practice yet.{rest}", share_button()
            )
        return paragraph(f"*No practices* match {criteria}.{rest}")
    page = pagination.ListPage(practices, offset)
    scope = f" of {total}: {criteria}" if criteria else ""
    head = f"*{formatting.practice_count(count)}*{scope}{page.range_text}."
    rows = [_row(practice, themes) for practice in page.entries]
    paging = page.buttons(
        "practice",
        lambda start: json.dumps({"f": filters.text, "o": start}, ensure_ascii=False),
    )
    text = fallback_text(head, *map(_line, page.entries), limit=_FALLBACK_LIMIT)
    return Post.of(head, rows, paging, text=text)


def share_button() -> ButtonElement:
    """Return the button that opens the blank short form."""
    return button("Share a practice", BEGIN, _encode_text(""), style="primary")


def read_position(value: str) -> tuple[str, int]:
    """Decode the filters and the offset from a paging button's value."""
    if value.isdecimal():  # a button from a release without filters
        return "", read_number(value)
    payload = read_value(value)
    return read_text(payload.get("f")), read_number(payload.get("o"))


def suggestion(practice: Practice | None, *, waiting: int) -> Post:
    """Suggest a practice to present at the next meeting."""
    if practice is None:
        return paragraph(
            "Every accepted practice has already been presented at a meeting. Use "
            "`/practice review` to see what's waiting for review."
        )
    since = ""
    if practice.accepted_at:
        since = f", accepted on {practice.accepted_at:%-d %B %Y}"
    others = "It's the only one that hasn't been presented yet."
    if waiting > 1:
        others = f"Of the {waiting} not yet presented, it has been waiting the longest."
    by = f" Shared by {mrkdwn(practice.cluster_name)}." if practice.cluster_name else ""
    text = (
        f"*Practice of the month:* *{practice.ref}* {_title(practice)} "
        f"({mrkdwn(country(practice.content.country))}){since}.{by} {others}"
    )
    return paragraph(text, practice_buttons.read(practice))


def _row(practice: Practice, themes: Mapping[str, str] | None) -> SectionBlock:
    lines = [_line(practice)]
    if themes is not None and practice.content.themes:
        labels = ", ".join(themes.get(slug, slug) for slug in practice.content.themes)
        lines.append(truncate(mrkdwn(labels), _TITLE_LIMIT))
    return section("\n".join(lines), practice_buttons.open_button(practice))


def _line(practice: Practice) -> str:
    """Return the title and country, and the status unless it has been accepted."""
    where = mrkdwn(country(practice.content.country))
    status = "" if practice.status in DECIDED else f", {practice.status.word}"
    return f"*{practice.ref}* {_title(practice)} ({where}{status})"


def _title(practice: Practice) -> str:
    title = mrkdwn(normalise_line(practice.content.title))
    return truncate(title, _TITLE_LIMIT) or "_Untitled_"


def share_or_search(
    raw_text: str, closest: str | None = None, *more: ButtonElement
) -> Post:
    """Ask whether free text is the title of a new practice or a search.

    ``closest`` is the subcommand that its first word resembles, if any.
    """
    excerpt = truncate(mrkdwn(normalise_line(raw_text)), _QUOTE_LIMIT)
    hint = f" Did you mean `{_COMMAND} {closest}`?" if closest else ""
    text = (
        f"I don't recognise `{_COMMAND} {excerpt}`.{hint} Would you like to share a "
        "practice with this title, or search for it?"
    )
    elements: list[Any] = [button("Share as a practice", BEGIN, _encode_text(raw_text))]
    if is_query(raw_text):
        value = _encode_text(normalise_line(raw_text))
        elements.append(button("Search", SEARCH, value))
    return paragraph(text, *elements, *more)


def read_initial_content(value: str) -> PracticeContent:
    """Return a new practice with the button's text as its title.

    A text too long for a title also goes into the description in full.
    """
    text = read_text(read_value(value).get("q", ""))
    title = normalise_line(text)
    limit = LIMITS["title"]
    if len(title) <= limit:
        return PracticeContent(title=title)
    start = title[: limit + 1].rpartition(" ")[0] or title
    return PracticeContent(title=start[:limit], description=normalise(text))


def _encode_text(text: str) -> str:
    """Encode text as a button value within Slack's length limit."""
    value = ""
    for limit in (LIMITS["description"], _QUOTE_LIMIT):
        payload = {"q": truncate(text, limit), "o": 0}
        # Escape "<" so that the value can never be rendered as a mention.
        value = json.dumps(payload, ensure_ascii=False).replace("<", "\\u003c")
        if truncate(value, _VALUE_LIMIT) == value:
            break
    return value
