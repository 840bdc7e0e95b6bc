"""Slack views for choosing between two versions of a text after an import."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.comparing.diff import changed_ranges
from bot.domain.common.text import digest
from bot.domain.recommendations.amendments import KIND_FIELD, ChangeKind
from bot.domain.whitepaper.paper_import.conflicts import (
    Conflict,
    ConflictResolution,
    ConflictSide,
    ConflictView,
)
from bot.domain.whitepaper.paper_import.record_fields import RATIONALE, RECOMMENDATION
from bot.domain.whitepaper.paper_import.reimport import BodyEdit
from bot.domain.whitepaper.sections import FORM_LIMIT
from bot.domain.whitepaper.states import MergeOutcome
from templates.common import forms
from templates.common.button_values import ButtonValue
from templates.common.buttons import command_button
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Content,
    Post,
    button,
    paragraph,
    row,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count
from templates.practices.comparison import diff_block
from templates.recommendations.modals import kind_input
from templates.whitepaper.paper_import import items as import_items
from templates.whitepaper.paper_import.buttons import ImportTarget, target_button
from templates.whitepaper.paper_import.changes import other_author, short_diff

RESOLVE = "whitepaper_settle"
RESOLVE_MODAL = "whitepaper_settle_form"
KEEP_SAVED = "whitepaper_settle_saved"
USE_FILE = "whitepaper_settle_file"
CHOICE = "choice"
BODY = "body"
_MAX_ITEMS = 8
_TEXT_LIMIT = 2600
# Eight diffs of this length fit into one message.
_DIFF_LIMIT = 900
_CHECKSUM_DIGITS = 12
_CHANGED = (
    ":warning: Someone has just edited this section. The comparison below has been "
    "updated, and your text is still there."
)


class SideButton(ButtonValue, template="{sig_id}:{conflict_id}:{side}:{checksum}"):
    """Chooses a version; ``checksum`` is that of the saved text that was shown."""

    sig_id: int
    conflict_id: int
    side: ConflictSide
    checksum: str

    def is_valid(self) -> bool:
        """Whether it chooses one of the two texts."""
        return self.side is not ConflictSide.MINE

    def resolution(self, view: ConflictView) -> ConflictResolution | None:
        """Return the choice, unless the saved text has changed since it was shown."""
        if not view.is_in_paper or _checksum(view.current) != self.checksum:
            return None
        return ConflictResolution(
            conflict_id=self.conflict_id, side=self.side, base_revision=view.revision
        )


def _checksum(text: str) -> str:
    return digest(text.strip())[:_CHECKSUM_DIGITS]


def purpose_suggested(data: tuple[Conflict, int]) -> Post:
    """Ask the chair to decide on an editor's new wording of the group's purpose."""
    conflict, sig_id = data
    return Post.of(
        "An editor has reworded the group's purpose in a draft of the white paper. "
        "Only the chair or secretariat can change it.",
        diff_block(conflict.title, conflict.current, conflict.edited),
        target_button("Choose a version", RESOLVE, ImportTarget(conflict.id, sig_id)),
    )


def conflict_list(conflicts: Sequence[Conflict], sig_id: int) -> Post:
    """List the sections with unresolved conflicts."""
    if not conflicts:
        return paragraph("There are no conflicts to resolve.")
    text = f"*{count(len(conflicts), 'text has', 'texts have')} conflicting versions*"
    return Post.of(text, conflict_rows(conflicts, sig_id))


def conflict_modal(
    view: ConflictView, *, channel: str | None, sig_id: int, own_text: str | None = None
) -> View:
    """Return the modal that compares two versions and asks which to keep.

    ``own_text`` is the user's text, if the modal is shown again because the section has
    changed.
    """
    conflict = view.conflict
    current = view.current
    from_file = view.from_file
    is_in_paper = view.is_in_paper
    fits = max(len(current), len(from_file)) <= FORM_LIMIT
    blocks: list[Content] = ["" if own_text is None else _CHANGED]
    reason = _conflict_reason(conflict, is_in_paper=is_in_paper)
    blocks.append(f"{reason} {other_author(view.other)}".strip())
    blocks.append(f"```{_difference(current, from_file)}```")
    options: dict[str, str] = {ConflictSide.STORED: "The saved version (-)"}
    if is_in_paper:
        options[ConflictSide.FROM_FILE] = "The version in the file (+)"
    if is_in_paper and fits:
        options[ConflictSide.MINE] = "My own text (below)"
    chosen = ConflictSide.STORED if own_text is None else [*options][-1]
    blocks.append(
        forms.radios(
            CHOICE, "Which version do you want to keep?", options, chosen, required=True
        )
    )
    if ConflictSide.MINE in options:
        text = from_file if own_text is None else own_text
        hint = (
            "Used if you select “My own text”. It starts as a copy of the file's "
            "version."
        )
        blocks.append(
            forms.text(
                BODY, "My own text", text, limit=FORM_LIMIT, hint=hint, lines=True
            )
        )
    if _is_wording(conflict) and is_in_paper:
        blocks.append(kind_input("Not needed if you keep the saved version."))
    state = RecordModalState(
        channel=channel, record_id=conflict.id, version=view.revision
    )
    meta = state.meta() | {"g": sig_id}
    return forms.modal(RESOLVE_MODAL, meta, blocks, title="Resolve conflict")


def _is_wording(conflict: Conflict) -> bool:
    """Whether a conflict is about the words of a recommendation that clusters back."""
    key = conflict.field
    return bool(key and key.record.kind == RECOMMENDATION and key.name != RATIONALE)


def read_resolution(view: Mapping[str, Any]) -> ConflictResolution:
    """Parse the submitted conflict modal."""
    state = RecordModalState.read(view)
    values = forms.read_values(view)
    return ConflictResolution(
        conflict_id=state.record_id,
        side=ConflictSide(str(values.get(CHOICE))),
        base_revision=state.version,
        body=str(values.get(BODY) or ""),
        kind=ChangeKind(values[KIND_FIELD]) if values.get(KIND_FIELD) else None,
    )


def conflict_resolved(title: str) -> Post:
    """Confirm that a conflict has been resolved."""
    return paragraph(f"Saved. The conflict in {mrkdwn(title)} has been resolved.")


def _conflict_reason(conflict: Conflict, *, is_in_paper: bool) -> str:
    title = f"*{mrkdwn(conflict.title)}*"
    if conflict.field and not is_in_paper:
        return f"{title} is no longer in the paper, so it can't be changed."
    if conflict.field:
        reason = import_items.held_reason(
            conflict.field, conflict.fate, conflict.edited
        )
        return f"The file's version of {title} hasn't been saved. {reason}"
    if not is_in_paper:
        return (
            f"{title} has been removed from the paper. Leave it out, or ask the chair "
            "to restore it (`/whitepaper outline`) and then choose a version."
        )
    if conflict.fate is MergeOutcome.LOCKED:
        return (
            f"{title} was locked when the draft was imported. To use the file's "
            "version, ask the chair to unlock the section first."
        )
    if not conflict.base:
        return f"{title} already has text, and the file has a different version."
    return (
        f"The file edits words in {title} that have been changed since its draft. "
        "Nothing has been overwritten. Choose one version or combine them."
    )


def _difference(current: str, edited: str) -> str:
    """Return the differing lines of the stored text (-) and the file (+)."""
    old = current.split("\n")
    new = edited.split("\n")
    lines = list[str]()
    for start, end, new_start, new_end in changed_ranges(old, new):
        lines += [f"- {line}" for line in old[start:end] if line.strip()]
        lines += [f"+ {line}" for line in new[new_start:new_end] if line.strip()]
    text = "\n".join(lines).replace("```", "'''")
    return truncate(mrkdwn(text), _TEXT_LIMIT) or "(only blank lines differ)"


def conflict_rows(conflicts: Sequence[Conflict], sig_id: int) -> Iterator[Content]:
    """Yield a line and a button for each conflict."""
    for conflict in conflicts[:_MAX_ITEMS]:
        title = f"*{mrkdwn(conflict.title)}*"
        if key := conflict.field:
            reason = import_items.held_reason(key, conflict.fate, conflict.edited)
            yield f"{title}: {reason}"
        else:
            yield f"{title} {import_items.OUTCOME_LABELS[conflict.fate]}."
        yield target_button(
            "Resolve conflict", RESOLVE, ImportTarget(conflict.id, sig_id)
        )
    if len(conflicts) > _MAX_ITEMS:
        yield f"and {len(conflicts) - _MAX_ITEMS} more (`/whitepaper conflicts`)"


def new_conflict_rows(
    edits: Sequence[BodyEdit], conflicts: Sequence[Conflict], sig_id: int
) -> Iterator[Content]:
    """Yield the conflicts that these edits have caused, and count the others."""
    by_text = {(edit.key, edit.edited): edit for edit in edits}
    shown = [c for c in conflicts if (c.key, c.edited) in by_text][:_MAX_ITEMS]
    for conflict in shown:
        yield _choice(conflict, by_text[conflict.key, conflict.edited], sig_id)
    if others := len(conflicts) - len(shown):
        yield f"The paper has {count(others, 'other open conflict')}."
        yield command_button("View conflicts", "/whitepaper conflicts", sig_id)


def _choice(conflict: Conflict, edit: BodyEdit, sig_id: int) -> Content:
    """Show both versions with a button for each, unless the choice needs the form."""
    item = import_items.conflict_item(edit)
    diff = short_diff(item.changes[0], limit=_DIFF_LIMIT)
    is_invalid = conflict.field and conflict.field.field.problem(conflict.edited)
    is_held = conflict.fate is not MergeOutcome.CONFLICT
    if diff is None or is_invalid or is_held or _is_wording(conflict):
        return conflict_rows([conflict], sig_id)
    value = partial(
        SideButton,
        sig_id=sig_id,
        conflict_id=conflict.id,
        checksum=_checksum(edit.result),
    )
    return [
        f"*{mrkdwn(item.heading)}*\nThe saved version is ~struck through~ and the "
        f"file's is *bold*. {other_author(edit.other)}".strip(),
        diff,
        row(
            button("Keep saved version", KEEP_SAVED, value(side=ConflictSide.STORED)),
            button("Use file's version", USE_FILE, value(side=ConflictSide.FROM_FILE)),
            target_button("Combine them", RESOLVE, ImportTarget(conflict.id, sig_id)),
        ),
    ]
