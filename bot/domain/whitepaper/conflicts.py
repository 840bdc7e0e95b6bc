"""What an edited draft leaves over: a wait for a yes, two texts, remarks."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Annotated

from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.records import Column, Records
from bot.domain.text import digest, normalise
from bot.domain.whitepaper.comments import COMMENT_LIMIT
from bot.domain.whitepaper.losses import Loss
from bot.domain.whitepaper.roundtrip import Fate, GeneratedEdit, Plan
from bot.domain.whitepaper.sections import Kept

_WOULD_BE_LOST = (
    "You changed the text below, and it would be lost. Choose “My own text”, or empty "
    "the field."
)


class ImportState(StrEnum):
    """Where an edited draft stands."""

    PENDING = "pending"
    TAKEN = "taken"
    DISCARDED = "discarded"


class ConflictState(StrEnum):
    """Whether somebody chose, and what."""

    OPEN = "open"
    KEPT = "kept"
    TAKEN = "taken"


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperImport:
    """An edited draft as it came, with what its sender was shown of it.

    ``notes`` are what a Word file says beside its text: edits in assembled parts,
    tracked changes and comments. Its losses are stored among them (``as_note``).
    """

    id: int = 0
    person_id: int | None = None
    name: str
    text: str
    preview: str
    state: ImportState = ImportState.PENDING
    notes: Annotated[tuple[GeneratedEdit, ...], Records(GeneratedEdit)] = ()


def as_note(loss: Loss) -> GeneratedEdit:
    """Return a loss as it is stored: as a note that belongs to no section."""
    return GeneratedEdit(section="", said=loss.kind, before=loss.text)


def parted(notes: Sequence[GeneratedEdit]) -> tuple[list[GeneratedEdit], list[Loss]]:
    """Return the stored notes that are about sections, and those that are losses."""
    losses = [Loss(each.said, each.before) for each in notes if not each.section]
    return [each for each in notes if each.section], losses


@dataclass(frozen=True, slots=True, kw_only=True)
class Conflict:
    """Two texts of one section. ``section_id`` is None when it is not there any more.

    ``base`` is what both began with, ``edited`` what came in the file, ``current`` what
    the section said then, as its ``revision``.
    """

    id: int
    section_id: int | None
    key: Annotated[str, Column("section_key")]
    title: str
    fate: Fate
    base: str
    current: str
    edited: str
    revision: int
    state: ConflictState = ConflictState.OPEN
    version: int = 1

    def require_open(self) -> None:
        """Let an open conflict pass.

        Raises:
            InvalidTransitionError: somebody chose already.
        """
        if self.state is not ConflictState.OPEN:
            message = (
                f"Somebody chose a text for {self.title} already. Look at it: "
                f"/whitepaper section {self.key}"
            )
            raise InvalidTransitionError(message)


@dataclass(frozen=True, slots=True, kw_only=True)
class Choice:
    """Two texts, and what the section says today; None: it is out of the paper."""

    conflict: Conflict
    kept: Kept | None
    is_settled: bool = False

    @property
    def revision(self) -> int:
        """The revision that a chosen text replaces."""
        return self.kept.section.revision if self.kept else 0

    @property
    def current(self) -> str:
        """What the section says today."""
        return self.kept.body if self.kept else self.conflict.current


class Pick(StrEnum):
    """Which text somebody chose."""

    STORED = "stored"
    FROM_FILE = "file"
    MINE = "mine"


@dataclass(frozen=True, slots=True, kw_only=True)
class Chosen:
    """What somebody settled on, looking at revision ``base_revision``.

    ``body`` is what stands in the field for a text of their own.
    """

    conflict_id: int
    pick: Pick
    base_revision: int
    body: str = ""

    def text_of(self, choice: Choice) -> str:
        """Return the text that was chosen.

        Raises:
            InvalidInputError: they wrote one and chose another; it would be lost.
        """
        texts = {Pick.STORED: choice.current, Pick.FROM_FILE: choice.conflict.edited}
        is_own = self.body.strip() not in map(str.strip, ("", *texts.values()))
        if is_own and self.pick in texts:
            raise InvalidInputError({"choice": _WOULD_BE_LOST})
        return texts.get(self.pick, self.body)


def preview_of(plan: Plan) -> str:
    """Return what identifies a plan: another one would change other things."""
    said = [
        f"{edit.key} {edit.fate} {len(edit.result)} {edit.result} {edit.edited}"
        for edit in plan.bodies
    ]
    outline = [plan.title, plan.subtitle, *plan.order]
    outline += [edit.title for edit in plan.bodies if edit.chapter]
    text = "\0".join([plan.version, *said, plan.unplaced, *filter(None, outline)])
    return digest(text)


# More in one file is a search and replace; that is done in the records themselves.
MOST_REMARKS = 50
_RECORD = re.compile(r"[PRDM]-\d+")
_CUT = "\n… (the whole text is in the file)"


def remark(edit: GeneratedEdit, *, file_name: str) -> tuple[str, str]:
    """Return what a comment says of an edit, and the text it proposes."""
    if edit.said:
        about = f"\nAbout: {edit.before}" if edit.before else ""
        return _fitting(f"{edit.by} wrote in “{file_name}”:\n{edit.said}{about}"), ""
    name = edit.anchor.upper()
    about = f", {name}" if _RECORD.fullmatch(name) else ""
    line = f", line {edit.line}" if edit.line else ""
    head = f"Edited in {file_name}{line}{about}."
    if edit.by:
        head = f"{edit.by} suggests in “{file_name}”{about}."
    if not edit.after.strip():
        head += " This was taken out:"
    elif edit.before.strip():
        head += " Instead of:"
    return _fitting(f"{head}\n{edit.before}"), _fitting(edit.after)


def nonce(edit: GeneratedEdit, *, version: str) -> str:
    """Return what makes the same edit of the same edition one comment."""
    said = [version, edit.section, edit.anchor, edit.before, edit.after]
    said += filter(None, [edit.by, edit.said])
    return f"edit:{digest(repr(tuple(said)))}"


def _fitting(text: str) -> str:
    text = normalise(text)
    if len(text) <= COMMENT_LIMIT:
        return text
    return text[: COMMENT_LIMIT - len(_CUT)] + _CUT
