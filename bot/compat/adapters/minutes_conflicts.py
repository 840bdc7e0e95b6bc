"""The questions about lines that an edit and corrected notes have both changed."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby

from bot.compat.adapters.minutes_edits import MergedEdits
from bot.compat.adapters.minutes_merging import LineChange
from bot.domain.common import sentences
from templates.common.messages import Content, button, section
from templates.common.text import truncate
from templates.minutes.document import to_mrkdwn

APPLY = "notes_apply_change"
SKIP = "notes_skip_change"
REVIEW = "notes_review_changes"
FINISH = "notes_finish_review"
BACK = "notes_earlier_changes"
# Both sides together stay below Slack's 13,000 characters.
_MAX_LINES = 10
_MAX_SIDE = 4000
_MAX_LINE = 2000
_PAGE_SIZE = 7
_MAX_QUOTE = 500
_MAX_CONTEXT = 1800


def question(merged: MergedEdits) -> Iterator[str]:
    """Quote both versions, and ask which should apply."""
    yield (
        "These minutes have been edited in places that your notes also change. *Which "
        "version should apply there?* You can then check any other changes one by one."
    )
    sides = [
        ("If you keep the edits:", merged.edited, merged.sent),
        ("If you use your notes:", merged.sent, merged.edited),
    ]
    for title, lines, others in sides if merged.edited else reversed(sides):
        yield from _side(title, lines, "\n".join(others))


def _side(
    title: str, lines: Sequence[str], other: str, room: int = _MAX_SIDE
) -> Iterator[str]:
    shown = lines[:_MAX_LINES]
    yield f"*{title}*" if shown else f"*{title}* that text is removed from its place."
    for line in shown:
        limit = min(_MAX_LINE, room // len(shown))
        yield _quote(line, other, limit)
    if rest := lines[_MAX_LINES:]:
        yield f"…and {len(rest)} more."


def review(merged: MergedEdits, ref_of: Callable[[int], object]) -> Iterator[Content]:
    """List a page of the other side's changes; ``ref_of`` makes a button's value."""
    start = merged.reviewed
    end = min(start + _PAGE_SIZE, len(merged.changes))
    source = "your notes"
    other = "the edits"
    if merged.prefers_edits is False:
        source, other = other, source
    if merged.kept:
        yield from _side(f"From {other}:", merged.kept, "", _MAX_CONTEXT)
    if merged.removed_by_both:
        title = "Both versions remove or rewrite this text:"
        yield from _side(title, merged.removed_by_both, "", _MAX_CONTEXT)
    yield (
        f"*Changes from {source}* ({start + 1} to {end} of {len(merged.changes)}). "
        f"Skip any that repeat, undo or contradict {other}, and apply any that "
        "you still want. To keep only part of one, *Edit* the minutes after saving."
    )
    for index, change in enumerate(merged.changes[start:end], start):
        state = ":no_entry_sign: *Will be skipped.*"
        switch = button("Apply", APPLY, ref_of(index))
        if merged.is_applied(change):
            state = ":white_check_mark: *Will be applied.*"
            switch = button("Skip", SKIP, ref_of(index))
        yield section(f"{state} {_describe(change)}", switch)
    yield button("Continue", REVIEW, ref_of(end), style="primary")
    if merged.changes[end:]:
        yield button("Finish review", FINISH, ref_of(len(merged.changes)))
    if start:
        yield button("Back", BACK, ref_of(max(0, start - _PAGE_SIZE)))


def _describe(change: LineChange) -> str:
    before = _quote(change.before, change.after)
    after = _quote(change.after, change.before)
    if not change.before:
        return f"Add:\n{after}"
    if not change.after:
        return f"Delete:\n{before}"
    return f"Replace:\n{before}\nwith:\n{after}"


def _quote(line: str, other: str, limit: int = _MAX_QUOTE) -> str:
    """Quote a line; of a long one, only the sentences that the other version lacks."""
    if len(line) > limit:
        parts = ("…" if each in other else each for each in sentences.split(line))
        line = " ".join(part for part, _ in groupby(parts))
    return f"> {truncate(to_mrkdwn(line), limit)}"


def answer(merged: MergedEdits) -> str:
    """Say what the user has answered, or why they are shown the changes."""
    if merged.prefers_edits is None:
        return (
            "These minutes have been edited, so I've merged your notes with the edits."
        )
    outcome = "the edits stay" if merged.prefers_edits else "your notes apply"
    exception = ", unless you chose otherwise for a line" if merged.switched else ""
    return f"Where your notes conflict with edits, {outcome}{exception}."
