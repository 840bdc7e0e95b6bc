"""Read what was written in the places of a template, and quote what is unreadable."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from bot.domain.actions.numbers import format_numbers, listed_numbers
from bot.domain.common.folding import fold_aligned
from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.answers import UnclearRow
from bot.domain.minutes.approvals import LAST_MINUTES, only_approves_minutes
from bot.domain.minutes.notes import statuses, vocabulary
from bot.domain.minutes.notes.actions import ActionReader, is_done
from bot.domain.minutes.notes.duplicates import match_existing, tell_apart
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
from bot.domain.minutes.notes.template.action_lines import (
    read_tasks,
    with_topic,
    without_exception,
)
from bot.domain.minutes.notes.template.places import Place, PlacedLine

_YES = r"x+|y|yes|ja|oui|si|ok|1|\[x\]|[✓+]"
_NO = r"|no?|non|nein|nee|0|absent|[-/☐□]+"
_APPROVED = rf"(?:{_YES}|approved|adopted|agreed)"
_EMPTY = r"\W*(?:none|n/?a|nil|nothing|no (?:decision|action)s?)?\W*"
_NONE = (
    r"(?:none|(?:there were )?no (?:formal |new |further )?(?:decision|action)s?)"
    r"(?: was| were)?(?: taken| made| needed| required| today| yet)*(?: ?[,(-].*)?"
    r"|(?:\w+: )?(?:see|as) (?:the )?(?:a-\d+|table|(?:action )?list|above|below)"
    r"(?: above| below)?"
)
_REMARK = r"(?:(?: ?[,;:.!(-]| (?:with|without|as|by|unanim)\w*\b)[^?]*)?"
_UNFINISHED = (
    r"not yet|not done|(?:still )?(?:open|waiting|ongoing)|awaiting|in progress|started"
    r"|postponed|delayed|to do|on hold|in hand|in process|outstanding|under ?way"
    r"|on[ -]going|chasing|part(?:ly|ially) done"
)
_POSTPONED = re.compile(r"(?i)(?:postponed|delayed) (?:to|until) (\d[^,;(]+)")
_ALL = re.compile(r"(?i)^all (?=done|complete|finished)")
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
        self._unclear: list[UnclearRow] = []

    def _read_places(self, lines: Sequence[PlacedLine]) -> None:
        readers = {
            Place.ATTENDANCE: self._attendance,
            Place.APPROVAL: self._approval,
            Place.ROW: self._row,
            Place.DECISION: self._decision,
            Place.ACTION: self._action,
            Place.FINISHED: _is_untouched,
        }
        is_in_table = False
        marks = {
            cell
            for line in lines
            if line.place in _TICKED
            for cell in line.cells.values()
        }
        for line in lines:
            is_read = True
            if line.place in _HEADINGS:
                is_in_table = line.text in places.HINTS
                item = _AGENDA_ITEM.match(_title(line))
                self._agenda_item = item[1] if item else ""
            elif line.place in _TICKED and "✓" in marks and _has_cross(line):
                is_read = False  # beside ticks, an X may mean no
            elif line.place in _TICKED and "~~" in line.raw:
                is_read = False
            elif line.place in readers:
                is_read = readers[line.place](line)
            elif line.place is Place.PROSE:  # beside a table, or a row without columns
                is_entry = listed_numbers(line.text)[0] or _is(_MISTYPED, line.text)
                is_blank_row = _SUBJECT.fullmatch(line.text)  # as a PDF may have it
                is_read = bool(is_blank_row) or not (is_in_table or is_entry)
            if not is_read:
                self._unread.append(_quoted(line))
                self._ask_about(line)

    def _ask_about(self, line: PlacedLine) -> None:
        """Note an unread row of attendance or approvals as a question."""
        if line.place not in _TICKED or not line.cells:
            return
        subject, *cells = line.cells.values()
        marks = (cell for cell in cells if cell and cell not in places.REPLIES)
        row = UnclearRow(
            subject="", entry=_quoted(line), written="; ".join(marks) or subject
        )
        if line.place is Place.APPROVAL and (reference := _REFERENCE.search(subject)):
            self._approvals[reference[0]] = False
            self._unclear.append(replace(row, subject=reference[0], is_approval=True))
        elif line.place is Place.ATTENDANCE and self._group:
            owner = self._group.resolve(subject).owner
            if owner and owner.cluster:
                self._unclear.append(replace(row, subject=owner.cluster.key))

    def read(self, lines: Sequence[PlacedLine], prose: ParsedNotes) -> ParsedNotes:
        """Return the entries, followed by what the ``prose`` suggests."""
        self._read_places(lines)
        self._agenda_item = ""
        for decision in self._decisions:
            self._approve_by(decision)
        for decision in self._decisions:
            self._doubt_by(decision)
        self._add_suggestions(prose)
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
            unclear=tuple(self._unclear[:MAX_ITEMS]),
            is_template=True,
        )

    def _approve_by(self, decision: ProposedDecision) -> None:
        """Take a decision as an approval, unless the table has an answer."""
        if decision.selected and (adoption := _ADOPTION.fullmatch(decision.text)):
            self._approvals.setdefault(adoption[1], True)
        has_minutes = any(ref.startswith(LAST_MINUTES) for ref in self._approvals)
        if only_approves_minutes(decision.text) and not has_minutes:
            refs = _REFERENCE.findall(decision.text) or [LAST_MINUTES]
            self._approvals |= dict.fromkeys(refs, decision.selected)

    def _doubt_by(self, decision: ProposedDecision) -> None:
        """Ask about an approval after "R-3 is not adopted after all"."""
        text = decision.text
        if not vocabulary.mentions(f"rejected|withdrawn|not|{certainty.PUT_OFF}", text):
            return
        for ref in filter(self._approvals.get, _REFERENCE.findall(text)):
            self._approvals[ref] = False
            row = UnclearRow(subject=ref, entry=text, written=text, is_approval=True)
            self._unclear.append(row)

    def _add_suggestions(self, prose: ParsedNotes) -> None:
        """Add what only the notes state; the clear statements become questions."""
        for decision in prose.decisions:
            is_approval = only_approves_minutes(decision.text)
            if _is_new(decision.text, self._decisions) and not is_approval:
                entry = decision.text if decision.selected else ""
                self._add_decision(decision.text, is_certain=False, entry=entry)
        for action in prose.actions:
            if not (action.owners or action.is_done):
                continue
            is_clear = action.owners and (action.selected or action.due)
            entry = (
                action.text if is_clear and _is_new(action.text, self._actions) else ""
            )
            self._add_action(replace(action, is_suggestion=True, entry=entry))

    def _attendance(self, line: PlacedLine) -> bool:
        if apologies_line := places.APOLOGIES.fullmatch(line.text):
            names = apologies_line[1].split(", ")
            self._absent += map(Attendee, names)
            return all(map(self._is_exact, names))
        if not line.cells:
            self._present.append(Attendee(line.text))
            return True
        name, reply, present, apologies = _attendance_cells(line)
        is_excused = not _is(rf"{_NO}|.*(?:\?|late|left|early|joined).*", apologies)
        is_present = _is(
            rf"(?:{_YES}|present|online|in person)(?:[ ,(][^?]*)?", present
        )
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
        if reference is None or not _SUBJECT.fullmatch(subject):
            return False
        is_approved = _is(rf"{_APPROVED}(?: {_APPROVED})?{_REMARK}", answer)
        doubt = f"{vocabulary.RESERVATION}|{certainty.PUT_OFF}|not|once|provided"
        is_approved &= not vocabulary.mentions(doubt, answer)
        is_refused = _is(rf"{_NO}|(?:no|not yet|{certainty.PUT_OFF}){_REMARK}", answer)
        if answer.strip("☐□"):
            self._approvals[reference[0]] = is_approved
            self._refused += [reference[0]] if is_refused else []
        return is_approved or is_refused

    def _row(self, line: PlacedLine) -> bool:
        cells = dict(line.cells)
        text, who, due, status, number = (
            cells.pop(name, "")
            for name in ("action", "owner", "due", "status", places.ACTION_COLUMNS[0])
        )
        numbers, rest = listed_numbers(number)
        if not (text or numbers) or text[MAX_ITEM_LENGTH:]:
            return False
        comment = cells.pop(places.COMMENT, "")
        if not status and (read := self._reader.read(text)).is_done:
            comment = f"{read.remark} {comment}".strip()
            text = read.text
        is_shifted = not numbers and not _is(r"(?:new|\S*\d\S*|\W*)", number)
        is_several = bool(_DAY.findall(due)[1:]) or (";" in who and ";" in text)
        status = _ALL.sub("", status.strip("-\u2013 "))
        due = self._latest_due(due, status)
        who, excluded = (who, ()) if numbers else without_exception(who, self._group)
        action = ProposedAction(
            excluded=excluded,
            text=text,
            owners=(self._reader.people.with_own_name(who),) if who else (),
            due=self._reader.due(due),
            due_text=due,
            row=format_numbers(numbers) if numbers and not rest else number,
            remark=status or (STRUCK if line.is_struck else ""),
            is_done=is_done(status),
            is_suggestion=(is_shifted or is_several or " or " in who) and not numbers,
            entry=_quoted(line),
            comment=comment,
        )
        self._add_action(statuses.with_status(action, _status_in(status)))
        return not any(cells.values())

    def _latest_due(self, cell: str, status: str) -> str:
        """Return the date in "Postponed to 3 July", unless the Due cell is later."""
        moved = _POSTPONED.match(status)
        if moved and (day := self._reader.due(moved[1])):
            return cell if (self._reader.due(cell) or day) > day else moved[1]
        return cell

    def _decision(self, line: PlacedLine) -> bool:
        if line.text[MAX_ITEM_LENGTH:]:
            return False
        entry = _DECISION_ENTRY.fullmatch(line.text)
        if not (line.is_struck or _is(f"{_EMPTY}|{_NONE}", line.text)):
            text = entry[1] if entry else line.text
            is_certain = certainty.is_outcome(text) and bool(
                entry or certainty.is_settled(text)
            )
            self._add_decision(
                text.removesuffix("."), is_certain=is_certain, entry=line.text
            )
        return True

    def _action(self, line: PlacedLine) -> bool:
        if line.text[MAX_ITEM_LENGTH:]:
            return False
        numbers, rest = listed_numbers(line.text)
        if numbers and (entry := _ACTION_ENTRY.fullmatch(rest)):
            number = {places.ACTION_COLUMNS[0]: format_numbers(numbers)}
            return self._row(replace(line, cells=number | entry.groupdict("")))
        if line.is_struck or _is(f"{_EMPTY}|{_NONE}", line.text):
            return True
        text, excluded = without_exception(
            _BRACKETED.sub(r"\1", line.text), self._group
        )
        actions = read_tasks(text, self._reader)
        is_bare = self._reader.people.is_person(line.text)
        if is_bare or not all(action.text for action in actions):
            return False
        is_clear = certainty.are_clear(actions, text, self._reader)
        is_certain = is_clear and certainty.is_outcome(line.text) and not numbers
        for action in actions:
            self._add_action(
                replace(
                    with_topic(action, self._agenda_item),
                    is_suggestion=not is_certain,
                    entry=line.text,
                    excluded=excluded,
                )
            )
        return True

    def _add_decision(self, text: str, *, is_certain: bool, entry: str = "") -> None:
        for at, other in enumerate(self._decisions[:MAX_ITEMS]):
            if entry and len({self._agenda_item, other.agenda_item} - {""}) > 1:
                continue
            if text == other.text or (not entry and text in other.text):
                selected = other.selected or is_certain
                self._decisions[at] = replace(other, selected=selected)
                return
        self._decisions.append(
            ProposedDecision(
                text=text,
                selected=is_certain,
                agenda_item=self._agenda_item,
                entry=entry,
            )
        )

    def _add_action(self, action: ProposedAction) -> None:
        texts = (other.text for other in self._actions[:MAX_ITEMS])
        if action.entry or action.text not in texts:
            self._actions.append(action)


def _is(source: str, text: str) -> bool:
    return bool(vocabulary.pattern(source).fullmatch(fold_aligned(text).rstrip(".!")))


def _is_new(text: str, entries: Sequence[ProposedDecision | ProposedAction]) -> bool:
    known = dict(enumerate(each.text for each in entries[:MAX_ITEMS]))
    return match_existing([text], known) == [None]


def _has_cross(line: PlacedLine) -> bool:
    answers = (places.ATTENDANCE_COLUMNS[2], places.APPROVAL_COLUMNS[1])
    return any(_is("x", line.cells.get(column, "")) for column in answers)


def _status_in(cell: str) -> str:
    """Return a cell's status. Unlike "Done", "Dropped" holds whatever its reason."""
    if _is(rf"(?:{_UNFINISHED})\b.*", cell):
        return "open"
    dropped = rf"({vocabulary.CANCELLED}) ?[,;:.(-]"
    match = vocabulary.pattern(dropped).match(fold_aligned(cell))
    status = match[1] if match else statuses.status_of(cell)
    return "" if status == statuses.UNCLEAR else status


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
    for line in places.placed_lines(text):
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
    if is_blank.get(line.place) or (
        line.place in places.ENTRIES and _is(_EMPTY, line.text)
    ):
        return ""
    if line.place in places.ENTRIES and not line.is_struck:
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
