"""Use cases for a section's text: editing, history, diffs and restoring."""

from bot.domain.common.clock import Clock
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
)
from bot.domain.common.permissions import Permission
from bot.domain.common.text import normalise_line
from bot.domain.whitepaper import SectionState
from bot.domain.whitepaper.coverage import structure_warnings
from bot.domain.whitepaper.diff import diff_texts
from bot.domain.whitepaper.sections import (
    REASON_LIMIT,
    RevisionDiff,
    SectionEditView,
    SectionHistory,
    SectionSaveResult,
    StaleTextError,
    StoredSection,
    UnsavedText,
    is_storable,
    require_writable,
)
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.whitepaper.common import (
    find,
    is_writer,
    member_labels,
    outline_query,
    owner_label,
    require_writer,
    write_revision,
)
from storage.common.database import Database
from storage.whitepaper import sections as section_rows

_TOO_LONG = "Please shorten the reason to {} characters. It has {}."


@outline_query(Permission.WRITE_SECTION)
def section_for_editing(work: UserUnitOfWork, *, name: str | int) -> SectionEditView:
    """Return a section for editing; ``name`` is its id, key, position or title."""
    stored = find(work, name)
    _require_writable(work, stored)
    unsaved = section_rows.unsaved(work.session, stored.id, work.caller.person.id)
    return SectionEditView(stored=stored, unsaved=unsaved)


def _require_writable(work: UserUnitOfWork, section: StoredSection) -> None:
    require_writer(work, section)
    # The chair and secretariat can unlock or restore a section themselves.
    is_leader = work.may(Permission.OUTLINE_WHITEPAPER)
    require_writable(section.section, is_leader=is_leader)


def save(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    section_id: int,
    base_revision: int,
    body: str,
    reason: str = "",
) -> SectionSaveResult:
    """Save a new revision; a rejected text is kept for its author.

    If someone else has saved since, nothing is overwritten and the result has both
    versions.

    Raises:
        InvalidInputError: The text cannot be stored.
        InvalidTransitionError: The section is locked, removed or generated.
        NotAllowedError: The caller may not write this section.
        NotFoundError: There is no such section.
    """
    reason = normalise_line(reason)
    if len(reason) > REASON_LIMIT:
        raise InvalidInputError({"reason": _TOO_LONG.format(REASON_LIMIT, len(reason))})
    text = UnsavedText(body=body, reason=reason, base_revision=base_revision)
    try:
        return _save(db, clock, caller, section_id, text)
    except (InvalidTransitionError, InvalidInputError, StaleTextError) as error:
        stored = _keep_unsaved(db, clock, caller, section_id, text)
        if not isinstance(error, StaleTextError):
            raise
        return SectionSaveResult(stored=stored, unsaved=text)


def _write(
    work: UserUnitOfWork, section_id: int, text: UnsavedText
) -> SectionSaveResult:
    before = find(work, section_id)
    _require_writable(work, before)
    number = write_revision(work, before, text.body, text.base_revision, text.reason)
    section_rows.delete_unsaved(work.session, section_id, work.caller.person.id)
    stored = find(work, section_id)
    is_new = number != before.section.revision
    if is_new:
        work.audit("wrote", "section", stored.id)
    was_agreed = is_new and before.section.state is SectionState.AGREED
    warnings = tuple(structure_warnings(stored.section))
    return SectionSaveResult(stored=stored, was_agreed=was_agreed, warnings=warnings)


_save = command(Permission.WRITE_SECTION)(_write)


@command(Permission.WRITE_SECTION)
def _keep_unsaved(
    work: UserUnitOfWork, section_id: int, text: UnsavedText
) -> StoredSection:
    """Keep a rejected text for its author, and return the current section."""
    stored = find(work, section_id)
    if is_storable(text.body):
        section_rows.save_unsaved(
            work.session, stored.id, work.caller.person.id, unsaved=text
        )
    return stored


@command(Permission.WRITE_SECTION)
def discard(work: UserUnitOfWork, *, section_id: int) -> StoredSection:
    """Discard the caller's unsaved text, leaving the section unchanged."""
    stored = find(work, section_id)
    section_rows.delete_unsaved(work.session, section_id, work.caller.person.id)
    return stored


@outline_query(Permission.READ_WHITEPAPER)
def history(work: UserUnitOfWork, *, name: str | int) -> SectionHistory:
    """Return a section with all its revisions."""
    stored, authors = find(work, name), member_labels(work)
    return SectionHistory(
        stored=stored,
        owner=owner_label(stored, authors),
        revisions=section_rows.revisions(work.session, stored.id),
        authors=authors,
        may_write=is_writer(work, stored),
        unsaved=section_rows.unsaved(work.session, stored.id, work.caller.person.id),
    )


@query(Permission.READ_WHITEPAPER)
def revision_diff(
    work: UserUnitOfWork, *, section_id: int, number: int
) -> RevisionDiff:
    """Return the diff between a revision and the previous one."""
    stored = find(work, section_id)
    texts = section_rows.revisions(work.session, section_id)
    later = next((revision for revision in texts if revision.number == number), None)
    if later is None:
        raise NotFoundError(f"{stored.section.title} has no revision {number}.")
    earlier = next(
        (revision.body for revision in texts if revision.number < number), ""
    )
    return RevisionDiff(
        stored=stored, revision=later, segments=diff_texts(earlier, later.body)
    )


@command(Permission.WRITE_SECTION)
def restore(
    work: UserUnitOfWork, *, section_id: int, number: int, base_revision: int
) -> SectionSaveResult:
    """Restore an older text as a new revision.

    It fails if someone has saved since the history was shown.
    """
    find(work, section_id)
    old = section_rows.revision(work.session, section_id, number)
    reason = f"Revision {number} restored"
    text = UnsavedText(body=old.body, reason=reason, base_revision=base_revision)
    return _write(work, section_id, text)


@query(Permission.READ_WHITEPAPER)
def get_section(work: UserUnitOfWork, *, section_id: int) -> StoredSection:
    """Return a section for download."""
    return find(work, section_id)
