"""Personal data: what it is for, how long it stays, and how a name leaves a text."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any
from unicodedata import normalize
from urllib.parse import quote

from anyascii import anyascii

from bot.domain.records import Worded
from bot.domain.text import clean, normalise_line

# Whoever saw another version is shown the notice again. It is also the version that
# a consent is recorded under.
NOTICE_VERSION = "2026-11"
NAME_LIMIT = 80
# Shorter than any name, so that no text outgrows its limit.
GONE = "[…]"
_JOINER = r"(?:\u200b?\\?[_.+-]\u200b?|&#(?:95|46|43|45);|%20)"
_INVISIBLE = r"[\u00ad\u200b]?"
_DIGRAPHS = {"ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa"}


def has_seen(version: str | None) -> bool:
    """Say whether somebody who was shown ``version`` knows what holds now."""
    return version == NOTICE_VERSION


class Use(Worded):
    """What data is kept for."""

    GROUP = "group", "To know who takes part"
    MEETINGS = "meetings", "To plan meetings and keep what was agreed"
    PAPER = "paper", "To collect practices and write the paper"
    RUNNING = "running", "To tell each thing once, and show who changed what"


class Period(Worded):
    """What is kept for a time only; each has a setting."""

    FORMER = "former", "people who left"
    ANSWERS = "answers", "answers to past invitations and polls"
    LOG = "log", "notes of private messages sent"
    DRAFTS = "drafts", "unfinished drafts"


class Consent(Worded):
    """What somebody can say yes to, and no again."""

    PRINT = "print", "Print my practices"
    NAME = "name", "Print my name with my practices"
    ANSWERS = "answers", "Show my name beside my answers for my cluster"
    REMINDERS = "reminders", "Send me private reminders and summaries"


@dataclass(frozen=True, slots=True, kw_only=True)
class Keeping:
    """For how many days things are kept, 0 for ever, and for how many ``backups``."""

    days: Mapping[Period, int] = field(default_factory=dict)
    backups: int = 0
    is_nightly: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """Somebody's name, and what they have said of all that concerns them."""

    name: str
    said: Mapping[Consent, bool]


# Rows as plain values, by what people call them.
Copy = Mapping[str, Sequence[Mapping[str, Any]]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    """What deleting somebody does: numbers of rows, by what people call them."""

    goes: Mapping[str, int]
    stays: Mapping[str, int]
    names: Sequence[str]
    published: Sequence[str]
    is_elsewhere: bool


@dataclass(frozen=True, kw_only=True)
class Signs:
    """What tells a person in a text: their Slack id, their names and addresses."""

    account: str = field(default="", repr=False)
    names: Sequence[str] = field(default=(), repr=False)

    @cached_property
    def _found(self) -> re.Pattern[str]:
        names = sorted(filter(None, map(clean, self.names)), key=len, reverse=True)
        ways = [each for name in names for each in _spellings(name)]
        if self.account:
            account = re.escape(self.account)
            ways = [rf"{account}(?![^\W_])", *ways]
        found = rf"(?<![^\W\d_])(?:{'|'.join(ways) or '(?!)'})"
        mention = rf"<@{account}(?:\|[^<>]*)?>|" if self.account else ""
        return re.compile(mention + found, re.IGNORECASE)

    def taken_out(self, value: Any, instead: str = GONE) -> Any:
        """Return a text without them, or a list or object of texts.

        Old texts may have decomposed accents. One without a trace stays as it is.
        """
        if isinstance(value, str):
            after, count = self._found.subn(instead, normalize("NFC", value))
            return after if count else value
        if isinstance(value, list):
            return [self.taken_out(each, instead) for each in value]
        if isinstance(value, dict):
            return {key: self.taken_out(each, instead) for key, each in value.items()}
        return value


def _spellings(name: str) -> Iterator[str]:
    """Yield patterns for a name in prose, in file names and in web addresses."""
    first, *others = name.split() or [name]
    if not others:
        yield rf"(?<!\d){_word(name)}(?![^\W_])"
        return
    # Words may also be run together, where a capital letter shows the join.
    rest = (
        rf"(?:\s++|{_JOINER}|(?-i:(?={re.escape(each[0].upper())}))){_word(each)}"
        for each in others
    )
    yield rf"{_word(first)}{''.join(rest)}(?![^\W\d_])"
    yield _JOINER.join(map(_word, [others[-1], first, *others[:-1]])) + r"(?![^\W\d_])"


def _word(word: str) -> str:
    return _INVISIBLE.join(map(_character, word))


def _character(sign: str) -> str:
    """Return how Markdown, Slack, a web address or plain ASCII write a character."""
    if sign.isascii() and sign.isalnum():
        return sign
    ways = {sign, f"&#{ord(sign)};", quote(sign)}
    if sign.isalpha():
        ways |= {anyascii(sign), _DIGRAPHS.get(sign.lower(), sign)}
    else:
        ways |= {f"\\{sign}", *("'\u2019" if sign in "'\u2019" else "")}
    longest_first = sorted(filter(None, ways), key=lambda each: (-len(each), each))
    return f"(?:{'|'.join(map(re.escape, longest_first))})"


def full_names(names: Iterable[str], *, common: Collection[str]) -> list[str]:
    """Return the names that can be taken out of everybody's texts without harm.

    Not a first name, a role, or a part of the ``common`` names of the group.
    """
    known = "\n".join(common).casefold()
    return [
        name
        for name in dict.fromkeys(map(normalise_line, names))
        if len(words := name.split()) > 1
        and not (words[0].islower() or words[-1].islower())
        and name.casefold() not in known
    ]


@dataclass(frozen=True, slots=True, kw_only=True)
class Erasure:
    """What is left to do after a deletion.

    ``places`` are the channels still to be read, each with the message it has come to.
    """

    id: int
    team_id: str | None
    signs: Signs
    places: Mapping[str, str]
