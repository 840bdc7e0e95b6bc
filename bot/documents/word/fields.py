"""Finds the text that a field shows, which can run across many paragraphs."""

import re
from dataclasses import dataclass, field
from typing import NamedTuple

from bot.documents.archive import W, Xml

TEXT_TAGS = (f"{W}t", f"{W}tab", f"{W}br")
_MARK = f"{W}fldChar"
_INSTRUCTION = f"{W}instrText"


class FieldResult(NamedTuple):
    """A field's instruction, and the texts, tabs and breaks that it shows."""

    instruction: re.Match[str]
    nodes: list[Xml]


@dataclass(slots=True)
class _OpenField:
    start: int
    instruction: list[str] = field(default_factory=list)


def find_fields(story: Xml, pattern: re.Pattern[str]) -> list[FieldResult]:
    """Return the outermost complex fields whose instruction matches.

    A field without an end is ignored, or it would take in the rest of the file.
    """
    nodes = list[Xml]()
    begun = list[_OpenField]()
    found = list[tuple[re.Match[str], int, int]]()
    for node in story.iter(_MARK, _INSTRUCTION, *TEXT_TAGS):
        kind = node.get(f"{W}fldCharType")
        if kind == "begin":
            begun.append(_OpenField(len(nodes)))
        elif not begun:
            continue
        elif kind == "end":
            ended = begun.pop()
            if match := pattern.match("".join(ended.instruction)):
                while found and found[-1][1] >= ended.start:
                    found.pop()
                found.append((match, ended.start, len(nodes)))
        elif node.tag == _INSTRUCTION:
            begun[-1].instruction.append(node.text or "")
        elif node.tag != _MARK and is_in_run(node):
            nodes.append(node)
    return [FieldResult(match, nodes[start:end]) for match, start, end in found]


def is_in_run(node: Xml) -> bool:
    """Whether a node is content: ``w:tab`` also defines a paragraph's tab stops."""
    return bool(node.getparent().tag == f"{W}r")
