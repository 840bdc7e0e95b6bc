"""Rewrite tables and lists of how actions stand as one report per line."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, filterfalse, groupby, pairwise, takewhile

from bot.domain.minutes.citations import cites_number, find_citation, has_other_subject
from bot.domain.minutes.completion import is_unfinished, states_progress
from bot.domain.minutes.notes import signals, tables, vocabulary
from bot.domain.minutes.notes.actions import CARRIED_MARK
from bot.domain.minutes.notes.lines import NotesLine, read_row
from bot.domain.minutes.notes.people import EDGES, starts_with_verb
from bot.domain.minutes.notes.prose import MAX_PARAGRAPH, split_statements
from bot.domain.minutes.notes.sections import section_of
from bot.domain.minutes.notes.statuses import STATE
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.summaries import is_summary
from bot.domain.minutes.task_words import is_subject_of, object_stems, overlaps, stems

_STATUS = (
    rf"(?!new)(?:still |already )?(?:{STATE}|{signals.CALLED_OFF}|late|delayed)"
    r"(?: actions| tasks)?(?: since(?: \w+){1,4}| so far| this month)?"
)
_CLOSED = f"{vocabulary.DONE}|{vocabulary.CANCELLED}"
_NEXT_ENTRY = re.compile(r"[,;] (?![^()]*\))")
_TERSE_STATUS = re.compile(
    rf"(?i)(\w+(?: \w+){{0,2}}?) (?:{signals.PAST}|{_CLOSED}|ok|ready|not yet|late"
    rf"|in progress|ongoing|(?:still )?open|(?:by|until) (?:{signals.DAY}))"
    r"(?: \([^()]+\))?"
)
_NEXT_SUBJECT = re.compile(r"(?:,? and|[,;]) (?![^()]*\))")
_SHARED_STATUS = re.compile(
    rf"(?i)(?:[\w ]{{1,30}}: )?(?P<subjects>[^:]{{1,200}}?) (?:are )?(?:both |all )?"
    rf"(?P<status>{_CLOSED}|(?<=are )in)"
    r"(?:[,.;] the rest (?:is|are) (?:still )?(?:open|ongoing))?\.?"
)
_REVIEW_LABEL = re.compile(
    r"(?i)^(?:follow.?up|status|updates?|recap|progress|old business"
    r"|(?:previous|last) meeting"
    r"|(?:review of |open |old |previous |last \w+.s )?action(?:s| points| items)"
    r"(?: from [\w ]{1,20})?)(?::| -) "
)
_REFERS_TO_THEM = "they|them|both|it|but|however|only|except"
_NEXT_LIST = re.compile(r"\w+(?: \w+)?: ")
_REGARDING = re.compile(r"(?:^|(?<=\. ))Re:? (\w)(?=\w*(?: \w+){0,2}: )")
_ROW_NUMBER = re.compile(r"(?:A-)?[\d.]+")
_NOUN = re.compile(r"(?i)\b(?:the|an?|our) (\w+)")
_PRONOUN_AS_OBJECT = re.compile(rf"\w+ (?:\w+ ){{0,2}}{signals.PAST} (?:it|them)\b")
_MAX_POINTS = 20
_TOPIC_AND_NOTES = 2
# A cell's paragraphs are joined by a semicolon, unless they end in a full stop.
_NEXT_PARAGRAPH = re.compile(
    r"; (?=[^a-z]|\w+(?: \w+){0,3}(?::| -) )|(?<=\.) (?=\d\.\d [A-Z]|[a-z]\) )"
)
_NO_LINE = NotesLine(text="")


def report_lines(
    text: str, titles: Sequence[str], key_of: Callable[[str], str]
) -> Iterator[str]:
    """Yield each line of notes with the subject or status that its layout implies.

    ``titles`` are those of the open actions, and ``key_of`` finds a member by name.
    """
    status = ""
    heading = None
    read = [each for line in _read(text) for each in _as_paragraphs(line, titles)]
    lines = _with_details(read, titles, key_of)
    for previous, line in pairwise(chain([_NO_LINE], lines)):
        if _starts_list(line, is_in_list=bool(status)):
            may_be_remark = previous.is_bullet and not status
            heading = None if may_be_remark else line
            status = line.text.removesuffix(":")
            continue
        is_first_entry = line.is_bullet and previous is heading
        if _ends_list(line, previous) and not is_first_entry:
            status = ""
        if line.cells:
            yield from _row_report(line.cells)
        elif _is_ticked(line, titles):
            yield _with_status(line.text.rstrip(f"✓{EDGES}"), "done")
        elif status:
            subjects = _subjects(line.text, titles) or [line.text]
            yield from (_with_status(each, status) for each in subjects)
        elif shared := _shared_status(line.text, "", titles):
            yield from shared
        else:
            yield from _split_lists(line.text, titles, key_of)


def _read(text: str) -> Iterator[NotesLine]:
    """Read each line on its own, since terse notes look like wrapped text."""
    for above, raw in pairwise(["", *text.split("\n")]):
        # A pair of tildes strikes words out.
        if len(raw) > MAX_PARAGRAPH or raw.count("~") > 1:
            continue
        line = read_row(CARRIED_MARK.sub("", raw))
        if line.text and not line.is_struck:
            text = _REGARDING.sub(lambda label: label[1].upper(), line.text)
            text = _without_review_label(text)
            yield replace(line, text=text, follows_blank=not above.strip())


def _without_review_label(line: str) -> str:
    """Drop a label such as "Status:", which is not the subject of what follows it."""
    report = _REVIEW_LABEL.sub("", line)
    has_subject = report.count(" ") > 1 and not is_summary(line)
    return report if has_subject else line


def _with_details(
    lines: Sequence[NotesLine], titles: Sequence[str], key_of: Callable[[str], str]
) -> Iterator[NotesLine]:
    """Join the name of an action and what is written beneath it."""
    at = 0
    while at < len(lines):
        line = lines[at]
        at += 1
        if details := _details(line, lines[at : at + _MAX_POINTS], titles, key_of):
            at += len(details)
            points = ". ".join(map(_as_point, details))
            line = replace(line, text=f"{line.text.removesuffix(':')}: {points}")
        yield line


def _details(
    line: NotesLine,
    below: Sequence[NotesLine],
    titles: Sequence[str],
    key_of: Callable[[str], str],
) -> Sequence[NotesLine]:
    """Return the points under an action's name, or the remark under its full title."""
    children = [*takewhile(lambda each: each.indent > line.indent, below)]
    if title := _title_in(line, titles):
        return children or _remark(title, below, titles, key_of)
    is_name = children and (line.is_short or not states_progress(line.text))
    if is_name and any(overlaps(stems(line.text), stems(each)) for each in titles):
        return children
    is_heading = not (line.is_bullet or line.cells) and _names_any(line.text, titles)
    return below[:1] if is_heading and below and _refers_back(below[0]) else []


def _refers_back(line: NotesLine) -> bool:
    """Whether a line is like "Anna has sent them", and so needs its heading."""
    return not line.cells and bool(_PRONOUN_AS_OBJECT.match(line.text))


def _title_in(line: NotesLine, titles: Iterable[str]) -> str:
    """Return the title that a line repeats, if it says nothing about its progress."""
    citations = (find_citation(line.text, title) for title in titles)
    found = (c.title for c in citations if c and c.has_title and not c.is_report)
    return next(found, "")


def _remark(
    title: str,
    below: Sequence[NotesLine],
    titles: Sequence[str],
    key_of: Callable[[str], str],
) -> Sequence[NotesLine]:
    """Return the line beneath a title, unless it begins another subject."""
    first = below[0] if below else _NO_LINE
    is_no_prose = first.is_bullet or first.is_title or first.cells
    if is_no_prose or cites_number(first.text) or _title_in(first, titles):
        return []
    if not states_progress(first.text):
        return []
    if any(_title_in(line, titles) for line in below[1:2]):
        return [first]
    # After the last action, the line may be about all of them or the next topic.
    opening = split_statements(first.text)[0]
    nouns = stems(" ".join(_NOUN.findall(opening)))
    is_other = has_other_subject(opening, title, key_of) or mentions("^all", opening)
    return [] if is_other or not nouns <= stems(title) else [first]


def _as_point(line: NotesLine) -> str:
    return line.text[0].upper() + line.text[1:].rstrip(".")


def _is_ticked(line: NotesLine, titles: Sequence[str]) -> bool:
    """Whether a line ends in a tick, or is an action's short name after one."""
    is_name = bool(line.checked) and _names_any(line.text, titles)
    return is_name or line.text.endswith(" ✓")


def _is_status(text: str) -> bool:
    return mentions(f"^{_STATUS}$", text)


def _starts_list(line: NotesLine, *, is_in_list: bool) -> bool:
    """Whether a line such as "Done" heads a list, and isn't about the line above."""
    is_apart = line.follows_blank or (is_in_list and line.is_title)
    is_heading = is_apart and not (line.is_bullet or line.indent)
    return is_heading and _is_status(line.text.removesuffix(":"))


def _ends_list(line: NotesLine, previous: NotesLine) -> bool:
    if line.cells or line.is_title:
        return True
    if line.is_bullet:
        return line.follows_blank and not (previous.is_bullet or previous.is_title)
    return line.follows_blank or previous.is_bullet or section_of(line.text) is not None


def _with_status(entry: str, status: str) -> str:
    """Add its list's status to an entry's subject, unless the entry states its own."""
    subject, *rest = split_statements(entry)
    if mentions(signals.CALLED_OFF, status):
        has_own_status = mentions(vocabulary.DONE, subject)
    elif mentions(vocabulary.DONE, status) and not is_unfinished(status):
        has_own_status = is_unfinished(subject) or mentions(signals.CALLED_OFF, subject)
    else:
        has_own_status = states_progress(subject) or ": " in subject
    if has_own_status:
        return entry
    return " ".join([f"{subject.rstrip('.')}: {status}.", *rest]).removesuffix(".")


def _subjects(text: str, titles: Sequence[str]) -> list[str]:
    """Split "survey (Anna), flyer and room", if each names one of these actions."""
    entries = _NEXT_SUBJECT.split(text.removesuffix("."))
    names = (entry.partition(" (")[0] for entry in entries)
    is_list = all(_names_any(name, titles) for name in names)
    return entries if is_list else []


def _names_any(phrase: str, titles: Sequence[str]) -> bool:
    return any(is_subject_of(phrase, title) for title in titles)


def _shared_status(text: str, following: str, titles: Sequence[str]) -> list[str]:
    """Split "Survey and flyer are done", unless the next sentence is about them."""
    match = _SHARED_STATUS.fullmatch(text)
    subjects = _subjects(match["subjects"], titles) if match else []
    if match is None or not subjects[1:]:
        return []
    if mentions(_REFERS_TO_THEM, following) or stems(following) & stems(text):
        return []
    if match["status"] == "in":  # unlike "done", it says nothing without its verb
        return [f"{each} is in" for each in subjects]
    return [_with_status(each, match["status"]) for each in subjects]


def terse_statuses(text: str, titles: Sequence[str]) -> list[str]:
    """Split "survey done, flyer not yet", if it is only about these open actions."""
    entries = _NEXT_ENTRY.split(text.removesuffix("."))
    matches = map(_TERSE_STATUS.fullmatch, entries)
    is_list = all(match and _names_any(match[1], titles) for match in matches)
    return entries if is_list else []


def _split_lists(
    line: str, titles: Sequence[str], key_of: Callable[[str], str]
) -> Iterator[str]:
    """Yield a line for each entry of a paragraph's lists, and the text between them."""
    sentences = split_statements(line)
    lists = [
        _terse_entries(each, titles, key_of)
        or _entries(each, following)
        or _shared_status(each, following, titles)
        for each, following in pairwise([*sentences, ""])
    ]
    if not any(lists):
        yield line
        return
    pairs = zip(sentences, lists, strict=True)
    for is_list, run in groupby(pairs, key=lambda pair: bool(pair[1])):
        if is_list:
            yield from (entry for _, entries in run for entry in entries)
        else:
            yield " ".join(sentence for sentence, _ in run)


def _terse_entries(
    sentence: str, titles: Sequence[str], key_of: Callable[[str], str]
) -> list[str]:
    """Split "survey done, flyer not yet", which may follow a member's name."""
    name, _, text = sentence.partition(": ")
    if text and key_of(name):
        return [f"{name}: {entry}" for entry in terse_statuses(text, titles)]
    entries = _NEXT_ENTRY.split(sentence.removesuffix("."))
    matches = [*map(_TERSE_STATUS.fullmatch, entries)]
    named = [each for each in matches if each and _names_any(each[1], titles)]
    return entries if all(matches) and named[1:] else []


def _entries(sentence: str, following: str) -> list[str]:
    """Split "Done: survey, flyer", unless the next sentence may go on about them."""
    label, _, entries = sentence.partition(": ")
    is_list = _is_status(label) and mentions(_CLOSED, label)
    is_last = not following or _NEXT_LIST.match(following)
    if not (is_list and is_last) or is_unfinished(entries):
        return []
    return [_with_status(entry, label) for entry in _NEXT_ENTRY.split(entries)]


def _row_report(cells: Sequence[str]) -> Iterator[str]:
    """Yield a row that says how its subject stands."""
    written = _written(cells)
    is_header = len(tables.read_header(cells)) > 1
    statuses = [at for at, cell in enumerate(written) if at and states_progress(cell)]
    if statuses and not is_header:
        end = statuses[0] + 1
        # A later cell may have the next task, with a date of its own.
        later = filterfalse(starts_with_verb, written[end:])
        yield " - ".join([*written[:end], *later])


def _written(cells: Sequence[str]) -> list[str]:
    return [each for each in cells if each and not _ROW_NUMBER.fullmatch(each)]


def _as_paragraphs(line: NotesLine, titles: Sequence[str]) -> list[NotesLine]:
    """Return the paragraphs of a row of minutes, if its topic is no open action."""
    cells = _written(line.cells)
    if len(cells) != _TOPIC_AND_NOTES:
        return [line]
    topic, notes = cells
    is_action = any(overlaps(stems(topic), stems(title)) for title in titles)
    is_about_action = any(object_stems(title) & stems(notes) for title in titles)
    if is_action or states_progress(topic) or not is_about_action:
        return [line]
    paragraphs = _NEXT_PARAGRAPH.split(notes)
    return [NotesLine(text=each, follows_blank=True) for each in paragraphs]
