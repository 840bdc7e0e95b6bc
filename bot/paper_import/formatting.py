"""Undoes a formatter's work, so that a file differs from its draft only by edits.

A block is only ever replaced by one with the same meaning.
"""

import html
import re
import unicodedata
from collections.abc import Sequence
from urllib.parse import unquote

from bot.domain.common.comparing.diff import equal_ranges, pair_paragraphs
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.repairs import repair_tables
from bot.paper_import.meaning import LIST_MARK, Meaning, Source, sources

_SOFT_BREAK = (rf"(?<=\S)(?<!\\) ?\n *+(?!{LIST_MARK}|[\n|>•]|\{{#)", " ")
_DRAFT_STYLE = (
    (r"\A(.+)\n=+\Z", r"# \1"),
    (r"\A(.+)\n-+\Z", r"## \1"),
    (r"\A(#+ .*) #+\Z", r"\1"),
    (r"(?m)^( *)[-*+] +", r"\1- "),
    (rf"\n\n(?= *{LIST_MARK})", "\n"),
    (r"(?<![\w\\])__|(?<!\\)__(?!\w)", "**"),
    (r"(?<![\w\\])_|(?<!\\)_(?!\w)", "*"),
    (r"-{4,}", "---"),
    (r"\\\n", "  \n"),
    (r"(?<=\S)  +(?=\S)", " "),
    (r"\\\[(\^[\w-]+)\\\]", r"[\1]"),
)
_TOKEN = re.compile(
    r"[ \n]+|&#?\w+;|\]\(#[^()\s]*\)|<[^<>\s]+>|[\w.]{1,64}@[\w.]*\w"
    r"|[^\W_]+|-+|\.{3}|\\?."
)


def without_reformatting(text: str, draft: str) -> str:
    """Return a file with the draft's own source for all that renders the same."""
    body = syntax.FRONT_MATTER.sub("", text)
    old = sources(syntax.FRONT_MATTER.sub("", draft))
    meaning = Meaning.between(body, draft)
    new = sources(_with_draft_labels(repair_tables(body, draft), draft, meaning))
    same, edited = _match(old, new, meaning)
    pairs = [(old[origin].text, new[at].text) for at, origin in same.items()]
    is_reformatted = any(before != after for before, after in pairs)
    is_wrapped = any(a.count("\n") < b.count("\n") for a, b in pairs)
    origins = same | edited
    pieces = [text.removesuffix(body)]
    previous = -1
    for at in _with_notes_in_place(new, origins):
        gap, block = new[at]
        origin = origins.get(at, len(old))
        before = old[origin] if at in origins else Source(gap, "")
        if at in same:
            block = before.text
        elif is_reformatted:
            block = _in_draft_style(block, meaning, is_wrapped=is_wrapped)
            block = _with_spelling_of(before.text, block, meaning)
        is_in_place = at in same and origin == previous + 1
        is_first = pieces[-1].startswith("<!-- sig:begin")
        is_last = block.startswith("<!-- sig:end")
        if is_in_place or (is_reformatted and (is_first or is_last)):
            gap = before.gap
        elif pieces[-1].startswith("#"):
            gap = gap.lstrip(" \t")
        pieces += [gap or "\n" * bool(at), block]
        previous = same.get(at, len(old))
    return "".join(pieces) + "\n"


def _match(
    old: Sequence[Source], new: Sequence[Source], meaning: Meaning
) -> tuple[dict[int, int], dict[int, int]]:
    """Map the indexes of the unedited blocks, then the edited ones, to the draft's."""
    differing = {block.text for block in old} ^ {block.text for block in new}
    keys = {text: meaning.of(text) for text in differing}
    old_keys = [keys.get(block.text, block.text) for block in old]
    new_keys = [keys.get(block.text, block.text) for block in new]
    anywhere = {key: at for at, key in enumerate(old_keys)}
    same = {at: anywhere[key] for at, key in enumerate(new_keys) if key in anywhere}
    for span in equal_ranges(old_keys, new_keys):
        same.update(enumerate(range(span.start, span.end), span.new_start))
    edited = {}
    for span in pair_paragraphs(old_keys, new_keys):
        if span.is_empty:
            continue
        texts = (old[span.start].text, new[span.new_start].text)
        before, after = (keys.get(text) or meaning.of(text) for text in texts)
        if before == after:
            same[span.new_start] = span.start
        elif span.new_start not in same:
            edited[span.new_start] = span.start
    return same, edited


def _in_draft_style(block: str, meaning: Meaning, *, is_wrapped: bool) -> str:
    """Give an edited block the marks that drafts use."""
    block = unicodedata.normalize("NFC", block)
    key = meaning.of(block)
    unwrapping = [_SOFT_BREAK] if is_wrapped and "\t" not in block else []
    for pattern, replacement in (*_DRAFT_STYLE, *unwrapping):
        styled = re.sub(pattern, replacement, block)
        if styled != block and meaning.of(styled) == key:
            block = styled
    return block


def _with_spelling_of(original: str, block: str, meaning: Meaning) -> str:
    """Restore the escapes, quotes and spaces in the unedited parts of a block."""

    def key(token: str) -> str:
        plain = unquote(html.unescape(token)).removeprefix("\\").strip("<> \n")
        return meaning.characters(plain)

    old = _TOKEN.findall(original)
    new = _TOKEN.findall(block)
    for span in equal_ranges([*map(key, old)], [*map(key, new)]):
        new[span.new_start : span.new_end] = old[span.start : span.end]
    restored = "".join(new)
    return restored if meaning.of(restored) == meaning.of(block) else block


def _with_draft_labels(text: str, draft: str, meaning: Meaning) -> str:
    """Give footnotes that were numbered through the labels that the draft has."""
    if "\n[^1]:" not in text:
        return text
    old, new = (
        [note for note in syntax.FOOTNOTE_DEFINITION.finditer(each) if note["label"]]
        for each in (draft, text)
    )
    by_text = {meaning.of(note["text"]): note["label"] for note in old}
    labels = {n["label"]: by_text.get(meaning.of(n["text"]), n["label"]) for n in new}
    if len({*labels.values()}) < len(new):
        return text
    return syntax.FOOTNOTE_MARK.sub(lambda m: f"[^{labels.get(m[1], m[1])}]", text)


def _with_notes_in_place(new: Sequence[Source], origins: dict[int, int]) -> list[int]:
    """Return the blocks' order, with the footnotes at the end put back in the text."""
    order = [*range(len(new))]
    places = {origin: at for at, origin in origins.items()}
    for at in reversed(range(len(new))):
        if not new[at].text.startswith("[^"):
            break
        if at in origins and (below := places.get(origins[at] + 1)):
            order.remove(at)
            order.insert(order.index(below), at)
    return order
