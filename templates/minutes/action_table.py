"""The one table of actions that ends the minutes, in place of those that were typed."""

import html
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from bot.domain.actions.numbers import format_numbers, listed_numbers
from bot.domain.common.capitals import capitalised
from bot.domain.common.folding import letters_only
from bot.domain.common.permissions import Role
from bot.domain.minutes.edits import without_marks
from bot.domain.minutes.models import NO_OWNER, ActionRow
from bot.domain.minutes.notes import statuses
from bot.domain.minutes.notes.due_dates import read_due
from bot.domain.minutes.notes.duplicates import keywords, similarity
from bot.domain.minutes.notes.tables import read_header
from bot.domain.minutes.notes.template import places
from templates.common.text import markdown_inline
from templates.common.words import long_date
from templates.minutes.markdown import cells_in

_TABLE = re.compile(r"(?m)^\|.*\n\| --- .*(?:\n\|.*)*")
_COLUMNS = (*places.ACTION_COLUMNS, places.COMMENT)
_STATUS_WORD = re.compile(r"(?i)(done|dropped|open)(?: ?[-\u2013\u2014,;.] |$)")
_MEMBER_ROLES = Role.MEMBER, Role.ALTERNATE, Role.OBSERVER
_JOINT_MEMBER = re.compile(
    rf"(?:^|(?<=, )|(?<= and ))(?:{'|'.join(_MEMBER_ROLES)})(?=$|, | and )"
)
_NUMBER = re.compile(r"(?i)|new|\W*|\S*\d\S*")
_NOT_TRACKED = "Not tracked"


class TypedRow(NamedTuple):
    """The cells of a row in the notes, as Markdown."""

    number: str
    text: str
    owner: str
    due: str
    status: str
    comment: str


def without_tables(notes: str) -> tuple[str, list[TypedRow]]:
    """Return notes that refer to the final table, and the rows of their own tables."""
    rows: list[TypedRow] = []

    def take(table: re.Match[str]) -> str:
        header, _, *body = map(cells_in, table[0].split("\n"))
        names = [name.strip("*") for name in header]
        columns = read_header(names)
        if not {"action", "owner"} <= columns.keys() or "decision" in columns:
            return table[0]
        rows.extend(_typed_row(names, columns, cells) for cells in body if any(cells))
        return f"*{places.SEE_ACTIONS}*"

    return _TABLE.sub(take, notes), rows


def _typed_row(
    names: Sequence[str], columns: Mapping[str, int], cells: Sequence[str]
) -> TypedRow:
    others = dict(enumerate(cells))
    text, owner, due, status = (
        others.pop(columns.get(name, -1), "")
        for name in ("action", "owner", "due", "status")
    )
    first = others.get(0, "")
    is_number = listed_numbers(first)[0] or _NUMBER.fullmatch(first)
    number = others.pop(0, "") if is_number else ""
    labels = {
        at: f"{name}: " for at, name in enumerate(names) if name not in {"", *_COLUMNS}
    }
    comments = (labels.get(at, "") + cell for at, cell in others.items() if cell)
    return TypedRow(number, text, owner, due, status, "; ".join(comments))


def final_table(rows: Sequence[ActionRow], typed: Sequence[TypedRow], day: date) -> str:
    """Return the records with the typed comments, then the rows without a record."""
    comments = {row: [str(markdown_inline(row.evidence))] for row in rows}
    owners = {row: _owner("", row) for row in rows}
    untracked = []
    for each in typed:
        if row := _row_for(each, rows, day):
            comments[row] += _comments(each, row, day)
            owners[row] = _owner(each.owner, row)
        else:
            comment = _joined([each.comment, _NOT_TRACKED])
            untracked.append(each._replace(number="", comment=comment))
    body = [
        *((*_cells(row, owners[row]), _joined(comments[row])) for row in rows),
        *untracked,
    ]
    if not body:
        return ""
    width = len(_COLUMNS) - (not any(cells[-1] for cells in body))
    lines = (
        f"| {' | '.join(cells[:width])} |"
        for cells in (_COLUMNS, ["---"] * width, *body)
    )
    return f"## {places.ACTIONS}\n\n" + "\n".join(lines)


def _cells(row: ActionRow, owner: str) -> Iterator[str]:
    yield format_numbers(row.numbers)
    yield markdown_inline(capitalised(row.text))
    yield owner or (NO_OWNER if row.status == "Open" else "")
    yield long_date(row.due) if row.due else ""
    yield markdown_inline(row.status)


def _owner(typed: str, row: ActionRow) -> str:
    """Return the organisation or role. "Member" gives way to a name that was typed."""
    if row.owner not in _MEMBER_ROLES:
        is_role = row.owner.replace(" ", "_") in set(Role)
        owners = _JOINT_MEMBER.sub(_without_cluster, row.owner)
        return markdown_inline(owners.capitalize() if is_role else owners) or typed
    is_name = typed and row.is_assigned and "owners" not in row.amended
    return (typed if is_name else row.owner.capitalize()) + places.NO_CLUSTER


def _without_cluster(role: re.Match[str]) -> str:
    return role[0].capitalize() + places.NO_CLUSTER


def _joined(comments: Iterable[str]) -> str:
    return " \u2013 ".join(dict.fromkeys(filter(None, comments)))


def _row_for(typed: TypedRow, rows: Sequence[ActionRow], day: date) -> ActionRow | None:
    """Find a typed row's record by its wording, or else by its number."""
    numbers = set(listed_numbers(typed.number)[0])
    text = _letters(html.unescape(without_marks(typed.text)))
    due = read_due(html.unescape(typed.due), day)
    worded = [row for row in rows if text in map(_letters, (row.text, *row.written))]
    numbered = [row for row in rows if numbers.intersection(row.numbers)]
    words = keywords(typed.text)  # the number may be the secretariat's own
    related = [
        row for row in numbered if not text or similarity(words, keywords(row.text))
    ]
    return max(
        worded or related or _named_in_short(typed, rows),
        key=lambda row: (row in numbered, row.due == due, typed.owner in row.owner),
        default=None,
    )


def _named_in_short(typed: TypedRow, rows: Sequence[ActionRow]) -> list[ActionRow]:
    """Return the only action that a row with a status can mean by "Survey"."""
    words = keywords(typed.text) if typed.status else frozenset()
    unworded = (row for row in rows if not row.written)
    found = [row for row in unworded if words and words <= keywords(row.text)]
    return found if len(found) == 1 else []


def _letters(text: str) -> str:
    return letters_only(text).casefold()


def _comments(typed: TypedRow, row: ActionRow, day: date) -> Iterator[str]:
    """Yield what a typed row says beyond its record."""
    word = _STATUS_WORD.match(typed.status)
    if word and word[1].title() == row.status:
        yield typed.status[word.end() :]
    elif _says_more(html.unescape(typed.status), row):
        yield typed.status
    yield typed.comment
    due = html.unescape(typed.due)
    if letters_only(due) and not (read_due(due, day) or "next meeting" in due.lower()):
        yield f"Due: {typed.due}"


def _says_more(status: str, row: ActionRow) -> bool:
    if any(map(str.isdigit, status)):
        return True
    if " " in row.status:  # it names clusters
        is_repeated = set(status.lower().split()) <= set(row.status.lower().split())
        return not is_repeated and statuses.says_more(status)
    is_progress = row.status == "Open" and not statuses.may_close(status)
    return is_progress or not statuses.is_plain(status)
