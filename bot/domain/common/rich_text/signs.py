"""Keeps signs within words when reading Markdown.

CommonMark reads "3*500 and 2*40" as "3500 and 240", with the middle in italics.
"""

import re
from functools import lru_cache

lazy from markdown_it import MarkdownIt
lazy from markdown_it.rules_inline import StateInline

_RUN = re.compile(r"\\.|\*+|`+")
_SPACE = re.compile(r"\s")


def keep_signs_in_words(parser: MarkdownIt) -> None:
    """Make a parser read asterisks and backticks within words as text."""
    parser.inline.ruler.before("backticks", "signs_in_words", _read_sign)


def _read_sign(state: StateInline, silent: bool) -> bool:  # noqa: FBT001
    if state.src[state.pos] not in "*`":
        return False
    sign = _literal_signs(state.src).get(state.pos)
    if sign is None:
        return False
    if not silent:
        state.pending += sign
    state.pos += len(sign)
    return True


@lru_cache(maxsize=4)
def _literal_signs(text: str) -> dict[int, str]:
    """Return the signs that are text, by position.

    They are formatting if they enclose part of one word, as in "un*believ*able", or may
    pair with a sign at the edge of a word. Between digits they never are.
    """
    runs = [run for run in _RUN.finditer(text) if not run[0].startswith("\\")]
    inner: list[tuple[re.Match[str], bool]] = []
    formatting = set()
    for run in runs:
        before = text[max(0, run.start() - 1) : run.start()]
        neighbours = before + text[run.end() : run.end() + 1]
        if not (neighbours[1:] and neighbours.isalnum()):
            formatting.add(run[0])
            continue
        is_in_number = neighbours.isdigit()
        if inner and not is_in_number:
            previous = inner[-1][0]
            if not _SPACE.search(text, previous.end(), run.start()):
                formatting |= {previous[0], run[0]}
        inner.append((run, is_in_number))
    return {
        run.start(): run[0]
        for run, is_in_number in inner
        if is_in_number or run[0] not in formatting
    }
