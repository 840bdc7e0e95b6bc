"""Imports an edited draft or an existing paper: preview, then apply atomically."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from types import MappingProxyType

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidTransitionError, StaleVersionError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.group.models import Sig
from bot.domain.practices import DEFAULT_REVIEWS
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper import Section, SectionMode
from bot.domain.whitepaper.comments import Comment
from bot.domain.whitepaper.conflicts import (
    MAX_IMPORTED_COMMENTS,
    Conflict,
    ConflictResolution,
    ConflictState,
    ConflictView,
    ImportState,
    PaperImport,
    comment_for_edit,
    comment_nonce,
    plan_hash,
    split_notes,
)
from bot.domain.whitepaper.manuscripts import Manuscript, plan_chapters
from bot.domain.whitepaper.markers import decode_draft, parse_draft
from bot.domain.whitepaper.models import THEME_PREFIX, TITLE_PAGE
from bot.domain.whitepaper.numbering import Numbering
from bot.domain.whitepaper.outline import has_default_title, initial_paper
from bot.domain.whitepaper.record_fields import PURPOSE, FieldKey
from bot.domain.whitepaper.reimport import (
    UNPLACED,
    GeneratedEdit,
    PaperImportPlan,
    plan_import,
)
from bot.domain.whitepaper.sections import REASON_LIMIT, StoredSection
from bot.services.group.callers import Caller, require_permission
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper import import_bases, import_records
from bot.services.whitepaper.comments import store_comment
from bot.services.whitepaper.sections import (
    ensure_paper,
    list_sections,
    sections_by_key,
    set_title,
    write_revision,
)
from storage.common.database import Database
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import papers as paper_rows
from storage.whitepaper import sections as section_rows

# The retention period for unconfirmed imports: long enough for a holiday.
_RETENTION = timedelta(days=60)
_NO_KINDS: Mapping[str, ChangeKind] = MappingProxyType({})


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperImportPreview:
    """An import and its plan; ``sender`` is the Slack id of a suggestion's author."""

    import_id: int
    name: str
    plan: PaperImportPlan
    is_applied: bool = False
    sender: str = ""


def preview_import(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
) -> PaperImportPreview:
    """Plan an import and store it until it is confirmed.

    ``notes`` are a Word file's suggestions and losses.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
        NotAllowedError: The caller lacks permission.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    by = caller.person.id
    preview = preview_import_as(
        db, caller.sig, file_name=file_name, data=data, notes=notes, by=by
    )
    if not preview.plan.records:
        return preview
    with db.read() as session:
        work = UserUnitOfWork.for_caller(caller, session, clock())
        return replace(preview, plan=import_records.for_importer(work, preview.plan))


def preview_import_as(
    db: Database,
    sig: Sig,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
    by: int | None = None,
) -> PaperImportPreview:
    """Plan and store an import; without ``by`` it comes from the operator.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
    """
    with db.begin() as session:
        ensure_paper(session, sig)  # the first draft may predate the stored outline
    # Compare outside the write transaction, so that a large draft blocks no one.
    with db.read() as session:
        import_plan = plan_file(session, sig.id, data, notes)
    new = PaperImport(
        person_id=by,
        name=file_name,
        text=decode_draft(data),
        preview=plan_hash(import_plan),
        notes=tuple(notes),
    )
    with db.begin() as session:
        import_id = edition_rows.add_import(session, sig.id, new)
    return PaperImportPreview(import_id=import_id, name=file_name, plan=import_plan)


@query(Permission.IMPORT_WHITEPAPER)
def get_preview(work: UserUnitOfWork, *, import_id: int) -> PaperImportPreview:
    """Return the preview of a stored import, to show another page of it."""
    stored = edition_rows.get_import(work.session, work.sig.id, import_id)
    return _preview_for(work, stored, _plan_stored(work, stored))


def _preview_for(
    work: UnitOfWork, stored: PaperImport, import_plan: PaperImportPlan
) -> PaperImportPreview:
    sender = None
    if stored.person_id not in {None, work.actor_id}:
        sender = member_rows.person(work.session, stored.person_id or 0).user_id
    return PaperImportPreview(
        import_id=stored.id,
        name=stored.name,
        plan=import_records.for_importer(work, import_plan),
        sender=sender or "",
    )


def apply_import(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    import_id: int,
    kinds: Mapping[str, ChangeKind] = _NO_KINDS,
    needed: int = DEFAULT_REVIEWS,
) -> PaperImportPreview:
    """Apply a previewed import, atomically and idempotently.

    If the paper has changed since the preview, nothing is applied and the result is a
    new preview with ``is_applied`` False. ``kinds`` says, by anchor, whether the change
    to a recommendation is editorial; otherwise the preview's suggestion applies.

    Raises:
        InvalidTransitionError: The import was discarded.
        NotAllowedError: The caller lacks permission.
        NotFoundError: The import has expired.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)

    def once() -> PaperImportPreview:
        with db.begin() as session:
            work = UserUnitOfWork.for_caller(caller, session, clock())
            return _apply(work, import_id, kinds, needed)

    return _with_retry(once)


def apply_import_as(
    db: Database,
    clock: Clock,
    sig: Sig,
    *,
    import_id: int,
    by: int | None = None,
    kinds: Mapping[str, ChangeKind] = _NO_KINDS,
) -> PaperImportPreview:
    """Apply a previewed import with the secretariat's rights, for the operator."""

    def once() -> PaperImportPreview:
        with db.begin() as session:
            work = UnitOfWork(session=session, sig=sig, now=clock(), actor_id=by)
            return _apply(work, import_id, kinds, DEFAULT_REVIEWS)

    return _with_retry(once)


def _with_retry(once: Callable[[], PaperImportPreview]) -> PaperImportPreview:
    try:
        return once()
    except StaleVersionError:
        # Someone saved a text concurrently; the retry takes it into account.
        return once()


@command(Permission.IMPORT_WHITEPAPER)
def discard(work: UserUnitOfWork, *, import_id: int) -> str:
    """Discard an import that has not been applied, and return its file name."""
    stored = edition_rows.lock(work.session, work.sig.id, import_id)
    if stored.state is ImportState.TAKEN:
        raise InvalidTransitionError(f"{stored.name} has already been imported.")
    edition_rows.update_import(work.session, stored, state=ImportState.DISCARDED)
    return stored.name


def purge_expired_imports(db: Database, clock: Clock) -> int:
    """Delete expired unconfirmed imports, and return how many."""
    with db.begin() as session:
        return edition_rows.purge_imports_before(session, clock() - _RETENTION)


def plan_file(
    session: Session, sig_id: int, data: bytes, notes: Sequence[GeneratedEdit] = ()
) -> PaperImportPlan:
    """Plan a file's import against the current paper.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
    """
    notes, losses = split_notes(notes)
    if manuscript := Manuscript.from_json(data):
        sig = sig_rows.get(session, sig_id)
        paper = paper_rows.paper(session, sig_id, with_removed=True) or initial_paper(
            sig
        )
        has_title = not has_default_title(paper, sig.name)
        import_plan = plan_chapters(manuscript, paper, notes, has_title=has_title)
        return replace(import_plan, losses=(*losses, *import_plan.losses))
    incoming = parse_draft(data)
    edition, is_exact = import_bases.find_base(session, sig_id, incoming)
    # A published edition says "Practice 4" where the records say P-5.
    numbering = Numbering.of_edition(edition.markdown)
    draft = numbering.restore(edition.markdown)
    if draft != edition.markdown:
        incoming = parse_draft(numbering.restore(decode_draft(data)).encode())
        notes = [
            replace(
                note,
                before=numbering.restore(note.before),
                after=numbering.restore(note.after),
            )
            for note in notes
        ]
    import_plan = plan_import(
        incoming,
        replace(edition, markdown=draft),
        import_bases.writable_sections(session, sig_id),
        is_exact=is_exact,
        purposes=import_records.purposes(session, sig_id),
    )
    import_plan = replace(
        import_plan,
        generated=(*import_plan.generated, *notes),
        losses=(*losses, *import_plan.losses),
    )
    return import_records.plan_records(session, sig_id, import_plan, draft)


def lock_import(
    work: UnitOfWork, import_id: int
) -> tuple[PaperImport, PaperImportPlan]:
    """Lock a stored import and return it with its current plan.

    Raises:
        InvalidTransitionError: The import was discarded.
        NotFoundError: The import has expired.
    """
    stored = edition_rows.lock(work.session, work.sig.id, import_id)
    return stored, _plan_stored(work, stored)


def _plan_stored(work: UnitOfWork, stored: PaperImport) -> PaperImportPlan:
    if stored.state is ImportState.DISCARDED:
        message = (
            f"{stored.name} has been discarded. Upload it again with /whitepaper "
            "import."
        )
        raise InvalidTransitionError(message)
    return plan_file(work.session, work.sig.id, stored.text.encode(), stored.notes)


def _apply(
    work: UnitOfWork, import_id: int, kinds: Mapping[str, ChangeKind], needed: int
) -> PaperImportPreview:
    stored, import_plan = lock_import(work, import_id)
    result = _preview_for(work, stored, import_plan)
    if stored.state is not ImportState.TAKEN:
        if plan_hash(import_plan) != stored.preview:
            edition_rows.update_import(
                work.session, stored, preview=plan_hash(import_plan)
            )
            return result
        _store(work, stored, result.plan)
        import_records.save_records(
            work, result.plan.records, kinds=kinds, batch=str(stored.id), needed=needed
        )
        unmapped = result.plan.unmapped[:MAX_IMPORTED_COMMENTS]
        _store_comments(work, stored, unmapped, version=import_plan.version)
    return replace(result, is_applied=True)


def _store(
    work: UnitOfWork, paper_import: PaperImport, import_plan: PaperImportPlan
) -> None:
    edited = [edit.key for edit in import_plan.clean_edits if not edit.chapter]
    paper_id = ensure_paper(work.session, work.sig, keys=edited)
    _change_outline(work, paper_id, import_plan)
    by_key = {stored.section.key: stored for stored in list_sections(work)}
    source = (
        f"Edited draft {import_plan.version}:"
        if import_plan.version
        else "Imported from"
    )
    reason = f"{source} {paper_import.name}"[:REASON_LIMIT]
    for edit in import_plan.clean_edits:
        write_revision(work, by_key[edit.key], edit.result, edit.revision, reason)
    open_conflicts = (
        edition_rows.conflicts(work.session, work.sig.id)
        if import_plan.conflicts
        else ()
    )
    for edit in import_plan.conflicts:
        if any(
            (conflict.key, conflict.edited) == (edit.key, edit.edited)
            for conflict in open_conflicts
        ):
            continue  # the same file again
        section_id = by_key[edit.key].id if edit.key in by_key else None
        conflict_id = edition_rows.add_conflict(
            work.session, work.sig.id, paper_import.id, edit, section_id
        )
        field = FieldKey.parse(edit.key)
        if field and field.name == PURPOSE:
            _ask_leaders(work, conflict_id)
    if import_plan.unplaced:
        unplaced = by_key.get(UNPLACED) or _unplaced_section(work, paper_id)
        text = "\n\n".join(filter(None, [unplaced.body, import_plan.unplaced]))
        write_revision(work, unplaced, text, unplaced.section.revision, reason)
    edition_rows.update_import(work.session, paper_import, state=ImportState.TAKEN)
    work.audit("imported", "paper_import", paper_import.id)


def _ask_leaders(work: UnitOfWork, conflict_id: int) -> None:
    """Pass a new purpose on to those who may change it, unless the importer may."""
    if import_records.may_change_purpose(work):
        return
    for leader in work.people_with(Permission.CHANGE_GROUP.roles):
        key = f"section_conflict:{conflict_id}:{leader.id}"
        work.notify_user(leader, MessageKind.PURPOSE_SUGGESTED, conflict_id, key=key)


@message_loader
def load_open_conflict(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[Conflict, int] | None:
    """Load a conflict and the group's id, unless it has been resolved."""
    conflict = edition_rows.conflict(work.session, work.sig.id, message.object_id)
    return (conflict, work.sig.id) if conflict.state is ConflictState.OPEN else None


def _change_outline(
    work: UnitOfWork, paper_id: int, import_plan: PaperImportPlan
) -> None:
    """Apply the title and outline changes from a paper written outside Convenor."""
    if (import_plan.title or import_plan.subtitle) and (
        paper := paper_rows.paper(work.session, work.sig.id)
    ):
        set_title(
            work,
            import_plan.title or paper.title,
            import_plan.subtitle or paper.subtitle,
        )
    if not import_plan.sections:
        return
    by_key = sections_by_key(work.session, work.sig)
    ids = {key: stored.id for key, stored in by_key.items()}
    for new in import_plan.sections:
        if (old := by_key.get(new.key)) is None:
            ids[new.key] = section_rows.add(work.session, paper_id, new)
        elif old.section.is_removed or old.section.mode is not new.mode:
            values = {"title": new.title, "mode": new.mode, "removed_at": None}
            section_rows.update(work.session, old, **values)
    section_rows.reorder(work.session, [ids[key] for key in import_plan.order])


def _unplaced_section(work: UnitOfWork, paper_id: int) -> StoredSection:
    """Create or restore the section for unplaced text, at the end of the outline."""
    for stored in list_sections(work, is_removed=True):
        if stored.section.key == UNPLACED:
            section_rows.update(work.session, stored, removed_at=None)
            return stored
    last = max((stored.section.position for stored in list_sections(work)), default=0)
    by_hand = SectionMode.HANDWRITTEN
    new = Section(key=UNPLACED, title="Unplaced text", position=last + 1, mode=by_hand)
    return StoredSection(
        section=replace(new, id=section_rows.add(work.session, paper_id, new))
    )


@query(Permission.IMPORT_WHITEPAPER)
def list_conflicts(work: UserUnitOfWork) -> tuple[Conflict, ...]:
    """Return the unresolved conflicts."""
    return edition_rows.conflicts(work.session, work.sig.id)


@query(Permission.IMPORT_WHITEPAPER)
def get_conflict(work: UserUnitOfWork, *, conflict_id: int) -> ConflictView:
    """Return an unresolved conflict, for its modal."""
    return _conflict_view(work, conflict_id)


def _conflict_view(work: UserUnitOfWork, conflict_id: int) -> ConflictView:
    conflict = edition_rows.conflict(work.session, work.sig.id, conflict_id)
    conflict.require_open()
    if conflict.field:
        key = conflict.field.record
        records = import_records.load_records(work.session, work.sig.id, [key])
        return ConflictView(conflict=conflict, stored=None, record=records.get(key))
    stored = next(
        (
            stored
            for stored in list_sections(work)
            if stored.section.key == conflict.key
        ),
        None,
    )
    return ConflictView(conflict=conflict, stored=stored)


@command(Permission.IMPORT_WHITEPAPER)
def resolve_conflict(
    work: UserUnitOfWork,
    *,
    resolution: ConflictResolution,
    needed: int = DEFAULT_REVIEWS,
) -> ConflictView:
    """Resolve a conflict by saving the chosen text.

    Keeping the current text creates no revision, so it also works for a locked or
    removed section. If the section has changed since the user saw it, nothing is saved
    and the conflict stays open.
    """
    view = _conflict_view(work, resolution.conflict_id)
    if view.revision != resolution.base_revision:
        return view
    body = resolution.text_of(view)
    state = ConflictState.KEPT
    if view.stored is not None and body != view.current:
        state = ConflictState.TAKEN
        write_revision(
            work, view.stored, body, view.revision, "Import conflict resolved"
        )
    elif view.record is not None and body != view.current:
        state = ConflictState.TAKEN
        import_records.save_resolution(work, view, resolution, needed=needed)
    edition_rows.resolve_conflict(
        work.session, view.conflict, state=state, person_id=work.caller.person.id
    )
    work.audit("settled", "section_conflict", view.conflict.id)
    return replace(view, is_resolved=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportedComments:
    """The sections that received comments, and the number of edits over the limit."""

    titles: tuple[str, ...]
    skipped: int


@command(Permission.IMPORT_WHITEPAPER)
def save_as_comments(
    work: UserUnitOfWork, *, import_id: int, limit: int = MAX_IMPORTED_COMMENTS
) -> ImportedComments:
    """Save the edits that an import does not apply as comments; idempotent."""
    stored, import_plan = lock_import(work, import_id)
    edits = import_plan.generated[:limit]
    saved = _store_comments(work, stored, edits, version=import_plan.version)
    for edit, (comment, _) in zip(edits, saved, strict=True):
        comment_service.forward_to_author(work, comment, anchor=edit.anchor)
    return ImportedComments(
        titles=tuple(dict.fromkeys(title for _, title in saved)),
        skipped=len(import_plan.generated) - len(edits),
    )


def _store_comments(
    work: UnitOfWork,
    paper_import: PaperImport,
    edits: Sequence[GeneratedEdit],
    *,
    version: str,
) -> list[tuple[Comment, str]]:
    """Save edits as comments, and return each with the title of its section."""
    if not edits:
        return []
    ensure_paper(work.session, work.sig)
    present = list_sections(work)
    by_key = {stored.section.key: stored for stored in present}
    saved = []
    for edit in edits:
        # A section that has since been removed cannot take comments.
        parent = "practices" if edit.section.startswith(THEME_PREFIX) else TITLE_PAGE
        target = by_key.get(edit.section) or by_key.get(parent) or present[0]
        comment = store_comment(
            work,
            target,
            content=comment_for_edit(edit, file_name=paper_import.name),
            nonce=comment_nonce(edit, version=version),
        )
        saved.append((comment, target.section.title))
    return saved
