"""Finds who made the change that a file's edit conflicts with."""

from dataclasses import replace

from bot.domain.whitepaper.outline_changes import Aspect
from bot.domain.whitepaper.record_fields import PRACTICE, RECOMMENDATION, FieldKey
from bot.domain.whitepaper.reimport import (
    BodyEdit,
    ChangeAuthor,
    MergeOutcome,
    PaperImportPlan,
)
from bot.services.group.unit_of_work import UnitOfWork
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
        return replace(edit, other=last_author(work, edit.key, edit.current))

    records = (
        replace(record, fields=tuple(map(named, record.fields)))
        for record in plan.records
    )
    return replace(plan, bodies=tuple(map(named, plan.bodies)), records=tuple(records))


def last_author(
    work: UnitOfWork, key: str, text: str, *, except_import: int = 0
) -> ChangeAuthor:
    """Return who last changed a section or field, which now has this text.

    An import that left a conflict has saved its other changes, so ``except_import``
    looks past that one.
    """
    field = FieldKey.parse(key)
    aspect = Aspect.TEXT
    value = text
    if field and field.record.kind == PRACTICE:
        practice = practice_rows.get(work.session, work.sig.id, field.record.number)
        aspect = Aspect.REVISION
        key = practice.ref
        value = str(practice.revision)
    for entry in edition_rows.journals(work.session, work.sig.id):
        changes = (c for c in entry.changes if (c.aspect, c.key) == (aspect, key))
        change = next(changes, None)
        if change is None or change.after != value:
            continue
        if entry.import_id != except_import:
            return _author(work, entry.person_id, entry.file_name)
        value = change.before
    is_own = value != text if aspect is Aspect.TEXT else False
    return _author(work, _last_editor(work, key, field, value, is_own=is_own))


def _last_editor(
    work: UnitOfWork, key: str, field: FieldKey | None, value: str, *, is_own: bool
) -> int | None:
    session = work.session
    if field is None:
        stored = sections_by_key(session, work.sig).get(key)
        revisions = section_rows.revisions(session, stored.id) if stored else ()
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
    person = (
        member_rows.person(work.session, person_id) if person_id and label else None
    )
    user_id = person.user_id if person else ""
    return ChangeAuthor(user_id=user_id or "", label=label, file_name=file_name)
