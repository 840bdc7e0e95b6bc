"""What to ask before a practice goes out: contact details, and whether it is new."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from bot.domain.contact_details import signs_of, unknown
from bot.domain.errors import NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.practices import (
    DEFAULT_REVIEWS,
    Declaration,
    Idea,
    Practice,
    PracticeContent,
    tidy,
)
from bot.domain.practices.checks import contacts_in
from bot.domain.practices.ideas import laid_over
from bot.services.practices import reading
from bot.services.practices.searching import look_alikes
from bot.services.practices.telling import save_version
from bot.services.practices.writing import (
    Change,
    begun,
    record_consent,
    require_entry,
    written,
)
from bot.services.work import Asked, reads, saves
from storage import practices as rows


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubts:
    """What the author is asked once, before a text goes out.

    ``warned`` is what looks like contact details, by field; ``confirmed`` are the
    signs to give back when the author sends it all the same. ``alike`` are practices
    that look the same, and ``editable`` the ids of those the author may edit.
    """

    warned: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    confirmed: frozenset[str] = frozenset()
    alike: tuple[Practice, ...] = ()
    editable: tuple[int, ...] = ()

    def __bool__(self) -> bool:
        """Whether there is anything to ask."""
        return bool(self.warned or self.alike)


@reads(Permission.SUBMIT_PRACTICE)
def doubts(
    work: Asked,
    *,
    nonce: str,
    change: Change,
    declaration: Declaration,
    confirmed: frozenset[str] = frozenset(),
) -> Doubts:
    """Return what to ask about a draft that is about to be submitted.

    Nothing is saved. What was submitted already is not asked about again.
    """
    who = work.caller
    draft = rows.by_nonce(work.session, work.sig.id, nonce)
    if draft is not None:
        reading.require_own(who, draft)
        if draft.number is not None:
            return Doubts()
    before = draft.content if draft else begun(work, who.actor.cluster_id)
    content = tidy(change(before))
    require_entry(work, content, declaration)
    if found := _warned(contacts_in(content), confirmed):
        return found
    found_alike = look_alikes(work, content, besides=draft.id if draft else None)
    practices = tuple(each.practice for each in found_alike)
    editable = tuple(
        each.id for each in practices if reading.may_edit(work.clock, who, each)
    )
    return Doubts(confirmed=confirmed, alike=practices, editable=editable)


@reads(None)
def doubts_of_edit(
    work: Asked,
    *,
    practice_id: int,
    change: Change,
    confirmed: frozenset[str] = frozenset(),
) -> Doubts:
    """Return which contact details a new text of a practice brings, to ask about."""
    practice = rows.by_id(work.session, practice_id)
    reading.require_editable(work.clock, work.caller, practice)
    content = tidy(change(written(work, practice)))
    require_entry(work, content)
    known = signs_of(contacts_in(practice.content))
    return _warned(contacts_in(content), confirmed, known)


@reads(Permission.SUBMIT_PRACTICE)
def doubts_of_idea(
    _work: Asked, *, idea: Idea, confirmed: frozenset[str] = frozenset()
) -> Doubts:
    """Return which contact details an idea has, to ask before the group reads them."""
    # The place becomes a country or a region, and no text.
    content = replace(idea, where="").onto(PracticeContent())
    return _warned(contacts_in(content), confirmed)


@saves(None)
def become_version(
    work: Asked,
    *,
    nonce: str,
    practice_id: int,
    declaration: Declaration,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Make the caller's draft the newest text of a practice; the draft is no more.

    What the draft leaves empty stays as the practice has it. A second time nothing
    changes.
    """
    practice = reading.editable(work, practice_id)
    draft = rows.by_nonce(work.session, work.sig.id, nonce)
    if draft is None:
        return practice
    reading.require_own(work.caller, draft)
    if draft.number is not None:
        raise NotAllowedError(f"Your text was sent as {draft.ref} already.")
    if rows.edit_of(work.session, practice.id, work.caller.person.id) is not None:
        raise NotAllowedError(
            f"You have a new version of {practice.ref} that is not sent yet. Finish "
            f"that one first: /practice edit {practice.ref}. This text stays your "
            "draft."
        )
    # About printing its author alone decides.
    is_author = practice.author_id == work.caller.person.id
    decides = draft.content if is_author else practice.content
    content = replace(
        laid_over(draft.content, practice.content),
        attribution=decides.attribution,
        visibility=decides.visibility,
    )
    require_entry(work, content, declaration if is_author else None)
    practice = save_version(work, practice, content, needed=needed)
    rows.delete_draft(work.session, draft)
    return record_consent(work, practice, declaration) if is_author else practice


def _warned(
    found: Mapping[str, tuple[str, ...]],
    confirmed: frozenset[str],
    known: frozenset[str] = frozenset(),
) -> Doubts:
    left = unknown(found, confirmed | known)
    return Doubts(warned=left, confirmed=confirmed | signs_of(left))
