"""What readers see of a text in Markdown, as lines of plain words."""

import re
from collections.abc import Iterator, Sequence
from functools import cache

lazy from markdown_it import MarkdownIt
lazy from markdown_it.token import Token

from bot.domain.whitepaper.markup import syntax
lazy from templates.whitepaper.documents.handwritten import markdown_parser

PICTURE = "[Picture"
_TAG = re.compile(r"</?su[bp]>")
_BREAK = re.compile(r"<br\s*/?>")
_CITATIONS = re.compile(r"References?: [0-9, ]+")
_REFERENCE_ID = re.compile(r"\{#ref-[0-9]+\}")
_CAPTION = re.compile(
    r"[*_]*(?:(?:Figure|Fig\.|Photo|Picture|Image|Source)[\s\d\\]*[:.]|©)"
)


def is_caption(text: str) -> bool:
    """Whether a paragraph starts as a picture's caption or credit does."""
    return _CAPTION.match(text) is not None


def is_citation_line(line: str) -> bool:
    """Whether a plain line has only the numbers of a practice's references."""
    return _CITATIONS.fullmatch(line) is not None


def plain_line(markdown: str) -> str:
    """Return a heading or a short text on one line."""
    return " ".join(plain_lines(markdown))


def plain_lines(markdown: str) -> list[str]:
    """Return a line for each heading, paragraph, item and row.

    Nothing that would be printed is hidden: a link shows its address, and a footnote
    stands where it is cited.
    """
    notes = dict[str, str]()

    def set_aside(match: re.Match[str]) -> str:
        if match["label"] is None or match["label"] in notes:
            return match[0]
        notes[match["label"]] = " ".join(_lines(" ".join(match["text"].split())))
        return ""

    text = syntax.TRAILING_ID.sub("", _REFERENCE_ID.sub("", markdown))
    text = syntax.FOOTNOTE_DEFINITION.sub(set_aside, text)
    uncited = dict(notes)

    def cite(match: re.Match[str]) -> str:
        uncited.pop(match["label"], None)
        note = notes.get(match["label"])
        return match[0] if note is None else f" [Footnote: {note}]"

    lines = [syntax.FOOTNOTE_MARK.sub(cite, line) for line in _lines(text)]
    return [*lines, *(f"[Footnote: {note}]" for note in uncited.values())]


@cache
def _parser() -> MarkdownIt:
    parser = markdown_parser()
    parser.parse("")  # compile the rules before threads share the parser
    return parser


def _lines(markdown: str) -> Iterator[str]:
    for text in _block_texts(_parser().parse(markdown)):
        lines = (" ".join(line.split()) for line in text.split("\n"))
        yield from filter(None, lines)


def _block_texts(tokens: Sequence[Token]) -> Iterator[str]:
    cells: list[str] | None = None
    bullet = ""
    for token in tokens:
        if token.type == "tr_open":
            cells = []
        elif token.type == "tr_close" and cells is not None:
            yield " · ".join(filter(None, cells)).replace("\n", " ")
            cells = None
        elif token.type == "list_item_open":
            bullet = "• "
        elif token.type == "inline" and cells is not None:
            cells.append(_words(token))
        elif token.type == "inline":
            yield bullet + _words(token)
            bullet = ""
        elif token.type in {"fence", "code_block"}:
            yield f"{token.info}\n{token.content}"


def _words(inline: Token) -> str:
    pieces = list[str]()
    address = ""
    label_start = 0
    for token in inline.children or ():
        if token.type == "link_open":
            address = str(token.attrGet("href") or "")
            if title := token.attrGet("title"):
                address = f"{address}, {title}"
            label_start = len(pieces)
        elif token.type == "link_close":
            label = "".join(pieces[label_start:])
            is_shown = token.markup == "autolink" or address.rstrip("/") in label
            if not is_shown and not address.startswith("#"):
                pieces.append(f" ({address})")
        else:
            pieces.append(_text(token))
    return "".join(pieces)


def _text(token: Token) -> str:
    if token.type == "image":
        source = str(token.attrGet("src") or "")
        # An address outside the paper is printed as a link.
        alt = f"{_words(token)} ({source})" if "/" in source else _words(token)
        is_described = alt not in {"", "Picture"}
        return f"\n{PICTURE}: {alt}]\n" if is_described else f"\n{PICTURE}]\n"
    if token.type == "html_inline":
        return _TAG.sub("", _BREAK.sub("\n", token.content))
    return {"hardbreak": "\n", "softbreak": " "}.get(token.type, token.content)
