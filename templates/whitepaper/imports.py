"""Slack views for importing into the paper: upload, preview and conflicts."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.whitepaper.conflicts import (
    Conflict,
    ConflictResolution,
    ConflictSide,
    ConflictView,
)
from bot.domain.whitepaper.diff import changed_ranges
from bot.domain.whitepaper.markers import MAX_BYTES
from bot.domain.whitepaper.reimport import MergeOutcome, PaperImportPlan
from bot.domain.whitepaper.sections import FORM_LIMIT
from templates.common import buttons, forms
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Content,
    Post,
    button,
    pack_lines,
    paragraph,
    read_value,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count
from templates.whitepaper import import_previews as previews

IMPORT = "whitepaper_import"
APPLY = "whitepaper_import_take"
DISCARD = "whitepaper_import_discard"
SAVE_AS_COMMENTS = "whitepaper_import_remark"
RESOLVE = "whitepaper_settle"
RESOLVE_MODAL = "whitepaper_settle_form"
FILE = "file"
CHOICE = "choice"
BODY = "body"
_CHANGED = (
    ":warning: Someone has just edited this section. The comparison below has been "
    "updated, and your text is still there."
)
_MAX_ITEMS = 8
_EXCERPT_LIMIT = 120
_TEXT_LIMIT = 2600
_UPLOAD_HELP = (
    "Upload an edited draft (comments and tracked changes are fine) or a paper that "
    "your group has already started. You'll see a preview first."
)
_AS_COMMENTS = "Save as comments"
_NOT_IMPORTED = (
    "Suggestions and edits to automatic text haven't been imported. You can save them "
    "as comments on their sections."
)
_MAX_SECTIONS = 20  # per message


class ImportTarget(NamedTuple):
    """The import or conflict that a button refers to, and its group."""

    id: int
    sig_id: int


def upload_modal(*, channel: str | None, sig_id: int) -> View:
    """Return the upload modal."""
    hint = f"Word or Markdown, up to {MAX_BYTES // 1_000_000} MB."
    extensions = ("docx", "md", "markdown", "txt")
    file = forms.file_input(FILE, "File", extensions, hint=hint, required=True)
    meta = {"c": channel, "g": sig_id}
    return forms.modal(
        IMPORT, meta, _UPLOAD_HELP, file, title="Import text", submit="Preview"
    )


def preview(
    name: str,
    plan: PaperImportPlan,
    target: ImportTarget,
    *,
    is_refreshed: bool = False,
) -> Post:
    """Show a file's changes, with buttons to import or discard them."""
    head = f"*{mrkdwn(truncate(name, _EXCERPT_LIMIT))}*{previews.summary(plan)}."
    if is_refreshed:
        head = f"The paper has changed in the meantime. Please check again.\n{head}"
    lines = [mrkdwn(line) for line in previews.lines(plan, limit=_MAX_ITEMS)]
    if plan.changes_nothing:
        lines.append("There's nothing to import.")
    if plan.conflicts:
        lines.append(
            "_Nothing will be overwritten. You can resolve conflicts after the import._"
        )
    text = truncate("\n".join([head, *lines]), _TEXT_LIMIT)
    content = pack_lines(lines)[:_MAX_SECTIONS]
    return Post.of(head, content, _preview_buttons(plan, target), text=text)


def _preview_buttons(
    plan: PaperImportPlan, target: ImportTarget
) -> Iterator[ButtonElement]:
    if not plan.changes_nothing:
        yield _button("Import", APPLY, target, style="primary")
    if plan.generated:
        yield _button(_AS_COMMENTS, SAVE_AS_COMMENTS, target)
    if not plan.changes_nothing:
        yield _button("Discard", DISCARD, target)


def import_result(
    plan: PaperImportPlan, conflicts: Sequence[Conflict], target: ImportTarget
) -> Post:
    """Report what was imported, with buttons to resolve any conflicts."""
    text = f"*Imported:* {previews.change_counts(plan)}."
    steps = []
    if plan.unplaced:
        text += (
            " Text that doesn't belong to a section is in *Unplaced text*. Move or "
            "delete it before you publish."
        )
        steps.append(_command_button("Edit unplaced text", "edit unplaced", 1, target))
    if plan.clean_edits or plan.unplaced or plan.title:
        text += " It will be in the next draft."
        steps.insert(0, _command_button("Create draft", "draft", 0, target))
    save_prompt = (
        (_NOT_IMPORTED, _button(_AS_COMMENTS, SAVE_AS_COMMENTS, target))
        if plan.generated
        else ()
    )
    return Post.of(text, steps, save_prompt, _conflict_rows(conflicts, target.sig_id))


def comments_saved(titles: Sequence[str], skipped: int) -> Post:
    """Report which sections received comments."""
    if not titles:
        return paragraph("There are no suggestions left to save.")
    names = ", ".join(
        mrkdwn(truncate(title, _EXCERPT_LIMIT)) for title in titles[:_MAX_ITEMS]
    )
    if len(titles) > _MAX_ITEMS:
        names += f" and {len(titles) - _MAX_ITEMS} more"
    text = f"Saved as comments on {names}. View them with `/whitepaper comments`."
    if skipped:
        text += (
            f" Another {skipped} are only in the file. Please make those changes in "
            "the group's records."
        )
    return paragraph(text)


def discarded(name: str) -> Post:
    """Confirm that an import was discarded."""
    return paragraph(f"*{mrkdwn(name)}* has been discarded. Nothing was changed.")


def conflict_list(conflicts: Sequence[Conflict], sig_id: int) -> Post:
    """List the sections with unresolved conflicts."""
    if not conflicts:
        return paragraph("There are no conflicts to resolve.")
    text = (
        f"*{count(len(conflicts), 'section has', 'sections have')} conflicting "
        "versions*"
    )
    return Post.of(text, _conflict_rows(conflicts, sig_id))


def conflict_modal(
    view: ConflictView, *, channel: str | None, sig_id: int, own_text: str | None = None
) -> View:
    """Return the modal that compares two versions and asks which to keep.

    ``own_text`` is the user's text, if the modal is shown again because the section has
    changed.
    """
    conflict, current, is_in_paper = view.conflict, view.current, bool(view.stored)
    fits = max(len(current), len(conflict.edited)) <= FORM_LIMIT
    blocks: list[Content] = ["" if own_text is None else _CHANGED]
    blocks.append(_conflict_reason(conflict, is_in_paper=is_in_paper))
    blocks.append(f"```{_difference(current, conflict.edited)}```")
    options: dict[str, str] = {ConflictSide.STORED: "The version in Slack (-)"}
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
        text = conflict.edited if own_text is None else own_text
        hint = (
            "Used if you select “My own text”. It starts as a copy of the file's "
            "version."
        )
        blocks.append(
            forms.text(
                BODY, "My own text", text, limit=FORM_LIMIT, hint=hint, lines=True
            )
        )
    state = RecordModalState(
        channel=channel, record_id=conflict.id, version=view.revision
    )
    meta = state.meta() | {"g": sig_id}
    return forms.modal(RESOLVE_MODAL, meta, blocks, title="Resolve conflict")


def read_resolution(view: Mapping[str, Any]) -> ConflictResolution:
    """Parse the submitted conflict modal."""
    state, values = RecordModalState.read(view), forms.read_values(view)
    return ConflictResolution(
        conflict_id=state.record_id,
        side=ConflictSide(str(values.get(CHOICE))),
        base_revision=state.version,
        body=str(values.get(BODY) or ""),
    )


def conflict_resolved(title: str) -> Post:
    """Confirm that a conflict has been resolved."""
    return paragraph(f"Saved. The conflict in {mrkdwn(title)} has been resolved.")


def read_target(value: str) -> ImportTarget:
    """Return the import or conflict id and the group id in a button's value."""
    payload = read_value(value)
    return ImportTarget(int(payload.get("i", 0)), int(payload.get("g", 0)))


def _conflict_reason(conflict: Conflict, *, is_in_paper: bool) -> str:
    title = f"*{mrkdwn(conflict.title)}*"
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
        f"The same lines of {title} were edited in Slack and in the file. Nothing has "
        "been overwritten. Choose one version or combine them."
    )


def _difference(current: str, edited: str) -> str:
    """Return the differing lines of the stored text (-) and the file (+)."""
    old, new = current.split("\n"), edited.split("\n")
    lines = list[str]()
    for start, end, new_start, new_end in changed_ranges(old, new):
        lines += [f"- {line}" for line in old[start:end] if line.strip()]
        lines += [f"+ {line}" for line in new[new_start:new_end] if line.strip()]
    text = "\n".join(lines).replace("```", "'''")
    return truncate(mrkdwn(text), _TEXT_LIMIT) or "(only blank lines differ)"


def _conflict_rows(conflicts: Sequence[Conflict], sig_id: int) -> Iterator[Content]:
    for conflict in conflicts[:_MAX_ITEMS]:
        yield f"*{mrkdwn(conflict.title)}* {previews.OUTCOME_LABELS[conflict.fate]}."
        yield _button("Resolve conflict", RESOLVE, ImportTarget(conflict.id, sig_id))
    if len(conflicts) > _MAX_ITEMS:
        yield f"and {len(conflicts) - _MAX_ITEMS} more (`/whitepaper conflicts`)"


def _command_button(
    text: str, words: str, index: int, target: ImportTarget
) -> ButtonElement:
    command = f"/whitepaper {words}"
    return buttons.button(
        text, buttons.INTENT_ACTIONS[index], target.sig_id, argument=command
    )


def _button(
    text: str, action_id: str, target: ImportTarget, *, style: str | None = None
) -> ButtonElement:
    value = forms.pack_metadata({"i": target.id, "g": target.sig_id})
    return button(text, action_id, value, style=style)
