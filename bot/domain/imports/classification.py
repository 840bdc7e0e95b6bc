"""Classifies prose as meeting notes, a white paper or a practice."""

import re

from bot.domain.common.files.content import LINK, ContentKind
from bot.domain.common.sentences import split
from bot.domain.practices.extraction.emails import split_covering_note
from bot.domain.practices.extraction.practice import (
    extract_practice,
    is_case_study,
    mentions_result,
    states_problem,
)
from bot.domain.practices.extraction.signatures import MIN_WORDS
from bot.domain.practices.validation import LIMITS

# Thresholds for ``looks_like_notes``: probably notes, and possibly notes.
NOTES_THRESHOLD = 0.5
_MAYBE_NOTES_THRESHOLD = 0.3


# Only the title area counts: a practice may well mention a white paper further down.
_HEAD = 300
_SAMPLE = 3000


_PAPER = re.compile(
    r"\b(?:(?:white|position|policy|discussion)[ _-]?paper|policy[ _-]brief"
    r"|livre blanc|wei(?:ß|ss)buch|positionspapier|libro b[il]anco|witboek)",
    re.IGNORECASE,
)


_PROJECT = re.compile(
    r"\b(?:pro[jy]e[ckt]|proget|pilot|program|plat+[af]|initiativ|iniciativ|iniziativ"
    r"|practice|pratique|pr[aá][ck]tic|praktijk|servi[cz]|voucher|scheme|accelerat"
    r"|we (?:run|offer|connect|help|built|developed|launched|organis|set up))",
    re.IGNORECASE,
)


# In the lines around an email's text, or at its start.
_SENDS_PRACTICE = re.compile(
    r"(?i)\b(?:practices?|case study|(?:white ?|for the )paper"
    r"|our (?:case|contribution|(?:best )?example|input|project))\b"
)
_SENDS_NOTES = re.compile(r"(?i)\b(?:notes|minutes|summary|recap|follow.up)\b")


def without_covering_note(text: str) -> str:
    """Return only the text of an email that brings a practice; else the whole text.

    Its dates, and the request that it quotes, would make it look like notes.
    """
    return split_covering_note(text)[1] if _brings_practice(text) else text


def _brings_practice(text: str) -> bool:
    # Taking a large table apart would use up the time that its parser is allowed.
    if len(text) > LIMITS["description"]:
        return False
    omitted, body = split_covering_note(text)
    note = " ".join([*omitted, *split(body[:_HEAD])[:1]])
    is_announced = _SENDS_PRACTICE.search(note) and not _SENDS_NOTES.search(note)
    return bool(omitted and body and (is_announced or is_case_study(body)))


def may_be_notes(text: str, *, notes: float) -> bool:
    """Whether a text has some signs of notes, and isn't laid out as a case study."""
    return notes >= _MAYBE_NOTES_THRESHOLD and not is_case_study(text)


def classify_prose(name: str, text: str, *, notes: float) -> ContentKind | None:
    """Classify prose, or return None if its kind is unclear.

    ``notes`` scores its resemblance to meeting notes, from 0 to 1.
    """
    is_declared = "case study" in text[:_HEAD].lower() and is_case_study(text)
    if notes >= NOTES_THRESHOLD and not is_declared:
        return ContentKind.NOTES
    if name and _PAPER.search(f"{name} {text[:_HEAD]}"):
        return ContentKind.PAPER
    is_too_long = len(text) > LIMITS["description"]
    if is_too_long or may_be_notes(text, notes=notes):
        return None
    if LINK.fullmatch(text.strip()) or _PROJECT.search(text[:_SAMPLE]):
        return ContentKind.PRACTICE
    extracted = extract_practice(text)
    is_long = len(extracted.description.split()) >= MIN_WORDS
    is_titled_file = name and extracted.title and extracted.description
    is_announced = is_titled_file or (is_long and _brings_practice(text))
    if is_announced or extracted.evidence or states_problem(text):
        return ContentKind.PRACTICE
    return ContentKind.PRACTICE if mentions_result(text) else None
