"""Find what a copied file has left over from earlier minutes."""

import html
import re
from collections.abc import Iterable
from typing import NamedTuple

from bot.domain.common.folding import letters_only

_TABLE = re.compile(r"(?m)(?:^(?:\||[^\t\n]*\t).*\n?){2,}")
_SECTION = re.compile(r"(?m)^(?=# )")
_LABEL_OR_STATUS = re.compile(r"^\W*(?:Decision|Action):| \(adopted\)$")
_Row = tuple[str, ...]


class _Table(NamedTuple):
    text: str
    header: _Row
    rows: frozenset[_Row]

    def overlaps(self, other: "_Table") -> bool:
        """Whether both have the same columns and a task in common."""
        return self.header == other.header and bool(self.tasks & other.tasks)

    @property
    def tasks(self) -> set[str]:
        """The longest cell of each row."""
        return {max(row, key=len) for row in self.rows}


def without_old_tables(text: str, earlier: Iterable[str]) -> str:
    """Return notes without last month's table, if its updated copy is there too.

    ``earlier`` are minutes, oldest first.
    """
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


def without_generated(text: str, generated: str) -> str:
    """Return notes without the sections that the minutes will have anyway."""
    known = _keys(html.unescape(generated))
    kept = (each for each in _SECTION.split(text) if not _keys(each) <= known)
    return "".join(kept).removeprefix("# Notes\n").strip()


def _keys(text: str) -> set[str]:
    return {letters_only(_LABEL_OR_STATUS.sub("", line)) for line in text.split("\n")}


def _tables(text: str) -> list[_Table]:
    tables = []
    for block in _TABLE.findall(text):
        header, *rows = map(_cells, block.splitlines())
        tables.append(_Table(block, header, frozenset(filter(None, rows))))
    return tables


def _cells(line: str) -> _Row:
    cells = map(letters_only, re.split(r"[|\t]", line))
    return tuple(filter(None, cells))
