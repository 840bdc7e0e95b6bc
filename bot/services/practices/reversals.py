"""Takes editors' corrections out of a practice again, keeping later edits."""

from dataclasses import replace
from typing import NamedTuple

from bot.domain.practices import Practice, Visibility
from bot.domain.practices.corrections import without_correction
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.practices.notifications import store_version
from bot.services.practices.queries import may_accept
from storage.practices.queries import revision_content


class Reversal(NamedTuple):
    """The practice afterwards, and whether nothing of the corrections is left."""

    practice: Practice
    is_whole: bool


def reverse(
    work: UnitOfWork, practice: Practice, *, since: int, until: int, needed: int
) -> Reversal:
    """Reverse the changes between two revisions of a locked practice.

    While an edit is pending there are two texts, and both may have the corrections.
    """
    before = revision_content(work.session, practice, since)
    after = revision_content(work.session, practice, until)
    if after.visibility is Visibility.SIG_ONLY:
        # The author may have restricted that revision since; an undo never publishes.
        before = replace(before, visibility=after.visibility)
    content, is_whole = without_correction(practice.content, before=before, after=after)
    accepted = printed = None
    if revision := practice.accepted_revision:
        accepted = printed = revision_content(work.session, practice, revision)
        # A text that was accepted before the corrections cannot contain them.
        if revision > since:
            printed, _ = without_correction(accepted, before=before, after=after)
        # An undo must not let an editor change a text that they may not accept, such as
        # their own cluster's.
        if printed != accepted and not may_accept(work, practice):
            printed = accepted
            is_whole = False
    if content == practice.content and printed == accepted:
        return Reversal(practice, is_whole)
    is_reprinted = practice.has_pending_revision and printed != accepted
    revised = store_version(
        work,
        practice,
        content,
        needed=needed,
        is_accepted=content == printed,
        tells_author=False,
        printed=printed if is_reprinted else None,
    )
    return Reversal(revised, is_whole)
