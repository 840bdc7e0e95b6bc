"""Applies the edits made in Word to the Markdown that the blocks were exported from."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import count

from markdown_it.token import Token

from bot.domain.common.comparing.diff import DiffRange
from bot.domain.common.text import digest
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.pasted_text import as_markdown
from bot.paper_import.word.blocks import (
    INLINE_FOOTNOTE,
    WordBlock,
    letters,
)
from templates.whitepaper.documents.handwritten import (
    markdown_parser,
)

_NON_TEXT = re.compile(syntax.NOTE + r"(?::.*)?|<!--.*?-->|\{[^{}]*\}", re.DOTALL)
_ALIGNMENT_ROW = re.compile(r"\|[ :|-]+\|")
# Padding and escapes, which differ between a table from Word and one that was typed.
_CELL_MARKUP = re.compile(r" *(\|) *|\\(?=[.)+-])")
_PICTURE = re.compile(r"!\[[^\]]*\]\(([^)]+)\)")
_NEW_NOTE = "note"
_LABEL_DIGITS = 6
_NOTE_MARKUP = re.compile(r"[\s\\*_<>/]+")


@dataclass(frozen=True, slots=True)
class BlockEdits:
    """Changed blocks by index, and added blocks by the index they precede."""

    changed: dict[int, Sequence[WordBlock]] = field(default_factory=dict)
    added: dict[int, list[WordBlock]] = field(default_factory=dict)

    def pop_range(self, start: int, end: int) -> BlockEdits:
        """Remove the edits in a range, and return them indexed from its start."""
        changed = self.changed.keys() & range(start, end)
        added = self.added.keys() & range(start, end + 1)
        return BlockEdits(
            {at - start: self.changed.pop(at) for at in sorted(changed)},
            {at - start: self.added.pop(at) for at in added},
        )

    def texts(
        self, start: int, end: int, blocks: Sequence[WordBlock] = ()
    ) -> list[str]:
        """Return the new texts in a range; with ``blocks``, unchanged ones too."""
        result = list[WordBlock]()
        for at in range(start, end):
            result += [
                *self.added.get(at, ()),
                *self.changed.get(at, blocks[at : at + 1]),
            ]
        return [block.text for block in (*result, *self.added.get(end, ()))]


def apply_edits(
    body: str, blocks: Sequence[WordBlock], edits: BlockEdits, *, scope: str = ""
) -> str:
    """Return the text with its edits applied; ``blocks`` are its original ones.

    Blocks are located in the Markdown by their letters. Unedited ones are kept
    character for character, and edited ones are rewritten. ``scope`` is as for
    ``label_footnotes``.
    """
    if not edits.changed and not edits.added:
        return body
    body = _without_pictures(body, [blocks[at] for at in edits.changed])
    spans = _locate_blocks(body, blocks)
    # A paragraph such as "[…]" has no letters to be located by.
    wordless = (blocks[at].text for at in edits.changed if not blocks[at].letters)
    if spans is None or not all(map(_PICTURE.search, wordless)):
        texts = edits.texts(0, len(blocks), blocks)
        return label_footnotes("\n\n".join(texts), scope=scope)
    lines = body.split("\n")
    output = list[str]()
    at = 0
    seen = 0
    for start, end, first, last in spans:
        output += lines[at:start]
        at = end
        for text in edits.texts(seen, first):
            output += [text, ""]
        # Additions at the block's boundaries go before or after it.
        added = {
            index: new for index, new in edits.added.items() if first < index < last
        }
        if added or not edits.changed.keys().isdisjoint(range(first, last)):
            text = "\n\n".join(
                BlockEdits(edits.changed, added).texts(first, last, blocks)
            )
            text = _with_pictures(text, "\n".join(lines[start:end]), blocks[first:last])
            if text:
                output += _keep_alignment(lines[start:end], text)
            elif end < len(lines) and not lines[end]:
                at += 1  # the blank line after a deleted paragraph goes too
        else:
            output += lines[start:end]
        seen = last
    if appended := edits.texts(seen, len(blocks)):
        output += ["", "\n\n".join(appended)]
        if any(lines[at : at + 1]):  # such as empty list items, which would run on
            output.append("")
    return label_footnotes("\n".join(output + lines[at:]), body, blocks, scope=scope)


def _without_pictures(body: str, changed: Sequence[WordBlock]) -> str:
    """Remove changed standalone images, which have no letters to be located by."""
    for name in _PICTURE.findall(
        "".join(block.text for block in changed if not block.letters)
    ):
        body = re.sub(rf"!\[[^\]]*\]\({re.escape(name)}\)", "", body, count=1)
    return body


def _with_pictures(text: str, source: str, blocks: Sequence[WordBlock]) -> str:
    """Keep the pictures of a paragraph that are blocks of their own in Word."""
    in_blocks = _PICTURE.findall("".join(block.text for block in blocks))
    texts = [text]
    for picture in _PICTURE.finditer(source):
        if picture[1] not in in_blocks:
            is_first = not _PICTURE.sub("", source[: picture.start()]).strip()
            texts.insert(texts.index(text) if is_first else len(texts), picture[0])
    return "\n\n".join(filter(None, texts))


def _keep_alignment(before: Sequence[str], text: str) -> list[str]:
    """Split a text into lines, keeping a table's alignment and unedited rows."""
    lines = text.split("\n")
    is_table = len(before) > 1 and _ALIGNMENT_ROW.fullmatch(before[1]) is not None
    if is_table and len(lines) > 1 and lines[1].count("|") == before[1].count("|"):
        lines[1] = before[1]
    rows = {_CELL_MARKUP.sub(r"\1", row): row for row in before if is_table}
    return [rows.get(_CELL_MARKUP.sub(r"\1", line), line) for line in lines]


# --- Locating blocks in the Markdown ---


def _locate_blocks(body: str, blocks: Sequence[WordBlock]) -> list[DiffRange] | None:
    """Map line ranges to Word blocks, or return None if they cannot be matched."""
    normalised = as_markdown(body)
    if normalised.count("\n") != body.count("\n"):
        return None
    spans = list[DiffRange]()
    at = 0
    lines = body.split("\n")
    for start, end, words in _blocks(normalised):
        while words and at < len(blocks) and not blocks[at].letters:
            at += 1  # an image
        first = at
        remaining = words
        while (
            remaining and at < len(blocks) and remaining.startswith(blocks[at].letters)
        ):
            remaining = remaining.removeprefix(blocks[at].letters)
            at += 1
        if remaining:
            return None
        if words:
            # The blank line after a list is not part of it.
            filled = "\n".join(lines[start:end]).rstrip().count("\n") + 1
            spans.append(DiffRange(start, start + filled, first, at))
    # Uncited footnotes come last.
    notes = {
        letters(match["text"] or "")
        for match in syntax.FOOTNOTE_DEFINITION.finditer(body)
    }
    return (
        spans if all(block.letters in {"", *notes} for block in blocks[at:]) else None
    )


def _blocks(body: str) -> Iterator[tuple[int, int, str]]:
    """Yield each block's line range and letters, ignoring footnotes and comments."""
    tokens = markdown_parser().parse(body)
    line_range = (0, 0)
    words = list[str]()
    for token in tokens:
        if token.level == 0 and token.nesting >= 0 and token.map:
            line_range = (token.map[0], token.map[1])
            words = []
        words += _token_texts(token)
        if token.level == 0 and token.nesting <= 0:
            yield *line_range, letters(_NON_TEXT.sub("", "".join(words)))


def _token_texts(token: Token) -> Iterator[str]:
    if token.type in {"fence", "code_block"}:
        yield f"{token.info} {token.content}"
    before = ""
    for child in token.children or ():
        is_raised = before == "<sup>" and child.content.isdigit()
        if child.type in {"text", "code_inline"} and not is_raised:
            yield child.content
        before = child.content


# --- Footnotes: inline in Word, defined below the text in Markdown ---


def label_footnotes(
    text: str, body: str = "", blocks: Sequence[WordBlock] = (), *, scope: str = ""
) -> str:
    """Label inline footnotes, and drop those that are no longer cited.

    ``body`` is the text before editing, and ``blocks`` are its original Word blocks.
    New notes are numbered, unless ``scope`` names the section. Their labels then derive
    from it and their words, so that two sections or two editors never choose the same.
    """
    definitions = {
        match["label"]: match for match in syntax.FOOTNOTE_DEFINITION.finditer(body)
    }
    by_words = {
        _note_words(match["text"]): label
        for label, match in definitions.items()
        if label
    }
    inline_notes = (
        words for block in blocks for words in INLINE_FOOTNOTE.findall(block.text)
    )
    labels = {
        note: by_words[key]
        for note in inline_notes
        if (key := _note_words(note)) in by_words
    }
    free = (
        name
        for number in count(1)
        if (name := f"{_NEW_NOTE}{number}") not in definitions
    )
    new = dict[str, str]()

    def to_reference(match: re.Match[str]) -> str:
        if match[1] not in labels:
            checksum = digest(f"{scope} {match[1]}")[:_LABEL_DIGITS]
            labels[match[1]] = f"{_NEW_NOTE}-{checksum}" if scope else next(free)
            new[labels[match[1]]] = match[1]
        return f"[^{labels[match[1]]}]"

    text = INLINE_FOOTNOTE.sub(to_reference, text)
    before = set(syntax.cited_labels(body))
    uncited = before - set(syntax.cited_labels(text))
    text = syntax.FOOTNOTE_DEFINITION.sub(
        lambda match: "" if match["label"] in uncited else match[0], text
    )
    notes = "\n".join(f"[^{label}]: {words}" for label, words in new.items())
    return f"{text.rstrip()}\n\n{notes}\n" if notes else text


def _note_words(text: str) -> str:
    return _NOTE_MARKUP.sub("", text)
