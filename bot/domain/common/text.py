"""Normalise user input for storage, removing control and invisible characters.

Escaping happens on output (``templates/common/text.py``), so stored text can be shown
again exactly as typed.
"""

import hashlib
import re
import unicodedata

# Zero-width joiners and variation selectors are kept for emoji sequences. Other
# invisible characters only serve to make different texts look alike (UTS #39). U+FFFE
# and U+FFFF are non-characters, which XML (and so DOCX) rejects.
_INVISIBLE = re.compile(
    "[\x00\x07\x08\x1b\x1f\x7f\u00ad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180e\u200b\u200e\u200f"
    "\u202a-\u202e\u2060-\u2064\u2066-\u206f\u3164\ufdd0-\ufdef\ufeff\uffa0"
    "\ufff9-\ufffb\ufffe\uffff\U0001d173-\U0001d17a\U000e0000-\U000e007f]"
)
# Placeholders that editors leave for images, notes and field ends; they separate words.
_CONTROL = re.compile("[\x01-\x06\x0e-\x1a\x1c\x1d\ufffc]+")
_BETWEEN_WORDS = re.compile(rf"(?<=\S){_CONTROL.pattern}(?=[^\s.,;:!?)])")
_LINE_BREAKS = re.compile("\r\n|[\r\x0b\u2028\u2029]")
_PAGE_BREAK = "\x0c"
_SURROGATES = re.compile("[\ud800-\udfff]")
# Characters pasted with the wrong code point: Word's non-breaking hyphen, bullets and
# arrows from the Symbol and Wingdings fonts, and Windows-1252 punctuation decoded as
# Latin-1.
_MISENCODED = str.maketrans(
    "\x1e\uf0b7\uf0a7\uf0d8\uf0fc\uf076\uf06e\uf06c\uf071\uf0a8\uf0fe\uf0e0\uf0e8",
    "-•▪➢✓❖■●❑◻☑→➔",
) | {code: bytes([code]).decode("cp1252", "ignore") for code in range(0x80, 0xA0)}
# A joiner that joins nothing can also deceive: keep it only between visible characters.
_LOOSE_JOINER = re.compile(
    r"(?:(?<=\s)|^)[\u200d\ufe0e\ufe0f]+|\u200d+(?=[\s\x00-\x7f]|$)"
)
# In Persian and Indic scripts, a non-joiner visibly separates letters.
_JOINED = "[\u0620-\u08ff\u0900-\u0dff]"
_LOOSE_NON_JOINER = re.compile(f"(?<!{_JOINED})\u200c|\u200c++(?!{_JOINED})")
# European letters and symbols that need no cleaning: the fast path for most text.
_PLAIN = re.compile(
    "[\n -~\u00a1-\u00ac\u00ae-\u02ff\u0370-\u052f"
    "\u2010-\u2027\u2030-\u205e\u20a0-\u20bf]*"
)
_SLACK_TOKEN = re.compile(r"<([^<>\n]+)>")
_PIPE = "|"
_SCHEMES = ("http", "https")
# An escaped user mention: <@U123|name>
# (https://docs.slack.dev/interactivity/implementing-slash-commands).
MENTION = re.compile(r"<@([UW][A-Z0-9]+)(?:\|([^<>]*))?>")


def normalise(text: str) -> str:
    """Normalise text for storage: NFC, LF, no control, bidi or invisible characters.

    Lone surrogates become U+FFFD, so the result always encodes as UTF-8. Surrounding
    whitespace is removed. Idempotent.
    """
    return clean(text).strip()


def clean(text: str) -> str:
    """Like ``normalise``, but keep surrounding whitespace."""
    is_ascii = text.isascii() and text.replace("\n", "").isprintable()
    if is_ascii or (_PLAIN.fullmatch(text) and unicodedata.is_normalized("NFC", text)):
        return text
    return clean_with_tabs(text).replace("\t", " ")


def clean_with_tabs(text: str) -> str:
    """Like ``clean``, but keep tabs, which separate the cells of a table."""
    text = _LINE_BREAKS.sub("\n", text).replace(_PAGE_BREAK, "\n\n")
    text = _SURROGATES.sub("\ufffd", text).translate(_MISENCODED)
    text = _INVISIBLE.sub("", text)
    text = _CONTROL.sub("", _BETWEEN_WORDS.sub(" ", text))
    # Apply NFC before checking joiners, because it turns some characters into ASCII or
    # whitespace, and again afterwards, because a removal may reunite a letter and its
    # accent.
    text = _LOOSE_NON_JOINER.sub("", unicodedata.normalize("NFC", text))
    return unicodedata.normalize("NFC", _LOOSE_JOINER.sub("", text))


def normalise_line(text: str) -> str:
    """Normalise text onto one line, collapsing whitespace."""
    return " ".join(normalise(text).split())


def shorten(text: str, limit: int) -> str:
    """Truncate text at a word boundary, adding an ellipsis if it is cut."""
    if len(text) <= limit:
        return text
    start = text[:limit].rpartition(" ")[0] or text
    return start[: limit - 1] + "…"


def length_error(text: str, limit: int) -> str:
    """Return an error message if the text exceeds the limit, otherwise ""."""
    message = f"That's {len(text)} characters; the limit is {limit}."
    return message if len(text) > limit else ""


def digest(text: str) -> str:
    """Return the SHA-256 of the text's UTF-8 bytes, in hexadecimal."""
    return hashlib.sha256(text.encode()).hexdigest()


def decode_slack(text: str) -> str:
    """Decode the entities and ``<...>`` tokens in a command or message, once.

    Slack encodes only ``&``, ``<`` and ``>``
    (https://docs.slack.dev/messaging/formatting-message-text). If a link's label
    differs from its URL, both are shown, so a label cannot pose as a URL. Text from
    modals is raw and must not be decoded.
    """
    text = _SLACK_TOKEN.sub(lambda match: _token(match[1]), text)
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def _token(token: str) -> str:
    target, _, label = token.partition(_PIPE)
    if target[:2] in {"@U", "@W"} or target[:2] == "#C":
        return f"{target[0]}{label or target[1:]}"
    if target.startswith("!"):
        return f"@{label or target[1:].partition('^')[0]}".replace("@@", "@")
    if is_autolink(target, label):
        return label
    address = target.removeprefix("mailto:")
    # Slack displays a long URL truncated and without its scheme.
    start = label.removesuffix("…")
    is_shortened = "/" in start and address.partition("://")[2].startswith(start)
    is_same = is_shortened or label in {"", address}
    return address if is_same else f"{label} ({address})"


def is_autolink(url: str, label: str) -> bool:
    """Return whether Slack auto-linked a domain, email address or phone number."""
    if url.startswith("tel:"):
        digits = re.sub(r"\D", "", label)
        return bool(digits) and digits == re.sub(r"\D", "", url)
    if url.startswith("mailto:"):
        return url == f"mailto:{label}"
    if "/" in label:  # with https:// the user pasted a full URL
        return url == f"http://{label}"
    return url.rstrip("/").lower() in {
        f"{scheme}://{label.lower()}" for scheme in _SCHEMES
    }


def series(words: list[str]) -> str:
    """Join words as in a sentence: a, b and c."""
    return f"{', '.join(words[:-1])} and {words[-1]}" if words[1:] else "".join(words)
