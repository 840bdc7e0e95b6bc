"""Recognise and read an agenda that was written outside Convenor."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.common.errors import InvalidInputError, file_error
from bot.domain.common.files.content import Classification, ContentKind
from bot.domain.common.text import shorten
from bot.domain.meetings import AgendaItem, AgendaState, Meeting
from bot.domain.meetings.agendas import AgendaKind, in_state
from bot.domain.minutes.notes import parse_notes, vocabulary
from bot.domain.minutes.notes.lines import NotesLine, normalise_spaces, read_lines
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.scheduling import agendas as agenda_rules

_MAX_LENGTH = 20_000
_TITLE_LINES = 5
_AGENDA = "agenda|ordre du jour|tagesordnung|orden del dia"
# Unlike "Our research agenda".
_TITLE = (
    rf"(?:^|(?:draft|proposed|provisional|{vocabulary.MEETING}|m-\d+)\W+)(?:{_AGENDA})"
)
_MINUTES = rf"(?<!\d )(?:{vocabulary.TITLE})"
_OUTCOME = rf"^(?:{vocabulary.ACTION}|{vocabulary.DECISION})(?= ?:)"
_REPORTED = "was|were|agreed|approved|discussed|decided|noted|said|reported|^notes$"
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
_TIME = r"([01]?\d|2[0-3])[:.h]([0-5]\d)(?: ?[ap]m)?"
_SLOT = re.compile(rf"{_TIME}(?: ?[-\u2013] ?{_TIME})?[-\u2013:,]? [-\u2013 ]*(?=\D)")
_DURATION = re.compile(
    r"[-\u2013, ]{0,3}(?:[(\[](\d{1,3}) ?min(?:utes?|s)?\.?[)\]]"
    r"|\b(\d{1,3}) ?min(?:utes?|s)?\.?(?=[,)]|$))",
    re.IGNORECASE,
)
_NUMBER = re.compile(r"\d\d?(?:\.\d)?\.?")


@dataclass(frozen=True, slots=True)
class WrittenAgenda:
    """An agenda's items, the lines above them, and all text that no item holds.

    An item without a stated duration has 0 minutes.
    """

    items: tuple[AgendaItem, ...] = ()
    head: tuple[NotesLine, ...] = ()
    omitted: tuple[str, ...] = ()


def classify_agenda(name: str, text: str) -> Classification | None:
    """Classify a text if it may be an agenda; in doubt, the result has no kind."""
    try:
        agenda = read_agenda(text)
    except InvalidInputError:
        return None
    lines = read_lines(normalise_spaces(text))
    head = [name.replace("_", " "), *(line.text for line in agenda.head)]
    titles = head[: _TITLE_LINES + 1]
    signs = len({item.kind for item in agenda.items} - {AgendaKind.DISCUSSION})
    is_titled = any(mentions(_AGENDA if signs else _TITLE, title) for title in titles)
    if (
        not (is_titled or signs > 1)
        or any(mentions(f"{_MINUTES}|notes", title) for title in titles)
        or any(mentions(_OUTCOME, line.text) for line in lines if not line.is_numbered)
    ):
        return None
    notes = parse_notes(text, held_on=date(2000, 1, 1))
    has_outcomes = any(item.selected for item in notes.actions + notes.decisions)
    is_reported = any(mentions(_REPORTED, line.text) for line in lines)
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
    lines = [_from_row(line) for line in read_lines(normalise_spaces(text))]
    starts = _item_starts(lines)
    if not starts:
        message = "I can't find any agenda items. Please put each on its own line."
        raise file_error(message)
    head = lines[: starts[0]]
    omitted = [line.text for line in head]
    topics: list[str] = []
    for start, end in zip(starts, [*starts[1:], len(lines)], strict=True):
        kept, rest = _topics(*lines[start:end])
        topics += kept
        omitted += rest
    items: dict[str, AgendaItem] = {}
    for topic, item in zip(topics, _items(topics), strict=True):
        if _key(item) in items or item.title.endswith("…"):
            omitted.append(topic)
        items.setdefault(_key(item), item)
    _require_space(len(items))
    return WrittenAgenda((*items.values(),), (*head,), (*filter(None, omitted),))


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


def _from_row(line: NotesLine) -> NotesLine:
    """Turn a table's row into a line, which is numbered if the row is."""
    if not line.cells:
        return line
    has_number = bool(_NUMBER.fullmatch(line.cells[0]))
    text = ", ".join(filter(None, line.cells[1:] if has_number else line.cells))
    return replace(line, text=text, is_numbered=has_number or line.is_numbered)


def _item_starts(lines: Sequence[NotesLine]) -> list[int]:
    """Return the indexes of the main items, from the clearest layout in use."""
    worded = {at: line for at, line in enumerate(lines) if re.search(r"\w", line.text)}
    title = -1
    for at, line in worded.items():
        if line.is_numbered:
            break
        is_title = at == 0 or mentions(f"^(?:{_AGENDA})(?=:?$)", line.text)
        if is_title and not line.is_bullet and mentions(_AGENDA, line.text):
            title = at
    body = [(at, line) for at, line in worded.items() if at > title]
    layouts = (
        [at for at, line in body if line.is_numbered and not line.is_lettered],
        [at for at, line in body if _SLOT.match(line.text)],
        [at for at, line in body if line.level > 1],
        [at for at, line in body if line.is_bullet],
    )
    starts = next((found for found in layouts if found[1:]), [at for at, _ in body])
    return [at for at in starts if lines[at].indent <= lines[starts[0]].indent]


def _topics(first: NotesLine, *below: NotesLine) -> tuple[list[str], list[str]]:
    """Return the topics of a main item and the lines that are left over.

    Points join its title if they fit; otherwise, lettered or timed ones are topics.
    """
    points = [line.text for line in below if line.is_bullet]
    timed = [*filter(_DURATION.search, points)]
    joined = f"{first.text.rstrip(':')}: {'; '.join(points)}"
    if points and not timed and len(joined) <= agenda_rules.TITLE_LIMIT:
        return [joined], [line.text for line in below if not line.is_bullet]
    own = [line.text for line in below if line.is_lettered or line.text in timed]
    return [first.text, *own], [line.text for line in below if line.text not in own]


def _items(topics: Sequence[str]) -> Iterator[AgendaItem]:
    """Yield an item for each topic, timed by "(10 min)" or by the clock."""
    for topic, following in zip(topics, [*topics[1:], ""], strict=True):
        title = topic
        minutes = 0
        if slot := _SLOT.match(topic):
            title = topic[slot.end() :]
            after = _SLOT.match(following) or slot
            hour, minute = slot.group(3, 4) if slot[3] else after.group(1, 2)
            minutes = (int(hour) - int(slot[1])) % 12 * 60 + int(minute) - int(slot[2])
        if stated := _DURATION.search(title):
            title = _DURATION.sub("", title, count=1)
            minutes = int(stated[1] or stated[2])
        if not 0 <= minutes <= agenda_rules.MAX_MINUTES:
            title = topic
            minutes = 0
        title = shorten(title.strip(" ,:") or topic, agenda_rules.TITLE_LIMIT)
        kinds = (kind for kind, words in _KINDS.items() if mentions(words, title))
        kind = next(kinds, AgendaKind.DISCUSSION)
        yield AgendaItem(position=0, kind=kind, title=title, minutes=minutes)
