"""Editions: the number and date printed on a draft, its pictures and its formats."""

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from bot.domain.errors import InvalidInputError
from bot.domain.text import normalise_line
from bot.domain.whitepaper.values import Edition, EditionState

# What the paper draws itself, by the names that its Markdown has for them.
OWN_PICTURES = COVERAGE, CONTRIBUTIONS = "coverage.png", "contributions.png"


SNAPSHOT_DIGITS = 16
_NUMBERED = re.compile(r"(\d+)\.(\d+)", re.ASCII)


@dataclass(frozen=True, slots=True, kw_only=True)
class Stamp:
    """What is printed on one draft: number, date, and the editions before it.

    ``snapshot`` is the beginning of the content's fingerprint: by it an edited draft
    that comes back is known again, whatever number another group gave to theirs.
    """

    version: str
    as_of: date
    history: tuple[Edition, ...] = ()
    snapshot: str = ""


# Drafts are compared under this stamp, so that only their content counts.
BLANK = Stamp(version="", as_of=date.min)


def digest(text: str) -> str:
    """Return the SHA-256 of the text's UTF-8 bytes, in hexadecimal."""
    return hashlib.sha256(text.encode()).hexdigest()


def stamp(
    editions: Sequence[Edition], fingerprint: str, *, first: str, as_of: date
) -> Stamp:
    """Return what to print on a draft with this fingerprint.

    If nothing changed since the newest edition, it is that edition again, with its
    number and its date, unless that was withdrawn. Otherwise it is the number after the
    highest, or ``first`` where that is higher (a paper that becomes 1.0), dated
    ``as_of``.
    """
    snapshot = fingerprint[:SNAPSHOT_DIGITS]
    if not editions:
        return Stamp(version=first, as_of=as_of, snapshot=snapshot)
    newest, earlier = editions[-1], tuple(editions[:-1])
    is_withdrawn = newest.state is EditionState.WITHDRAWN
    if newest.fingerprint == fingerprint and not is_withdrawn:
        return Stamp(
            version=newest.version,
            as_of=newest.as_of,
            history=earlier,
            snapshot=snapshot,
        )
    highest = max((item.version for item in editions), key=_rank)
    version = max(next_version(highest), first, key=_rank)
    return Stamp(
        version=version, as_of=as_of, history=(*earlier, newest), snapshot=snapshot
    )


def before(editions: Sequence[Edition], version: str) -> tuple[Edition, ...]:
    """Return the editions that there were when this one was drafted."""
    return tuple(each for each in editions if _rank(each.version) < _rank(version))


def _rank(version: str) -> tuple[int, ...]:
    """Order numbers as numbers: 0.10 comes after 0.9, and words before both."""
    match = _NUMBERED.fullmatch(version)
    return (int(match[1]), int(match[2])) if match else (-1,)


def is_final(version: str) -> bool:
    """Whether an edition is a publication and no draft: 1.0 or later."""
    return _rank(version) >= (1, 0)


def next_version(version: str) -> str:
    """Return the number after it: 0.9 is followed by 0.10, 1.0 by 1.1."""
    match = _NUMBERED.fullmatch(version)
    if match is None:
        return f"{version}.1"
    return f"{match[1]}.{int(match[2]) + 1}"


_LONGEST_VERSION = 20


class Format(StrEnum):
    """A form that an edition can be given in; the value is what people type."""

    MARKDOWN = "md"
    HTML = "html"
    PDF = "pdf"
    DOCX = "docx"
    CANVAS = "canvas"


_ALSO = {
    "markdown": Format.MARKDOWN,
    "htm": Format.HTML,
    "web": Format.HTML,
    "word": Format.DOCX,
    "doc": Format.DOCX,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """What somebody asked for; version "" is the newest edition."""

    form: Format
    version: str = ""


def read_request(text: str) -> Request:
    """Read `pdf`, `pdf 0.3` or `0.3 as pdf`.

    Raises:
        InvalidInputError: there is no format in it, or more than one or two words.
    """
    words = [
        word
        for word in normalise_line(text).lower().replace(",", " ").split()
        if word not in {"as", "edition", "version", "the", "newest"}
    ]
    forms = [form for word in words if (form := _form(word))]
    others = [word.removeprefix("v") for word in words if _form(word) is None]
    if len(forms) != 1 or len(others) > 1 or len("".join(others)) > _LONGEST_VERSION:
        known = ", ".join(form.value for form in Format)
        raise InvalidInputError(
            {
                "form": f"Say one format: {known}; and an edition if it is not the "
                "newest. For example: /whitepaper export pdf 0.3"
            }
        )
    return Request(form=forms[0], version=others[0] if others else "")


def _form(word: str) -> Format | None:
    word = word.removeprefix(".")
    return Format(word) if word in set(Format) else _ALSO.get(word)
