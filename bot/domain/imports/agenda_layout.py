"""Tell an agenda's main items from their points and from the text around them."""

import re
from calendar import month_name
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.lines import NotesLine, read_lines
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.scheduling.agenda_times import SLOT, split_duration, split_times

AGENDA = "agenda|ordre du jour|tagesordnung|orden del dia"
_HEADING = (
    rf"^(?:(?:draft|proposed|provisional|meeting|on the) )*"
    rf"(?:{AGENDA})(?: items)?(?=:?$)"
)
_OTHER_LIST = (
    r"^(?:\w+ )?(?:attachments?|annex(?:es)?|appendices|enclosures?|documents|papers"
    r"|(?:pre-)?reading|links|notes|participants|attendees|invitees|present|anlagen"
    r"|invited|reminders)(?=:?$)"
    r"|^(?:before the (?:call|meeting)|please (?:bring|note|prepare|read))(?=.*:$)"
)
_TOPICS = r"^(?:agenda |discussion )?topics(?: for discussion| to discuss)?(?=:?$)"
_DETAIL = (
    rf"^(?:meeting )?(?:{vocabulary.DATE}|time|when|where|venue|location|place|link"
    rf"|{vocabulary.CHAIR}|{vocabulary.PRESENT})(?= ?[:,])"
)
# The clearest first: "Item" may also stand above the numbers.
_TOPIC_COLUMNS = (f"{vocabulary.TOPIC}|title|session", f"item|{vocabulary.TASK}")
_NUMBER = re.compile(r"\d\d?(?:\.\d)?[.)]?")
_MARKER = r"(?:\d\d?|[IVX]+|[A-Z])(?=[.)]\s)|\d\d?(?=[.)][A-Z])"
_START = re.compile(rf"(?m)^(?=[ \t#]*+(?:{SLOT}|{_MARKER}))")
_NUMBERED = re.compile(rf"([ \t#]*+)(?!{SLOT})({_MARKER})[.)]\s*")
_LONE_MARKER = re.compile(
    rf"(?m)^(\d\d?\.?|{SLOT})\n+(?:#+ )?(?!(?i:{AGENDA})\b)(?=[A-Z])"
)
_BARE_NUMBER = re.compile(r"(?m)^[ #|]*+(\d\d?)(?= +[A-Z|](?!M\b))")
_WHICH = f"(?:the )?({'|'.join(month_name[1:])}|next)"
_LOOSE_TITLE = re.compile(
    rf"(?im)\A(?:(?:for )?{_WHICH} agenda"
    rf"|(?:topics|points) for {_WHICH}(?: meeting| call)?):? *$"
)
# "1 - Fees", "1.- Fees", "1/ Fees" and "Topic 1: Fees".
_OTHER_NUMBER = re.compile(
    r"(?m)^(?:Item |Topic )?(\d\d?)(?: [-\u2013]|\.-|/|:) (?=[^\W\d])"
)
_RUN_IN_LIST = re.compile(rf"(?im)^(?:{AGENDA}): 1[.)] .* 2[.)] .*")
# A sentence under a short item explains it, and is not the rest of its title.
_ABOVE_SENTENCE = re.compile(
    r"(?m)^ *\d\d?[.)]\s.{,50}\n(?=[ \t]+[A-Z][a-z]+ .*[.?!]$)"
)
_DURATION_AT_END = re.compile(r"\d min\w*\)$")
_RUN_IN_POINT = re.compile(r"(?<=\S) ([a-z]\)) ?(?=[A-Z])")


def agenda_lines(text: str) -> list[NotesLine]:
    """Return the lines of a normalised text, each with its number as ``label``."""
    text = _LOOSE_TITLE.sub(r"Agenda for \1\2", text)
    text = _ABOVE_SENTENCE.sub(r"\g<0>\n", text)
    lines: list[NotesLine] = []
    for part in _START.split(_with_usual_marks(text)):
        marker = _NUMBERED.match(part)
        found = read_lines(f"{marker[1]}1. {part[marker.end() :]}" if marker else part)
        if marker and found:
            found[0] = replace(found[0], label=marker[2])
        lines += found
    for at, (line, below) in enumerate(pairwise(lines)):
        is_heading = line.is_title and not (line.level or line.is_bullet)
        if (
            is_heading
            and below.is_bullet
            and not mentions("^(?:items )?for", line.text)
        ):
            lines[at] = replace(line, level=2)
    return [*_with_rows_as_text(lines)]


def _with_usual_marks(text: str) -> str:
    """Write times as "14:10", numbers as "1." and points as "a)", each on its line."""
    if not re.search(r"(?m)^[ |]*\d\d?\.(?:9|01)\b(?!\.\d)", text):  # 2.10 follows 2.9
        text = re.sub(r"(?m)^([ \t#]*\d\d?)\.(?=[0-5]\d\s)", r"\1:", text)
    text = _OTHER_NUMBER.sub(r"\1. ", _LONE_MARKER.sub(r"\1 ", text))
    text = _RUN_IN_LIST.sub(lambda m: re.sub(r" (?=\d[.)] [A-Z])", "\n", m[0]), text)
    numbers = {*map(int, _BARE_NUMBER.findall(text))}
    counted = {n for n in numbers if {n - 1, n + 1} & numbers}  # unlike "19 January"
    text = _BARE_NUMBER.sub(
        lambda m: f"{m[0]}." if int(m[1]) in counted else m[0], text
    )
    if re.search(r"(?m)^[ #]*2\.\s", text):
        text = re.sub(r"(?m)^[ #]*\d\d?\.\d\d?\.?\s+(?=[A-Z][a-z])", "a) ", text)
    return re.sub(r"(?m)^[^|\n]+$", lambda m: _RUN_IN_POINT.sub(r"\n\1 ", m[0]), text)


def _with_rows_as_text(lines: Sequence[NotesLine]) -> Iterator[NotesLine]:
    """Yield the lines; a row under a topic's column heading counts as numbered."""
    header: tuple[str, ...] = ()
    for line in lines:
        if not line.cells:
            yield line
            continue
        if line.follows_blank and not re.search(r"\d", line.text) and not line.label:
            header = ()
        is_numbered = line.is_numbered or bool(_NUMBER.fullmatch(line.cells[0]))
        is_timed = any(re.fullmatch(SLOT, cell) for cell in line.cells)
        text = ", ".join(filter(None, line.cells))
        if not (is_numbered or is_timed) and _topic_column(line.cells) is not None:
            header = line.cells
        elif (header or is_numbered or is_timed) and not mentions(_DETAIL, text):
            text = _row_text(line.cells, header)
            is_numbered = is_numbered or bool(header)
        yield replace(line, text=text, is_numbered=is_numbered)


def _topic_column(header: Sequence[str]) -> int | None:
    for words in _TOPIC_COLUMNS:
        for at, cell in enumerate(header):
            if mentions(f"^(?:agenda |discussion )?(?:{words})s?(?=$| ?/)", cell):
                return at
    return None


def _row_text(cells: Sequence[str], header: Sequence[str]) -> str:
    """Write a row as "14:00 Topic (other cells) (10 min)"."""
    headings = header if len(header) == len(cells) else [""] * len(cells)
    column = _topic_column(headings)
    times = []
    words: list[str] = []
    duration = ""
    for at, cell in enumerate(cells):
        is_count = cell.isdecimal() and mentions(r"min\w*|duration|time", headings[at])
        minutes, rest = split_duration(f"{cell} min" if is_count else cell)
        if minutes and not rest:
            duration = f"({minutes} min)"
        elif re.fullmatch(SLOT, cell):
            times.append(cell)
        elif cell and (words or not _NUMBER.fullmatch(cell)):
            words.insert(0 if at == column else len(words), cell)
    others = f"({', '.join(words[1:])})" if words[1:] else ""
    return " ".join(filter(None, ["-".join(times), *words[:1], others, duration]))


def item_starts(lines: Sequence[NotesLine]) -> list[int]:
    """Return the indexes of the main items, from the clearest layout in use."""
    skipped = asides(lines)
    body = [at for at in range(_body_start(lines), len(lines)) if at not in skipped]
    body = _below_topics_label(body, lines)
    layouts: dict[str, list[int]] = {}
    for at in body:
        layouts.setdefault(_style(lines[at]), []).append(at)
    for styles in (("number", "roman", "capital", "time"), ("heading", "bullet")):
        lists = [found for style, found in layouts.items() if style in styles]
        for found in lists:
            if _is_main_list(found, lists, lines):
                return [
                    at for at in found if lines[at].indent <= lines[found[0]].indent
                ]
    timed = layouts.get("duration", [])
    if timed[2:] and _is_whole_paragraph(timed, body, lines):
        return timed
    if body[1:] and lines[body[0]].text.endswith(":"):
        del body[0]  # it introduces the list
    return [at for at in body if lines[at].indent <= lines[body[0]].indent]


def _is_whole_paragraph(
    found: list[int], body: list[int], lines: Sequence[NotesLine]
) -> bool:
    """Whether lines follow each other, with no item directly above or below them."""
    first, *_, last = found
    is_apart_above = lines[first].follows_blank or first - 1 not in body
    is_apart_above |= lines[first - 1].text.endswith(":")
    is_apart_below = last + 1 not in body or lines[last + 1].follows_blank
    is_unbroken = found == [*range(first, last + 1)]
    is_paragraph = not any(lines[at].follows_blank for at in found[1:])
    return is_apart_above and is_apart_below and is_unbroken and is_paragraph


def _below_topics_label(body: list[int], lines: Sequence[NotesLine]) -> list[int]:
    """Return the lines after "Topics:", unless that belongs to an item above it."""
    labels = [at for at in body if mentions(_TOPICS, lines[at].text)]
    if len(labels) != 1 or lines[labels[0]].is_bullet:
        return body
    split = body.index(labels[0])
    return body if any(_style(lines[at]) for at in body[:split]) else body[split + 1 :]


def _is_main_list(
    found: list[int], rivals: Sequence[list[int]], lines: Sequence[NotesLine]
) -> bool:
    """Whether lines of one style are neither points nor a preamble to a longer list."""
    first = lines[found[0]]
    above = lines[max(found[0] - 1, 0)]
    if not found[1:] or (above.is_bullet and above.indent < first.indent):
        return False
    later = (other for other in rivals if other[0] > found[-1])
    longer = (other for other in later if len(other) > len(found))
    return first.is_numbered or all(
        lines[other[0]].indent > first.indent for other in longer
    )


def is_listed(line: NotesLine) -> bool:
    """Whether a line is an entry of a list or a table, or has a time or a duration."""
    return _style(line) not in {"", "heading"}


def _style(line: NotesLine) -> str:
    styles = {
        "roman": re.fullmatch(r"[IVX]+", line.label),
        "capital": line.label.isalpha(),
        "number": line.is_numbered and not line.is_lettered,
        "time": split_times(line.text)[0],
        "heading": line.level > 1,
        "bullet": line.is_bullet,
        "row": line.cells,
        "duration": _DURATION_AT_END.search(line.text),
    }
    return next((style for style, applies in styles.items() if applies), "")


def _body_start(lines: Sequence[NotesLine]) -> int:
    """Return the index of the line after the agenda's title, or 0."""
    start = 0
    for at, line in enumerate(lines):
        if line.is_numbered and start:
            break
        is_entry = line.is_bullet or line.is_numbered
        if not is_entry and mentions(_HEADING if at else AGENDA, line.text):
            start = at + 1
    return start


def asides(lines: Sequence[NotesLine]) -> set[int]:
    """Return the indexes of the meeting's details and of lists such as attachments."""
    found = set(_meeting_time(lines))
    for at, line in enumerate(lines):
        is_detail = not line.is_numbered and mentions(_DETAIL, line.text)
        if is_detail or not re.search(r"[\w\ufffc]", split_times(line.text)[1]):
            found.add(at)
        elif _style(line) in {"", "heading"} and mentions(_OTHER_LIST, line.text):
            found.update(_list_under(at, lines))
    return found


def _meeting_time(lines: Sequence[NotesLine]) -> Iterator[int]:
    """Yield the first timed line if it spans the next one, or only gives the place."""
    timed = [at for at, line in enumerate(lines) if _style(line) == "time"]
    if timed:
        hours, rest = split_times(lines[timed[0]].text)
        starts = (split_times(lines[at].text)[0][0] for at in timed[1:2])
        is_place = mentions(r"^(?:on |via )?(?:online|zoom|teams|room \d+)$", rest)
        if is_place or any(hours[0] <= start < hours[-1] for start in starts):
            yield timed[0]


def _list_under(heading: int, lines: Sequence[NotesLine]) -> Iterator[int]:
    """Yield a heading and the list that starts beneath it, if one does."""
    for number, line in enumerate(lines[heading + 1 :], start=1):
        first = lines[heading + 1]
        is_alike = _style(line) == _style(first) and line.indent >= first.indent
        if not (line.is_bullet and is_alike and line.label in {"", str(number)}):
            return
        yield from (heading, heading + number)
