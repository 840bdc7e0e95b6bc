"""Name matching that tolerates differences a person would ignore.

Two names match if they differ only in case, accents, white space, punctuation, script,
or lookalike letters (a Cyrillic ``a`` in a Latin word; see Unicode Technical Standard
#39, https://www.unicode.org/reports/tr39/).
"""

import re
import unicodedata
from collections.abc import Collection, Hashable, Iterable, Mapping
from functools import lru_cache

from bot.domain.common.comparing.diff import suggestions
from bot.domain.common.folding import fold
from bot.domain.common.text import normalise_line

# Maps letters of other scripts to the Latin letters they resemble. They are given as
# code points because they would be indistinguishable here. Case matters: capital eta
# resembles H, but lower-case eta resembles n.
LOOKALIKES: Mapping[str, str] = {
    chr(int(code, 16)): letter
    for letter, codes in {
        "a": "0410 0430 0391 03b1 0251",
        "b": "0412 0432 044c 0392 03b2",
        "c": "0421 0441",
        "d": "0501",
        "e": "0415 0435 0395 03b5",
        "g": "0581 0261",
        "h": "041d 04ba 04bb 043d 0397 0570",
        "i": "0406 0456 0399 03b9 0131 0269",
        "j": "0408 0458",
        "k": "041a 043a 039a 03ba",
        "m": "041c 043c 039c",
        "n": "039d 03b7 0578",
        "o": "041e 043e 039f 03bf 0555 0585",
        "p": "0420 0440 03a1 03c1",
        "q": "051b 051b 0566",
        "r": "0433",
        "s": "0405 0455",
        "t": "0422 0442 03a4 03c4",
        "u": "03c5 054d 057d 028b",
        "v": "03bd",
        "w": "051c 051d 03c9",
        "x": "0425 0445 03a7 03c7",
        "y": "0423 0443 03a5 03b3",
        "z": "0396",
    }.items()
    for code in codes.split()
}
_LATIN = re.compile(r"[A-Za-z]")
_SEPARATORS = re.compile(r"[^a-z0-9]+")
_WORD = re.compile(r"\w+")
# difflib's default: a typo such as "Estnia" gets a suggestion, an unrelated word none.
_SIMILARITY = 0.6
# A name within a text has at most this many words, and is longer than a code.
_MAX_NAME_WORDS = 6
# Many codes are also words: "and" is not Andorra, and "it" is not Italy.
_CODE_LENGTH = 3
_MAX_TEXT_WORDS = 100
Index = Mapping[str, tuple[str, ...]]


# Cached because a group's names and form labels are compared repeatedly.
@lru_cache(maxsize=4096)
def keys(name: str) -> frozenset[str]:
    """Return a name's comparison keys, by appearance and by transliteration.

    A name in Latin letters has one key; one without letters or digits has none.
    """
    bare = _without_accents(name.replace("&", " and "))
    words = _WORD.findall(bare)
    converters = (_replace_lookalikes, _fix_mixed_script, str)
    variants = {
        _without_separators("".join(convert(word) for word in words))
        for convert in converters
    }
    return frozenset(variants - {""})


def are_same(one: str, other: str) -> bool:
    """Return whether two names match."""
    return bool(keys(one) & keys(other))


def same_as[T](name: str, candidates: Iterable[tuple[str, T]]) -> T | None:
    """Return the value whose name matches, from (name, value) pairs."""
    name_keys = keys(name)
    return next((value for other, value in candidates if keys(other) & name_keys), None)


def matches[H: Hashable](
    text: str, candidates: Collection[tuple[str, H]]
) -> tuple[H, ...]:
    """Return the exact matches, or else prefix matches, or else substring matches.

    All values that share a matching name or acronym are returned.
    """
    text_keys = keys(text)
    for is_match in (_is_same, _starts_with, _contains):
        hits = [value for name, value in candidates if is_match(keys(name), text_keys)]
        if hits:
            return tuple(dict.fromkeys(hits))
    return ()


def table(text: str) -> dict[str, str]:
    """Parse "code words" entries separated by line breaks or bars."""
    entries = re.split(r"[\n|]", text.strip().replace("\n  ", " "))
    return dict(entry.split(" ", 1) for entry in entries)


def index(names: Mapping[str, str], alias_table: str, *, by_code: bool = True) -> Index:
    """Build an index from name keys to codes, given a table of aliases."""
    primary = [
        (code, (code, name) if by_code else (name,)) for code, name in names.items()
    ]
    secondary = [
        (code, entry.split(", ")) for code, entry in table(alias_table).items()
    ]
    codes: dict[str, tuple[str, ...]] = {}
    for code, aliases in (*primary, *secondary):
        for key in (key for name in aliases for key in _keys_of_any(name)):
            codes[key] = tuple(dict.fromkeys((*codes.get(key, ()), code)))
    return codes


def find_in_text(
    text: str, lookup: Index, *, is_whole: bool = False
) -> tuple[str, ...]:
    """Return the codes that match the whole text, or else words within it."""
    exact = [code for key in _keys_of_any(text) for code in lookup.get(key, ())]
    if exact or is_whole:
        return tuple(dict.fromkeys(exact))
    words = text.split()[:_MAX_TEXT_WORDS]
    codes = dict[str, None]()
    while words:
        # The longest name wins: Northern Ireland is not Ireland.
        for end in range(min(len(words), _MAX_NAME_WORDS), 0, -1):
            part = keys(" ".join(words[:end]))
            hits = [
                code
                for key in part
                if len(key) > _CODE_LENGTH
                for code in lookup.get(key, ())
            ]
            if hits:
                break
        codes |= dict.fromkeys(hits)
        words = words[end:]
    return tuple(codes)


def similar(text: str, candidates: Iterable[str]) -> list[str]:
    """Return up to three similar names, best first."""
    names = {min(keys(name), default=""): name for name in candidates}
    target = min(keys(text), default="")
    return [names[key] for key in suggestions(target, names, _SIMILARITY)]


def slug(text: str, limit: int, separator: str = "-") -> str:
    """Return a lower-case ASCII slug for a new record."""
    words = _SEPARATORS.sub(separator, fold(_without_accents(text)))
    return words[:limit].strip(separator)


def unique_slug(slug: str, taken: Collection[str], separator: str = "-") -> str:
    """Return the slug, with a numeric suffix if it is already taken."""
    candidate = slug
    number = 1
    while candidate in taken:
        number += 1
        candidate = f"{slug}{separator}{number}"
    return candidate


def _keys_of_any(name: str) -> Collection[str]:
    """Return a name's keys, or a symbol such as € unchanged."""
    return keys(name) if _WORD.search(name) else {name.strip()}


def _without_accents(text: str) -> str:
    # Only accents have a combining class; vowel signs in Indic scripts are kept.
    decomposed = unicodedata.normalize("NFKD", normalise_line(text))
    return "".join(
        character for character in decomposed if not unicodedata.combining(character)
    )


def _replace_lookalikes(word: str) -> str:
    return "".join(LOOKALIKES.get(character, character) for character in word)


def _fix_mixed_script(word: str) -> str:
    # In a word with Latin letters, letters of other scripts are probably lookalikes.
    return _replace_lookalikes(word) if _LATIN.search(word) else word


def _without_separators(text: str) -> str:
    return _SEPARATORS.sub("", fold(text))


def _is_same(names: frozenset[str], others: frozenset[str]) -> bool:
    return bool(names & others)


def _starts_with(names: frozenset[str], parts: frozenset[str]) -> bool:
    return any(name.startswith(part) for name in names for part in parts)


def _contains(names: frozenset[str], parts: frozenset[str]) -> bool:
    return any(part in name for name in names for part in parts)
