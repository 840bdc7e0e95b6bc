"""Keeps the unedited parts of a written analysis true, and adds nothing to it.

As in the summary (``live_text.py``), checksums tell our wording from the editors'.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from bot.compat.adapters.analysis_syntax import (
    CITATIONS,
    COUNT,
    HEADING,
    KINDS,
    QUOTATION,
    quotation_and_rest,
    title,
)
from bot.domain.common.sentences import split
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.whitepaper.automatic_text.live_text import checksum
from bot.domain.whitepaper.numbering import references_in

_REFS = r"\(P-\d+(?:, P-\d+)*\)"
_SENTENCE = re.compile(f"(?:{COUNT}|{CITATIONS}) ?")
_BLANK_LINES = re.compile(r"\n{3,}")


@dataclass(frozen=True, slots=True, kw_only=True)
class ObstacleText:
    """Today's wording for one obstacle; ``quotations`` are list items by reference."""

    refs: Collection[str] = ()
    count: str = ""
    quotations: Mapping[str, str] = field(default_factory=dict)
    citations: str = ""


def refresh(
    body: str,
    known: Collection[str],
    *,
    today: Mapping[str, ObstacleText],
    printed: Collection[str],
    kept: Collection[str] = (),
) -> str:
    """Update the unedited counts, quotations and recommendations of an analysis.

    A listed quotation leaves the paper with its practice, even if it was edited. The
    editors' own sentences beside it stay.
    """
    update = _Update(known, today, printed, kept)
    text = "".join(map(update.subsection, HEADING.split(body)))
    return body if text == body else text.strip("\n")


@dataclass(frozen=True, slots=True)
class _Update:
    known: Collection[str]
    today: Mapping[str, ObstacleText]
    printed: Collection[str]
    kept: Collection[str]

    def subsection(self, text: str) -> str:
        heading = text.partition("\n")[0]
        kind = KINDS.get(title(text)) or counted_kind(text, self.known)
        lines = []
        for line in text.split("\n"):
            if count := re.search(COUNT, line):
                kind = KINDS[count["label"]]
            new = self._line(line, kind)
            if new or not line:
                lines.append(new)
        updated = "\n".join(lines)
        if updated == text:
            return text
        rest = updated.removeprefix(heading).strip()
        zero_counts = {each.count for each in self.today.values() if not each.refs}
        if heading.startswith("#") and (not rest or rest in zero_counts):
            return ""
        return _BLANK_LINES.sub("\n\n", updated)

    def _line(self, line: str, kind: str) -> str:
        quotation = QUOTATION.match(line)
        if quotation is None:
            return _SENTENCE.sub(lambda match: self._sentence(match, kind), line)
        bullet = quotation["bullet"]
        ref = quotation["ref"]
        end = self._end_of_quotation(line, bullet)
        if ref not in self.printed:
            return self._without_quotation(line) if bullet or end else line
        # An editor may have moved it, so it goes only if it has left this obstacle.
        was_here = checksum(f"{kind} {ref}") in self.known
        if not end:
            has_left = was_here and ref not in self.today.get(kind, ObstacleText()).refs
            return self._without_quotation(line) if bullet and has_left else line
        for other, text in self.today.items():
            if ref in text.quotations and (other == kind or not was_here):
                return bullet + text.quotations[ref].removeprefix("- ") + line[end:]
        return self._without_quotation(line)

    def _without_quotation(self, line: str) -> str:
        if checksum(line) in self.known:
            return ""
        return line if line in self.kept else quotation_and_rest(line)[1]

    def _end_of_quotation(self, line: str, bullet: str) -> int:
        """Return where an unedited quotation ends and any comment starts, or 0."""
        for mark in re.finditer("”", line):
            if checksum(f"- {line[len(bullet) : mark.end()]}") in self.known:
                return mark.end()
        return 0

    def _sentence(self, match: re.Match[str], kind: str) -> str:
        old = match[0].rstrip()
        kind = KINDS.get(match["label"], kind)
        if not kind or checksum(old) not in self.known:
            return match[0]
        text = self.today.get(kind, ObstacleText())
        new = text.count if match["label"] else text.citations
        return match[0].replace(old, new) if new else ""


def counted_kind(text: str, known: Collection[str]) -> str:
    """Return the only obstacle whose count once had a text's list of practices."""
    kinds = {
        kind
        for refs in re.findall(_REFS, text)
        for kind in DIFFICULTY_KINDS
        if checksum(f"{kind} {refs}") in known
    }
    return kinds.pop() if len(kinds) == 1 else ""


def outdated_kinds(
    body: str, known: Collection[str], today: Mapping[str, Sequence[str]]
) -> list[str]:
    """Return the obstacles that an edited analysis lacks, or lists wrongly.

    ``today`` has the references of each obstacle's practices.
    """
    counts = re.finditer(COUNT, body)
    automatic = {KINDS[each["label"]] for each in counts if checksum(each[0]) in known}
    listed = {counted_kind(refs, known) for refs in re.findall(_REFS, body)} - {""}
    written = [each for each in split(body) if checksum(each) not in known]
    cited = [set(references_in(sentence)) for sentence in written]
    if not (automatic or listed):
        return []  # it was written from scratch
    outdated = []
    for kind, refs in today.items():
        # One that the editors were shown and have deleted is not missing.
        is_new = len(refs) > 1 and checksum(f"{kind} ({', '.join(refs)})") not in known
        is_current = kind in automatic or set(refs) in cited
        if (is_new or kind in listed) and not is_current:
            outdated.append(kind)
    return outdated


def written_part(
    body: str, known: Collection[str], kinds: Mapping[str, Collection[str]]
) -> str:
    """Return an analysis without its automatic parts; ``kinds`` are by reference."""
    blank = {}
    for kind in set[str]().union(*kinds.values()):
        blank[kind] = ObstacleText(refs=[ref for ref in kinds if kind in kinds[ref]])
    return refresh(body, known, today=blank, printed=kinds)


def checksums(today: Mapping[str, ObstacleText], shown: str) -> set[str]:
    """Return the checksums of the automatic parts that are in the ``shown`` text."""
    parts = []
    for kind, text in today.items():
        parts += [part for part in (text.count, text.citations) if part in shown]
        lists = re.findall(_REFS, text.count)
        parts += [f"{kind} {refs}" for refs in lists if refs in shown]
        for ref, line in text.quotations.items():
            if line.removeprefix("- ") in shown:
                parts += [line, f"{kind} {ref}"]
    return {checksum(part) for part in parts if part}
