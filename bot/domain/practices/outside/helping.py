r"""The form's own words in a text that came back, also where a program changed them.

Editors break long lines, Pandoc joins the lines of a quotation and puts ``\`` in front
of signs, Word bends quotation marks. What that did to our words, it did to the answers
too, so it is undone there.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache

from bot.domain.practices.outside.answers import Question

HELP = "> Help:"
# What stands above the questions; a practice's group is named in it.
INTRODUCTION = (
    "Thank you for sharing a practice with {group}.",
    "Write your answers below the questions and leave the headings (##) as they are.",
    "What you do not know may stay empty.",
    "Please write nothing about patients who could be recognised, and no contact data.",
    "Then send this file back. Who gave it to you may ask, and confirms the printing.",
    "For another practice, copy everything from “# Practice” on and put it below.",
    "A line of your own text that begins with # needs a \\ in front of it.",
)
_GAP = r"[\s>]+"
_NEXT = r"(?:[ \t]*\n[ \t]*>)?[ \t]*"
# Help that is not known, of an older form: its line, and what was broken off it.
_OTHER = r"[^\n]*(?:(?<=[^\n]{40})(?<![.?!])\n(?![ \t]*(?:\n|#|>[ \t]*Help:))[^\n]+)*"
# What stands in the same quotation after it was typed there.
_REST = r"(?P<rest>[^\n]*(?:\n[ \t]*>(?![ \t]*Help:)[^\n]*)*)"
_BENT = {"'": "['\u2018\u2019]"} | dict.fromkeys('"“”', '["“”„]')
_SIGNS = re.compile(r"\W+")
_QUOTED = re.compile(r"^[ \t]*>[ \t]?", re.MULTILINE)
_BROKEN = re.compile(r"\n(?![ \t]*>?[ \t]*(?:Help:|$))")
_ESCAPED_HELP = re.compile(r"\\[#\"'\[<]")
# What Pandoc writes, and what it was: addresses, dashes, numbers, signs.
_CHANGED = {
    r"<(https?://[^\s<>]+)>": r"\1",
    r"(?<![-\\])---(?!-)": "—",
    r"(?<![-\\])--(?!-)": "\u2013",
    r"^( *(?:\d+\.|-)) {2,3}(?=\S)": r"\1 ",
    r"\\([!-/:-@\[-`{-~\n])": r"\1",
}
_NAMED = re.compile(r"^#.*\{#[\w-]+\}\s*$", re.MULTILINE)  # ## Title {#title}
_ITEM = re.compile(r"\s*(?:[-*+•>#|]|\d+\\?[.)]|$)")


@dataclass(slots=True)
class Treated:
    """What a program did to a form: broke lines at a ``width``, and escaped signs."""

    width: int = 0
    is_escaped: bool = False

    def undone(self, text: str) -> str:
        """Return an answer as it was before."""
        whole: list[str] = []
        above = ""
        for line in text.split("\n"):
            # A line that had room for the next word was ended on purpose.
            is_full = len(above) + len(line.strip().partition(" ")[0]) >= self.width
            is_one = above and self.width and is_full and above[-1] != "\\"
            if is_one and not _ITEM.match(line):
                whole[-1] = whole[-1].rstrip()
                whole += [" ", line.strip()]
            else:
                whole += ["\n", line]
            above = line.rstrip()
        text = "".join(whole[1:])
        for changed, was in _CHANGED.items() if self.is_escaped else ():
            text = re.sub(changed, was, text, flags=re.MULTILINE)
        return text


def without_help(text: str, questions: Sequence[Question]) -> tuple[str, Treated]:
    """Return a form with empty lines for our words, and what was done to them."""
    treated = Treated(is_escaped=_NAMED.search(text) is not None)

    def emptied(match: re.Match[str]) -> str:
        said = match[0][: match.start("rest") - match.start()].rstrip()
        if _BROKEN.search(said):
            treated.width = max(treated.width, *map(len, said.split("\n")))
        treated.is_escaped |= _ESCAPED_HELP.search(said) is not None
        rest = _QUOTED.sub("", match["rest"])
        typed, _, more = rest.partition("\n")
        if typed.strip() and more and treated.width and not _ITEM.match(more):
            rest = f"\n{typed.rstrip()} {more}"
        return "\n" * said.count("\n") + rest

    hints = tuple(hint for question in questions for hint in question.hints)
    return _help((*INTRODUCTION, *hints)).sub(emptied, text), treated


@lru_cache(maxsize=8)
def _help(known: Sequence[str]) -> re.Pattern[str]:
    """Return how help looks whose words are known, and what was typed behind it."""
    ways = "|".join(map(_however_written, sorted({*known}, key=len, reverse=True)))
    one = rf"Help:(?:{_GAP}(?:{ways})|{_OTHER})"
    begin = r"^[ \t]*(?:>[ \t]*)+"
    return re.compile(f"{begin}{one}(?:{_NEXT}{one})*{_REST}", re.MULTILINE)


def _however_written(hint: str) -> str:
    """Return a pattern for a hint with other line ends, quotation marks or escapes."""
    pattern = ""
    for word in hint.split():
        if word == "{group}.":
            pattern += rf"{_GAP}[\s\S]{{1,300}}?\.(?={_NEXT}(?:Help:|$))"
            continue
        signs = (_BENT.get(sign, re.escape(sign)) for sign in word)
        way = _GAP + "".join(rf"\\?{sign}" for sign in signs)
        pattern += f"(?:{way})?" if _SIGNS.fullmatch(word) else way
    return pattern.removeprefix(_GAP)
