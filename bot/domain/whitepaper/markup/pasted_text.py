"""Converts text pasted from other programs into the Markdown that was intended.

CommonMark would show Word bullets, loosely nested lists, tab-separated cells and
tab-indented paragraphs as one long line or as code. Valid Markdown keeps its meaning.
This applies only when rendering; the stored text is unchanged.
"""

import itertools
import re
import unicodedata
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

_TAB = 4
_CODE_INDENT = 4  # indent that makes a line code, outside a list
_NESTING_INDENT = 2  # extra indent that nests a list item
_MAX_QUOTE_DEPTH = 20
# A longer line may have been hard-wrapped.
_LONG_LINE = 60

_SPACE = r"[ \t\u00a0]"
_RULE = re.compile(r"(?:\*[ \t]*){3,}|(?:-[ \t]*){3,}|(?:_[ \t]*){3,}|=+[ \t]*")
_FENCE = re.compile(r"(?P<fence>`{3,}(?!.*`)|~{3,})(?P<info>.*)")
_BLOCK = re.compile(r"#{1,6}(?:\s|$)|[>|]|<!--")
# Markdown bullets, other programs' bullets, and letters that Word shows as bullets.
_ITEM = re.compile(
    rf"(?:(?P<markdown>[-*+]){_SPACE}+|(?P<foreign>[•‣◦▪▫■□●○❖❑◻➢∙\u2043・·]){_SPACE}*"
    rf"|(?P<letter>[o§Øüvq])(?:\t|[ \u00a0]{{3}}){_SPACE}*"
    rf"|(?P<number>\d{{1,9}})(?P<dot>[.)]){_SPACE}+)(?=\S)"
)
# These only count as list items next to others of the same kind.
_AMBIGUOUS_ITEM = re.compile(
    rf"(?:(?P<foreign>[\u2012-\u2015\u2212]){_SPACE}+|(?P<markdown>-)(?=[^\W\d_])"
    r"|(?P<number>\d{1,3})(?P<dot>[.)])(?=[^\W\d_]))(?=\S)"
)
_LABEL = re.compile(
    r"(?:\(\w{1,4}\)|(?:[^\W\d_]|[ivx]{1,5}|[IVX]{1,5})[.)]"
    r"|\d{1,2}:\d\d|\d+°|\d+(?:\.\d+)+[.)]?)\s"
)
# The cells of a table.
TableRows = list[list[str]]
_GRID = re.compile(r"\+(?:[-=:]+\+)+")
# Pandoc's simple tables, in which the dashes give the column widths.
_COLUMNS = re.compile(r" {0,3}-{2,}(?: +-{2,})+ *")
_PIPES = re.compile(r"\|.*\|")
_DELIMITER = re.compile(r"\|[\s:|-]+\|")
# Characters typical of code, and patterns typical of sentences.
_CODE_HINT = re.compile(r"[{}<>=$\\|]|;$|\w\(|^\W*[-/.#]", re.MULTILINE)
_SENTENCE = re.compile(r"[.!?…:,;»”\u2019\"]$|(?:\S+\s+){6}", re.MULTILINE)


def as_markdown(text: str) -> str:
    """Return pasted text as Markdown that renders as it looked."""
    return "\n".join(_PasteConverter(text.split("\n")).lines())


@dataclass(frozen=True, slots=True)
class _OpenListItem:
    """An open list item: its source columns, and its text's column in the output."""

    column: int
    text_column: int
    output_indent: int
    sign: str
    marker: str
    is_pasted: bool


@dataclass(slots=True)
class _PasteConverter:
    source: Sequence[str]
    depth: int = 0
    output: list[str] = field(default_factory=list)
    items: list[_OpenListItem] = field(default_factory=list)

    def lines(self) -> list[str]:
        at = 0
        while at < len(self.source):
            at = self._read(at)
        return self.output

    def _read(self, at: int) -> int:
        """Convert the block that starts at a line, and return the next line's index."""
        line = self.source[at].expandtabs(_TAB)
        text = self.source[at].strip()
        column = len(line) - len(line.lstrip(" "))
        if not text:
            self.output.append("")
            return at + 1
        if _FENCE.match(text):
            return self._add_fence(at, column)
        if text[0] == ">" and self.depth < _MAX_QUOTE_DEPTH:
            return self._add_quote(at, column)
        rows, end = _table_at(self.source, at)
        if rows:
            self._add_table(rows)
            return end
        if self._try_add_item(at, text, column):
            return at + 1
        if _RULE.fullmatch(text) and column < _CODE_INDENT:
            if text[0] != "=":
                self.items.clear()
            self.output.append(line)
        elif self._is_paragraph_indent(at, text):
            self.output += ["", text] if self._follows_text() else [text]
        elif self._is_code(line, column):
            self.output.append(line)
        else:
            self._add_text(at, text, column)
        return at + 1

    # --- Lists ---

    def _try_add_item(self, at: int, text: str, column: int) -> bool:
        match = _ITEM.match(text)
        if match is None or _RULE.fullmatch(text):
            match = _AMBIGUOUS_ITEM.match(text)
            if match is None or not self._has_sibling(at, match):
                return False
        is_pasted = bool(match["foreign"] or match.groupdict().get("letter"))
        if not self.items and not is_pasted:
            is_code = column >= _CODE_INDENT and self.source[at][0] != "\t"
            is_wrapped = (
                match["number"] and match["number"] != "1" and self._follows_text()
            )
            if is_code or (is_wrapped and not self._has_sibling(at, match)):
                return False
        if (
            match["number"] not in {None, "1"}
            and self._follows_text()
            and not self.items
        ):
            self.output.append("")  # or it would continue the paragraph above
        words = text[match.end() :]
        start = column + len(text) - len(words)
        before = self._open_item(match, column, start, is_pasted=is_pasted)
        self.output.append(before + words)
        return True

    def _open_item(
        self, match: re.Match[str], column: int, start: int, *, is_pasted: bool
    ) -> str:
        """Open a list item and return its indented marker."""
        sign = match["dot"] or match[0].strip()[:1]
        sibling = self._close_to_sibling(column, sign, is_pasted=is_pasted)
        marker = f"{int(match['number'])}{match['dot']}" if match["number"] else sign
        if not match["number"] and not match["markdown"]:
            marker = "-"
            if sibling is not None and sibling.marker in {"*", "+"}:
                marker = sibling.marker
        margin = self.items[-1].output_indent if self.items else 0
        inside = margin + len(marker) + 1
        self.items.append(_OpenListItem(column, start, inside, sign, marker, is_pasted))
        return f"{' ' * margin}{marker} "

    def _close_to_sibling(
        self, column: int, sign: str, *, is_pasted: bool
    ) -> _OpenListItem | None:
        """Close the items that end here, and return the previous sibling."""
        last: _OpenListItem | None = None
        while self.items and column < self.items[-1].column + _NESTING_INDENT:
            above = self.items[-1]
            # Word nests by bullet alone: •, then o, then ▪.
            is_other = above.sign != sign and (is_pasted or above.is_pasted)
            if is_other and column >= above.column and not self._is_open(sign, column):
                return None
            last = self.items.pop()
            if above.sign == sign and column >= above.column:
                break
        return last

    def _is_open(self, sign: str, column: int) -> bool:
        siblings = (
            item for item in self.items if abs(item.column - column) < _NESTING_INDENT
        )
        return any(item.sign == sign for item in siblings)

    def _close(self, column: int) -> None:
        """Close the items that a block in this column does not belong to."""
        while self.items and column < self.items[-1].column + _NESTING_INDENT:
            self.items.pop()

    def _has_sibling(self, at: int, match: re.Match[str]) -> bool:
        """Whether an adjacent line is an item of the same kind."""
        for neighbour in (at - 1, at + 1):
            if 0 <= neighbour < len(self.source):
                other = match.re.match(self.source[neighbour].strip())
                if other and _are_consecutive(match, other, neighbour - at):
                    return True
        return False

    # --- Text ---

    def _add_text(self, at: int, text: str, column: int) -> None:
        """Add a paragraph line at the right indent."""
        if (
            self._follows_text()
            and self.output[-1].lstrip()[:1] == "|"
            and "|" not in text
        ):
            self.output.append("")  # or it would become a table row
        is_new = not self._follows_text() or _BLOCK.match(text)
        if self.items and not is_new and self._ends_list(text, column):
            self.output.append("")
            is_new = True
        if is_new:
            self._close(column)
        elif self._is_labelled(at):
            self.output[-1] = self.output[-1].rstrip().removesuffix("\\") + "\\"
        margin = 0
        if self.items:
            last = self.items[-1]
            margin = last.output_indent + (
                max(0, column - last.text_column) if is_new else 0
            )
        elif is_new:
            margin = min(column, _CODE_INDENT - 1)
        # Two trailing spaces are a hard line break.
        end = "  " if self.source[at].endswith("  ") else ""
        self.output.append(" " * margin + text + end)

    def _ends_list(self, text: str, column: int) -> bool:
        """Whether a line starts a new paragraph, as in word processors."""
        last = self.items[-1]
        before = self.output[-1].strip()
        is_next = not text[0].islower() and len(before) < _LONG_LINE
        return last.is_pasted and is_next and column <= self.items[0].column

    def _is_labelled(self, at: int) -> bool:
        """Whether this is one of several lines that start with a), 1.1 or a tick."""
        kind = _label(self.source[at].strip())
        neighbours = [at - 1, at + 1] if at + 1 < len(self.source) else [at - 1]
        return bool(kind) and any(
            _label(self.source[index].strip()) == kind for index in neighbours
        )

    def _follows_text(self) -> bool:
        return bool(self.output and self.output[-1].strip())

    def _is_paragraph_indent(self, at: int, text: str) -> bool:
        """Whether a line's leading tab is a paragraph indent."""
        is_indented = self.source[at][0] == "\t" and not self.items
        return is_indented and _is_prose(text)

    def _is_code(self, line: str, column: int) -> bool:
        """Whether an indented line is code rather than prose, as in a quoted email."""
        if self.items or column < _CODE_INDENT:
            return False
        before = self.output[-1] if self.output else ""
        return (not before.strip() and not _is_prose(line)) or before[
            :_CODE_INDENT
        ].isspace()

    # --- Multi-line blocks ---

    def _add_fence(self, at: int, column: int) -> int:
        self._close(column)
        margin = " " * (self.items[-1].output_indent if self.items else min(column, 3))
        opening = _FENCE.match(self.source[at].strip())
        fence = opening["fence"] if opening else ""
        for index in range(at, len(self.source)):
            line = self.source[index].expandtabs(_TAB)
            indent = min(column, len(line) - len(line.lstrip(" ")))
            self.output.append(margin + line[indent:])
            if index > at and re.fullmatch(rf"{fence}{fence[0]}*", line.strip()):
                return index + 1
        return len(self.source)

    def _add_quote(self, at: int, column: int) -> int:
        end = _skip_while(self.source, at, lambda line: line.lstrip()[:1] == ">")
        self._close(column)
        margin = " " * (self.items[-1].output_indent if self.items else 0)
        inner = [re.sub(r"^\s*> ?", "", line) for line in self.source[at:end]]
        self.output += [
            f"{margin}> {line}"
            for line in _PasteConverter(inner, self.depth + 1).lines()
        ]
        return end

    def _add_table(self, rows: TableRows) -> None:
        """Add a table in standard pipe syntax."""
        self.items.clear()
        if self._follows_text():
            self.output.append("")
        cells = [[cell.strip().replace("|", "\\|") for cell in row] for row in rows]
        cells.insert(1, ["---"] * len(rows[0]))
        self.output += [*(f"| {' | '.join(row)} |" for row in cells), ""]


def _are_consecutive(first: re.Match[str], second: re.Match[str], step: int) -> bool:
    if first["number"]:
        return (
            bool(second["number"])
            and int(second["number"]) == int(first["number"]) + step
        )
    return second[0][0] == first[0][0]


def _label(text: str) -> str:
    """Return the kind of label that a line starts with, if any."""
    if _LABEL.match(text):
        return "label"
    is_sign = text > "\x7f" and unicodedata.category(text[0]) in {"So", "Sm", "No"}
    return "sign" if is_sign else ""


def _is_prose(text: str) -> bool:
    return not _CODE_HINT.search(text.strip()) and bool(_SENTENCE.search(text.strip()))


def _is_text(text: str) -> bool:
    """Whether a line with tabs is a list item or heading rather than a table row."""
    return any(kind.match(text) for kind in (_ITEM, _LABEL, _BLOCK))


# --- Plain-text tables from other programs ---


def _table_at(lines: Sequence[str], at: int) -> tuple[TableRows, int]:
    """Return the rows of a table starting at a line, and the next line's index."""
    candidates = (
        read(lines, at)
        for read in (_grid_table, _simple_table, _pipe_table, _tab_table)
    )
    return next((table for table in candidates if table[0]), ([], at))


def _skip_while(
    lines: Sequence[str], at: int, predicate: Callable[[str], object]
) -> int:
    while at < len(lines) and predicate(lines[at]):
        at += 1
    return at


def _tab_table(lines: Sequence[str], at: int) -> tuple[TableRows, int]:
    def is_row(line: str) -> bool:
        return "\t" in line.strip(" ").lstrip("\t") and not _is_text(line.strip())

    if at and is_row(lines[at - 1]):
        return [], at  # already examined at its first line
    end = _skip_while(lines, at, is_row)
    rows = [line.split("\t") for line in lines[at:end]]
    widest = max(map(len, rows), default=0)
    is_table = len(rows) > 1 and len(rows[0]) == widest and any(row[0] for row in rows)
    return (rows, end) if is_table else ([], at)


def _pipe_table(lines: Sequence[str], at: int) -> tuple[TableRows, int]:
    """Parse pipe-separated rows that lack the delimiter row."""

    def is_row(line: str) -> bool:
        return _PIPES.fullmatch(line.strip()) is not None

    if at and is_row(lines[at - 1]):
        return [], at
    end = _skip_while(lines, at, is_row)
    rows = [line.strip()[1:-1].split("|") for line in lines[at:end]]
    is_whole = len(rows) > 1 and len({len(row) for row in rows}) == 1
    has_dashes = any(_DELIMITER.fullmatch(line.strip()) for line in lines[at:end])
    is_table = is_whole and not has_dashes and "\\|" not in "".join(lines[at:end])
    return (rows, end) if is_table else ([], at)


def _grid_table(lines: Sequence[str], at: int) -> tuple[TableRows, int]:
    """Parse a grid table drawn with + and -; cells may span several lines."""
    if not _GRID.fullmatch(lines[at].strip()):
        return [], at
    end = _skip_while(lines, at, lambda line: line.strip()[:1] in {"+", "|"})
    rows: TableRows = []
    is_new = True
    for line in lines[at:end]:
        if line.strip()[0] == "+":
            is_new = True
            continue
        cells = [cell.strip() for cell in line.strip().strip("|").split("|")]
        if is_new or len(cells) != len(rows[-1]):
            rows.append(cells)
        else:
            pairs = zip(rows[-1], cells, strict=True)
            rows[-1] = [" ".join(filter(None, pair)) for pair in pairs]
        is_new = False
    return rows, end


def _simple_table(lines: Sequence[str], at: int) -> tuple[TableRows, int]:
    """Parse a table whose columns are aligned with spaces."""
    ruler = lines[at + 1] if at + 1 < len(lines) else ""
    if not _COLUMNS.fullmatch(ruler) or not lines[at].strip():
        return [], at
    starts = [match.start() for match in re.finditer("-+", ruler)]
    end = _skip_while(lines, at + 2, str.strip)
    rows = [lines[at], *lines[at + 2 : end]]
    if len(rows) > 1 and _COLUMNS.fullmatch(rows[-1]):
        rows.pop()
    edges = [0, *starts[1:], None]
    cells = [
        [row[begin:stop].strip() for begin, stop in itertools.pairwise(edges)]
        for row in rows
    ]
    return cells, end
