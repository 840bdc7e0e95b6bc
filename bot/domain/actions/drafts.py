"""An action item before it is recorded: read from a line or a message, or chosen.

``<@U1> and <@U2> send the figures``: whoever is named first owns it, the others in
front of the text help. Names are written before a colon or "to", or behind an @:
``Anna to send the figures``, ``All: send them``, ``@THC send them``.
"""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from enum import StrEnum
from typing import Any

from bot.domain import dates
from bot.domain.actions import Shown
from bot.domain.actions.states import Story
from bot.domain.clusters import Cluster
from bot.domain.dates import Ambiguous, Impossible, Now, Past, Reading, Understood
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting
from bot.domain.members import Member
from bot.domain.owners import Owner, OwnerIndex, OwnerMatch
from bot.domain.text import MENTION, clean, decode_slack, normalise, normalise_line

MAX_TITLE = 200
MAX_DETAIL = 3000
MAX_CO_OWNERS = 20
_AND = r"(?:[\s,;+]|&amp;|and\b)*"
_NEXT_ACCOUNT = re.compile(rf"{_AND}{MENTION.pattern}", re.IGNORECASE)
_NAME = re.compile(rf"{_AND}@(\S*[^\s:,;.])", re.IGNORECASE)
_FOR = re.compile(r"for\s+(?=\S)", re.IGNORECASE)
# What may stand between whoever does it and what is to be done.
_BETWEEN = re.compile(r"[\s:,;]*(?:[-\u2013\u2014]\s+)?(?:to\s+(?=\S))?", re.IGNORECASE)
_REF = re.compile(r"A-[0-9]{1,9}", re.IGNORECASE)
# Words of the command that are verbs too; behind them stands the name of an action.
VERBS = ("start", "take", "block", "unblock", "cancel", "link", "assign", "show")
# Behind these stands what to look for, so only an article begins a sentence.
LISTING_VERBS = ("list", "export")
_ARTICLES = {"the", "a", "an", "our", "their", "his", "her"}
_CLAUSES = {"who", "what", "which", "where", "how", "every", "any", "each"}
NO_DAY = frozenset({"none", "no date", "no", "-", "open", "never"})
_EXAMPLES = "Write it like 3 December, next Friday, in two weeks or 2027-02-19."
_UNKNOWN = "I do not know the day “{}”."
_LONGEST = 60
_LEADING = re.compile(r"\s*(?:<@[UW][A-Z0-9]+(?:\|[^<>]*)?>[\s,:;-]*)+")
_NOT_IN_TOKEN = re.compile(r"[<>|\s]+")
_NO_TEXT = "There is no text in this message that I could make an action item of."


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """What is to be recorded.

    ``owner`` and ``co_owners`` are Slack accounts; ``cluster`` is the key of a cluster
    that owns it instead of a person. ``meeting``, ``decision`` and ``practice`` are
    numbers, ``section`` a key, ``agenda_item`` an id, ``said_by`` the key of whoever
    wrote the message that ``permalink`` leads to: as in ``ActionItem``.
    """

    title: str = ""
    detail: str = ""
    owner: str = ""
    co_owners: tuple[str, ...] = ()
    cluster: str | None = None
    due_on: date | None = None
    meeting: int | None = None
    decision: int | None = None
    practice: int | None = None
    section: str | None = None
    agenda_item: int | None = None
    permalink: str = ""
    said_by: str | None = None

    @property
    def belongs(self) -> bool:
        """Whether it is known already where it comes from."""
        known = (self.meeting, self.decision, self.practice, self.agenda_item)
        return any(each is not None for each in (*known, self.section))


class Concern(StrEnum):
    """What somebody should know of a person before the action is recorded."""

    NOT_HERE = "not_here"
    GONE = "gone"
    EXTERNAL = "external"


@dataclass(frozen=True, slots=True, kw_only=True)
class Form:
    """A draft, and what its form offers to choose from."""

    draft: Draft
    meetings: Sequence[Meeting] = ()
    clusters: Sequence[Cluster] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Proposal:
    """What a typed line was understood as, for its writer to judge.

    ``draft`` has no date where ``when`` is open to question; ``whole`` is the title
    with the words that were read as a date; ``is_sure``: words such as "by" say that
    they are one. ``concerns`` are about accounts, ``unknown`` is a name after an @ that
    nobody has.
    """

    draft: Draft
    whole: str
    today: date
    when: Reading | None = None
    cluster: str = ""
    meeting: Meeting | None = None
    concerns: Mapping[str, Concern] = field(default_factory=dict)
    unknown: str = ""
    is_sure: bool = True
    ambiguous: OwnerMatch | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Recorded:
    """An action as it is stored; ``is_new``: not recorded before by the same act."""

    shown: Shown
    is_new: bool = True
    told: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """Who and what: Slack accounts, or the cluster that owns it; and the text.

    ``unknown`` is a word behind an @ that is nobody's name; it stays in the text.
    """

    title: str
    owner: str = ""
    co_owners: tuple[str, ...] = ()
    cluster: Cluster | None = None
    unknown: str = ""
    is_for_all: bool = False
    ambiguous: OwnerMatch | None = None


def is_sentence(word: str, rest: str) -> bool:
    """Whether a word of the command begins what is to be done, as a verb.

    "start the survey" is something to do, "start A-13" is about an action.
    """
    first, _, more = rest.strip().partition(" ")
    if word in LISTING_VERBS:
        is_clause = first.casefold() in _CLAUSES and len(more.split()) > 1
        return is_clause or (first.casefold() in _ARTICLES and bool(more))
    is_name = any(sign.isdigit() for sign in first)
    return word in VERBS and bool(more.strip()) and not is_name


def is_name(line: str) -> bool:
    """Whether a line is the name of an action alone: whoever types it means it."""
    return bool(_REF.fullmatch(line.strip()))


def accounts(typed: str) -> tuple[str, ...]:
    """Return every account that a line names, each once."""
    return tuple(dict.fromkeys(match[1] for match in MENTION.finditer(typed)))


def read(
    typed: str,
    *,
    clusters: Collection[Cluster] = (),
    members: Collection[Member] = (),
    names: Mapping[str, str],
) -> Line:
    """Read a line; ``names`` are those of accounts that Slack names by id alone."""
    typed = normalise(typed)
    who, rest = _leading(typed)
    if who:
        first, *others = who
        unread = _NAME.match(rest)
        title = _text(rest[_end(_BETWEEN, rest) :], names)
        return Line(
            title=title,
            owner=first,
            co_owners=tuple(others),
            unknown=unread[1] if unread else "",
        )
    return _by_name(_text(typed, names), OwnerIndex(members, clusters))


def _leading(typed: str) -> tuple[tuple[str, ...], str]:
    """Return the accounts in front, each once, and what follows them."""
    found: dict[str, None] = {}
    at = _end(_FOR, typed)
    while match := _NEXT_ACCOUNT.match(typed, at):
        if not found and not typed[at:].startswith("<@"):
            break
        found[match[1]] = None
        at = match.end()
    return tuple(found), typed[at:] if found else typed


def _end(pattern: re.Pattern[str], text: str) -> int:
    match = pattern.match(text)
    return match.end() if match else 0


def _text(typed: str, names: Mapping[str, str]) -> str:
    """Return what was written, with accounts as names."""

    def named(match: re.Match[str]) -> str:
        name = match[2] or names.get(match[1])
        return f"<@{match[1]}|{name}>" if name else match[0]

    return normalise_line(decode_slack(MENTION.sub(named, typed)))


def _by_name(text: str, group: OwnerIndex) -> Line:
    """Read the owners that are written out in front of a text, if there are any."""
    bare = text[_end(_FOR, text) :]
    matches, rest = group.split_line(bare)
    if not matches:
        at = re.match(r"@(\S*[^\s:,;.])", bare)
        return Line(title=text, unknown=at[1] if at else "")
    first, *others = matches
    title, owner = rest[_end(_BETWEEN, rest) :], first.owner
    helpers = tuple(account_of(each.owner) for each in others)
    if not all(helpers):  # only people can help, so the other names stay in the text
        names = ", ".join(each.written for each in others)
        title, helpers = f"{title} (with {names})", ()
    return Line(
        title=title,
        owner=account_of(owner),
        co_owners=helpers,
        cluster=owner.cluster if owner and not account_of(owner) else None,
        is_for_all=first.is_all,
        ambiguous=first if first.is_ambiguous else None,
    )


def account_of(owner: Owner | None) -> str:
    """Return an owner's Slack id; a cluster and a person outside Slack have none."""
    return (owner.person.user_id or "") if owner and owner.person else ""


def day_meant(words: str, *, today: date, name: str) -> date | None:
    """Return the day that words mean; None where they say that there is none.

    ``today`` is the writer's own day, ``name`` the field that an error stands beside.

    Raises:
        InvalidInputError: they mean no day, several, or one that is over.
    """
    if words.strip().lower() in NO_DAY:
        return None
    now = dates.Now(day=today)
    found = dates.read(words, now)
    if not isinstance(found, dates.Understood):
        found = dates.read(f"by {words}", now) or found
    if isinstance(found, dates.Understood):
        return found.day
    words = words.strip()[:_LONGEST]
    why = (
        dates.in_words(replace(found, words=words)) if found else _UNKNOWN.format(words)
    )
    raise InvalidInputError({name: f"{why} {_EXAMPLES}"})


@dataclass(frozen=True, slots=True, kw_only=True)
class Said:
    """What a message says, and who wrote it when.

    ``line`` is what is to be done, as Slack sends it: whoever the message names in
    front, and its first line. ``whole`` is all of it as people read it. ``named`` and
    ``author`` are accounts.
    """

    line: str
    whole: str
    written_at: datetime
    named: tuple[str, ...] = ()
    author: str | None = None
    permalink: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Dated:
    """What a line says of a due date.

    ``was`` is the day that was meant when it was written, where that one is over; the
    date is then read anew as of today.
    """

    found: dates.Found
    was: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Collected:
    """A message as a draft; ``known`` is the action item that was made of it before.

    ``until`` is what was read as its due date, for its reader to judge; the draft has a
    date only where the words mean one day and no other.
    """

    draft: Draft
    until: Dated
    known: Story | None = None


def mentioned(message: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the accounts whom a message names, in order."""
    return accounts(str(message.get("text") or ""))


def said_in(
    message: Mapping[str, Any],
    *,
    names: Callable[[str], str | None],
    permalink: str = "",
) -> Said:
    """Return what a message says; ``names`` tells what those in it are called.

    Raises:
        InvalidInputError: it says nothing at all, such as a picture alone.
    """
    text = str(message.get("text") or "")
    raw = clean(MENTION.sub(lambda match: _token(match, names), text))
    if not raw.strip():
        raise InvalidInputError({"message": _NO_TEXT})
    leading = _LEADING.match(raw)
    front, rest = (leading[0], raw[leading.end() :]) if leading else ("", raw)
    first = next((line for line in rest.splitlines() if line.strip()), "")
    return Said(
        line=f"{' '.join(front.split())} {first.strip()}".strip(),
        whole=normalise(decode_slack(raw)),
        written_at=datetime.fromtimestamp(float(message["ts"]), UTC),
        named=mentioned(message),
        author=str(message["user"]) if message.get("user") else None,
        permalink=permalink,
    )


def dated(title: str, *, written: Now, today: Now) -> Dated:
    """Read a due date as of the day a line was written, else as of today.

    Words such as "by Friday" mean the Friday after they were written while that lies
    ahead. When it is over, today's reader cannot have meant it, and the words are read
    anew; a date that would only come again a year later is not, but asked about.
    """
    first = dates.find(title, written)
    reading = first.reading
    if reading is None or isinstance(reading, Impossible):
        return Dated(found=first)
    days = reading.days if isinstance(reading, Ambiguous) else (reading.day,)
    left = tuple(day for day in days if day >= today.day)
    if left:
        if isinstance(reading, Ambiguous):
            reading = replace(reading, days=left)
        return Dated(found=replace(first, reading=reading))
    was, again = days[-1], dates.find(title, today)
    over = Past(day=was, words=reading.words)
    if not isinstance(again.reading, Understood):
        return Dated(found=replace(first, reading=again.reading or over))
    day = again.reading.day
    if (day.month, day.day) == (was.month, was.day):
        return Dated(found=replace(first, reading=replace(over, instead=day)))
    return Dated(found=again, was=was)


def _token(match: re.Match[str], names: Callable[[str], str | None]) -> str:
    """Return a mention with the name that people read."""
    name = _NOT_IN_TOKEN.sub(" ", names(match[1]) or match[2] or match[1]).strip()
    return f"<@{match[1]}|{name or match[1]}>"
