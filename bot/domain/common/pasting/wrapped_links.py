"""Restores links that a mail scanner has rewritten, without making any request.

A wrapper often identifies the email's reader: Safe Links include their address.
"""

import re
import string
from base64 import urlsafe_b64decode
from bisect import bisect
from collections.abc import Iterable, Sequence
from itertools import accumulate, pairwise
from urllib.parse import quote, unquote

_SCANNER = (
    r"(?:[\w-]{1,63}\.){0,4}(?:"
    r"(?:safelinks\.protection\.(?:outlook\.(?:com|cn)|office365\.us)"
    r"|urldefense(?:\.proofpoint)?\.(?:com|us)|linkprotect\.cudasvc\.com"
    r"|protection\.sophos\.com|secure-web\.cisco\.com|protect\.checkpoint\.com"
    r"|url\.avanan\.click|protect\d?\.fireeye\.com|clicktime\.symantec\.com"
    r"|(?:atpscan\.global|securelinks)\.(?:hornetsecurity\.com|cloud-security\.net))"
    r"(?=[/?])|mimecast(?:protect)?\.com/s/|google\.com/url(?=\?)"
    r"|trendmicro\.com(?::443)?/wis/clicktime/"
    r"|(?:office\.net|static\.microsoft)/evergreen-assets/safelinks/)"
)
_START = re.compile(rf"(?:https?://)?{_SCANNER}", re.IGNORECASE)
# Brackets, commas and semicolons may also end a link, in prose or in a table.
_WRAPPER = re.compile(
    rf"https?://{_SCANNER}(?:/v3/__\S{{1,2000}}?__;)?"
    r"(?:&amp;|&(?![gl]t;)|\\[&_]|[\w%=+/.~:?#!$*@…-]"
    r"|\([^\s()]*+\)|[',](?=[^\s&:]{0,500}&)"
    # Some browsers show the bars in Safe Links' data unescaped.
    r"|(?>(?:\\?\|[\w%@.=+\\-]*+){1,30})(?=&(?:amp;)?(?:sdata|reserved)=))*"
    r"(?<![.:!?*_~])",
    re.IGNORECASE,
)
# What an email or a PDF puts into a long link, at any position.
_GAP = r"(?:[\s\u200b](?>(?:[\s\u200b>]|&gt;)*))"


def _with_gaps(parts: Iterable[str], gap: str = _GAP) -> str:
    return f"{gap}?".join(parts)


_SCHEME = _with_gaps("https://")
_OUTLOOK = _with_gaps([*["[a-z]"] * 3, r"\d", r"\d", r"\.", *"safelinks", r"\."])
_URL_DEFENSE = _with_gaps([*"https://urldefense", r"\."])
_NAME = re.compile(f"{_with_gaps('safelinks')}|{_with_gaps('urldefense')}")
_MAX_WORD_LENGTH = 19
_WORD = rf"[^\s%&=|$]{{1,{_MAX_WORD_LENGTH}}}"
# Neither two words in a row nor the start of another link can be part of a link.
_MIDDLE = (
    rf"(?>(?!(?<![_=])https://|//{_OUTLOOK})[^\s\u200b<]|<mailto:"
    rf"|(?<=__){_GAP}http|(?<=%2F){_GAP}(?={_OUTLOOK})"
    rf"|{_GAP}(?!{_WORD}{_GAP}{_WORD}\s|{_OUTLOOK})){{0,4000}}?"
)
# Only a wrapper with a known start and a known end is ever put together again.
_WHOLE = re.compile(
    rf"(?:{_SCHEME}{_GAP}?|(?<![\w.%-])){_OUTLOOK}{_MIDDLE}{_with_gaps('reserved=0')}"
    rf"|{_URL_DEFENSE}{_MIDDLE}(?:{_with_gaps(['&(?:amp;)?', *'e='])}|\$)"
)
_DAMAGED_SCHEME = re.compile(
    r"(?:(?:https?|t?t?ps|\bs)?://|(?<![\w./%-]))(?=[a-z]{3}\d\d\.safelinks\.[\w.]+/)"
)
_CUT_OFF = re.compile(r"https://[^/]*(?:safelinks|urldefense)[^&$]*")
_CONTINUATION = re.compile(rf"{_GAP}[\w.~-]*+(?:%[0-9A-F]{{2}}|&[\w;]+=)")
_READER = re.compile(r"&(amp;)*data=0.*reserved=0\Z")
# Outlook and Teams also add the reader to a link to SharePoint.
_ADDED_READER = re.compile(r"(?<=[?&])(?:ovuser|xsdata)=[^&#]*&?")
# What is left of a wrapper that is too damaged to read: it may hold an address.
_REMNANT = re.compile(
    r"safelinks\.prot[\w.]*/\S*|(?:%7C|\|0\d\|)[\w.+-]{1,64}(?:%40|@)\S*"
    r"|(?<!\S)[\w.+%-]{0,64}%40[\w-]+\.\S+|&sdata=\S*|%7CUnknown%7C\S*"
)
# The reader's address goes even if the rest is beyond repair, as in an email's source.
_BREAK = rf"(?:=?{_GAP}(?:\| )?)"
_ADDRESS = re.compile(
    _with_gaps(["0", r"\d", *"%7C0", r"\d", *"%7C"], _BREAK)
    + rf"(?:[\w.+%'-]{{0,80}}+{_BREAK}){{0,3}}?[\w.+%'-]{{0,80}}?"
    + _with_gaps("%40", _BREAK)
)
_CUT_ADDRESS = re.compile(r"(?<=[&;]data=0)\d%7C0\d%7C[a-zA-Z][\w.%-]*(?<!\.)")
_URL_PIECE = re.compile(r"[\w%.+=&;\\-]{20,}(?<![.;])")
_END_OF_ADDRESS = re.compile(r"%40[\w.-]{1,99}%7C[0-9a-f]{8}")
# Words that follow a link without a space.
_RUN_ON = re.compile(
    r"(?:(?<=reserved=0)|(?=\.{3}|…|[.!?][A-Z][a-z]*\Z))([.!?:…]*)([\w-]+)\Z"
)
_PARAMETER = re.compile(
    r"[?&](?:url|[uaq])=(https?://.+?(?=&data=0)|[^&]+)|cisco\.com/[^/]+/(.+)"
)
_PROOFPOINT = re.compile(r"(?>[^?]+?/v3/__)(.+)__;([\w-]*)!")
_CHECK_POINT = re.compile(r"(?>[^?]+?/___)([^*]+)___\.")
_RUN_LENGTHS = f"{string.ascii_uppercase}{string.ascii_lowercase}{string.digits}-_"
_ORIGINAL = re.compile(r"(https?)(?::|%3A)//?([^/…][^…]*)", re.IGNORECASE)
_MARKUP = re.compile(r'[\s\x00-\x1f<>|"`\\\[\]]')
# Each organisation that forwards an email may add a wrapper.
_MAX_LAYERS = 5


def unwrap_links(text: str) -> str:
    """Replace each wrapped link with its original, if the wrapper contains that."""
    if _NAME.search(text):
        text = _DAMAGED_SCHEME.sub("https://", _WHOLE.sub(_mended, text))
    text = _ADDRESS.sub("0%7C", text)
    if ":" in text:
        for _ in range(_MAX_LAYERS):
            text, count = _WRAPPER.subn(_unwrapped, text)
            if not count:
                break
    if "data=0" in text and _NAME.search(text):
        text = _CUT_ADDRESS.sub("", text)
    return _URL_PIECE.sub(_without_reader, text) if "%40" in text else text


def _without_reader(piece: re.Match[str]) -> str:
    return "" if _END_OF_ADDRESS.search(piece[0]) else piece[0]


def first_wrapper(text: str) -> str:
    """Return a text's first wrapped link or piece of one, or an empty string."""
    match = _WRAPPER.search(text) or _REMNANT.search(text)
    return match[0] if match else ""


def is_wrapper(label: str) -> bool:
    """Whether a link's label shows a wrapper, even shortened or without its scheme."""
    return " " not in label and bool(_START.match(label))


def with_whole_links(pieces: Sequence[str]) -> list[str]:
    """Move each wrapper that formatting has split into the piece where it starts."""
    text = "".join(pieces)
    return [text[start:end] for start, end in pairwise([0, *_ends(pieces)])]


def continuations(pieces: Sequence[str]) -> list[int]:
    """Return the indexes of the pieces that start in the middle of a wrapper."""
    ends = zip(accumulate(map(len, pieces)), _ends(pieces), strict=True)
    return [index for index, (old, new) in enumerate(ends, 1) if old != new]


def _ends(pieces: Sequence[str]) -> list[int]:
    """Return where each piece ends if no wrapper is split."""
    text = "".join(pieces)
    ends = [*accumulate(map(len, pieces))]
    links = _WHOLE.finditer(text) if _NAME.search(text) else ()
    for link in filter(_is_one_link, links):
        for index in range(bisect(ends, link.start()), bisect(ends, link.end())):
            ends[index] = link.end()
    return ends


def _is_one_link(match: re.Match[str]) -> bool:
    """Whether nobody has written a word between a wrapper's pieces.

    Wrapping a quoted link again leaves a short piece after each line, not just one.
    """
    pieces = re.split(_GAP, match[0].split("?", 1)[-1])[1:-1]
    short = [piece for piece in pieces if len(piece) <= _MAX_WORD_LENGTH]
    return len(short) != 1 or not re.fullmatch(_WORD, short[0])


def _mended(match: re.Match[str]) -> str:
    if not _is_one_link(match):
        return match[0]
    link = _READER.sub(r"&\1data=0&\1reserved=0", re.sub(_GAP, "", match[0]))
    return f"{link} " if match.string.startswith("http", match.end()) else link


def _unwrapped(match: re.Match[str]) -> str:
    wrapper = match[0].replace("&amp;", "&").replace("\\", "")
    try:
        original = _ORIGINAL.fullmatch(_decode(wrapper))
    except ValueError, IndexError:
        original = None
    # Without a further parameter, the original may have lost its end.
    goes_on = "&" not in wrapper and _CONTINUATION.match(match.string, match.end())
    if original is None or goes_on or _CUT_OFF.fullmatch(wrapper):
        return match[0]
    url = _MARKUP.sub(lambda sign: quote(sign[0]), original.expand(r"\1://\2"))
    url = _ADDED_READER.sub("", url)
    run_on = _RUN_ON.search(wrapper)
    if run_on and not url.endswith(run_on[0]):
        url += run_on.expand(r"\1 \2")
    return url.replace("&", "&amp;") if "&amp;" in match[0] else url


def _decode(wrapper: str) -> str:
    if match := _PROOFPOINT.match(wrapper):
        return _fill_asterisks(match[1], [*_from_base64(match[2])])
    if match := _CHECK_POINT.match(wrapper):
        return match[1]
    match = _PARAMETER.search(wrapper)
    if match is None:
        return ""
    value = match[1] or match[2]
    if re.match("https?-3A", value):  # Proofpoint's second version
        value = value.replace("-", "%").replace("_", "/")
    value = unquote(value, errors="strict")
    if value.startswith("www."):
        return f"https://{value}"
    return value if ":" in value else _from_base64(value)


def _fill_asterisks(url: str, signs: list[str]) -> str:
    """Restore what Proofpoint took out: "*" is one sign, "**A" two, "**B" three."""

    def fill(gap: re.Match[str]) -> str:
        length = _RUN_LENGTHS.index(gap[1]) + 2 if gap[1] else 1
        return "".join(signs.pop(0) for _ in range(length))

    return re.sub(r"\*(?:\*(.))?", fill, url)


def _from_base64(text: str) -> str:
    return urlsafe_b64decode(f"{text}==").decode()
