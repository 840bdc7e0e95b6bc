"""Detect a text file's encoding and decode it.

Unicode can be detected reliably, but legacy code pages cannot: the same byte is ``ł``
on Polish Windows, ``³`` on French Windows and ``≥`` on a Mac. Candidates are ranked by
whether the words look plausible, then by the file's country, then by letter sequences
in European languages. If two candidates remain, the user must choose.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from itertools import islice
from typing import NamedTuple

lazy import chardet

from bot.domain.common.errors import file_error
from bot.domain.common.text import normalise_line

_BYTE_ORDER_MARKS: Mapping[bytes, str] = {
    b"\xef\xbb\xbf": "utf-8-sig",
    b"\xff\xfe\0\0": "utf-32",
    b"\0\0\xfe\xff": "utf-32",
    b"\xff\xfe": "utf-16",
    b"\xfe\xff": "utf-16",
}
# Signatures of binary formats that are often misnamed as text files.
_BINARY_SIGNATURES: Mapping[bytes, str] = {
    b"PK\x03\x04": "a Word, Excel or zip file",
    b"\xd0\xcf\x11\xe0": "an old Word or Excel file",
    b"%PDF": "a PDF",
    b"{\\rtf": "a rich text file (RTF)",
    b"\x89PNG": "an image",
    b"\xff\xd8\xff": "an image",
    b"GIF8": "an image",
}
# Code pages used by European spreadsheets and editors, most likely first.
CODE_PAGES: Mapping[str, str] = {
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
_PAGES_BY_COUNTRY: Mapping[str, tuple[str, ...]] = {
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
# Text may contain a stray pasted control character; binary files are full of them.
_CONTROL = re.compile(r"[\0-\x08\x0e-\x1f]")
_MAX_CONTROL_RATIO = 0.01
_SAMPLE_SIZE = 200_000
_WORD = re.compile(rb"[^\s;,.\"]+")
_LETTER = re.compile(r"[^\W\d_a-zA-Z]|\ufffd")
_DAMAGED = re.compile(r"[^\s;,.\"]*\ufffd[^\s;,.\"]*")
# The sample is decoded and scored once for each code page, so it is kept small.
_MAX_WORDS = 2000
# Punctuation that may touch a word: quotation marks, dashes, bullets.
_AROUND_WORDS = set("\u2018\u2019\u201a\u201c\u201d\u201e«»\u2039\u203a¿¡\u2013—…•°")
_GREEK = "\u0370"  # the first non-Latin code point
_INSIDE_WORDS = {"\u2019", "\u2013"}
# The factor by which the best candidate must beat the runner-up.
_CONFIDENCE_MARGIN = 1.35
# Most files come from Windows.
_WINDOWS = {page for page in CODE_PAGES if page.startswith("cp125")}
_NON_WINDOWS_WEIGHT = 0.75
_MAX_WORD_LENGTH = 40


class EncodingCandidate(NamedTuple):
    """A candidate code page, with a sample word decoded in it."""

    page: str
    word: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Decoded:
    """A file's text with LF line endings.

    ``code_page`` is the legacy code page used, or None for Unicode. If ``candidates``
    is not empty, the encoding is ambiguous and the user must pick one.
    """

    text: str
    code_page: EncodingCandidate | None = None
    candidates: tuple[EncodingCandidate, ...] = ()


def decode(
    data: bytes,
    hint: str,
    *,
    page: str | None = None,
    country: str | None = None,
) -> Decoded:
    """Decode a file; ``page`` is an encoding chosen by the user.

    ``hint`` is appended to error messages. ``country`` is the file's origin, if known.

    Raises:
        InvalidInputError: The file is not text, or is damaged.
    """
    for signature, kind in _BINARY_SIGNATURES.items():
        if data.startswith(signature):
            raise file_error(f"This is {kind}, not a text file. {hint}")
    try:
        decoded = Decoded(text=data.decode(page or _unicode_encoding(data)))
    except LookupError:
        supported = ", ".join(("utf-8", "utf-16", *CODE_PAGES))
        raise file_error(
            f"I don't recognise the encoding “{page}”. Use one of: {supported}."
        ) from None
    except UnicodeDecodeError as error:
        if page or error.encoding != "utf-8":
            raise file_error(f"This file is incomplete or damaged. {hint}") from None
        _require_undamaged(data, hint)
        decoded = _decode_legacy(data, hint, country)
    sample = decoded.text[:_SAMPLE_SIZE]
    if len(_CONTROL.findall(sample)) > _MAX_CONTROL_RATIO * len(sample) + 4:
        raise file_error(f"This isn't a text file. {hint}")
    text = decoded.text.replace("\r\n", "\n").replace("\r", "\n")
    return replace(decoded, text=text.removeprefix("\ufeff"))


def decode_unambiguous(data: bytes, hint: str) -> str:
    """Decode a file when the user cannot be asked about its encoding.

    Raises:
        InvalidInputError: The file is not text, or its encoding is ambiguous.
    """
    decoded = decode(data, hint)
    if decoded.candidates:
        words = " or ".join(f"“{candidate.word}”" for candidate in decoded.candidates)
        raise file_error(f"I can't tell whether this file says {words}. {hint}")
    return decoded.text


def _unicode_encoding(data: bytes) -> str:
    """Return the file's encoding, assuming that it is Unicode."""
    for mark, encoding in _BYTE_ORDER_MARKS.items():
        if data.startswith(mark):
            return encoding
    # UTF-16 without a byte order mark has many zero bytes at even or odd offsets.
    for first, encoding in enumerate(("utf-16-be", "utf-16-le")):
        if data[first:_SAMPLE_SIZE:2].count(0) > len(data[:_SAMPLE_SIZE]) / 8:
            return encoding
    return "utf-8"


def _require_undamaged(data: bytes, hint: str) -> None:
    """Reject UTF-8 that contains a few characters from a legacy code page."""
    text = data.decode("utf-8", "replace")
    damaged = _DAMAGED.search(text)
    letters = sum(not char.isascii() for char in text)
    if damaged is None or letters < 3 * text.count("\ufffd"):
        return
    line = text.count("\n", 0, damaged.start()) + 1
    word = _sample_word(damaged[0].replace("\ufffd", "?"))
    raise file_error(
        f"A character on line {line} is corrupted: “{word}”. Please retype it. {hint}"
    )


def _decode_legacy(data: bytes, hint: str, country: str | None) -> Decoded:
    """Decode a file in the most likely legacy code page.

    Raises:
        InvalidInputError: No code page fits.
    """
    words = dict.fromkeys(word for word in _WORD.findall(data) if not word.isascii())
    sample = b" ".join(islice(words, _MAX_WORDS))
    confidences = _confidences(sample)
    local_pages = _PAGES_BY_COUNTRY.get(country, _WEST) if country else CODE_PAGES
    candidates: dict[str, tuple[tuple[int, bool], float, str]] = {}
    for page in CODE_PAGES:
        decoded = sample.decode(page, "replace")
        confidence = confidences.get(page, 0) * (
            1 if page in _WINDOWS else _NON_WINDOWS_WEIGHT
        )
        if confidence and "\ufffd" not in decoded:
            score = (
                (_count_oddities(decoded), page not in local_pages),
                -confidence,
                page,
            )
            candidates[decoded] = min(candidates.get(decoded, score), score)
    as_western = sample.decode("cp1252", "replace")
    if not _count_oddities(as_western) and _LETTER.search(as_western) is None:
        text = data.decode("cp1252", "replace")
        return Decoded(
            text=text, code_page=EncodingCandidate("cp1252", _sample_word(as_western))
        )
    if not candidates:
        raise file_error(f"I can't read the characters in this file. {hint}")
    ranked = sorted((*score, decoded) for decoded, score in candidates.items())
    best, unlikeness, page, decoded = ranked[0]
    text = data.decode(page, "replace")
    # The result is ambiguous only if two candidates differ by nothing but a small
    # margin of confidence.
    for rank, other_unlikeness, other, other_decoded in ranked[1:]:
        if rank == best and unlikeness > other_unlikeness * _CONFIDENCE_MARGIN:
            word, other_word = _difference(decoded, other_decoded)
            ambiguous = (
                EncodingCandidate(page, word),
                EncodingCandidate(other, other_word),
            )
            return Decoded(text=text, code_page=ambiguous[0], candidates=ambiguous)
    return Decoded(
        text=text,
        code_page=EncodingCandidate(page, _sample_word(decoded.partition(" ")[0])),
    )


def _confidences(sample: bytes) -> Mapping[str, float]:
    """Return chardet's confidence for each code page."""
    results = chardet.detect_all(
        sample,
        ignore_threshold=True,
        compat_names=False,
        include_encodings=CODE_PAGES,
    )
    return {
        page: result["confidence"] for result in results if (page := result["encoding"])
    }


def _count_oddities(text: str) -> int:
    """Count oddities: symbols before letters, inner capitals, mixed scripts."""
    count = 0
    for before, char, after in zip(" " + text, text, text[1:] + " ", strict=False):
        if char.isascii() or char.isspace():
            continue
        if char.isalpha():
            is_mixed = char >= _GREEK and before.isascii() and before.isalpha()
            if is_mixed or (before.islower() and char.isupper()):
                count += 1
        elif char not in _INSIDE_WORDS:
            is_beside = char in _AROUND_WORDS and not before.isalpha()
            if not char.isprintable() or (after.isalpha() and not is_beside):
                count += 1
    return count


def _difference(one: str, other: str) -> tuple[str, str]:
    """Return the longest word that differs between two decodings."""
    pairs = zip(
        map(_sample_word, one.split()), map(_sample_word, other.split()), strict=False
    )
    differing = [pair for pair in pairs if pair[0] != pair[1]]
    fallback = _sample_word(one), _sample_word(other)
    return max(differing, key=lambda pair: min(map(len, pair)), default=fallback)


def _sample_word(word: str) -> str:
    return normalise_line(word).strip("'()")[:_MAX_WORD_LENGTH]
