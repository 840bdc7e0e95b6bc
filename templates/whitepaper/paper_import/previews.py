"""Describes an import's changes as plain text, for Slack and the command line."""

from collections.abc import Iterator, Mapping, Sequence

from bot.domain.common.comparing.diff import pair_paragraphs
from bot.domain.practices.images import PASTED
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.paper_import.conflicts import (
    MAX_IMPORTED_COMMENTS,
    UndoneImport,
)
from bot.domain.whitepaper.paper_import.outline_changes import Aspect
from bot.domain.whitepaper.paper_import.record_fields import (
    PRACTICE,
    PURPOSE,
    RECOMMENDATION,
    RecordKey,
)
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    Loss,
    LossKind,
    PaperImportPlan,
)
from bot.domain.whitepaper.states import MergeOutcome
from templates.common.messages import truncate_list
from templates.common.text import truncate
from templates.common.words import count, series
from templates.whitepaper.paper_import import items as import_items
from templates.whitepaper.paper_import.items import OUTCOME_LABELS, PreviewItem
from templates.whitepaper.paper_import.losses import LOSS_LABELS

_EXCERPT_LIMIT = 120
_IRREGULAR_PLURALS = {
    "change to the outline": "changes to the outline",
    "change for the chair to approve": "changes for the chair to approve",
    "edit not imported": "edits not imported",
}


def plain_text(name: str, plan: PaperImportPlan) -> str:
    """Return the full preview for the command line."""
    details = (line for item in import_items.items(plan) for line in _item_lines(item))
    head = f"{name}{summary(plan)}"
    if plan.candidate and plan.candidate.is_likely:
        head += (
            f"\n  If this is a new version of {plan.candidate.name}, undo that import "
            "first or send the file in Slack. Otherwise the edits in both are kept."
        )
    return "\n  ".join([head, *lines(plan), *details])


def _item_lines(item: PreviewItem) -> Iterator[str]:
    yield f"• {item.heading}"
    other = (
        import_items.describe_author(item.other, item.other.label) if item.other else ""
    )
    if remark := f"{item.remark} {other}".strip():
        yield f"  {remark}"
    for change in item.changes:
        yield f"  {change.label}"
        old = change.before.split("\n")
        new = change.after.split("\n")
        for start, end, new_start, new_end in pair_paragraphs(old, new):
            yield from (f"    - {line}" for line in old[start:end] if line)
            yield from (f"    + {line}" for line in new[new_start:new_end] if line)
    if item.fix:
        yield f"  In Slack: {item.fix.command}"
    if item.record and item.record.suggested_kind:
        yield f"  Suggested kind of change: {item.record.suggested_kind.word}"


def outcome(plan: PaperImportPlan, kinds: Mapping[str, ChangeKind]) -> Iterator[str]:
    """Yield sentences on what an import has done, beyond changing texts."""
    saved = [record for record in plan.records if record.has_clean_edits]
    yield from _who_is_told(plan)
    if waiting := [r.anchor.upper() for r in saved if r.needs_approval]:
        yield f"The changes to {series(waiting)} are waiting for approval."
    reworded = [
        record.anchor.upper()
        for record in saved
        if record.suggested_kind
        and kinds.get(record.anchor, record.suggested_kind) is ChangeKind.SUBSTANCE
    ]
    if reworded:
        yield (
            f"The substance of {series(reworded)} has changed, so no endorsements or "
            "dissent will be printed until the clusters have been consulted again."
        )
    if passed_to_chair(plan):
        yield "I've passed the new wording of the purpose on to the chair."
    if any(change.is_held for change in plan.changes):
        yield "I've passed the changes to the title or outline on to the chair."
    left_out = (c for c in plan.changes if c.aspect is Aspect.LEFT_OUT and c.after)
    if refs := [change.key for change in left_out]:
        yield f"{series(refs)} will be left out, and can be put back in the outline."
    kept = plan.comments[:MAX_IMPORTED_COMMENTS]
    if threads := sum(bool(note.by) for note in kept):
        yield f"I've saved {count(threads, 'comment')} from the file."
    if edits := len(kept) - threads:
        what = count(edits, "edit")
        yield f"I've kept {what} that I couldn't import in the paper's comments."
    if more := len(plan.comments) - len(kept):
        yield f"Another {more} are only in your file."


def undone_text(undone: UndoneImport) -> str:
    """Say that an import has been undone, and name what had to stay."""
    text = f"The import of {undone.name} has been undone."
    if undone.left:
        text += (
            " These have been changed again, approved or locked since, so I couldn't "
            f"undo everything in them. Please check: {series([*undone.left])}."
        )
    return text


def passed_to_chair(plan: PaperImportPlan) -> list[BodyEdit]:
    """Return the edit of the purpose, if the importer may not make it."""
    fields = (f for r in plan.records if r.anchor == PURPOSE for f in r.fields)
    return [field for field in fields if field.fate is MergeOutcome.LOCKED]


def _who_is_told(plan: PaperImportPlan) -> Iterator[str]:
    saved = (record for record in plan.records if record.has_clean_edits)
    unreached = [r.anchor.upper() for r in saved if not r.reaches_author]
    if unreached:
        who = "authors" if len(unreached) > 1 else "author"
        yield f"I can't reach the {who} of {series(unreached)} about the changes."
    if _count_of(plan, PRACTICE) > len(unreached):
        authors = "other authors" if unreached else "authors"
        yield f"I'll send the {authors} the changes to their practices."


def _count_of(plan: PaperImportPlan, kind: str) -> int:
    """Count the records of one kind that an import changes."""
    keys = (RecordKey.parse(r.anchor) for r in plan.records if r.has_clean_edits)
    return sum(key.kind == kind for key in keys if key)


def summary(plan: PaperImportPlan) -> str:
    """Return the summary that follows the file name."""
    source = f", based on edition {plan.version}" if plan.version else ""
    return f"{source}: {change_counts(plan)}"


def change_counts(plan: PaperImportPlan) -> str:
    """Count an import's changes by kind."""
    new = sum(edit.is_new for edit in plan.bodies)
    threads = sum(edit.is_thread for edit in plan.generated)
    suggested = sum(bool(edit.by) for edit in plan.generated) - threads
    pictures = sum(change.aspect is Aspect.PICTURE for change in plan.changes)
    saved = sum(edit.is_saved for edit in plan.bodies)
    changes = [change for change in plan.changes if not change.is_kept]
    held = sum(change.is_held for change in changes)
    counts = {
        "change to the outline": len(changes) - pictures - held,
        "change for the chair to approve": held,
        "new section": new,
        "changed section": saved - new,
        "changed practice": _count_of(plan, PRACTICE),
        "changed recommendation": _count_of(plan, RECOMMENDATION),
        "change to the group's purpose": _count_of(plan, PURPOSE),
        "changed picture": pictures,
        "conflict": len(plan.conflicts),
        "new title": 1 if plan.title or plan.subtitle else 0,
        "piece of unplaced text": 1 if plan.unplaced else 0,
        "edit not imported": len(plan.unmapped),
        "comment": threads,
        "suggestion": suggested,
    }
    parts = [
        count(number, noun, _IRREGULAR_PLURALS.get(noun))
        for noun, number in counts.items()
        if number
    ]
    return ", ".join(["no changes", *parts] if plan.changes_nothing else parts)


def lines(plan: PaperImportPlan, *, limit: int | None = None) -> Iterator[str]:
    """Yield the changes to the outline, and at most ``limit`` losses of each kind."""
    if plan.previous and plan.previous.is_same:
        yield f"The same text has already been imported from {plan.previous.name}."
    elif plan.previous:
        yield f"These are the changes since {plan.previous.name}."
    for label, text in (("Title", plan.title), ("Subtitle", plan.subtitle)):
        yield from [f"• {label}: “{text}”"] if text else []
    added = (edit for edit in plan.bodies if edit.chapter or edit.is_new)
    yield from (f"• {_section(edit)}" for edit in added)
    if plan.order and sum(bool(edit.chapter) for edit in plan.clean_edits) > 1:
        yield (
            "• These sections will be in the same order as in the file."
            if plan.is_for_leader
            else "• Existing sections keep their order. The chair can change it."
        )
    yield from (f"• {line}" for line in import_items.outline_lines(plan))
    if plan.losses:
        yield "Not imported exactly as in the file:"
    for kind in LossKind:
        if losses := [loss for loss in plan.losses if loss.kind == kind]:
            yield f"• {_losses(losses, limit or len(losses))}"


def _section(edit: BodyEdit) -> str:
    if edit.is_new:
        line = f"New section “{edit.title}” ({_size(edit.edited)})"
        return line if edit.edited.strip() else f"{line}. {import_items.NOT_PRINTED}"
    if edit.fate.is_clean:
        verb = "will be added to the end of" if edit.current.strip() else "will go into"
        return f"“{edit.chapter}” {verb} {edit.title} ({_size(edit.edited)})"
    return (
        f"“{edit.chapter}” needs your decision: {edit.title} "
        f"{OUTCOME_LABELS[edit.fate]}"
    )


def _size(text: str) -> str:
    rows = text.split("\n")
    counts = {
        "word": sum(any(map(str.isalnum, word)) for word in text.split()),
        "table": sum(
            "|" in row and "-" in row and not row.strip("|-: ") for row in rows
        ),
        "footnote": sum(row.startswith("[^") and "]:" in row for row in rows),
        "picture": len(PASTED.findall(text)),
    }
    return ", ".join(count(n, noun) for noun, n in counts.items() if n) or "no text yet"


def _losses(losses: Sequence[Loss], limit: int) -> str:
    texts = [*dict.fromkeys(_quoted(loss.text) for loss in losses if loss.text)]
    examples = ", ".join(truncate_list(texts, limit))
    label = LOSS_LABELS[losses[0].kind]
    return f"{label}: {examples}" if examples else f"{label}."


def _quoted(text: str) -> str:
    return f"“{truncate(' '.join(text.split()), _EXCERPT_LIMIT)}”"
