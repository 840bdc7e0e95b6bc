"""Parse actions and decisions from table rows."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import filterfalse

from bot.domain.actions.numbers import format_numbers, listed_numbers
from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.actions import ActionReader, as_sentence, is_done
from bot.domain.minutes.notes.assignments import assigned_actions, owners_in
from bot.domain.minutes.notes.models import ProposedAction, ProposedDecision
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.sections import NotesSection
from bot.domain.minutes.notes.statuses import status_of, with_status
from bot.domain.minutes.notes.vocabulary import mentions, pattern

_COLUMNS = {
    "raised": rf"(?:{vocabulary.DATE} |when )?{vocabulary.RAISED}",
    "closed": (
        rf"{vocabulary.DATE} {vocabulary.DONE}"
        rf"|(?!complete ){vocabulary.DONE}(?! by)"
    ),
    "owner": vocabulary.OWNER,
    "due": vocabulary.DUE,
    "status": vocabulary.STATUS,
    "action": rf"(?:(?:agreed |next )?{vocabulary.ACTIONS}|next(?: month)?$)",
    "decision": vocabulary.DECISIONS,
    "task": vocabulary.TASK,
    "date": vocabulary.DATE,
    "name": vocabulary.NAME,
}
_MAX_HEADER_LENGTH = 40
_NUMBER = re.compile(r"(?:[A-Z]{1,3}[ -]?|#)?\d[\d./-]*")
_ITEM = re.compile(r"\d+(?:[./-]\d+)?")
_ROW_NUMBER = re.compile(r"(?:[A-Za-z]{1,6}[ ./-]?|#)?\d[\w./-]{0,15}")
_REFERENCE = re.compile(r"A-0*(\d{1,6})")


def read_header(cells: Sequence[str]) -> dict[str, int]:
    """Map the recognised columns of a header row to their indexes."""
    columns: dict[str, int] = {}
    if any(len(cell) > _MAX_HEADER_LENGTH or _NUMBER.fullmatch(cell) for cell in cells):
        return columns
    for index, cell in enumerate(map(fold_aligned, cells)):
        for name, source in _COLUMNS.items():
            is_number = re.search(r"\b(?:no|nr|id|ref|number)\b|#", cell)
            if not is_number and pattern(rf"{source}(?:\W.{{0,14}})?").fullmatch(cell):
                columns.setdefault(name, index)
                break
    return columns


def row_items(
    cells: Sequence[str],
    columns: Mapping[str, int],
    section: NotesSection,
    reader: ActionReader,
) -> Iterator[ProposedAction | ProposedDecision]:
    """Yield the items in a row of a table that has these columns."""
    row = {name: cells[index] for name, index in columns.items() if index < len(cells)}
    for kind in row.keys() & {"action", "decision"}:
        if _NUMBER.fullmatch(row[kind]):  # "Action 3" beside its description
            row[kind] = row.get("task", "")
    if decision := row.get("decision") or (
        section is NotesSection.DECISIONS and row.get("task")
    ):
        yield ProposedDecision(text=as_sentence(decision))
    text = row.get("action", "")
    owners = reader.people.names(
        row.get("owner") or row.get("name", ""), is_certain=True
    )
    others = [cell for index, cell in enumerate(cells) if index not in columns.values()]
    longest = row.get("task") or max(others, key=len, default="")
    is_listed = section in {
        NotesSection.ACTIONS,
        NotesSection.REVIEW,
        NotesSection.MIXED,
    }
    due = _due(row, others, reader)
    if "action" not in row:
        is_plan = {"owner", "task"} <= row.keys() and ("due" in row or "status" in row)
        if "owner" in row and due and due > reader.held_on:
            is_plan |= starts_with_verb(longest)
        text = longest if is_listed or is_plan else ""
    actions = _cell_actions(text, owners, reader)
    if (
        "action" in row
        and "owner" not in row
        and (names := owners_in(text, reader.people))
    ):
        # British minutes have a column "Action" with the owner's initials.
        actions = assigned_actions(longest, names, reader) if longest else actions
    if "owner" in row and "status" not in row and _is_status(cells[-1], others, text):
        row["status"] = cells[-1]
    is_closed = is_done(row.get("status", "")) or _is_closed(row.get("closed", ""))
    # A column "Action" on its own may also report what has happened.
    is_assigned = is_listed or bool(row.keys() & {"owner", "due"})
    reference = next(filter(None, map(_REFERENCE.fullmatch, cells)), None)
    number = _row_number(cells, columns) if row.keys() & {"owner", "status"} else None
    for read in actions:
        action = with_status(read, status_of(row.get("status", "")))
        yield replace(
            action,
            due=due or action.due,
            selected=is_assigned or bool(action.owners) or starts_with_verb(text),
            is_done=action.is_done or is_closed,
            number=int(reference[1]) if reference else action.number,
            row=action.row or number,
            due_text=row.get("due") or action.due_text,
            remark=row.get("status") or action.remark,
        )


def _cell_actions(
    text: str, owners: tuple[str, ...], reader: ActionReader
) -> list[ProposedAction]:
    """Return the actions in a cell; a stranger named in it doesn't start another."""
    actions = reader.read_all(text, owners) if text else []
    others_named = (name for each in actions[1:] for name in each.owners)
    if owners and not all(map(reader.people.is_known, others_named)):
        return [reader.read(text, owners)]  # "Invite Prof. Lind to speak"
    return actions


def _is_status(cell: str, others: Sequence[str], task: str) -> bool:
    """Whether a cell under a header such as "Comment" begins with how a task stands."""
    is_progress = mentions(rf"^(?:\w+ )?(?:{signals.PAST}|{signals.CHANGE})", cell)
    return cell in others and cell != task and bool(is_progress or status_of(cell))


def _row_number(cells: Sequence[str], columns: Mapping[str, int]) -> str:
    """Return the secretariat's number of a row, or an empty string."""
    numbers, rest = listed_numbers(cells[0])
    if numbers and not rest:
        return format_numbers(numbers)
    is_date = any(columns.get(name) == 0 for name in ("date", "raised", "due"))
    return cells[0] if _ROW_NUMBER.fullmatch(cells[0]) and not is_date else ""


def narrative(cells: Sequence[str], columns: Mapping[str, int]) -> tuple[str, ...]:
    """Return the cells of a row that may hold the minutes themselves."""
    taken = {index for name, index in columns.items() if name != "task"}
    known = taken if "action" in columns else columns.values()
    return tuple(cell for index, cell in enumerate(cells) if index not in known)


def continues_table(
    cells: Sequence[str], columns: Mapping[str, int], reader: ActionReader
) -> bool:
    """Whether a row after a gap has an owner or a date where these columns do."""
    row = {name: cells[index] for name, index in columns.items() if index < len(cells)}
    return bool(
        reader.people.is_person(row.get("owner", ""))
        or reader.due(row.get("due", ""))
        or _NUMBER.fullmatch(cells[0])
    )


def _due(
    row: Mapping[str, str], others: Sequence[str], reader: ActionReader
) -> date | None:
    """Return a row's due date; under any other header, it must be still to come."""
    if "due" in row:
        return reader.due(row["due"])
    # "3.4" is more often the number of an item.
    cells = [row["date"]] if "date" in row else filterfalse(_ITEM.fullmatch, others)
    days = (day for day in map(reader.due, cells) if day and day > reader.held_on)
    return next(days, None)


def _is_closed(cell: str) -> bool:
    """Whether a cell under "Done" or "Date completed" has a tick, a yes or a date."""
    return is_done(cell) or bool(
        re.match(r"(?:y|yes|x|ja|oui|si)$|\d.*\d$", fold_aligned(cell))
    )


def as_list_item(cells: Sequence[str]) -> str:
    """Return a row of a table without a header as a line of text."""
    cells = cells[1:] if _NUMBER.fullmatch(cells[0]) and cells[0][:2] != "A-" else cells
    return " - ".join(filter(None, cells))
