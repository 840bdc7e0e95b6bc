"""Describes an import's changes as plain text, for Slack and the command line."""

from collections.abc import Iterator, Mapping, Sequence

from bot.domain.common.diff import pair_paragraphs
from bot.domain.practices.images import PASTED
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.conflicts import MAX_IMPORTED_COMMENTS
from bot.domain.whitepaper.record_fields import (
    PRACTICE,
    PURPOSE,
    RECOMMENDATION,
    FieldKey,
    RecordKey,
)
from bot.domain.whitepaper.reimport import (
    BodyEdit,
    GeneratedEdit,
    Loss,
    LossKind,
    MergeOutcome,
    PaperImportPlan,
    RecordEdit,
)
from templates.common.messages import truncate_list
from templates.common.text import truncate
from templates.common.words import count, series

_EXCERPT_LIMIT = 120
OUTCOME_LABELS = {
    MergeOutcome.CHANGED: "has changes",
    MergeOutcome.MERGED: "has changes, merged with recent edits in Slack",
    MergeOutcome.CONFLICT: "has been edited differently in Slack",
    MergeOutcome.LOCKED: "is locked",
    MergeOutcome.GONE: "is no longer in the paper",
}
# Where to edit generated text instead, by the prefix of its heading's id.
_EDIT_COMMANDS = {
    "p": "`/practice edit {ref}`",
    "r": "`/whitepaper recommend {ref}`",
    "d": "`/decision show {ref}`",
    "m": "`/meeting minutes {ref}`",
    PURPOSE: "`/sig setup`",
    "cluster": "`/sig clusters`",
    "theme": "`/sig themes`",
    "overview": "`/sig themes`",
}
_SECTION_COMMANDS = {
    "networks": "`/sig networks`",
    "annex_contributors": "`/sig members`",
}
_DEFAULT_HINT = "the group's records, or `/whitepaper outline` for titles and order"


def plain_text(name: str, plan: PaperImportPlan) -> str:
    """Return the full preview for the command line."""
    changes = (line for record in plan.records for line in _record_lines(record))
    return "\n  ".join([f"{name}{summary(plan)}", *changes, *lines(plan)])


def _record_lines(record: RecordEdit) -> Iterator[str]:
    yield f"• {record.title}"
    if remark := record_remark(record):
        yield f"  {remark}"
    for edit in record.fields:
        yield f"  {field_label(edit)}"
        old, new = (text.split("\n") for text in readable_texts(edit))
        for start, end, new_start, new_end in pair_paragraphs(old, new):
            yield from (f"    - {line}" for line in old[start:end] if line)
            yield from (f"    + {line}" for line in new[new_start:new_end] if line)
    if record.suggested_kind:
        yield f"  Suggested kind of change: {record.suggested_kind.word}"


def record_remark(record: RecordEdit) -> str:
    """Say if a record's new text will not be printed straight away."""
    if record.needs_approval and record.has_clean_edits:
        return (
            "These changes will need approval, because it's your cluster's practice or "
            "an earlier edit is still waiting."
        )
    return ""


def readable_texts(edit: BodyEdit) -> tuple[str, str]:
    """Return a text as it was in the draft and as it is in the file."""
    key = FieldKey.parse(edit.key)
    if key is None:
        return edit.base, edit.edited
    return key.field.readable(edit.base), key.field.readable(edit.edited)


def field_label(edit: BodyEdit) -> str:
    """Name an edited text, and say so if it is not simply replaced."""
    key = FieldKey.parse(edit.key)
    if key is None:
        return edit.title
    label = key.field.label
    before, after = readable_texts(edit)
    if not edit.fate.is_clean:
        reason = held_reason(key, edit.fate, edit.edited)
        return f"{label} (needs a decision). {reason}"
    if edit.fate is MergeOutcome.MERGED:
        return f"{label} (merged with recent edits in Slack)"
    return f"{label} (formatting only)" if before == after else label


def held_reason(key: FieldKey, fate: MergeOutcome, edited: str) -> str:
    """Explain why an edit to a record's text cannot be applied as it is."""
    if fate is MergeOutcome.LOCKED and key.name == PURPOSE:
        return "Only the chair or secretariat can change the group's purpose."
    if fate is MergeOutcome.LOCKED:
        return "The clusters were being consulted on it."
    return key.field.problem(edited) or "It has also been edited in Slack."


def outcome(plan: PaperImportPlan, kinds: Mapping[str, ChangeKind]) -> Iterator[str]:
    """Yield sentences on what an import has done, beyond changing texts."""
    saved = [record for record in plan.records if record.has_clean_edits]
    if _count_of(plan, PRACTICE):
        yield "I'll send the authors the changes to their practices."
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
    if kept := plan.unmapped[:MAX_IMPORTED_COMMENTS]:
        edits = count(len(kept), "edit", "edits")
        yield f"I've kept {edits} that I couldn't import in the paper's comments."
    if more := len(plan.unmapped) - len(kept):
        yield f"Another {more} are only in your file."


def passed_to_chair(plan: PaperImportPlan) -> list[BodyEdit]:
    """Return the edit of the purpose, if the importer may not make it."""
    fields = (f for r in plan.records if r.anchor == PURPOSE for f in r.fields)
    return [field for field in fields if field.fate is MergeOutcome.LOCKED]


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
    suggested = sum(bool(edit.by) for edit in plan.generated)
    counts = (
        (new, "new section", "new sections"),
        (len(plan.clean_edits) - new, "changed section", "changed sections"),
        (_count_of(plan, PRACTICE), "changed practice", "changed practices"),
        (
            _count_of(plan, RECOMMENDATION),
            "changed recommendation",
            "changed recommendations",
        ),
        (_count_of(plan, PURPOSE), "change to the group's purpose", ""),
        (len(plan.conflicts), "conflict", "conflicts"),
        (bool(plan.title or plan.subtitle), "new title", ""),
        (bool(plan.unplaced), "piece of unplaced text", ""),
        (
            len(plan.generated) - suggested,
            "edit to automatic text (not imported)",
            "edits to automatic text (not imported)",
        ),
        (suggested, "suggestion", "suggestions"),
    )
    parts = [
        count(int(number), singular, plural)
        for number, singular, plural in counts
        if number
    ]
    return ", ".join(["no changed sections", *parts] if plan.changes_nothing else parts)


def lines(plan: PaperImportPlan, *, limit: int | None = None) -> Iterator[str]:
    """Yield the changes and losses, at most ``limit`` of each kind."""
    for label, text in (("Title", plan.title), ("Subtitle", plan.subtitle)):
        yield from [f"• {label}: “{text}”"] if text else []
    yield from (f"• {_section(edit)}" for edit in plan.bodies)
    if plan.order and sum(bool(edit.chapter) for edit in plan.clean_edits) > 1:
        yield "• These sections will be in the same order as in the file."
    if plan.unplaced:
        yield f"• Kept as unplaced text: {_quoted(plan.unplaced)}"
    notes = [*map(_generated, plan.generated)]
    yield from (f"• {note}" for note in truncate_list(notes, limit or len(notes)))
    if plan.losses:
        yield "Not imported exactly as in the file:"
    for kind in LossKind:
        if losses := [loss for loss in plan.losses if loss.kind == kind]:
            yield f"• {_losses(losses, limit or len(losses))}"


def _section(edit: BodyEdit) -> str:
    if not edit.chapter:
        return f"{edit.title} {OUTCOME_LABELS[edit.fate]}: {_first_change(edit)}"
    if edit.is_new:
        return f"New section “{edit.title}” ({_size(edit.edited)})"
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


def _first_change(edit: BodyEdit) -> str:
    """Show the first changed line and count the others."""
    old, new = (
        [*map(str.strip, text.split("\n"))] for text in (edit.base, edit.edited)
    )
    before = {*old, ""}
    after = {*new, ""}
    added = [line for line in new if line not in before]
    removed = [line for line in old if line not in after]
    if not added:
        return f"deleted {_quoted(removed[0])}" if removed else "lines were moved"
    others = max(len(added), len(removed)) - 1
    return _quoted(added[0]) + (f" and {count(others, 'more line')}" if others else "")


def _generated(edit: GeneratedEdit) -> str:
    change = _quoted(edit.after) if edit.after else f"deleting {_quoted(edit.before)}"
    if edit.by:
        context = f" about {_quoted(edit.before)}" if edit.before else ""
        suggestion = _quoted(edit.said) + context if edit.said else change
        section = edit.section.replace("_", " ")
        return (
            f"{truncate(edit.by, _EXCERPT_LIMIT)} suggests in {section}: {suggestion}"
        )
    if edit.reason:
        return f"Not imported, because {edit.reason}: {change}."
    where = f" in line {edit.line}" if edit.line else ""
    return (
        f"Not imported, because the text{where} is filled in automatically: {change}. "
        f"To change it, use {_where_to_edit(edit.anchor)}."
    )


def _where_to_edit(anchor: str) -> str:
    kind, _, name = anchor.partition("-")
    if kind == "sec":
        return _SECTION_COMMANDS.get(name, _DEFAULT_HINT)
    command = _EDIT_COMMANDS.get(kind)
    return command.format(ref=anchor.upper()) if command else _DEFAULT_HINT


def _losses(losses: Sequence[Loss], limit: int) -> str:
    texts = [*dict.fromkeys(_quoted(loss.text) for loss in losses if loss.text)]
    examples = ", ".join(truncate_list(texts, limit))
    return f"{losses[0].kind}: {examples}" if examples else f"{losses[0].kind}."


def _quoted(text: str) -> str:
    return f"“{truncate(' '.join(text.split()), _EXCERPT_LIMIT)}”"
