"""The items of an import's preview: all that it saves, and all that it leaves."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from bot.domain.whitepaper.automatic_text.commentary import TABLE, written
from bot.domain.whitepaper.paper_import.conflicts import MAX_IMPORTED_COMMENTS
from bot.domain.whitepaper.paper_import.outline_changes import Aspect, OutlineChange
from bot.domain.whitepaper.paper_import.record_fields import PURPOSE, FieldKey
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    ChangeAuthor,
    Finding,
    GeneratedEdit,
    PaperImportPlan,
    RecordEdit,
)
from bot.domain.whitepaper.states import MergeOutcome
from templates.whitepaper.documents.plain_text import is_citation_line, plain_lines
from templates.whitepaper.paper_import.findings import Fix, advice_for

OUTCOME_LABELS = {
    MergeOutcome.CHANGED: "has changes",
    MergeOutcome.MERGED: "has changes, merged with those made since the draft",
    MergeOutcome.CONFLICT: "has a saved version that conflicts with the file",
    MergeOutcome.LOCKED: "is locked",
    MergeOutcome.GONE: "is no longer in the paper",
}
NOT_PRINTED = "An empty section is left out of the PDF."
_EMPTIED = f"No text of your own is left here. {NOT_PRINTED}"
_UNPLACED = (
    "This belongs to no section. Move or delete it before you publish. A new practice "
    "has to be shared with /practice, and a recommendation with /whitepaper recommend."
)
_KEPT = "Your file doesn't reverse these."
_NOT_TAKEN = "Printed text, compared with your file"


class TextChange(NamedTuple):
    """A text before and after, without markup."""

    label: str
    before: str
    after: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PreviewItem:
    """A heading with a remark and changed texts; ``fix`` is a way to make the edit.

    ``other`` made the change that it conflicts with, and ``record`` is a recommendation
    whose kind of change the editor has to confirm.
    """

    heading: str
    remark: str = ""
    changes: Sequence[TextChange] = ()
    fix: Fix | None = None
    other: ChangeAuthor | None = None
    record: RecordEdit | None = None


def items(plan: PaperImportPlan) -> Iterator[PreviewItem]:
    """Yield what needs attention, then what is saved, then what follows from it."""
    yield from not_taken(plan)
    yield from map(conflict_item, plan.conflicts)
    # Those with a question come first, so that it is seen before the import.
    for record in sorted(plan.records, key=lambda edit: edit.suggested_kind is None):
        if saved := [field for field in record.fields if field.is_saved]:
            yield PreviewItem(
                heading=record.title,
                remark=record_remark(record),
                changes=[*map(_saved, saved)],
                record=record if record.suggested_kind else None,
            )
    for body in plan.bodies:
        if body.is_saved and body.result != body.current:
            remark = _body_remark(body)
            yield PreviewItem(heading=body.title, remark=remark, changes=[_saved(body)])
    if plan.unplaced:
        yield PreviewItem(
            heading="Unplaced text",
            remark=_UNPLACED,
            changes=[TextChange("Text", "", _plain(plan.unplaced))],
        )
    yield from map(_suggestion, (note for note in plan.generated if note.by))
    if plan.knock_on:
        renumbered = {edit for edit in plan.knock_on if _is_renumbered(edit)}
        yield PreviewItem(
            heading="Automatic text and labels that will differ from your file",
            remark="The references are renumbered." if any(renumbered) else "",
            changes=[_knock_on(e) for e in plan.knock_on if e not in renumbered],
        )
    if kept := [edit for edit in plan.kept if edit.finding == Finding.KEPT_WORDING]:
        yield PreviewItem(
            heading="Changes made since your draft",
            remark=_KEPT,
            changes=[*map(_knock_on, kept)],
        )


def not_taken(plan: PaperImportPlan) -> Iterator[PreviewItem]:
    """Yield the edits that cannot be imported."""
    for edit in plan.unmapped:
        yield _not_taken(edit, is_for_leader=plan.is_for_leader)


def _body_remark(body: BodyEdit) -> str:
    if body.was_automatic and TABLE not in body.result:
        return (
            "This text was automatic. The wording that you've edited will no longer be "
            "updated, so check it before you publish."
        )
    return "" if body.result.strip() else _EMPTIED


def _plain(markdown: str) -> str:
    return "\n".join(plain_lines(written(markdown)))


def _readable(edit: BodyEdit, text: str) -> str:
    key = FieldKey.parse(edit.key)
    return key.field.readable(text) if key else _plain(text)


def _saved(edit: BodyEdit) -> TextChange:
    key = FieldKey.parse(edit.key)
    label = key.field.label if key else "Text"
    before = _readable(edit, edit.current)
    after = _readable(edit, edit.result)
    if before == after:
        label += " (formatting only)"
    elif edit.fate is not MergeOutcome.CHANGED:
        label += " (merged with changes made since the draft)"
    return TextChange(label, before, after)


def conflict_item(edit: BodyEdit) -> PreviewItem:
    """Return the two versions of a text that needs a decision."""
    key = FieldKey.parse(edit.key)
    remark = f"It {OUTCOME_LABELS[edit.fate]}."
    if key:
        remark = held_reason(key, edit.fate, edit.edited)
    versions = (_readable(edit, edit.result), _readable(edit, edit.edited))
    return PreviewItem(
        heading=f"Needs a decision: {edit.title}",
        remark=remark,
        changes=[
            TextChange("Where your file conflicts with the saved text", *versions)
        ],
        other=edit.other,
    )


def held_reason(key: FieldKey, fate: MergeOutcome, edited: str) -> str:
    """Explain why an edit to a record's text cannot be applied as it is."""
    if fate is MergeOutcome.LOCKED and key.name == PURPOSE:
        return "Only the chair or secretariat can change the group's purpose."
    if fate is MergeOutcome.LOCKED:
        return "The clusters were being consulted on it."
    return key.field.problem(edited) or f"It {OUTCOME_LABELS[MergeOutcome.CONFLICT]}."


def record_remark(record: RecordEdit) -> str:
    """Say if a record's new text will not be printed straight away."""
    if record.needs_approval and record.has_clean_edits:
        return (
            "These changes will need approval, because the practice is from your "
            "cluster or its guest, or an earlier edit is still waiting."
        )
    return ""


def describe_author(author: ChangeAuthor, name: str) -> str:
    """Say who made the other change; ``name`` is a mention or a label."""
    if name and author.file_name:
        return f"The other change is by {name}, from {author.file_name}."
    if author.file_name:
        return f"The other change is from {author.file_name}."
    return f"The other change is by {name}." if name else ""


def _where(edit: GeneratedEdit) -> str:
    return edit.title or edit.section.replace("_", " ").capitalize()


def _not_taken(edit: GeneratedEdit, *, is_for_leader: bool) -> PreviewItem:
    advice = advice_for(edit)
    remark = advice.reason
    fix = advice.fix
    if fix and fix.needs_leader and not is_for_leader:
        remark += " Only the chair or secretariat can change this."
        fix = None
    changes = [TextChange(_NOT_TAKEN, edit.before, edit.after)]
    if edit.place:
        remark = f"It will be printed after “{edit.place}”. {remark}"
        changes = []
    elif edit.before == edit.after:
        changes = [TextChange("Printed in another position", "", edit.after)]
    return PreviewItem(
        heading=f"Not imported: {_where(edit)}",
        remark=remark,
        changes=changes,
        fix=fix,
    )


def _is_renumbered(edit: GeneratedEdit) -> bool:
    """Whether only the numbers in a practice's line of references differ."""
    return is_citation_line(edit.before) and is_citation_line(edit.after)


def _knock_on(edit: GeneratedEdit) -> TextChange:
    if edit.place:
        return TextChange(_where(edit), "", f"Moves after “{edit.place}”")
    if edit.before == edit.after:
        return TextChange(f"{_where(edit)} (in another position)", "", edit.after)
    label = f"{_where(edit)} ({edit.reason})" if edit.reason else _where(edit)
    return TextChange(label, edit.after, edit.before)


def _suggestion(note: GeneratedEdit) -> PreviewItem:
    if not note.said:
        return PreviewItem(
            heading=f"Suggestion by {note.by} on {_where(note)}",
            changes=[TextChange("Not imported", note.before, note.after)],
        )
    kind = "Comment" if note.is_thread else "Suggestion"
    label = "Will be saved as a comment" if note.is_thread else "Not imported"
    return PreviewItem(
        heading=f"{kind} by {note.by} on {_where(note)}",
        changes=[TextChange(label, "", note.said)],
    )


def outline_lines(plan: PaperImportPlan) -> Iterator[str]:
    """Yield a sentence for each change to the outline, and for what stays."""
    for change in plan.changes:
        held = " (needs the chair's approval)" if change.is_held else ""
        if change.is_kept:
            yield f"The subtitle “{change.after}” is kept"
        elif change.is_removal and change.is_held:
            yield (
                f"Removing the chapter “{change.subject}” needs the chair's approval. "
                "Anything written in it is deleted or left out straight away"
            )
        elif change.is_removal and plan.is_outline_only:
            yield (
                f"The chapter “{change.subject}” is removed. Anything written in it "
                "has already been deleted or left out"
            )
        else:
            yield from (f"{line}{held}" for line in _describe(change))
    for change in plan.overtaken:
        line = next(
            iter(_describe(replace(change, subject=change.key))), "The new order"
        )
        yield f"{line}: no longer applies, as this has been approved or changed since"
    yield from _kept_lines(plan)


def _kept_lines(plan: PaperImportPlan) -> Iterator[str]:
    if plan.is_excerpt:
        yield "This file has only part of the paper, so I won't delete what it lacks."
    for reason in dict.fromkeys(edit.reason for edit in plan.kept if edit.reason):
        yield f"{reason}, so its changes are saved but not printed."
    if names := [*dict.fromkeys(map(_where, plan.kept))]:
        opening = "Changes made since this draft will be kept"
        if plan.version.endswith(".0"):  # it is printed differently, even if unchanged
            opening = "The next draft will also differ from this published edition"
        yield f"{opening} in: {'; '.join(names)}"
    if (more := len(plan.comments) - MAX_IMPORTED_COMMENTS) > 0:
        yield f"The last {more} comments and edits below will stay only in your file."


def _describe(change: OutlineChange) -> Sequence[str]:
    subject = f"“{change.subject}”"
    renamed = f"“{change.before}” becomes “{change.after}”"
    detail = "".join(change.details)
    match change.aspect, bool(change.before), bool(change.after):
        case Aspect.TITLE | Aspect.SUBTITLE, True, True:
            return [f"The {change.aspect} {renamed}"]
        case Aspect.TITLE | Aspect.SUBTITLE, _, is_new:
            verb = "added" if is_new else "deleted"
            return [f"The {change.aspect} “{change.after or change.before}” is {verb}"]
        case Aspect.CHAPTER_TITLE | Aspect.THEME_LABEL, True, _:
            is_theme = change.aspect is Aspect.THEME_LABEL
            kind = "theme" if is_theme else "chapter"
            reach = ", for all practices that have it" if is_theme else ""
            return [f"The {kind} {renamed}{reach}"]
        case Aspect.THEME_LABEL, _, _:
            return [f"New theme “{change.after}”"]
    if change.after:
        sentences = {
            Aspect.REMOVED: f"The chapter {subject} is removed from the outline; "
            "its former text stays in the history",
            Aspect.PRACTICE_THEMES: f"{subject} moves to “{detail}”",
            Aspect.LEFT_OUT: f"{subject} is left out, but stays in the group's records",
            Aspect.PICTURE: f"{subject} gets a new picture, described as “{detail}”",
        }
    else:
        sentences = {
            Aspect.REMOVED: f"The chapter {subject} is put back into the outline",
            Aspect.PRACTICE_THEMES: f"{subject} moves to “{detail}” and has no theme",
            Aspect.LEFT_OUT: f"{subject} is put back into the paper",
            Aspect.PICTURE: f"{subject} loses its picture",
        }
    sentence = sentences.get(change.aspect)
    return [sentence] if sentence else change.details
