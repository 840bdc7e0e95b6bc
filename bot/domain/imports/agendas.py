"""Recognise and read an agenda that was written outside Convenor."""

import re
from calendar import month_name
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import pairwise

from bot.domain.common.errors import InvalidInputError, file_error
from bot.domain.common.files.content import Classification, ContentKind
from bot.domain.common.text import length_error, shorten
from bot.domain.imports.agenda_layout import AGENDA, agenda_lines, asides, item_starts
from bot.domain.imports.invitations import PAST_TENSE, VERDICT, is_invitation
from bot.domain.meetings import AgendaItem, AgendaState, Meeting
from bot.domain.meetings.agendas import AgendaKind, in_state
from bot.domain.minutes.notes import parse_notes, vocabulary
from bot.domain.minutes.notes.dateline import ANY_DAY
from bot.domain.minutes.notes.lines import NotesLine, normalise_spaces, read_lines
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.scheduling import agendas as agenda_rules
from bot.domain.scheduling.agenda_times import split_duration, split_times

_MAX_LENGTH = 20_000
_TITLE_LINES = 5
_NO_ITEMS = "I can't find any agenda items. Please put each on its own line."
# Unlike "Our research agenda".
_TITLE = (
    rf"(?:^|(?:draft|proposed|provisional|{vocabulary.MEETING}|m-\d+)\W+)(?:{AGENDA})"
)
_ONLY_TITLE = re.compile(
    r"(?i)(?:draft )?agenda(?: for (?:the )?"
    rf"(?:{'|'.join(month_name[1:])}|next|M-\d+)(?: meeting)?)?:?"
)
_MINUTES = rf"(?<!\d )(?<!\d\) )(?:{vocabulary.TITLE})"
_NOTES = f"{_MINUTES}|notes"
_OUTCOME = rf"^(?:{vocabulary.ACTION}|{vocabulary.DECISION})(?= ?:)"
_REPORTED = f"{PAST_TENSE}|{VERDICT}|reported|^notes$"
# A remark that was typed in haste, directly under an item.
_JOTTING = re.compile(r"(?m)^\d\d?[.)] .{,50}\n(?:\d+ )?[a-z]{2,}[ ,]")
_KINDS = {
    AgendaKind.MINUTES_APPROVAL: (
        rf"^(?=.*\b(?:approv|adopt|accept|confirm|review|last|previous|m-\d|approb"
        rf"|genehmig|vorige|aprob)).*\b{_MINUTES}s?|^{_MINUTES}(?=$|:| of| from| and)"
    ),
    AgendaKind.ACTION_REVIEW: (
        rf"^(?:{vocabulary.EARLIER} (?:of |on |the )*)*"
        r"(?:actions|action (?:items?|points?|list|log|review))(?! for| to| on)"
        r"|^matters arising"
    ),
    AgendaKind.OPENING: "^welcome|^opening(?=$| and| remarks)|^call to order",
    AgendaKind.AOB: r"^a\.?o\.?b|^(?:any )?other business",
    AgendaKind.DECISION: "^decision|^vote|for decision",
}
_STRUCK = re.compile(r"~~[^~\n]+~~|(?<!\S)~[^~\s][^~\n]*(?<![\s(])~(?!\w)")
_LIST_MARK = re.compile(r"^(?:[-*•]|\d\d?[.)]) ")
# Stands in for struck-out text. A topic is gone if at most a remark follows it.
_GAP = "\ufffc"
_GONE = re.compile(rf"{_GAP}[{_GAP} ]*+(?!\w)")


@dataclass(frozen=True, slots=True)
class WrittenAgenda:
    """An agenda's items, the lines above them, and all text that no item holds.

    An item without a stated duration has 0 minutes.
    """

    items: tuple[AgendaItem, ...] = ()
    head: tuple[NotesLine, ...] = ()
    omitted: tuple[str, ...] = ()

    def is_for_month_of(self, day: date) -> bool:
        """Whether its title names that month, as in "Agenda for February"."""
        titles = (line.text for line in self.head if mentions(AGENDA, line.text))
        return any(re.search(rf"(?<!\d )\b{day:%B}\b", title) for title in titles)


def classify_agenda(name: str, text: str) -> Classification | None:
    """Classify a text if it may be an agenda; in doubt, the result has no kind."""
    try:
        agenda = read_agenda(text)
    except InvalidInputError:
        return None
    lines = read_lines(normalise_spaces(text))
    head = [name.replace("_", " "), *(line.text for line in agenda.head)]
    if any(mentions(_OUTCOME, line.text) for line in lines if not line.is_numbered):
        return None
    if is_invitation(text) and not mentions(_NOTES, head[0]):
        return Classification(kind=ContentKind.AGENDA, text=text, is_guess=True)
    titles = head[: _TITLE_LINES + 1]
    signs = len({item.kind for item in agenda.items} - {AgendaKind.DISCUSSION})
    is_titled = any(mentions(AGENDA if signs else _TITLE, title) for title in titles)
    if not (is_titled or signs > 1) or any(mentions(_NOTES, each) for each in titles):
        return None
    notes = parse_notes(text, held_on=ANY_DAY)
    has_outcomes = any(item.selected for item in notes.actions + notes.decisions)
    is_reported = any(mentions(_REPORTED, line.text) for line in lines)
    is_reported |= len(_JOTTING.findall(text)) > 1
    is_announced = is_titled or all(line.is_numbered for line in lines)
    doubts = sum((has_outcomes, is_reported, bool(notes.present), not is_announced))
    kind = None if doubts else ContentKind.AGENDA
    return None if doubts > 1 else Classification(kind=kind, text=text, is_guess=True)


def read_agenda(text: str) -> WrittenAgenda:
    """Read the items of an agenda.

    Raises:
        InvalidInputError: The text is too long, or has no items or too many.
    """
    if len(text) > _MAX_LENGTH:
        message = "This is too long for an agenda. Please send only the list of items."
        raise file_error(message)
    text = normalise_spaces(text)
    lines = agenda_lines(_STRUCK.sub(_GAP, text))
    starts = item_starts(lines)
    topics, rest = _split(lines, starts)
    if not topics:
        raise file_error(_NO_ITEMS)
    head = lines[: starts[0]]
    omitted = [struck.strip("~") for struck in _STRUCK.findall(text)]
    titles = [line.text for line in head if not _ONLY_TITLE.fullmatch(line.text)]
    omitted += titles + rest
    items: list[AgendaItem] = []
    seen: set[str] = set()
    for topic, item in zip(topics, _items(topics), strict=True):
        title = shorten(item.title, agenda_rules.TITLE_LIMIT)
        is_repeat = not item.minutes and _key(item) in seen
        seen.add(_key(item))
        if is_repeat or title != item.title:
            omitted.append(topic)
        if not is_repeat:
            items.append(replace(item, title=title))
    _require_space(len(items))
    quotes = filter(None, map(_without_gaps, omitted))
    return WrittenAgenda((*items,), (*head,), (*quotes,))


def read_typed(fields: Mapping[str, str]) -> WrittenAgenda:
    """Read a form's fields, in which every line is one item.

    Raises:
        InvalidInputError: There are no items, or a title is too long.
    """
    items = []
    for name, text in fields.items():
        lines = map(_without_gaps, normalise_spaces(text).splitlines())
        for item in _items([_LIST_MARK.sub("", line) for line in lines if line]):
            if error := length_error(item.title, agenda_rules.TITLE_LIMIT):
                message = f"Please shorten “{shorten(item.title, 40)}”. {error}"
                raise InvalidInputError({name: message})
            items.append(item)
    if not items:
        raise InvalidInputError(dict.fromkeys(fields, _NO_ITEMS))
    return WrittenAgenda((*items,))


def merge(meeting: Meeting, written: WrittenAgenda) -> list[AgendaItem]:
    """Return the meeting's items with the written ones, in their new order.

    Raises:
        InvalidInputError: There would be too many.
    """
    others = [*in_state(meeting, *agenda_rules.TAKES_SPACE, AgendaState.DEFERRED)]
    durations = [item.minutes for item in written.items]
    share = (meeting.duration_minutes - sum(durations)) // (durations.count(0) or 1)
    default = max(1, min(share, agenda_rules.DEFAULT_MINUTES))
    items = []
    for new in written.items:
        item = next((old for old in others if _key(old) == _key(new)), new)
        others = [old for old in others if old is not item]
        if item.state is AgendaState.PROPOSED:
            item = agenda_rules.with_state(item, AgendaState.ACCEPTED)
        items.append(replace(item, minutes=new.minutes or item.minutes or default))
    closing = (at for at, item in enumerate(items) if item.kind == AgendaKind.AOB)
    end = next(closing, len(items))
    items[end:end] = others
    _require_space(sum(item.state in agenda_rules.TAKES_SPACE for item in items))
    return [replace(item, position=at) for at, item in enumerate(items, start=1)]


def _require_space(total: int) -> None:
    if total > agenda_rules.MAX_ITEMS:
        raise file_error(
            f"The agenda would have {total} items, and the limit is "
            f"{agenda_rules.MAX_ITEMS}. Please send a shorter list."
        )


def _key(item: AgendaItem) -> str:
    return " ".join(re.findall(r"\w+", item.title.casefold()))


def _without_gaps(text: str) -> str:
    return " ".join(text.replace(_GAP, "").split())


def _is_struck(line: NotesLine) -> bool:
    return bool(_GONE.match(split_times(line.text)[1]))


def _split(
    lines: Sequence[NotesLine], starts: list[int]
) -> tuple[list[str], list[str]]:
    """Return the topics, and the lines from the first one on that are left over."""
    skipped = asides(lines)
    topics: list[str] = []
    omitted: list[str] = []
    for start, end in pairwise([*starts, len(lines)]):
        kept = []
        is_gone = False
        for at, line in enumerate(lines[start:end], start):
            is_gone |= _is_struck(line) and (at == start or not line.is_bullet)
            if is_gone or at in skipped or _is_struck(line):
                omitted.append(line.text)
            else:
                kept.append(replace(line, text=_without_gaps(line.text)))
        if kept:
            own, rest = _topics(*kept)
            topics += own
            omitted += rest
    return topics, omitted


def _topics(first: NotesLine, *below: NotesLine) -> tuple[list[str], list[str]]:
    """Return the topics of a main item and the lines that are left over.

    Points join its title if they fit; otherwise, lettered or timed ones are topics.
    """
    points = [line.text for line in below if line.is_bullet]
    timed = [point for point in points if split_duration(point)[0]]
    minutes, title = split_duration(first.text)
    joined = f"{title.rstrip(':')}: {'; '.join(points)}"
    if points and not timed and len(joined) <= agenda_rules.TITLE_LIMIT:
        rest = [line.text for line in below if not line.is_bullet]
        return [with_duration(joined, minutes)], rest
    own = [line.text for line in below if line.is_lettered or line.text in timed]
    return [first.text, *own], [line.text for line in below if line.text not in own]


def with_duration(title: str, minutes: int) -> str:
    """Write an item as one line, which reads as the same item again."""
    return f"{title} ({minutes} min)" if minutes else title


def _items(topics: Sequence[str]) -> Iterator[AgendaItem]:
    """Yield an item for each topic, timed by "(10 min)" or by the clock."""
    for topic, following in pairwise([*topics, ""]):
        hours, title = split_times(topic)
        minutes, title = split_duration(title)
        if hours and not minutes:
            start = hours[0]
            end = (hours[1:] or split_times(following)[0] or hours)[0]
            # 1:05 may follow 12:50.
            minutes = (end.hour - start.hour) % 12 * 60 + end.minute - start.minute
        if not 0 <= minutes <= agenda_rules.MAX_MINUTES:
            title = topic
            minutes = 0
        title = title.strip(" ,:") or topic
        kinds = (kind for kind, words in _KINDS.items() if mentions(words, title))
        kind = next(kinds, AgendaKind.DISCUSSION)
        yield AgendaItem(position=0, kind=kind, title=title, minutes=minutes)
