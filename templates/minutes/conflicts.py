"""The question about lines that an edit and corrected notes have both changed."""

from collections.abc import Iterator, Sequence

from bot.domain.minutes.drafts import MergedEdits
from bot.domain.minutes.merging import LostEdit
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
    yield from _side("As edited", merged.edited)
    yield from _side("In your notes", merged.sent)


def _side(title: str, lines: Sequence[LostEdit]) -> Iterator[str]:
    shown = lines[:_MAX_LINES]
    if shown:
        yield f"*{title}*"
    for each in shown:
        label = "_Deleted:_ " if each.is_deletion else ""
        limit = min(_MAX_LINE, _MAX_SIDE // len(shown))
        yield f"> {label}{truncate(to_mrkdwn(each.line), limit)}"
    if rest := lines[_MAX_LINES:]:
        yield f"…and {len(rest)} more."
