"""The lists of decisions and actions in minutes, which only Convenor writes.

An entry changes when its record does. People edit the rest of the text.
"""

import html
import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.meetings.decisions import (
    STATES,
    WITHDRAWN,
    RecordedDecision,
    method_label,
    state_label,
    votes_line,
)
from bot.domain.minutes.models import LATER_ADDITIONS, MinutesSource
from bot.domain.minutes.text import join, normalise_spacing, sections

# Converts plain text to a line of Markdown.
Escape = Callable[[str], str]

DECISIONS = "## Decisions"
ACTIONS = "## Actions"
COMPLETED = "## Completed since the last meeting"
HEADINGS = (DECISIONS, ACTIONS, COMPLETED)
NOTES = "## Notes"
SLACK_NOTES = "## Notes from Slack"
NOTHING = "*Nothing was recorded.*"
_ENTRY = re.compile(r"(?m)^- \*\*([DA]-\d{1,9})(?:(?: to|,) A-\d+)*\*\* (.+)")
_DETAILS = re.compile(
    r" \(((?:[^()]|\([^()]*\))*)\)(?: (?:Supersede[sd]|Dissent:) .*)?$"
)


class Entry(NamedTuple):
    """A line, its wording as Markdown, and what follows that in brackets."""

    line: str
    markdown: str
    details: str

    @property
    def text(self) -> str:
        """The wording as plain text."""
        return html.unescape(self.markdown)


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


def _facts(decision: Decision) -> list[str]:
    method = "" if decision.is_from_notes else method_label(decision)
    facts = [method, state_label(decision), votes_line(decision)]
    if decision.quorum_met is not None:
        facts.append("quorum met" if decision.quorum_met else "no quorum")
    return [fact for fact in facts if fact]


def is_rewritten(body: str) -> bool:
    """Whether minutes have neither Convenor's title nor any entry in a list."""
    lists = (text for heading, text in sections(body) if heading in HEADINGS)
    return not (body.startswith("# Minutes of M-") or any(map(_ENTRY.search, lists)))


def read_lists(body: str) -> dict[str, list[str]]:
    """Return the lines under each list's heading, with the later additions to it."""
    lists: dict[str, list[str]] = {heading: [] for heading in HEADINGS}
    for heading, text in sections(body):
        if heading in HEADINGS:
            lists[heading] += text.split("\n")
        elif heading == LATER_ADDITIONS:
            for entry in _ENTRY.finditer(text):
                _insert(lists[DECISIONS if entry[1][0] == "D" else ACTIONS], entry[0])
    return lists


def lines_of(body: str) -> list[str]:
    """Return the lines of all lists."""
    return [line for lines in read_lists(body).values() for line in lines if line]


def read_entries(body: str) -> dict[str, Entry]:
    """Return the entries of all lists, by reference."""
    entries = {}
    for match in filter(None, map(_ENTRY.match, lines_of(body))):
        wording = match[2].strip()
        details = ""
        if found := _DETAILS.search(wording):
            wording = wording[: found.start()]
            details = html.unescape(found[1])
        entries[match[1]] = Entry(match[0].strip(), wording, details)
    return entries


def without_lists(body: str) -> str:
    """Return a text without the sections and lines that belong to the lists."""
    parts: list[str] = []
    for heading, text in sections(body):
        if heading == LATER_ADDITIONS:
            notes = _ENTRY.sub("", text).strip()
            parts += [heading, notes] if notes else []
        elif heading not in HEADINGS:
            parts += [heading, text]
    return join(parts)


def own_text(body: str) -> str:
    """Return the part of minutes that people can edit."""
    return body if is_rewritten(body) else without_lists(body)


def with_lists_of(body: str, source: str) -> str:
    """Return a text with the lists of other minutes in place of its own."""
    return _assemble(body, read_lists(source), source)


def with_changes(body: str, *, before: str, after: str) -> str:
    """Change the entries that differ between two texts generated from the records.

    The others stay as they were minuted, whatever has become of their actions since.
    """
    if is_rewritten(body):
        return body
    lists = read_lists(body)
    old = read_lists(before)
    for heading, lines in read_lists(after).items():
        changed = {_number(line) for line in {*old[heading]} ^ {*lines}} - {0}
        kept = [line for line in lists[heading] if _number(line) not in changed]
        for line in lines:
            if _number(line) in changed:
                _insert(kept, line)
        lists[heading] = kept
    return _assemble(body, lists, body)


def with_decision(body: str, recorded: RecordedDecision, escape: Escape) -> str:
    """Return minutes in which a decision's entry, if it has one, is as recorded."""
    entry = read_entries(body).get(recorded.ref)
    line = f"- {entry_text(recorded, escape)}"
    return body.replace(entry.line, line) if entry else body


def changed_outcomes(record: MinutesSource) -> Iterator[RecordedDecision]:
    """Yield the decisions whose status has changed since, such as a closed vote."""
    entries = read_entries(record.newest.body if record.newest else "")
    own = {each.decision.number for each in record.decisions}
    for each in record.decisions:
        details = entries[each.ref].details if each.ref in entries else ""
        stated = {*details.split("; ")} & {*STATES.values(), WITHDRAWN}
        correct = {state_label(each.decision)}
        if each.superseded_by not in {*own, None}:  # that is for later minutes to say
            correct.add(STATES[DecisionStatus.ADOPTED])
        if stated - correct:
            yield each


def _assemble(body: str, lists: dict[str, list[str]], layout: str) -> str:
    """Put lists into a text, on the same side of the notes as in ``layout``."""
    parts: list[str] = []
    for heading, lines in lists.items():
        parts += [heading, "\n".join(lines)] if any(lines) else []
    headings = (each for each, _ in sections(layout) if each in {NOTES, *HEADINGS})
    are_last = next(headings, "") == NOTES and any(headings)
    text = f"{without_lists(body)}\n"
    head, notes, rest = (text, "", "") if are_last else text.partition(f"\n{NOTES}\n")
    return normalise_spacing(join([head, *parts, notes + rest]))


def _insert(lines: list[str], entry: str) -> None:
    """Add an entry to a list's lines, in the order of the numbers."""
    if NOTHING in lines:
        lines.remove(NOTHING)
    later = (at for at, line in enumerate(lines) if _number(line) > _number(entry))
    lines.insert(next(later, len(lines)), entry)


def _number(line: str) -> int:
    """Return an entry's number, or 0 for any other line."""
    entry = _ENTRY.match(line)
    return int(entry[1][2:]) if entry else 0
