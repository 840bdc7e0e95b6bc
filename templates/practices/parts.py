"""The parts of a practice's text, with their names, for cards and the reading view."""

from typing import NamedTuple

from slack_sdk.models.blocks import Block

from bot.domain.practices import LEVELS, PARTS, PracticeContent, readable_text
from templates.messages import section
from templates.practices import words
from templates.rich import rich_blocks
from templates.text import mrkdwn, pieces_of


class Part(NamedTuple):
    """One part: its name, its text, and the same as Markdown where it is formatted."""

    name: str
    text: str
    markdown: str | None = None

    def blocks(self) -> list[Block]:
        """Return the whole part as blocks, long texts in pieces."""
        if self.markdown is not None:
            return [section(f"*{self.name}*"), *rich_blocks(self.markdown)]
        pieces = [mrkdwn(piece) for piece in pieces_of(self.text)]
        return [section(f"*{self.name}*\n{pieces[0]}"), *map(section, pieces[1:])]


def parts_of(content: PracticeContent) -> list[Part]:
    """Return the parts that say something, in reading order."""
    names = ("title_original", *PARTS, "links")
    return [part for name in names if (part := _part(content, name)).text]


def _part(content: PracticeContent, name: str) -> Part:
    heading, level = words.heading(name), LEVELS.get(name)
    if level and getattr(content, level):
        heading += f" ({words.value(content, level, {})})"
    if name in content.formatted:
        return Part(heading, readable_text(content, name), getattr(content, name))
    return Part(heading, words.value(content, name, {}))
