"""Parses a paper written outside Convenor: title, chapters, footnotes and images."""

import base64
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, pairwise
from typing import Any, NamedTuple
from urllib.parse import unquote

from markdown_it.token import Token

from bot.domain.common import names
from bot.domain.common.text import normalise_line, shorten
from bot.domain.practices.images import PASTED, Picture
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.markers import import_error
from bot.domain.whitepaper.paper_import.manuscripts import Chapter, Manuscript
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit, Loss, LossKind
from bot.domain.whitepaper.sections import TITLE_LIMIT
from bot.paper_import.word.blocks import INLINE_FOOTNOTE, WordBlock
from bot.paper_import.word.drafts import suggestions
from bot.paper_import.word.reader import ImageCollector, read_word
from bot.paper_import.word.rewriting import label_footnotes
from templates.common.text import markdown_inline
from templates.whitepaper.documents.handwritten import (
    markdown_parser,
)
from templates.whitepaper.documents.pages import read_front_matter

MAX_CHAPTERS = 60
_TOO_MANY_CHAPTERS = (
    "It has {} chapters, and I can import up to {}. Turn the less important headings "
    "into subheadings and upload it again."
)
_NO_TEXT = "It has no text to import."
_BRACKETS = re.compile(r"\[([^\[\]]+)\]")
_IMAGE = re.compile(
    r"(?<!\\)!\[(?P<alt>(?:\\.|[^\[\]\\])*)\]"
    r"(?:\((?P<address><[^<>\n]*>|[^()\s]*)(?:\s+\"[^\"\n]*\")?\)|\[(?P<label>[^\[\]]*)\])"
)
_LINK_BELOW = re.compile(r"\n(?=\[[^^\]\n]+\]:)")
_ADDRESS = re.compile(r"[/.#:@]")
_NUMBERED = re.compile(
    r"(?:\d{1,2}(?:\.0)?[.)]|[IVX]{1,4}[.)]|\d(?= [^\Wa-z\d]))\s+(?=\S)"
)
_BOLD_LINE = re.compile(r"\*\*([^*\n]{1,99}[^*\n.:,;])\*\*")
_KNOWN_TAG = re.compile(r"</?(?:br|sub|sup)\s*/?>|<!--", re.IGNORECASE)
_CONTENTS = (
    "Contents",
    "Table of contents",
    "Inhalt",
    "Inhaltsverzeichnis",
    "Sommaire",
)
_SUBHEADING = 3
_MAX_LEVEL = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class ManuscriptSource:
    """A file converted to Markdown, with its title, suggestions, losses and images."""

    markdown: str
    title: str = ""
    subtitle: str = ""
    notes: Sequence[GeneratedEdit] = ()
    losses: Sequence[Loss] = ()
    pictures: Sequence[Picture] = ()


class _Heading(NamedTuple):
    start: int
    end: int
    level: int
    markdown: str


def from_word(data: bytes) -> ManuscriptSource:
    """Convert a Word file to Markdown; tracked changes become suggestions.

    Raises:
        ImportRejectedError: The file cannot be read.
    """
    images = ImageCollector()
    file = read_word(data, images)
    cover = dict[str, WordBlock]()
    blocks = _with_title_chapters(file.rejected.blocks)
    for block in blocks:
        if block.level:
            break
        if (
            block.role
            and not INLINE_FOOTNOTE.search(block.text)
            and "](" not in block.text
        ):
            cover.setdefault(block.role, block)
    texts = ["" if block is cover.get(block.role) else block.text for block in blocks]
    lines = accumulate((text.count("\n") + 2 for text in texts), initial=0)
    title, subtitle = (cover.get(role) for role in ("title", "subtitle"))
    return ManuscriptSource(
        markdown=label_footnotes("\n\n".join(texts)),
        title=_plain(title.text) if title else "",
        subtitle=_plain(subtitle.text) if subtitle else "",
        notes=[*suggestions(file, [GeneratedEdit(line=text) for text in lines])],
        losses=file.losses,
        pictures=[*images.new.values()],
    )


def _with_title_chapters(blocks: Sequence[WordBlock]) -> list[WordBlock]:
    """Make headings of the paragraphs in the Title style that start chapters."""
    titles = [at for at, block in enumerate(blocks) if block.role == "title"]
    # A title with no text of its own, or with a subtitle, belongs to the cover.
    starts = [at for at in titles if at + 1 < len(blocks) and not blocks[at + 1].role]
    if not starts:
        return [*blocks]
    is_first_text = not any(block.level for block in blocks[: starts[0]])
    if is_first_text and len(starts) == 1:
        return [*blocks]
    if is_first_text and starts[0] == titles[0] and not starts[2:]:
        starts = starts[1:] if blocks[starts[0] + 1].level else starts
    # They outrank the file's other headings, unless those have started chapters too.
    marks = "##" if any(block.level for block in blocks[: starts[0]]) else "#"
    result = [*blocks]
    for at in (at for at in titles if at >= starts[0]):
        words = blocks[at].text.replace("\\\n", " ")
        result[at] = replace(blocks[at], text=f"{marks} {words}", level=1, role="")
    return result


def image_paths(markdown: str) -> list[str]:
    """Return the paths or URLs of the images in a Markdown text."""
    links = _link_targets(markdown)
    return [_address(match, links) for match in _IMAGE.finditer(markdown)]


def from_markdown(text: str, files: Mapping[str, bytes]) -> ManuscriptSource:
    """Parse a Markdown file; ``files`` holds the images that came with it."""
    front = syntax.FRONT_MATTER.match(text)
    images = ImageCollector()
    losses = list[Loss]()
    metadata, text = read_front_matter(text)
    lines = front["yaml"].split("\n") if front else []
    if rest := [line for line in lines if not line.startswith(("title:", "subtitle:"))]:
        losses.append(Loss(LossKind.METADATA, " ".join(rest)))
    links = _link_targets(text)

    def embedded(match: re.Match[str]) -> str:
        address = _address(match, links)
        alt = match["alt"]
        if (content := files.get(address) or _inline_data(address)) is None:
            if not PASTED.fullmatch(address):
                losses.append(Loss(LossKind.PICTURE_LINKED, alt or address))
            return match[0]
        name = images.add(content, alt)
        return f"![{alt or 'Picture'}]({name})" if name else ""

    text = _IMAGE.sub(embedded, text)
    inline = (
        child
        for token in markdown_parser().parse(text)
        for child in token.children or ()
    )
    tags = (token.content for token in inline if token.type == "html_inline")
    losses += [Loss(LossKind.HTML, tag) for tag in tags if not _KNOWN_TAG.match(tag)]
    return ManuscriptSource(
        markdown=text,
        title=metadata.title.strip("'"),
        subtitle=metadata.subtitle.strip("'"),
        losses=[*losses, *images.losses],
        pictures=[*images.new.values()],
    )


def _link_targets(text: str) -> dict[str, dict[str, Any]]:
    """Return the link definitions, ``[label]: address``, by label in upper case."""
    env: dict[str, Any] = {}
    markdown_parser().parse(text, env)
    references = env.get("references", {}).items()
    return {
        k: link
        for k, link in references
        if k[0] != "^" and _ADDRESS.search(link["href"])
    }


def _address(image: re.Match[str], links: Mapping[str, dict[str, Any]]) -> str:
    linked = links.get((image["label"] or image["alt"]).upper(), {})
    return unquote((image["address"] or linked.get("href", "")).strip("<>"))


def _inline_data(address: str) -> bytes | None:
    try:
        is_data = address.startswith("data:image/")
        return base64.b64decode(address.partition(",")[2]) if is_data else None
    except ValueError:
        return b""


def split_chapters(
    source: ManuscriptSource, name: str
) -> tuple[Manuscript, list[Loss]]:
    """Split a text at its top-level headings, or return one chapter called ``name``.

    Raises:
        ImportRejectedError: It has no text, or too many chapters.
    """
    text = _SourceLines(source.markdown)
    title = source.title
    headings = text.headings()
    losses = [*source.losses]
    if not title and _is_title(headings, text.lines):
        title = text.take_title(headings.pop(0))
    top = min((heading.level for heading in headings), default=0)
    starts = [heading for heading in headings if heading.level == top]
    if len(starts) > MAX_CHAPTERS:
        raise import_error(_TOO_MANY_CHAPTERS.format(len(starts), MAX_CHAPTERS))
    if not starts:
        starts = [_Heading(0, 0, 0, markdown_inline(title or name))]
    text.demote(
        [heading for heading in headings if heading.level > top],
        by=_SUBHEADING - top - 1,
    )
    chapters = list[Chapter]()
    ends = [*(heading.start for heading in starts[1:]), None]
    for heading, end in zip(starts, ends, strict=True):
        body = text.between(heading.end, end)
        chapter_title = _chapter_title(
            heading, [chapter.title for chapter in chapters], losses
        )
        is_contents = any(names.are_same(chapter_title, word) for word in _CONTENTS)
        if is_contents and _is_table_of_contents(body):
            losses.append(Loss(LossKind.CONTENTS, chapter_title))
            continue
        body = text.with_definitions("\n\n".join([*_heading_extras(heading), body]))
        chapters.append(Chapter(title=chapter_title, body=body, line=heading.start))
    preamble = text.with_definitions(text.between(0, starts[0].start))
    if (
        not any(chapter.body for chapter in chapters)
        and len(chapters) <= 1
        and not preamble
    ):
        raise import_error(_NO_TEXT)
    if chapters and (uncited := text.uncited()):
        chapters[-1] = replace(chapters[-1], body=f"{chapters[-1].body}\n\n{uncited}")
    manuscript = Manuscript(
        chapters=tuple(chapters),
        title=_truncate_title(title, losses),
        subtitle=_truncate_title(source.subtitle, losses),
        preamble=preamble,
    )
    return manuscript, losses


class _SourceLines:
    """The lines of a text, with footnote and link definitions set aside."""

    def __init__(self, markdown: str) -> None:
        self.notes = dict[str, str]()
        self.cited = set[str]()
        self.lines = syntax.FOOTNOTE_DEFINITION.sub(self._set_aside, markdown).split(
            "\n"
        )
        self.links = dict[str, str]()
        for label, link in _link_targets("\n".join(self.lines)).items():
            start, end = link["map"]
            if not link["href"].startswith("data:"):
                self.links[label] = "\n".join(self.lines[start:end])
            self.lines[start:end] = [""] * (end - start)

    def _set_aside(self, match: re.Match[str]) -> str:
        if match["label"] is None or match["label"] in self.notes:
            return match[0]
        note, *links = _LINK_BELOW.split(match[0], 1)
        self.notes[match["label"]] = note.strip()
        return "\n".join(["\n" * note.count("\n"), *links])

    def headings(self) -> list[_Heading]:
        """Return the headings; bold lines count too if there are hardly any."""
        real = list[_Heading]()
        bold = list[_Heading]()
        for token, line in pairwise(markdown_parser().parse("\n".join(self.lines))):
            if token.level or not token.map:
                continue
            start, end = token.map
            if token.type == "heading_open":
                real.append(_Heading(start, end, int(token.tag[1]), line.content))
            elif token.type == "paragraph_open" and _BOLD_LINE.fullmatch(line.content):
                bold.append(_Heading(start, end, _MAX_LEVEL, line.content))
        is_styled = len(real) > 1 or not 1 < len(bold) <= MAX_CHAPTERS
        return real if is_styled else sorted(real + bold)

    def take_title(self, heading: _Heading) -> str:
        self.lines[heading.start : heading.end] = [""] * (heading.end - heading.start)
        self.lines[heading.start] = " ".join(_heading_extras(heading))
        return _plain(heading.markdown)

    def demote(self, headings: Sequence[_Heading], *, by: int) -> None:
        """Demote subheadings below the level of a section heading."""
        for start, end, level, markdown in headings:
            line = f"{'#' * min(level + by, _MAX_LEVEL)} {' '.join(markdown.split())}"
            self.lines[start:end] = [line, *[""] * (end - start - 1)]

    def between(self, start: int, end: int | None) -> str:
        return "\n".join(self.lines[start:end]).strip("\n").rstrip()

    def with_definitions(self, body: str) -> str:
        """Return part of the text with the footnote and link definitions it uses."""
        labels = [*dict.fromkeys(syntax.FOOTNOTE_MARK.findall(body))]
        for label in labels:  # a note may cite another
            cited = syntax.FOOTNOTE_MARK.findall(self.notes.get(label, ""))
            labels += set(cited).difference(labels)
        self.cited.update(labels)
        parts = [
            body.strip("\n"),
            *(self.notes[label] for label in labels if label in self.notes),
        ]
        used = dict.fromkeys(
            label.upper() for label in _BRACKETS.findall("\n".join(parts))
        )
        parts += [self.links[label] for label in used if label in self.links]
        return "\n\n".join(filter(None, parts))

    def uncited(self) -> str:
        return "\n\n".join(
            note for label, note in self.notes.items() if label not in self.cited
        )


def _is_title(headings: Sequence[_Heading], lines: Sequence[str]) -> bool:
    """Whether the first heading outranks all others, or has no text of its own."""
    if len(headings) <= 1 or any(lines[: headings[0].start]):
        return False
    first, second, *_ = headings
    is_bare = not any(lines[first.end : second.start]) and second.level == first.level
    has_text = any(lines[second.end : headings[2].start if headings[2:] else None])
    is_alone = all(heading.level > first.level for heading in headings[1:])
    return is_alone or (is_bare and has_text)


def _is_table_of_contents(body: str) -> bool:
    """Whether a text consists only of links and lines ending in a page number."""
    lines = filter(None, map(str.strip, body.split("\n")))
    return all("](#" in line or line[-1].isdigit() for line in lines)


def _chapter_title(heading: _Heading, taken: Sequence[str], losses: list[Loss]) -> str:
    title = _plain(heading.markdown) or "Untitled"
    if numbered := _NUMBERED.match(title):
        losses.append(Loss(LossKind.HEADING_NUMBER, title))
        title = title[numbered.end() :]
    title = _truncate_title(title, losses)
    others = (f"{title} ({number})" for number in range(2, MAX_CHAPTERS + 2))
    existing = [(name, name) for name in taken]

    def is_free(name: str) -> bool:
        return name not in taken and not names.same_as(name, existing)

    return next(filter(is_free, (title, *others)))


def _truncate_title(title: str, losses: list[Loss]) -> str:
    title = normalise_line(title)
    limit = TITLE_LIMIT - len(" (60)")
    if len(title) > limit:
        losses.append(Loss(LossKind.LONG_TITLE, title))
    return shorten(title, limit)


def _inline(markdown: str) -> Sequence[Token]:
    return markdown_parser().parseInline(markdown)[0].children or ()


def _plain(markdown: str) -> str:
    """Return a heading's plain text, without footnotes and images."""
    text = syntax.FOOTNOTE_MARK.sub("", markdown).rstrip()
    text = syntax.TRAILING_ATTRIBUTES.sub("", text)
    parts = []
    for token in _inline(text):
        if token.type in {"text", "code_inline"}:
            parts.append(token.content)
        elif "break" in token.type:
            parts.append(" ")
    return normalise_line("".join(parts))


def _heading_extras(heading: _Heading) -> Iterator[str]:
    """Yield the parts of a heading that a title cannot hold: images, links, notes."""
    yield from (match[0] for match in _IMAGE.finditer(heading.markdown))
    addresses = (
        str(token.attrGet("href") or "") for token in _inline(heading.markdown)
    )
    yield from (f"<{address}>" for address in addresses if ":" in address)
    yield from (match[0] for match in syntax.FOOTNOTE_MARK.finditer(heading.markdown))
