"""Queries on practices, and the rules for who may read or change them."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from itertools import product
from typing import NamedTuple

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.permissions import Permission
from bot.domain.practices.content import PracticeContent, Visibility
from bot.domain.practices.duplicates import fold_gist, gist_of, most_similar
from bot.domain.practices.excerpts import for_editing
from bot.domain.practices.models import (
    BEING_REVISED,
    DECIDED,
    EDITABLE,
    IN_REVIEW,
    Practice,
    PracticeEvent,
    PracticeStatus,
    is_possible,
    next_status,
)
from bot.domain.practices.search import ReadableStates
from bot.domain.practices.validation import changed_fields
from bot.services.group.callers import Caller, require_access, require_permission
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, query
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows
from storage.practices import duplicates as duplicate_rows
from storage.practices import queries as practice_queries
from storage.practices import records as practice_rows
from storage.practices.queries import load_by_revision


@dataclass(frozen=True, slots=True, kw_only=True)
class Comparison:
    """Two revisions of a practice, numbered ``first`` and ``second``.

    ``themes`` maps slugs to labels.
    """

    practice: Practice
    first: int
    second: int
    before: PracticeContent
    after: PracticeContent
    themes: Mapping[str, str]

    @property
    def fields(self) -> tuple[str, ...]:
        """The fields in which they differ, in the form's order."""
        return changed_fields(for_editing(self.before), for_editing(self.after))


EVERY_STATE = frozenset(product(PracticeStatus, Visibility))
_SHARED = DECIDED | {PracticeStatus.IDEA}
# Which of other people's practices a user can read; the first permission held applies.
_READABLE_BY_PERMISSION = {
    Permission.ACCEPT_PRACTICE: EVERY_STATE,
    Permission.REVIEW_PRACTICE: frozenset(product(_SHARED | BEING_REVISED, Visibility)),
    Permission.READ_PRACTICES: frozenset(product(_SHARED | IN_REVIEW, Visibility)),
}
_PUBLIC = frozenset(product(DECIDED, [Visibility.PUBLIC]))


def readable_states(clock: Clock, caller: Caller) -> ReadableStates:
    """Return the caller's read access, which both searching and reading apply."""
    allowed = (
        states
        for permission, states in _READABLE_BY_PERMISSION.items()
        if caller.may(clock, permission)
    )
    others = next(allowed, _PUBLIC)
    return ReadableStates(person_id=caller.person.id, own=EVERY_STATE, others=others)


def may_read(clock: Clock, caller: Caller, practice: Practice) -> bool:
    """Return whether the caller may read this practice in its current status."""
    return practice.sig_id == caller.sig.id and practice in readable_states(
        clock, caller
    )


def _anonymise(work: UserUnitOfWork, practice: Practice) -> Practice:
    """Hide the origin of an anonymous practice from guests."""
    is_own = practice.author_id == work.caller.person.id
    if is_own or not practice.is_anonymous or work.may(Permission.READ_PRACTICES):
        return practice
    hidden = replace(practice, author_name=None, author_user_id=None)
    if practice.content.organisation == practice.cluster_name:  # the form's default
        hidden = replace(hidden, content=replace(practice.content, organisation=""))
    return replace(hidden, cluster_id=None, cluster_key=None, cluster_name=None)


def _readable(work: UserUnitOfWork, practice: Practice) -> Practice:
    """Return the revision of a practice that the caller may read.

    Raises:
        NotFoundError: It is someone else's draft.
        NotAllowedError: The caller may not read it; guests see only their own and
            public practices.
    """
    reach = readable_states(work.clock, work.caller)
    if require_visible(work.caller, practice) in reach:
        return _anonymise(work, practice)
    if (
        accepted := practice_rows.by_id(work.session, practice.id, printable=True)
    ) in reach:
        return _anonymise(work, accepted)
    readers = "its author and the editors" if practice.number else "its author"
    state = (practice.status, practice.audience)
    if state in _READABLE_BY_PERMISSION[Permission.READ_PRACTICES]:
        readers = "members of the group"
    raise NotAllowedError(f"Only {readers} can read {practice.ref} at the moment.")


@query(None)
def read(work: UserUnitOfWork, *, practice_id: int) -> Practice:
    """Return the latest revision that the caller may read, or else the accepted one.

    Guests can read only their own and public practices.
    """
    return _readable(work, practice_rows.by_id(work.session, practice_id))


@query(None)
def find(work: UserUnitOfWork, *, number: int) -> Practice:
    """Return the practice with that number, if the caller may read it."""
    return _readable(work, practice_rows.get(work.session, work.sig.id, number))


@query(None)
def list_own(work: UserUnitOfWork) -> tuple[Practice, ...]:
    """Return the caller's drafts and practices, drafts first, newest first."""
    person_id = work.caller.person.id
    drafts = practice_rows.drafts_of(work.session, work.sig.id, person_id)
    numbered = practice_rows.list_numbered(work.session, work.sig.id)
    own = [practice for practice in numbered if practice.author_id == person_id]
    return (*drafts, *reversed(own))


@query(None)
def list_practices(work: UserUnitOfWork) -> tuple[Practice, ...]:
    """Return every practice that the caller may read, by number."""
    return all_readable(work)


def all_readable(work: UserUnitOfWork) -> tuple[Practice, ...]:
    """Return every practice that the caller may read, by number."""
    reach = readable_states(work.clock, work.caller)
    numbered = practice_rows.list_numbered(work.session, work.sig.id)
    return tuple(
        _anonymise(work, practice) for practice in numbered if practice in reach
    )


def lock_practice(work: UserUnitOfWork, practice_id: int) -> Practice:
    """Return a practice of the caller's group, locked for this transaction."""
    return require_visible(work.caller, practice_rows.lock(work.session, practice_id))


def lock_editable(work: UserUnitOfWork, practice_id: int) -> Practice:
    """Return a practice that the caller may edit, locked for this transaction."""
    practice = practice_rows.lock(work.session, practice_id)
    require_editable(work.clock, work.caller, practice)
    return practice


def may_edit(clock: Clock, caller: Caller, practice: Practice) -> bool:
    """Whether the caller may change this practice now."""
    try:
        require_editable(clock, caller, practice)
    except NotAllowedError, NotFoundError:
        return False
    return True


def may_accept(work: UnitOfWork, practice: Practice) -> bool:
    """Whether the caller may accept it: leaders always, editors if not their own."""
    if not isinstance(work, UserUnitOfWork):
        return True  # the operator acts as the secretariat
    if work.may(Permission.REJECT_PRACTICE):
        return True
    return work.may(Permission.ACCEPT_PRACTICE) and not has_interest(work, practice)


def has_interest(work: UserUnitOfWork, practice: Practice) -> bool:
    """Whether the practice is from the caller, their cluster or its guest."""
    return _is_interested(work.caller, practice)


def _is_interested(caller: Caller, practice: Practice) -> bool:
    actor = caller.actor
    if actor.person_id == practice.author_id:
        return True
    return bool(actor.cluster_id) and actor.cluster_id == practice.interested_cluster_id


def allowed_events(
    clock: Clock, caller: Caller, practice: Practice
) -> frozenset[PracticeEvent]:
    """Return the events that the caller may trigger on this practice now."""
    is_author = practice.author_id == caller.person.id
    barred: set[PracticeEvent] = set()
    if _is_interested(caller, practice):
        barred = {PracticeEvent.TAKE_UP, PracticeEvent.ASK}
        if not caller.may(clock, Permission.REJECT_PRACTICE):
            barred |= {PracticeEvent.RULE, PracticeEvent.REOPEN}

    def is_allowed(event: PracticeEvent) -> bool:
        if event.value.by_author and is_author:
            return True
        permission = event.value.permission
        return permission is not None and caller.may(clock, permission)

    return frozenset(
        event
        for event in PracticeEvent
        if is_possible(event, practice.status)
        and is_allowed(event)
        and event not in barred
    )


def require_possible(
    clock: Clock, caller: Caller, practice: Practice, event: PracticeEvent
) -> None:
    """Check that the caller may trigger this event now.

    Raises:
        NotAllowedError: The caller lacks permission.
        InvalidTransitionError: The practice's status does not allow it.
    """
    require_event_permission(clock, caller, practice, event)
    next_status(event, practice.status, practice.ref)


def require_event_permission(
    clock: Clock, caller: Caller, practice: Practice, event: PracticeEvent
) -> None:
    """Check that the caller may trigger this event, regardless of status.

    Raises:
        NotFoundError: It is another group's practice, or someone else's draft.
        NotAllowedError: The caller lacks permission, or their guest access has expired.
    """
    require_visible(caller, practice)
    require_access(clock, caller)
    transition = event.value
    is_author = practice.author_id == caller.person.id
    if transition.permission and not (transition.by_author and is_author):
        require_permission(clock, caller, transition.permission)


def require_editable(clock: Clock, caller: Caller, practice: Practice) -> None:
    """Check that the caller may edit this practice now.

    Raises:
        NotFoundError: It is another group's practice, or someone else's draft.
        NotAllowedError: The caller lacks permission, or its status is final.
    """
    require_visible(caller, practice)
    is_author = practice.author_id == caller.person.id
    allowed = Permission.SUBMIT_PRACTICE if is_author else Permission.ACCEPT_PRACTICE
    if not caller.may(clock, allowed):
        raise NotAllowedError(
            f"Only its author and the editors can change {practice.ref}."
        )
    if practice.status not in EDITABLE | {PracticeStatus.DRAFT}:
        status = f"{practice.ref} is {practice.status.word}"
        raise NotAllowedError(f"{status}, so it can no longer be changed.")


def require_visible(caller: Caller, practice: Practice) -> Practice:
    """Return a numbered practice of the caller's group, or the caller's own draft.

    Raises:
        NotFoundError: The practice is not visible to the caller.
    """
    is_own = practice.author_id == caller.person.id
    if practice.sig_id != caller.sig.id or not (practice.number or is_own):
        raise NotFoundError("There is no such practice in this group.")
    return practice


def own_by_nonce(work: UserUnitOfWork, nonce: str) -> Practice | None:
    """Return what a form has stored, if anything; it must be the caller's own."""
    practice = practice_rows.by_nonce(work.session, work.sig.id, nonce)
    if practice is not None:
        require_own(work.caller, practice)
    return practice


def require_own(caller: Caller, draft: Practice) -> None:
    """Check that the caller is the draft's author.

    Raises:
        NotAllowedError: It is someone else's.
    """
    if draft.author_id != caller.person.id:
        raise NotAllowedError("This draft belongs to someone else.")


@query(None)
def compare(
    work: UserUnitOfWork, *, practice_id: int, version: int | None = None
) -> Comparison:
    """Compare the newest version with an earlier one, by default the accepted one."""
    practice = _with_versions(work, practice_id)
    if practice.revision == 1:
        message = f"{practice.ref} only has one version, so there's nothing to compare."
        raise InvalidInputError({"version": message})
    if version == practice.revision:
        message = f"Version {version} is the latest. Please choose an earlier one."
        raise InvalidInputError({"version": message})
    earlier = practice.accepted_revision if practice.has_pending_revision else None
    first = version or earlier or practice.revision - 1
    themes = theme_rows.themes(work.session, work.sig.id)
    return Comparison(
        practice=practice,
        first=first,
        second=practice.revision,
        before=practice_queries.revision_content(work.session, practice, first),
        after=practice.content,
        themes={theme.slug: theme.label for theme in themes},
    )


@query(None)
def get_revision(
    work: UserUnitOfWork, *, practice_id: int, number: int
) -> tuple[Practice, PracticeContent]:
    """Return a practice and the full content of one of its revisions."""
    practice = _with_versions(work, practice_id)
    return practice, practice_queries.revision_content(work.session, practice, number)


def _with_versions(work: UserUnitOfWork, practice_id: int) -> Practice:
    """Return a practice whose history the caller may see; guests only their own."""
    practice = _readable(work, practice_rows.by_id(work.session, practice_id))
    if practice.author_id != work.caller.person.id:
        work.require(Permission.READ_PRACTICES)
    return practice


class PossibleDuplicate(NamedTuple):
    """A possible duplicate, with a similarity ``score`` of up to 100."""

    practice: Practice
    score: float


def possible_duplicates(
    work: UserUnitOfWork, content: PracticeContent, *, exclude: int | None = None
) -> tuple[PossibleDuplicate, ...]:
    """Return up to three possible duplicates, most similar first.

    Only practices that the caller may read are compared, since a match would reveal
    something about the others. ``exclude`` is the id of the practice being checked.
    """
    session = work.session
    reach = readable_states(work.clock, work.caller)
    others = duplicate_rows.visible_versions(
        session, work.sig.id, reach=reach, exclude=exclude
    )
    gists = duplicate_rows.folded_gists(session, others)
    matches = most_similar(fold_gist(gist_of(content)), gists)
    loaded = load_by_revision(session, [match.practice_id for match in matches])
    return tuple(
        PossibleDuplicate(
            _anonymise(work, loaded[match.practice_id, match.revision]), match.score
        )
        for match in matches
        # The query does not know about withdrawn consent.
        if loaded[match.practice_id, match.revision] in reach
    )


def warm_duplicate_cache(db: Database) -> None:
    """Warm the duplicate detection cache for all groups.

    This keeps the first submission after start-up fast.
    """
    reach = ReadableStates(person_id=0, own=EVERY_STATE, others=EVERY_STATE)
    with db.read() as session:
        for sig in sig_rows.all_sigs(session):
            duplicate_rows.folded_gists(
                session, duplicate_rows.visible_versions(session, sig.id, reach=reach)
            )
