"""Saves what a plan changes, and records it in a journal for undoing."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from types import MappingProxyType

from bot.domain.common.comparing.merging import merge_texts
from bot.domain.practices import DEFAULT_REVIEWS
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper import Section, SectionMode
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editors_check import edited_lines
from bot.domain.whitepaper.models import SUMMARY, THEME_PREFIX
from bot.domain.whitepaper.paper_import.conflicts import Conflict, PaperImport
from bot.domain.whitepaper.paper_import.outline_changes import (
    YES,
    Aspect,
    OutlineChange,
)
from bot.domain.whitepaper.paper_import.record_fields import RecordKey
from bot.domain.whitepaper.paper_import.reimport import UNPLACED, PaperImportPlan
from bot.domain.whitepaper.sections import REASON_LIMIT, StoredSection
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.whitepaper.paper_import import outline as import_outline
from bot.services.whitepaper.paper_import import records as import_records
from bot.services.whitepaper.paper_import.outline import PaperState
from bot.services.whitepaper.sections import (
    ensure_paper,
    list_sections,
    record_edit,
    reorder_sections,
    sections_by_key,
    set_title,
    write_revision,
)
from storage.whitepaper import automatic_text
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import papers as paper_rows
from storage.whitepaper import sections as section_rows

NO_KINDS: Mapping[str, ChangeKind] = MappingProxyType({})


def save_with_journal(
    work: UnitOfWork,
    plan: PaperImportPlan,
    upload: PaperImport,
    *,
    kinds: Mapping[str, ChangeKind],
    needed: int,
) -> tuple[OutlineChange, ...]:
    """Save a plan's changes, and return every value that has changed."""
    ensure_paper(work.session, work.sig)
    anchors = [edit.anchor for edit in plan.records]
    anchors += [change.key.lower() for change in plan.changes if change.key[:2] == "P-"]
    keys = {*filter(None, map(RecordKey.parse, anchors))}
    before = import_outline.read_state(work, keys)
    save_changes(work, plan, upload, kinds=kinds, needed=needed)
    return tuple(_differences(before, import_outline.read_state(work, keys)))


@contextmanager
def added_to_journal(work: UnitOfWork, conflict: Conflict) -> Iterator[None]:
    """Record a conflict's resolution with its import, so that undoing covers it."""
    stored = edition_rows.lock(work.session, work.sig.id, conflict.import_id)
    if stored.journal is None or conflict.is_about_purpose:
        yield
        return
    keys = [conflict.field.record] if conflict.field else []
    before = import_outline.read_state(work, keys)
    yield
    journal = [*stored.changes]
    for change in _differences(before, import_outline.read_state(work, keys)):
        journal = _extended(journal, change)
    edition_rows.save_journal(work.session, stored, journal)


def _extended(journal: list[OutlineChange], new: OutlineChange) -> list[OutlineChange]:
    for at, old in enumerate(journal):
        if old.aspect is new.aspect is Aspect.TEXT and old.key == new.key:
            # Other people's edits between the two are not the import's.
            after = merge_texts(new.before, old.after, new.after).theirs
            return [*journal[:at], replace(old, after=after), *journal[at + 1 :]]
    return [new, *journal]  # a practice's later revision is undone first


def _differences(before: PaperState, after: PaperState) -> Iterator[OutlineChange]:
    for aspect, key in dict.fromkeys([*after, *before]):
        old = before.get((aspect, key))
        new = after.get((aspect, key), "")
        if old is None and aspect in {Aspect.CHAPTER_TITLE, Aspect.CHAPTER_MODE}:
            continue
        # A new chapter goes again. A theme's introduction only needs to be empty.
        if old is None and aspect is Aspect.REMOVED:
            old = "" if key.startswith(THEME_PREFIX) else YES
        # Undoing must know whether a chapter that came back has been edited since.
        removal = (Aspect.REMOVED, key)
        is_back = aspect is Aspect.TEXT and before.get(removal) and not after[removal]
        if (old or "") != new or is_back:
            yield OutlineChange(aspect=aspect, key=key, before=old or "", after=new)


def save_changes(
    work: UnitOfWork,
    plan: PaperImportPlan,
    upload: PaperImport,
    *,
    kinds: Mapping[str, ChangeKind] = NO_KINDS,
    needed: int = DEFAULT_REVIEWS,
) -> None:
    """Save all that changes the paper: its outline, its sections and the records.

    Raises:
        StaleVersionError: A text has changed since it was planned.
    """
    paper_id = ensure_paper(work.session, work.sig)
    edits = [edit for edit in plan.bodies if edit.is_saved]
    # First, since the edits were planned against the paper as it is now.
    bodies = {e.key: record_edit(work, e.key, e.result) for e in edits if not e.chapter}
    _add_sections(work, paper_id, plan)
    import_outline.apply_changes(work, plan.changes, batch=f"import-{upload.id}")
    ensure_paper(work.session, work.sig, [e.key for e in edits if not e.chapter])
    by_key = {stored.section.key: stored for stored in list_sections(work)}
    source = f"Edited draft {plan.version}:" if plan.version else "Imported from"
    reason = f"{source} {upload.name}"[:REASON_LIMIT]
    for edit in edits:
        body = bodies.get(edit.key, edit.result)
        write_revision(work, by_key[edit.key], body, edit.revision, reason)
    if plan.unplaced:
        unplaced = _unplaced_section(work, paper_id)
        text = "\n\n".join(filter(None, [unplaced.body, plan.unplaced]))
        write_revision(work, unplaced, text, unplaced.section.revision, reason)
    import_records.save_records(
        work, plan.records, kinds=kinds, batch=str(upload.id), needed=needed
    )
    if SUMMARY in bodies:
        snapshot = paper_rows.snapshot(work.session, work.sig.id, with_pictures=False)
        baselines = edited_lines.new_baselines(assemble(snapshot, as_of=work.today))
        automatic_text.add(work.session, paper_id, baselines)


def _add_sections(work: UnitOfWork, paper_id: int, plan: PaperImportPlan) -> None:
    """Add sections or make them writable, and set a title that a paper brings."""
    if (plan.title or plan.subtitle) and (
        paper := paper_rows.paper(work.session, work.sig.id)
    ):
        set_title(work, plan.title or paper.title, plan.subtitle or paper.subtitle)
    if not plan.sections:
        return
    by_key = sections_by_key(work.session, work.sig)
    for new in plan.sections:
        if (old := by_key.get(new.key)) is None:
            section_rows.add(work.session, paper_id, new)
        elif old.section.is_removed or old.section.mode is not new.mode:
            values = {"title": new.title, "mode": new.mode, "removed_at": None}
            section_rows.update(work.session, old, **values)
    reorder_sections(work.session, work.sig, plan.order)


def _unplaced_section(work: UnitOfWork, paper_id: int) -> StoredSection:
    """Return the section for unplaced text; a new one goes at the end."""
    if stored := sections_by_key(work.session, work.sig).get(UNPLACED):
        if stored.section.is_removed:
            section_rows.update(work.session, stored, removed_at=None)
        return stored
    last = max((stored.section.position for stored in list_sections(work)), default=0)
    by_hand = SectionMode.HANDWRITTEN
    new = Section(key=UNPLACED, title="Unplaced text", position=last + 1, mode=by_hand)
    return StoredSection(
        section=replace(new, id=section_rows.add(work.session, paper_id, new))
    )
