"""Keeps a returned file from restoring the names that were erased from its draft.

No erased name is stored. The draft has a gap, "[…]", wherever one stood, and a
fingerprint confirms that what the file has there is the name and not an edit.
"""

import html
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations, groupby
from typing import NamedTuple

from bot.domain.common.comparing.diff import changed_ranges, equal_ranges
from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.domain.common.personal_data.name_search import decode_address
from bot.domain.common.personal_data.person_names import PARTICLES
from bot.domain.common.personal_data.privacy import (
    ERASED_IN_KEY,
    REDACTED,
    PersonIdentifiers,
    full_names,
    redact_words,
)

_WORD = r"[^\W_]++(?:(?:[-+.]|\\?_|&#95;)[^\W_]++){0,8}"
_TOKEN = re.compile(
    r"(?:\\?\[|&#91;)…(?:\\?\]|&#93;)"  # a gap, however it is escaped
    rf"|{_WORD}@{_WORD}|&#?\w+;"
    r"|\b[^\W\d_]\.(?= )"  # an initial
    r"|[^\W_]+|\n\n|[^\s\\*_]"
)
_LETTERS = re.compile(r"[^\W\d_]+")
_INITIAL = re.compile(r"\b[^\W\d_](?:\.|$)")
_JOINERS = {"-", "'", "\u2019"}
_PARTICLES = PARTICLES | {"d", "l", "y"}
_PRONOUNS = {"He", "She", "They", "We", "I", "His", "Her", "Their", "Someone"}
_RENAMED_KEY = re.compile(rf"(?:sig:\w+ |#)[\w.-]*({ERASED_IN_KEY}\d+)[\w.-]*")
# Tokens on each side of a gap: about a sentence, so that a moved one is found.
_CONTEXT = 10
# The places that are tried for a gap: those of the rarest tokens around it.
_MAX_PLACES = 30
# A token counts one over its distance from the gap: this is one direct neighbour.
_MIN_SCORE = 1
_MAX_NAME_WORDS = 6
# In a longer edit, a single capitalised word is more likely to start a sentence.
_MAX_SMALL_EDIT = 3


@dataclass(frozen=True)
class ErasedNames:
    """What a file has in the ``gaps`` of its draft, by offset, and erased authors."""

    draft: str
    gaps: Mapping[int, str]
    authors: Sequence[str] = ()

    @cached_property
    def identifiers(self) -> PersonIdentifiers:
        """The full names and addresses, which are recognised in all their forms."""
        found = [*map(decode_address, self.gaps.values()), *self.authors]
        addresses = [text for text in found if "@" in text]
        return PersonIdentifiers(names=[*full_names(found, common=()), *addresses])

    @cached_property
    def exported_draft(self) -> str:
        """The draft as it was when the file was made; it must not be stored."""
        return re.sub(
            re.escape(REDACTED),
            lambda gap: self.gaps.get(gap.start(), REDACTED),
            self.draft,
        )

    def redact(self, text: str) -> str:
        """Remove the names; an unedited paragraph becomes that of the draft."""
        if not (self.gaps or self.authors):
            return text
        return "\n\n".join(
            self._paragraphs.get(paragraph) or self._redact_edited(paragraph)
            for paragraph in text.split("\n\n")
        )

    @cached_property
    def _paragraphs(self) -> dict[str, str]:
        exported = self.exported_draft.split("\n\n")
        return dict(zip(exported, self.draft.split("\n\n"), strict=True))

    @cached_property
    def _renamed_keys(self) -> dict[str, str]:
        """The markers and heading ids that had a name, by their redacted form."""
        keys = _RENAMED_KEY.finditer(self.draft)
        return {key[0].replace(key[1], REDACTED): key[0] for key in keys}

    @cached_property
    def _namesakes(self) -> set[str]:
        words = {*self.gaps.values()}
        return {name for word in words for name in _longer_names(word, self.draft)}

    def _redact_edited(self, text: str) -> str:
        text = self.identifiers.redact(text)
        text = redact_words(text, {*self.gaps.values()}, self._namesakes)
        for redacted, key in self._renamed_keys.items():
            text = text.replace(redacted, key)
        return text


class _Filling(NamedTuple):
    """The file's ``tokens`` in place of ``replaced`` ones, which include a gap.

    ``nearby`` are the file's tokens around them.
    """

    tokens: Sequence[re.Match[str]]
    replaced: int
    nearby: Sequence[re.Match[str]]


def find_erased(draft: str, file: str, fingerprints: NameFingerprints) -> ErasedNames:
    """Return the names that a file has where its draft has gaps; both are Markdown."""
    gaps = dict[int, str]()
    for offset, filling in _fillings(draft, file) if REDACTED in draft else ():
        text = _text_of(filling.tokens)
        is_in_link = draft[offset - 1] in "/=" and text.split() == [text]
        if is_in_link and filling.replaced == 1 and _is_new(text, draft):
            gaps[offset] = text
        elif names := _names_in(filling, draft, fingerprints):
            # One edit can span the gaps of several people.
            unseen = (name for name in names if name not in gaps.values())
            gaps[offset] = next(unseen, names[0])
    return ErasedNames(draft, gaps)


def _fillings(draft: str, file: str) -> Iterator[tuple[int, _Filling]]:
    """Yield the offset of each gap with what the file has instead, wherever it is."""
    old_tokens = [*_TOKEN.finditer(draft)]
    new_tokens = [*_TOKEN.finditer(file)]
    old = [*map(_plain, old_tokens)]
    new = [*map(_plain, new_tokens)]
    positions = defaultdict[str, list[int]](list)
    for at, word in enumerate(new):
        positions[word].append(at)
    for at, token in enumerate(old_tokens):
        if token[0] != REDACTED:
            continue
        gap = min(at, _CONTEXT)
        context = old[at - gap : at + _CONTEXT + 1]
        window = _best_window(context, gap, new, positions)
        for span in changed_ranges(context, new[window]):
            if span.start <= gap < span.end:
                nearby = new_tokens[window]
                tokens = nearby[span.new_start : span.new_end]
                yield token.start(), _Filling(tokens, span.end - span.start, nearby)


def _best_window(
    context: Sequence[str],
    gap: int,
    file: Sequence[str],
    positions: Mapping[str, Sequence[int]],
) -> slice:
    """Return the part of the file that is most like the context of a gap, if any."""
    rarest_first = sorted(enumerate(context), key=lambda item: len(positions[item[1]]))
    starts = dict.fromkeys(
        position - at
        for at, word in rarest_first
        for position in positions[word][:_MAX_PLACES]
    )
    best = slice(0)
    highest = 0.0
    for start in [*starts][:_MAX_PLACES]:
        window = slice(max(start - _CONTEXT, 0), start + len(context) + _CONTEXT)
        score = sum(
            1 / abs(at - gap)
            for same in equal_ranges(context, file[window])
            for at in range(same.start, same.end)
            if at != gap
        )
        if score > highest and score >= _MIN_SCORE:
            best = window
            highest = score
    return best


def _names_in(
    filling: _Filling, draft: str, fingerprints: NameFingerprints
) -> list[str]:
    """Return the erased names in a gap, or near it if the sentence was turned round."""
    text = _text_of(filling.tokens)
    names = _confirmed(filling.tokens, draft, fingerprints)
    if filling.replaced == 1 and not names and _is_new(text, draft):
        is_assumed = _has_no_fingerprint(text, fingerprints)
        if is_assumed or fingerprints.fits(decode_address(text)):
            return [text]
    is_small = filling.replaced <= _MAX_SMALL_EDIT
    for run in map(_trimmed, _runs(filling.tokens)):
        is_likely = (
            " " in run or "@" in run or (is_small and _is_new(run.lower(), draft))
        )
        if is_likely and _has_no_fingerprint(run, fingerprints) and _is_new(run, draft):
            names.append(run)
    if names or (text and filling.replaced == 1):
        return names
    addresses = [token[0] for token in filling.nearby if "@" in token[0][1:]]
    names = _confirmed(filling.nearby, draft, fingerprints)
    return names or [address for address in addresses if _is_new(address, draft)]


def _confirmed(
    tokens: Sequence[re.Match[str]], draft: str, fingerprints: NameFingerprints
) -> list[str]:
    """Return the capitalised words that fit a fingerprint, without any title."""
    texts = dict.fromkeys(
        _trimmed(run[first : last + 1])
        for run in _runs(tokens)
        for first, last in combinations(range(len(run)), 2)
    )
    names = [text for text in texts if fingerprints.fits(decode_address(text))]
    return [
        name
        for name in sorted(names, key=len, reverse=True)
        if _is_new(name, draft) and not any(name.endswith(f" {n}") for n in names)
    ]


def _has_no_fingerprint(text: str, fingerprints: NameFingerprints) -> bool:
    """Whether a text may be an erased name in a form that cannot be confirmed."""
    if not _looks_like_name(text):
        return False
    if fingerprints.lacks_names or "@" in text or _INITIAL.search(text):
        return True
    return fingerprints.lacks_words and len({*text.split()} - _PARTICLES) == 1


def _runs(tokens: Sequence[re.Match[str]]) -> list[list[re.Match[str]]]:
    runs = groupby(tokens, key=lambda token: _is_name_part(token[0]))
    return [[*run] for is_name, run in runs if is_name]


def _trimmed(run: list[re.Match[str]]) -> str:
    """Return a run of tokens without a particle or hyphen at its ends."""
    while run and not _looks_like_name(run[-1][0]):
        run.pop()
    while run and not _looks_like_name(run[0][0]):
        run.pop(0)
    return _text_of(run)


def _is_name_part(word: str) -> bool:
    return word in _JOINERS or word in _PARTICLES or _looks_like_name(word)


def _looks_like_name(text: str) -> bool:
    """Whether a text is an address, a Slack mention or a few capitalised words."""
    if "@" in text and len(text.split()) == 1:
        return True
    words = [w for w in _LETTERS.findall(html.unescape(text)) if w not in _PARTICLES]
    is_short = 0 < len(words) <= _MAX_NAME_WORDS and "\n\n" not in text
    return is_short and text not in _PRONOUNS and not any(map(str.islower, words))


def _is_new(text: str, draft: str) -> bool:
    """Whether the draft lacks these words; if it has them, they were not erased."""
    if text not in draft:
        return True
    for name in _longer_names(text, draft):
        draft = draft.replace(name, "")
    return not re.search(rf"(?<!\w){re.escape(text)}(?!\w)", draft)


def _longer_names(word: str, draft: str) -> set[str]:
    """Return "Anna Rossi" for "Anna", if the draft has it: that is someone else."""
    pairs = re.findall(rf"\b{word} \w+", draft) if word.isalpha() else []
    return {pair for pair in pairs if pair.istitle()}


def _plain(token: re.Match[str]) -> str:
    return html.unescape(token[0]).replace("\\", "")


def _text_of(tokens: Sequence[re.Match[str]]) -> str:
    if not tokens:
        return ""
    return tokens[0].string[tokens[0].start() : tokens[-1].end()]
