"""Initial content for a new practice: from its cluster, a message or a file."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, fields, replace
from typing import Any

from bot.domain.common.errors import InvalidInputError, file_error
from bot.domain.common.files.encodings import decode_unambiguous
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    from_markdown,
    from_slack,
    tidy,
    to_plain_text,
)
from bot.domain.common.rich_text.blocks import NameLookup
from bot.domain.common.text import MENTION, decode_slack, digest
from bot.domain.group.clusters import Cluster
from bot.domain.practices.content import GeographicScope, PracticeContent
from bot.domain.practices.corrections import with_texts_of
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.models import Practice
from bot.domain.practices.texts import plain_document, readable_text, with_document
from bot.domain.practices.validation import LIMITS, MAX_LINKS, is_web_link, with_region

_EMPTY = PracticeContent()
_SENDER = re.compile(r"(?im)^\W{0,3}from:([^<&(\[\n]+)")
_MAX_HEADER = 500
_MAX_SIGNATURE = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class CreditChoice:
    """The clusters that a practice can be credited to, and the one that it is."""

    clusters: tuple[Cluster, ...]
    selected: int | None


def sender_of(text: str) -> str:
    """Return the name in the header of a pasted email; empty if it has none."""
    sender = _SENDER.search(text[:_MAX_HEADER])
    return sender[1].strip(' "*') if sender else ""


def names_as_source(text: str, cluster: Cluster) -> bool:
    """Whether a text's first lines or its signature give a cluster as its source."""
    name = re.escape(cluster.name)
    line = rf"(?m)(?:^\W*|^[^.\n]{{1,30}} (?:by|from) ){name}(?!\w)"
    signature = rf"(?m)(?:^|\| ){name}(?: \|| *$)"
    is_at_top = re.search(line, text[:_MAX_HEADER])
    return bool(is_at_top or re.search(signature, text[-_MAX_SIGNATURE:]))


def cluster_defaults(cluster: Cluster | None) -> PracticeContent:
    """Return the default content for a practice of this cluster."""
    if cluster is None:
        return _EMPTY
    is_known = cluster.scope in {*GeographicScope}
    return PracticeContent(
        organisation=cluster.name,
        country=cluster.country,
        language=cluster.language,
        nuts=cluster.nuts,
        nuts_name=cluster.nuts_name,
        nuts_version=cluster.nuts_version,
        scope=GeographicScope(cluster.scope) if cluster.scope and is_known else None,
    )


def merge_content(
    content: PracticeContent, fallback: PracticeContent
) -> PracticeContent:
    """Merge two contents, taking empty fields from ``fallback``."""
    names = {
        field.name
        for field in fields(PracticeContent)
        if getattr(content, field.name) != getattr(_EMPTY, field.name)
    }
    if content.nuts is not None:
        names |= {"nuts_name", "nuts_version"}
    return with_texts_of(fallback, content, names - {"formatted"})


def with_defaults(
    content: PracticeContent, cluster: PracticeContent
) -> PracticeContent:
    """Fill in empty fields from the defaults of the author's cluster.

    The cluster's region is left out if the text names a place or another country.
    """
    if content.nuts_name or content.country not in {None, cluster.country}:
        cluster = replace(with_region(cluster, None), scope=None)
    return merge_content(content, cluster)


def short_form_defaults(cluster: PracticeContent) -> PracticeContent:
    """Return a cluster's defaults without those that the short form does not show.

    The cluster need not be the lead organisation, nor work at the practice's scale.
    """
    return replace(cluster, organisation="", scope=None)


Json = Mapping[str, Any]
# Subtypes of messages with user content; the others are channel events
# (https://docs.slack.dev/reference/events/message).
_USER_SUBTYPES = {None, "thread_broadcast", "file_share", "me_message", "bot_message"}
_MAX_MENTIONS = 20
# Drafts made from a text continue in the short form, all others in the long one.
_TEXT_NONCE_PREFIX = "text-"
_NO_TEXT = "This message has no text that I could save as a practice."


def nonce_of_text(text: str, *, person_id: int) -> str:
    """Return a nonce that maps the same text from the same person to one draft."""
    return _TEXT_NONCE_PREFIX + _hash(text, str(person_id))[len(_TEXT_NONCE_PREFIX) :]


def is_from_text(draft: Practice) -> bool:
    """Whether a draft was made from a text, a document or a message."""
    return (draft.nonce or "").startswith(_TEXT_NONCE_PREFIX)


def nonce_of_file(content: str, *, person_id: int, position: int) -> str:
    """Return a nonce that maps the same file from the same person to one draft."""
    return _hash("file", content, str(person_id), str(position))


def mentioned_users(message: Json) -> tuple[str, ...]:
    """Return the ids of the users mentioned in a message."""
    user_ids = [match[1] for match in MENTION.finditer(str(message.get("text") or ""))]
    user_ids += _user_ids(message.get("blocks") or ())
    return tuple(dict.fromkeys(user_ids))[:_MAX_MENTIONS]


def document_of_message(
    message: Json, names: NameLookup = lambda _: None
) -> RichDocument:
    """Return the text of a Slack message as a document.

    Raises:
        InvalidInputError: The message has no text.
    """
    document = _document(message, names)
    if not document or message.get("subtype") not in _USER_SUBTYPES:
        raise InvalidInputError({"message": _NO_TEXT})
    return document


def practice_from_document(
    document: RichDocument, permalink: str = ""
) -> PracticeContent:
    """Extract a practice from a formatted text, with a link to its message.

    The description keeps its formatting, unless headings divide it among the fields.
    """
    content = extract_practice(to_plain_text(document))
    rest = _without_title(document, content.title)
    text = to_plain_text(rest)
    gains_headings = "description" in content.formatted and rest == plain_document(text)
    is_whole = _words(text) == _words(readable_text(content, "description"))
    if is_whole and not gains_headings:
        content = with_document(content, "description", rest)
    if is_web_link(permalink):
        content = replace(content, links=(*content.links[: MAX_LINKS - 1], permalink))
    return content


def _hash(*parts: str) -> str:
    return digest("\n".join(parts))[:40]


def _user_ids(value: Any) -> Iterator[str]:
    if isinstance(value, Mapping):
        if value.get("type") == "user" and value.get("user_id"):
            yield str(value["user_id"])
        yield from _user_ids(list(value.values()))
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _user_ids(item)


def _document(message: Json, names: NameLookup) -> RichDocument:
    """Return a message's rich text blocks, or else its plain text."""
    rich_blocks = [
        block
        for block in message.get("blocks") or ()
        if block.get("type") == "rich_text"
    ]
    document = tidy(part for block in rich_blocks for part in from_slack(block, names))
    if document:
        return document
    text = MENTION.sub(
        lambda mention: f"@{names(mention[1]) or 'member'}",
        str(message.get("text") or ""),
    )
    return tidy([RichBlock(spans=(TextSpan(decode_slack(text)),))])


def _words(text: str) -> list[str]:
    return re.findall(r"\w+", text)


def _without_title(document: RichDocument, title: str) -> RichDocument:
    """Return the document without its first line, if that is the title."""
    first = document[0]
    line = first.text.partition("\n")[0]
    if first.kind is not BlockKind.PARAGRAPH or _words(line) != _words(title):
        return document
    spans = []
    length = len(line)
    for span in first.spans:
        spans.append(replace(span, text=span.text[length:]))
        length = max(0, length - len(span.text))
    return tidy((replace(first, spans=tuple(spans)), *document[1:]))


# Four bytes per character, doubled to allow for Markdown syntax and links.
MAX_BYTES = 8 * LIMITS["description"]
_MARKDOWN = {"md", "markdown"}
_PLAIN = {"txt", "text"}
_SAVE_AS = "Please save it as Markdown (.md) or as plain text (.txt)."


def require_text_file(name: str, size: int) -> None:
    """Check a text file's name and size in bytes before it is downloaded.

    Raises:
        InvalidInputError: It has the wrong extension or is too large.
    """
    if _extension(name) not in _MARKDOWN | _PLAIN:
        raise file_error(f"I can only read .md and .txt files here. {_SAVE_AS}")
    if size > MAX_BYTES:
        raise file_error(
            f"This file is {size / 1000:,.0f} kB, and the limit is "
            f"{MAX_BYTES // 1000} kB. Please shorten it."
        )


def read_text_file(name: str, data: bytes) -> RichDocument:
    """Return a file's text, with formatting if it is Markdown.

    Raises:
        InvalidInputError: It is binary, empty or too long.
    """
    require_text_file(name, len(data))
    text = unwrap_links(decode_unambiguous(data, _SAVE_AS))
    is_markdown = _extension(name) in _MARKDOWN
    document = from_markdown(text) if is_markdown else plain_document(text)
    length = len(to_plain_text(document))
    limit = LIMITS["description"]
    if not length:
        raise file_error("There is no text in this file.")
    if length > limit:
        raise file_error(
            f"This text has {length:,} characters, and the limit is {limit:,}."
        )
    return document


def _extension(name: str) -> str:
    return name.rpartition(".")[2].lower() if "." in name else ""
