"""Slack views for corrections to a practice: the author's message and objections."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.practices import Practice
from bot.domain.practices.corrections import (
    OBJECTION_LIMIT,
    UNDO_BATCH,
    CorrectionState,
    CorrectionView,
)
from bot.domain.practices.excerpts import for_editing
from templates.common import forms
from templates.common.button_values import read_number, split
from templates.common.forms import RecordModalState, note
from templates.common.messages import (
    Content,
    Post,
    button,
    pack_lines,
    paragraph,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.practices import buttons as practice_buttons
from templates.practices import formatting
from templates.practices.comparison import DIFF_LEGEND, diff_block

OBJECT = "practice_correction_object"
OBJECTION_MODAL = "practice_correction_objection"
RESTORE = "practice_correction_restore"
KEEP = "practice_correction_keep"
REASON = "reason"
# Slack allows 50 blocks in a message, and rejects one with much more text than this.
_MAX_BLOCKS = 46
_MAX_DIFF_LENGTH = 9000
# They follow from the region's name, which is shown.
_REGION_CODES = {"nuts", "nuts_version"}


class CorrectionTarget(NamedTuple):
    """The correction that a button refers to, and its group."""

    id: int
    sig_id: int

    def __str__(self) -> str:
        return f"{self.id}:{self.sig_id}"


def read_target(value: str) -> CorrectionTarget:
    """Decode a button's value."""
    correction_id, sig_id = split(value, 2)
    return CorrectionTarget(read_number(correction_id), read_number(sig_id))


def author_message(views: Sequence[CorrectionView]) -> Post:
    """Show an author everything that one file changed in their practices."""
    what = f"{len(views)} of your practices" if views[1:] else "your practice"
    if views and views[0].correction.batch.startswith(UNDO_BATCH):
        head = (
            f"The white paper's editors have undone a set of changes to {what}. "
            "Any later edits have been kept."
        )
        return Post.of(head, pack_lines(map(_undone_line, views)))
    head = (
        f"The white paper's editors have changed the wording of {what}. If you're "
        "happy with it, there's nothing to do."
    )
    return Post.of(head, note(DIFF_LEGEND), _author_rows(views))


def _undone_line(view: CorrectionView) -> str:
    suffix = " (an edit awaits approval)" if view.practice.has_pending_revision else ""
    return f"• *{_name(view.practice)}*{suffix}"


def _author_rows(views: Sequence[CorrectionView]) -> Iterator[Content]:
    """Yield a row for each practice, with its differences as long as there is room."""
    spare_blocks = _MAX_BLOCKS - len(views)
    spare_length = _MAX_DIFF_LENGTH
    for view in views[:_MAX_BLOCKS]:
        diffs = differences(view)
        length = sum(len(str(diff.to_dict())) for diff in diffs)
        fits = len(diffs) <= spare_blocks and length <= spare_length
        label = "Object" if fits else "See changes"
        if views[1:]:
            label += f" ({view.practice.ref})"
        yield section(f"*{_name(view.practice)}*", _button(label, OBJECT, view))
        if fits:
            spare_blocks -= len(diffs)
            spare_length -= length
            yield diffs
    if rest := views[_MAX_BLOCKS:]:
        refs = ", ".join(view.practice.ref for view in rest)
        yield (
            f"Also changed: {refs}. To see the changes or restore your text, use "
            f"`/practice compare {rest[0].practice.ref}`."
        )


def differences(view: CorrectionView) -> list[Block]:
    """Return a block for each field that a correction changed."""
    names = [name for name in view.fields if name not in _REGION_CODES]
    return [
        diff_block(
            formatting.field(name),
            formatting.value(for_editing(view.before), name, {}),
            formatting.value(for_editing(view.after), name, {}),
        )
        for name in names or view.fields
    ]


def objection_modal(view: CorrectionView, state: RecordModalState) -> View:
    """Return the form in which an author sees the differences and objects."""
    intro = (
        "If you object, the chair will decide whether to restore your wording of "
        f"*{_name(view.practice)}*."
    )
    reason = forms.text(
        REASON,
        "What's wrong with the changes?",
        view.correction.objection,
        limit=OBJECTION_LIMIT,
        lines=True,
    )
    meta = state.meta() | {"g": view.correction.sig_id}
    content: list[Content] = [intro, note(DIFF_LEGEND), differences(view), reason]
    return forms.modal(
        OBJECTION_MODAL, meta, content, title="Editors' changes", submit="Object"
    )


def objection_sent(view: CorrectionView) -> Post:
    """Confirm an objection to its author."""
    return paragraph(
        f"Your objection to the changes in {view.practice.ref} has been sent to the "
        "chair. I'll let you know the decision."
    )


def objection_text(view: CorrectionView) -> str:
    """Describe an objection for the chair."""
    text = f"The author objects to the editors' changes in *{_name(view.practice)}*"
    reason = truncate(" ".join(view.correction.objection.split()), OBJECTION_LIMIT)
    return f"{text}: “{mrkdwn(reason)}”" if reason else f"{text}."


def objection_buttons(view: CorrectionView) -> list[ButtonElement]:
    """Return the chair's buttons for an objection."""
    return [
        _compare_button(view),
        _button("Restore earlier version", RESTORE, view),
        _button("Keep the changes", KEEP, view),
    ]


def objection_message(view: CorrectionView) -> Post:
    """Ask the chair to decide on an objection, unless someone already has."""
    if view.correction.state is not CorrectionState.OBJECTED:
        return decision(view)
    return Post.of(objection_text(view), objection_buttons(view))


def decision(view: CorrectionView) -> Post:
    """Report the decision on an objection, to the author or to the chair."""
    name = f"*{_name(view.practice)}*"
    is_restored = view.correction.state is CorrectionState.RESTORED
    if is_restored and view.is_reversed:
        text = f"The earlier wording of {name} has been restored."
    elif is_restored:
        text = (
            f"The earlier wording of {name} has been restored where possible. Later "
            "edits have been kept, so please check the text."
        )
    else:
        text = f"The chair has decided to keep the editors' changes in {name}."
    return paragraph(text, practice_buttons.edit(view.practice))


def text_restored(practice: Practice, revision: int) -> str:
    """Confirm that an earlier version's text has been saved again."""
    text = f"The text of version {revision} has been restored in {practice.ref}."
    if practice.has_pending_revision:
        return f"{text} It will be printed once it has been accepted."
    return text


def _name(practice: Practice) -> str:
    return f"{practice.ref} {mrkdwn(practice.content.title)}"


def _compare_button(view: CorrectionView) -> ButtonElement:
    practice = view.practice
    earlier = view.correction.revision - 1
    target = practice_buttons.PracticeTarget(
        practice_id=practice.id, revision=earlier, sig_id=practice.sig_id
    )
    return button("Show changes", practice_buttons.COMPARE, target)


def _button(text: str, action_id: str, view: CorrectionView) -> ButtonElement:
    target = CorrectionTarget(view.correction.id, view.correction.sig_id)
    return button(text, action_id, target)
