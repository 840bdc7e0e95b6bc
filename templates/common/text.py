"""Escaping for each output format in which user text appears.

Text is stored as typed (``bot.domain.common.text`` only normalises it) and escaped
exactly once, here, on output. In Markdown, every character that a common dialect could
treat as markup becomes a numeric character reference. Backslashes are not enough,
because Python-Markdown does not support them for ``=``, ``~`` and ``:``.
"""

import json
import re
import unicodedata
from typing import Any
from urllib.parse import quote, urlsplit

from bot.domain.common.text import normalise, normalise_line

ELLIPSIS = "…"
_LONGEST_WORD = 40
_LONGEST_INPUT = 3000
_MAX_SLUG = 60


class Markdown(str):
    """Text that is already Markdown; all other strings are escaped on output."""

    __slots__ = ()


# --- Slack -------------------------------------------------------------------------

_SLACK = str.maketrans({"&": "&amp;", "<": "&lt;", ">": "&gt;"})
# Slack also interprets bare mentions and formatting characters; a zero-width space
# after the character disables them. URLs are left intact so that they still work.
_SLACK_SPECIALS = re.compile(
    r"(?P<address>https?://\S+)"
    r"|(?P<sign>@(?=(?:here|channel|everyone|group)\b)|(?<![^\W_])[*_~`](?=\S))"
    r"|(?P<quote>^&gt;)",
    re.IGNORECASE | re.MULTILINE,
)
_ZERO_WIDTH_SPACE = "\u200b"


def mrkdwn(text: str) -> str:
    """Escape ``text`` for a Slack mrkdwn object or a message's ``text``.

    Only ``&``, ``<`` and ``>`` are escaped
    (https://docs.slack.dev/messaging/formatting-message-text), which neutralises
    ``<!channel>``, ``<@U...>`` and ``<url|label>``. A zero-width space breaks up
    everything else that Slack would interpret: ``@here``, ``@channel``, ``@everyone``,
    characters that open bold, italic, strikethrough or code, and ``>`` at the start of
    a line. ``normalise`` removes that space if the text is pasted back. For text that
    must appear exactly, use a ``plain_text`` object, which needs no escaping.
    """
    return _SLACK_SPECIALS.sub(_neutralise, text.translate(_SLACK))


def _neutralise(match: re.Match[str]) -> str:
    if match["address"]:
        return match[0]
    return (
        _ZERO_WIDTH_SPACE + match[0] if match["quote"] else match[0] + _ZERO_WIDTH_SPACE
    )


def plain(text: str, limit: int) -> str:
    """Trim and truncate ``text`` for a Slack plain_text object, without escaping."""
    return truncate(text.strip(), limit)


def truncate(text: str, limit: int) -> str:
    """Truncate ``text`` to ``limit`` characters, ending with an ellipsis if cut.

    Characters are counted as in ``utf16_length``. The cut never falls inside an entity
    (``&amp;``), link, mention, emoji sequence or flag, or between a letter and its
    accent.
    """
    if utf16_length(text) <= limit:
        return text
    truncated = _safe_prefix(text, 2 * (limit - 1), "utf-16-le") + ELLIPSIS
    return truncated[: max(limit, 0)]


def truncate_bytes(text: str, limit: int) -> str:
    """Truncate ``text`` to ``limit`` UTF-8 bytes, preferably at the end of a word.

    The rules of ``truncate`` apply. Greek and Cyrillic letters take two bytes, emoji
    four.
    """
    if len(text.encode("utf-8", "surrogatepass")) <= limit:
        return text
    prefix = _safe_prefix(text, limit - len(ELLIPSIS.encode()), "utf-8")
    ends = range(len(prefix), max(0, len(prefix) - _LONGEST_WORD), -1)
    word_ends = (
        index for index in ends if text[index].isspace() and _may_cut(text, index)
    )
    return text[: next(word_ends, len(prefix))].rstrip() + ELLIPSIS


def utf16_length(text: str) -> int:
    """Return the length of ``text`` in UTF-16 code units.

    This is how browsers count, and the largest count that a service might mean by
    "characters".
    """
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def prefilled(text: str, limit: int) -> dict[str, Any]:
    """Return an input's ``max_length`` and ``initial_value``.

    Text accepted at ``limit`` characters stays intact even if Slack counts it as
    longer. The limit is raised to match, because Slack will not open a modal with an
    overlong value.
    """
    if len(text) > limit or utf16_length(text) > _LONGEST_INPUT:
        text = _safe_prefix(text, 2 * limit, "utf-16-le")
    return {"max_length": max(limit, utf16_length(text)), "initial_value": text or None}


def _safe_prefix(text: str, max_bytes: int, encoding: str) -> str:
    """Return the longest prefix within ``max_bytes`` that ends at a safe point."""
    data = text.encode(encoding, "surrogatepass")
    end = len(data[: max(max_bytes, 0)].decode(encoding, "ignore"))
    while end and not _may_cut(text, end):
        end -= 1
    return text[:end].rstrip()


# Matches our own mrkdwn markup; angle brackets in user text are already entities.
_MARKUP = re.compile(r"<(?:[@#!]|https?:|mailto:)[^<>]*>")
_ENTITY = re.compile(r"&(?:#\d{1,7}|[a-z]{2,4});", re.ASCII)
_LONGEST_ENTITY = 10
_ZERO_WIDTH_JOINER = "\u200d"
_FLAG_LETTERS = re.compile("[\U0001f1e6-\U0001f1ff]*$")


def _may_cut(text: str, index: int) -> bool:
    after = text[index]
    if text[index - 1] == _ZERO_WIDTH_JOINER or _is_modifier(after):
        return False
    if "\U0001f1e6" <= after <= "\U0001f1ff":
        letters = _FLAG_LETTERS.search(text[:index])
        return len(letters[0]) % 2 == 0 if letters else True
    opened = text.rfind("<", 0, index)
    if opened > text.rfind(">", 0, index) and _MARKUP.match(text, opened):
        return False
    start = text.rfind("&", max(0, index - _LONGEST_ENTITY), index)
    entity = _ENTITY.match(text, start) if start >= 0 else None
    return entity is None or entity.end() <= index


def _is_modifier(character: str) -> bool:
    """Return whether a character modifies the previous one (accent, skin tone)."""
    return (
        unicodedata.category(character).startswith("M")
        or character == _ZERO_WIDTH_JOINER
        or "\U0001f3fb" <= character <= "\U0001f3ff"
    )


# --- Markdown ----------------------------------------------------------------------

_ANYWHERE = str.maketrans(
    {sign: f"&#{ord(sign)};" for sign in "\\`*_{}[]|~^$"} | _SLACK
)
_MARKDOWN_SPECIAL = re.compile(f"[#\n{re.escape(''.join(map(chr, _ANYWHERE)))}]")
# Characters that are special only at the start of a line (headings, lists, underlines,
# definitions, directives), list numbers, and a heading's trailing #.
_AT_LINE_START = re.compile(
    r"^(?P<sign>[#+\-=:%!@])|^(?P<number>\d+)(?P<dot>[.)])(?=\s|$)|#$", re.MULTILINE
)
# Tags that users paste from the web and plain text cannot express: subscript,
# superscript and line break.
_ALLOWED_TAGS = re.compile(
    r"&lt;(?P<name>su[bp])&gt;(?P<words>(?:(?!&lt;|&gt;).){1,80}?)&lt;/(?P=name)&gt;"
    r"|&lt;br ?/?&gt;",
    re.IGNORECASE,
)
_PARAGRAPHS = re.compile(r"\n[^\S\n]*\n\s*")
HARD_BREAK = "  \n"


def markdown_inline(text: str) -> Markdown:
    """Escape ``text`` as one line, for paragraphs, headings and table cells."""
    return _escape_markdown(normalise_line(text))


def markdown_block(text: str) -> Markdown:
    """Escape ``text`` as paragraphs, preserving single line breaks.

    Indentation is dropped, because four spaces would start a code block.
    """
    paragraphs = _PARAGRAPHS.split(normalise(text))
    return Markdown(
        "\n\n".join(
            HARD_BREAK.join(
                _escape_markdown(line.strip()) for line in paragraph.split("\n")
            )
            for paragraph in paragraphs
        )
    )


def _escape_markdown(text: str) -> Markdown:
    if not (_MARKDOWN_SPECIAL.search(text) or _AT_LINE_START.match(text)):
        return Markdown(text)
    escaped = _AT_LINE_START.sub(_reference, text.translate(_ANYWHERE))
    return Markdown(
        _ALLOWED_TAGS.sub(_restore_tag, escaped) if "<" in text else escaped
    )


def _restore_tag(match: re.Match[str]) -> str:
    name = (match["name"] or "").lower()
    return f"<{name}>{match['words']}</{name}>" if name else "<br>"


def _reference(match: re.Match[str]) -> str:
    if match["number"]:
        return f"{match['number']}&#{ord(match['dot'])};"
    return f"&#{ord(match[0])};"


def markdown_link(url: str) -> Markdown:
    """Return a URL as a Markdown autolink, or as plain text if it is unsafe."""
    target = safe_url(url)
    return Markdown(f"<{target}>") if target else markdown_inline(url)


# --- Addresses, YAML, anchors -------------------------------------------------------

_UNSAFE_IN_ADDRESS = re.compile(r"[^\w\-.~:/?#@!$&'()*+,;=%]|%(?![0-9A-Fa-f]{2})")
# Python-Markdown decodes entities such as &copy; even inside a URL.
_ENTITY_LIKE = re.compile(r"(&#?\w+);")
_SCHEMES = {"http", "https"}


def safe_url(url: str) -> str:
    """Return a URL that is safe as a link target, or an empty string.

    Only mailto, and http or https with a host name, are allowed. A user name before the
    host (``https://bank.example@evil.example``) is rejected as deceptive. Characters
    that could end the link in Markdown, HTML or Slack are percent-encoded (RFC 3986,
    section 2.1).
    """
    url = normalise_line(url)
    try:
        parts = urlsplit(url)
        is_safe = bool(parts.hostname) and parts.username is None
    except ValueError:
        return ""
    if parts.scheme == "mailto":
        is_safe = "@" in parts.path and not parts.query
    elif parts.scheme not in _SCHEMES:
        is_safe = False
    if not is_safe:
        return ""
    return _ENTITY_LIKE.sub(
        r"\1%3B", _UNSAFE_IN_ADDRESS.sub(lambda match: quote(match[0]), url)
    )


# YAML 1.1 parsers reject these even in quotes (section 5.1, printable characters).
_NOT_IN_YAML = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")


def yaml_string(text: str) -> str:
    """Return ``text`` as a YAML scalar: a JSON string on one line."""
    quoted = json.dumps(normalise(text), ensure_ascii=False)
    return _NOT_IN_YAML.sub(lambda match: f"\\u{ord(match[0]):04x}", quoted)


# European letters that do not decompose into ASCII.
_LETTERS = str.maketrans(
    {"ł": "l", "ø": "o", "ß": "ss", "æ": "ae", "œ": "oe", "đ": "d", "ð": "d"}
    | {"þ": "th", "\u0131": "i", "ħ": "h", "ŋ": "n"}
)


def slug(text: str) -> str:
    """Return a short ASCII slug of lower-case letters, digits and single hyphens."""
    letters = unicodedata.normalize("NFKD", text.casefold().translate(_LETTERS))
    ascii_only = letters.encode("ascii", "ignore").decode()
    words = re.sub(r"[^a-z0-9]+", "-", ascii_only.lower())
    return words[:_MAX_SLUG].strip("-")


# Sized so that a piece fits Slack's 3,000-character section even if every character is
# escaped.
_PIECE = 450
_SECTION_LIMIT = 2900
# More full sections would exceed Slack's limit for a message.
_MAX_SECTIONS = 4


def split_for_sections(text: str) -> list[str]:
    """Split text at spaces into pieces that each fit a section once escaped."""
    pieces = [""]
    length = 0
    for word in re.findall(rf"\S{{1,{_PIECE}}}\s*|\s+", text):
        # Escaping word by word is exact to within the margin below Slack's limit.
        escaped = utf16_length(mrkdwn(word))
        if length and length + escaped > _SECTION_LIMIT:
            pieces.append("")
            length = 0
        pieces[-1] += word
        length += escaped
    return pieces


def returned_text(text: str) -> list[str]:
    """Return as much of someone's text as one message holds, in escaped sections."""
    pieces = split_for_sections(text)
    is_cut = len(pieces) > _MAX_SECTIONS
    note = ["_The rest is too long for a Slack message._"] if is_cut else []
    return [*map(mrkdwn, pieces[:_MAX_SECTIONS]), *note]
