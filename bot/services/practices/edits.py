"""Edits a shared practice: a private working copy, then a new revision."""

from dataclasses import dataclass

from bot.domain.practices import (
    DEFAULT_REVIEWS,
    Declaration,
    Practice,
    PracticeContent,
    PracticeStatus,
    tidy,
)
from bot.domain.practices.validation import changed_fields, check_lengths, require_valid
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.practices import drafts
from bot.services.practices.drafts import ContentChange, ContentCheck
from bot.services.practices.notifications import save_version
from bot.services.practices.queries import lock_editable
from storage.practices import queries as practice_queries
from storage.practices import records as practice_rows


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeEditResult:
    """A user's working copy, together with the stored practice.

    ``conflicts`` names the fields that someone else has changed since revision
    ``since``; in that case no revision was saved, and both texts are kept.
    ``is_submitted`` says that this edit submitted an idea.
    """

    practice: Practice
    content: PracticeContent
    is_saved: bool = False
    is_submitted: bool = False
    conflicts: tuple[str, ...] = ()
    since: int = 1


@command(None)
def resume_edit(work: UserUnitOfWork, *, practice_id: int) -> PracticeEditResult:
    """Return the text to edit: the caller's working copy, or the latest revision."""
    practice = lock_editable(work, practice_id)
    working_copy = practice_rows.working_copy(
        work.session, practice.id, work.caller.person.id
    )
    if working_copy is None:
        return PracticeEditResult(practice=practice, content=practice.content)
    return _save_working_copy(
        work, practice, working_copy.content, since=working_copy.revision
    )


@command(None)
def save_edit(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    revision: int,
    change: ContentChange,
    check: ContentCheck = check_lengths,
) -> PracticeEditResult:
    """Save the caller's private working copy."""
    practice = lock_editable(work, practice_id)
    content = tidy(change(drafts.working_content(work, practice)))
    require_valid(check(content))
    return _save_working_copy(work, practice, content, since=revision)


@command(None)
def edit(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    revision: int,
    change: ContentChange,
    declaration: Declaration | None = None,
    needed: int = DEFAULT_REVIEWS,
    accepts_own: bool = False,
) -> PracticeEditResult:
    """Save a new revision of a practice.

    An idea is submitted when its author makes the required declarations. ``revision``
    is the one that was edited. If someone else has saved another since, nothing is
    overwritten: the working copy is kept, and the result lists their changes. Without a
    new ``declaration``, the previous one still applies.
    """
    practice = lock_editable(work, practice_id)
    content = tidy(change(drafts.working_content(work, practice)))
    content = drafts.with_guest_credit(work, content)
    drafts.require_submittable(work, content, declaration)
    # A form that is submitted twice finds its own text stored, which is no conflict.
    if practice.revision != revision and practice.content != content:
        return _save_working_copy(work, practice, content, since=revision)
    practice = save_version(work, practice, content, needed=needed)
    if declaration is not None:
        practice = drafts.record_consent(work, practice, declaration)
    is_complete = practice.status is PracticeStatus.IDEA and declaration is not None
    if is_complete:
        practice = drafts.submit_idea(
            work, practice, needed=needed, accepts_own=accepts_own
        )
    practice_rows.delete_working_copy(work.session, practice.id, work.caller.person.id)
    return PracticeEditResult(
        practice=practice, content=content, is_saved=True, is_submitted=is_complete
    )


def _save_working_copy(
    work: UserUnitOfWork, practice: Practice, content: PracticeContent, *, since: int
) -> PracticeEditResult:
    """Save the caller's working copy, which is based on revision ``since``."""
    conflicts: tuple[str, ...] = ()
    if practice.revision != since:
        base = practice_queries.revision_content(work.session, practice, since)
        conflicts = changed_fields(base, practice.content)
    edit = practice_rows.WorkingCopy(
        practice_id=practice.id,
        person_id=work.caller.person.id,
        version=practice.version,
        revision=practice.revision,
        content=content,
    )
    practice_rows.save_working_copy(work.session, edit)
    return PracticeEditResult(
        practice=practice, content=content, conflicts=conflicts, since=since
    )
