"""Turn a text into the word and grammar features that the classifiers weigh."""

import re
from calendar import day_name, month_abbr, month_name
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import groupby, pairwise

from bot.domain.common.files.content import LINK
from bot.domain.common.folding import fold
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.people import without_third_person
from bot.domain.minutes.notes.phrases import set_of
from bot.domain.minutes.notes.vocabulary import mentions

IsMember = Callable[[str], object]

_MAX_LENGTH = 500
_STEM = 6
_ROOT = 4
_TOKEN = re.compile(
    r"\d[\w./:-]*|[^\W_]+(?:-[^\W_]+)*|'(?:t|s|re|ll|ve|m|d)\b"
    r"|[>:?,;(]|(?<= )-(?= )|\.(?= )"
)
_PUNCTUATION = str.maketrans("\u2019\u2013\u2014→", "'-->")
_MONTHS = frozenset(month_name[1:] + month_abbr[1:])
_DAYS = frozenset(day.lower() for day in day_name)
FUNCTION_WORDS = vocabulary.FILLERS | set_of("""i me my us you he she they them there
    not no was were has have had been do does did can could would may might must so but
    if yet still now also only already very more next last today when who what which as
    than""")


def words_of(text: str, is_member: IsMember) -> list[str]:
    """Return a text's words in lower case, with placeholders for names and dates."""
    text = LINK.sub("link", text)[:_MAX_LENGTH].translate(_PUNCTUATION)
    return [_word(token, is_member) for token in _TOKEN.findall(text)]


def _word(token: str, is_member: IsMember) -> str:
    word = fold(token)
    if token[0].isdigit():
        return "<number>"
    if token in _MONTHS:
        return "<month>"
    if word in _DAYS:
        return "<day>"
    may_be_name = token[0].isupper() and word not in FUNCTION_WORDS
    is_name = may_be_name and not means_everyone(token) and is_member(token)
    return "<member>" if is_name else word


def word_features(words: Iterable[str]) -> Iterator[str]:
    """Yield each word, and the pairs and triples of words and of their word classes."""
    distinct = [word for word, _ in groupby(words)]
    stems = ["^", *(word[:_STEM] for word in distinct), "$"]
    classes = ["^", *map(_word_class, distinct), "$"]
    yield from distinct
    yield from (f"{word[:_ROOT]}*" for word in distinct)
    yield from map(" ".join, pairwise(stems))
    yield from map(" ".join, pairwise(classes))
    yield from map(" ".join, zip(stems, classes[1:], strict=False))
    yield from map(" ".join, zip(classes, stems[1:], strict=False))
    yield from map(" ".join, zip(classes, classes[1:], classes[2:], strict=False))


@lru_cache(maxsize=4096)
def _word_class(word: str) -> str:
    if word in FUNCTION_WORDS or not word[:1].isalpha():
        return word
    if mentions(signals.PAST, word):
        return "PAST"
    if word.endswith("ing"):
        return "ING"
    ending = "S" if word.endswith("s") else ""
    if without_third_person(word) in vocabulary.VERBS:
        return f"VERB{ending}"
    return f"STATE{ending}" if mentions(signals.NO_WORK, word) else f"WORD{ending}"
