"""Reads an edited Markdown file, without what its text editor changed by itself."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace

from bot.domain.common.comparing.diff import equal_ranges
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.markers import EditedDraft, Region, import_error
from bot.domain.whitepaper.paper_import.reimport import UNPLACED_MARK, Loss, LossKind
from bot.paper_import.outline import Block, Outline, edited_blocks
from templates.whitepaper.documents.pages import FrontMatter, read_front_matter

_SPACE_AT_END = re.compile(r"[ \t]$", re.MULTILINE)
_BLANK = re.compile(r"\n(?:[ \t]*\n)+")
_CODE_OR_STRUCK = re.compile(
    r"(?P<code>(?P<ticks>`+|~{3,}).*?(?P=ticks))"
    r"|(?P<before> ?)(?<!\\)(?P<struck>~~(?![\s~])(?:(?!~~|\n\n).)+(?<![\s\\])~~)"
    r"(?P<after> ?)",
    re.DOTALL,
)
_EMPTY_LINE = re.compile(rf"^[ \t]*(?:[-*+]|\d+[.)]|#+|>)?[ \t]*(?:{syntax.ID})?$")


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkdownFile:
    """A file's blocks and regions by key.

    ``unplaced`` is the text that earlier releases put at the end of a Word file.
    """

    blocks: Sequence[Block]
    regions: dict[str, Region]
    unplaced: str


@dataclass(frozen=True, slots=True, kw_only=True)
class _EditorQuirks:
    """Side effects that the user's text editor had on every line."""

    strips: bool
    wraps: bool

    def undo(self, before: str, after: str) -> str:
        """Return an edited text without these side effects.

        Two trailing spaces are a line break in Markdown, so they matter.
        """
        if self.wraps and _words(before) == _words(after):
            return before
        if not self.strips:
            return after
        old = before.split("\n")
        new = after.split("\n")
        for same in equal_ranges([line.rstrip() for line in old], new):
            new[same.new_start : same.new_end] = old[same.start : same.end]
        return "\n".join(new)


def read_markdown(incoming: EditedDraft, base: Outline) -> MarkdownFile:
    """Return an edited file in the form in which it is compared with its draft.

    Raises:
        ImportRejectedError: The key in a marker has been changed.
    """
    regions = {part.region.key: part.region for part in base.parts if part.region}
    old = [block for part in base.parts for block in part.all_blocks]
    if problems := [*_unknown_regions(incoming, base, regions)]:
        raise import_error(*problems)
    *texts, last = incoming.texts
    main, _, unplaced = last.text.partition(UNPLACED_MARK)
    draft = "\n\n".join(block.text for block in old)
    texts = [
        text._replace(text=_without_struck(text.text, draft))
        for text in (*texts, last._replace(text=main))
    ]
    incoming = replace(incoming, texts=tuple(texts))
    quirks = _detect_quirks(old, edited_blocks(incoming))
    bodies = []
    for region in incoming.bodies:
        before = regions[region.key].body if region.key in regions else ""
        body = _without_struck(quirks.undo(before, region.body), draft)
        bodies.append(replace(region, body=body))
    blocks = edited_blocks(replace(incoming, bodies=tuple(bodies)))
    # Automatic text that was only wrapped differently has not been edited.
    fixed = {tuple(block.text.split()): block.text for block in old if not block.region}
    if quirks.strips or quirks.wraps:
        blocks = [
            block if block.region else _unwrapped(block, fixed, quirks, old)
            for block in blocks
        ]
    return MarkdownFile(
        blocks=blocks,
        regions={region.key: region for region in bodies},
        unplaced=unplaced.strip(),
    )


def front_matter_edits(incoming: EditedDraft, draft: str) -> Iterator[Loss]:
    """Yield the values that were changed in the front matter, which is not imported."""
    old = asdict(read_front_matter(draft)[0])
    new = asdict(read_front_matter(incoming.texts[0].text)[0])
    unset = asdict(FrontMatter())
    for name, value in new.items():
        if value and value not in (old[name], unset[name]):
            yield Loss(LossKind.METADATA, str(value))


def _unwrapped(
    block: Block,
    fixed: dict[tuple[str, ...], str],
    quirks: _EditorQuirks,
    old: Sequence[Block],
) -> Block:
    if original := fixed.get(tuple(block.text.split())):
        return replace(block, text=original)
    lines = set(block.text.split("\n"))
    for other in old if quirks.strips and len(lines) > 1 else ():
        if any(line.rstrip() in lines for line in other.text.split("\n")):
            return replace(block, text=quirks.undo(other.text, block.text))
    return block


def _unknown_regions(
    incoming: EditedDraft, base: Outline, regions: dict[str, Region]
) -> Iterator[str]:
    """Yield the problems of a file of single sections, which only markers identify."""
    if any(part.heading for part in base.parts):
        return
    for body in incoming.bodies:
        if body.key not in regions:
            yield f"Line {body.line}: the paper has no section {body.key}."


def _detect_quirks(old: Sequence[Block], new: Sequence[Block]) -> _EditorQuirks:
    """Infer the text editor's side effects from the automatic text."""
    had_spaces = any(_SPACE_AT_END.search(block.text) for block in old)
    has_spaces = any(_SPACE_AT_END.search(block.text) for block in new)
    lines = {
        tuple(block.text.split()): block.text.count("\n")
        for block in old
        if not block.region
    }
    return _EditorQuirks(
        strips=had_spaces and not has_spaces,
        wraps=any(
            lines.get(tuple(block.text.split())) not in {None, block.text.count("\n")}
            for block in new
            if not block.region
        ),
    )


def _words(text: str) -> list[list[str]]:
    """Return the words of each paragraph, to compare regardless of line wrapping."""
    return [block.split() for block in _BLANK.split(text.strip())]


def _without_struck(text: str, draft: str) -> str:
    """Delete the words that were struck through, unless the draft has them so."""

    def deleted(match: re.Match[str]) -> str:
        if match["code"] or match["struck"] in draft:
            return match[0]
        return " " if match["before"] and match["after"] else ""

    if "~~" not in text:
        return text
    before = set(text.split("\n"))
    lines = _CODE_OR_STRUCK.sub(deleted, text).split("\n")
    return "\n".join(
        line for line in lines if line in before or not _EMPTY_LINE.match(line)
    )
