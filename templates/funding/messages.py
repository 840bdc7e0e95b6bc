"""The list of funding schemes."""

from bot.domain.common.text import normalise_line
from bot.domain.funding import SchemeCard
from bot.domain.group.registers import RecordList
from templates.common.messages import SECTION_LIMIT, Post, button
from templates.common.text import mrkdwn, truncate
from templates.funding.facts import scheme_facts
from templates.group import registers as register_views

DOWNLOAD = "schemes_download"


def listing(records: RecordList[SchemeCard], offset: int = 0) -> Post:
    """Return one page of the list of schemes."""
    rows = [(card.record.id, _entry(card)) for card in records.cards]
    return register_views.listing(
        "scheme",
        register_views.count_heading("scheme", rows, offset),
        rows,
        offset=offset,
        may_add=records.may_manage,
        extra=button("Download directory", DOWNLOAD) if rows else None,
    )


def _entry(card: SchemeCard) -> str:
    scheme = card.record
    known = scheme_facts(scheme, card.today)
    lines = [
        f"*{mrkdwn(scheme.name)}*",
        mrkdwn(normalise_line(scheme.description or "")),
        *(f"{label}: {mrkdwn(text)}" for label, text in known.items()),
        register_views.address(scheme.website),
    ]
    return truncate("\n".join(filter(None, lines)), SECTION_LIMIT)
