"""The questions about lines that an edit and corrected notes have both changed."""

from collections.abc import Callable, Iterator, Sequence

from bot.domain.minutes.drafts import MergedEdits
from templates.common.messages import Content, button, section
from templates.common.text import truncate
from templates.common.words import count
from templates.minutes.document import to_mrkdwn

LEAVE_OUT = "notes_leave_out"
KEEP_ADDED = "notes_keep_added"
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


def repeats_question(
    merged: MergedEdits, ref_of: Callable[[int], object]
) -> Iterator[Content]:
    """Ask whether an added line repeats the chosen ones; ``ref_of`` makes its value."""
    yield from _side("You chose:", merged.chosen)
    source = "Your notes" if merged.prefers_edits else "The edits"
    yield (
        f"{source} also add the text below. *Is any of it another version of what you "
        "chose?* If so, leave it out, or the minutes will have both."
    )
    lines = list(merged.doubtful.values())
    for index, quote in zip(merged.doubtful, _quotes(lines), strict=False):
        yield section(quote, button("Leave out", LEAVE_OUT, ref_of(index)))
    yield from _remainder(lines)
    yield button("Keep and continue", KEEP_ADDED, ref_of(0), style="primary")


def answer(merged: MergedEdits) -> str:
    """Say what the user has answered so far."""
    outcome = "the edits stay" if merged.prefers_edits else "your notes apply"
    text = f"Where your notes conflict with edits, {outcome}."
    if merged.left_out:
        text += f" Left out: {count(len(merged.left_out), 'line')}."
    return text


def _side(title: str, lines: Sequence[str]) -> Iterator[str]:
    yield f"*{title}*" if lines else f"*{title}* that text is left out."
    yield from _quotes(lines)
    yield from _remainder(lines)


def _quotes(lines: Sequence[str]) -> Iterator[str]:
    shown = lines[:_MAX_LINES]
    for line in shown:
        limit = min(_MAX_LINE, _MAX_SIDE // len(shown))
        yield f"> {truncate(to_mrkdwn(line), limit)}"


def _remainder(lines: Sequence[str]) -> Iterator[str]:
    if rest := lines[_MAX_LINES:]:
        yield f"…and {len(rest)} more."
