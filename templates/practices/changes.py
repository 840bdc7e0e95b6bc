"""Two versions of a practice: what went is struck through, what came is bold."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    RichTextBlock,
    RichTextElementParts,
    RichTextSectionElement,
)
from slack_sdk.models.views import View

from bot.domain.errors import InvalidInputError
from bot.domain.practices import Practice, PracticeContent
from bot.domain.practices.texts import Piece, PieceKind, differences
from templates import forms, pages
from templates.forms import note
from templates.messages import Content, row, showing
from templates.practices import buttons, words
from templates.text import cut

FIRST = "practice_version_first"
SECOND = "practice_version_second"
BEFORE = "practice_compare_before"
AFTER = "practice_compare_after"
PAGE = 6
_CONTEXT = 60
_DIGITS = 7
_MOST_PIECES = 80
_PIECE = 2000
_STYLES = {
    PieceKind.SAME: None,
    PieceKind.REMOVED: RichTextElementParts.TextStyle(strike=True),
    PieceKind.ADDED: RichTextElementParts.TextStyle(bold=True),
}


def compare_view(
    practice: Practice,
    before: PracticeContent,
    *,
    first: int,
    fields: Sequence[str],
    themes: Mapping[str, str],
    offset: int = 0,
) -> View:
    """Show what changed between the version ``first`` and the newest, field by field.

    Long passages that stayed are cut; both versions can be read in full.
    """
    page = fields[offset : offset + PAGE]
    head = f"*Version {first} and version {practice.revision}*: "
    blocks: list[Content] = [
        head + ("what changed." if fields else "they say the same."),
        note("~Struck through~ is what went, *bold* is what came, … what stayed."),
    ]
    for name in page:
        old = words.value(before, name, themes)
        new = words.value(practice.content, name, themes)
        blocks.append(_field(words.field(name), old, new))
    both = {FIRST: replace(practice, revision=first), SECOND: practice}
    read = (buttons.button(f"Read version {e.revision}", k, e) for k, e in both.items())
    turning = pages.turning((BEFORE, AFTER), offset, len(fields), size=PAGE)
    meta = forms.packed(
        {"i": practice.id, "f": first, "o": offset, "g": practice.sig_id}
    )
    return showing(f"{practice.ref}: changes", blocks, row(*read), turning, meta=meta)


def read_words(typed: str) -> tuple[str, int | None]:
    """Read what follows the command: a practice, and perhaps a version's number.

    Raises:
        InvalidInputError: the version is no number.
    """
    name, _, said = typed.partition(" ")
    said = said.strip().lower().removeprefix("version").strip()
    if not said:
        return name, None
    if not (said.isascii() and said.isdecimal() and 0 < len(said) < _DIGITS):
        message = "Name a version by its number, like: /practice compare P-7 1"
        raise InvalidInputError({"version": message})
    return name, int(said)


def read_shown(view: Mapping[str, Any]) -> tuple[int, int]:
    """Read which practice a view compares, and with which of its versions."""
    meta = forms.unpacked(view)
    return meta["i"], meta["f"]


def _field(name: str, old: str, new: str) -> Block:
    pieces = differences(old, new)
    if len(pieces) > _MOST_PIECES:  # hardly anything stayed: one after the other
        pieces = (Piece(PieceKind.REMOVED, old), Piece(PieceKind.ADDED, new))
    heading = RichTextElementParts.Text(
        text=f"{name}\n", style=RichTextElementParts.TextStyle(italic=True)
    )
    elements = [heading, *_texts(pieces)]
    return RichTextBlock(elements=[RichTextSectionElement(elements=elements)])


def _texts(pieces: Sequence[Piece]) -> list[RichTextElementParts.Text]:
    texts: list[RichTextElementParts.Text] = []
    for index, piece in enumerate(pieces):
        text = piece.text
        if piece.kind is PieceKind.SAME:
            text = _elided(text, is_first=index == 0, is_last=index + 1 == len(pieces))
        if piece.kind is PieceKind.REMOVED and not text.endswith((" ", "\n")):
            text += " "  # else the word that came would stick to it
        texts += [
            RichTextElementParts.Text(text=part, style=_STYLES[piece.kind])
            for part in (text[at : at + _PIECE] for at in range(0, len(text), _PIECE))
        ]
    return texts


def _elided(text: str, *, is_first: bool, is_last: bool) -> str:
    """Keep only what stands near a change."""
    head = "" if is_first else cut(text, _CONTEXT)
    if len(text) <= 2 * _CONTEXT:
        return text
    tail = "" if is_last else text[-_CONTEXT:].partition(" ")[2]
    return f"{head or '…'}{' ' if head else ''}{tail}"
