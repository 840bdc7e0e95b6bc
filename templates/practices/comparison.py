"""A diff of two versions of a practice: deletions struck through, additions in bold."""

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

from bot.domain.common.comparing.diff import DiffKind, DiffSegment, diff_texts
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.text import shorten
from bot.domain.practices import Practice, PracticeContent
from bot.domain.practices.corrections import TEXT_FIELDS
from bot.domain.practices.excerpts import for_editing
from templates.common import forms, pagination
from templates.common.forms import note
from templates.common.messages import Content, info_modal, row
from templates.practices import buttons as practice_buttons
from templates.practices import formatting

FIRST = "practice_version_first"
SECOND = "practice_version_second"
BEFORE = "practice_compare_before"
AFTER = "practice_compare_after"
RESTORE = "practice_version_restore"
DIFF_LEGEND = (
    "Deleted text is ~struck through~ and new text is *bold*. … marks unchanged text."
)
PAGE = 6
_CONTEXT = 60
_DIGITS = 7
_MAX_PIECES = 80
_PIECE_LIMIT = 2000
_STYLES = {
    DiffKind.SAME: None,
    DiffKind.REMOVED: RichTextElementParts.TextStyle(strike=True),
    DiffKind.ADDED: RichTextElementParts.TextStyle(bold=True),
}


def compare_view(
    practice: Practice,
    before: PracticeContent,
    *,
    first: int,
    fields: Sequence[str],
    themes: Mapping[str, str],
    offset: int = 0,
    may_restore: bool = False,
) -> View:
    """Show what changed between version ``first`` and the latest, field by field.

    Long unchanged passages are elided; both versions can be opened in full.
    """
    page = fields[offset : offset + PAGE]
    head = f"*Version {first} and version {practice.revision}*: "
    blocks: list[Content] = [
        head + ("changes are shown below." if fields else "no differences."),
        note(DIFF_LEGEND),
    ]
    for name in page:
        old = formatting.value(for_editing(before), name, themes)
        new = formatting.value(for_editing(practice.content), name, themes)
        blocks.append(diff_block(formatting.field(name), old, new))
    versions = {FIRST: replace(practice, revision=first), SECOND: practice}
    actions = [
        practice_buttons.button(f"Read version {version.revision}", action, version)
        for action, version in versions.items()
    ]
    if may_restore and not set(fields).isdisjoint(TEXT_FIELDS):
        label = f"Restore text of version {first}"
        actions.append(practice_buttons.button(label, RESTORE, versions[FIRST]))
    paging = pagination.paging_buttons((BEFORE, AFTER), offset, len(fields), size=PAGE)
    meta = forms.pack_metadata(
        {"i": practice.id, "f": first, "o": offset, "g": practice.sig_id}
    )
    return info_modal(
        f"{practice.ref}: changes", blocks, row(*actions), paging, meta=meta
    )


def parse_arguments(text: str) -> tuple[str, int | None]:
    """Parse the command's arguments: a practice and an optional version number.

    Raises:
        InvalidInputError: The version is not a number.
    """
    name, _, version = text.partition(" ")
    version = version.strip().lower().removeprefix("version").strip()
    if not version:
        return name, None
    if not (version.isascii() and version.isdecimal() and 0 < len(version) < _DIGITS):
        message = "Enter the version as a number, for example: /practice compare P-7 1"
        raise InvalidInputError({"version": message})
    return name, int(version)


def read_comparison(view: Mapping[str, Any]) -> tuple[int, int]:
    """Return the practice's id and the older version from the modal's metadata."""
    meta = forms.unpack_metadata(view)
    return meta["i"], meta["f"]


def diff_block(name: str, old: str, new: str) -> Block:
    """Return the differences between two texts, under the heading ``name``."""
    pieces = diff_texts(old, new)
    if len(pieces) > _MAX_PIECES:  # almost everything changed: show old, then new
        pieces = (DiffSegment(DiffKind.REMOVED, old), DiffSegment(DiffKind.ADDED, new))
    heading = RichTextElementParts.Text(
        text=f"{name}\n", style=RichTextElementParts.TextStyle(italic=True)
    )
    elements = [heading, *_texts(pieces)]
    return RichTextBlock(elements=[RichTextSectionElement(elements=elements)])


def _texts(pieces: Sequence[DiffSegment]) -> list[RichTextElementParts.Text]:
    texts: list[RichTextElementParts.Text] = []
    for index, piece in enumerate(pieces):
        text = piece.text
        if piece.change is DiffKind.SAME:
            text = _elide(text, is_first=index == 0, is_last=index + 1 == len(pieces))
        if piece.change is DiffKind.REMOVED and not text.endswith((" ", "\n")):
            text += " "  # separate it from the added word
        style = _STYLES[piece.change]
        for start in range(0, len(text), _PIECE_LIMIT):
            part = text[start : start + _PIECE_LIMIT]
            texts.append(RichTextElementParts.Text(text=part, style=style))
    return texts


def _elide(text: str, *, is_first: bool, is_last: bool) -> str:
    """Keep only the context next to a change."""
    head = "" if is_first else shorten(text, _CONTEXT)
    if len(text) <= 2 * _CONTEXT:
        return text
    tail = "" if is_last else text[-_CONTEXT:].partition(" ")[2]
    return f"{head or '…'}{' ' if head else ''}{tail}"
