"""Converts the paper's Markdown to GitHub's dialect (GFM), and back for an import.

GFM has no ``{#id}`` or front matter, and its footnote labels apply to the whole file.
Each substitute is marked with "sig", which tells it from people's own markup wherever
an editor moves it. Line numbers stay the same.
"""

import re

from bot.domain.whitepaper.markup import syntax

_FENCE = (
    r"^[ \t>]*(?P<fence>`{3,}(?!.*`)|~{3,})"
    r"(?s:.*?)(?:^[ \t>]*(?P=fence)[`~]*[ \t]*$|\Z)"
)
_CODE = rf"{_FENCE}|\\.|(?<!`)(?P<ticks>`++).+?(?<!`)(?P=ticks)(?!`)"
_ID = re.compile(rf"{_CODE}|{syntax.ID}", re.MULTILINE)
_HEADING_ID = re.compile(rf"{_FENCE}|^#{{1,6}} .*{syntax.ID}$", re.MULTILINE)
_NOTE = re.compile(rf"{_CODE}|{syntax.NOTE}", re.MULTILINE)
_DEFINITION = re.compile(rf"^ {{0,3}}{syntax.NOTE}:", re.MULTILINE)
_REGION = re.compile(r"(?ms)(^<!-- sig:begin .*?^<!-- sig:end )")
_FRONT_MATTER = re.compile(r"(?s)\A---\n(.*?)\n---\n")

_ANCHOR = re.compile(r'<a\s+id="([\w-]+)"\s+data-sig(?:="")?>\s*</a>')
_RENAMED_NOTE = re.compile(rf"\[\^{syntax.NOTE_LABEL}-sig\d+\]")
_METADATA = re.compile(r"(?s)\A(\n*)<!-- sig metadata\n(.*?)\n-->\n")
# In YAML this means "-->", but it does not end the comment.
_ESCAPED_ARROW = r"--\x3e"


def to_gfm(markdown: str) -> str:
    """Return a paper with hidden ids and metadata, and with unique footnote labels."""
    parts = []
    if front := _FRONT_MATTER.match(markdown):
        metadata = front[1].replace("-->", _ESCAPED_ARROW)
        parts.append(f"<!-- sig metadata\n{metadata}\n-->\n")
        markdown = markdown[front.end() :]
    used = set[str]()
    for index, part in enumerate(_REGION.split(markdown)):
        # In people's own text, only a heading can have an id.
        ids = _HEADING_ID if _REGION.match(part) else _ID
        labels = {label.casefold() for label in _DEFINITION.findall(part)}
        parts.append(_rename_notes(ids.sub(_with_anchor, part), labels & used, index))
        used |= labels
    return "".join(parts)


def from_gfm(text: str) -> str:
    """Undo ``to_gfm`` in a file that may have been edited."""
    if front := _METADATA.match(text):
        metadata = front[2].replace(_ESCAPED_ARROW, "-->")
        text = f"{front[1]}---\n{metadata}\n---\n{text[front.end() :]}"
    return _RENAMED_NOTE.sub(r"[^\1]", _ANCHOR.sub(r"{#\1}", text))


def _with_anchor(match: re.Match[str]) -> str:
    if not match["id"]:
        return match[0]
    before, _, _ = match[0].rpartition("{#")
    return f'{before}<a id="{match["id"]}" data-sig></a>'


def _rename_notes(text: str, labels: set[str], number: int) -> str:
    def renamed(match: re.Match[str]) -> str:
        label = match["label"] or ""
        return f"[^{label}-sig{number}]" if label.casefold() in labels else match[0]

    return _NOTE.sub(renamed, text) if labels else text
