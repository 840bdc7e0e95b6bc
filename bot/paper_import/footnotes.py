"""Keeps a footnote with the text that cites it, wherever its definition stands."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from bot.domain.whitepaper.markup.syntax import (
    FOOTNOTE_DEFINITION,
    FOOTNOTE_REFERENCE,
    cited_labels,
)
from bot.paper_import.outline import Block, Outline, Part


def _definitions(text: str) -> Iterator[re.Match[str]]:
    if "[^" not in text:
        return
    yield from (m for m in FOOTNOTE_DEFINITION.finditer(text) if m["label"])


def footnotes_where_cited(
    texts: Sequence[str], unchanged: Collection[int] = ()
) -> list[str]:
    """Give each text the footnotes that it cites, unless its index is ``unchanged``."""
    definitions = [{m["label"]: m[0] for m in _definitions(text)} for text in texts]
    cited = [dict.fromkeys(cited_labels(text)) for text in texts]
    # Sections may use the same label, so those that no longer cite theirs come last.
    everywhere = {label: note for notes in definitions for label, note in notes.items()}
    for notes, labels in zip(definitions, cited, strict=True):
        everywhere |= {label: notes[label] for label in notes if label not in labels}
    wanted = {
        label
        for at, (notes, labels) in enumerate(zip(definitions, cited, strict=True))
        for label in labels
        if label not in notes and at not in unchanged
    }
    result = []
    for text, notes, labels in zip(texts, definitions, cited, strict=True):
        edited = text
        for label in wanted & (notes.keys() - labels.keys()):
            edited = edited.replace(notes[label], "").rstrip()
        for label in labels:
            if label in wanted and label not in notes and label in everywhere:
                edited = f"{edited.rstrip()}\n\n{everywhere[label]}"
        result.append(edited)
    return result


def without_orphaned_notes(text: str, *, before: str) -> str:
    """Delete the footnotes whose marks a text had ``before``, and has lost."""
    orphans = set(cited_labels(before)).difference(cited_labels(text))
    for match in [*_definitions(text)]:
        if match["label"] in orphans:
            text = text.replace(match[0], "").rstrip()
    return text


def with_notes_in_brackets(file: Outline) -> Outline:
    """Turn the footnotes that records cite into text, since records have none."""

    def cited(*, by_records: bool) -> set[str]:
        parts = (part for part in file.parts if part.is_record == by_records)
        return {label for part in parts for label in cited_labels(part.markdown)}

    wanted = cited(by_records=True)
    if not wanted:
        return file
    notes = {
        match["label"]: " ".join(match["text"].split())
        for part in file.parts
        for match in _definitions(part.markdown)
        if match["label"] in wanted
    }
    unused = notes.keys() - cited(by_records=False)

    def bracket(match: re.Match[str]) -> str:
        note = notes.get(match["label"])
        return match[0] if note is None else f" ({note})"

    def rewritten(part: Part, block: Block) -> Block:
        text = block.text
        for match in _definitions(block.text):
            if match["label"] in unused:
                text = text.replace(match[0], "").strip()
        return replace(
            block,
            text=FOOTNOTE_REFERENCE.sub(bracket, text) if part.is_record else text,
        )

    parts = []
    for part in file.parts:
        blocks = (rewritten(part, block) for block in part.blocks)
        parts.append(
            replace(part, blocks=tuple(block for block in blocks if block.text))
        )
    return Outline.of(parts)
