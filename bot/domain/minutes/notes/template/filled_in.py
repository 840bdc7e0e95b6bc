"""Read what was written in the places of a template, and quote what is unreadable."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import zip_longest

from bot.domain.actions.numbers import format_numbers, listed_numbers
from bot.domain.common.folding import fold_aligned
from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.notes import statuses, vocabulary
from bot.domain.minutes.notes.actions import ActionReader, is_done
from bot.domain.minutes.notes.duplicates import tell_apart
from bot.domain.minutes.notes.mail import resembles_header
from bot.domain.minutes.notes.markup import strip_markup
from bot.domain.minutes.notes.models import (
    MAX_ITEM_LENGTH,
    MAX_ITEMS,
    STRUCK,
    Attendee,
    ParsedNotes,
    ProposedAction,
    ProposedDecision,
)
from bot.domain.minutes.notes.template import certainty, places
from bot.domain.minutes.notes.template.places import Place, PlacedLine

_YES = r"x+|y|yes|ja|oui|si|ok|1|\[x\]|[✓+]"
_NO = r"|no?|non|nein|nee|0|absent|[-/]+"
_APPROVED = rf"(?:{_YES}|approved|adopted|agreed)"
_EMPTY = r"\W*(?:none|n/?a|nil|nothing|no (?:decision|action)s?)?\W*"
_MISTYPED = r"(?:de[cs]+i[cs]\w+|act?io?n)\b.+"
_REFERENCE = re.compile(r"\b[MR]-\d{1,6}\b")
# Stricter than `states_adoption`, because a match ticks the approval without asking.
_ADOPTION = re.compile(r"(?:Recommendation )?(R-\d{1,6}) (?:is |was )?adopted")
_SUBJECT = re.compile(r"[\w ]*\b[MR]-\d+(?: \(\d\d? \w+ \d{4}\)| [“\"].*[”\"])?")
_DECISION_ENTRY = re.compile(r"D-\d+ (.+?)(?: \((?:[^()]*; )?adopted[^()]*\))?")
_ACTION_ENTRY = re.compile(
    r"(?P<action>.+) \((?P<owner>[^()]+?)(?:, due (?P<due>[^()]+))?\)\W*(?P<status>.*)"
)
_DAY = re.compile(r"\b\d\d?(?: [^\W\d]{3}|[./]\d\d?[./\d]*)")
_BRACKETED = re.compile(r"^\[([^]]+)\]$")
_AGENDA_ITEM = re.compile(r"(?i)item \d\w*\W+(.{1,100})$")
_MARKED = {Place.DECISION, Place.ACTION}
_TICKED = {Place.ATTENDANCE, Place.APPROVAL}
_HEADINGS = {Place.LABEL, Place.HEADING}


class FilledInReader:
    """Collects the entries of a template."""

    def __init__(self, reader: ActionReader, group: OwnerIndex | None) -> None:
        self._group = group
        self._reader = reader
        self._present: list[Attendee] = []
        self._absent: list[Attendee] = []
        self._decisions: list[ProposedDecision] = []
        self._actions: list[ProposedAction] = []
        self._approvals: dict[str, bool] = {}
        self._refused: list[str] = []
        self._agenda_item = ""
        self._unread: list[str] = []

    def _read_places(self, lines: Sequence[PlacedLine]) -> None:
        readers = {
            Place.ATTENDANCE: self._attendance,
            Place.APPROVAL: self._approval,
            Place.ROW: self._row,
            Place.DECISION: self._decision,
            Place.ACTION: self._action,
            Place.FINISHED: _is_untouched,
        }
        above = Place.TITLE
        is_in_table = False
        marks = {
            cell
            for line in lines
            if line.place in _TICKED
            for cell in line.cells.values()
        }
        for line, below in zip_longest(lines, lines[1:]):
            is_read = True
            if line.place in _HEADINGS:
                is_in_table = line.text in places.HINTS
                item = _AGENDA_ITEM.match(_title(line))
                self._agenda_item = item[1] if item else ""
            elif line.place in _TICKED and "✓" in marks and _has_cross(line):
                is_read = False  # beside ticks, an X may mean no
            elif line.place in _TICKED and "~~" in line.raw:
                is_read = False
            elif _runs_on(line, below):  # so it is only offered
                is_read = readers[line.place](replace(line, place=Place.PROSE))
            elif line.place in readers:
                is_read = readers[line.place](line)
            elif line.place is Place.PROSE and above in _MARKED:
                # It may be the entry, a second one or only a remark.
                is_read = readers[above](line)
            elif line.place is Place.PROSE:  # beside a table, or a row without columns
                is_entry = listed_numbers(line.text)[0] or _is(_MISTYPED, line.text)
                is_read = not (is_in_table or is_entry)
            if not is_read:
                self._unread.append(_quoted(line))
            above = above if line.place is Place.PROSE else line.place

    def read(self, lines: Sequence[PlacedLine], prose: ParsedNotes) -> ParsedNotes:
        """Return the entries, followed by what the ``prose`` suggests."""
        self._read_places(lines)
        self._agenda_item = ""
        for decision in self._decisions:
            if decision.selected and (adoption := _ADOPTION.fullmatch(decision.text)):
                self._approvals.setdefault(adoption[1], True)
        for decision in self._decisions:  # "R-3 is not adopted after all"
            if vocabulary.mentions(
                f"rejected|withdrawn|not|{certainty.PUT_OFF}", decision.text
            ):
                doubted = self._approvals.keys() & _REFERENCE.findall(decision.text)
                self._approvals |= dict.fromkeys(doubted, False)
        for decision in prose.decisions:
            self._add_decision(decision.text, is_certain=False)
        for action in prose.actions:
            self._add_action(replace(action, is_suggestion=True))
        return replace(
            prose,
            present=(*self._present, *prose.present),
            absent=(*self._absent, *prose.absent),
            decisions=tell_apart(self._decisions[:MAX_ITEMS]),
            actions=tuple(self._actions[:MAX_ITEMS]),
            is_truncated=bool(self._decisions[MAX_ITEMS:] or self._actions[MAX_ITEMS:]),
            approvals=self._approvals,
            refused=tuple(self._refused),
            unread=tuple(self._unread),
            is_template=True,
        )

    def _attendance(self, line: PlacedLine) -> bool:
        if apologies_line := places.APOLOGIES.fullmatch(line.text):
            names = apologies_line[1].split(", ")
            self._absent += map(Attendee, names)
            return all(map(self._is_exact, names))
        if not line.cells:
            self._present.append(Attendee(line.text))
            return True
        name, reply, present, apologies = _attendance_cells(line)
        is_excused = _is(rf"(?:{_YES}|apolog\w*|excused)(?:\W.*)?", apologies)
        is_present = _is(rf"(?:{_YES}|present)(?:[ ,(][^?]*)?", present)
        is_present = is_present or self._reader.people.is_person(present)
        if name and is_present and _is(_NO, apologies):
            self._present.append(Attendee(name))
        elif name and is_excused and _is(_NO, present):
            self._absent.append(Attendee(name))
        else:
            is_unmarked = _is(_NO, present) and _is(_NO, apologies)
            return reply in places.REPLIES and is_unmarked and self._is_exact(name)
        return reply not in places.REPLIES or self._is_exact(name)

    def _is_exact(self, name: str) -> bool:
        """Whether nothing has been added to a cluster's name."""
        if self._group is None:
            return True
        return any(each.name == name for each in self._group.resolve(name).candidates)

    def _approval(self, line: PlacedLine) -> bool:
        subject, *answers = line.cells.values()
        answer = " ".join(answers).strip()
        reference = _REFERENCE.search(subject)
        if reference is None:
            return False
        if not _SUBJECT.fullmatch(subject):
            self._approvals[reference[0]] = False
            return False
        is_approved = _is(
            rf"{_APPROVED}(?:,? {_APPROVED})?(?:,? unanimous\w*)?", answer
        )
        if answer:
            self._approvals[reference[0]] = is_approved
        if answer and _is(_NO, answer):
            self._refused.append(reference[0])
        return is_approved or _is(_NO, answer)

    def _row(self, line: PlacedLine) -> bool:
        cells = dict(line.cells)
        text, who, due, status, number = (
            cells.pop(name, "")
            for name in ("action", "owner", "due", "status", places.ACTION_COLUMNS[0])
        )
        numbers, rest = listed_numbers(number)
        if not (text or numbers) or text[MAX_ITEM_LENGTH:]:
            return False
        is_misplaced = not status and self._reader.read(text).is_done
        is_shifted = not numbers and not _is(r"(?:new|\S*\d\S*|\W*)", number)
        is_several = bool(_DAY.findall(due)[1:]) or (";" in who and ";" in text)
        if is_misplaced or is_shifted or (is_several and not numbers):
            return False
        action = ProposedAction(
            text=text,
            owners=(who,) if who else (),
            due=self._reader.due(due),
            due_text=due,
            row=format_numbers(numbers) if numbers and not rest else number,
            remark=status or (STRUCK if line.is_struck else ""),
            is_done=is_done(status),
            is_suggestion=" or " in who and not numbers,
        )
        self._add_action(statuses.with_status(action, statuses.status_of(status)))
        return not any(cells.values())

    def _decision(self, line: PlacedLine) -> bool:
        if line.text[MAX_ITEM_LENGTH:]:
            return False
        entry = _DECISION_ENTRY.fullmatch(line.text)
        if not _is(_EMPTY, line.text):
            text = entry[1] if entry else line.text
            is_certain = _is_certain(line) and bool(entry or certainty.is_settled(text))
            self._add_decision(text.removesuffix("."), is_certain=is_certain)
        return True

    def _action(self, line: PlacedLine) -> bool:
        if line.text[MAX_ITEM_LENGTH:]:
            return False
        numbers, rest = listed_numbers(line.text)
        if numbers and (entry := _ACTION_ENTRY.fullmatch(rest)):
            number = {places.ACTION_COLUMNS[0]: format_numbers(numbers)}
            return self._row(replace(line, cells=number | entry.groupdict("")))
        if _is(_EMPTY, line.text):
            return True
        actions = self._reader.read_all(_BRACKETED.sub(r"\1", line.text))
        is_bare = self._reader.people.is_person(line.text)
        if numbers or is_bare or not all(action.text for action in actions):
            return False
        is_clear = certainty.are_clear(actions, line.text, self._reader)
        for action in actions:
            is_certain = is_clear and _is_certain(line)
            self._add_action(replace(action, is_suggestion=not is_certain))
        return is_clear

    def _add_decision(self, text: str, *, is_certain: bool) -> None:
        for at, other in enumerate(self._decisions[:MAX_ITEMS]):
            if is_certain and len({self._agenda_item, other.agenda_item} - {""}) > 1:
                continue
            if text == other.text or (not is_certain and text in other.text):
                selected = other.selected or is_certain
                self._decisions[at] = replace(other, selected=selected)
                return
        self._decisions.append(
            ProposedDecision(
                text=text, selected=is_certain, agenda_item=self._agenda_item
            )
        )

    def _add_action(self, action: ProposedAction) -> None:
        texts = (other.text for other in self._actions[:MAX_ITEMS])
        if not (action.is_suggestion and action.text in texts):
            self._actions.append(action)


def _is(source: str, text: str) -> bool:
    return bool(vocabulary.pattern(source).fullmatch(fold_aligned(text).rstrip(".!")))


def _runs_on(line: PlacedLine, below: PlacedLine | None) -> bool:
    """Whether a marked entry's sentence may continue in the next paragraph."""
    if line.place not in _MARKED or below is None or below.place is not Place.PROSE:
        return False
    return below.text[:1].islower() and not line.text.endswith(".")


def _has_cross(line: PlacedLine) -> bool:
    answers = (places.ATTENDANCE_COLUMNS[2], places.APPROVAL_COLUMNS[1])
    return any(_is("x", line.cells.get(column, "")) for column in answers)


def _is_certain(line: PlacedLine) -> bool:
    is_marked = line.place in _MARKED and not line.is_struck
    return is_marked and certainty.is_outcome(line.text)


def _is_untouched(line: PlacedLine) -> bool:
    """Whether an entry among the finished actions still has its number and date."""
    day = line.cells.get(places.FINISHED_COLUMNS[-1], "")
    numbers, title = listed_numbers(next(iter(line.cells.values()), line.text))
    is_whole = title.endswith(("”", '"') if line.cells else ")")
    return bool(numbers) and is_whole and _is(r"|\d\d? \w+ \d{4}", day)


def _attendance_cells(line: PlacedLine) -> Iterator[str]:
    yield next(iter(line.cells.values()))
    for name in places.ATTENDANCE_COLUMNS[1:]:
        yield line.cells.get(name, "").replace("\u2019", "'")


def _title(heading: PlacedLine) -> str:
    return strip_markup(heading.raw.lstrip("# ")).removesuffix(places.PROPOSED)


def _quoted(line: PlacedLine) -> str:
    return " | ".join(filter(None, line.cells.values())) or line.text


def written_text(text: str, unread: Collection[str] = ()) -> str:
    """Return a template without its hints, its empty places and its attendance marks.

    The minutes list the title, the attendance and the finished actions themselves.
    ``unread`` are the entries that the preview has quoted, which are always kept.
    """
    kept: list[str] = []
    waiting: list[str] = []
    for line in _with_used_labels(list(places.placed_lines(text))):
        if line.place in _HEADINGS:
            waiting = [f"\n# {_title(line)}"]
            if line.place is Place.HEADING:
                kept.append(waiting.pop())
        elif line.place is Place.HEADER:
            waiting = [*(w for w in waiting if w.startswith("\n#")), f"\n{line.raw}"]
        elif written := _written(line, is_unread=_quoted(line) in unread):
            is_row = written == line.raw and (line.cells or written.startswith("|"))
            kept += [each for each in waiting if is_row or each.startswith("\n#")]
            waiting = [e for e in waiting if not (is_row or e.startswith("\n#"))]
            if resembles_header(written) and "@" not in text:
                written = f"- {written}"  # or it would be removed as an email's header
            is_item = written.lstrip().startswith("- ")
            kept.append(written if is_row or is_item else f"\n{written}")
    return "\n".join(kept).strip()


def _with_used_labels(lines: Sequence[PlacedLine]) -> Iterator[PlacedLine]:
    """Turn an empty "Decision:" into text if something is written beneath it."""
    for line, below in zip_longest(lines, lines[1:]):
        is_empty = line.place in _MARKED and not line.text
        if is_empty and below and below.place is Place.PROSE:
            label = f"{line.place.name.title()}:"
            yield PlacedLine(Place.PROSE, label, label)
        else:
            yield line


def _written(line: PlacedLine, *, is_unread: bool) -> str:
    """Return what the minutes keep of a line."""
    if line.place is Place.ATTENDANCE and line.cells:
        return _attendance_remark(line, is_unread=is_unread)
    if is_unread:
        return line.raw
    is_blank = {
        Place.TITLE: True,
        Place.ATTENDANCE: True,
        Place.FINISHED: True,
        Place.APPROVAL: not any([*line.cells.values()][1:]),
    }
    if is_blank.get(line.place) or (line.place in _MARKED and _is(_EMPTY, line.text)):
        return ""
    if line.place in _MARKED and not line.is_struck:
        return f"**{line.place.name.title()}:** {line.text}"
    return line.raw


def _attendance_remark(line: PlacedLine, *, is_unread: bool) -> str:
    """Return a row of the attendance table if it was added, or has more than a mark."""
    name, reply, *_ = _attendance_cells(line)
    if "~~" in line.raw:
        return f"{name}: entry struck through"
    cells = dict([*line.cells.items()][1:])
    if reply in places.REPLIES:
        del cells[places.ATTENDANCE_COLUMNS[1]]
        marks = (_is(f"{_YES}|present|{_NO}", cell) for cell in cells.values())
        if all(marks) and not is_unread:
            return ""
    remarks = [
        _mark(column, cell, is_unread=is_unread)
        for column, cell in cells.items()
        if cell
    ]
    return ": ".join(filter(None, (name, "; ".join(remarks))))


def _mark(column: str, cell: str, *, is_unread: bool) -> str:
    if _is(_YES, cell) and not is_unread:
        return column.lower()
    # Whatever else is written under Present may say the opposite.
    is_bare = column == places.ATTENDANCE_COLUMNS[2]
    if is_bare and _is(_YES, cell):
        return f"marked “{cell}”"
    return cell if is_bare else f"{column.lower()} ({cell})"
