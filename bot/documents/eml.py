"""Reads the subject and body of a saved email (.eml), and the text of HTML."""

import re
from email import message_from_bytes, policy
from email.errors import MessageError
from html.parser import HTMLParser

from bot.documents.blocks import as_cell, left_out, link_note
from bot.domain.common.errors import file_error
from bot.domain.common.files.documents import Document, TextBlock, as_text, row
from bot.domain.common.files.encodings import decode

_HEADER = re.compile(rb"^([\w-]+):", re.MULTILINE)
_END_OF_HEADERS = re.compile(rb"\n\r?\n")
# A pasted email has "From:" and "Subject:" too, but none of these.
_TECHNICAL_HEADERS = {b"mime-version", b"message-id", b"received", b"content-type"}
_PASTE_HINT = "Please paste its text instead."
_INVISIBLE = {"title", "style", "script", "template", "noscript"}
_HEADINGS = {f"h{level}": level for level in range(1, 7)}
_BLOCKS = {"p", "div", "li", "ul", "ol", "blockquote", "pre", "dt", "dd", *_HEADINGS}
_HIDDEN = re.compile(r"display\s*+:\s*+none")
_VOID = {"br", "hr", "img", "input", "link", "meta"}
_SPACE = re.compile(r"\s+")


def is_message(data: bytes) -> bool:
    """Return whether a file starts with email headers."""
    head = _END_OF_HEADERS.split(data[:100_000], maxsplit=1)[0]
    names = {name.lower() for name in _HEADER.findall(head)}
    starts = _HEADER.match(head) or head.startswith(b"From ")
    has_sender = names & {b"from", b"subject"}
    return bool(starts and has_sender and names & _TECHNICAL_HEADERS)


def read_message(data: bytes) -> Document:
    """Return the subject as a heading, then the body. Attachments are left out.

    Raises:
        InvalidInputError: it is damaged.
    """
    try:
        message = message_from_bytes(data, policy=policy.default)
        subject = as_text([TextBlock(str(message["subject"] or ""), level=1)])
        body = message.get_body(("html", "plain"))
        names = [part.get_filename("") for part in message.iter_attachments()]
        omissions = (left_out("the attachments", names),) if names else ()
        content = body.get_payload(decode=True) if body else None
        if body is None or not isinstance(content, bytes):
            return Document(source=subject, omissions=omissions)
        try:
            text = content.decode(body.get_content_charset() or "utf-8")
        except LookupError, ValueError:  # mail programs often declare it wrongly
            text = decode(content, _PASTE_HINT).text
    # The header parser raises all of these on malformed input.
    except MessageError, LookupError, ValueError, AttributeError, RecursionError:
        raise file_error(f"This email is damaged. {_PASTE_HINT}") from None
    if body.get_content_subtype() == "html":
        text = read_html(text)
    return Document(source=f"{subject}\n\n{text}", omissions=omissions)


def read_html(html: str) -> str:
    """Return the visible text of an HTML page."""
    reader = _HtmlReader()
    try:
        reader.feed(html)
        reader.close()
    # html.parser raises these for a malformed declaration.
    except AssertionError, ValueError:
        raise file_error(f"This file is damaged. {_PASTE_HINT}") from None
    reader.end_row()
    return as_text(reader.blocks)


class _HtmlReader(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.blocks: list[TextBlock] = []
        self._text: list[str] = []
        self._level = self._lists = 0
        self._is_item = False
        self._hidden: list[str] = []
        self._link = ("", 0)  # the address, and where its label starts in the text
        self._cells: list[int] = []  # where each cell of this row starts in the blocks

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        if self._hidden:
            if tag == self._hidden[0]:
                self._hidden.append(tag)
        elif tag in _INVISIBLE or _HIDDEN.search(values.get("style", "")):
            if tag not in _VOID:
                self._hidden.append(tag)
        elif tag == "br":
            self._text.append("\n")
        elif tag == "a":
            self._link = values.get("href", ""), len(self._text)
        elif tag in {"td", "th"}:
            self._end_block()
            self._cells.append(len(self.blocks))
        elif tag in {"tr", "table"}:
            self._end_block()
            self._cells = []  # a row that holds a table is only there for the layout
        elif tag in _BLOCKS:
            self._start_block(tag)

    def _start_block(self, tag: str) -> None:
        self._end_block()
        self._level = _HEADINGS.get(tag, 0)
        if tag in {"ul", "ol"}:
            self._lists += 1
        self._is_item = self._is_item or tag == "li"

    def handle_endtag(self, tag: str) -> None:
        if self._hidden:
            if tag == self._hidden[0]:
                self._hidden.pop()
        elif tag == "a" and self._link[0]:
            address, start = self._link
            self._text.append(link_note("".join(self._text[start:]), address))
            self._link = "", 0
        elif tag in {"tr", "table"}:
            self.end_row()
        elif tag in _BLOCKS:
            self._end_block()
            self._level = 0
            self._is_item = False
            if tag in {"ul", "ol"} and self._lists:
                self._lists -= 1

    def handle_data(self, data: str) -> None:
        if not self._hidden:
            self._text.append(_SPACE.sub(" ", data))

    def end_row(self) -> None:
        self._end_block()
        starts = self._cells
        self._cells = []
        if len(starts) > 1:
            spans = zip(starts, [*starts[1:], None], strict=True)
            cells = [as_cell(self.blocks[start:end]) for start, end in spans]
            self.blocks[starts[0] :] = [row(cells)]

    def _end_block(self) -> None:
        text = "".join(self._text)
        self._text = []
        if text.strip():
            depth = max(self._lists, 1) if self._is_item else 0
            self.blocks += [
                TextBlock(part, level=self._level, depth=depth)
                for part in text.replace("\n \n", "\n\n").split("\n\n")
            ]
