"""From the bytes of a file to its text, whatever program saved it.

Unicode can be told for sure. The older code pages cannot: one byte is ``ł`` to Windows
in Warsaw, ``³`` in Paris and ``≥`` on a Mac. What decides is, in this order: whether
the words look like words, the country that the file is from, and which letters follow
each other in the languages of Europe. Where two readings are left, a person has to say.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from importlib import import_module
from itertools import islice
from typing import NamedTuple

from bot.domain.errors import InvalidInputError
from bot.domain.text import normalise_line

_MARKS: Mapping[bytes, str] = {
    b"\xef\xbb\xbf": "utf-8-sig",
    b"\xff\xfe\0\0": "utf-32",
    b"\0\0\xfe\xff": "utf-32",
    b"\xff\xfe": "utf-16",
    b"\xfe\xff": "utf-16",
}
# Files that are often taken for a text because of their name.
_KINDS: Mapping[bytes, str] = {
    b"PK\x03\x04": "a Word, Excel or zip file",
    b"\xd0\xcf\x11\xe0": "an old Word or Excel file",
    b"%PDF": "a PDF",
    b"{\\rtf": "a rich text file (RTF)",
    b"\x89PNG": "a picture",
    b"\xff\xd8\xff": "a picture",
    b"GIF8": "a picture",
}
# The code pages in which spreadsheets and editors of Europe save, the likeliest first.
PAGES: Mapping[str, str] = {
    "cp1252": "Windows-1252 (Western Europe)",
    "cp1250": "Windows-1250 (Central Europe)",
    "cp1257": "Windows-1257 (Baltic)",
    "cp1254": "Windows-1254 (Turkish)",
    "cp1253": "Windows-1253 (Greek)",
    "cp1251": "Windows-1251 (Cyrillic)",
    "mac-roman": "Mac Roman",
    "mac-latin2": "Mac Central European",
    "cp850": "MS-DOS 850 (Western Europe)",
    "cp852": "MS-DOS 852 (Central Europe)",
    "iso8859-2": "ISO 8859-2 (Central Europe)",
    "iso8859-15": "ISO 8859-15 (Western Europe)",
}
_WEST = ("cp1252", "mac-roman", "cp850", "iso8859-15")
_CENTRE = ("cp1250", "mac-latin2", "cp852", "iso8859-2")
_AT_HOME: Mapping[str, tuple[str, ...]] = {
    country: pages
    for countries, pages in {
        "AL BA CZ HR HU ME PL RO RS SI SK": _CENTRE,
        "EE": (*_WEST, "cp1257"),
        "LT LV": ("cp1257", "mac-latin2"),
        "AZ TR": ("cp1254",),
        "CY GR": ("cp1253",),
        "BG BY MK RU UA": ("cp1251",),
    }.items()
    for country in countries.split()
}
# A text may hold a stray control character from copying; a program's file is full.
_CONTROL = re.compile(r"[\0-\x08\x0e-\x1f]")
_FEW = 0.01
_LOOKED_AT = 200_000
_WORD = re.compile(rb"[^\s;,.\"]+")
_LETTER = re.compile(r"[^\W\d_a-zA-Z]|\ufffd")
_DAMAGED = re.compile(r"[^\s;,.\"]*\ufffd[^\s;,.\"]*")
_MOST_WORDS = 2000
# Signs that stand at a word without being letters: quotation marks, dashes, bullets.
_AROUND = set("\u2018\u2019\u201a\u201c\u201d\u201e«»\u2039\u203a¿¡\u2013—…•°")
_GREEK = "\u0370"  # from here on letters are not Latin
_WITHIN = {"\u2019", "\u2013"}
# How much likelier a reading has to be than the next one.
_CLEARLY = 1.2
# Most files come from Windows.
_WINDOWS = {page for page in PAGES if page.startswith("cp125")}
_RARE = 0.75
_SHOWN = 40


class Way(NamedTuple):
    """A way to read a file: the code page, and a word as it says it."""

    page: str
    word: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Decoded:
    """The text of a file with LF line ends.

    ``way`` is that of an old code page, None for Unicode. Only a person can say which
    one of ``ways`` is right, where there are any.
    """

    text: str
    way: Way | None = None
    ways: tuple[Way, ...] = ()


def decode(
    data: bytes,
    advice: str,
    *,
    page: str | None = None,
    country: str | None = None,
) -> Decoded:
    """Return the text of a file; ``page`` is what a person said it is in.

    ``advice`` is what to do with a file that is no text, ``country`` is where it comes
    from, as far as that is known.

    Raises:
        InvalidInputError: it is no text, or damaged.
    """
    for mark, kind in _KINDS.items():
        if data.startswith(mark):
            raise _refused(f"This is {kind}, whatever its name says. {advice}")
    try:
        found = Decoded(text=data.decode(page or _unicode(data)))
    except LookupError:
        known = ", ".join(("utf-8", "utf-16", *PAGES))
        raise _refused(
            f"I do not know the encoding “{page}”. Use one of: {known}."
        ) from None
    except UnicodeDecodeError as error:
        if page or error.encoding != "utf-8":
            raise _refused(f"This file is cut off or damaged. {advice}") from None
        _require_undamaged(data, advice)
        found = _from_old(data, advice, country)
    looked_at = found.text[:_LOOKED_AT]
    if len(_CONTROL.findall(looked_at)) > _FEW * len(looked_at) + 4:
        raise _refused(f"This is not a text file. {advice}")
    text = found.text.replace("\r\n", "\n").replace("\r", "\n")
    return Decoded(text=text.removeprefix("\ufeff"), way=found.way, ways=found.ways)


def text_of(data: bytes, advice: str) -> str:
    """Return the text of a file about which nobody can be asked.

    Raises:
        InvalidInputError: it is no text, or reads two ways.
    """
    found = decode(data, advice)
    if found.ways:
        words = " or ".join(f"“{way.word}”" for way in found.ways)
        raise _refused(f"I cannot tell whether this file says {words}. {advice}")
    return found.text


def _unicode(data: bytes) -> str:
    """Return the encoding that a file has if it is Unicode."""
    for mark, encoding in _MARKS.items():
        if data.startswith(mark):
            return encoding
    # Without a mark, many of the bytes of UTF-16 at even or at odd places are zeros.
    for first, encoding in enumerate(("utf-16-be", "utf-16-le")):
        if data[first:_LOOKED_AT:2].count(0) > len(data[:_LOOKED_AT]) / 8:
            return encoding
    return "utf-8"


def _require_undamaged(data: bytes, advice: str) -> None:
    """Refuse UTF-8 into which a few letters of an old code page came."""
    text = data.decode("utf-8", "replace")
    found = _DAMAGED.search(text)
    letters = sum(not sign.isascii() for sign in text)
    if found is None or letters < 3 * text.count("\ufffd"):
        return
    line = text.count("\n", 0, found.start()) + 1
    word = _bare(found[0].replace("\ufffd", "?"))
    raise _refused(
        f"A letter in line {line} is damaged: “{word}”. Please type it again. {advice}"
    )


def _from_old(data: bytes, advice: str, country: str | None) -> Decoded:
    """Read a file in the most likely of the old code pages.

    Raises:
        InvalidInputError: it is in none of them.
    """
    words = dict.fromkeys(word for word in _WORD.findall(data) if not word.isascii())
    sample = b" ".join(islice(words, _MOST_WORDS))
    likely = _likely(sample)
    home = _AT_HOME.get(country, _WEST) if country else PAGES
    readings: dict[str, tuple[tuple[int, bool], float, str]] = {}
    for page in PAGES:
        said = sample.decode(page, "replace")
        fits = likely.get(page, 0) * (1 if page in _WINDOWS else _RARE)
        if fits and "\ufffd" not in said:
            found = (_strange(said), page not in home), -fits, page
            readings[said] = min(readings.get(said, found), found)
    signs = sample.decode("cp1252", "replace")
    if not _strange(signs) and _LETTER.search(signs) is None:
        text = data.decode("cp1252", "replace")
        return Decoded(text=text, way=Way("cp1252", _bare(signs)))
    if not readings:
        raise _refused(f"I cannot read the letters of this file. {advice}")
    ranked = sorted((*found, said) for said, found in readings.items())
    best, unlikeness, page, said = ranked[0]
    text = data.decode(page, "replace")
    # Only readings that are told apart by nothing but a little likeness are in doubt.
    for rank, other_unlikeness, other, other_said in ranked[1:]:
        if rank == best and unlikeness > other_unlikeness * _CLEARLY:
            word, other_word = _difference(said, other_said)
            ways = (Way(page, word), Way(other, other_word))
            return Decoded(text=text, way=ways[0], ways=ways)
    return Decoded(text=text, way=Way(page, _bare(said.partition(" ")[0])))


def _likely(sample: bytes) -> Mapping[str, float]:
    """Return how well a text fits to the languages of each code page."""
    # Rarely needed, and heavy to load.
    found = import_module("chardet").detect_all(
        sample,
        ignore_threshold=True,
        compat_names=False,
        include_encodings=PAGES,
    )
    return {each["encoding"]: each["confidence"] for each in found}


def _strange(text: str) -> int:
    """Count what no word has: signs before letters, capitals inside, two scripts."""
    found = 0
    for before, sign, after in zip(" " + text, text, text[1:] + " ", strict=False):
        if sign.isascii() or sign.isspace():
            continue
        if sign.isalpha():
            is_mixed = sign >= _GREEK and before.isascii() and before.isalpha()
            found += is_mixed or (before.islower() and sign.isupper())
        elif sign not in _WITHIN:
            is_beside = sign in _AROUND and not before.isalpha()
            found += not sign.isprintable() or (after.isalpha() and not is_beside)
    return found


def _difference(one: str, other: str) -> tuple[str, str]:
    """Return the longest word that two readings say in different ways."""
    pairs = zip(map(_bare, one.split()), map(_bare, other.split()), strict=False)
    differing = [pair for pair in pairs if pair[0] != pair[1]]
    whole = _bare(one), _bare(other)
    return max(differing, key=lambda pair: min(map(len, pair)), default=whole)


def _bare(word: str) -> str:
    return normalise_line(word).strip("'()")[:_SHOWN]


def _refused(sentence: str) -> InvalidInputError:
    return InvalidInputError({"file": sentence})
