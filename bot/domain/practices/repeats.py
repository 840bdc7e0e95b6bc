"""Finds text that a practice holds twice, because it was copied into a field."""

import re

from bot.domain.common.sentences import split
from bot.domain.practices.content import PracticeContent
from bot.domain.practices.texts import readable_text

_WORD = re.compile(r"\w+")


def is_result_repeated(content: PracticeContent) -> bool:
    """Whether each sentence of the result is one of the summary or description."""
    others = f"{content.summary}\n{readable_text(content, 'description')}"
    result = readable_text(content, "evidence")
    return _sentences(result) <= _sentences(others)


def _sentences(text: str) -> set[tuple[str, ...]]:
    return {tuple(_WORD.findall(sentence)) for sentence in split(text)} - {()}
