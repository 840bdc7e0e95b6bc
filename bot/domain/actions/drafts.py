"""Draft action items, parsed from a typed line or a Slack message.

In ``<@U1> and <@U2> send the figures`` the first mention is the owner and the other
leading mentions are co-owners. Plain names come before a colon or "to", or after an @:
``Anna to send the figures``, ``All: send them``, ``@THC send them``.
"""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from enum import StrEnum
from typing import Any

from bot.domain.actions.models import ActionView
from bot.domain.actions.rules import ActionDetails
from bot.domain.common import dates
from bot.domain.common.capitals import NAME
from bot.domain.common.dates import (
    AmbiguousDate,
    DateContext,
    DateReading,
    ExactDate,
    InvalidDate,
    PastDate,
)
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.text import (
    MENTION,
    clean,
    decode_slack,
    normalise,
    normalise_line,
)
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import Member
from bot.domain.group.owners import Owner, OwnerIndex, OwnerMatch
from bot.domain.meetings import Meeting

MAX_TITLE = 200
MAX_DETAIL = 3000
MAX_CO_OWNERS = 20
_AND = r"(?:[\s,;+]|&amp;|and\b)*"
_NEXT_MENTION = re.compile(rf"{_AND}{MENTION.pattern}", re.IGNORECASE)
_NAME = re.compile(rf"{_AND}@(\S*[^\s:,;.])", re.IGNORECASE)
_FOR = re.compile(r"for\s+(?=\S)", re.IGNORECASE)
# Separators allowed between the owner and the task.
_SEPARATOR = re.compile(
    r"[\s:,;]*(?:[-\u2013\u2014]\s+)?(?:(?:to|(?-i:will)(?! not))\s+(?=\S))?",
    re.IGNORECASE,
)
_TASK_VERB = (
    r"(?:add|arrange|ask|book|bring|call|check|circulate|collect|comment|complete|confirm"
    r"|contact|create|do|draft|e-?mail|fill|finali[sz]e|find|finish|follow|get|give"
    r"|inform|invite|look|make|order|organi[sz]e|phone|prepare|present|print|propose"
    r"|provide|publish|put|read|reply|review|send|set|share|sign|submit|take|talk"
    r"|translate|update|upload|write)(?:e?s)? "
)
# "Luca send the logo", but not "Group call with the printer".
_SUBJECT = re.compile(
    r"(?:(?:assign|[Aa]sk|for) (?:to )?)?(?:[Tt]he )?(?!(?i:group) )((?:\S+ ){,3}?\S+?)"
    rf"[:,]? (?:(?:\w+ responsible )?to |please )?(?={_TASK_VERB})"
)
# "Draft the foreword, Anna, by Friday", but not "Invite Luca, Anna and Piet".
_SET_APART = re.compile(
    r"(?:(?:, | - | )(?:owner|responsible|resp\.|assigned to):? |, | - | \()"
    rf"({NAME})\)?"
    r"(?=$|(?:,| -)? (?:by|before|until|due|deadline|next|end|week|\w+day|\d))"
)
# "Send it for the 15/01" has a deadline, unlike "book a room for the 15/01".
_DELIVERED_FOR = re.compile(
    r"(?i)(\b(?:send|submit|deliver|prepare|finish|make|write|draft)(?:e?s)? "
    r"(?:(?!by |due )\D){1,200}|^\w+) for "
    r"(?=(?:the |\w+day )?\d\d?"
    r"(?:[./](?:0?[1-9]|1[0-2])|\w{,2} (?:of )?(?-i:[A-Z])\w+)\.?$)"
)
_DELIVERED_UNTIL = re.compile(
    rf"(?i)^(?!.*\b(?:not|books?|open|keep|hold|extend|postpone|by|due|every)\b)"
    rf"(.{{,60}}\b{_TASK_VERB}.{{,200}}?),? "
    r"(?:until|till|(?<!the )latest|DL|(?<=, )term) (?=\S)"
)
_MYSELF = re.compile(
    r"(?:for )?(?:me(?::| to)|I(?:['\u2019]ll| will| must| should| (?:have|need) to"
    rf"|(?:['\u2019]m| am) going to|(?= {_TASK_VERB}(?!not )))) ",
    re.IGNORECASE,
)
_NEW_TASK = re.compile(
    r"(?i)<|@|(?:for \S+|\w+:) |(?:\S+ ){1,3}(?:will|must|should) (?!be |take over)"
    rf"|(?:\S+ ){{1,3}}to {_TASK_VERB}"
    rf"|(?-i:[A-Z]\w* )?(?!give|take|set|complete){_TASK_VERB}"
    r"|(?-i:[A-Z]\w+ to [a-z])|(?:list|export) the (?!.*(?:action|task))"
    r"|show (?:<|.* to )"
    r"|.* (?:by|before) (?:\w+day|end|next|the|\d\d?(?! (?:day|week|month)))\b"
)
# "Draft the survey @Anna", but neither "Call @Anna" nor "Discuss it with @Anna".
_LATE_OWNER = re.compile(
    r"(?P<task>[^<]+?)[ ,-]{1,3}"
    r"(?:(?:owner|responsible|assignee):? |assign(?:ed)? to )?(?P<owner><@[^>]*>)"
    r"(?P<due>,? (?:by|before|until|due|deadline|next|tomorrow|\w+day|\d)[^<]*)?"
)
_BEFORE_OBJECT = re.compile(
    r"(?i)^\S+$|^(?:I|me|@?\S+ to)\b|^\S+:|^@|\b(?:to|with|from|for|of|on|about|and|cc"
    r"|ask|call|contact|email|inform|invite|meet|remind|tell|thank)$"
)
# Subcommands that are also verbs. As subcommands they are followed by a reference.
VERBS = ("start", "take", "block", "unblock", "cancel", "link", "assign", "show")
# These are followed by a filter, so only an article marks the start of a task.
LISTING_VERBS = ("list", "export")
NO_DATE_WORDS = frozenset({"none", "no date", "no", "-", "open", "never"})
_EXAMPLES = "Try something like 3 December, next Friday, in two weeks or 2027-02-19."
_UNKNOWN = "I don't recognise “{}” as a date."
_MAX_QUOTE_LENGTH = 60
_LEADING = re.compile(r"\s*(?:<@[UW][A-Z0-9]+(?:\|[^<>]*)?>[\s,:;-]*)+")
_NOT_IN_TOKEN = re.compile(r"[<>|\s]+")
_NO_TEXT = "This message has no text to turn into an action item."


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionDraft:
    """An action item that has not been saved yet.

    ``owner`` and ``co_owners`` are Slack user ids; ``cluster`` is the key of a cluster
    or of an owner outside Slack. The other fields are as in ``ActionItem``.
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
    def is_linked(self) -> bool:
        """Whether it is already linked to another record."""
        links = (self.meeting, self.decision, self.practice, self.agenda_item)
        return any(link is not None for link in (*links, self.section))


class AssigneeWarning(StrEnum):
    """A warning about an assignee, shown before the action is saved."""

    NEWCOMER = "newcomer"
    NOT_HERE = "not_here"
    GONE = "gone"
    EXTERNAL = "external"


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionFormOptions:
    """A draft and its modal's options; ``by_email`` has people's names by key."""

    draft: ActionDraft
    meetings: Sequence[Meeting] = ()
    clusters: Sequence[Cluster] = ()
    by_email: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionProposal:
    """The interpretation of a typed line, shown for confirmation.

    ``draft`` has no date if ``when`` is ambiguous. ``full_title`` is the title
    including the date phrase, and ``is_sure`` means that a word such as "by" marks that
    phrase as a date. ``warnings`` are keyed by Slack user id. ``unknown`` is an @name
    that matches no one. ``keys`` are those of the people outside Slack, by person id.
    """

    draft: ActionDraft
    full_title: str
    today: date
    when: DateReading | None = None
    cluster: str = ""
    meeting: Meeting | None = None
    warnings: Mapping[str, AssigneeWarning] = field(default_factory=dict)
    unknown: str = ""
    is_sure: bool = True
    keys: Mapping[int, str] = field(default_factory=dict)
    author: str | None = None
    ambiguous: OwnerMatch | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedAction:
    """A saved action item. ``is_new`` is False if the request was a repeat."""

    view: ActionView
    is_new: bool = True
    notified: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedActionLine:
    """A parsed line: the task and its owners, as Slack user ids or a cluster.

    ``unknown`` is an @name that matches no one; it stays in the title. ``named`` is
    the owner if they were written by name.
    """

    title: str
    owner: str = ""
    co_owners: tuple[str, ...] = ()
    cluster: Cluster | None = None
    unknown: str = ""
    is_for_all: bool = False
    named: Owner | None = None
    ambiguous: OwnerMatch | None = None


def is_task(line: str) -> bool:
    """Whether a line has an owner or a verb that marks it as a new task."""
    return bool(_NEW_TASK.match(line)) and not re.match(r"(?:\S+ ){,3}A-\d", line)


def with_owner_first(line: str) -> str:
    """Move an owner who is mentioned after the task to the front."""
    late = _LATE_OWNER.fullmatch(line)
    if not late or _BEFORE_OBJECT.search(late["task"]):
        return re.sub(r"^@?me (?!to )", "me: ", line)
    return f"{late['owner']} {late['task']}{late['due'] or ''}"


def with_marked_deadline(task: str) -> str:
    """Write "by" for "for" or "until" before the day when something is delivered."""
    marked = _DELIVERED_UNTIL.sub(r"\1 by ", _DELIVERED_FOR.sub(r"\1 by ", task))
    if marked == task:
        return task
    # Any day will do to tell "for 3 May" from "for 3 SMEs".
    match = dates.find(marked, DateContext(day=date(2000, 1, 1)))
    is_date = not isinstance(match.reading, InvalidDate | None)
    return marked if is_date and task.startswith(match.title) else task


def with_meeting_day(task: str, upcoming: Sequence[Meeting]) -> str:
    """Replace a closing "before the March meeting" with that meeting's day."""
    for meeting in upcoming:
        day = meeting.starts_local
        month = f"(?:{day:%B|%b})"
        name = f"{meeting.ref}|{month} meeting|meeting (?:of|in) {month}"
        deadline = (
            rf"(?i)(?<!day|eek|ays|eks) (?:by|before) (?:the |our )?(?:{name})\.?$"
        )
        task = re.sub(deadline, f" by {day.day} {day:%B %Y}", task)
    return task


def mentioned_user_ids(line: str) -> tuple[str, ...]:
    """Return the distinct Slack user ids mentioned in a line."""
    return tuple(dict.fromkeys(match[1] for match in MENTION.finditer(line)))


def parse_line(
    line: str,
    *,
    clusters: Collection[Cluster] = (),
    members: Collection[Member] = (),
    names: Mapping[str, str],
    author: str | None = None,
    newcomers: Mapping[str, str] | None = None,
) -> ParsedActionLine:
    """Parse a typed line.

    ``names`` maps Slack user ids to display names. "I" and "me" mean ``author``.
    """
    line = normalise(line)
    if author:
        line = with_marked_deadline(line)
    if author and (myself := _MYSELF.match(line)):
        line = f"<@{author}> {line[myself.end() :]}"
    user_ids, rest = _split_mentions(line)
    if user_ids:
        first, *others = user_ids
        unmatched = _NAME.match(rest)
        title = _decode(rest[_match_end(_SEPARATOR, rest) :], names)
        return ParsedActionLine(
            title=title,
            owner=first,
            co_owners=tuple(others),
            unknown=unmatched[1] if unmatched else "",
        )
    index = OwnerIndex(members, clusters, newcomers=newcomers)
    text = _decode(line, names)
    return _parse_named_owners(_marked_owner(text, index) if author else text, index)


def _marked_owner(text: str, index: OwnerIndex) -> str:
    """Put the owners first with a colon, if only a verb or commas set them apart."""
    if index.split_line(text)[0]:
        return text
    for match in filter(None, (_SUBJECT.match(text), *_SET_APART.finditer(text))):
        before = text[: match.start()].rpartition(" ")[2]
        if before.istitle() and index.resolve(before).is_known:  # a list of names
            continue
        name = "all" if match[1] in {"@channel", "@here"} else match[1]
        matches = index.resolve_each(name)
        if matches and all(each.is_known and not each.is_partial for each in matches):
            return f"{name}: {text[: match.start()]}{text[match.end() :]}"
    return text


def _split_mentions(line: str) -> tuple[tuple[str, ...], str]:
    """Return the distinct leading mentions and the rest of the line."""
    user_ids: dict[str, None] = {}
    offset = _match_end(_FOR, line)
    while match := _NEXT_MENTION.match(line, offset):
        if not user_ids and not line[offset:].startswith("<@"):
            break
        user_ids[match[1]] = None
        offset = match.end()
    return tuple(user_ids), line[offset:] if user_ids else line


def _match_end(pattern: re.Pattern[str], text: str) -> int:
    match = pattern.match(text)
    return match.end() if match else 0


def _decode(markup: str, names: Mapping[str, str]) -> str:
    """Decode Slack markup, replacing mentions with names."""

    def add_name(match: re.Match[str]) -> str:
        name = match[2] or names.get(match[1])
        return f"<@{match[1]}|{name}>" if name else match[0]

    return normalise_line(decode_slack(MENTION.sub(add_name, markup)))


def _parse_named_owners(text: str, index: OwnerIndex) -> ParsedActionLine:
    """Parse any owners written by name at the start of the text."""
    bare = text[_match_end(_FOR, text) :]
    matches, rest = index.split_line(bare)
    if not matches:
        mention = re.match(r"@(\S*[^\s:,;.])", bare)
        return ParsedActionLine(title=text, unknown=mention[1] if mention else "")
    first, *others = matches
    title = rest[_match_end(_SEPARATOR, rest) :]
    owner = first.owner
    co_owners = tuple(match.newcomer or user_id_of(match.owner) for match in others)
    # Only people can be co-owners, so keep any other names in the title.
    if not all(co_owners):
        names = ", ".join(match.text for match in others)
        title = f"{title} (with {names})"
        co_owners = ()
    return ParsedActionLine(
        title=title,
        owner=first.newcomer or user_id_of(owner),
        co_owners=co_owners,
        cluster=owner.cluster if owner and not user_id_of(owner) else None,
        is_for_all=first.is_all,
        named=owner,
        ambiguous=first if first.is_ambiguous else None,
    )


def user_id_of(owner: Owner | None) -> str:
    """Return an owner's Slack user id, or "" for a cluster or someone not in Slack."""
    return (owner.person.user_id or "") if owner and owner.person else ""


def key_outside_slack(owner: Owner | None, keys: Mapping[int, str]) -> str | None:
    """Return the key of an owner who has no Slack id, or else of their cluster."""
    if owner is None or user_id_of(owner):
        return None
    if owner.person and owner.person.id in keys:
        return keys[owner.person.id]
    return owner.cluster.key if owner.cluster else None


def parse_day(phrase: str, *, today: date, name: str) -> date | None:
    """Parse a date phrase, returning None for "no date" and the like.

    ``today`` is the writer's local date and ``name`` the field that errors refer to.

    Raises:
        InvalidInputError: The phrase is not a date, is ambiguous or is in the past.
    """
    if phrase.strip().lower() in NO_DATE_WORDS:
        return None
    now = dates.DateContext(day=today)
    reading = dates.read(phrase, now)
    if not isinstance(reading, dates.ExactDate):
        reading = dates.read(f"by {phrase}", now) or reading
    if isinstance(reading, dates.ExactDate):
        return reading.day
    phrase = phrase.strip()[:_MAX_QUOTE_LENGTH]
    reason = (
        dates.explain_reading(replace(reading, words=phrase))
        if reading
        else _UNKNOWN.format(phrase)
    )
    raise InvalidInputError({name: f"{reason} {_EXAMPLES}"})


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceMessage:
    """A Slack message that is being saved as an action item.

    ``line`` is its leading mentions and first line, in Slack markup. ``text`` is its
    full decoded text. ``mentions`` and ``author`` are Slack user ids.
    """

    line: str
    text: str
    written_at: datetime
    mentions: tuple[str, ...] = ()
    author: str | None = None
    permalink: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedDueDate:
    """The due date found in a line.

    ``original_day`` is the date meant when the line was written, if that has passed and
    the phrase was reinterpreted from today.
    """

    match: dates.DueDateMatch
    original_day: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageDraft:
    """A draft made from a message. ``existing`` is the action already saved from it.

    ``due`` is the due date found, for the user to confirm. The draft only has a date
    if the phrase is unambiguous.
    """

    draft: ActionDraft
    due: ParsedDueDate
    existing: ActionDetails | None = None


def message_mentions(message: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the Slack user ids mentioned in a message, in order."""
    return mentioned_user_ids(str(message.get("text") or ""))


def parse_message(
    message: Mapping[str, Any],
    *,
    names: Callable[[str], str | None],
    permalink: str = "",
) -> SourceMessage:
    """Parse a Slack message. ``names`` looks up the display name of a user id.

    Raises:
        InvalidInputError: The message has no text, for example only an image.
    """
    text = str(message.get("text") or "")
    raw = clean(MENTION.sub(lambda match: _named_mention(match, names), text))
    if not raw.strip():
        raise InvalidInputError({"message": _NO_TEXT})
    leading = _LEADING.match(raw)
    front, rest = (leading[0], raw[leading.end() :]) if leading else ("", raw)
    first = next((line for line in rest.splitlines() if line.strip()), "")
    return SourceMessage(
        line=f"{' '.join(front.split())} {first.strip()}".strip(),
        text=normalise(decode_slack(raw)),
        written_at=datetime.fromtimestamp(float(message["ts"]), UTC),
        mentions=message_mentions(message),
        author=str(message["user"]) if message.get("user") else None,
        permalink=permalink,
    )


def find_due_date(
    title: str, *, written: DateContext, today: DateContext
) -> ParsedDueDate:
    """Find a due date relative to when the line was written, or else to today.

    "By Friday" means the Friday after the line was written, unless that has passed, in
    which case the phrase is reinterpreted from today. A date that would next occur a
    year later is not assumed but flagged as past.
    """
    first = dates.find(title, written)
    reading = first.reading
    if reading is None or isinstance(reading, InvalidDate):
        return ParsedDueDate(match=first)
    days = reading.days if isinstance(reading, AmbiguousDate) else (reading.day,)
    future_days = tuple(day for day in days if day >= today.day)
    if future_days:
        if isinstance(reading, AmbiguousDate):
            reading = replace(reading, days=future_days)
        return ParsedDueDate(match=replace(first, reading=reading))
    was = days[-1]
    from_today = dates.find(title, today)
    past = PastDate(day=was, words=reading.words)
    if not isinstance(from_today.reading, ExactDate):
        return ParsedDueDate(match=replace(first, reading=from_today.reading or past))
    day = from_today.reading.day
    if (day.month, day.day) == (was.month, was.day):
        return ParsedDueDate(match=replace(first, reading=replace(past, instead=day)))
    return ParsedDueDate(match=from_today, original_day=was)


def _named_mention(match: re.Match[str], names: Callable[[str], str | None]) -> str:
    """Return a mention with its display name filled in."""
    name = _NOT_IN_TOKEN.sub(" ", names(match[1]) or match[2] or match[1]).strip()
    return f"<@{match[1]}|{name or match[1]}>"
