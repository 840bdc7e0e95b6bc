"""Match a table's columns to fields, by heading and by cell content."""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from bot.domain.common import money, names
from bot.domain.common.dates import times
from bot.domain.common.places import country_names
from bot.domain.common.records import LabelledEnum
from bot.domain.imports.spreadsheets.headings import STATES, meanings, normalise_heading
from bot.domain.imports.spreadsheets.markup import label_and_link, split_struck


class TableKind(LabelledEnum):
    """The kind of record that a table holds."""

    PRACTICES = "practices", "practices"
    ACTIONS = "actions", "action items"
    MEMBERS = "members", "member clusters"
    DATES = "dates", "meetings"


class MatchedColumn(NamedTuple):
    """A column's heading and its field; ``is_guess`` if matched by content alone.

    Practice text that matches no field is appended to the description (``is_kept``).
    """

    heading: str
    field: str = ""
    is_guess: bool = False
    is_kept: bool = False

    @property
    def key(self) -> str:
        """The key of this column's cell in a row, or "" if the column is skipped."""
        return f"+{self.heading}" if self.is_kept else self.field


class ColumnMapping(NamedTuple):
    """The user's choice of a table's kind and, optionally, each column's field."""

    kind: TableKind
    fields: Sequence[str] = ()


# The fields of each kind, with their heading meanings after "=". The first field names
# the row.
_FIELDS = {
    TableKind.PRACTICES: "title=name,practice summary problem description organisation "
    "country place cluster themes stage=stage,status start end funding_total "
    "funding_programme evidence difficulties transfer stakeholders links",
    TableKind.ACTIONS: "title=task,name owner due=due,day status detail",
    TableKind.MEMBERS: "cluster=cluster,member,name country city=place website=links "
    "person email",
    TableKind.DATES: (
        "title=meeting,name day=day,start time end_day end_time zone duration place "
        "link=links"
    ),
}


def _parse_fields(spec: str) -> dict[str, list[str]]:
    fields = {}
    for entry in spec.split():
        name, _, heads = entry.partition("=")
        fields[name] = (heads or name).split(",")
    return fields


FIELDS = {kind: _parse_fields(spec) for kind, spec in _FIELDS.items()}
EXTRA_PREFIX = "+"
EMAIL_ADDRESS = re.compile(r"[^\s<>;,:()]{1,64}@[^\s<>;,()]+")
_DATE = re.compile(r"\b(19|20)\d\d\b|^\w{3,5}\.?-\d\d$|\d\d?[./-]\d\d?[./-]\d\d$")
_STATE = re.compile("|".join(STATES.values()).replace(".*", r"\w*"))
# A column of short codes or of "x" marks would add nothing to a description.
_MIN_TEXT_LENGTH = 10
# A longer cell is text, even if it has a date: "Send the slides to all by 3 March".
_SHORT = 32
# Cell type detectors, most specific first.
_CELL_TYPES: Mapping[str, Callable[[str], object]] = {
    "email": EMAIL_ADDRESS.search,
    "link": re.compile(r"https?://|www\.|[\w.-]+\.[a-z]{2,3}(/\S*)?$").match,
    "count": re.compile(r"([A-Z]{1,3}[- ]?)?\d{1,3}[a-z.]?$").match,
    "date": lambda cell: len(cell) < _SHORT and _DATE.search(cell),
    "serial": re.compile(r"4[4-9]\d{3}([.,]\d{3,}|\.[257]?5)?$").match,
    "length": re.compile(
        r"[1-6]([.,]5)? ?(h|st|uur|or|tim|godz)|\d+ ?min", re.IGNORECASE
    ).match,
    "time": lambda cell: len(cell) < _SHORT and times.read_times(cell).hours,
    "money": lambda cell: (
        len(cell) < _SHORT and re.search(r"\d", cell) and money.is_budget(cell)
    ),
    "state": lambda cell: (
        len(cell) > len("yes") and _STATE.fullmatch(normalise_heading(cell))
    ),
    "country": lambda cell: len(cell) < _SHORT and country_names.is_country(cell),
}
# The expected cell type of each non-text field.
_EXPECTED_TYPES = {
    **dict.fromkeys(("start", "end", "due", "day"), "date"),
    **dict.fromkeys(("links", "link", "website"), "link"),
    **{name: name for name in ("email", "time", "country")},
    "funding_total": "money",
    "duration": "length",
}
_KIND_INDICATORS = {
    TableKind.PRACTICES: (
        "practice summary problem description evidence stage funding_total"
    ),
    TableKind.ACTIONS: "task owner due",
    TableKind.MEMBERS: "cluster member",
    TableKind.DATES: "meeting",
}
_ZONE = re.compile(r"time ?zone|zeitzone|fuseau|tijdzone|zona horaria|^(tz|zone)$")
# Cells alone are weak evidence: of two columns of dates, the one headed "Due" must win.
_CONTENT_ONLY_SCORE = 0.9
_TYPE_MATCH_SCORE = 1.5
# Actions have titles and dates too, but a time such as 14:30 points to meetings.
_TIMES_BONUS = 4
_FORM_LABEL_SCORE = 5
# Each cell is tested against several types, which is slow for a whole table.
_SAMPLE = 20
# Enough to assign an "End time" column, too little to make it a table of meetings.
_MIN_SCORE = 0.01


def cell_type(cell: str) -> str:
    """Return a cell's type, or "" for plain text."""
    return next(
        (name for name, matches in _CELL_TYPES.items() if matches(cell[:300])), ""
    )


def _cell_type_under(head: str, cell: str) -> str:
    """Classify a hyperlinked cell by its text, unless the column holds links."""
    text, link = label_and_link(split_struck(cell)[0] or cell.strip("~"))
    return "link" if link and "links" in meanings(head) else cell_type(text)


def is_guess(kind: TableKind, columns: Sequence[MatchedColumn]) -> bool:
    """Return whether no heading confirms the table's kind."""
    used = [column for column in columns if column.field and not column.is_guess]
    fields = {column.field for column in used}
    first = next(iter(FIELDS[kind]))
    indicators = set()
    for column in used:
        for word, weight in meanings(column.heading).items():
            if weight > _TYPE_MATCH_SCORE or column.field == first:
                indicators.add(word)
    if kind is TableKind.DATES and fields & {"time", "end_day"}:
        return False
    return indicators.isdisjoint(_KIND_INDICATORS[kind].split())


def _column_type(cell_types: Sequence[str]) -> str:
    """Return the most common type among a column's cells; "" stands for text."""
    # Text wins only with a majority: date columns often contain "ongoing".
    text_last = sorted({"", *cell_types}, reverse=True)
    return max(text_last, key=cell_types.count)


def match_columns(
    heads: Sequence[str],
    rows: Sequence[Sequence[str]],
    *,
    labels: Mapping[str, str],
    mapping: ColumnMapping | None = None,
) -> tuple[TableKind, Sequence[MatchedColumn]]:
    """Return a table's most likely kind and its matched columns.

    ``labels`` maps the questions on the group's own form to their fields.
    """
    if mapping and len(mapping.fields) == len(heads):
        chosen = map(_chosen_column, heads, mapping.fields, strict=True)
        return mapping.kind, list(chosen)
    sample = rows[:_SAMPLE]
    filled = [_filled_cells(sample, at) for at in range(len(heads))]
    column_types = []
    for head, cells in zip(heads, filled, strict=True):
        cell_types = [_cell_type_under(head, cell) for cell in cells]
        column_types.append(_column_type(cell_types))
    kinds = [mapping.kind] if mapping else list(TableKind)
    assignments = {}
    for kind in kinds:
        own_labels = labels if kind is TableKind.PRACTICES else {}
        assignments[kind] = _assign_columns(kind, heads, column_types, own_labels)
    scores = {kind: score for kind, (score, _) in assignments.items()}
    if scores.get(TableKind.DATES):
        scores[TableKind.DATES] += _TIMES_BONUS * sum(
            map(_are_meeting_times, heads, filled, strict=True)
        )
    best = max(scores, key=lambda kind: scores[kind])
    columns = assignments[best][1]
    first = next(iter(FIELDS[best]))
    if first not in {column.field for column in columns}:
        texts = [
            at for at, cells in enumerate(filled) if cells and not column_types[at]
        ]
        free = [at for at in texts if not columns[at].field]
        free = free or [at for at in texts if columns[at].field == "detail"]
        if free:
            at = max(free, key=lambda i: min(_max_length(filled[i]), _SHORT // 2))
            columns[at] = MatchedColumn(heads[at], first, is_guess=True)
    for at, column in enumerate(columns if best is TableKind.PRACTICES else ()):
        is_text = not column_types[at] and _max_length(filled[at]) > _MIN_TEXT_LENGTH
        if is_text and not column.field and "person" not in meanings(column.heading):
            columns[at] = column._replace(is_kept=True)
    return best, columns


def _chosen_column(heading: str, field: str) -> MatchedColumn:
    if field == EXTRA_PREFIX:
        return MatchedColumn(heading, is_kept=True)
    return MatchedColumn(heading, field)


def _filled_cells(rows: Sequence[Sequence[str]], at: int) -> list[str]:
    return [row[at] for row in rows if row[at]]


def _max_length(cells: Sequence[str]) -> int:
    return max(map(len, cells), default=0)


def _are_meeting_times(head: str, cells: Sequence[str]) -> bool:
    """Return whether a column has round times, as meetings do and timestamps do not."""
    hours = (times.read_times(cell).hours for cell in cells if ":" in cell[:_SHORT])
    round_count = sum(
        bool(times and times[0].hour and not times[0].minute % 5) for times in hours
    )
    return 2 * round_count > len(cells) and not {"due", "noted"} & meanings(head).keys()


def _end_or_zone(head: str, column_type: str) -> str:
    """Return the field of an end or zone column, so it is not read as the start."""
    if _ZONE.search(normalise_heading(head)) and column_type not in {"time", "date"}:
        return "zone"
    if "end" not in meanings(head) or "start" in meanings(head):
        return ""
    if column_type in {"time", "count"}:
        return "end_time"
    if column_type in {"date", "serial"}:
        return "end_day"
    return ""


def _assign_columns(
    kind: TableKind,
    heads: Sequence[str],
    types: Sequence[str],
    labels: Mapping[str, str],
) -> tuple[float, list[MatchedColumn]]:
    """Assign each field its best column; return the total score and the columns."""
    scores = {}
    for at, head in enumerate(heads):
        if types[at] == "date" and "noted" in meanings(head):
            continue  # the date on which the row was entered
        if kind is TableKind.DATES and (field := _end_or_zone(head, types[at])):
            scores[at, field] = _MIN_SCORE
            continue
        for field, synonyms in FIELDS[kind].items():
            weights = sorted(meanings(head).get(word, 0) for word in synonyms)
            scores[at, field] = _score(
                field, weights[-1] + sum(weights[:-1]) / 2, types[at]
            )
        if question := names.same_as(head, labels.items()):
            scores[at, question] = scores.get((at, question), 0) or _FORM_LABEL_SCORE
    columns = [MatchedColumn(head) for head in heads]
    taken = dict[str, float]()
    for (at, field), score in sorted(scores.items(), key=lambda item: -item[1]):
        if score and field not in taken and not columns[at].field:
            columns[at] = MatchedColumn(
                heads[at], field, is_guess=score == _CONTENT_ONLY_SCORE
            )
            taken[field] = score
    if kind is TableKind.DATES and "day" not in taken:
        return 0, columns
    title_score = taken.get(next(iter(FIELDS[kind])), 0)
    return sum(taken.values()) + title_score, columns


def _score(field: str, by_heading: float, actual: str) -> float:
    expected = _EXPECTED_TYPES.get(field, "")
    if actual == "state":
        if field == "title":  # e.g. an "All day event" column of True and False
            return 0
        by_cells = _CONTENT_ONLY_SCORE if field in {"status", "stage"} else 0
        return by_heading or by_cells
    if expected and actual == expected:
        # A date could mean anything, such as the last update.
        by_cells = 0 if field in {"start", "end"} else _CONTENT_ONLY_SCORE
        return by_heading + _TYPE_MATCH_SCORE if by_heading else by_cells
    if not actual or (actual == "country" and field == "owner"):
        return by_heading if not expected or by_heading > _TYPE_MATCH_SCORE else 0
    is_number = actual in {"count", "time"} and expected in {"length", "time", "money"}
    # 44270 is either an unformatted date or an amount.
    is_number |= actual == "serial" and expected == "money"
    is_number |= actual in {"serial", "money"} and expected == "date" and by_heading > 1
    may_be_text = (
        actual in {"country", "date"}
        and not expected
        and by_heading > _TYPE_MATCH_SCORE
    )
    return by_heading if is_number or may_be_text else 0
