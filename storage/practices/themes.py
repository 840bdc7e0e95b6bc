"""Storage for classifying a practice, without a new revision of its text."""

from collections.abc import Sequence

from sqlmodel import Session

from bot.domain.practices.models import Practice
from storage.common.queries import column
from storage.common.statements import add_links, delete_rows, revise_rows, update_rows
from storage.group.themes import theme_ids
from storage.tables import PracticeRevisionRow, PracticeRow, PracticeThemeRow


def assign(session: Session, practice: Practice, slugs: Sequence[str]) -> None:
    """Set the themes of a locked practice's accepted and latest revisions.

    Raises:
        InvalidInputError: A theme is unknown in the group.
    """
    ids = theme_ids(session, practice.sig_id, slugs)
    for revision in {practice.revision, practice.accepted_revision} - {None}:
        (revision_id,) = column(
            session, PracticeRevisionRow.id, practice_id=practice.id, revision=revision
        )
        owner = {"revision_id": revision_id}
        delete_rows(session, PracticeThemeRow, **owner)
        add_links(session, PracticeThemeRow, owner, "theme_id", ids)
    revise_rows(session, PracticeRow, {}, id=practice.id)


def assign_difficulty_kinds(
    session: Session, practice: Practice, kinds: Sequence[str]
) -> None:
    """Set the kinds in a locked practice's accepted and latest revisions."""
    revisions = {practice.revision, practice.accepted_revision} - {None}
    where = {"practice_id": practice.id, "revision": revisions}
    update_rows(session, PracticeRevisionRow, {"difficulty_kinds": kinds}, **where)
    revise_rows(session, PracticeRow, {}, id=practice.id)
