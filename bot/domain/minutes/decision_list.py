"""The minutes' list of decisions: its lines, and where an edit departs from them.

The list states the meeting's decisions with their recorded outcomes, and no others.
People can correct a wording in it (see ``wordings.py``), and add remarks.
"""

import html
import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from bot.domain.common.text import digest
from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.meetings.decisions import (
    IN_FORCE,
    STATES,
    RecordedDecision,
    method_label,
    votes_line,
)
from bot.domain.minutes.edits import without_notes
from bot.domain.minutes.entries import is_rewritten, read_entries, with_entry
from bot.domain.minutes.models import MinutesSource
from bot.domain.minutes.text import normalise_spacing

# Converts plain text to a line of Markdown.
Escape = Callable[[str], str]

_SECTION = re.compile(r"(?ms)^## Decisions$.*?(?=^## |\Z)")
_BRACKETS = re.compile(r" \(([^()]*)\)")
_BULLET = re.compile(r"(?m)^(?:[-*+]|\d+[.)]) +\**(?P<ref>D-\d{1,9})?.*")


class Discrepancy(NamedTuple):
    """A line at an offset in the minutes, and the decision that belongs there.

    A missing line is empty, and a line that doesn't belong has no decision.
    """

    start: int
    line: str
    recorded: RecordedDecision | None

    @property
    def text(self) -> str:
        """The line as plain text."""
        return html.unescape(self.line.partition(" ")[2].replace("*", ""))

    @property
    def key(self) -> str:
        """An identifier that changes with the line or the decision."""
        recorded = entry_text(self.recorded, str) if self.recorded else ""
        return digest(repr((self.start, self.line, recorded)))


def entry_text(recorded: RecordedDecision, escape: Escape) -> str:
    """Return a decision's line, without its bullet."""
    decision = recorded.decision
    text = f"**{decision.ref}** {escape(decision.text)} "
    text += f"({'; '.join(_facts(decision))})"
    if decision.supersedes is not None:
        text += f" Supersedes D-{decision.supersedes}."
    if recorded.superseded_by and decision.status is DecisionStatus.SUPERSEDED:
        text += f" Superseded by D-{recorded.superseded_by}."
    if decision.dissent:
        text += f" Dissent: {escape(decision.dissent)}"
    return text


def wordings_in(line: str, decision: Decision) -> list[str]:
    """Return each start of a line's text that the recorded outcome follows."""
    text = line.partition("** ")[2]
    if "(" not in text:
        return [text] if decision.status in IN_FORCE else []
    brackets = _BRACKETS.finditer(text)
    return [text[: each.start()] for each in brackets if _is_outcome(each[1], decision)]


def discrepancies(record: MinutesSource) -> list[Discrepancy]:
    """Return where the latest version's list, if it needs one, is not as recorded."""
    body = record.newest.body if record.newest else ""
    if is_rewritten(body):
        return []
    unlisted = {each.ref: each for each in record.decisions}
    # The notes may repeat a decision that has since moved to an earlier meeting.
    moved = record.listed - unlisted.keys()
    found = []
    for bullet in _bullets(body):
        recorded = unlisted.pop(bullet["ref"], None)
        if not (bullet["ref"] in moved or _is_entry_of(bullet[0], recorded)):
            found.append(Discrepancy(bullet.start(), bullet[0], recorded))
    missing = (each for each in unlisted.values() if _must_be_listed(each, record))
    return [*found, *(Discrepancy(0, "", each) for each in missing)]


def corrected(body: str, discrepancy: Discrepancy, escape: Escape) -> str:
    """Return minutes in which one line is replaced, removed or added."""
    start, line, recorded = discrepancy
    new = f"- {entry_text(recorded, escape)}" if recorded else ""
    if not line:
        return with_entry(body, "## Decisions", new)
    head = body[:start] if new else body[:start].removesuffix("\n")
    return normalise_spacing(head + new + body[start + len(line) :])


def _facts(decision: Decision) -> list[str]:
    method = "" if decision.is_from_notes else method_label(decision)
    facts = [method, STATES[decision.status], votes_line(decision)]
    if decision.quorum_met is not None:
        facts.append("quorum met" if decision.quorum_met else "no quorum")
    return [fact for fact in facts if fact]


def _is_outcome(details: str, decision: Decision) -> bool:
    """Whether the details give a decision's status, and only recorded facts."""
    # A decision that was superseded later is still listed as adopted.
    statuses = {STATES[decision.status]}
    if decision.status is DecisionStatus.SUPERSEDED:
        statuses.add(STATES[DecisionStatus.ADOPTED])
    stated = set(details.split("; "))
    return bool(stated & statuses) and stated <= {*statuses, *_facts(decision)}


def _bullets(body: str) -> Iterator[re.Match[str]]:
    """Yield the list's items, and any other decision's entry outside the notes."""
    body = without_notes(body)
    section = _SECTION.search(body)
    for bullet in _BULLET.finditer(body):
        is_in_section = section and bullet.start() in range(*section.span())
        if is_in_section or bullet[0].startswith("- **D-"):
            yield bullet


def _is_entry_of(line: str, recorded: RecordedDecision | None) -> bool:
    if recorded is None or not line.startswith(f"- **{recorded.ref}** "):
        return False
    return bool(wordings_in(line, recorded.decision))


def _must_be_listed(recorded: RecordedDecision, record: MinutesSource) -> bool:
    """Whether a decision is in force, and isn't appended as a later addition."""
    if recorded.decision.status not in IN_FORCE or record.newest is None:
        return False
    # One that the notes only repeated becomes theirs if earlier minutes are withdrawn.
    if recorded.ref in record.listed:
        return any(recorded.ref in read_entries(each.body) for each in record.versions)
    return recorded.decision.id <= record.newest.takes_in.decision
