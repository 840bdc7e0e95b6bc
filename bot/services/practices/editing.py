"""Changing a practice that is with the group: kept while it is written, then saved."""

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
    """What somebody writes of a practice, beside what the group has now.

    ``others`` names the fields that somebody else changed since this person began
    with version ``since``; then nothing was saved as a version, and both are kept.
    ``is_submitted``: it was an idea until now.
    """

    practice: Practice
    content: PracticeContent
    is_saved: bool = False
    is_submitted: bool = False
    others: tuple[str, ...] = ()
    since: int = 1


@saves(None)
def resume(work: Asked, *, practice_id: int) -> Edited:
    """Return the text to edit: what the caller has not sent yet, else the newest."""
    practice = editable(work, practice_id)
    kept = rows.edit_of(work.session, practice.id, work.caller.person.id)
    if kept is None:
        return Edited(practice=practice, content=practice.content)
    return _keep(work, practice, kept.content, since=kept.revision)


@saves(None)
def keep_edit(
    work: Asked,
    *,
    practice_id: int,
    revision: int,
    change: Change,
    strict: Check = check_lengths,
) -> Edited:
    """Keep what was typed so far of a new text; only its writer sees it."""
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
    """Save a new version of a practice.

    An idea is submitted when its author declares what has to be declared.

    ``revision`` is the version that was changed. Where somebody else saved another
    one since, nothing is overwritten: the text is kept, and the result says what they
    changed. ``declaration`` is the author's, renewed; without it the one of before
    holds.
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
    """Keep what the caller writes, who began with the version ``since``."""
    others: tuple[str, ...] = ()
    if practice.revision != since:
        begun = loading.text(work.session, practice, since)
        others = changed_fields(begun, practice.content)
    edit = rows.Edit(
        practice_id=practice.id,
        person_id=work.caller.person.id,
        version=practice.version,
        revision=practice.revision,
        content=content,
    )
    rows.keep_edit(work.session, edit)
    return Edited(practice=practice, content=content, others=others, since=since)
