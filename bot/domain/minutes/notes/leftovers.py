"""Find what is left over from last month's minutes in a copy of them."""

import html
import re
from collections.abc import Iterable
from typing import NamedTuple

from bot.domain.common.folding import letters_only

_TABLE = re.compile(r"(?m)(?:^(?:\||[^\t\n]*\t).*\n?){2,}")
_ATTENDANCE = re.compile(r"(?m)^\W{0,9}Present\W{0,9}\n((?:[^#\n].*\n|\n)+)")
_ENTRY = re.compile(r"(?m)^- \**D-\d.*\n?")
_Row = tuple[str, ...]


class _Table(NamedTuple):
    text: str
    header: _Row
    rows: frozenset[_Row]

    def overlaps(self, other: _Table) -> bool:
        """Whether both have the same columns and a task in common."""
        return self.header == other.header and bool(self.tasks & other.tasks)

    @property
    def tasks(self) -> set[str]:
        """The longest cell of each row."""
        return {max(row, key=len) for row in self.rows}


def without_old_tables(text: str, earlier: Iterable[str]) -> str:
    """Return notes without such tables; ``earlier`` are minutes, oldest first."""
    tables = _tables(text)
    if len({each.header for each in tables}) == len(tables):
        return text
    for body in earlier:
        known = {row for table in _tables(html.unescape(body)) for row in table.rows}
        updated = [each for each in tables if not each.rows <= known]
        for table in [each for each in tables if each.rows <= known]:
            if any(map(table.overlaps, updated)):
                tables.remove(table)
    kept = {each.text for each in tables}
    return _TABLE.sub(lambda match: match[0] if match[0] in kept else "", text)


def without_old_attendance(text: str, earlier: Iterable[str]) -> str:
    """Return a copy of printed minutes without its attendance list, if untouched."""
    section = _ATTENDANCE.search(text)
    known = (_ATTENDANCE.search(html.unescape(body)) for body in earlier)
    lists = {letters_only(each[1]) for each in known if each}
    if section and letters_only(section[1]) in lists:
        return f"{text[: section.start(1)]}\n{text[section.end() :]}"
    return text


def without_old_decisions(text: str, earlier: Iterable[str]) -> str:
    """Return a copy of printed minutes without the untouched entries of their list."""
    entries = (entry for body in earlier for entry in _ENTRY.findall(body))
    known = {_wording(html.unescape(entry)) for entry in entries}
    return _ENTRY.sub(lambda m: "" if _wording(m[0]) in known else m[0], text)


def _wording(entry: str) -> str:
    return letters_only(entry).removesuffix("adopted")


def _tables(text: str) -> list[_Table]:
    tables = []
    for block in _TABLE.findall(text):
        header, *rows = map(_cells, block.splitlines())
        tables.append(_Table(block, header, frozenset(filter(None, rows))))
    return tables


def _cells(line: str) -> _Row:
    cells = map(letters_only, re.split(r"[|\t]", line))
    return tuple(filter(None, cells))
