"""What a new practice starts from: its cluster's details, a message or a file."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import fields, replace
from typing import Any

from bot.domain.clusters import Cluster
from bot.domain.encodings import text_of
from bot.domain.errors import InvalidInputError
from bot.domain.practices.checks import LIMITS, MAX_LINKS, is_web_link, with_region
from bot.domain.practices.choices import Scope
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.practice import Practice
from bot.domain.practices.texts import plain_document, with_document
from bot.domain.practices.values import FORMATTABLE, PracticeContent
from bot.domain.rich_text import (
    Block,
    BlockKind,
    Document,
    Span,
    from_markdown,
    from_slack,
    readable,
    tidy,
)
from bot.domain.rich_text.blocks import Names
from bot.domain.text import MENTION, decode_slack, digest

_EMPTY = PracticeContent()


def beginning(cluster: Cluster | None) -> PracticeContent:
    """Return what is likely to be true of a practice of this cluster."""
    if cluster is None:
        return _EMPTY
    is_known = cluster.scope in {*Scope}
    return PracticeContent(
        organisation=cluster.name,
        country=cluster.country,
        language=cluster.language,
        nuts=cluster.nuts,
        nuts_name=cluster.nuts_name,
        nuts_version=cluster.nuts_version,
        scope=Scope(cluster.scope) if cluster.scope and is_known else None,
    )


def laid_over(content: PracticeContent, below: PracticeContent) -> PracticeContent:
    """Return a text that says what ``content`` says, and else what stands below."""
    said = {
        each.name: getattr(content, each.name)
        for each in fields(PracticeContent)
        if getattr(content, each.name) != getattr(_EMPTY, each.name)
    }
    if content.nuts is not None:
        said |= {"nuts_name": content.nuts_name, "nuts_version": content.nuts_version}
    said["formatted"] = tuple(
        name
        for name in FORMATTABLE
        if name in (content if name in said else below).formatted
    )
    return replace(below, **said)


def with_defaults(
    content: PracticeContent, cluster: PracticeContent
) -> PracticeContent:
    """Return the content, completed by the details of its author's cluster.

    The cluster's region is left out when the text names a place or another country.
    """
    if content.nuts_name or content.country not in {None, cluster.country}:
        cluster = replace(with_region(cluster, None), scope=None)
    return laid_over(content, cluster)


Json = Mapping[str, Any]
# What people write; the others only tell that something happened in the channel
# (https://docs.slack.dev/reference/events/message).
_WRITTEN = {None, "thread_broadcast", "file_share", "me_message", "bot_message"}
_MOST_NAMES = 20
# Drafts made from a text continue in the short form, all others in the long one.
_FROM_TEXT = "text-"
_NO_TEXT = "There is no text in this message that I could make a practice of."


def nonce_of_text(text: str, *, person_id: int) -> str:
    """Return the nonce that makes the same text from the same person one draft."""
    return _FROM_TEXT + _hashed(text, str(person_id))[len(_FROM_TEXT) :]


def is_from_text(draft: Practice) -> bool:
    """Whether a draft was made from a text, a document or a message."""
    return (draft.nonce or "").startswith(_FROM_TEXT)


def nonce_of_file(content: str, *, person_id: int, place: int) -> str:
    """Return what makes the same file, taken in by the same person, the same draft."""
    return _hashed("file", content, str(person_id), str(place))


def mentioned(message: Json) -> tuple[str, ...]:
    """Return the ids of the people whom a message names."""
    found = [each[1] for each in MENTION.finditer(str(message.get("text") or ""))]
    found += _users(message.get("blocks") or ())
    return tuple(dict.fromkeys(found))[:_MOST_NAMES]


def document_of_message(message: Json, names: Names = lambda _: None) -> Document:
    """Return what somebody wrote in a Slack message.

    Raises:
        InvalidInputError: there is no text in it.
    """
    document = _document(message, names)
    if not document or message.get("subtype") not in _WRITTEN:
        raise InvalidInputError({"message": _NO_TEXT})
    return document


def practice_from(document: Document, permalink: str = "") -> PracticeContent:
    """Return what a formatted text says about a practice, with a link to its message.

    The description keeps its formatting, unless headings divide it among the fields.
    """
    content = extract_practice(readable(document))
    rest = _without_title(document, content.title)
    if _words(readable(rest)) == _words(content.description):
        content = with_document(content, "description", rest)
    if is_web_link(permalink):
        content = replace(content, links=(*content.links[: MAX_LINKS - 1], permalink))
    return content


def _hashed(*parts: str) -> str:
    return digest("\n".join(parts))[:40]


def _users(value: Any) -> Iterator[str]:
    if isinstance(value, Mapping):
        if value.get("type") == "user" and value.get("user_id"):
            yield str(value["user_id"])
        yield from _users(list(value.values()))
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _users(item)


def _document(message: Json, names: Names) -> Document:
    """Return what was written: in Slack's editor, else as text with its signs."""
    rich = [
        block
        for block in message.get("blocks") or ()
        if block.get("type") == "rich_text"
    ]
    found = tidy(part for block in rich for part in from_slack(block, names))
    if found:
        return found
    text = MENTION.sub(
        lambda mention: f"@{names(mention[1]) or 'member'}",
        str(message.get("text") or ""),
    )
    return tidy([Block(spans=(Span(decode_slack(text)),))])


def _words(text: str) -> list[str]:
    return re.findall(r"\w+", text)


def _without_title(document: Document, title: str) -> Document:
    """Return the document without its first line, if that is the title."""
    first = document[0]
    line = first.text.partition("\n")[0]
    if first.kind is not BlockKind.PARAGRAPH or _words(line) != _words(title):
        return document
    spans, length = [], len(line)
    for span in first.spans:
        spans.append(replace(span, text=span.text[length:]))
        length = max(0, length - len(span.text))
    return tidy((replace(first, spans=tuple(spans)), *document[1:]))


# Four bytes for each character that fits, and as much again for signs and links.
MAX_BYTES = 8 * LIMITS["description"]
_MARKDOWN = {"md", "markdown"}
_PLAIN = {"txt", "text"}
_SAVE_AS = "Please save it as Markdown (.md) or as plain text (.txt)."


def require_text_file(name: str, size: int) -> None:
    """Let pass a file that may hold a text, judged by its name and size in bytes.

    Raises:
        InvalidInputError: it has another ending, or is too large.
    """
    if _ending(name) not in _MARKDOWN | _PLAIN:
        raise _refused(f"I read texts that end in .md or .txt. {_SAVE_AS}")
    if size > MAX_BYTES:
        raise _refused(
            f"This file has {size / 1000:,.0f} kB; up to {MAX_BYTES // 1000} kB fit. "
            "Please shorten it."
        )


def read_text_file(name: str, data: bytes) -> Document:
    """Return the text of a file, formatted where it is Markdown.

    Raises:
        InvalidInputError: it is no text, whatever its name says, or too long or empty.
    """
    require_text_file(name, len(data))
    text = text_of(data, _SAVE_AS)
    is_markdown = _ending(name) in _MARKDOWN
    document = from_markdown(text) if is_markdown else plain_document(text)
    length, limit = len(readable(document)), LIMITS["description"]
    if not length:
        raise _refused("There is no text in this file.")
    if length > limit:
        raise _refused(f"That is {length:,} characters; {limit:,} fit here.")
    return document


def _ending(name: str) -> str:
    return name.rpartition(".")[2].lower() if "." in name else ""


def _refused(sentence: str) -> InvalidInputError:
    return InvalidInputError({"file": sentence})
