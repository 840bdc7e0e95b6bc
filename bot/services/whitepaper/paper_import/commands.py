"""Imports an edited draft or an existing paper: preview, then apply atomically."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from sqlmodel import Session

from bot.domain.common.clock import Clock, system_clock
from bot.domain.common.errors import InvalidTransitionError, StaleVersionError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.group.models import Sig
from bot.domain.practices import DEFAULT_REVIEWS
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.comments import Comment
from bot.domain.whitepaper.markup.markers import decode_draft
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY, THEME_PREFIX, TITLE_PAGE
from bot.domain.whitepaper.paper_import.conflicts import (
    MAX_IMPORTED_COMMENTS,
    Conflict,
    ConflictResolution,
    ConflictView,
    PaperImport,
    comment_for_edit,
    comment_nonce,
    plan_hash,
)
from bot.domain.whitepaper.paper_import.record_fields import PURPOSE, FieldKey
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit, PaperImportPlan
from bot.domain.whitepaper.states import ConflictState, ImportState, MergeOutcome
from bot.paper_import.automatic_text import with_current_obstacles, with_current_records
from bot.paper_import.check import NO_CUSTOM_TEMPLATES, CustomTemplates
from bot.services.group.callers import Caller, require_permission
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper.comments import store_comment
from bot.services.whitepaper.paper_import import authors as import_authors
from bot.services.whitepaper.paper_import import decisions as import_decisions
from bot.services.whitepaper.paper_import import outline as import_outline
from bot.services.whitepaper.paper_import import plans as import_plans
from bot.services.whitepaper.paper_import import records as import_records
from bot.services.whitepaper.paper_import import saving as import_saving
from bot.services.whitepaper.paper_import import versions as import_versions
from bot.services.whitepaper.paper_import.saving import NO_KINDS
from bot.services.whitepaper.sections import (
    ensure_paper,
    list_sections,
    record_edit,
    write_revision,
)
from storage.common.database import Database
from storage.group import members as member_rows
from storage.whitepaper import comments as comment_rows
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import papers as paper_rows

# The retention period for unconfirmed imports: long enough for a holiday.
_RETENTION = timedelta(days=60)


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperImportPreview:
    """An import and its plan; ``sender`` is the Slack id of a suggestion's author.

    ``is_repeated`` means that it had been applied before.
    """

    import_id: int
    name: str
    plan: PaperImportPlan
    is_applied: bool = False
    sender: str = ""
    is_repeated: bool = False


def preview_import(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> PaperImportPreview:
    """Plan and check an import, and store it until it is confirmed.

    ``notes`` are a Word file's suggestions and losses. The check renders the next draft
    with the group's ``custom`` templates.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
        NotAllowedError: The caller lacks permission.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    preview = preview_import_as(
        db,
        caller.sig,
        file_name=file_name,
        data=data,
        notes=notes,
        by=caller.person.id,
        clock=clock,
        custom=custom,
    )
    with db.read() as session:
        work = UserUnitOfWork.for_caller(caller, session, clock())
        return replace(preview, plan=_for_importer(work, preview.plan))


def preview_import_as(
    db: Database,
    sig: Sig,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
    by: int | None = None,
    clock: Clock = system_clock,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> PaperImportPreview:
    """Plan, check and store an import; without ``by`` it comes from the operator.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
    """
    with db.begin() as session:
        ensure_paper(session, sig)  # the first draft may predate the stored outline
    upload = PaperImport(
        person_id=by,
        name=file_name,
        text=decode_draft(data),
        preview="",
        notes=tuple(notes),
    )
    with db.read() as session:
        upload = import_versions.with_previous(session, sig.id, upload)
    new, plan = _with_retry(
        lambda: import_plans.checked(db, sig, upload, now=clock(), custom=custom)
    )
    with db.begin() as session:
        import_id = edition_rows.add_import(session, sig.id, new)
        work = UnitOfWork(session=session, sig=sig, now=clock())
        plan = import_authors.with_authors(work, plan)
    return PaperImportPreview(import_id=import_id, name=file_name, plan=plan)


def _for_importer(work: UnitOfWork, plan: PaperImportPlan) -> PaperImportPlan:
    """Mark what this person cannot change alone."""
    return import_outline.with_held_changes(
        work, import_records.for_importer(work, plan)
    )


@query(Permission.IMPORT_WHITEPAPER)
def get_preview(work: UserUnitOfWork, *, import_id: int) -> PaperImportPreview:
    """Return the preview of a stored import, to show another page of it."""
    stored = edition_rows.get_import(work.session, work.sig.id, import_id)
    return _preview_for(work, stored, _plan_stored(work, stored))


def compare_with(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    import_id: int,
    previous_id: int = 0,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> PaperImportPreview:
    """Preview an upload as a new version of an imported file, or as a separate one.

    A new import replaces it, so that an older preview cannot apply unseen changes.

    Raises:
        InvalidTransitionError: The upload has been dealt with, or the file undone.
        NotAllowedError: The caller lacks permission.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    sig = caller.sig
    with db.read() as session:
        stored = edition_rows.get_import(session, sig.id, import_id)
        files = import_versions.imported_files(session, sig.id, stored)
    _require_undecided(stored)
    if previous_id and all(file.id != previous_id for file in files):
        raise InvalidTransitionError("The earlier import has been undone.")
    upload = replace(stored, id=0, previous_id=previous_id or None)
    new, plan = _with_retry(
        lambda: import_plans.checked(db, sig, upload, now=clock(), custom=custom)
    )
    with db.begin() as session:
        _require_undecided(edition_rows.lock(session, sig.id, import_id))
        edition_rows.update_import(session, stored, state=ImportState.DISCARDED)
        new = replace(new, id=edition_rows.add_import(session, sig.id, new))
        work = UserUnitOfWork.for_caller(caller, session, clock())
        work.redraw("paper_import", import_id)
        if new.person_id != work.actor_id:  # it takes the file's place in the inbox
            work.audit("suggested", "paper_import", new.id)
        return _preview_for(work, new, plan)


def _require_undecided(stored: PaperImport) -> None:
    if stored.state is not ImportState.PENDING or stored.is_outline_request:
        raise InvalidTransitionError(f"{stored.name} has already been dealt with.")


def _preview_for(
    work: UnitOfWork, stored: PaperImport, import_plan: PaperImportPlan
) -> PaperImportPreview:
    sender = None
    if stored.person_id not in {None, work.actor_id}:
        sender = member_rows.person(work.session, stored.person_id or 0).user_id
    return PaperImportPreview(
        import_id=stored.id,
        name=stored.name,
        plan=_for_importer(work, import_authors.with_authors(work, import_plan)),
        sender=sender or "",
    )


def apply_import(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    import_id: int,
    kinds: Mapping[str, ChangeKind] = NO_KINDS,
    needed: int = DEFAULT_REVIEWS,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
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

    def open_work(session: Session) -> UnitOfWork:
        return UserUnitOfWork.for_caller(caller, session, clock())

    return _apply_or_refresh(db, open_work, import_id, kinds, needed, custom=custom)


def apply_import_as(
    db: Database,
    clock: Clock,
    sig: Sig,
    *,
    import_id: int,
    by: int | None = None,
    kinds: Mapping[str, ChangeKind] = NO_KINDS,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> PaperImportPreview:
    """Apply a previewed import with the secretariat's rights, for the operator."""

    def open_work(session: Session) -> UnitOfWork:
        return UnitOfWork(session=session, sig=sig, now=clock(), actor_id=by)

    return _apply_or_refresh(
        db, open_work, import_id, kinds, DEFAULT_REVIEWS, custom=custom
    )


def _apply_or_refresh(
    db: Database,
    open_work: Callable[[Session], UnitOfWork],
    import_id: int,
    kinds: Mapping[str, ChangeKind],
    needed: int,
    *,
    custom: CustomTemplates,
) -> PaperImportPreview:
    """Apply an import, or check it again if its preview is out of date."""

    def once() -> PaperImportPreview:
        with db.begin() as session:
            work = open_work(session)
            result = _apply(work, import_id, kinds, needed)
            if result.is_applied:
                return result
            stored = edition_rows.get_import(session, work.sig.id, import_id)
            if result.plan.is_outline_only:
                preview = plan_hash(result.plan)
                edition_rows.update_import(session, stored, preview=preview)
                return result
        stored, plan = import_plans.checked(
            db, work.sig, stored, now=work.now, custom=custom
        )
        with db.begin() as session:
            edition_rows.save_check(session, stored)
            return _preview_for(open_work(session), stored, plan)

    return _with_retry(once)


def _with_retry[T](once: Callable[[], T]) -> T:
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
    if stored.state is ImportState.PENDING:
        is_outline = stored.is_outline_request
        if is_outline and stored.person_id != work.actor_id:
            work.require(Permission.OUTLINE_WHITEPAPER)
        import_decisions.tell_sender(work, stored, is_outline=is_outline)
        work.audit("discarded", "paper_import", stored.id)
    edition_rows.update_import(work.session, stored, state=ImportState.DISCARDED)
    return stored.name


def purge_expired_imports(db: Database, clock: Clock) -> int:
    """Delete expired unconfirmed imports, and return how many."""
    with db.begin() as session:
        return edition_rows.purge_imports_before(session, clock() - _RETENTION)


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
    if stored.state is ImportState.DISCARDED and not stored.text:
        message = "These changes were deleted with their author's data."
        raise InvalidTransitionError(message)
    if stored.state is ImportState.DISCARDED:
        message = (
            f"{stored.name} has been discarded, undone or replaced by a later version. "
            "You can upload it again with /whitepaper import."
        )
        raise InvalidTransitionError(message)
    return import_plans.plan_stored(work.session, work.sig.id, stored)


def _apply(
    work: UnitOfWork, import_id: int, kinds: Mapping[str, ChangeKind], needed: int
) -> PaperImportPreview:
    stored, import_plan = lock_import(work, import_id)
    result = _preview_for(work, stored, import_plan)
    if stored.state is ImportState.TAKEN:
        return replace(result, is_applied=True, is_repeated=True)
    if plan_hash(import_plan) != stored.preview:
        return result
    plan = result.plan
    if plan.is_outline_only and isinstance(work, UserUnitOfWork):
        work.require(Permission.OUTLINE_WHITEPAPER)
    journal = import_saving.save_with_journal(
        work, plan, stored, kinds=kinds, needed=needed
    )
    edition_rows.save_journal(work.session, stored, journal)
    _store_conflicts(work, stored, plan)
    notes = plan.comments[:MAX_IMPORTED_COMMENTS]
    saved = _store_comments(work, stored, notes, version=plan.version)
    for note, (comment, _) in zip(notes, saved, strict=True):
        if note.by:
            comment_service.forward_to_author(work, comment, anchor=note.anchor)
    edition_rows.update_import(work.session, stored, state=ImportState.TAKEN)
    work.audit("imported", "paper_import", stored.id)
    is_held = any(change.is_held for change in plan.changes)
    import_decisions.update_outline_request(work, stored, is_held=is_held)
    import_decisions.tell_sender(
        work,
        stored,
        is_outline=plan.is_outline_only,
        is_partial=is_held or bool(plan.overtaken),
    )
    return replace(result, is_applied=True)


def _store_conflicts(
    work: UnitOfWork, paper_import: PaperImport, import_plan: PaperImportPlan
) -> None:
    """Store the plan's conflicts, and close those that its texts have settled."""
    open_conflicts = edition_rows.conflicts(work.session, work.sig.id)
    fields = (field for record in import_plan.records for field in record.fields)
    saved = {(edit.key, edit.result) for edit in (*import_plan.bodies, *fields)}
    for conflict in open_conflicts:
        if (conflict.key, conflict.edited) in saved:
            edition_rows.resolve_conflict(
                work.session,
                conflict,
                state=ConflictState.TAKEN,
                person_id=work.actor_id,
            )
    known = {(conflict.key, conflict.edited) for conflict in open_conflicts}
    ids = {stored.section.key: stored.id for stored in list_sections(work)}
    for edit in import_plan.conflicts:
        if (edit.key, edit.edited) in known:
            continue  # the same file again
        conflict_id = edition_rows.add_conflict(
            work.session, work.sig.id, paper_import.id, edit, ids.get(edit.key)
        )
        field = FieldKey.parse(edit.key)
        if field and field.name == PURPOSE:
            _ask_leaders(work, conflict_id)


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


@query(Permission.IMPORT_WHITEPAPER)
def list_conflicts(work: UserUnitOfWork) -> tuple[Conflict, ...]:
    """Return the unresolved conflicts."""
    return edition_rows.conflicts(work.session, work.sig.id)


@query(Permission.IMPORT_WHITEPAPER)
def get_conflict(work: UserUnitOfWork, *, conflict_id: int) -> ConflictView:
    """Return an unresolved conflict, for its modal."""
    view = _conflict_view(work, conflict_id)
    conflict = view.conflict
    if conflict.fate is not MergeOutcome.CONFLICT or conflict.current == conflict.base:
        return view
    return replace(view, other=import_authors.other_author(work, view))


def _conflict_view(work: UserUnitOfWork, conflict_id: int) -> ConflictView:
    conflict = edition_rows.conflict(work.session, work.sig.id, conflict_id)
    conflict.require_open()
    if conflict.field:
        key = conflict.field.record
        records = import_records.load_records(work.session, work.sig.id, [key])
        return ConflictView(conflict=conflict, stored=None, record=records.get(key))
    by_key = {stored.section.key: stored for stored in list_sections(work)}
    stored = by_key.get(conflict.key)
    view = ConflictView(conflict=conflict, stored=stored)
    if stored is None or conflict.key not in {SUMMARY, ANALYSIS}:
        return view
    snapshot = paper_rows.snapshot(work.session, work.sig.id, with_pictures=False)
    if conflict.key == ANALYSIS:
        return with_current_obstacles(view, snapshot)
    return with_current_records(view, snapshot)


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
    if view.is_in_paper and body != view.current:
        state = ConflictState.TAKEN
        with import_saving.added_to_journal(work, view.conflict):
            if view.stored:
                reason = "Import conflict resolved"
                body = record_edit(work, view.stored.section.key, body)
                write_revision(work, view.stored, body, view.revision, reason)
            else:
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
    notes = [note for note in import_plan.generated if note.by or note.is_comment]
    edits = notes[:limit]
    saved = _store_comments(work, stored, edits, version=import_plan.version)
    for edit, (comment, _) in zip(edits, saved, strict=True):
        comment_service.forward_to_author(work, comment, anchor=edit.anchor)
    return ImportedComments(
        titles=tuple(dict.fromkeys(title for _, title in saved)),
        skipped=len(notes) - len(edits),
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
        content = comment_for_edit(edit, file_name=paper_import.name)
        comment = _redacted_copy(work, target.id, edit.by, content) or store_comment(
            work,
            target,
            content=content,
            nonce=comment_nonce(edit, version=version),
            author_id=paper_import.person_id,
        )
        saved.append((comment, target.section.title))
    return saved


def _redacted_copy(
    work: UnitOfWork, section_id: int, author: str, content: tuple[str, str]
) -> Comment | None:
    """Find a comment whose idempotency key was made before a name in it was erased."""
    text, proposal = content
    # The first line names the file, which may have been renamed.
    body = text.partition("\n")[2]
    if REDACTED not in body + proposal:
        return None
    for old in comment_rows.list_comments(
        work.session, work.sig.id, section_id=section_id, proposal=proposal
    ):
        if old.text.startswith(author) and old.text.partition("\n")[2] == body:
            return old
    return None
