"""Finds who made the change that a file's edit conflicts with."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

from bot.domain.whitepaper.models import ANALYSIS, SUMMARY
from bot.domain.whitepaper.paper_import.conflicts import Conflict, ConflictView
from bot.domain.whitepaper.paper_import.outline_changes import Aspect
from bot.domain.whitepaper.paper_import.record_fields import (
    PRACTICE,
    RECOMMENDATION,
    FieldKey,
)
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    ChangeAuthor,
    PaperImportPlan,
)
from bot.domain.whitepaper.sections import Revision
from bot.domain.whitepaper.states import MergeOutcome
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.whitepaper.paper_import.records import load_records
from bot.services.whitepaper.sections import member_labels, sections_by_key
from storage import recommendations as recommendation_rows
from storage.common import audit
from storage.group import members as member_rows
from storage.practices import records as practice_rows
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import sections as section_rows


def with_authors(work: UnitOfWork, plan: PaperImportPlan) -> PaperImportPlan:
    """Name the other side of each conflict in a plan."""

    def named(edit: BodyEdit) -> BodyEdit:
        if edit.fate is not MergeOutcome.CONFLICT or edit.current == edit.base:
            return edit
        disputed = _changed_words(edit.result, edit.edited)
        return replace(edit, other=_last_author(work, edit, edit.current, disputed))

    records = (
        replace(record, fields=tuple(map(named, record.fields)))
        for record in plan.records
    )
    return replace(plan, bodies=tuple(map(named, plan.bodies)), records=tuple(records))


def other_author(work: UnitOfWork, view: ConflictView) -> ChangeAuthor:
    """Return who made the change that a stored conflict is about."""
    conflict = view.conflict
    disputed = _changed_words(view.current, view.from_file)
    return _last_author(
        work, conflict, view.current, disputed, except_import=conflict.import_id
    )


def _changed_words(one: str, other: str) -> set[str]:
    """Return the words that one of two texts has more often than the other."""
    counts = Counter(one.split())
    counts.subtract(other.split())
    return {word for word, count in counts.items() if count}


def _versions_since(history: Sequence[str], base: str, disputed: set[str]) -> int:
    """Count a text's versions since the one that changed most of the disputed words."""
    since_draft = takewhile(lambda pair: pair[0] != base, pairwise(history))
    changes = [len(disputed & _changed_words(*pair)) for pair in since_draft]
    return changes.index(max(changes)) if changes else 0


def _last_author(
    work: UnitOfWork,
    edit: BodyEdit | Conflict,
    text: str,
    disputed: set[str],
    *,
    except_import: int = 0,
) -> ChangeAuthor:
    """Return who last changed the disputed words of a section's or field's text.

    An import that left a conflict has saved its other changes, so ``except_import``
    looks past that one.
    """
    key = edit.key
    field = FieldKey.parse(key)
    aspect = Aspect.TEXT
    value = text
    if field and field.record.kind == PRACTICE:
        practice = practice_rows.get(work.session, work.sig.id, field.record.number)
        records = load_records(work.session, work.sig.id, [field.record]).values()
        versions = (texts for record in records for texts in record.versions)
        history = [field.field.text_of(texts[field.name]) for texts in versions]
        aspect = Aspect.REVISION
        key = practice.ref
        value = str(practice.revision - _versions_since(history, edit.base, disputed))
    elif field is None:
        history = [revision.body for revision in _revisions(work, key)] or [text]
        value = history[_versions_since(history, edit.base, disputed)]
    for entry in edition_rows.journals(work.session, work.sig.id):
        changes = (c for c in entry.changes if (c.aspect, c.key) == (aspect, key))
        change = next(changes, None)
        if change is None or change.after != value:
            continue
        if entry.import_id != except_import:
            return _author(work, entry.person_id, entry.file_name)
        value = change.before
    if key in {SUMMARY, ANALYSIS} and not value.strip():
        return ChangeAuthor()  # the text was automatic
    return _author(work, _last_editor(work, key, field, value, is_own=value != text))


def _revisions(work: UnitOfWork, key: str) -> Sequence[Revision]:
    stored = sections_by_key(work.session, work.sig).get(key)
    return section_rows.revisions(work.session, stored.id) if stored else ()


def _last_editor(
    work: UnitOfWork, key: str, field: FieldKey | None, value: str, *, is_own: bool
) -> int | None:
    session = work.session
    if field is None:
        revisions = _revisions(work, key)
        return next((r.author_id for r in revisions if r.body == value), None)
    number = field.record.number
    skip = int(is_own)
    if field.record.kind == PRACTICE:
        practice = practice_rows.get(session, work.sig.id, number)
        event = ("edited", "practice", practice.id)
        skip = practice.revision - int(value)
    elif field.record.kind == RECOMMENDATION:
        record = recommendation_rows.find(session, work.sig.id, number)
        event = ("edited", "recommendation", record.id)
    else:
        event = ("changed_settings", "sig", work.sig.id)
    verb, kind, record_id = event
    return audit.last_actor(
        session,
        work.sig.id,
        verb=verb,
        object_kind=kind,
        object_id=record_id,
        skip=skip,
    )


def _author(
    work: UnitOfWork, person_id: int | None, file_name: str = ""
) -> ChangeAuthor:
    label = member_labels(work).get(person_id or 0, "")
    if not (person_id and label):
        return ChangeAuthor(file_name=file_name)
    user_id = member_rows.person(work.session, person_id).user_id
    return ChangeAuthor(user_id=user_id or "", label=label, file_name=file_name)
