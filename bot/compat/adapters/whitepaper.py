"""Adapters for drafting, rendering and announcing the white paper."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import NamedTuple

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotSavedError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.group.models import Sig
from bot.domain.practices.difficulties import suggested_kinds
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.editions import Stamp
from storage.common import outbox
from storage.common.database import Database
from templates.common.messages import Post, paragraph, truncate_list
from templates.common.text import mrkdwn
from templates.common.words import long_date
from templates.whitepaper.documents import sanitised_html
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
)
from templates.whitepaper.documents.pages import FrontMatter
from templates.whitepaper.documents.paper_markdown import markdown_writer

_LONGEST_DRAFT = timedelta(minutes=15)
_MAX_ITEMS = 8


class Content(NamedTuple):
    """A page's HTML; ``edged`` is ``main`` with the boundaries of hand-written text."""

    facts: FrontMatter
    header: str
    main: str
    edged: str
    contents: str


def render(text: str, pictures: Collection[str]) -> tuple[str, str]:
    """Return a paper's HTML for editors, and its table of contents."""
    paper = sanitised_html.render(text, pictures, hides_prompts=False)
    return paper.editable, sanitised_html.table_of_contents(paper.headings)


@contextmanager
def watched(db: Database, clock: Clock, sig: Sig, ts: str) -> Iterator[None]:
    """Have a thread told that drafting was interrupted, if this process is killed."""
    notice = OutboxMessage(
        key=f"draft:{sig.id}:{ts}",
        kind=MessageKind.DRAFT_INTERRUPTED,
        sig_id=sig.id,
        object_id=sig.id,
        recipient=str(sig.channel_id),
        due_at=clock() + _LONGEST_DRAFT,
        thread_ts=ts,
    )
    with db.begin() as session:
        outbox.enqueue(session, notice)
    try:
        yield
    finally:
        with suppress(NotSavedError), db.begin() as session:
            outbox.cancel(session, notice.key, reason="it has ended")


def still_missing(missing: Sequence[str]) -> str:
    lines = ["*Still missing*", *bullets([mrkdwn(line) for line in missing])]
    return "\n".join(lines) if missing else ""


def uploading(edition: Edition) -> Post:
    return paragraph(f"Edition {edition.version} is assembled; uploading the files…")


def published(edition: Edition) -> Post:
    return paragraph(
        f":page_facing_up: *Edition {edition.version} of the white paper is "
        f"published*, as of {long_date(edition.as_of)}. {mrkdwn(edition.summary)}\n"
        "To cite it, see *CITATION.cff*."
    )


def recurring_difficulties(boxes: Sequence[CaseBox]) -> list[tuple[str, int]]:
    """Return the kinds that several practices' wording suggests, with counts."""
    counts = Counter[str]()
    for box in boxes:
        counts.update(map(str.lower, suggested_kinds(box.content.difficulties)))
    return [(topic, number) for topic, number in counts.most_common() if number > 1]


def bullets(lines: Sequence[str]) -> list[str]:
    """Return the first mrkdwn lines as bullets, with a count of the rest."""
    return [f"• {line}" for line in truncate_list(lines, _MAX_ITEMS)]


def render_markdown(document: Document, edition_stamp: Stamp) -> str:
    """Return only the paper's Markdown, without building a draft."""
    return markdown_writer(document, NO_CUSTOM_TEMPLATES)(edition_stamp)
