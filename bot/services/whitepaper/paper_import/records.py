"""Loads and saves the records whose texts were corrected in a draft.

Every change goes through the record's own way of editing, with its permissions.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace

from sqlmodel import Session

from bot.domain.common.errors import InvalidInputError, StaleVersionError
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice, PracticeContent
from bot.domain.practices.excerpts import without_excerpts
from bot.domain.practices.models import EDITABLE
from bot.domain.practices.texts import plain_document
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
    ConflictView,
)
from bot.domain.whitepaper.paper_import.record_fields import (
    ADDRESSED_TO,
    FACTS,
    FIELDS,
    PRACTICE,
    PURPOSE,
    RECOMMENDATION,
    RecordKey,
    StoredRecord,
    Texts,
    corrected_as_printed,
    practice_documents,
)
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    PaperImportPlan,
    RecordEdit,
)
from bot.domain.whitepaper.states import MergeOutcome
from bot.paper_import.records import facts, planning
from bot.services.group.setup.settings import change_objectives
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.practices import corrections
from bot.services.practices.notifications import reachable_author
from bot.services.recommendations.amendments import amend
from storage import recommendations as recommendation_rows
from storage.group import sigs as sig_rows
from storage.practices import records as practice_rows
from storage.practices.queries import all_revisions, load

_JUST_CHANGED = "Someone has just edited {}. Please try again."


def purposes(session: Session, sig_id: int) -> list[str]:
    """Return the group's purpose, followed by the earlier ones, newest first."""
    earlier = (
        revision.text for revision in reversed(sig_rows.objectives(session, sig_id))
    )
    return [*dict.fromkeys((sig_rows.get(session, sig_id).objectives, *earlier))]


def load_records(
    session: Session, sig_id: int, keys: Collection[RecordKey]
) -> dict[RecordKey, StoredRecord]:
    """Return those of the records that can still be edited."""
    numbers = defaultdict[str, list[int]](list)
    for key in keys:
        numbers[key.kind].append(key.number)
    records = [*_practices(session, sig_id, numbers[PRACTICE])]
    if numbers[RECOMMENDATION]:
        records += _recommendations(session, sig_id)
    if numbers[PURPOSE]:
        records.append(_purpose(session, sig_id))
    return {record.key: record for record in records}


def _practices(
    session: Session, sig_id: int, numbers: Collection[int]
) -> Iterator[StoredRecord]:
    by_number = defaultdict[int, list[Practice]](list)
    for revision in all_revisions(session, sig_id, numbers):
        by_number[revision.number or 0].append(revision)
    for number, revisions in by_number.items():
        revisions.sort(key=lambda practice: practice.revision, reverse=True)
        newest = revisions[0]
        if newest.status in EDITABLE:
            yield StoredRecord(
                key=RecordKey(PRACTICE, number),
                title=newest.content.title,
                revision=newest.revision,
                versions=[*map(_practice_texts, _printed_versions(revisions))],
                content=newest.content,
            )


def _printed_versions(revisions: Iterable[Practice]) -> Iterator[PracticeContent]:
    for revision in revisions:
        printed = without_excerpts(revision.content)
        yield printed
        if printed != revision.content:
            yield revision.content  # as earlier releases printed it


def _practice_texts(content: PracticeContent) -> Texts:
    printed = facts.printed_facts(content)
    documents = {name: plain_document(text) for name, text in printed.items()}
    return practice_documents(content) | documents


def _recommendations(session: Session, sig_id: int) -> Iterator[StoredRecord]:
    for record in recommendation_rows.list_records(session, sig_id):
        item = record.recommendation
        if record.is_open or record.status is RecommendationStatus.ADOPTED:
            texts = {
                name: plain_document(getattr(item, name))
                for name in FIELDS[RECOMMENDATION]
            }
            addressees = facts.printed_addressees(item.addressees)
            texts[ADDRESSED_TO] = plain_document(addressees)
            yield StoredRecord(
                key=RecordKey(RECOMMENDATION, item.number),
                title=item.title,
                revision=record.version,
                versions=[texts],
                # Clusters are replying to this wording, so it must not change.
                is_locked=record.has_open_round,
                recommendation=record,
            )


def _purpose(session: Session, sig_id: int) -> StoredRecord:
    return StoredRecord(
        key=RecordKey(PURPOSE),
        title="The group's purpose",
        revision=sig_rows.get(session, sig_id).version,
        versions=[{PURPOSE: plain_document(t)} for t in purposes(session, sig_id)],
    )


def plan_records(
    session: Session, sig_id: int, plan: PaperImportPlan, draft: str
) -> PaperImportPlan:
    """Add the edits to records to a plan for a file that was made from ``draft``."""
    anchors = (note.anchor for note in plan.generated if note.is_passage)
    keys = {*filter(None, map(RecordKey.parse, anchors))}
    if not keys:
        return plan
    examples = planning.example_passages(draft)
    records = load_records(session, sig_id, {*keys, *examples})
    return planning.with_record_edits(plan, records, examples)


def may_change_purpose(work: UnitOfWork) -> bool:
    """Whether the person may change the purpose; the operator may."""
    return not isinstance(work, UserUnitOfWork) or work.may(Permission.CHANGE_GROUP)


def for_importer(work: UnitOfWork, plan: PaperImportPlan) -> PaperImportPlan:
    """Mark the edits that this person cannot put into the paper alone."""
    practices = _edited_practices(work, plan.records)
    records = []
    for edit in plan.records:
        if edit.anchor in practices:
            waits = corrections.needs_approval(work, practices[edit.anchor])
            author = reachable_author(work, practices[edit.anchor])
            records.append(
                replace(edit, needs_approval=waits, reaches_author=bool(author))
            )
        elif edit.anchor == PURPOSE and not may_change_purpose(work):
            fields = tuple(map(planning.held_back, edit.fields))
            records.append(replace(edit, fields=fields))
        else:
            records.append(edit)
    return replace(plan, records=tuple(records))


def _edited_practices(
    work: UnitOfWork, edits: Collection[RecordEdit]
) -> dict[str, Practice]:
    keys = filter(None, (RecordKey.parse(edit.anchor) for edit in edits))
    numbers = tuple(key.number for key in keys if key.kind == PRACTICE)
    found = load(work.session, sig_id=work.sig.id, number=numbers) if numbers else ()
    return {RecordKey(PRACTICE, p.number or 0).anchor: p for p in found}


def save_records(
    work: UnitOfWork,
    edits: Collection[RecordEdit],
    *,
    kinds: Mapping[str, ChangeKind],
    batch: str,
    needed: int,
    reports_unreached: bool = False,
) -> None:
    """Save the texts that apply cleanly.

    ``kinds`` says, by anchor, whether a recommendation's change is editorial.

    Raises:
        StaleVersionError: A record has changed since the edits were planned.
    """
    practices = list[tuple[Practice, PracticeContent]]()
    for edit in edits:
        key = RecordKey.parse(edit.anchor)
        texts = planning.clean_texts(edit)
        if key is None or not texts:
            continue
        if key.kind == PRACTICE:
            stored = practice_rows.get(work.session, work.sig.id, key.number)
            practice = practice_rows.lock(work.session, stored.id)
            _require_unchanged(edit, practice.revision)
            words = {name: texts[name] for name in texts if name not in FACTS}
            content = corrected_as_printed(
                facts.with_facts(practice.content, texts), words
            )
            practices.append((practice, content))
        elif key.kind == RECOMMENDATION:
            record = recommendation_rows.lock(work.session, work.sig.id, key.number)
            _require_unchanged(edit, record.version)
            kind = kinds.get(edit.anchor, edit.suggested_kind)
            amend(
                work, number=key.number, wording=planning.wording_of(texts), kind=kind
            )
        else:
            _require_unchanged(edit, sig_rows.lock(work.session, work.sig.id).version)
            change_objectives(work, texts[PURPOSE])
    if practices:
        corrections.correct(
            work,
            practices,
            batch=batch,
            needed=needed,
            reports_unreached=reports_unreached,
        )


def _require_unchanged(edit: RecordEdit, revision: int) -> None:
    if any(field.revision != revision for field in edit.fields):
        raise StaleVersionError(_JUST_CHANGED.format(edit.title))


def save_resolution(
    work: UnitOfWork, view: ConflictView, resolution: ConflictResolution, *, needed: int
) -> None:
    """Save the text that was chosen in a conflict about a record.

    Raises:
        InvalidInputError: The text does not fit its field.
    """
    conflict = view.conflict
    text = resolution.text_of(view)
    if conflict.field is None:
        return
    if problem := conflict.field.field.problem(text):
        is_own = resolution.side is ConflictSide.MINE
        raise InvalidInputError({"body" if is_own else "choice": problem})
    field = BodyEdit(
        key=conflict.key,
        title=conflict.title,
        fate=MergeOutcome.CHANGED,
        base=conflict.base,
        current=view.current,
        edited=text,
        result=text,
        revision=view.revision,
    )
    edit = RecordEdit(
        anchor=conflict.field.record.anchor,
        title=conflict.title,
        fields=(field,),
        suggested_kind=resolution.kind,
    )
    batch = f"conflict-{conflict.id}"
    save_records(
        work, [edit], kinds={}, batch=batch, needed=needed, reports_unreached=True
    )
