"""Joins the lines of a paragraph, and decides whether a final hyphen is spelling."""

import re
from collections.abc import Sequence
from itertools import pairwise

from bot.domain.common.pasting.wrapped_links import unwrap_links

_SOFT_HYPHEN = "\xad"
_BROKEN = re.compile(r"(?<![^\W\d_])([^\W\d_]{1,60})[-\u2010]$")
_START = re.compile(r"[^\W\d_]+")
_WORD = re.compile(r"[^\W\d_]+(?:-[^\W\d_]+)*")
_ADDRESS = re.compile(r"://|www\.|\w@\w|\w\.[a-z]{2,6}/")
# A hyphen before these is suspended: "Pflege- und Sozialdienste", "pre- y posparto".
_CONJUNCTION = re.compile(
    r"and|or|und|oder|bzw|sowie|och|og|eller|samt|ja|sekä|või|és|vagy|oraz|lub|albo"
    r"|nebo|alebo|arba|και|или|versus|vs|[&aeiouyήи]"
)
# These are also last syllables: "zorg- en welzijn", but "Famili-en".
_CONJUNCTION_OR_SYLLABLE = re.compile(
    r"en|of|tot|noch|als|to|nor|bis|wie|et|ou|ed|ni|till?|tai|ning|ir|bei|ar|un|vai"
    r"|[șş]i|sau|ali|ili|czy|ani"
)
_FIRST_WORD = re.compile(r"(?:[^\W\d_]+|&)(?=[ /]|$)|(?:bzw|u|vs)(?=\.)")
# No word starts like this, so the typesetter must have added the hyphen.
_ENDING = re.compile(
    r"(?:[ts]ions?|tional|[a-z]?ings?|ments?|[a-z]?ity|[a-z]?ities|tives?|ly|ness|ous"
    r"|tures?|[a-z]?ung(?:en)?|lich\w*|keit\w*|schaft\w*|cion\w*|zion\w+|cal|ers?)$"
)
_PREFIXES = {"self", "non", "well", "cross", "long", "short", "high", "low", "e", "co"}


class LineJoiner:
    """Joins lines, using the spelling in the rest of a document as evidence.

    Without evidence that the typesetter added it, a hyphen is kept.
    """

    def __init__(self, lines: Sequence[str]) -> None:
        self._words: set[str] = set()
        breaks = []
        for before, line in pairwise(("", *lines)):
            words = _WORD.findall(line.lower())
            if parts := _parts(before, line):
                breaks.append(parts)
                del words[:1]
            if _BROKEN.search(line):
                del words[-1:]
            self._words.update(words)
        self._is_hyphenated = any(self._is_one_word(*parts) for parts in breaks)

    def join(self, lines: Sequence[str]) -> str:
        """Return lines as one text."""
        lines = unwrap_links("\n".join(lines)).split("\n")
        parts = [self._with_ending(line, after) for line, after in pairwise(lines)]
        return "".join([*parts, *lines[-1:]]).replace(_SOFT_HYPHEN, "")

    def _with_ending(self, line: str, following: str) -> str:
        last_word = line.rpartition(" ")[2]
        # Text recognition makes every final hyphen soft, even in "Baden-Württemberg".
        is_new_word = line[-2:].islower() and following[:1].isupper()
        if line.endswith(_SOFT_HYPHEN) and is_new_word:
            line = f"{line[:-1]}-"
        if line.endswith(_SOFT_HYPHEN) or _is_broken_address(last_word, following):
            return line
        if self._is_suspended(last_word, following):
            return f"{line} "
        parts = _parts(line, following)
        if parts is None:
            is_attached = line.endswith(("-", "\u2010")) and len(last_word) > 1
            return line if is_attached else f"{line} "
        head, tail = parts
        is_compound = "-" in last_word[:-1] or not following[0].islower()
        if self._is_one_word(head, tail):
            return line[:-1]
        if is_compound or not self._is_hyphenated or self._is_compound(head, tail):
            return line
        return line[:-1]

    def _is_suspended(self, word: str, following: str) -> bool:
        """Whether a word's final hyphen stands for a part of a later word."""
        first = _FIRST_WORD.match(following)
        if not first or not word.endswith(("-", "\u2010")):
            return False
        head = word[:-1].lstrip('("“„«').lower()
        # A capital after a word in lower case is no conjunction: "type-A".
        tail = first[0].lower() if word.isupper() else first[0]
        if {head + tail, f"{head}-{tail}"} & self._words:
            return False
        if _CONJUNCTION_OR_SYLLABLE.fullmatch(tail):
            return tail in self._words or not self._is_hyphenated
        # Slovene "in" is "and", but English has "drop-in".
        is_slovene = tail == "in" and {"je", "za"} <= self._words
        return is_slovene or bool(_CONJUNCTION.fullmatch(tail))

    def _is_one_word(self, head: str, tail: str) -> bool:
        if f"{head}-{tail}" in self._words:
            return False
        return head + tail in self._words or bool(_ENDING.match(tail))

    def _is_compound(self, head: str, tail: str) -> bool:
        are_words = head in self._words and tail in self._words
        return are_words or head in _PREFIXES or f"{head}-{tail}" in self._words


def _parts(line: str, following: str) -> tuple[str, str] | None:
    """Return the letters before and after a hyphen at the end of a line."""
    head = _BROKEN.search(line)
    tail = _START.match(following)
    return (head[1].lower(), tail[0].lower()) if head and tail else None


def _is_broken_address(address: str, following: str) -> bool:
    if not _ADDRESS.search(address):
        return False
    if address.endswith(("-", "_", "=", "://")):
        return True
    rest = following.partition(" ")[0].rstrip(".,;)")
    is_path = any(sign in rest for sign in "/-_.") and not _ADDRESS.search(rest)
    return address.endswith("/") and is_path and not rest[0].isupper()
