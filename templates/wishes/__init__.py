"""What somebody means who writes to the bot instead of typing a command."""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from bot.domain.text import normalise_line
from templates.wishes.reading import GIVEN, given, guesses

__all__ = ["Commands", "Wish", "wanted"]

# The words of each slash command, as they are bound: what none is there for is not
# understood.
Commands = Mapping[str, Collection[str]]
_LONGEST = 300
START, _DONE = "start", "/action done"
# What is surer is done; what is less sure is asked about, or no guess at all.
_SURELY, _HARDLY = 0.7, 0.2
# These change something, or need a form.
_CHANGES = frozenset(
    {
        *("/meeting schedule", "/meeting move", "/meeting cancel", "/meeting poll"),
        *("/meeting start", "/meeting end", f"/meeting agenda{GIVEN}", _DONE),
        *(f"/action{GIVEN}", f"/decision{GIVEN}", "/practice new", "/sig offer"),
        *("/whitepaper draft", "/whitepaper edit", "/whitepaper recommend"),
        *("/whitepaper draft booklet", "/whitepaper draft position", "/meeting remind"),
    }
)
# In a sentence only with its hyphen; alone also as "p7" or "A 13".
_IN_SENTENCE = re.compile(
    r"(?<![\w-])([PMADR])[-\u2010-\u2015]0*([1-9]\d{0,8})\b", re.IGNORECASE
)
_ALONE = re.compile(r"([PMADR])\s?0*([1-9]\d{0,8})", re.IGNORECASE)
_TO_CLUSTERS = re.compile(
    r"(?:please )?(?:ask|frage?|demandez?(?: à)?|pregunta a)"
    r" (?:all|the|every|each|all the|alle|die|jeden|tous les|chaque|todos los|cada)"
    r" cl[uú]ster(?:s|es)?[,:]? (?:for |nach )?(.+)",
    re.IGNORECASE,
)
_FORMAT = re.compile(r"\b(pdf|word|docx|markdown|canvas)\b")
_TO = re.compile(r".*\b(?:to|auf) ((?:next )?(?:\d|\w+(?:day|tag|woch)\b|tomorrow).*)")
_KINDS = {
    "P": "/practice",
    "M": "/meeting",
    "A": "/action",
    "D": "/decision",
    "R": "/recommendation",
}


class Wish(NamedTuple):
    """What a command would be typed for; ``asks_first``: it changes something."""

    command: str
    about: str = ""
    asks_first: bool = False


def wanted(text: str, commands: Commands) -> Sequence[Wish]:
    """Return what a message asks for: two if either may be meant, none if unclear."""
    line = normalise_line(text)[:_LONGEST].strip(" .,;:!?¿¡")
    typed = _typed(line, commands)
    if typed := typed or _asking(line, commands):
        return (typed,)
    return _named(line, commands) or _said(line, commands)


def _typed(line: str, commands: Commands) -> Wish | None:
    """Read a command, with or without its slash: ``practice search diabetes``."""
    name, _, rest = line.partition(" ")
    name, rest = name.lower().lstrip("/"), rest.strip()
    if name == "help":
        name, rest = rest.lower().lstrip("/"), "help"
    for command in (f"/{name}", f"/{name.removesuffix('s')}"):
        word = rest.lower().partition(" ")[0]
        if command in commands and (word == "help" or word in commands[command]):
            return Wish(command, rest) if word else None
    return None


def _asking(line: str, commands: Commands) -> Wish | None:
    """Read what all clusters are asked: the words behind them are the question."""
    asked = _TO_CLUSTERS.fullmatch(line)
    if asked is None or "ask" not in commands.get("/sig", ()):
        return None
    return Wish("/sig", f"ask {asked[1]}", asks_first=True)


def _named(line: str, commands: Commands) -> Sequence[Wish]:
    """Find the name of something: what about P-7? A-13 is done."""
    alone = _ALONE.fullmatch(line)
    for found in (alone,) if alone else _IN_SENTENCE.finditer(line):
        command, name = _KINDS[found[1].upper()], f"{found[1].upper()}-{found[2]}"
        words = commands.get(command, ())
        if command == "/action" and "done" in words and not alone:
            likely = guesses(line, lambda wish: wish.startswith("/action"))
            if likely and likely[0].command == _DONE:
                return (Wish(command, f"done {name}", asks_first=True),)
        if "show" in words:
            return (Wish(command, f"show {name}"),)
    return ()


def _said(line: str, commands: Commands) -> Sequence[Wish]:
    """Read a sentence; behind a command only as one of what that command does."""
    behind = ""
    if line.startswith("/"):
        behind, _, line = line.partition(" ")
        if behind not in commands:
            return ()

    def is_known(wish: str) -> bool:
        command, _, word = wish.removesuffix(GIVEN).partition(" ")
        is_there = word.partition(" ")[0] in commands.get(command, ())
        return wish == START or (
            is_there and wish != _DONE and (not behind or behind == command)
        )

    found = [each for each in guesses(line, is_known) if each.sure > _HARDLY][:2]
    if found and found[0].sure > _SURELY:
        del found[1:]
    return tuple(_wish(each.command, line) for each in found if each.command != START)


def _wish(found: str, line: str) -> Wish:
    command, _, word = found.removesuffix(GIVEN).partition(" ")
    about = given(line) if found.endswith(GIVEN) else ""
    if found == "/whitepaper export":
        about = next(iter(_FORMAT.findall(line.lower())), "html")
    elif found == "/meeting move" and (when := _TO.match(line)):
        about = f"to {when[1]}"
    return Wish(command, f"{word} {about}".strip(), asks_first=found in _CHANGES)
