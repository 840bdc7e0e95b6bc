"""Protected regions: the markers around hand-written text, and their parser.

::

    <!-- sig:begin KEY rev=7 sha=ab12cd34 -->
    the body, byte for byte
    <!-- sig:end KEY -->

The parser is strict about the markers, where an error could lose text. It tolerates
what text editors change by themselves: line endings, a byte order mark and markers
wrapped over two lines.
"""

import math
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from bot.domain.common.errors import ImportRejectedError, InvalidInputError
from bot.domain.common.files.encodings import decode_unambiguous
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.common.text import digest
from bot.domain.whitepaper.markup import bookkeeping
from bot.domain.whitepaper.markup.gfm import from_gfm
from bot.domain.whitepaper.markup.repairs import repair_markers
from bot.domain.whitepaper.markup.syntax import FRONT_MATTER
from bot.domain.whitepaper.models import Section

_SHA_DIGITS = 8
KEY = r"[A-Za-z0-9][A-Za-z0-9_.-]*"
_REGION = re.compile(
    rf"^<!-- sig:begin (?P<key>{KEY}) "
    r"rev=(?P<revision>\d+) sha=(?P<sha>[0-9a-f]+) -->\n"
    r"(?P<body>.*?)\n<!-- sig:end (?P=key) -->$",
    re.MULTILINE | re.DOTALL,
)
_MARKER = re.compile(r"^\s*<!-- sig:(?:begin|end) .*-->\s*$", re.MULTILINE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Region:
    """A protected region in a file; ``sha`` is the checksum at export time.

    ``line`` is where it starts in a re-imported file.
    """

    key: str
    revision: int
    sha: str
    body: str
    line: int = 0

    @property
    def has_default_text(self) -> bool:
        """Whether an exported region holds the default text of an empty section."""
        return bool(self.body) and self.sha == short_sha("")

    @property
    def with_markers(self) -> str:
        """The body between its markers."""
        begin = f"sig:begin {self.key} rev={self.revision} sha={self.sha}"
        return f"<!-- {begin} -->\n{self.body}\n<!-- sig:end {self.key} -->"


def short_sha(body: str) -> str:
    """Return the SHA-256 prefix of a body, as used in its marker."""
    return digest(body)[:_SHA_DIGITS]


def with_section_markers(section: Section) -> str:
    """Return the section's body between its markers."""
    body = section.body or ""
    key = section.key
    revision = section.revision
    return Region(
        key=key, revision=revision, sha=short_sha(body), body=body
    ).with_markers


def contains_marker(body: str) -> bool:
    """Whether a body contains a line that would be mistaken for a marker."""
    return _MARKER.search(body) is not None


def is_section_key(key: str) -> bool:
    """Whether a key is valid in a marker."""
    return re.fullmatch(KEY, key, re.ASCII) is not None


def with_bodies(markdown: str, bodies: Mapping[str, str]) -> str:
    """Replace region bodies by key, leaving the markers unchanged."""

    def region(match: re.Match[str]) -> str:
        start, end = (offset - match.start() for offset in match.span("body"))
        body = bodies.get(match["key"], match["body"])
        return match[0][:start] + body + match[0][end:]

    return _REGION.sub(region, markdown)


def split_regions(markdown: str) -> tuple[str | Region, ...]:
    """Return the file as generated text and protected regions, in order."""
    parts = list[str | Region]()
    end = 0
    for match in _REGION.finditer(markdown):
        parts += [markdown[end : match.start()], region_of(match, match["body"])]
        end = match.end()
    return (*parts, markdown[end:])


def region_of(begin: re.Match[str], body: str, line: int = 0) -> Region:
    """Build a region from its begin marker and body."""
    revision = int(begin["revision"])
    return Region(
        key=begin["key"], revision=revision, sha=begin["sha"], body=body, line=line
    )


# The sample paper of 21 practices is 70 kB, so about 2,000 practices fit.
MAX_BYTES = 8_000_000
_REJECTED = "I can't import this file into the paper. Nothing was changed."
_NO_MARKERS = "It has no section markers (<!-- sig:begin ...). Is it the right file?"
_MAX_PROBLEMS = 20
# An editor may wrap a marker over two or three lines; anything longer is not a marker.
_ANY_MARKER = re.compile(r"<!--\s*sig\s*:(?P<content>.{0,300}?)-->", re.DOTALL)
_MARKER_START = re.compile(r"<!--\s*sig\s*:")
_BEGIN = re.compile(
    rf"begin\s+(?P<key>{KEY})\s+rev=(?P<revision>\d{{1,9}})\s+sha=(?P<sha>[0-9a-f]{{8}})"
)
_END = re.compile(rf"end\s+(?P<key>{KEY})")
_METADATA_LINE = re.compile(r'^(?P<name>\w+): "(?P<value>[^"\\]*)"$', re.MULTILINE)


class OutsideText(NamedTuple):
    """Text outside the regions, starting at ``line`` of the file."""

    line: int
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class EditedDraft:
    """A parsed draft; ``texts`` come before, between and after the ``bodies``."""

    version: str
    snapshot: str
    texts: tuple[OutsideText, ...]
    bodies: tuple[Region, ...]


class _SectionMarker(NamedTuple):
    """A marker at offset ``start``; the next line begins at ``after``."""

    content: str
    start: int
    after: int
    line: int


def decode_draft(data: bytes) -> str:
    """Decode a file, and normalise its line endings and its Markdown dialect.

    Raises:
        ImportRejectedError: It is too large, or not text.
    """
    return unwrap_links(from_gfm(decode_text(data)))


def decode_text(data: bytes) -> str:
    """Decode a file, leaving a draft in the dialect that it was exported in.

    Raises:
        ImportRejectedError: It is too large, or not text.
    """
    require_size(len(data))
    try:
        text = decode_unambiguous(
            data, "Please upload a Word (.docx) or Markdown (UTF-8) file."
        )
    except InvalidInputError as error:
        raise import_error(str(error)) from None
    if "\0" in text:
        raise import_error(
            "It isn't a text file. Please upload a Word (.docx) or Markdown (.md) file."
        )
    return repair_markers(text) if looks_like_a_draft(text.encode()) else text


def require_size(size: int) -> None:
    """Check a file's size in bytes against the limit for drafts.

    Raises:
        ImportRejectedError: It is too large.
    """
    if size > MAX_BYTES:
        size_mb = math.ceil(size / 100_000) / 10
        limit_mb = MAX_BYTES // 1_000_000
        raise import_error(
            f"The file is {size_mb:g} MB, and the limit is {limit_mb} MB."
        )


def import_error(*problems: str) -> ImportRejectedError:
    """Return the error that rejects a whole file, with the reasons."""
    reasons = problems[:_MAX_PROBLEMS]
    if more := len(problems) - len(reasons):
        reasons = (*reasons, f"and {more} more")
    return ImportRejectedError(_REJECTED, reasons)


def looks_like_a_draft(data: bytes) -> bool:
    """Whether a file has a section marker or our comment, unlike any other upload."""
    pattern = rf"<!--\s*sig\s*:\s*(?:begin|end)\b|{bookkeeping.OPENING}"
    return re.search(pattern.encode(), data) is not None


def parse_draft(data: bytes) -> EditedDraft:
    """Parse an edited draft.

    Raises:
        ImportRejectedError: A marker is missing, duplicated, altered or misplaced. Each
            reason names the line.
    """
    text = decode_draft(data)
    metadata = metadata_of(text)
    texts = []
    bodies = []
    at = 0
    line = 1
    markers = _find_markers(text)
    # A piece of a draft may have no section, but its front matter identifies it.
    if not markers and "snapshot" not in metadata:
        raise import_error(_NO_MARKERS)
    for begin, match, end in _pair_markers(markers):
        texts.append(OutsideText(line, text[at : begin.start]))
        # Exclude the line breaks next to the markers.
        stop = max(begin.after, text.rfind("\n", begin.after, end.start))
        bodies.append(region_of(match, text[begin.after : stop], begin.line))
        at = end.after
        line = end.line + text.count("\n", end.start, end.after - 1) + 1
    return EditedDraft(
        version=metadata.get("version", ""),
        snapshot=metadata.get("snapshot", ""),
        texts=(*texts, OutsideText(line, text[at:])),
        bodies=tuple(bodies),
    )


def metadata_of(text: str) -> dict[str, str]:
    """Return the version and snapshot id in a draft's front matter, if it has them."""
    front = FRONT_MATTER.match(text.lstrip("\n"))
    return dict(_METADATA_LINE.findall(front["yaml"])) if front else {}


def _find_markers(text: str) -> list[_SectionMarker]:
    complete = {match.start(): match for match in _ANY_MARKER.finditer(text)}
    problems = []
    markers = []
    line = 1
    seen = 0
    for opening in _MARKER_START.finditer(text):
        start = opening.start()
        line = line + text.count("\n", seen, start)
        seen = start
        match = complete.get(start)
        if match is None:
            problems.append(f"Line {line}: a marker is missing its closing -->.")
            continue
        after = text.find("\n", match.end()) + 1 or len(text)
        before = text[text.rfind("\n", 0, start) + 1 : start]
        if before.strip() or text[match.end() : after].strip():
            problems.append(f"Line {line}: a marker must be on a line of its own.")
        markers.append(
            _SectionMarker(" ".join(match["content"].split()), start, after, line)
        )
    if problems:
        raise import_error(*problems)
    return markers


def _pair_markers(
    markers: Sequence[_SectionMarker],
) -> list[tuple[_SectionMarker, re.Match[str], _SectionMarker]]:
    """Pair each begin marker with its end marker, or report all errors."""
    problems = []
    pairs = list[tuple[_SectionMarker, re.Match[str], _SectionMarker]]()
    open_marker: tuple[_SectionMarker, re.Match[str]] | None = None
    for marker in markers:
        begin = _BEGIN.fullmatch(marker.content)
        end = _END.fullmatch(marker.content)
        where = f"Line {marker.line}:"
        content = f"“{marker.content[:60]}”"
        if not begin and not end:
            problems.append(f"{where} this marker has been changed: {content}.")
            continue
        if open_marker and end and open_marker[1]["key"] == end["key"]:
            pairs.append((*open_marker, marker))
        elif open_marker:
            problems.append(
                f"{where} {content} is inside the section {open_marker[1]['key']}, "
                f"which starts on line {open_marker[0].line}."
            )
        elif end:
            problems.append(f"{where} the begin marker for {end['key']} is missing.")
        # Recover after an error, so that each one is reported only once.
        open_marker = (marker, begin) if begin else None
    if open_marker:
        problem = f"the end marker (sig:end {open_marker[1]['key']}) is missing"
        problems.append(f"Line {open_marker[0].line}: {problem}.")
    problems += _duplicates((content["key"], begin.line) for begin, content, _ in pairs)
    if problems:
        raise import_error(*problems)
    return pairs


def _duplicates(begins: Iterable[tuple[str, int]]) -> Iterator[str]:
    first: dict[str, int] = {}
    for key, line in begins:
        if first.setdefault(key, line) != line:
            problem = f"the section {key} already appears on line {first[key]}"
            yield f"Line {line}: {problem}."
