"""A rule-based parser for meeting notes: attendance, decisions and actions."""

from bot.domain.minutes.notes.duplicates import match_existing
from bot.domain.minutes.notes.models import (
    Attendee,
    ParsedNotes,
    ProposedAction,
    ProposedDecision,
    TextKind,
)
from bot.domain.minutes.notes.parser import looks_like_notes, parse_notes

__all__ = [
    "Attendee",
    "ParsedNotes",
    "ProposedAction",
    "ProposedDecision",
    "TextKind",
    "looks_like_notes",
    "match_existing",
    "parse_notes",
]
