"""Split pasted text, Markdown or an extracted document into structured lines."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from bot.domain.common.capitals import CAPITAL
from bot.domain.common.pasting.emails import unquoted
from bot.domain.common.pasting.emoji import PICTOGRAPHS
from bot.domain.common.text import clean_with_tabs
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.markup import strip_markup
from bot.domain.minutes.notes.statuses import status_of

_SPACES = re.compile(r"[^\S\n\t]")
_HEADING = re.compile(r"(#{1,6})\s+|(={1,6})\s*+(?=[^=]++=++$)")
_HEADING_END = re.compile(r"(?: #{1,6}|={1,6})$")
_BULLET = re.compile(
    r"(?:--|[-*+o\u2013\u2014])\s+|~ (?=[^\W\d])|[•◦▪▫■●○‣·➢➔→⇒❖]\s*"
    r"|[-=]{1,2}>\s*|-(?=[^\W\d])"
    r"|(?P<number>\(?\d\d?(?:\.[1-9]?\d){0,3}\\?[.)]|\(?(?:[a-z]|[ivx]{2,4})[.)]"
    # Minute numbers: "TOP 3:", "27/014", "02.27.03" and "114."
    r"|(?i:item|top|point|punto?) \d\d?(?:\.\d)?[.:]?(?: [-\u2013\u2014])?|\d{3}\."
    r"|(?:\d{2,4}/\d{2,3}|\d{4}\.\d\d|\d\d\.[2-9]\d\.\d\d)\.?"
    r"(?= +[A-Z][A-Za-z]{3}| +To )"
    r"|(?i:primero|segundo|tercero|cuarto|quinto|sexto)\.-?"
    # "2.5 Budget" is a numbered item, but "2.5 million" is an amount.
    r"|\d\d?(?:\.[1-9]?\d){1,3}(?! +(?:[a-z\d%€$£]|EUR|CHF|GBP|USD|FTE|Mio)))\s+"
)
_LETTER = re.compile(r"\(?[a-z]+[.)]")
_SUB_BULLETS = ("◦", "○", "o ", "o\t")
_TICK = r"[☑☒✅✓✔]|:(?:white|heavy)_check_mark:"
_CHECKBOX = re.compile(
    rf"(?:\[ ?\]|[☐❑◻□⬜]|:white_(?:large_)?square:"
    rf"|(?P<done>\[[xX✓]\]|{_TICK}))\ufe0f?\s*"
)
_EMOJI = re.compile(
    rf"(?:[\u2190-\u21ff{PICTOGRAPHS}]+|\d\ufe0f?\u20e3|:[a-z_]{{3,30}}:)\s*"
)
_BREAK = re.compile(r"<br ?/?> ?")
_BREAK_IN_LIST = re.compile(rf"(?<=[\w)]) ?{_BREAK.pattern}(?={CAPITAL})")
_RULE = re.compile(r"[-=_*~ ]{3,}")
_TABLE_RULE = re.compile(r"[-:| +]+")
_BOLD = re.compile(r"([*_]{1,3})[^*_]+\1:?")
_STRUCK = re.compile(r"~~?[^~\s][^~]{2,}[^~\s]~(?!\w)|<(?:s|del|strike)>")
DELETED = re.compile(r"~~[^~]+~~")
_BOLD_TOPIC = re.compile(r"\*\*([^*]{1,100}[^\W_])\*\* (?=[A-Z])")
_LABEL = re.compile(r"[^:.]{1,40}:(?:\s|$)|[\[@]|<(?!http)")
_NAME_AND_DASH = re.compile(r"\w+(?: (?:[+&]|and) \w+)? [-\u2013\u2014] ")
_MAIL_WRAP = re.compile(r"(?m)^.{55,80}\n[> ]{0,9}[a-z]{2}")
# Mail programs put a long link on its own line, however short the lines around it.
_BREAK_AT_LINK = re.compile(r"[a-z]+\n<?https?://|<?https?://\S*[^.\s]\n[a-z]")
_SENTENCE = re.compile(r"\.$|: | (?:to|will|[-\u2013\u2014→]) |\(")
_WRAP_WIDTHS = range(55, 125)
_MAX_TITLE_LENGTH = 70
_SHORT = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class NotesLine:
    """A heading, list item, table row or paragraph, without its markup.

    ``level`` is 1 to 6 for a marked heading. ``checked`` is None without a checkbox.
    ``follows_blank`` and ``follows_rule`` mean that a blank line or a horizontal rule
    precedes it. ``label`` is the prefix in lines such as "Present: ...", and
    ``topic`` the bold words before a list item's first sentence. An absentee has the
    ``heading`` of the list.
    """

    text: str
    label: str = ""
    topic: str = ""
    heading: str = ""
    agenda_item: str = ""
    indent: int = 0
    level: int = 0
    is_bullet: bool = False
    is_numbered: bool = False
    is_lettered: bool = False
    is_bold: bool = False
    is_struck: bool = False
    follows_blank: bool = False
    follows_rule: bool = False
    has_children: bool = False
    checked: bool | None = None
    cells: tuple[str, ...] = ()

    @property
    def is_title(self) -> bool:
        """Whether it is a heading, or looks like one."""
        stands_out = self.is_bold or self.text.endswith(":") or self.text.isupper()
        is_short = len(self.text) <= _MAX_TITLE_LENGTH
        return bool(self.level) or (stands_out and is_short and not self.cells)

    @property
    def is_short(self) -> bool:
        """Whether it has a few words only, like a name or an unmarked heading."""
        return self.text.count(" ") < _SHORT and not _SENTENCE.search(self.text)


def normalise_spaces(text: str) -> str:
    """Normalise line endings and spaces, keeping tabs."""
    return _SPACES.sub(" ", clean_with_tabs(text))


def read_lines(text: str) -> list[NotesLine]:
    """Return the lines of a normalised text; wrapped lines are joined again."""
    is_mail = len(_MAIL_WRAP.findall(text)) > 1
    groups: list[list[NotesLine]] = []
    width = 0
    for line, length in _physical_lines(text):
        if not line.text:  # an underline makes a heading of the line above
            if groups and len(groups[-1]) == 1 and not groups[-1][0].is_bullet:
                groups[-1] = [replace(groups[-1][0], level=line.level)]
        elif groups and _continues(groups[-1], line, width, is_mail=is_mail):
            groups[-1].append(line)
        else:
            groups.append([line])
        width = length
    return [
        replace(
            lines[0],
            text=" ".join(part.text for part in lines),
            has_children=following[0].indent > lines[0].indent,
        )
        for lines, following in zip(groups, groups[1:] + groups[-1:], strict=True)
    ]


def split_lines(text: str) -> Iterator[str]:
    """Yield a text's lines as written, with a new one at each "<br>"."""
    return _with_breaks(_with_table_edges(text.split("\n")))


def read_row(raw: str) -> NotesLine:
    """Read one line on its own; a row pasted from Word keeps its empty cells."""
    if raw.count("\t") > 1 or raw.endswith("\t"):
        raw = "|{}|".format(raw.replace("\t", "|"))
    return _line(raw, follows_blank=True, follows_rule=False)


def _physical_lines(text: str) -> Iterator[tuple[NotesLine, int]]:
    """Yield each non-empty line with its length, and each heading underline."""
    follows_blank = True
    follows_rule = False
    for raw in split_lines(text):
        content = unquoted(raw)
        bare = content.strip()
        if not bare or _RULE.fullmatch(bare):
            if not follows_blank and bare.startswith(("===", "---")):
                yield NotesLine(text="", level=1 if bare[0] == "=" else 2), 0
            else:
                follows_rule |= bool(bare)
            follows_blank = True
        elif not _TABLE_RULE.fullmatch(bare) and not bare.startswith(("```", "<!--")):
            line = _line(
                content, follows_blank=follows_blank, follows_rule=follows_rule
            )
            if line.text:
                yield line, len(content)
                follows_blank = follows_rule = False


def _with_breaks(lines: Iterable[str]) -> Iterator[str]:
    """Start a new line at "<br>", except in a table's cell or a list item."""
    for line in lines:
        parts = [part for part in _BREAK.split(line) if part.strip()]
        if line.startswith("|"):
            yield _BREAK.sub(" ", _BREAK_IN_LIST.sub("; ", line))
        elif not parts or _BULLET.match(line.lstrip()):
            yield " ".join(parts)
        else:
            yield from parts


def _with_table_edges(lines: list[str]) -> Iterator[str]:
    """Add the optional leading pipe to every row of a Markdown table."""
    in_table = False
    for line, following in zip(lines, [*lines[1:], ""], strict=True):
        is_header = "-|" in following.replace(" ", "") and _TABLE_RULE.fullmatch(
            following
        )
        in_table = "|" in line and bool(in_table or is_header)
        yield f"|{line.strip().removeprefix('|')}" if in_table else line


def _line(raw: str, *, follows_blank: bool, follows_rule: bool) -> NotesLine:
    text = raw.strip()
    margin = raw[: len(raw) - len(raw.lstrip())]
    indent = len(margin.expandtabs(4))
    if text.startswith(_SUB_BULLETS):
        indent += 1
    if heading := _HEADING.match(text):
        text = _HEADING_END.sub("", text[heading.end() :])
    if bullet := _BULLET.match(text):
        text = text[bullet.end() :]
    if checkbox := _CHECKBOX.match(text):
        text = text[checkbox.end() :]
    if emoji := _EMOJI.match(text):
        text = text[emoji.end() :]
    cells: list[str] = []
    if text.startswith("|") or (text.count(" | ") > 1 and not bullet):
        cells = re.split(r"(?<!\\)\|", text.removeprefix("|").removesuffix("|"))
    elif "\t" in text and not (checkbox or heading):
        cells = text.split("\t")
    # A struck-through name or date has been replaced by the one beside it.
    cells = [DELETED.sub("", cell).strip() or cell for cell in cells]
    topic = _BOLD_TOPIC.match(text) if bullet else None
    return NotesLine(
        text=_plain(text),
        topic=_plain(topic[1]) if topic else "",
        indent=indent,
        level=len(heading[1] or heading[2]) if heading else 0,
        is_bullet=bool(bullet or checkbox) and not heading,
        is_numbered=bool(bullet and bullet["number"]),
        is_lettered=bool(bullet and _LETTER.match(bullet[0])),
        is_bold=bool(_BOLD.fullmatch(text)),
        is_struck=bool(_STRUCK.match(max(cells, key=len, default=text).strip())),
        follows_blank=follows_blank,
        follows_rule=follows_rule,
        checked=bool(checkbox["done"]) if checkbox and not heading else None,
        cells=tuple(map(_plain, cells)),
    )


def _plain(text: str) -> str:
    return strip_markup(re.sub(_TICK, "✓", text).replace("\ufe0f", ""))


def _continues(
    group: list[NotesLine], line: NotesLine, width: int, *, is_mail: bool
) -> bool:
    """Whether a line continues the previous one, whose length was ``width``."""
    first = group[0]
    last = group[-1]
    is_new = line.follows_blank or line.is_bullet or line.level or line.cells
    is_closed = first.level or first.cells or last.is_bold or last.text.endswith(":")
    if is_new or is_closed or _LABEL.match(line.text):
        return False
    is_next_entry = _NAME_AND_DASH.match(first.text) and _NAME_AND_DASH.match(line.text)
    if is_next_entry or (line.text[0].isupper() and status_of(line.text)):
        return False
    if first.is_bullet and line.indent > first.indent:
        return True
    word = last.text.rpartition(" ")[2]
    if _LABEL.match(first.text) and _BREAK_AT_LINK.match(f"{word}\n{line.text}"):
        return True
    if word in vocabulary.FILLERS - {
        "it",
        "up",
        "out",
        "an",
        "all",
    }:
        return width > _MAX_TITLE_LENGTH // 2
    is_open = width in _WRAP_WIDTHS and not last.text.endswith((".", "!", "?", ")"))
    # After "ACTION: ..." in a wrapped e-mail, a capital is more often a name.
    is_labelled = is_mail and _LABEL.match(first.text) and not first.is_bullet
    # Some people begin every line in lower case, and end none with a full stop.
    is_terse = first.text[0].islower() and "." not in f"{last.text}{line.text}"
    is_same_sentence = (
        last.text.endswith(",")
        or not (line.text[0].isupper() or (is_terse and not first.is_bullet))
        or vocabulary.mentions(f"{vocabulary.HONORIFIC}$", last.text)
    )
    return is_open and bool(is_same_sentence or is_labelled)
