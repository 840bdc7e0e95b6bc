"""Use cases for a section's text: editing, history, diffs and restoring."""

from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, InvalidTransitionError, NotFoundError
from bot.domain.permissions import Permission
from bot.domain.text import normalise_line
from bot.domain.whitepaper import SectionState
from bot.domain.whitepaper.aligning import compared
from bot.domain.whitepaper.coverage import structure_remarks
from bot.domain.whitepaper.sections import (
    REASON_LIMIT,
    Difference,
    Editing,
    History,
    Kept,
    Saved,
    StaleTextError,
    Unsaved,
    is_storable,
    require_writable,
)
from bot.services.callers import Caller
from bot.services.whitepaper.common import (
    find,
    is_writer,
    owner_words,
    people,
    reads_outline,
    require_writer,
    write,
)
from bot.services.work import Asked, reads, saves
from storage.database import Database
from storage.whitepaper import sections as rows

_TOO_LONG = "Please shorten the reason to {} characters. It has {}."


@reads_outline(Permission.WRITE_SECTION)
def to_edit(work: Asked, *, name: str | int) -> Editing:
    """Return a section for editing; ``name`` is its id, key, position or title."""
    stored = find(work, name)
    _require_writable(work, stored)
    unsaved = rows.unsaved(work.session, stored.id, work.caller.person.id)
    return Editing(kept=stored, unsaved=unsaved)


def _require_writable(work: Asked, kept: Kept) -> None:
    require_writer(work, kept)
    # The chair and secretariat can unlock or restore a section themselves.
    leads = work.may(Permission.OUTLINE_WHITEPAPER)
    require_writable(kept.section, leads=leads)


def save(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    section_id: int,
    base_revision: int,
    body: str,
    reason: str = "",
) -> Saved:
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
    typed = Unsaved(body=body, reason=reason, base_revision=base_revision)
    try:
        return _save(db, clock, caller, section_id, typed)
    except (InvalidTransitionError, InvalidInputError, StaleTextError) as error:
        stored = _keep(db, clock, caller, section_id, typed)
        if not isinstance(error, StaleTextError):
            raise
        return Saved(kept=stored, refused=typed)


def _write(work: Asked, section_id: int, typed: Unsaved) -> Saved:
    before = find(work, section_id)
    _require_writable(work, before)
    number = write(work, before, typed.body, typed.base_revision, typed.reason)
    rows.drop_unsaved(work.session, section_id, work.caller.person.id)
    stored = find(work, section_id)
    is_new = number != before.section.revision
    if is_new:
        work.log("wrote", "section", stored.id)
    was_agreed = is_new and before.section.state is SectionState.AGREED
    remarks = tuple(structure_remarks(stored.section))
    return Saved(kept=stored, was_agreed=was_agreed, remarks=remarks)


_save = saves(Permission.WRITE_SECTION)(_write)


@saves(Permission.WRITE_SECTION)
def _keep(work: Asked, section_id: int, typed: Unsaved) -> Kept:
    """Keep a rejected text for its author, and return the current section."""
    stored = find(work, section_id)
    if is_storable(typed.body):
        rows.keep_unsaved(work.session, stored.id, work.caller.person.id, unsaved=typed)
    return stored


@saves(Permission.WRITE_SECTION)
def discard(work: Asked, *, section_id: int) -> Kept:
    """Discard the caller's unsaved text, leaving the section unchanged."""
    stored = find(work, section_id)
    rows.drop_unsaved(work.session, section_id, work.caller.person.id)
    return stored


@reads_outline(Permission.READ_WHITEPAPER)
def history(work: Asked, *, name: str | int) -> History:
    """Return a section with all its revisions."""
    stored, authors = find(work, name), people(work)
    return History(
        kept=stored,
        owner=owner_words(stored, authors),
        revisions=rows.revisions(work.session, stored.id),
        authors=authors,
        may_write=is_writer(work, stored),
        unsaved=rows.unsaved(work.session, stored.id, work.caller.person.id),
    )


@reads(Permission.READ_WHITEPAPER)
def difference(work: Asked, *, section_id: int, number: int) -> Difference:
    """Return the diff between a revision and the previous one."""
    stored = find(work, section_id)
    texts = rows.revisions(work.session, section_id)
    later = next((each for each in texts if each.number == number), None)
    if later is None:
        raise NotFoundError(f"{stored.section.title} has no revision {number}.")
    earlier = next((each.body for each in texts if each.number < number), "")
    return Difference(kept=stored, revision=later, pieces=compared(earlier, later.body))


@saves(Permission.WRITE_SECTION)
def restore(work: Asked, *, section_id: int, number: int, base_revision: int) -> Saved:
    """Restore an older text as a new revision.

    It fails if someone has saved since the history was shown.
    """
    find(work, section_id)
    old = rows.revision(work.session, section_id, number)
    reason = f"Revision {number} restored"
    typed = Unsaved(body=old.body, reason=reason, base_revision=base_revision)
    return _write(work, section_id, typed)


@reads(Permission.READ_WHITEPAPER)
def text(work: Asked, *, section_id: int) -> Kept:
    """Return a section for download."""
    return find(work, section_id)
