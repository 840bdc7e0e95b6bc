"""Keeps the unedited parts of a written analysis true, and adds nothing to it.

As in the summary (``live_text.py``), checksums tell our wording from the editors'.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from bot.domain.common.sentences import split
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.whitepaper.automatic_text.live_text import checksum
from bot.domain.whitepaper.numbering import references_in

_KINDS = {label.lower(): kind for kind, label in DIFFICULTY_KINDS.items()}
_COUNT = (
    r"\b[\w-]+ practices? (?:from [\w -]{1,40} )?reports? difficulties with "
    rf"(?P<label>{'|'.join(_KINDS)}) \([^()\n]*\)\."
)
_CITATIONS = (
    r"Recommendations? that cites? (?:one or more of )?th\w+ practices?: "
    r".*?\(R-\d+\)\."
)
_REFS = r"\(P-\d+(?:, P-\d+)*\)"
_SENTENCE = re.compile(f"(?:{_COUNT}|{_CITATIONS}) ?")
_QUOTATION = re.compile(
    r"(?P<bullet>[ \t]*(?:[-*+]|\d{1,2}[.)])[ \t]+|)[^\n]*?\b(?P<ref>P-\d+)\): [“\"]"
)
# A quotation with its source, and with a remark such as "(our translation)".
_WHOLE_QUOTATION = re.compile(
    r"(?:\*[^*]+\*)?[^*.!?]*P-\d+\): "
    r'(?:“(?:[^“”]|“[^“”]*”)*+”(?:[^“”]*”)*+|"[^"]*"|.*)(?: \([^()]*\))?[.,;]?'
)
_HEADING = re.compile(r"(?m)^(?=#{1,6} )")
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
    text = "".join(map(update.subsection, _HEADING.split(body)))
    return body if text == body else text.strip("\n")


@dataclass(frozen=True, slots=True)
class _Update:
    known: Collection[str]
    today: Mapping[str, ObstacleText]
    printed: Collection[str]
    kept: Collection[str]

    def subsection(self, text: str) -> str:
        heading = text.partition("\n")[0]
        kind = _KINDS.get(_title(text)) or counted_kind(text, self.known)
        lines = []
        for line in text.split("\n"):
            if count := re.search(_COUNT, line):
                kind = _KINDS[count["label"]]
            new = self._line(line, kind)
            if new or not line:
                lines.append(new)
        updated = "\n".join(lines)
        if updated == text:
            return text
        if heading.startswith("#") and updated.strip() == heading:
            return ""
        return _BLANK_LINES.sub("\n\n", updated)

    def _line(self, line: str, kind: str) -> str:
        quotation = _QUOTATION.match(line)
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
        return line if line in self.kept else _quotation_and_rest(line)[1]

    def _end_of_quotation(self, line: str, bullet: str) -> int:
        """Return where an unedited quotation ends and any comment starts, or 0."""
        for mark in re.finditer("”", line):
            if checksum(f"- {line[len(bullet) : mark.end()]}") in self.known:
                return mark.end()
        return 0

    def _sentence(self, match: re.Match[str], kind: str) -> str:
        old = match[0].rstrip()
        kind = _KINDS.get(match["label"], kind)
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
    counts = re.finditer(_COUNT, body)
    automatic = {_KINDS[each["label"]] for each in counts if checksum(each[0]) in known}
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


def _quotation_and_rest(line: str) -> tuple[str, str]:
    """Return a line with only its quotation, and with only the editor's own words."""
    start = _QUOTATION.match(line)
    bullet = start["bullet"] if start else ""
    match = _WHOLE_QUOTATION.search(line, len(bullet))
    if match is None:
        return line, ""
    own = (line[len(bullet) : match.start()].rstrip() + line[match.end() :]).strip()
    return bullet + match[0].strip(), own and bullet + own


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


def has_obstacles(text: str) -> bool:
    """Whether an analysis is the automatic one, or an edit of it."""
    return bool(re.search(_COUNT, text))


def aligned(edited: str, *, shown: str, today: str) -> tuple[str, str]:
    """Return a base and an edit that differ from ``today`` only where it was edited."""
    old, new, base = _matched(shown, edited, today)
    for key, text in old.items():
        if new.get(key) != text:
            base[key] = _with_new_lines(text, text, base.get(key, ""))
    joined = "\n\n".join(filter(None, base.values()))
    return joined, rebased(edited, shown=shown, today=today)


def rebased(edited: str, *, shown: str, today: str) -> str:
    """Add to an edit of the analysis what ``today`` has and the editor was not shown.

    Subsections take today's order, unless the editor has added or moved any.
    """
    if not edited.strip():
        return edited
    old, new, current = _matched(shown, edited, today)
    has_same_order = [key for key in old if key in new] == [*new]
    merged = {}
    for key in (*current, *new) if has_same_order else (*new, *current):
        now = current.get(key, "")
        if new.get(key) == old.get(key):
            merged[key] = now
        elif text := new.get(key):
            merged[key] = _with_new_lines(text, old.get(key, text), now)
    return "\n\n".join(filter(None, merged.values()))


def is_reordered(before: str, after: str) -> bool:
    """Whether the subsections that two versions share are in a different order."""
    old, new = _matched(before, after)
    return [key for key in old if key in new] != [key for key in new if key in old]


def _with_new_lines(edited: str, shown: str, today: str) -> str:
    """Add the quotations and recommendations that a subsection did not have yet."""
    lines = edited.split("\n")
    for line in today.split("\n"):
        quotation = _QUOTATION.match(line)
        if quotation and f"{quotation['ref']}): " not in shown + edited:
            items = [at for at, each in enumerate(lines) if _QUOTATION.match(each)]
            quoted, own = _quotation_and_rest(line)
            if _is_retyped(quoted, lines):
                continue
            missing = quoted if own in shown else line
            if own and own in lines:
                lines[lines.index(own)] = line
            elif items:
                lines.insert(items[-1] + 1, missing)
            else:
                lines += ["", missing]
        elif re.match(_CITATIONS, line) and not re.search(_CITATIONS, shown + edited):
            lines += ["", line]
    return "\n".join(lines)


def _is_retyped(quotation: str, lines: Sequence[str]) -> bool:
    """Whether the editors have a quotation's words already, without its source."""
    words = quotation.partition("): ")[2].rstrip('”".')
    return any(words in line and not _QUOTATION.match(line) for line in lines)


def _matched(*versions: str) -> list[dict[str, str]]:
    """Return each version's subsections, by the obstacle counted there in any one."""
    labels = {
        _title(part): count["label"]
        for text in versions
        for part in _HEADING.split(text)[1:]
        if (count := re.search(_COUNT, part))
    }
    return [_subsections(text, labels) for text in versions]


def _title(subsection: str) -> str:
    return subsection.partition("\n")[0].strip("# ").lower()


def _subsections(text: str, labels: Mapping[str, str]) -> dict[str, str]:
    opening, *parts = map(str.strip, _HEADING.split(text))
    subsections = {"": opening}
    last = ""
    for part in parts:
        count = re.search(_COUNT, part)
        key = count["label"] if count else labels.get(_title(part), _title(part))
        if key in subsections:
            subsections[last] += f"\n\n{part}"
        else:
            subsections[key] = part
            last = key
    return subsections
