"""The comment that ends a paper in GitHub's dialect, and what an import takes from it.

It names blocks by checksum, so only unedited ones get their ids and markers back. The
import finds the others by their text, as it does in a Word file.
"""

import re
import textwrap
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from html import escape
from itertools import count, zip_longest

from bot.domain.common.text import digest

BLOCK = re.compile(r"(?m)^[^\S\n]*\S.*(?:\n[^\S\n]*\S.*)*")
LINK = r"(?P<label>\[[^\[\]]*\])\(#(?P<target>[\w-]+)\)"
OPENING = r"<!--\s+Convenor\s+needs\s+this\s+comment"
# In the front matter of a file in which the markers of a section could not be placed.
UNMARKED = "unmarked"
# In YAML this means "-->", but it does not end the comment.
ESCAPED_ARROW = r"--\x3e"
# Names the end of the file, in place of a block.
END = "end"
# An escaped character counts as one, and spaces do not count.
CHARACTER = re.compile(r"\\?\S")

_DIGITS = 7
_WIDTH = 100
_METADATA = re.compile(r'\b\w+: "(?:[^"\\]|\\.)*"')
_LINK_ENTRY = re.compile(r"\b(\w+)>([\w-]+)")
_BLOCK_ENTRY = re.compile(r"\b(\w+):(\S+)")
_PLACE = re.compile(r"(\d{1,9})(?:#([\w-]+))?")
_SECTION_ENTRY = re.compile(
    r"\((?P<begin>(?P<key>[\w.-]+) rev=\d+ sha=\w+) "
    r"(?P<above>\w+)\+(?P<top>\d{1,4}) (?P<below>\w+)\+(?P<bottom>\d{1,4})\)"
)
_ID_HEADING = re.compile(r"(?m)^#.*\{#(?:sec|theme|for|other|p|r)-")


def checksum(text: str) -> str:
    """Return a short checksum that is the same however the text is wrapped."""
    return digest("".join(text.split()))[:_DIGITS]


def names_of(blocks: Sequence[str]) -> list[str]:
    """Return a name for each block; one that recurs is named after the next one too."""
    own = [*map(checksum, blocks)]
    counts = Counter(own)
    seen = Counter[str]()
    names = []
    for name, following in zip_longest(own, own[1:], fillvalue=""):
        pair = name + following
        seen[pair] += 1
        names.append(checksum(f"{pair}{seen[pair]}") if counts[name] > 1 else name)
    return names


def comment(metadata: str, entries: Iterable[str]) -> str:
    """Return the comment, which has three kinds of entry.

    - ``TARGET>p-7``: links to this target led to the id p-7;
    - ``BLOCK:4,9#p-7``: the block's fourth character was a character reference, and an
      id followed the ninth;
    - ``(KEY rev=1 sha=… ABOVE+0 BELOW+1)``: a section's text is between these blocks,
      and had that many line breaks around it.
    """
    lines = textwrap.wrap(
        " ".join(entries), _WIDTH, break_long_words=False, break_on_hyphens=False
    )
    opening = "<!-- Convenor needs this comment to import your edits. Please keep it."
    return "\n".join([opening, metadata.replace("-->", ESCAPED_ARROW), *lines, "-->"])


def split_comment(text: str) -> tuple[str, str]:
    """Return a file without the comment, and the comment if it has one."""
    starts = [match.start() for match in re.finditer(OPENING, text)]
    if not starts:
        return text, ""
    inside, end, after = text[starts[-1] :].partition("-->")
    if not end:
        return text, ""
    rest = text[: starts[-1]] + after.lstrip("\n")
    return rest.rstrip("\n") + "\n", inside.replace("\n", " ")


def restored(text: str, notes: str) -> str:
    """Return a file with the front matter, ids and markers that its comment notes."""
    metadata = _METADATA.findall(notes.replace(ESCAPED_ARROW, "-->"))
    entries = " ".join(_METADATA.sub("", notes).split())
    text = _with_links(text, dict(_LINK_ENTRY.findall(entries)))
    names = names_of(BLOCK.findall(text))
    places = dict(_BLOCK_ENTRY.findall(entries))
    in_order = (places.get(name, "") for name in names)
    text = BLOCK.sub(lambda block: _with_markup(block[0], next(in_order)), text)
    sections = [*_SECTION_ENTRY.finditer(entries)]
    text = _with_markers(text, names, sections)
    if text.count("<!-- sig:begin ") < len(sections):
        metadata.append(f'{UNMARKED}: "yes"')
    return "\n".join(["---", *metadata, "---", "", text])


def _with_links(text: str, ids: Mapping[str, str]) -> str:
    def link(match: re.Match[str]) -> str:
        target = ids.get(checksum(match[0])) or ids.get(checksum(match["target"]))
        return f"{match['label']}(#{target})" if target else match[0]

    return re.sub(LINK, link, text)


def _with_markup(block: str, places: str) -> str:
    """Put a block's ids and character references back."""
    found = _PLACE.findall(places)
    ids = {int(number): anchor for number, anchor in found if anchor}
    references = {int(number) for number, anchor in found if not anchor}
    numbers = count(1)

    def character(match: re.Match[str]) -> str:
        number = next(numbers)
        text = reference(match[0][-1]) if number in references else match[0]
        if number not in ids:
            return text
        if block[match.end() : match.end() + 1] in {"", "\n"}:
            line = block[: match.end()].rpartition("\n")[2]
            text += " " if line.startswith("#") else "\n"
        return f"{text}{{#{ids[number]}}}"

    return CHARACTER.sub(character, block) if found else block


def reference(sign: str) -> str:
    """Return the character reference that the stored paper has for a sign."""
    return escape(sign) if sign in "&<>" else f"&#{ord(sign)};"


def _with_markers(
    text: str, names: Sequence[str], sections: Iterable[re.Match[str]]
) -> str:
    """Mark the sections that still have the same blocks above and below them."""
    blocks = dict(zip(names, BLOCK.finditer(text), strict=True))
    starts = {name: block.start() for name, block in blocks.items()}
    starts[END] = len(text)
    by_block_above = {section["above"]: section for section in sections}
    pasted = set(re.findall(r"<!-- sig:begin (\S+)", text))
    pieces = []
    done = 0
    for name, block in blocks.items():
        section = by_block_above.get(name)
        if not section or section["key"] in pasted:
            continue
        end = starts.get(section["below"], 0)
        body = text[block.end() : end].strip("\n")
        if not done < block.end() < end or _ID_HEADING.search(body):
            continue
        body = "\n" * int(section["top"]) + body + "\n" * int(section["bottom"])
        pieces += [
            text[done : block.end()],
            f"\n\n<!-- sig:begin {section['begin']} -->\n{body}\n",
            f"<!-- sig:end {section['key']} -->\n\n",
        ]
        done = end
    return "".join([*pieces, text[done:]]).rstrip("\n") + "\n"
