"""Renders hand-written sections as HTML: CommonMark with GitHub-style tables.

Raw HTML is rendered as text, except for three tags that have no Markdown equivalent:
``<br>``, ``<sub>`` and ``<sup>``.
"""

import re
from collections.abc import Collection, Iterator, MutableMapping, Sequence
from dataclasses import dataclass, field
from html import escape
from typing import Any, NamedTuple

from markdown.extensions.toc import unique
from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock, reference
from markdown_it.rules_inline import StateInline
from markdown_it.token import Token

from bot.domain.common.rich_text.signs import keep_signs_in_words
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.pasted_text import as_markdown
from templates.common.text import slug
from templates.whitepaper.documents.layout import without_placeholders

# Deeper nesting can only come from a faulty tool.
_MAX_DEPTH = 60
_SECTION_LEVEL = 2
_CODE_OR_COMMENT = re.compile(
    rf"(?P<code>{syntax.FENCED_CODE}|(?P<ticks>`+)(?!`).+?(?<!`)(?P=ticks)(?!`))|<!--",
    re.DOTALL | re.MULTILINE,
)
_TARGET = re.compile(r"\[[^^\]][^\]]*\]:\s*\S*[/.#:@]")
_INDENT = re.compile(r"^(?: {4}|\t)", re.MULTILINE)
# The attributes that Pandoc and kramdown write after headings, images, links and spans.
_ATTRIBUTES = re.compile(
    r"\{:?\s*(?P<content>(?:[.#][^\s{}]+|[\w-]+=[^{}]*)[^{}\n]*)\}"
)
_SPAN = re.compile(rf"\[(?P<words>[^\[\]]+)\]{_ATTRIBUTES.pattern}")
_ANCHOR = re.compile(r"#(?P<anchor>[^\s{}]+)")
# A backslash at the end of a paragraph is no line break and should not be printed.
_TRAILING_BREAK = re.compile(r"(?<!\\)(?:\\\\)*\\$")
_ALLOWED_TAG = re.compile(r"<(?P<end>/?)(?P<name>br|sub|sup)\s*/?>", re.IGNORECASE)
_URL = re.compile(r"https?://[^\s<>\"“”]*[^\s<>\"“”.,;:!?'*_~)\]]")
_TASKS = {"[ ] ": "☐ ", "[x] ": "☑ ", "[X] ": "☑ "}


class Heading(NamedTuple):
    """One heading for the table of contents; ``text`` is HTML without tags."""

    level: int
    anchor: str
    text: str


class RenderedHtml(NamedTuple):
    """Unsanitised HTML and its headings."""

    html: str
    headings: list[Heading]


def render(
    text: str, prefix: str, pictures: Collection[str], *, level: int = _SECTION_LEVEL
) -> RenderedHtml | None:
    """Render a text with ``prefix`` on all ids; return None if nested too deeply.

    ``level`` is that of the heading above the text.
    """
    notes: dict[str, str] = {}

    def extract_note(match: re.Match[str]) -> str:
        if match["label"] is None or match["label"] in notes:
            return match[0]
        notes[match["label"]] = _INDENT.sub("", match["text"])
        return ""

    text = without_placeholders(text)
    section = _SectionRenderer(prefix, pictures, notes, level)
    try:
        return section.render(
            syntax.FOOTNOTE_DEFINITION.sub(extract_note, _without_comments(text))
        )
    except _TooDeepError:
        return None


def markdown_parser() -> MarkdownIt:
    """Return the parser for hand-written Markdown, without footnote support."""
    options = {"maxNesting": _MAX_DEPTH, "xhtmlOut": False}
    parser = MarkdownIt("commonmark", options).enable(["table", "strikethrough"])
    keep_signs_in_words(parser)
    return parser.disable("html_block")


class _TooDeepError(Exception):
    """The text is nested too deeply to render."""


@dataclass(slots=True)
class _SectionRenderer:
    """The state of rendering one section: its anchors, footnotes and headings."""

    prefix: str
    pictures: Collection[str]
    notes: MutableMapping[str, str]
    level: int
    parser: MarkdownIt = field(default_factory=markdown_parser)
    env: dict[str, Any] = field(default_factory=dict)
    anchors: set[str] = field(default_factory=set)
    cited: dict[str, int] = field(default_factory=dict)
    headings: list[Heading] = field(default_factory=list)

    def render(self, text: str) -> RenderedHtml:
        self.parser.inline.ruler.before("link", "note", self._note)
        self.parser.block.ruler.at("reference", _reference)
        parts = [self._html(text).strip()]
        if self.notes:
            parts.append('<div class="footnote">\n<hr>\n<ol>')
            parts += self._notes()
            parts.append("</ol>\n</div>")
        return RenderedHtml("\n".join(parts), self.headings)

    def _html(self, text: str) -> str:
        tokens = self.parser.parse(as_markdown(text), self.env)
        if any(token.level >= _MAX_DEPTH - 1 for token in tokens):
            raise _TooDeepError
        self._adjust_headings(tokens)
        for at, token in enumerate(tokens):
            if token.type == "inline":
                children = self._line(token.children or [])
                if _TRAILING_BREAK.search(token.content) and children:
                    children[-1].content = children[-1].content.removesuffix("\\")
                is_item = at > 1 and tokens[at - 2].type == "list_item_open"
                token.children = _with_task(children) if is_item else children
            elif token.type == "fence" and " " in token.info.strip():
                # Several words after the fence are content, not a language name.
                token.content = f"{token.info}\n{token.content}"
                token.info = ""
        for token in tokens:
            for child in token.children or ():
                self._prefix_local_link(child)
        framed = list(self._wrap_tables(tokens))
        return str(self.parser.renderer.render(framed, self.parser.options, self.env))

    # --- Headings: demoted below the section's own, each with an id ---

    def _adjust_headings(self, tokens: Sequence[Token]) -> None:
        starts = [at for at, token in enumerate(tokens) if token.type == "heading_open"]
        top = min((int(tokens[at].tag[1]) for at in starts), default=7)
        before = self.level
        for at in starts:
            # Never skip a level (WCAG 1.3.1).
            level = int(tokens[at].tag[1]) + max(0, self.level + 1 - top)
            before = min(level, before + 1, 6)
            tokens[at].tag = tokens[at + 2].tag = f"h{before}"
            anchor, words = self._anchor_and_text(tokens[at + 1])
            tokens[at].attrSet("id", self.prefix + anchor)
            tokens[at].meta["words"] = escape(words)
            self.headings.append(Heading(before, self.prefix + anchor, escape(words)))

    def _anchor_and_text(self, line: Token) -> tuple[str, str]:
        """Return a heading's unique id and its text."""
        children = line.children or []
        anchor = ""
        last = children[-1] if children else None
        if last is not None and last.type == "text":
            match = re.search(rf"\s*{_ATTRIBUTES.pattern}\s*$", last.content)
            if match:
                last.content = last.content[: match.start()]
                explicit = _ANCHOR.search(match["content"])
                anchor = explicit["anchor"] if explicit else ""
        words = "".join(child.content for child in children if not child.nesting)
        if not anchor or anchor in self.anchors:
            anchor = unique(slug(words) or "heading", self.anchors)
        self.anchors.add(anchor)
        return anchor, words

    # --- Inline content ---

    def _line(self, children: Sequence[Token]) -> list[Token]:
        tokens: list[Token] = []
        tags = _allowed_tags(children)
        is_linked = False
        for at, child in enumerate(children):
            if child.type in {"link_open", "link_close"}:
                is_linked = child.type == "link_open"
                tokens.append(child)
            elif child.type == "html_inline":
                tokens.append(tags.get(at) or _text(child.content))
            elif child.type == "note":
                tokens.append(Token("html_inline", "", 0, content=child.content))
            elif child.type == "image":
                tokens += self._picture(child)
            elif child.type == "text":
                follows_element = bool(tokens) and tokens[-1].type in _TAKES_ATTRIBUTES
                words = _without_attributes(
                    child.content, follows_element=follows_element
                )
                tokens += [_text(words)] if is_linked else _with_links(words)
            else:
                tokens.append(child)
        return tokens

    def _picture(self, image: Token) -> list[Token]:
        """Return one of the paper's images, or else a link: the page loads nothing."""
        source = str(image.attrGet("src") or "")
        if source in self.pictures:
            return [image]
        is_inside = source.startswith("data:")
        return _link(
            source, image.content.strip() or ("Picture" if is_inside else source)
        )

    def _prefix_local_link(self, child: Token) -> None:
        target = str(child.attrGet("href") or "")
        if target.startswith("#") and target[1:] in self.anchors:
            child.attrSet("href", f"#{self.prefix}{target[1:]}")

    # --- Tables ---

    def _wrap_tables(self, tokens: Sequence[Token]) -> Iterator[Token]:
        """Wrap each table so that a wide one scrolls, including by keyboard."""
        label = "Table"
        for token in tokens:
            if token.type == "heading_open":
                label = f"Table: {token.meta['words']}"
            if token.type == "table_open":
                frame = f'aria-label="{label}" class="table" role="region" tabindex="0"'
                yield _raw(f"<div {frame}>")
            yield token
            if token.type == "table_close":
                yield _raw("</div>")

    # --- Footnotes ---

    def _note(self, state: StateInline, silent: bool) -> bool:  # noqa: FBT001 - a rule
        match = syntax.FOOTNOTE_MARK.match(state.src, state.pos)
        if match is None or match["label"] not in self.notes:
            return False
        if not silent:
            state.push("note", "", 0).content = self._reference(match["label"])
        state.pos = match.end()
        return True

    def _reference(self, label: str) -> str:
        times = self.cited[label] = self.cited.get(label, 0) + 1
        number = list(self.cited).index(label) + 1
        name = escape(label)
        suffix = "" if times == 1 else str(times)
        return (
            f'<sup id="{self.prefix}fnref{suffix}:{name}"><a class="footnote-ref" '
            f'href="#{self.prefix}fn:{name}">{number}</a></sup>'
        )

    def _notes(self) -> Iterator[str]:
        """Yield the footnotes in numerical order; one may cite another."""
        seen: set[str] = set()
        while remaining := [
            name for name in (*self.cited, *self.notes) if name not in seen
        ]:
            label = remaining[0]
            seen.add(label)
            self.cited.setdefault(label, 0)
            body = self._html(self.notes[label]).rstrip()
            name = escape(label)
            number = list(self.cited).index(label) + 1
            back = (
                f'&#160;<a class="footnote-backref" href="#{self.prefix}fnref:{name}" '
                f'title="Jump back to footnote {number} in the text">&#8617;</a>'
            )
            end = "</p>" if body.endswith("</p>") else ""
            text = f"{body.removesuffix('</p>')}{back}{end}"
            yield f'<li id="{self.prefix}fn:{name}">\n{text}\n</li>'


_TAKES_ATTRIBUTES = {"image", "link_close", "code_inline"}


def _without_comments(text: str) -> str:
    """Remove HTML comments, except inside code."""
    parts = []
    at = 0
    while match := _CODE_OR_COMMENT.search(text, at):
        end = match.end()
        if match["code"] is None:
            end = text.find("-->", end) + len("-->")
            if end < match.end():
                break  # unclosed, so it is text
        parts += [text[at : match.start()], match["code"] or ""]
        at = end
    return "".join([*parts, text[at:]])


def _reference(
    state: StateBlock,
    start: int,
    end: int,
    silent: bool,  # noqa: FBT001 - a rule
) -> bool:
    """Parse a link definition, but not a footnote or a bracketed word."""
    line = state.src[state.bMarks[start] + state.tShift[start] : state.eMarks[start]]
    is_address = _TARGET.match(line) or not line.partition("]:")[2].strip()
    return bool(is_address) and reference(state, start, end, silent)


def _allowed_tags(children: Sequence[Token]) -> dict[int, Token]:
    """Return the allowed tags by token index, ignoring unpaired ones."""
    tags: dict[int, Token] = {}
    stack: list[tuple[int, str]] = []
    for at, child in enumerate(children):
        match = (
            _ALLOWED_TAG.fullmatch(child.content)
            if child.type == "html_inline"
            else None
        )
        if match is None:
            continue
        name = match["name"].lower()
        if name == "br":
            tags[at] = Token("hardbreak", "br", 0)
        elif not match["end"]:
            stack.append((at, name))
        elif stack and stack[-1][1] == name:
            start, _ = stack.pop()
            tags[start] = Token(f"{name}_open", name, 1)
            tags[at] = Token(f"{name}_close", name, -1)
    return tags


def _without_attributes(text: str, *, follows_element: bool) -> str:
    if "{" not in text:
        return text
    if follows_element and (match := _ATTRIBUTES.match(text)):
        text = text[match.end() :]
    return _SPAN.sub(lambda match: match["words"], text)


def _with_links(text: str) -> list[Token]:
    """Return text tokens with bare URLs turned into links."""
    tokens = []
    end = 0
    for match in _URL.finditer(text):
        tokens += [_text(text[end : match.start()]), *_link(match[0], match[0])]
        end = match.end()
    return [*tokens, _text(text[end:])]


def _with_task(children: list[Token]) -> list[Token]:
    first = children[0] if children else None
    if first is not None and (box := _TASKS.get(first.content[:4])):
        children[0] = _text(box + first.content[4:])
    return children


def _link(address: str, words: str) -> list[Token]:
    opening = Token("link_open", "a", 1, attrs={"href": address})
    return [opening, _text(words), Token("link_close", "a", -1)]


def _text(content: str) -> Token:
    return Token("text", "", 0, content=content)


def _raw(content: str) -> Token:
    """Return a token of trusted HTML."""
    return Token("html_block", "", 0, content=content)
