"""Parses Markdown into blocks, and gives those that render alike the same key."""

import re
import unicodedata
from dataclasses import dataclass
from functools import cache
from itertools import pairwise
from typing import NamedTuple

lazy from markdown_it import MarkdownIt

from bot.domain.whitepaper.markup import syntax
lazy from templates.whitepaper.documents import handwritten

LIST_MARK = r"(?:[-*+]|\d+[.)]) "
# Lines that can be parsed on their own; most are a single one, and need no parser.
_CHUNK = re.compile(
    rf"(?:(?s:{syntax.FENCED_CODE})|^.+)(?:\n(?![ \t]*(?:```|~~~)).+"
    rf"|\n+(?s:{syntax.FENCED_CODE.replace('fence', 'inner')})"
    rf"|\n+(?=[ \t]|{LIST_MARK}).+)*",
    re.MULTILINE,
)
_NOTE = re.compile(r"\\?\[\^\S+\]:")
_HARD_BREAK = re.compile(r"(?:  |\\)\n *\S")
_QUOTES = {"“": '"', "”": '"', "\u2018": "'", "\u2019": "'"}
_ASCII = str.maketrans(_QUOTES | {"\u2013": "--", "—": "---", "…": "..."})
_AUTOLINK = re.compile(r'<a href="(?:mailto:)?([^"]*)">\1</a>')
_INVISIBLE = re.compile(r'</p>|(?<=<li>)\n<p>| style="text-align:left"')
# The paper prints a line that starts with a pasted bullet as a list item.
_CODE_OR_SPACE = re.compile(r"(?s)(<pre>.*?</pre>|\n•)|[ \n]+")


class Source(NamedTuple):
    """A top-level block as it was typed, and the blank space before it."""

    gap: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Meaning:
    """Compares a file with its draft, ignoring what a program took from all of it."""

    has_lost_breaks: bool
    has_lost_typography: bool

    @classmethod
    def between(cls, text: str, draft: str) -> Meaning:
        """Note whether all line breaks, or most curly quotes and dashes, are gone."""
        old = set(draft.split())
        new = set(text.split())
        added = new - old
        typeset = {word for word in old if word.translate(_ASCII) != word}
        flattened = {word for word in typeset if word.translate(_ASCII) in added}
        return cls(
            has_lost_breaks=not _HARD_BREAK.search(text) and "  \n" in draft,
            has_lost_typography=len(flattened) > len(typeset & new),
        )

    def of(self, block: str) -> str:
        """Return a block's HTML, without the differences that no reader sees."""
        html = _parser().render(self.characters(block))
        html = _INVISIBLE.sub("", _AUTOLINK.sub(r"\1", html))
        if self.has_lost_breaks:
            html = html.replace("<br>\n", " ")
        html = _CODE_OR_SPACE.sub(lambda match: match[1] or " ", html)
        return html.replace(" </li>", "</li>").strip()

    def characters(self, text: str) -> str:
        """Return a text with one spelling for each character."""
        if self.has_lost_typography:
            text = text.translate(_ASCII)
        # Pandoc puts a non-breaking space after an abbreviation.
        return unicodedata.normalize("NFC", text).replace(".\xa0", ". ")


def sources(text: str) -> list[Source]:
    """Split a text into its blocks; a whole list is one, and so is each footnote."""
    blocks = []
    done = 0
    for match in _CHUNK.finditer(text):
        chunk = match[0]
        for piece in _split(chunk) if "\n" in chunk else [chunk]:
            if block := piece.rstrip(" \t\n"):
                start = text.index(block, done)
                blocks.append(Source(text[done:start], block))
                done = start + len(block)
    return blocks


def _split(chunk: str) -> list[str]:
    lines = chunk.split("\n")
    tokens = _parser("inline").parse(chunk)
    starts = {token.map[0] for token in tokens if token.map and not token.level}
    starts |= {at for at, line in enumerate(lines) if _NOTE.match(line)}
    bounds = sorted({0, *starts, len(lines)})
    return ["\n".join(lines[start:end]) for start, end in pairwise(bounds)]


@cache
def _parser(*skipped: str) -> MarkdownIt:
    parser = handwritten.markdown_parser().enable("html_block")
    parser.disable(["reference", *skipped])  # so that a link's definition is compared
    parser.parse("*a*")  # compile the rules before threads share the parser
    return parser
