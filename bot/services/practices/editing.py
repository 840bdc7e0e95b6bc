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
from bot.domain.practices.checks import changed_fields, check_lengths, require_valid
from bot.services.practices import writing
from bot.services.practices.reading import editable
from bot.services.practices.telling import save_version
from bot.services.practices.writing import Change, Check
from bot.services.work import Asked, saves
from storage import practices as rows
from storage.practices import loading


@dataclass(frozen=True, slots=True, kw_only=True)
class Edited:
    """A user's working copy, together with the stored practice.

    ``others`` names the fields that someone else has changed since revision ``since``;
    in that case no revision was saved, and both texts are kept. ``is_submitted`` says
    that this edit submitted an idea.
    """

    practice: Practice
    content: PracticeContent
    is_saved: bool = False
    is_submitted: bool = False
    others: tuple[str, ...] = ()
    since: int = 1


@saves(None)
def resume(work: Asked, *, practice_id: int) -> Edited:
    """Return the text to edit: the caller's working copy, or the latest revision."""
    practice = editable(work, practice_id)
    working_copy = rows.edit_of(work.session, practice.id, work.caller.person.id)
    if working_copy is None:
        return Edited(practice=practice, content=practice.content)
    return _keep(work, practice, working_copy.content, since=working_copy.revision)


@saves(None)
def keep_edit(
    work: Asked,
    *,
    practice_id: int,
    revision: int,
    change: Change,
    strict: Check = check_lengths,
) -> Edited:
    """Save the caller's private working copy."""
    practice = editable(work, practice_id)
    content = tidy(change(writing.written(work, practice)))
    require_valid(strict(content))
    return _keep(work, practice, content, since=revision)


@saves(None)
def edit(
    work: Asked,
    *,
    practice_id: int,
    revision: int,
    change: Change,
    declaration: Declaration | None = None,
    needed: int = DEFAULT_REVIEWS,
) -> Edited:
    """Save a new revision of a practice.

    An idea is submitted when its author makes the required declarations. ``revision``
    is the one that was edited. If someone else has saved another since, nothing is
    overwritten: the working copy is kept, and the result lists their changes. Without a
    new ``declaration``, the previous one still applies.
    """
    practice = editable(work, practice_id)
    content = tidy(change(writing.written(work, practice)))
    writing.require_entry(work, content, declaration)
    if practice.revision != revision and practice.content != content:
        return _keep(work, practice, content, since=revision)
    practice = save_version(work, practice, content, needed=needed)
    if declaration is not None:
        practice = writing.record_consent(work, practice, declaration)
    is_complete = practice.status is PracticeStatus.IDEA and declaration is not None
    if is_complete:
        practice = writing.hand_in(work, practice, needed=needed)
    rows.drop_edit(work.session, practice.id, work.caller.person.id)
    return Edited(
        practice=practice, content=content, is_saved=True, is_submitted=is_complete
    )


def _keep(
    work: Asked, practice: Practice, content: PracticeContent, *, since: int
) -> Edited:
    """Save the caller's working copy, which is based on revision ``since``."""
    others: tuple[str, ...] = ()
    if practice.revision != since:
        base = loading.text(work.session, practice, since)
        others = changed_fields(base, practice.content)
    edit = rows.Edit(
        practice_id=practice.id,
        person_id=work.caller.person.id,
        version=practice.version,
        revision=practice.revision,
        content=content,
    )
    rows.keep_edit(work.session, edit)
    return Edited(practice=practice, content=content, others=others, since=since)
