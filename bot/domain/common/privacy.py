"""Personal data: purposes, retention periods, consent and name redaction."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any
from unicodedata import normalize
from urllib.parse import quote

from anyascii import anyascii

from bot.domain.common.records import LabelledEnum
from bot.domain.common.text import clean, normalise_line

# Anyone who last saw a different version is shown the notice again. Consent is also
# recorded against this version.
NOTICE_VERSION = "2026-11"
NAME_LIMIT = 80
# Shorter than any name, so that redaction never pushes a text over its limit.
REDACTED = "[…]"
_JOINER = r"(?:\u200b?\\?[_.+-]\u200b?|&#(?:95|46|43|45);|%20)"
_INVISIBLE = r"[\u00ad\u200b]?"
_DIGRAPHS = {"ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa"}


def has_seen(version: str | None) -> bool:
    """Return whether ``version`` is the current privacy notice."""
    return version == NOTICE_VERSION


class DataPurpose(LabelledEnum):
    """The purpose that data is stored for."""

    GROUP = "group", "To manage membership"
    MEETINGS = "meetings", "To organise meetings and record what was agreed"
    PAPER = "paper", "To collect practices and write the white paper"
    RUNNING = "running", "To avoid duplicate messages and keep an audit log"


class RetentionCategory(LabelledEnum):
    """A category of data with a configurable retention period."""

    FORMER = "former", "former members"
    ANSWERS = "answers", "replies to past invitations and polls"
    LOG = "log", "records of direct messages sent"
    DRAFTS = "drafts", "unfinished drafts"


class Consent(LabelledEnum):
    """A consent that can be given and withdrawn."""

    PRINT = "print", "Publish my practices"
    NAME = "name", "Publish my name with my practices"
    ANSWERS = "answers", "Show my name next to my survey answers"
    REMINDERS = "reminders", "Send me reminders and digests"


@dataclass(frozen=True, slots=True, kw_only=True)
class RetentionPeriods:
    """Retention periods in days (0 for unlimited), including that of ``backups``."""

    days: Mapping[RetentionCategory, int] = field(default_factory=dict)
    backups: int = 0
    is_nightly: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class PrivacyChoices:
    """A person's name and their answer to each consent that applies to them."""

    name: str
    consents: Mapping[Consent, bool]


# Rows as plain values, grouped by user-facing category name.
PersonalData = Mapping[str, Sequence[Mapping[str, Any]]]


@dataclass(frozen=True, slots=True, kw_only=True)
class ErasurePreview:
    """The effect of erasing a person, as row counts by category name."""

    deleted: Mapping[str, int]
    retained: Mapping[str, int]
    names: Sequence[str]
    published: Sequence[str]
    is_elsewhere: bool


@dataclass(frozen=True, kw_only=True)
class PersonIdentifiers:
    """What identifies a person in text: their Slack id, names and addresses."""

    account: str = field(default="", repr=False)
    names: Sequence[str] = field(default=(), repr=False)

    @cached_property
    def _pattern(self) -> re.Pattern[str]:
        names = sorted(filter(None, map(clean, self.names)), key=len, reverse=True)
        spellings = [spelling for name in names for spelling in _spellings(name)]
        if self.account:
            account = re.escape(self.account)
            spellings = [rf"{account}(?![^\W_])", *spellings]
        pattern = rf"(?<![^\W\d_])(?:{'|'.join(spellings) or '(?!)'})"
        mention = rf"<@{account}(?:\|[^<>]*)?>|" if self.account else ""
        return re.compile(mention + pattern, re.IGNORECASE)

    def redact(self, value: Any, replacement: str = REDACTED) -> Any:
        """Redact the person from a string, or from a list or dict of strings.

        Old text may have decomposed accents. A string with no match is returned
        unchanged.
        """
        if isinstance(value, str):
            redacted, count = self._pattern.subn(replacement, normalize("NFC", value))
            return redacted if count else value
        if isinstance(value, list):
            return [self.redact(item, replacement) for item in value]
        if isinstance(value, dict):
            return {key: self.redact(item, replacement) for key, item in value.items()}
        return value


def _spellings(name: str) -> Iterator[str]:
    """Yield patterns for a name in prose, in file names and in web addresses."""
    first, *others = name.split() or [name]
    if not others:
        yield rf"(?<!\d){_word(name)}(?![^\W_])"
        return
    # Words may also be run together in camel case.
    rest = (
        rf"(?:\s++|{_JOINER}|(?-i:(?={re.escape(word[0].upper())}))){_word(word)}"
        for word in others
    )
    yield rf"{_word(first)}{''.join(rest)}(?![^\W\d_])"
    yield _JOINER.join(map(_word, [others[-1], first, *others[:-1]])) + r"(?![^\W\d_])"


def _word(word: str) -> str:
    return _INVISIBLE.join(map(_character, word))


def _character(character: str) -> str:
    """Return a pattern for a character as written in Markdown, Slack, URLs or ASCII."""
    if character.isascii() and character.isalnum():
        return character
    spellings = {character, f"&#{ord(character)};", quote(character)}
    if character.isalpha():
        spellings |= {anyascii(character), _DIGRAPHS.get(character.lower(), character)}
    else:
        spellings |= {f"\\{character}", *("'\u2019" if character in "'\u2019" else "")}
    longest_first = sorted(
        filter(None, spellings), key=lambda spelling: (-len(spelling), spelling)
    )
    return f"(?:{'|'.join(map(re.escape, longest_first))})"


def full_names(names: Iterable[str], *, common: Collection[str]) -> list[str]:
    """Return the names that are safe to redact from everyone's text.

    This excludes first names, roles and parts of the group's ``common`` names.
    """
    common_text = "\n".join(common).casefold()
    return [
        name
        for name in dict.fromkeys(map(normalise_line, names))
        if len(words := name.split()) > 1
        and not (words[0].islower() or words[-1].islower())
        and name.casefold() not in common_text
    ]


@dataclass(frozen=True, slots=True, kw_only=True)
class Erasure:
    """The clean-up still pending after an erasure.

    ``cursors`` maps each channel still to be scanned to the last message reached.
    """

    id: int
    team_id: str | None
    identifiers: PersonIdentifiers
    cursors: Mapping[str, str]
