"""Reads an edited Markdown file, without what its text editor changed by itself."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace

from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.markers import (
    EditedDraft,
    Region,
    import_error,
    parse_draft,
)
from bot.domain.whitepaper.paper_import.reimport import UNPLACED_MARK, Loss, LossKind
from bot.paper_import.formatting import without_reformatting
from bot.paper_import.outline import Block, Outline, edited_blocks
from templates.whitepaper.documents.pages import FrontMatter, read_front_matter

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


def formatted_like(draft: str, incoming: EditedDraft) -> EditedDraft:
    """Return a parsed file without what a formatter did to it."""
    regions = ["", *(f"{region.with_markers}\n" for region in incoming.bodies)]
    pieces = zip(regions, incoming.texts, strict=True)
    text = "".join(region + after.text for region, after in pieces)
    restored = without_reformatting(text, draft)
    return incoming if restored == text else parse_draft(restored.encode())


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
    bodies = tuple(
        replace(region, body=_without_struck(region.body, draft))
        for region in incoming.bodies
    )
    return MarkdownFile(
        blocks=edited_blocks(replace(incoming, texts=tuple(texts), bodies=bodies)),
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


def _unknown_regions(
    incoming: EditedDraft, base: Outline, regions: dict[str, Region]
) -> Iterator[str]:
    """Yield the problems of a file of single sections, which only markers identify."""
    if any(part.heading for part in base.parts):
        return
    for body in incoming.bodies:
        if body.key not in regions:
            yield f"Line {body.line}: the paper has no section {body.key}."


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
