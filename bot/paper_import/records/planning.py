"""Plans the edits to records that the changed passages of a draft amount to."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.comparing.diff import similarity
from bot.domain.common.comparing.merging import merge_texts
from bot.domain.common.rich_text import BlockKind
from bot.domain.practices import former_wording
from bot.domain.practices.excerpts import for_editing, without_excerpts
from bot.domain.practices.lists import with_lists
from bot.domain.recommendations.amendments import Wording, needs_kind, with_wording
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.paper_import.record_fields import (
    ADDRESSED_TO,
    FACTS,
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
    corrected_content,
    practice_documents,
)
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    GeneratedEdit,
    PaperImportPlan,
    RecordEdit,
)
from bot.domain.whitepaper.prose import is_answer, subheadings
from bot.domain.whitepaper.states import MergeOutcome
from bot.paper_import.records import placement
from bot.paper_import.records.attribution import (
    FieldChanges,
    PassageLayout,
    attribute,
)
from bot.paper_import.records.facts import (
    FactEdit,
    Passage,
    read_addressees,
    split_off_facts,
)
from bot.paper_import.records.lines import (
    Line,
    document_from,
    lines_of,
    printed_lines,
    printed_versions,
)
from bot.paper_import.records.placement import Slot
from bot.paper_import.records.substance import suggested_kind
from templates.whitepaper.documents.plain_text import is_caption

_PASSAGE = re.compile(
    rf"^#+ [^\n]*{syntax.RECORD_ID}\n.*?(?=^#+ [^\n]*{syntax.ANY_ID}|^<!--|\Z)",
    re.MULTILINE | re.DOTALL,
)
_LABEL = re.compile(r"^\*\*[^*\n]{1,60}[.:]\*\*", re.MULTILINE)
# A record's texts hold neither pictures nor Markdown comments.
_NOT_TEXT = re.compile(r"!\[[^\]\n]*\]\([^()\n]*\)| ?(?<!\\)<!--[^<]*?-->")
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

    Whatever belongs to no field of an editable record is left for the check to find.
    """
    labels = _known_labels(records, examples)
    edits = list[RecordEdit]()
    for note in (note for note in plan.generated if note.is_passage):
        key = RecordKey.parse(note.anchor)
        if key is None or key not in records:
            continue
        original = _NOT_TEXT.sub("", note.before)
        edited = _NOT_TEXT.sub("", _without_new_caption(note))
        passage = Passage(*printed_versions(original, edited))
        if passage.after:
            (before, after), facts = split_off_facts(records[key], passage)
            layout = _layout(records[key], before, after, labels[key.kind])
            edits.append(_record_edit(records[key], attribute(layout, after), facts))
    return replace(
        plan,
        records=tuple(edit for edit in edits if edit.fields),
        generated=tuple(note for note in plan.generated if not note.is_passage),
    )


def _without_new_caption(passage: GeneratedEdit) -> str:
    """Leave a caption for the check to list; as text, it would lose its picture."""
    blocks = passage.after.split("\n\n")
    captions = {
        block
        for above, block in pairwise(blocks)
        if above.startswith("![") and is_caption(block) and block not in passage.before
    }
    return "\n\n".join(block for block in blocks if block not in captions)


def _lines(texts: Texts) -> dict[str, list[Line]]:
    return {name: lines_of(texts[name]) for name in texts if name not in FACTS}


def _has_list(lines: Sequence[Line]) -> bool:
    """Whether typed bullets may have become a list; earlier drafts kept them."""
    return any(line.block.kind is BlockKind.ITEM for line in lines)


def _with_lists(texts: Texts) -> Texts:
    return {name: with_lists(document) for name, document in texts.items()}


def _paragraph_fields(kind: str) -> list[str]:
    return [name for name, field in FIELDS[kind].items() if field.is_long]


def _exact_slots(record: StoredRecord, lines: Sequence[Line]) -> list[Slot]:
    """Return the slots for the version of the record that fills most of a passage."""
    # Recommendations keep no earlier versions, so a text may have been cut short.
    whole = FIELDS[RECOMMENDATION] if record.recommendation else ()
    versions = [*record.versions]
    if _has_list(lines):
        versions += map(_with_lists, record.versions)
    candidates = (
        placement.exact_slots(lines, _lines(texts), whole) for texts in versions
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
    for name in _paragraph_fields(PRACTICE):
        for former in former_wording.LABELS.get(name, ()):
            labels[PRACTICE][f"{former}."] = name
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


def _record_edit(
    record: StoredRecord, changes: FieldChanges, facts: Sequence[FactEdit]
) -> RecordEdit:
    fields = _text_edits(record, changes)
    if record.has_derived_title and STATEMENT not in changes.fields:
        fields = [_heading_as_statement(record, edit) for edit in fields]
    fields += [_fact_edit(record, fact) for fact in facts]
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
    edited = with_wording(current, wording_of(clean_texts(edit)))
    if not needs_kind(record.recommendation, edited):
        return edit
    return replace(edit, suggested_kind=suggested_kind(current, edited))


def _text_edits(record: StoredRecord, changes: FieldChanges) -> list[BodyEdit]:
    """Return the edits of a record's texts.

    Drafts of earlier releases have a copied result only in the description, so the
    result follows what the editor did there.
    """
    content = record.content
    stored = practice_documents(content) if content else {}
    name = "description"
    is_former_layout = (
        name in changes.fields
        and stored[name] != record.versions[0][name]
        and _keys(changes.printed[name]) == _keys(lines_of(stored[name]))
    )
    if not (content and is_former_layout):
        typed = [_field_edit(record, each, changes) for each in changes.fields]
        return _without_copies(record, typed)
    record = replace(record, versions=[stored])
    edits = {each: _field_edit(record, each, changes) for each in changes.fields}
    if "evidence" not in edits:
        corrected = corrected_content(content, {name: edits[name].result})
        follows = FieldChanges()
        follows.printed["evidence"] = lines_of(stored["evidence"])
        follows.edited["evidence"] = lines_of(practice_documents(corrected)["evidence"])
        edits["evidence"] = _field_edit(record, "evidence", follows)
    return [*edits.values()]


def _without_copies(record: StoredRecord, edits: list[BodyEdit]) -> list[BodyEdit]:
    """Plan the description as it is saved: without the sentences of other fields."""
    texts = clean_texts(RecordEdit(anchor="", title="", fields=tuple(edits)))
    if record.content is None or "description" not in texts:
        return edits
    as_typed = corrected_content(without_excerpts(record.content), texts)
    moved = for_editing(as_typed)
    if moved == as_typed:
        return edits
    key = FieldKey(record.key, "description")
    text = key.field.text_of(practice_documents(moved)[key.name])
    return [replace(e, result=text) if e.key == str(key) else e for e in edits]


def _keys(lines: Sequence[Line]) -> list[str]:
    return [line.key for line in lines]


def clean_texts(edit: RecordEdit) -> dict[str, str]:
    """Return the texts that can be saved without anyone's decision, by field."""
    texts = {}
    for field in edit.fields:
        if field.is_saved and (key := FieldKey.parse(field.key)):
            texts[key.name] = field.result
    return texts


def wording_of(texts: Mapping[str, str]) -> Wording:
    """Return a recommendation's new texts, with its addressees read from theirs.

    Raises:
        InvalidInputError: The addressees cannot be read.
    """
    addressees = texts.get(ADDRESSED_TO)
    return Wording(
        title=texts.get(TITLE),
        statement=texts.get(STATEMENT),
        rationale=texts.get(RATIONALE),
        addressees=None if addressees is None else read_addressees(addressees),
    )


def _without_automatic_bold(
    record: StoredRecord, name: str, changes: FieldChanges
) -> Passage:
    """Return a field's lines without the bold that printing gave to its subheadings.

    Otherwise, merging a reworded subheading would keep only half of its markup.
    """
    printed = changes.printed[name]
    stored = (line for texts in record.versions for line in lines_of(texts[name]))
    plain = {line.text for line in stored if line == line.without_bold()}
    headings = plain & subheadings([line.text for line in printed])
    automatic = [line for line in printed if line.text in headings]

    def restored(lines: Sequence[Line]) -> list[Line]:
        return [line.without_bold() if line in automatic else line for line in lines]

    return Passage(restored(printed), restored(changes.edited[name]))


def _field_edit(record: StoredRecord, name: str, changes: FieldChanges) -> BodyEdit:
    key = FieldKey(record.key, name)
    printed, typed = _without_automatic_bold(record, name, changes)
    base = key.field.text_of(document_from(printed))
    edited = key.field.text_of(document_from(typed))
    current = record.text(name)
    document = record.versions[0][name]
    if _has_list(printed):
        document = with_lists(document)
    stored = _keys(lines_of(document))
    is_repeated = name == STATEMENT and record.has_derived_title
    # A text that was left out on purpose is replaced by the new one.
    is_omitted = not printed and (is_repeated or not is_answer(current))
    ours = base if is_omitted else key.field.text_of(document)
    merged = merge_texts(base, ours, edited)
    fate = MergeOutcome.MERGED if merged.is_clean else MergeOutcome.CONFLICT
    result = merged.ours
    if is_omitted or stored == [line.key for line in printed]:
        # Only printing has changed it, so that is no reason for a conflict.
        fate = MergeOutcome.CHANGED
        result = merged.theirs
    return BodyEdit(
        key=str(key),
        title=key.title,
        fate=fate,
        base=base,
        current=current,
        edited=edited if fate.is_clean else merged.theirs,
        result=result,
        revision=record.revision,
    )


def _fact_edit(record: StoredRecord, fact: FactEdit) -> BodyEdit:
    """Return the edit of a fact, which is replaced as a whole and never merged."""
    key = FieldKey(record.key, fact.name)
    current = record.text(fact.name)
    is_clean = current in {fact.printed, fact.result, ""}
    return BodyEdit(
        key=str(key),
        title=key.title,
        fate=MergeOutcome.CHANGED if is_clean else MergeOutcome.CONFLICT,
        base=fact.printed,
        current=current,
        edited=fact.typed,
        result=fact.result if is_clean else current,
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
    # During a consultation on R-3, every cluster must reply to the same wording.
    if record.is_locked:
        return held_back(edit)
    if key and edit.is_saved and key.field.problem(edit.result):
        return replace(held_back(edit), fate=MergeOutcome.CONFLICT)
    return edit


def held_back(edit: BodyEdit) -> BodyEdit:
    """Return an edit that waits for a decision instead of being applied."""
    edited = edit.result if edit.fate.is_clean else edit.edited
    return replace(edit, fate=MergeOutcome.LOCKED, edited=edited, result=edit.current)
