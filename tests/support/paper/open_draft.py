"""A draft that someone is editing, as a list of blocks, whatever its format."""

import re
from dataclasses import dataclass
from enum import Enum, auto

CHAPTER, SUBHEADING, RECORD = 1, 2, 3


class Kind(Enum):
    TITLE = auto()
    HEADING = auto()
    PARAGRAPH = auto()
    LIST = auto()
    TABLE = auto()
    MARKER = auto()
    OTHER = auto()


@dataclass(eq=False)
class Block:
    """``source`` is the Markdown or XML, and ``original`` the text in the draft."""

    kind: Kind
    source: object
    text: str = ""
    level: int = 0
    original: str = ""
    has_footnote: bool = False


def whole(words):
    """Return a pattern that finds these words, but not as a part of longer ones."""
    return re.compile(rf"(?<!\w){re.escape(words)}(?!\w)")


class OpenDraft:
    """Keeps the list of blocks; a subclass makes each change in its file too."""

    takes_pictures = False

    def __init__(self, blocks):
        self.blocks = list(blocks)
        for block in self.blocks:
            block.original = block.text

    def headings(self, level):
        return [block for block in self.blocks if block.level == level]

    def part(self, heading):
        """Return a heading and everything under it."""
        start = self.blocks.index(heading)
        for end, block in enumerate(self.blocks[start + 1 :], start=start + 1):
            if 0 < block.level <= heading.level:
                return self.blocks[start:end]
        return self.blocks[start:]

    def after(self, block):
        """Return the next block, or None at the end."""
        rest = self.blocks[self.blocks.index(block) + 1 :]
        return rest[0] if rest else None

    def can_cut_before(self, _block):
        return True

    def replace(self, block, old, new):
        block.text = whole(old).sub(new, block.text, count=1)

    def strike(self, block, word):
        block.text = whole(word).sub("", block.text, count=1)

    def insert(self, text, *, before, level=0):
        kind = Kind.HEADING if level else Kind.PARAGRAPH
        block = Block(kind, self._new_source(text, level, before), text, level)
        self.blocks.insert(self.blocks.index(before), block)
        return block

    def delete(self, blocks):
        self.blocks = [block for block in self.blocks if block not in blocks]

    def move(self, blocks, *, before):
        rest = [block for block in self.blocks if block not in blocks]
        index = rest.index(before)
        self.blocks = [*rest[:index], *blocks, *rest[index:]]

    def _new_source(self, text, level, before):
        raise NotImplementedError
