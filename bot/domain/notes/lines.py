"""Turns pasted text, Markdown or an extracted document into lines with structure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from bot.domain.notes.vocabulary import fold
from bot.domain.text import clean_with_tabs

_SPACES = re.compile(r"[^\S\n\t]")
_QUOTE = re.compile(r"(?: {0,3}> ?)+")
_HEADING = re.compile(r"(#{1,6})\s+|(={1,6})\s*(?=[^=]+=+$)")
_BULLET = re.compile(
    r"(?:[-*+o\u2013\u2014]\s+|[•◦▪▫■●○‣·➢➔→❖]\s*|[-=]>\s*|-(?=[^\W\d])"
    r"|(?P<number>\(?\d{1,2}(?:\.\d{1,2}){0,3}[.)]|\d{1,2}(?:\.\d{1,2}){1,3}|[a-z][.)])\s+)"
)
_CHECKBOX = re.compile(
    r"(?:\[ ?\]|[☐❑◻□⬜]|:white_(?:large_)?square:"
    r"|(?P<done>\[[xX✓]\]|[☑☒✅✓✔]|:(?:white_check|heavy_check)_mark:))\ufe0f?\s*"
)
_RULE = re.compile(r"[-=_*~ ]{3,}")
_TABLE_RULE = re.compile(r"[-:| +]+")
_BOLD = re.compile(r"([*_]{1,3})[^*_]+\1:?")
_STRUCK = re.compile(r"~~?[^~]{4,}~|<(?:s|del|strike)>")
_LINK = re.compile(r"!?\[([^\[\]]{0,300})\]\((?:https?:|mailto:|[#./])[^()\s]{0,500}\)")
_MARKUP = re.compile(
    r"\*+|`+|~~|(?<!\w)[_~]++(?=\S)|(?<=[^\s_~])[_~]++(?!\w)|\\(?=[^\w\s])"
    r"|</?(?:b|i|u|s|em|strong|del|strike|span|p|li|ul)\b[^<>]{0,200}>"
)
_BREAK = re.compile(r"<br ?/?>|&nbsp;")
_LABEL = re.compile(r"[^:.]{1,40}:(?:\s|$)|[<\[@]")
_WRAPPED = range(55, 125)
_LONGEST_TITLE = 70


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A heading, list item, table row or paragraph, without its markup.

    ``level`` is 1 to 6 for a marked heading. ``checked`` is None without a check box.
    ``is_apart`` means that a blank line comes before it. ``label`` is what stood
    before the text, as in "Present: ...".
    """

    text: str
    label: str = ""
    indent: int = 0
    level: int = 0
    is_bullet: bool = False
    is_numbered: bool = False
    is_bold: bool = False
    is_struck: bool = False
    is_apart: bool = False
    checked: bool | None = None
    cells: tuple[str, ...] = ()

    @property
    def folded(self) -> str:
        """The text as the vocabulary's patterns expect it."""
        return fold(self.text)

    @property
    def is_title(self) -> bool:
        """Whether it is a heading, or looks like one."""
        stands_out = self.is_bold or self.text.endswith(":") or self.text.isupper()
        is_short = len(self.text) <= _LONGEST_TITLE
        return bool(self.level) or (stands_out and is_short and not self.cells)


def normalised(text: str) -> str:
    """Return the text with plain line ends and spaces, and its tabs."""
    return _SPACES.sub(" ", clean_with_tabs(text))


def read_lines(text: str) -> list[Line]:
    """Return the lines of a normalised text; wrapped lines are joined again."""
    groups: list[list[Line]] = []
    width = 0
    for line, length in _physical_lines(text):
        if not line.text:  # an underline makes a heading of the line above
            if groups and len(groups[-1]) == 1 and not groups[-1][0].is_bullet:
                groups[-1] = [replace(groups[-1][0], level=line.level)]
        elif groups and _continues(groups[-1][0], groups[-1][-1], line, width):
            groups[-1].append(line)
        else:
            groups.append([line])
        width = length
    return [
        replace(group[0], text=" ".join(line.text for line in group))
        for group in groups
    ]


def _physical_lines(text: str) -> Iterator[tuple[Line, int]]:
    is_apart = True
    for raw in text.split("\n"):
        content = raw[quote.end() :] if (quote := _QUOTE.match(raw)) else raw
        bare = content.strip()
        if _RULE.fullmatch(bare):
            if not is_apart and bare[0] in "=-":
                yield Line(text="", level=1 if bare[0] == "=" else 2), 0
            is_apart = True
        elif not bare:
            is_apart = True
        elif not _TABLE_RULE.fullmatch(bare):
            line = _line(content, is_apart=is_apart)
            if line.text:
                yield line, len(content)
                is_apart = False


def _line(raw: str, *, is_apart: bool) -> Line:
    text = raw.strip()
    indent = len(raw[: len(raw) - len(raw.lstrip())].expandtabs(4))
    heading = _HEADING.match(text)
    if heading:
        text = text[heading.end() :].rstrip("#= ")
    bullet = _BULLET.match(text)
    text = text[bullet.end() :] if bullet else text
    box = _CHECKBOX.match(text)
    text = text[box.end() :] if box else text
    cells: list[str] = []
    if text.startswith("|") or (text.count(" | ") > 1 and not bullet):
        cells = re.split(r"(?<!\\)\|", text.removeprefix("|").removesuffix("|"))
    elif "\t" in text and not (bullet or heading):
        cells = text.split("\t")
    return Line(
        text=_plain(text) if not cells or any(map(str.strip, cells)) else "",
        indent=indent + (2 if raw.lstrip()[:2] in {"◦ ", "○ ", "o "} else 0),
        level=len(heading[1] or heading[2]) if heading else 0,
        is_bullet=bool(bullet or box) and not heading,
        is_numbered=bool(bullet and bullet["number"]),
        is_bold=bool(_BOLD.fullmatch(text)),
        is_struck=bool(_STRUCK.match(text)),
        is_apart=is_apart,
        checked=bool(box["done"]) if box else None,
        cells=tuple(map(_plain, cells)),
    )


def _plain(text: str) -> str:
    return " ".join(_MARKUP.sub("", _LINK.sub(r"\1", _BREAK.sub(" ", text))).split())


def _continues(first: Line, last: Line, line: Line, width: int) -> bool:
    """Whether a line is the rest of the one before, which was ``width`` long."""
    if line.is_apart or line.is_bullet or line.level or line.cells:
        return False
    if first.level or first.cells or last.is_bold or last.text.endswith(":"):
        return False
    if _LABEL.match(line.text) and not line.text.startswith("http"):
        return False
    if first.is_bullet and line.indent > first.indent:
        return True
    is_open = not last.text.endswith((".", "!", "?", ")"))
    ends_in_joiner = last.text.endswith((",", " and", " the", " to", " of", " with"))
    return (
        width in _WRAPPED and is_open and (ends_in_joiner or not line.text[0].isupper())
    )
