"""The forms in which a person's name is written.

Recognising an owner and erasing a person both use ``form_of``, so every form that the
bot understands is also one that it can remove.
"""

import re
from enum import IntEnum
from functools import lru_cache

from bot.domain.common.folding import fold

MAX_NAME = 150
PARTICLES = frozenset(
    "van von de der den del della di da du le la ter ten al el dos of".split()  # noqa: SIM905
)
_TITLES = frozenset(
    "the dr prof mr mrs ms mme herr frau dhr mevr mw sr sra dna cllr".split()  # noqa: SIM905
)
# "Anna Maria L. Berg" may be Anna Berg. More words in between may be other people's.
_MAX_MIDDLE_NAMES = 2
_ADDRESS = re.compile(r"[<(\[]?(?:mailto:)?([\w.+-]+)@[\w.-]+[>)\]]?")
_SUFFIX = re.compile(r" ?[(\[]| [-|/\u2013\u2014] ")
_UMLAUT = re.compile(r"(?<=[aou])e(?=.)")
_NAME_ONLY = re.compile(r"[^,;:/&+()]+(?:, [^,;:/&+()]+)?")


class NameForm(IntEnum):
    """How much of a name is written, from the least to the most."""

    INITIALS = 1  # AB
    PART = 2  # Anna; Berg
    SHORT = 3  # A. Berg; Anna B.; aberg@…; Anna Maria Berg, for Anna Berg
    FULL = 4  # Anna Berg; Berg, Anna; BERG Anna; anna.berg@…


def name_words(name: str) -> list[str]:
    """Return the words of a name in lower-case ASCII, without titles."""
    words = re.findall(r"[a-z0-9]+", fold(name[:MAX_NAME]))
    return [word for word in words if word not in _TITLES]


def bare_name(profile_name: str) -> str:
    """Return "Anna Berg" for a profile name such as "Berg, Dr. Anna (THC)"."""
    name = _SUFFIX.split(profile_name, maxsplit=1)[0] or profile_name
    surname, comma, rest = name.partition(", ")
    if comma:
        is_suffix = len(set(name_words(surname)) - PARTICLES) > 1 and not (
            rest.istitle() and len(rest.split()) == 1
        )
        name = surname if is_suffix else f"{rest} {surname}"  # "Anna Berg, PhD"
    return " ".join(word for word in name.split() if name_words(word)) or name


def name_letters(name: str) -> str:
    """Return the sorted letters of the first name and surname, however written."""
    keys = ("".join(_keys(word)) for word in bare_name(name).split())
    words = [key for key in keys if key not in PARTICLES]
    del words[1:-1]
    return "".join(sorted("".join(words)))


def initials(name: str) -> set[str]:
    """Return "avb" and "ab" for Anna van Berg."""
    words = name_words(name)
    if not words[1:]:
        return set()
    return {"".join(word[0] for word in words), words[0][0] + words[-1][0]}


@lru_cache(maxsize=4096)
def form_of(written: str, name: str) -> NameForm | None:
    """Return the form of ``name`` that a text is, or None if it is not that name."""
    bare = bare_name(name)
    if bare != name and _keys(written) == _keys(name) and _keys(name)[1:]:
        return NameForm.FULL
    address = _ADDRESS.search(written[:MAX_NAME])
    if address is None:
        return _form_of_words(written, bare)
    if label := written[: address.start()].strip(" \"'"):
        return _form_of_words(label, bare)
    return _form_of_mailbox(address[1], bare)


def _keys(text: str) -> list[str]:
    """Return words for comparison: Müller is also written Mueller."""
    return [_UMLAUT.sub("", word) for word in name_words(text)]


def _form_of_mailbox(mailbox: str, name: str) -> NameForm | None:
    parts = _keys(name)
    mailbox = mailbox.rstrip("0123456789")
    joined = "".join(_keys(mailbox))
    if parts[1:] and joined in {parts[0][0] + parts[-1], parts[-1] + parts[0][0]}:
        return NameForm.SHORT
    return _form_of_words(mailbox, name)


def _form_of_words(written: str, name: str) -> NameForm | None:
    words = _keys(written)
    parts = _keys(name)
    if not (words and parts):
        return None
    if "".join(words) == "".join(parts):
        return NameForm.FULL if parts[1:] else NameForm.PART
    if form := _form_of_selection(words, name):
        return form
    if _has_other_middle_names(written, words, parts):
        return NameForm.SHORT
    is_capitals = written[0].isupper() and written.rstrip(".")[-1].isupper()
    is_initials = is_capitals and "".join(name_words(written)) in initials(name)
    return NameForm.INITIALS if is_initials else None


def _form_of_selection(words: list[str], name: str) -> NameForm | None:
    """Match words that are all parts of the name or their initials, in any order."""
    # "Jean-Pierre" is one name, so each part has the position of its word.
    parts = [
        (position, part)
        for position, word in enumerate(name.split())
        for part in _keys(word)
    ]
    unused = list(parts)
    spelt_out = set()
    positions = set()
    for word in sorted(words, key=len, reverse=True):
        match = next((p for p in unused if word in {p[1], p[1][0]}), None)
        if match is None:
            return None
        unused.remove(match)
        if word == match[1]:
            spelt_out.add(match)
        if match[1] not in PARTICLES or match in {parts[0], parts[-1]}:
            positions.add(match[0])
    if not positions or not any(p[1][1:] or p == parts[0] for p in spelt_out):
        return None
    if len(positions) == 1:
        return NameForm.PART
    ends = {parts[0][0], parts[-1][0]}
    is_full = ends <= {position for position, _ in spelt_out}
    return NameForm.FULL if is_full else NameForm.SHORT


def _has_other_middle_names(written: str, words: list[str], parts: list[str]) -> bool:
    """Whether this is the name with middle names or initials that we don't know."""
    is_capitalised = all(
        word[0].isupper() or word in PARTICLES for word in written.split()
    )
    if not (parts[1:] and is_capitalised and _NAME_ONLY.fullmatch(written)):
        return False
    surname, comma, first_names = written.partition(", ")
    ordered = _keys(f"{first_names} {surname}") if comma else words
    others = [word for word in ordered if word not in parts]
    is_enclosed = ordered[0] == parts[0] and ordered[-1] == parts[-1]
    # "Piet Berg, Anna" is two people.
    is_one_person = not comma or set(_keys(surname)) <= set(parts)
    return is_enclosed and is_one_person and len(others) <= _MAX_MIDDLE_NAMES
