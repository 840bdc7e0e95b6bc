"""What the readers of all formats share: cells, links, headings and limits."""

import math
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.capitals import CAPITALISED
from bot.domain.common.errors import file_error
from bot.domain.common.files.documents import TextBlock
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.common.text import shorten
from bot.domain.practices.extraction.covers import ends_title, is_name, runs_on
from bot.domain.whitepaper.markup.markers import MAX_BYTES

SAVE_AS = "Please save it as a Word (.docx) or PDF file, or paste the text."
IMAGES_LEFT_OUT = "I left out the images, and any text in them."
# The title and page header of Convenor's minutes and template, and their footer.
MINUTES_TITLE = re.compile(r"Minutes of M-\d+:")
MINUTES_FOOTER = re.compile(r".+ · \d\d? \w+ \d{4}$")
# Longer text in large or bold type is emphasis, such as a flyer's opening paragraph.
_MAX_HEADING_LENGTH = 200
_MAX_BOLD_HEADING = 100
_EXCERPT_LENGTH = 150
_WORD = re.compile(r"[^\W\d_]{2}")
_ADDRESS = re.compile(r"(?<!\S)\S*?(?:://|www\.|@)\S*")
# "Remote Heart" may go on in the next paragraph; a longer line is a title by itself.
_MAX_FRAGMENT_WORDS = 3
_TASK = re.compile(rf"{CAPITALISED} (?:to|will) [a-z]")
_MEGA = 1_000_000
# Slightly larger type is not a heading: with 11 pt text, 13 pt is one and 12 pt isn't.
_HEADING_SIZE_RATIO = 1.15
_TITLE_WINDOW = 12  # the title is the largest text among this many opening paragraphs


def as_cell(blocks: Iterable[TextBlock]) -> str:
    """Join the paragraphs of a cell on one line, with semicolons where needed."""
    return _joined([text for block in blocks if (text := _with_names_apart(block))])


def _joined(texts: list[str]) -> str:
    for at, text in enumerate(texts[:-1]):
        if text[-1].isalnum() or (text[-1] == ")" and _TASK.match(texts[at + 1])):
            texts[at] = f"{text};"
    return " ".join(texts)


def _with_names_apart(block: TextBlock) -> str:
    """Separate tasks, and names on three or more lines; two are as often one name."""
    lines = block.text.strip().split("\n")
    is_list = lines[2:] and all(is_name(re.split("[(,]", line)[0]) for line in lines)
    if all(map(_TASK.match, lines)):
        return _joined(lines)
    return ("; " if is_list else "\n").join(lines)


def link_note(label: str, address: str) -> str:
    """Return a web address to put after a link's label, unless the label shows it."""
    address = unwrap_links(address)
    label = unwrap_links(label)
    bare = address.partition("://")[2].removeprefix("www.").rstrip("/")
    is_web = address.startswith(("http://", "https://"))
    return f" ({address})" if is_web and label.strip() and bare not in label else ""


def with_visual_headings(
    blocks: Sequence[TextBlock], opening: int = _TITLE_WINDOW
) -> list[TextBlock]:
    """Mark large or bold lines as headings: many people never use heading styles.

    The largest words among the first ``opening`` blocks are the title.
    """
    fonts = Counter[tuple[float, bool]]()
    for block in blocks:
        if not block.level and not block.is_row:
            fonts[block.size, block.is_bold] += len(block.text)
    size, is_bold = max(fonts, key=fonts.__getitem__, default=(0, False))
    visible = [block for block in blocks if block.text.strip()][:opening]
    sizes = (block.size for block in visible if _is_wording(block.text))
    largest = max(sizes, default=0)

    def level(block: TextBlock) -> int:
        text = block.text.strip()
        is_other = block.level or block.depth or block.is_row
        if is_other or len(text) > _MAX_HEADING_LENGTH or not _is_wording(text):
            return block.level
        is_short = len(text) <= _MAX_BOLD_HEADING and not text.endswith(".")
        if size and block.size > size * _HEADING_SIZE_RATIO:
            if block.size >= largest:
                return 1
            return 2 if is_short else 0
        return 3 if block.is_bold and not is_bold and is_short else 0

    marked = [replace(block, level=level(block)) for block in blocks]
    titles = [
        at
        for at, block in enumerate(blocks)
        if marked[at].level == 1 and not block.level
    ]
    return [
        part for block in _with_one_title(marked, titles) for part in cut_title(block)
    ]


def cut_title(block: TextBlock) -> list[TextBlock]:
    """Split a main heading at the line break before an author or another heading."""
    if block.level != 1:
        return [block]
    lines = [line.strip() for line in block.text.splitlines() if line.strip()]
    parts = lines[:1]
    for above, line in pairwise(lines):
        if ends_title(above, line):
            parts.append(line)
        else:
            parts[-1] += f"\n{line}"
    return [
        replace(block, text=text, level=2 if at else 1)
        for at, text in enumerate(parts or [""])
    ]


def _is_wording(text: str) -> bool:
    """Whether a line has words, unlike a large figure or web address."""
    return bool(_WORD.search(_ADDRESS.sub("", text)))


def _with_one_title(blocks: list[TextBlock], titles: list[int]) -> list[TextBlock]:
    """Join the lines of a title. If its type is used throughout, it is no title."""
    if not titles:
        return blocks
    first, *others = titles
    while others and _continues_title(blocks, first, others[0]):
        rest = others.pop(0)
        text = f"{blocks[first].text} {blocks[rest].text}"
        blocks[first] = replace(blocks[first], text=text)
        blocks[rest] = TextBlock("")
    # Lines between the title and the body, such as the author, do not count.
    large = {*titles}
    below = range(first, len(blocks))
    body = next((at for at in below if at not in large and blocks[at].text.strip()), 0)
    is_title = not body or len({blocks[at].text for at in others if at > body}) <= 1
    for at in others if is_title else (first, *others):
        blocks[at] = replace(blocks[at], level=2)
    return blocks


def _continues_title(blocks: Sequence[TextBlock], first: int, other: int) -> bool:
    is_adjacent = not any(block.text.strip() for block in blocks[first + 1 : other])
    length = len(blocks[first].text) + len(blocks[other].text)
    is_same_size = blocks[first].size == blocks[other].size
    if not is_adjacent or not is_same_size or length >= _MAX_BOLD_HEADING:
        return False
    title = blocks[first].text.strip()
    line = blocks[other].text.strip()
    words = title.split()
    is_fragment = len(words) <= _MAX_FRAGMENT_WORDS and not words[-1].islower()
    return (is_fragment or runs_on(title, line)) and not ends_title(title, line)


def left_out(what: str, texts: Iterable[str]) -> str:
    """Return the sentence that reports an omission, quoting the start of its text."""
    excerpt = shorten(" / ".join(dict.fromkeys(filter(None, texts))), _EXCERPT_LENGTH)
    return f"I left out {what}: “{excerpt}”" if excerpt else f"I left out {what}."


def require_size(size: int, limit: int = MAX_BYTES, subject: str = "This file") -> None:
    """Check a size in bytes against a limit.

    Raises:
        InvalidInputError: The size exceeds the limit; the message gives both.
    """
    if size > limit:
        megabytes = math.ceil(size / (_MEGA / 10)) / 10
        raise file_error(
            f"{subject} is too large ({megabytes:g} MB). The limit is "
            f"{limit / _MEGA:g} MB. Please send it in parts."
        )
