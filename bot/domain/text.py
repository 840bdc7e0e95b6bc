"""What people type, made safe to store: one spelling, no control or trick characters.

Escaping belongs to the output (``templates/text.py``); here text is only normalised,
so that what was typed can be shown again exactly.
"""

import hashlib
import re
import unicodedata

# Zero-width joiner and variation selectors build emoji sequences; they stay, the
# other invisible characters only serve to make two texts look alike (UTS #39).
# U+FFFE and U+FFFF are no characters at all, and XML (so DOCX) refuses them.
_INVISIBLE = re.compile(
    "[\x00\x07\x08\x1b\x1f\x7f\u00ad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180e\u200b\u200e\u200f"
    "\u202a-\u202e\u2060-\u2064\u2066-\u206f\u3164\ufdd0-\ufdef\ufeff\uffa0"
    "\ufff9-\ufffb\ufffe\uffff\U0001d173-\U0001d17a\U000e0000-\U000e007f]"
)
# What programs leave of a picture, a note or the end of a field: words beside it are
# two words.
_CONTROL = re.compile("[\x01-\x06\x0e-\x1a\x1c\x1d\ufffc]+")
_BETWEEN_WORDS = re.compile(rf"(?<=\S){_CONTROL.pattern}(?=[^\s.,;:!?)])")
_LINE_BREAKS = re.compile("\r\n|[\r\x0b\u2028\u2029]")
_PAGE_BREAK = "\x0c"
_SURROGATES = re.compile("[\ud800-\udfff]")
# Signs that have another code where they come from: a hyphen that does not break (as
# Word writes it into plain text), bullets and arrows of the fonts Symbol and Wingdings,
# and Windows' own punctuation, which was taken for Latin-1.
_ELSEWHERE = str.maketrans(
    "\x1e\uf0b7\uf0a7\uf0d8\uf0fc\uf076\uf06e\uf06c\uf071\uf0a8\uf0fe\uf0e0\uf0e8",
    "-•▪➢✓❖■●❑◻☑→➔",
) | {code: bytes([code]).decode("cp1252", "ignore") for code in range(0x80, 0xA0)}
# A joiner that joins nothing is a trick too: keep it only between visible characters.
_LOOSE_JOINER = re.compile(
    r"(?:(?<=\s)|^)[\u200d\ufe0e\ufe0f]+|\u200d+(?=[\s\x00-\x7f]|$)"
)
# Persian and the scripts of India part letters by a non-joiner, which is seen.
_JOINED = "[\u0620-\u08ff\u0900-\u0dff]"
_LOOSE_NON_JOINER = re.compile(f"(?<!{_JOINED})\u200c|\u200c++(?!{_JOINED})")
# Letters and signs of Europe's languages as they are stored; most texts have no others.
_PLAIN = re.compile(
    "[\n -~\u00a1-\u00ac\u00ae-\u02ff\u0370-\u052f"
    "\u2010-\u2027\u2030-\u205e\u20a0-\u20bf]*"
)
_SLACK_TOKEN = re.compile(r"<([^<>\n]+)>")
_PIPE = "|"
_SCHEMES = ("http", "https")
# An account as Slack writes it with escaping switched on: <@U123|name>
# (https://docs.slack.dev/interactivity/implementing-slash-commands).
MENTION = re.compile(r"<@([UW][A-Z0-9]+)(?:\|([^<>]*))?>")


def normalise(text: str) -> str:
    """Return ``text`` as it is stored: NFC, LF, no control, bidi or zero-width tricks.

    Lone surrogates become U+FFFD, so the result always encodes to UTF-8.
    Idempotent. Leading and trailing white space is removed.
    """
    is_ascii = text.isascii() and text.replace("\n", "").isprintable()
    if is_ascii or (_PLAIN.fullmatch(text) and unicodedata.is_normalized("NFC", text)):
        return text.strip()
    return clean(text).strip()


def clean(text: str) -> str:
    """Return ``text`` normalised, but with the white space around it."""
    return clean_with_tabs(text).replace("\t", " ")


def clean_with_tabs(text: str) -> str:
    """Return the same where tabs say something, as between the cells of a table."""
    text = _LINE_BREAKS.sub("\n", text).replace(_PAGE_BREAK, "\n\n")
    text = _SURROGATES.sub("\ufffd", text).translate(_ELSEWHERE)
    text = _INVISIBLE.sub("", text)
    text = _CONTROL.sub("", _BETWEEN_WORDS.sub(" ", text))
    # Normalised before the joiners are judged, because NFC turns some signs into ASCII
    # or white space, and again after, because an accent may have met its letter.
    text = _LOOSE_NON_JOINER.sub("", unicodedata.normalize("NFC", text))
    return unicodedata.normalize("NFC", _LOOSE_JOINER.sub("", text))


def normalise_line(text: str) -> str:
    """Return ``text`` normalised and on one line, runs of white space folded."""
    return " ".join(normalise(text).split())


def shortened(text: str, limit: int) -> str:
    """Return a text that fits, cut after a word and with … where it is longer."""
    if len(text) <= limit:
        return text
    start = text[:limit].rpartition(" ")[0] or text
    return start[: limit - 1] + "…"


def too_long(text: str, limit: int) -> str:
    """Say that a text does not fit; nothing where it does."""
    said = f"That is {len(text)} characters; {limit} fit here."
    return said if len(text) > limit else ""


def digest(text: str) -> str:
    """Return the SHA-256 of the text's UTF-8 bytes, in hexadecimal."""
    return hashlib.sha256(text.encode()).hexdigest()


def decode_slack(text: str) -> str:
    """Decode a command's or message's text once: entities and ``<...>`` tokens.

    Slack encodes only ``&``, ``<`` and ``>``
    (https://docs.slack.dev/messaging/formatting-message-text). A link whose label
    differs from its address shows both, so that no label can pose as an address.
    Text of modals is raw and must not pass through here.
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
    # Slack shows a long address without its scheme, and cuts its end off.
    start = label.removesuffix("…")
    is_shortened = "/" in start and address.partition("://")[2].startswith(start)
    is_same = is_shortened or label in {"", address}
    return address if is_same else f"{label} ({address})"


def is_autolink(url: str, label: str) -> bool:
    """Whether Slack made this link of a domain, e-mail address or phone number."""
    if url.startswith("tel:"):
        digits = re.sub(r"\D", "", label)
        return bool(digits) and digits == re.sub(r"\D", "", url)
    if url.startswith("mailto:"):
        return url == f"mailto:{label}"
    if "/" in label:  # with https:// it was pasted as a whole address
        return url == f"http://{label}"
    return url.rstrip("/").lower() in {f"{e}://{label.lower()}" for e in _SCHEMES}
