"""The question about lines that an edit and corrected notes have both changed."""

from collections.abc import Iterator, Sequence

from bot.domain.minutes.drafts import MergedEdits
from templates.common.text import truncate
from templates.minutes.document import to_mrkdwn

# Both sides together stay below Slack's 13,000 characters.
_MAX_LINES = 10
_MAX_SIDE = 4000
_MAX_LINE = 2000


def question(merged: MergedEdits) -> Iterator[str]:
    """Quote both versions, and ask which should apply."""
    yield (
        "These minutes have been edited in places that your notes also change. *Which "
        "version should apply there?* All other changes are kept either way."
    )
    sides = [
        ("If you keep the edits:", merged.edited),
        ("If you use your notes:", merged.sent),
    ]
    for title, lines in sides if merged.edited else reversed(sides):
        yield from _side(title, lines)


def _side(title: str, lines: Sequence[str]) -> Iterator[str]:
    shown = lines[:_MAX_LINES]
    yield f"*{title}*" if shown else f"*{title}* that text is left out."
    for line in shown:
        limit = min(_MAX_LINE, _MAX_SIDE // len(shown))
        yield f"> {truncate(to_mrkdwn(line), limit)}"
    if rest := lines[_MAX_LINES:]:
        yield f"…and {len(rest)} more."
