"""Finds the key messages in the paper's summary. None is ever reworded or cut."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.common.text import normalise_line
from bot.domain.whitepaper.prose import SPELLED_NUMBER, sentences
from templates.whitepaper.documents.pages import parse_html
from templates.whitepaper.documents.sanitised_html import render_handwritten

_TITLE = "Key messages"
_KEY_HEADING = re.compile(r"Key messages?\W*", re.IGNORECASE)
_MESSAGES_LEAD_IN = re.compile(
    rf"(?:our |the )?(?:(?:{SPELLED_NUMBER}) )?(?:key |main )?messages\W*",
    re.IGNORECASE,
)
_NEWS = "What is new since version "
_RESULTS = "Reported results"
_HEADINGS = {"h1", "h2", "h3", "h4", "h5", "h6"}
_MAX_TITLE = 150


class Message(NamedTuple):
    """A statement, with the heading and the words that introduce it.

    They matter: "We advise against:" reverses the meaning of a list.
    """

    heading: str
    introduction: str
    statement: str
    explanation: str = ""


def blocks_of(markdown: str) -> list[HtmlElement]:
    """Return a text's headings, paragraphs and lists."""
    return [*parse_html(render_handwritten(markdown, "slides").html).elements()]


def plain(node: HtmlElement | str) -> str:
    """Return the text without struck-out words and footnote marks."""
    if isinstance(node, str):
        return node
    if node.tag in {"s", "del"} or node.kind.startswith("footnote-"):
        return ""
    if node.tag in {"ul", "ol"}:
        return "".join(f"\n• {_line(item)}" for item in node.elements())
    text = "".join(map(plain, node.children))
    return f"^{text}" if text.isdigit() and node.tag == "sup" else text


def find(blocks: Sequence[HtmlElement]) -> list[Message]:
    """Return the list items and paragraphs that stand out."""
    blocks = [block for block in blocks if not plain(block).startswith(_NEWS)]
    marked = [item for item in _marked(blocks) if item.statement]
    declared = [item for item in marked if _KEY_HEADING.fullmatch(item.heading)]
    others = [
        item._replace(heading=item.heading or _TITLE)
        for item in marked
        if item.heading != _RESULTS
    ]
    return declared or others


def opening(printed: str, written: str) -> list[str]:
    """Return the editors' own paragraphs before the first heading or message."""
    own = {*map(_line, blocks_of(written))}
    texts: list[str] = []
    blocks = blocks_of(printed)
    for block in blocks:
        text = _line(block)
        if text.startswith(_NEWS):
            continue
        if block.tag in {"ul", "ol"}:
            del texts[-1:]  # a lead-in is shown with its list
        if block.tag != "p" or _bold_opening(block) or text.endswith(":"):
            break
        texts.append(text)
    texts = [text for text in texts if text in own]
    if texts and any(item.introduction == texts[-1] for item in find(blocks)):
        # The last sentence is shown above the messages.
        texts[-1] = " ".join(sentences(texts[-1])[:-1])
    return [*filter(None, texts)]


def _marked(blocks: Sequence[HtmlElement]) -> Iterator[Message]:
    heading = ""
    introduction = ""
    for block in blocks:
        text = _line(block)
        if block.tag in _HEADINGS:
            heading = text
            introduction = ""
        elif block.tag in {"ul", "ol"}:
            for item in block.elements():
                yield _under_lead_in(Message(heading, introduction, *_split(item)))
            introduction = ""
        elif block.tag == "p" and _bold_opening(block) and not text.endswith(":"):
            message = Message(heading, introduction, *_split(block))
            yield _under_lead_in(message) if introduction.endswith(":") else message
        elif block.tag == "p":
            introduction = text


def _under_lead_in(message: Message) -> Message:
    """Title a list by its lead-in: a list of false claims is no "Key messages"."""
    if message.heading or not message.introduction:
        return message
    lead_in = sentences(message.introduction)[-1]
    if _MESSAGES_LEAD_IN.fullmatch(lead_in):
        return message
    if len(lead_in) > _MAX_TITLE:
        return message._replace(heading="Summary")
    return message._replace(heading=lead_in, introduction="")


def _split(block: HtmlElement) -> tuple[str, str]:
    text = _line(block)
    statement = _bold_opening(block) or text
    return statement, text.removeprefix(statement).strip()


def _bold_opening(block: HtmlElement) -> str:
    """Return the first sentence or label, if all of it is bold."""
    bold = next(map(_line, block.find("strong")), "")
    is_whole = bold.endswith((".", "!", "?", ":"))
    return bold if is_whole and _line(block).startswith(bold) else ""


def _line(block: HtmlElement) -> str:
    return normalise_line(plain(block))
