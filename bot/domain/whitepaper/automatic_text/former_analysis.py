"""Reads an analysis of release 0.5, which stored generated lines with the editors'.

Such texts also arrive in old revisions, exports and drafts, so no migration would do.
"""

import re
from collections.abc import Collection

from bot.domain.whitepaper.automatic_text import commentary
from bot.domain.whitepaper.automatic_text.commentary import KINDS, QUOTATIONS
from bot.domain.whitepaper.automatic_text.live_text import checksum
from bot.domain.whitepaper.automatic_text.quotations import Quotation

_OPENING = re.compile(
    r"This section groups the difficulties that the practices report\. ?"
    r"|A practice can report more than one kind\. ?"
)
SENTENCE = re.compile(
    r"\b[\w-]+ practices? (?:from [\w -]{1,40} )?reports? difficulties with "
    rf"(?P<label>{'|'.join(KINDS)}) (?:\([^()\n]*\)|in this edition)\. ?"
    r"|Recommendations? that cites? (?:one or more of )?th\w+ practices?: "
    r".*?\(R-\d+\)\. ?"
)


def converted(text: str, known: Collection[str], printed: Collection[str]) -> str:
    """Return an analysis in today's form; ``known`` checksums mark generated lines.

    A reworded quotation counts as the editors' text while its practice is ``printed``.
    """
    if commentary.is_commentary(text) or QUOTATIONS in text:
        return text
    lines = (_line(line, known, printed) for line in text.split("\n"))
    text = "\n".join(lines)
    cleared = without_counts(text, known)
    if cleared == text and QUOTATIONS not in text:
        return text
    return commentary.Commentary.parse(cleared).text()


def without_counts(text: str, known: Collection[str]) -> str:
    """Remove the generated sentences; a reworded heading becomes a subheading."""
    parts = []
    for part in commentary.SUBSECTION.split(_OPENING.sub("", text)):
        generated = [m for m in SENTENCE.finditer(part) if checksum(m[0]) in known]
        rest = part
        for match in generated:
            rest = rest.replace(match[0], "")
            if match["label"] and not commentary.kind_of(rest) and rest[:1] == "#":
                rest = f"{commentary.heading(KINDS[match['label']])}\n\n#{rest}"
        parts.append(rest)
    return "".join(parts)


def _line(line: str, known: Collection[str], printed: Collection[str]) -> str:
    item = Quotation.parse(line)
    if item is None:
        return line
    # The summary's quotations have checksums too, but none with an obstacle.
    was_listed = any(checksum(f"{kind} {item.ref}") in known for kind in KINDS.values())
    if was_listed and checksum(f"- {item.source}: “{item.words}”") in known:
        return f"\n{QUOTATIONS}\n\n{item.remark}\n"
    return line if item.ref in printed else f"\n{item.remark}\n"
