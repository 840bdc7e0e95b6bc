"""Repairs the syntax that formatters break, or write in a dialect of their own."""

import json
import re
from itertools import pairwise

from bot.domain.whitepaper.markup import syntax

# A formatter that knows no front matter reads it as a rule and a heading.
_FRONT_AS_HEADING = re.compile(r'\A[-_*]{3,}\n+## (title: ".{1,5000})\n')
_QUOTED_FIELD = re.compile(r'\w+: ".*?"(?= \w+: "|$)')
_FRONT_MATTER = re.compile(r"\A---\n(?>(?:.+\n)*?snapshot: ).*\n(?:.+\n)*?---\n")
_UNQUOTED_FIELD = re.compile(r"""(?m)^(\w+): (?!")('?)(.*)\2$""")
_RAW_HTML = re.compile(r"`(<[^`]*>)`\{=html\}")
_END_IN_LINE = re.compile(
    r"(?<=\S)\s+`?(<!-- sig:end \S+ -->)(?:`\{=html\})?$", re.MULTILINE
)
_RULE = r"  -{3,}(?: -{3,}){1,50}"
_PANDOC_TABLE = re.compile(
    rf"(?s:{syntax.FENCED_CODE})|(?<=\n\n)(?P<border>  -{{3,}}\n)?"
    rf"(?P<head>(?:  .+\n){{1,9}}?)(?P<rule>{_RULE})\n"
    r"(?P<rows>(?(border)(?:  .+\n|\n)+?|(?:  .+\n)+))(?(border)(?P=border))",
    re.MULTILINE,
)
_TABLE = re.compile(r"\|(?<=\n\n\|).*(?:\n.+)*")
_RULE_IN_LINE = re.compile(r"\| \|((?: ?:?-+:? ?\|){1,50})")


def repair_markers(text: str) -> str:
    """Return a draft with its front matter and markers in their original form."""
    text = _FRONT_AS_HEADING.sub(_as_front_matter, text)
    text = _FRONT_MATTER.sub(_with_quoted_values, text)
    if " <!-- sig:end" in text or "`<!-- sig:end" in text:
        return _END_IN_LINE.sub(r"\n\1", text)
    return text


def repair_tables(text: str, draft: str) -> str:
    """Convert Pandoc's tables and HTML tags, unless the draft has them that way."""
    if "\n  ---" in text:
        text = _PANDOC_TABLE.sub(lambda m: m[0] if m[0] in draft else _piped(m), text)
    text = _RAW_HTML.sub(lambda m: m[0] if m[0] in draft else m[1], text)
    return _TABLE.sub(lambda m: m[0] if m[0] in draft else _with_rows(m), text)


def _as_front_matter(heading: re.Match[str]) -> str:
    fields = _QUOTED_FIELD.findall(heading[1].replace("\\", ""))
    unquoted = (field.replace('"', "", 1).removesuffix('"') for field in fields)
    return "\n".join(["---", *unquoted, "---\n"])


def _with_quoted_values(front: re.Match[str]) -> str:
    return _UNQUOTED_FIELD.sub(
        lambda field: f"{field[1]}: {json.dumps(field[3], ensure_ascii=False)}",
        re.sub(r"\n +", " ", front[0]),
    )


def _piped(table: re.Match[str]) -> str:
    """Convert a table of Pandoc's, in which dashes mark the columns."""
    if not table["rule"]:
        return table[0]
    columns = [dashes.span() for dashes in re.finditer("-+", table["rule"])]
    starts = [start for start, _ in columns]
    rows = table["rows"].rstrip().split("\n\n" if table["border"] else "\n")
    head, *body = (_cells(row, starts) for row in (table["head"], *rows))
    top = table["head"].partition("\n")[0].ljust(len(table["rule"]))
    rule = [_alignment(top[start:end]) for start, end in columns]
    return "".join(f"| {' | '.join(cells)} |\n" for cells in (head, rule, *body))


def _cells(row: str, starts: list[int]) -> list[str]:
    """Split a row at the columns, but never inside a word."""
    cells = ["" for _ in starts]
    for line in row.split("\n"):
        cuts = [line.ljust(start).rfind(" ", 0, start) for start in starts]
        for column, (start, end) in enumerate(pairwise([*cuts, len(line)])):
            cells[column] = f"{cells[column]} {line[start:end].strip()}".strip()
    return cells


def _alignment(header: str) -> str:
    if header.isspace() or not header.startswith(" "):
        return "---"
    return ":---:" if header.endswith(" ") else "---:"


def _with_rows(table: re.Match[str]) -> str:
    """Split a table that was wrapped like a paragraph into its rows."""
    line = table[0].replace("\n", " ")
    rule = _RULE_IN_LINE.search(line)
    if not rule:
        return table[0]
    row = rf"(\|(?:(?:\\.|[^\\|])*\|){{{rule[1].count('|')}}})(?: |$)"
    rows = re.findall(row, line)
    return "\n".join(rows) if " ".join(rows) == line else table[0]
