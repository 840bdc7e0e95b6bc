"""One hand-written text with the edits that were made in Word.

Word's paragraphs are found again in the Markdown by their letters. What was not edited
stays as it was written, sign for sign; what was edited is written anew.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from markdown_it.token import Token

from bot.domain.whitepaper.pasting import as_markdown
from templates.documents.handwritten import NOTE_TEXT, reader
from templates.documents.word_pieces import NOTE, Piece, letters

_CITED = re.compile(r"\[\^(?P<label>[^\]\s]+)\](?!:)")
_ASIDE = re.compile(r"\[\^[^\]\s]+\](?::.*)?|<!--.*?-->|\{[^{}]*\}", re.DOTALL)
_SIDES = re.compile(r"\|[ :|-]+\|")
_PICTURE = re.compile(r"!\[[^\]]*\]\(([^)]+)\)")
_NEW_NOTE = "note"


@dataclass(frozen=True, slots=True, kw_only=True)
class Edits:
    """What became of the pieces of a text: by their place, and before a place."""

    changed: Mapping[int, Sequence[Piece]]
    added: Mapping[int, Sequence[Piece]]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Block:
    """Lines ``start`` to ``end`` of the text say the pieces ``first`` to ``last``."""

    start: int
    end: int
    first: int
    last: int


def edited(body: str, pieces: Sequence[Piece], edits: Edits) -> str:
    """Return the text with its edits; ``pieces`` are what Word showed of it."""
    body = _without_pictures(body, [pieces[at] for at in edits.changed])
    blocks = _found(body, pieces)
    if blocks is None:
        now = {at: (piece,) for at, piece in enumerate(pieces)} | {**edits.changed}
        whole = _between(Edits(changed=now, added=edits.added), 0, len(pieces))
        return _with_notes("\n\n".join(whole), body)
    lines, made, at, seen = body.split("\n"), list[str](), 0, 0
    for block in blocks:
        places = range(block.first, block.last)
        made += lines[at : block.start]
        for text in _between(edits, seen, block.first):
            made += [text, ""]
        inside = any(place in edits.added for place in places[1:])
        if inside or any(place in edits.changed for place in places):
            text = "\n\n".join(_texts(pieces, edits, places))
            made += _as_wide(lines[block.start : block.end], text) if text else []
        else:
            made += lines[block.start : block.end]
        at, seen = block.end, block.last
    for text in _between(edits, seen, len(pieces)):
        made += ["", text]
    return _with_notes("\n".join(made + lines[at:]), body)


def _without_pictures(body: str, changed: Sequence[Piece]) -> str:
    """Take out pictures that stood alone and were changed: no letters find them."""
    for name in _PICTURE.findall("".join(e.text for e in changed if not e.words)):
        body = re.sub(rf"!\[[^\]]*\]\({re.escape(name)}\)", "", body, count=1)
    return body


def _between(edits: Edits, start: int, end: int) -> Iterator[str]:
    """Yield what was added between two blocks, and written beside a picture there."""
    for place in range(start, end + 1):
        yield from (each.text for each in edits.added.get(place, ()))
        if place < end:
            yield from (each.text for each in edits.changed.get(place, ()))


def _as_wide(before: Sequence[str], text: str) -> list[str]:
    """Return the lines of a text; a table keeps the sides of its columns."""
    lines = text.split("\n")
    is_table = len(before) > 1 and _SIDES.fullmatch(before[1]) is not None
    if is_table and len(lines) > 1 and lines[1].count("|") == before[1].count("|"):
        lines[1] = before[1]
    return lines


def _texts(pieces: Sequence[Piece], edits: Edits, places: range) -> Iterator[str]:
    for place in places:
        if place != places.start:
            yield from (each.text for each in edits.added.get(place, ()))
        yield from (each.text for each in edits.changed.get(place, (pieces[place],)))


# --- Where the pieces stand in the Markdown ---


def _found(body: str, pieces: Sequence[Piece]) -> list[_Block] | None:
    """Return which lines say which pieces, or None where that cannot be told."""
    read = as_markdown(body)
    if read.count("\n") != body.count("\n"):
        return None
    found, at = list[_Block](), 0
    for start, end, words in _blocks(read):
        while words and at < len(pieces) and not pieces[at].words:
            at += 1  # a picture
        first, left = at, words
        while left and at < len(pieces) and left.startswith(pieces[at].words):
            left = left.removeprefix(pieces[at].words)
            at += 1
        if left:
            return None
        if words:
            found.append(_Block(start=start, end=end, first=first, last=at))
    # Notes that nobody cites stand at the end.
    notes = {letters(match["text"] or "") for match in NOTE_TEXT.finditer(body)}
    return found if all(each.words in {"", *notes} for each in pieces[at:]) else None


def _blocks(body: str) -> Iterator[tuple[int, int, str]]:
    """Yield the lines of each block and its letters; notes and comments have none."""
    tokens = reader().parse(body)
    begun, words = (0, 0), list[str]()
    for token in tokens:
        if token.level == 0 and token.nesting >= 0 and token.map:
            begun, words = (token.map[0], token.map[1]), []
        words += _said(token)
        if token.level == 0 and token.nesting <= 0:
            yield *begun, letters(_ASIDE.sub("", "".join(words)))


def _said(token: Token) -> Iterator[str]:
    if token.type in {"fence", "code_block"}:
        yield f"{token.info} {token.content}"
    before = ""
    for child in token.children or ():
        is_raised = before == "<sup>" and child.content.isdigit()
        if child.type in {"text", "code_inline"} and not is_raised:
            yield child.content
        before = child.content


# --- Notes: Word has them where they are cited, Markdown below ---


def _with_notes(text: str, body: str) -> str:
    """Give notes their labels, and drop those that nothing cites any more."""
    there = {match["label"]: match for match in NOTE_TEXT.finditer(body)}
    labels = {letters(match["text"]): label for label, match in there.items() if label}
    new = dict[str, str]()

    def cited(match: re.Match[str]) -> str:
        words = match[1].strip()
        known = labels.get(letters(words))
        if known is None:
            number = len(new) + 1
            while f"{_NEW_NOTE}{number}" in there:
                number += 1
            known = labels[letters(words)] = f"{_NEW_NOTE}{number}"
            new[known] = words
        return f"[^{known}]"

    text = NOTE.sub(cited, text)
    before = {match["label"] for match in _CITED.finditer(body)}
    gone = before - {match["label"] for match in _CITED.finditer(text)}
    text = NOTE_TEXT.sub(lambda match: "" if match["label"] in gone else match[0], text)
    notes = "\n".join(f"[^{label}]: {words}" for label, words in new.items())
    return f"{text.rstrip()}\n\n{notes}\n" if notes else text
