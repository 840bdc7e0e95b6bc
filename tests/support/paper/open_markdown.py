"""Edits a Markdown draft as a person would in a text editor."""

import re

from support.paper.draft_lines import without_markdown
from support.paper.open_draft import Block, Kind, OpenDraft, whole

_BREAK = re.compile(r"(?<!## Contents)\n{2,}|(?<=-->)\n|\n(?=<!--)")
_KINDS = (
    (r"<!-- sig", Kind.MARKER),
    (r"---|<!--|## Contents|\[\^|!\[", Kind.OTHER),
    (r"# ", Kind.TITLE),
    (r"##+ ", Kind.HEADING),
    (r"- ", Kind.LIST),
    (r"\|", Kind.TABLE),
    (r"", Kind.PARAGRAPH),
)


class OpenMarkdown(OpenDraft):
    name = "draft.md"

    def __init__(self, markdown):
        sources = (source.strip("\n") for source in _BREAK.split(markdown))
        super().__init__(_block(source) for source in sources if source)
        self._tight = re.findall(r"(?<=.\n)<!-- sig:end .*", markdown)

    def can_cut_before(self, block):
        """Whether a cut here leaves each pair of marker comments together."""
        above = self.blocks[: self.blocks.index(block)] if block else self.blocks
        return sum(other.kind is Kind.MARKER for other in above) % 2 == 0

    def replace(self, block, old, new):
        super().replace(block, old, new)
        block.source, count = whole(old).subn(new, block.source, count=1)
        assert count, f"no {old!r} in {block.source!r}"

    def strike(self, block, word):
        super().strike(block, word)
        block.source = whole(word).sub(f"~~{word}~~", block.source, count=1)

    def save(self):
        text = "\n\n".join(block.source for block in self.blocks) + "\n"
        for marker in self._tight:  # these had no blank line above them
            text = text.replace(f"\n{marker}", marker)
        return re.sub(r"(sig:begin .*\n)\n(?!<!--)", r"\1", text).encode()

    def _new_source(self, text, level, _before):
        return f"{'#' * (level + 1)} {text}" if level else text


def _block(source):
    kind = next(kind for start, kind in _KINDS if re.match(start, source))
    if kind in {Kind.MARKER, Kind.OTHER}:
        return Block(kind, source)
    level = source.index(" ") - 1 if kind is Kind.HEADING else 0
    text = without_markdown(re.sub(r"\[\^.*?\]", "", source))
    return Block(kind, source, text, level, has_footnote="[^" in source)
