"""Plans the edits to records that the changed passages of a draft amount to."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from bot.domain.common.diff import changed_ranges, similarity
from bot.domain.recommendations.amendments import Wording, needs_kind, with_wording
from bot.domain.whitepaper.prose import is_answer
from bot.domain.whitepaper.record_fields import (
    FIELDS,
    PRACTICE,
    PURPOSE,
    RATIONALE,
    RECOMMENDATION,
    STATEMENT,
    TITLE,
    FieldKey,
    RecordKey,
    StoredRecord,
    Texts,
)
from bot.domain.whitepaper.reimport import (
    BodyEdit,
    GeneratedEdit,
    MergeOutcome,
    PaperImportPlan,
    RecordEdit,
)
from bot.paper_import.records import placement
from bot.paper_import.records.attribution import (
    FieldChanges,
    Leftover,
    PassageLayout,
    attribute,
)
from bot.paper_import.records.lines import (
    Line,
    document_from,
    lines_of,
    merge_lines,
    printed_lines,
)
from bot.paper_import.records.placement import Slot
from bot.paper_import.records.substance import suggested_kind

_PASSAGE = re.compile(
    r"^#+ [^\n]*\{#(?P<anchor>[pr]-[0-9]+)\}\n.*?(?=^#+ [^\n]*\{#|^<!--|\Z)",
    re.MULTILINE | re.DOTALL,
)
_LABEL = re.compile(r"^\*\*[^*\n]{1,60}[.:]\*\*", re.MULTILINE)
_IMAGE = re.compile(r"!\[[^\]\n]*\]\([^()\n]*\)")
_MAX_EXAMPLES = 40
# The field that takes a paragraph which was added in no particular place.
_DEFAULT_FIELDS = {PRACTICE: "description", RECOMMENDATION: RATIONALE, PURPOSE: PURPOSE}


def example_passages(markdown: str) -> dict[RecordKey, str]:
    """Return some passages of a draft that together show each of its labels."""
    examples = dict[RecordKey, str]()
    seen = set[str]()
    for passage in _PASSAGE.finditer(markdown):
        labels = set(_LABEL.findall(passage[0]))
        key = RecordKey.parse(passage["anchor"])
        if key and labels - seen and len(examples) < _MAX_EXAMPLES:
            examples[key] = passage[0]
            seen |= labels
    return examples


def with_record_edits(
    plan: PaperImportPlan,
    records: Mapping[RecordKey, StoredRecord],
    examples: Mapping[RecordKey, str],
) -> PaperImportPlan:
    """Replace a plan's edited passages with edits to the records that they print.

    Whatever belongs to no field of an editable record stays in ``generated``.
    """
    labels = _known_labels(records, examples)
    edits = list[RecordEdit]()
    generated = list[GeneratedEdit]()
    unplaced = [plan.unplaced]
    for note in plan.generated:
        key = RecordKey.parse(note.anchor)
        if not note.is_passage or key is None:
            generated.append(note)
            continue
        images = [i for i in _IMAGE.findall(note.after) if i not in note.before]
        unplaced += images
        before = printed_lines(_IMAGE.sub("", note.before))
        after = printed_lines(_IMAGE.sub("", note.after))
        if key in records and (after or key.kind == PURPOSE):
            layout = _layout(records[key], before, after, labels[key.kind])
            changes = attribute(layout, after)
            edits.append(_record_edit(records[key], changes))
            leftovers = changes.leftovers
        else:
            leftovers = [*_differences(before, after)]
        generated += (
            replace(
                note,
                before=old,
                after=new,
                is_passage=False,
                reason=_reason(key, records.get(key), old),
            )
            for old, new in leftovers
        )
    return replace(
        plan,
        records=tuple(edit for edit in edits if edit.fields),
        generated=tuple(_without_new_titles(generated, edits, records)),
        unplaced="\n\n".join(filter(None, unplaced)),
    )


def _reason(key: RecordKey, record: StoredRecord | None, text: str) -> str:
    """Say why a printed text cannot be changed, if a person wrote it."""
    if record is None:
        return f"{key.ref} is no longer in the paper"
    dissent = record.recommendation and record.recommendation.recommendation.dissent
    lines = (line.strip() for line in (dissent or "").split("\n"))
    if any(line and line in text for line in lines):
        return "a dissenting opinion is printed in its cluster's own words"
    return ""


def _lines(texts: Texts) -> dict[str, list[Line]]:
    return {name: lines_of(document) for name, document in texts.items()}


def _paragraph_fields(kind: str) -> list[str]:
    return [name for name, field in FIELDS[kind].items() if field.is_long]


def _exact_slots(record: StoredRecord, lines: Sequence[Line]) -> list[Slot]:
    """Return the slots for the version of the record that fills most of a passage."""
    # Recommendations keep no earlier versions, so a text may have been cut short.
    whole = FIELDS[RECOMMENDATION] if record.recommendation else ()
    candidates = (
        placement.exact_slots(lines, _lines(texts), whole) for texts in record.versions
    )
    return max(candidates, key=lambda slots: sum(s.end - s.start for s in slots))


def _known_labels(
    records: Mapping[RecordKey, StoredRecord], examples: Mapping[RecordKey, str]
) -> dict[str, dict[str, str]]:
    """Return, for each kind of record, the fields by the label that starts them."""
    labels = {
        kind: {f"{fields[name].label}.": name for name in _paragraph_fields(kind)}
        for kind, fields in FIELDS.items()
    }
    for key, passage in examples.items():
        if key in records:
            lines = printed_lines(passage)
            slots = _exact_slots(records[key], lines)
            labels[key.kind] |= placement.labels_of(slots, lines)
    return labels


def _layout(
    record: StoredRecord,
    before: Sequence[Line],
    after: Sequence[Line],
    labels: Mapping[str, str],
) -> PassageLayout:
    kind = record.key.kind
    paragraphs = _paragraph_fields(kind)
    slots = _exact_slots(record, before)
    labels = {**labels, **placement.labels_of(slots, before)}
    printed = [*paragraphs]
    opening = ""
    if record.has_derived_title:
        printed.remove(STATEMENT)
        opening = STATEMENT if _is_moved_down(before[0], after) else ""
    texts = _lines(record.versions[0])
    slots = placement.with_changed_texts(slots, before, texts, printed, labels)
    if STATEMENT in printed:
        slots = placement.with_opening_text(slots, before, STATEMENT)
    return PassageLayout(
        lines=before,
        slots=slots,
        paragraphs=paragraphs,
        open_ended=[name for name in paragraphs if name != STATEMENT],
        labels=labels,
        default=_DEFAULT_FIELDS[kind],
        opening=opening,
    )


def _is_moved_down(heading: Line, after: Sequence[Line]) -> bool:
    """Whether a heading's sentence now stands below a new heading."""
    scores = [similarity(heading.text, line.text) for line in after[:2]]
    return scores[-1] > scores[0]


def _record_edit(record: StoredRecord, changes: FieldChanges) -> RecordEdit:
    fields = [_field_edit(record, name, changes) for name in changes.fields]
    if record.has_derived_title and STATEMENT not in changes.fields:
        fields = [_heading_as_statement(record, edit) for edit in fields]
    edit = RecordEdit(
        anchor=record.key.anchor,
        title=f"{record.key.ref} {record.title}".strip(),
        fields=tuple(
            _checked(record, edit)
            for edit in fields
            if edit.result != edit.current or not edit.fate.is_clean
        ),
    )
    if record.recommendation is None:
        return edit
    current = record.recommendation.recommendation
    edited = with_wording(current, Wording(**clean_texts(edit)))
    if not needs_kind(record.recommendation, edited):
        return edit
    return replace(edit, suggested_kind=suggested_kind(current, edited))


def clean_texts(edit: RecordEdit) -> dict[str, str]:
    """Return the texts that can be saved without anyone's decision, by field."""
    texts = {}
    for field in edit.fields:
        if field.fate.is_clean and (key := FieldKey.parse(field.key)):
            texts[key.name] = field.result
    return texts


def _field_edit(record: StoredRecord, name: str, changes: FieldChanges) -> BodyEdit:
    key = FieldKey(record.key, name)
    printed = changes.printed[name]
    stored = lines_of(record.versions[0][name])
    current = record.text(name)
    is_repeated = name == STATEMENT and record.has_derived_title
    if not printed and (is_repeated or not is_answer(current)):
        stored = []  # it was left out on purpose, so new text replaces it
    merged = merge_lines(printed, stored, changes.edited[name])
    if merged is None:
        fate = MergeOutcome.CONFLICT
    elif [line.key for line in printed] == [line.key for line in stored]:
        fate = MergeOutcome.CHANGED
    else:
        fate = MergeOutcome.MERGED
    return BodyEdit(
        key=str(key),
        title=key.title,
        fate=fate,
        base=key.field.text_of(document_from(printed)),
        current=current,
        edited=key.field.text_of(document_from(changes.edited[name])),
        result=current if merged is None else key.field.text_of(document_from(merged)),
        revision=record.revision,
    )


def _heading_as_statement(record: StoredRecord, edit: BodyEdit) -> BodyEdit:
    """Turn an edit of a heading into one of the statement that the heading repeats."""
    if edit.key != str(FieldKey(record.key, TITLE)) or edit.current.endswith("…"):
        return edit
    key = FieldKey(record.key, STATEMENT)
    current = record.text(STATEMENT)
    result = edit.result
    if current.endswith(".") and result[-1:].isalnum():
        result += "."
    return replace(edit, key=str(key), title=key.title, current=current, result=result)


def _checked(record: StoredRecord, edit: BodyEdit) -> BodyEdit:
    """Hold back an edit that cannot be saved, so that both texts are kept."""
    key = FieldKey.parse(edit.key)
    if record.is_locked:
        return held_back(edit)
    if key and edit.fate.is_clean and key.field.problem(edit.result):
        return replace(held_back(edit), fate=MergeOutcome.CONFLICT)
    return edit


def held_back(edit: BodyEdit) -> BodyEdit:
    """Return an edit that waits for a decision instead of being applied."""
    edited = edit.result if edit.fate.is_clean else edit.edited
    return replace(edit, fate=MergeOutcome.LOCKED, edited=edited, result=edit.current)


def _differences(before: Sequence[Line], after: Sequence[Line]) -> Iterator[Leftover]:
    old = [line.text for line in before]
    new = [line.text for line in after]
    for start, end, new_start, new_end in changed_ranges(old, new):
        yield Leftover("\n".join(old[start:end]), "\n".join(new[new_start:new_end]))


def _without_new_titles(
    notes: Sequence[GeneratedEdit],
    edits: Sequence[RecordEdit],
    records: Mapping[RecordKey, StoredRecord],
) -> Iterator[GeneratedEdit]:
    """Omit the edits that only repeat a corrected title where it is cited."""
    titles = []
    for edit in edits:
        for field in edit.fields:
            key = FieldKey.parse(field.key)
            if key is None:
                continue
            is_title = key.name == TITLE or records[key.record].has_derived_title
            if is_title and field.base:
                titles.append((field.base, field.edited))
    for note in notes:
        if note.by or _retitled(note.before, titles) != _retitled(note.after, titles):
            yield note
        elif _retitled(note.before, ()) == _retitled(note.after, ()):
            yield note  # only its formatting has changed


def _retitled(text: str, titles: Sequence[tuple[str, str]]) -> str:
    """Return a text with both forms of each title replaced by the same placeholder."""
    text = "\n".join(line.text for line in printed_lines(text))
    for number, forms in enumerate(titles):
        for form in sorted(filter(None, forms), key=len, reverse=True):
            text = text.replace(form, f"\0{number}\0")
    return text
