"""Writing a section: reading it, saving a text, its history, taking an old one back."""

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

_TOO_LONG = "A reason may have {} characters; this one has {}."


@reads_outline(Permission.WRITE_SECTION)
def to_edit(work: Asked, *, name: str | int) -> Editing:
    """Return a section for the form; ``name`` is its id, key, place or title."""
    kept = find(work, name)
    _require_writable(work, kept)
    unsaved = rows.unsaved(work.session, kept.id, work.caller.person.id)
    return Editing(kept=kept, unsaved=unsaved)


def _require_writable(work: Asked, kept: Kept) -> None:
    require_writer(work, kept)
    # Whoever leads can unlock a section, and put it back, themselves.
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
    """Save a text as the newest; what is refused is kept for its author.

    Where somebody else saved meanwhile nothing is overwritten: the answer has both.

    Raises:
        InvalidInputError: the text cannot stand in a paper.
        InvalidTransitionError: the section was locked, taken out or made generated.
        NotAllowedError: it is somebody else's to write.
        NotFoundError: there is no such section.
    """
    reason = normalise_line(reason)
    if len(reason) > REASON_LIMIT:
        raise InvalidInputError({"reason": _TOO_LONG.format(REASON_LIMIT, len(reason))})
    typed = Unsaved(body=body, reason=reason, base_revision=base_revision)
    try:
        return _save(db, clock, caller, section_id, typed)
    except (InvalidTransitionError, InvalidInputError, StaleTextError) as error:
        kept = _keep(db, clock, caller, section_id, typed)
        if not isinstance(error, StaleTextError):
            raise
        return Saved(kept=kept, refused=typed)


def _write(work: Asked, section_id: int, typed: Unsaved) -> Saved:
    before = find(work, section_id)
    _require_writable(work, before)
    number = write(work, before, typed.body, typed.base_revision, typed.reason)
    rows.drop_unsaved(work.session, section_id, work.caller.person.id)
    kept = find(work, section_id)
    is_new = number != before.section.revision
    if is_new:
        work.log("wrote", "section", kept.id)
    was_agreed = is_new and before.section.state is SectionState.AGREED
    remarks = tuple(structure_remarks(kept.section))
    return Saved(kept=kept, was_agreed=was_agreed, remarks=remarks)


_save = saves(Permission.WRITE_SECTION)(_write)


@saves(Permission.WRITE_SECTION)
def _keep(work: Asked, section_id: int, typed: Unsaved) -> Kept:
    """Keep a text that was refused, and return the section as it is now."""
    kept = find(work, section_id)
    if is_storable(typed.body):
        rows.keep_unsaved(work.session, kept.id, work.caller.person.id, unsaved=typed)
    return kept


@saves(Permission.WRITE_SECTION)
def discard(work: Asked, *, section_id: int) -> Kept:
    """Forget the caller's own text that was not saved; the section stays as it is."""
    kept = find(work, section_id)
    rows.drop_unsaved(work.session, section_id, work.caller.person.id)
    return kept


@reads_outline(Permission.READ_WHITEPAPER)
def history(work: Asked, *, name: str | int) -> History:
    """Return a section with all its texts."""
    kept, authors = find(work, name), people(work)
    return History(
        kept=kept,
        owner=owner_words(kept, authors),
        revisions=rows.revisions(work.session, kept.id),
        authors=authors,
        may_write=is_writer(work, kept),
        unsaved=rows.unsaved(work.session, kept.id, work.caller.person.id),
    )


@reads(Permission.READ_WHITEPAPER)
def difference(work: Asked, *, section_id: int, number: int) -> Difference:
    """Return what a revision changed in the one before it."""
    kept = find(work, section_id)
    texts = rows.revisions(work.session, section_id)
    later = next((each for each in texts if each.number == number), None)
    if later is None:
        raise NotFoundError(f"{kept.section.title} has no revision {number}.")
    earlier = next((each.body for each in texts if each.number < number), "")
    return Difference(kept=kept, revision=later, pieces=compared(earlier, later.body))


@saves(Permission.WRITE_SECTION)
def restore(work: Asked, *, section_id: int, number: int, base_revision: int) -> Saved:
    """Make an older text the newest again, as a revision of its own.

    It is refused where somebody saved another text since the list was shown.
    """
    find(work, section_id)
    old = rows.revision(work.session, section_id, number)
    reason = f"Revision {number} restored"
    typed = Unsaved(body=old.body, reason=reason, base_revision=base_revision)
    return _write(work, section_id, typed)


@reads(Permission.READ_WHITEPAPER)
def text(work: Asked, *, section_id: int) -> Kept:
    """Return a section whose text goes out as a file."""
    return find(work, section_id)
