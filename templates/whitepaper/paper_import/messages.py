"""Slack views for importing into the paper: upload, preview and result."""

from collections.abc import Iterator, Sequence
from functools import partial

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.paper_import.conflicts import (
    Conflict,
    ImportDecision,
    ImportJournal,
    UndoneImport,
)
from bot.domain.whitepaper.paper_import.outline_changes import Aspect, is_outline_only
from bot.domain.whitepaper.paper_import.reimport import (
    EarlierFile,
    PaperImportPlan,
    RecordEdit,
)
from templates.common import buttons, forms
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    paragraph,
    row,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date
from templates.practices.comparison import DIFF_LEGEND
from templates.recommendations.modals import KIND_DESCRIPTIONS
from templates.whitepaper import contents as contents_views
from templates.whitepaper.paper_import import changes as import_changes
from templates.whitepaper.paper_import import previews as import_previews
from templates.whitepaper.paper_import.buttons import (
    ImportTarget,
    PreviewKind,
    target_button,
)
from templates.whitepaper.paper_import.conflicts import conflict_rows, new_conflict_rows

IMPORT = "whitepaper_import"
APPLY = "whitepaper_import_take"
SEND = "whitepaper_import_send"
# These show the preview again: without tracked changes, or with another page or answer.
UNTRACKED = "whitepaper_import_untracked"
PREVIOUS = "whitepaper_import_previous"
NEXT = "whitepaper_import_next"
KIND_ACTIONS = {kind: f"whitepaper_import_{kind.value}" for kind in ChangeKind}
COMPARE = "whitepaper_import_compare"
SEPARATE = "whitepaper_import_separate"
DISCARD = "whitepaper_import_discard"
SAVE_AS_COMMENTS = "whitepaper_import_remark"
UNDO = "whitepaper_import_undo"
FILE = "file"
_MAX_ITEMS = 8
_EXCERPT_LIMIT = 120
_NAME_LIMIT = 200
_TEXT_LIMIT = 2600
_UPLOAD_HELP = (
    "Upload an edited draft (comments and tracked changes are fine) or a paper that "
    "your group has already started. You'll see a preview first. If you aren't an "
    "editor, your changes go to the editors as suggestions."
)
_AS_COMMENTS = "Save as comments"
_NOT_IMPORTED = (
    "The file's tracked changes haven't been imported. You can save them as comments "
    "on their sections."
)
_UNDO_WARNING = (
    "Everything that this file changed goes back to how it was. Later edits and the "
    "comments are kept."
)


_APPLY_LABELS = {
    PreviewKind.EDITS: "Import",
    PreviewKind.TRACKED: "Import with tracked changes",
    PreviewKind.SUGGESTIONS: "Apply suggestions",
    PreviewKind.OUTLINE: "Approve",
}


def upload_modal(*, channel: str | None, sig_id: int) -> View:
    """Return the upload modal."""
    hint = "Word or Markdown. Send me a file over 10 MB in a direct message instead."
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
    sender: str = "",
    may_import: bool = True,
) -> Post:
    """Show a page of a file's changes, with buttons to import or discard them all.

    ``sender`` is the Slack id of a member who suggests them. Someone who may not import
    the changes can send them to the editors.
    """
    if may_import and (earlier := _unconfirmed_version(plan, target)):
        return _version_question(name, earlier, target, sender)
    head = f"*{mrkdwn(truncate(name, _NAME_LIMIT))}*{import_previews.summary(plan)}."
    if target.kind is PreviewKind.TRACKED:
        head += " This includes tracked changes."
    if sender and plan.is_outline_only:
        head = f"<@{sender}> suggests changes to the title or outline.\n{head}"
    elif sender:
        head = f"<@{sender}> suggests changes to the white paper.\n{head}"
    if is_refreshed:
        head = f"The paper has changed in the meantime. Please check again.\n{head}"
    remarks = [*_remarks(plan, may_import=may_import)]
    lines = map(mrkdwn, import_previews.lines(plan, limit=_MAX_ITEMS))
    titles = [f"• {mrkdwn(edit.title)}" for edit in plan.bodies]
    titles += [f"• {mrkdwn(record.title)}" for record in plan.records]
    text = truncate("\n".join([head, *remarks, *lines, *titles]), _TEXT_LIMIT)
    ask = partial(_kind_question, target) if may_import else lambda _: None
    pages = import_changes.pages(
        plan, ask, sig_id=target.sig_id if may_import else None
    )
    page = min(target.page, len(pages) - 1)
    has_texts = plan.bodies or plan.records or plan.generated or plan.knock_on
    content = [
        "\n".join(remarks),
        _versions(plan, target) if may_import else None,
        pages[page],
        forms.note(DIFF_LEGEND) if has_texts else None,
        _paging(target._replace(page=page), len(pages)),
    ]
    actions = _preview_buttons(plan, target) if may_import else _send(plan, target)
    return Post.of(head, content, row(*actions), text=text)


def _remarks(plan: PaperImportPlan, *, may_import: bool) -> Iterator[str]:
    if plan.changes_nothing and plan.unmapped:
        yield "I can't import any of these changes."
    elif plan.changes_nothing and not plan.generated:
        yield "There's nothing to import."
    elif plan.is_outline_only:
        yield "_These changes need your approval. The rest has already been imported._"
    if plan.conflicts and may_import:
        yield (
            "_Nothing will be overwritten. You can resolve conflicts after the import._"
        )
    is_kept = any(edit.is_comment for edit in plan.unmapped)
    if is_kept and may_import and not plan.changes_nothing:
        yield "_Edits that can't be imported will be kept as comments._"


def _unconfirmed_version(
    plan: PaperImportPlan, target: ImportTarget
) -> EarlierFile | None:
    if target.is_version_known or (plan.previous and plan.previous.is_same):
        return None
    return plan.candidate if plan.candidate and plan.candidate.is_likely else None


def _version_question(
    name: str, earlier: EarlierFile, target: ImportTarget, sender: str
) -> Post:
    """Ask before the preview, as either wrong guess would lose or repeat text."""
    new, old = (mrkdwn(truncate(each, _NAME_LIMIT)) for each in (name, earlier.name))
    source = f" from <@{sender}>" if sender else ""
    target = target._replace(is_version_known=True)
    linked = target._replace(previous_id=earlier.import_id)
    return Post.of(
        f"Is *{new}*{source} a new version of *{old}*, which is already imported?",
        forms.note(
            "A new version was made by editing that file, and can reverse its edits. "
            "With a separate file, the edits in both are kept. A preview comes next."
        ),
        target_button("It's a new version", COMPARE, linked),
        target_button("It's a separate file", SEPARATE, target),
    )


def _versions(plan: PaperImportPlan, target: ImportTarget) -> Content:
    """Offer to compare the file with an earlier version, or not to."""
    is_linked = plan.previous and target.is_version_known
    target = target._replace(is_version_known=True)
    if plan.candidate and not is_linked:
        name = mrkdwn(truncate(plan.candidate.name, _NAME_LIMIT))
        target = target._replace(previous_id=plan.candidate.import_id)
        return section(
            f"Is this a new version of *{name}*, which has already been imported? "
            "If not, the edits in both files are kept.",
            target_button("It's a new version", COMPARE, target),
        )
    if plan.previous and not plan.previous.is_same:
        name = mrkdwn(truncate(plan.previous.name, _NAME_LIMIT))
        return section(
            f"I'm treating this as a new version of *{name}*.",
            target_button("It's a separate file", COMPARE, target),
        )
    return None


def _kind_question(target: ImportTarget, record: RecordEdit) -> Iterator[Content]:
    """Ask whether a recommendation's new wording changes its substance."""
    chosen = target.answers.get(record.anchor, record.suggested_kind)
    yield (
        f"Is the change to {record.anchor.upper()} editorial or a change of substance? "
        f"_{KIND_DESCRIPTIONS[str(chosen)]}_"
    )
    choices = []
    for kind, action_id in KIND_ACTIONS.items():
        label = f"✓ {kind.word}" if kind is chosen else kind.word
        answered = target._replace(answers={**target.answers, record.anchor: kind})
        choices.append(target_button(label, action_id, answered))
    yield row(*choices)


def _paging(target: ImportTarget, total: int) -> Iterator[Content]:
    if total == 1:
        return
    yield forms.note(f"Page {target.page + 1} of {total}. The import covers all pages.")
    steps = {PREVIOUS: ("Previous page", -1), NEXT: ("Next page", 1)}
    yield row(
        *(
            target_button(label, action_id, target._replace(page=target.page + step))
            for action_id, (label, step) in steps.items()
            if 0 <= target.page + step < total
        )
    )


def _preview_buttons(
    plan: PaperImportPlan, target: ImportTarget
) -> Iterator[ButtonElement]:
    if not plan.changes_nothing:
        yield target_button(_APPLY_LABELS[target.kind], APPLY, target, style="primary")
    if target.untracked_id:
        untracked = ImportTarget(target.untracked_id, target.sig_id)
        yield target_button("Leave out tracked changes", UNTRACKED, untracked)
    # Importing saves the comments anyway.
    if plan.has_suggestions or (plan.changes_nothing and plan.comments):
        yield target_button(_AS_COMMENTS, SAVE_AS_COMMENTS, target)
    if not plan.changes_nothing:
        label = "Decline" if plan.is_outline_only else "Discard"
        yield target_button(label, DISCARD, target)


def _send(plan: PaperImportPlan, target: ImportTarget) -> Iterator[ButtonElement]:
    if plan.generated or not plan.changes_nothing:
        yield target_button("Send to the editors", SEND, target, style="primary")


def suggestions_sent(name: str) -> Post:
    """Confirm that a member's changes have been passed on."""
    return paragraph(
        f"I've sent your changes in *{mrkdwn(name)}* to the editors as suggestions."
    )


def import_result(
    plan: PaperImportPlan,
    conflicts: Sequence[Conflict],
    target: ImportTarget,
    *,
    is_repeated: bool = False,
) -> Post:
    """Report what was imported, with buttons to resolve any conflicts or undo it."""
    if is_repeated or (plan.changes_nothing and not plan.generated):
        return Post.of(
            "This file has already been imported.",
            conflict_rows(conflicts, target.sig_id),
        )
    text = f"*Imported:* {import_previews.change_counts(plan)}."
    steps = []
    if plan.unplaced:
        text += (
            " Text that doesn't belong to a section is in *Unplaced text*. Move or "
            "delete it before you publish."
        )
        steps.append(_command_button("Edit unplaced text", "edit unplaced", 1, target))
    if any(change.aspect is Aspect.LEFT_OUT for change in plan.changes):
        steps.append(contents_views.open_button(target.sig_id))
    if plan.is_saved:
        text += " It will be in the next draft."
        steps.insert(0, _command_button("Create draft", "draft", 0, target))
    if not plan.changes_nothing:
        steps.append(_undo_button(ImportTarget(target.id, target.sig_id)))
    text = "\n• ".join([text, *import_previews.outcome(plan, target.answers)])
    passed_on = {edit.key for edit in import_previews.passed_to_chair(plan)}
    conflicts = [conflict for conflict in conflicts if conflict.key not in passed_on]
    save_prompt: Content = None
    if plan.has_suggestions:
        save_prompt = [
            _NOT_IMPORTED,
            target_button(_AS_COMMENTS, SAVE_AS_COMMENTS, target),
        ]
    return Post.of(
        truncate(text, _TEXT_LIMIT),
        steps,
        import_changes.fixes(plan, target.sig_id),
        save_prompt,
        new_conflict_rows(plan.conflicts, conflicts, target.sig_id),
    )


def _undo_button(target: ImportTarget) -> ButtonElement:
    confirm = Confirm("Undo this import?", _UNDO_WARNING, "Undo import", "Cancel")
    return target_button("Undo import", UNDO, target, confirm=confirm)


def recent_imports(journals: Sequence[ImportJournal], sig_id: int) -> Post:
    """List the latest imports, each with a button to undo it."""
    if not journals:
        return paragraph("There's no import that you can undo.")
    rows = (
        section(
            _journal_line(journal),
            _undo_button(ImportTarget(journal.import_id, sig_id)),
        )
        for journal in journals
    )
    return Post.of("*Recent imports*, newest first", rows)


def _journal_line(journal: ImportJournal) -> str:
    name = f"*{mrkdwn(truncate(journal.file_name, _NAME_LIMIT))}*"
    if is_outline_only(journal.changes):
        name += " (title and outline)"
    return f"{name}, uploaded on {long_date(journal.uploaded_at.date())}"


def import_undone(undone: UndoneImport, target: ImportTarget) -> Post:
    """Confirm that an import has been undone, and name what had to stay."""
    text = truncate(mrkdwn(import_previews.undone_text(undone)), _TEXT_LIMIT)
    return paragraph(text, _command_button("Create draft", "draft", 0, target))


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


def decision_message(decision: ImportDecision) -> Post:
    """Tell a file's sender whether their changes were applied."""
    what = "changes to the title or outline" if decision.is_outline else "suggestions"
    outcome = "accepted" if decision.is_applied else "declined"
    name = mrkdwn(truncate(decision.name, _NAME_LIMIT))
    text = f"Your {what} in *{name}* have been {outcome}"
    if decision.is_partial and decision.is_outline:
        text += ", except where someone else had made a change in the meantime"
    elif decision.is_partial:
        text += ", except those to the title or outline, which the chair will decide"
    return paragraph(f"{text}.")


def discarded(name: str, kind: PreviewKind = PreviewKind.EDITS) -> Post:
    """Confirm that an import was discarded."""
    if kind is PreviewKind.OUTLINE:
        return paragraph(
            f"The title and outline stay as they are. The rest of *{mrkdwn(name)}* "
            "is still imported, including any deletions. To reverse that too, use "
            "`/whitepaper undo`."
        )
    return paragraph(f"*{mrkdwn(name)}* has been discarded. Nothing was changed.")


def _command_button(
    text: str, words: str, index: int, target: ImportTarget
) -> ButtonElement:
    command = f"/whitepaper {words}"
    return buttons.button(
        text, buttons.INTENT_ACTIONS[index], target.sig_id, argument=command
    )
