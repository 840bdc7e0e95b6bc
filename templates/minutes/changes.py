"""Show how a correction changes the text of minutes."""

from collections.abc import Callable, Sequence
from itertools import groupby

from bot.domain.common import sentences
from bot.domain.minutes import MinutesSource, edits
from bot.domain.minutes.drafts import Correction
from bot.domain.minutes.lists import read_entries
from bot.domain.minutes.text_changes import TextChange
from templates.common.messages import truncate_list
from templates.common.text import truncate
from templates.common.words import count, first_of
from templates.minutes.document import to_mrkdwn

_MAX_CHANGES = 10
_MAX_LOST = 25
# The text of all quotations in one list; the preview has two lists, and its items.
_ROOM = 2200


def differences(
    changes: Sequence[TextChange], title: str = "Changes to the text"
) -> str:
    """Quote each passage before and after."""
    return _listed(f"*{title}*", changes, _MAX_CHANGES, _change)


def not_carried_over(correction: Correction | None) -> str:
    """Quote the edits that resent notes have no place for."""
    if correction is None:
        return ""
    lead = (
        ":warning: *Earlier edits that aren't carried over.* They stay in version "
        f"{correction.revision}; you can make them again with *Correct*."
    )
    return _listed(lead, correction.lost, _MAX_LOST, _lost_edit)


def what_changed(record: MinutesSource) -> str:
    """Quote the new passages only, as the old ones may have been confidential."""
    if record.corrects is None or record.newest is None:
        return ""
    old = record.corrects.body
    new = record.newest.body
    changes = edits.own_changes(edits.with_attendance_of(old, new), new)
    limit = _ROOM // (len(changes[:_MAX_CHANGES]) or 1)
    quotes = [
        f"> {_quote(each.after, each.before, limit)}" for each in changes if each.after
    ]
    lines = truncate_list(quotes, _MAX_CHANGES, "…and {} more.")
    if removed := len(changes) - len(quotes):
        lines.append(f"{count(removed, 'passage')} removed.")
    if edits.attendance_of(old) != edits.attendance_of(new):
        lines.append("The attendance has been corrected.")
    entries = read_entries(old).items() ^ read_entries(new).items()
    if refs := sorted({ref for ref, _ in entries}):
        lines.append(f"This affects {first_of(refs, _MAX_CHANGES)}.")
    return "\n".join(["*What has changed*", *(lines or ["The action list."])])


def _listed(
    lead: str,
    changes: Sequence[TextChange],
    most: int,
    describe: Callable[[str, str], str],
) -> str:
    if not changes:
        return ""
    limit = _ROOM // (2 * len(changes[:most]))
    lines = [
        describe(
            _quote(each.before, each.after, limit),
            _quote(each.after, each.before, limit),
        )
        for each in changes
    ]
    return "\n".join([lead, *truncate_list(lines, most, "…and {} more.")])


def _lost_edit(before: str, after: str) -> str:
    if before and after:
        return f"• “{after}” in place of “{before}”"
    return f"• “{after}”" if after else f"• The deletion of “{before}”"


def _change(before: str, after: str) -> str:
    if before and after:
        return f"• Was: {before}\n    Now: {after}"
    return f"• Added: {after}" if after else f"• Deleted: {before}"


def _quote(passage: str, other: str, limit: int) -> str:
    """Quote a passage on one line, without the sentences that the other has too."""
    lines = (line.lstrip("• ") for line in to_mrkdwn(passage).split("\n"))
    own = sentences.split(" / ".join(lines))
    others = set(sentences.split(to_mrkdwn(other).lstrip("• ")))
    if not others.issuperset(own):
        own = [part for part, _ in groupby("…" if s in others else s for s in own)]
    return truncate(" ".join(own), limit)
