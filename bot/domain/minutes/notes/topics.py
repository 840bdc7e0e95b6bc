"""Tell which of a meeting's topics its notes cover, and which they put off."""

import html
import re
from calendar import month_name
from collections.abc import Collection, Iterator
from itertools import pairwise

from bot.domain.common.folding import letters_only
from bot.domain.meetings import AgendaItem, AgendaState, Meeting
from bot.domain.meetings.agendas import in_state
from bot.domain.minutes.notes.lines import NotesLine, read_lines
from bot.domain.minutes.notes.template import places
from bot.domain.minutes.notes.template.filled_in import written_text
from bot.domain.minutes.notes.vocabulary import mentions

_NUMBER = re.compile(r"(?i)^item \d{1,3}\W+")
_TITLE_END = re.compile(r"[.:] | [-\u2013\u2014] ")
_PUT_OFF = (
    r"deferred|postponed|skipped|(?:no|out of) time|not (?:discussed|covered|reached)"
    r"|carried (?:over|forward)|(?:^|(?:moved|left) \w+ (?:the )?)next (?:time|meeting)"
)
# Stricter, as "Piet had no time" or "Postponed to the autumn" reports on the topic.
_NOT_REACHED = (
    r"^(?:(?:we had |there was )?no time(?: left)?|(?:we ran )?out of time"
    r"|not (?:discussed|covered|reached)"
    r"|(?:deferred|postponed|moved|carried over)"
    r"(?: to (?:{month}|(?:the )?(?:next|{month}) (?:meeting|time)))?)(?=[,.;]|$)"
)


def minuted_proposals(meeting: Meeting, notes: str) -> list[AgendaItem]:
    """Return the proposed items that have notes under their title, unless put off."""
    found = _with_first_words(meeting, AgendaState.PROPOSED, notes)
    covered = (item for item, words in found if not mentions(_PUT_OFF, words))
    return [*dict.fromkeys(covered)]


def postponed_topics(meeting: Meeting, notes: str) -> list[AgendaItem]:
    """Return the accepted items that the notes leave for the next meeting."""
    next_month = month_name[meeting.starts_local.month % 12 + 1].lower()
    not_reached = _NOT_REACHED.format(month=next_month)
    found = _with_first_words(meeting, AgendaState.ACCEPTED, notes)
    postponed = (item for item, words in found if mentions(not_reached, words))
    return [*dict.fromkeys(postponed)]


def _with_first_words(
    meeting: Meeting, state: AgendaState, notes: str
) -> Iterator[tuple[AgendaItem, str]]:
    """Yield the items in a state, each with the start of what is written under it."""
    items = in_state(meeting, state)
    if not items:
        return
    titles = {_key(item.title) for item in meeting.agenda}
    text = written_text(notes) if places.is_template(notes) else notes
    for title, words in _first_words(html.unescape(text), titles):
        yield from ((item, words) for item in items if _key(item.title) == title)


def _first_words(text: str, titles: Collection[str]) -> Iterator[tuple[str, str]]:
    """Yield each title with what follows it, in its line or the one beneath."""
    for line, below in pairwise([*read_lines(text), NotesLine(text="")]):
        title, *rest = _TITLE_END.split(_NUMBER.sub("", line.text), maxsplit=1)
        if _key(line.text) in titles:
            if _is_under(line, below) and _key(below.text) not in titles:
                yield _key(line.text), below.text
        elif rest and _key(title) in titles:
            yield _key(title), rest[0]


def _is_under(title: NotesLine, line: NotesLine) -> bool:
    if line.level:
        return 0 < title.level < line.level
    is_alike = line.is_bullet and line.is_numbered == title.is_numbered
    is_next_item = title.is_bullet and is_alike and line.indent <= title.indent
    return bool(line.text) and not is_next_item


def _key(title: str) -> str:
    return letters_only(_NUMBER.sub("", title)).casefold()
