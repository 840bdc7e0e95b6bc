"""Reads a practice whose parts are the items of a list, or follow a dash or a question.

One such line is ordinary text, so they only count where they set out the whole story.
"""

import re
from collections.abc import Sequence

from bot.domain.practices.extraction.vocabulary import topic_of

_STORY = {"background", "problem", "what", "evidence"}
_LINE = re.compile(
    r"(?P<marker>(?:[-*+•▪◦●\u2013]|\d[.)]?|[A-Ha-h]\))\s+)?"
    r"\**(?P<label>[^\s*][^:?*]{1,60}?\??)\**"
    r"(?P<sign> ?:\**(?:\s+|$)| [-\u2013\u2014] |(?<=\?)\** +|$)(?P<text>.*)"
)
_MAX_LABEL_WORDS = 4


def with_plain_labels(lines: Sequence[str]) -> list[str]:
    """Rewrite "1) Results: …" and "Results - …" as "Results: …"."""
    # Looking up each line's topic is slow, and most texts have nothing to rewrite.
    matches = (_LINE.fullmatch(line) for line in lines)
    if not any(match and _style(match) for match in matches):
        return [*lines]
    parts = [_part(lines, at) for at in range(len(lines))]
    story = [part for part in parts if part and topic_of(part["label"]) in _STORY]
    topics = [topic_of(part["label"]) for part in story]
    styled = [part for part in story if _style(part)]
    # With a part that is named twice, the list is inside one of them.
    if len(styled) <= 1 or len({*topics}) < len(topics):
        return [*lines]
    styles = {*map(_style, styled)}
    rewritten: list[str] = []
    for line, part in zip(lines, parts, strict=True):
        rewritten += _plain(part) if part and _style(part) in styles else [line]
    return rewritten


def _part(lines: Sequence[str], at: int) -> re.Match[str] | None:
    """Match a line that may open a part, with its text beside or below it."""
    part = _LINE.fullmatch(lines[at])
    if part is None or part["label"].endswith("."):
        return None
    is_known = topic_of(part["label"])
    if not is_known and len(part["label"].split()) > _MAX_LABEL_WORDS:
        return None
    if part["text"] or not _style(part):
        return part
    # Unlike a heading, an entry of a list has others next to it.
    above = next(filter(None, reversed(lines[max(at - 2, 0) : at])), "")
    below = next(filter(None, lines[at + 1 : at + 3]), "")
    neighbours = (_LINE.fullmatch(line) for line in (below, "" if is_known else above))
    is_entry = any(other and _style(other) == _style(part) for other in neighbours)
    return None if is_entry or not below else part


def _style(part: re.Match[str]) -> str:
    """Return what sets a part apart from a plain heading or label, if anything."""
    if part["marker"] and part["marker"][0].isalnum():
        return "numbered label" if part["text"] else "numbered heading"
    if part["marker"]:
        return "bulleted label" if part["text"] else "bulleted heading"
    if not part["text"] or ":" in part["sign"]:
        return ""
    return "question" if part["label"].endswith("?") else "dash"


def _plain(part: re.Match[str]) -> list[str]:
    label = part["label"]
    if _style(part) == "numbered heading":
        return ["", f"**{part['marker']}{label}**"]
    if not part["text"]:
        return ["", label]
    if label.endswith("?"):
        return ["", label, part["text"]]
    return ["", f"{label}: {part['text']}"]
