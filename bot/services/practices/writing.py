"""Saves drafts from the long form, runs pre-submission checks and submits them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace

from sqlmodel import Session

from bot.domain.clusters import Cluster, Theme
from bot.domain.contact_details import signs_of, unknown
from bot.domain.errors import InvalidInputError, NotAllowedError
from bot.domain.permissions import CLUSTER_VOICES, Permission
from bot.domain.practices import (
    DEFAULT_REVIEWS,
    Attribution,
    Declaration,
    Idea,
    Practice,
    PracticeContent,
    PublicationConsent,
    checks,
    tidy,
)
from bot.domain.practices.beginning import beginning, laid_over
from bot.domain.practices.checks import contacts_in
from bot.domain.practices.practice import PracticeEvent
from bot.domain.privacy import NOTICE_VERSION
from bot.domain.references import Kind
from bot.domain.sigs import Membership
from bot.domain.text import normalise_line
from bot.services.practices import reading, telling
from bot.services.practices.reading import look_alikes, require_own
from bot.services.practices.telling import save_version
from bot.services.work import Asked, Work, reads, saves
from storage import calls as call_rows
from storage import clusters as cluster_rows
from storage import members as member_rows
from storage import practices as rows
from storage import sigs as sig_rows
from storage import themes as theme_rows

Change = Callable[[PracticeContent], PracticeContent]
Check = Callable[[PracticeContent], dict[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """The form's options; ``clusters`` is set only if it must ask for one.

    ``drafts`` are the caller's unfinished practices, and ``beginning`` holds the
    defaults for a new one.
    """

    themes: tuple[Theme, ...]
    clusters: tuple[Cluster, ...]
    drafts: tuple[Practice, ...]
    beginning: PracticeContent


@reads(Permission.SUBMIT_PRACTICE)
def choices(work: Asked) -> Choices:
    """Return the form's options."""
    session, sig, who = work.session, work.sig, work.caller
    ask = who.actor.cluster_id is None and who.actor.role in CLUSTER_VOICES
    return Choices(
        themes=theme_rows.themes(session, sig.id),
        clusters=work.active_clusters() if ask else (),
        drafts=rows.drafts_of(session, sig.id, who.person.id),
        beginning=begun(work, who.actor.cluster_id),
    )


def check_entry(work: Work, content: PracticeContent) -> dict[str, str]:
    """Return all errors that prevent submitting this content today, by field."""
    return checks.check_submission(content) | checks.check_as_of(content, work.today)


def require_entry(
    work: Work, content: PracticeContent, declaration: Declaration | None = None
) -> None:
    """Validate content for submission, and the author's declarations if given.

    Raises:
        InvalidInputError: With one message per field.
    """
    undeclared = checks.check_declaration(content, declaration) if declaration else {}
    checks.require_valid(check_entry(work, content) | undeclared)


def own_or_new(work: Asked, nonce: str, *, cluster_id: int | None = None) -> Practice:
    """Return the draft of this nonce, or a new one that is not stored yet."""
    session, sig_id, person_id = work.session, work.sig.id, work.caller.person.id
    practice = rows.by_nonce(session, sig_id, nonce)
    if practice is not None:
        require_own(work.caller, practice)
        if practice.cluster_id is not None and not cluster_id:
            return practice
    membership = member_rows.membership(session, sig_id, person_id)
    if membership and cluster_id and membership.cluster_id is None:
        membership = _speak_for(session, membership, cluster_id)
    if practice is None:
        content = begun(work, membership.cluster_id if membership else None)
        practice = Practice(sig_id=sig_id, author_id=person_id, content=content)
    if membership and practice.number is None and practice.cluster_id is None:
        practice = replace(practice, cluster_id=membership.home_cluster_id)
    return practice


def _added(work: Asked, draft: Practice, nonce: str) -> Practice:
    """Store a new draft, or return the one that a concurrent submission stored."""
    stored = rows.add_draft(work.session, draft, nonce)
    require_own(work.caller, stored)
    return stored


def begun(work: Work, cluster_id: int | None) -> PracticeContent:
    """Return the default content for a new practice of that cluster."""
    if cluster_id is None:
        return PracticeContent()
    return beginning(cluster_rows.cluster(work.session, work.sig.id, cluster_id))


@saves(Permission.SUBMIT_PRACTICE)
def save_draft(
    work: Asked,
    *,
    nonce: str,
    change: Change,
    cluster_id: int | None = None,
    call_id: int | None = None,
    strict: Check = checks.check_lengths,
) -> Practice:
    """Save the form so far; the same nonce updates the same draft.

    ``call_id`` is the survey that the practice answers.
    """
    rows.lock_draft(work.session, work.sig.id, nonce)
    draft = own_or_new(work, nonce, cluster_id=cluster_id)
    if draft.number is not None:
        return draft
    content, is_new = checks.tidy(change(draft.content)), not draft.id
    checks.require_valid(strict(content))
    if is_new:
        draft = _added(work, replace(draft, content=content), nonce)
    if draft.number is None and not (is_new and draft.content == content):
        draft = rows.save_draft(work.session, replace(draft, content=content))
    call_rows.bring(work.session, work.sig.id, call_id, draft.id)
    return draft


@saves(Permission.SUBMIT_PRACTICE)
def submit(
    work: Asked,
    *,
    nonce: str,
    change: Change,
    declaration: Declaration,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Number the draft, record the consent and announce it, atomically.

    ``needed`` reviewers from other clusters are asked. ``nonce`` makes this idempotent.
    """
    draft = own_or_new(work, nonce)
    draft = draft if draft.id else _added(work, draft, nonce)
    if draft.number is not None:
        return draft
    content = checks.tidy(change(draft.content))
    require_entry(work, content, declaration)
    number = sig_rows.next_number(work.session, work.sig.id, Kind.PRACTICE)
    practice = replace(draft, content=content).submit(number, work.now)
    practice = rows.submit(work.session, practice, nonce)
    if practice.number == number:  # otherwise a concurrent submission won
        practice = record_consent(work, practice, declaration)
        count_for_calls(work, practice)
        telling.note(work, PracticeEvent.SUBMIT, practice, is_new=True)
        telling.ask_reviewers(work, practice, needed=needed)
    return practice


def _speak_for(session: Session, place: Membership, cluster_id: int) -> Membership:
    """Record which cluster the person represents, if their role represents one."""
    if place.role not in CLUSTER_VOICES:
        return place
    known = {each.id for each in cluster_rows.active(session, place.sig_id)}
    if cluster_id not in known:
        raise InvalidInputError({"cluster": "I don't recognise this cluster."})
    chosen = replace(place, cluster_id=cluster_id)
    member_rows.set_membership(session, chosen)
    return chosen


def record_consent(
    work: Asked, practice: Practice, declaration: Declaration
) -> Practice:
    """Store the author's consent to publication, and the name to credit."""
    attribution, person_id = practice.content.attribution, work.caller.person.id
    consent = PublicationConsent(
        publish=declaration.may_publish,
        licence=work.sig.licence,
        attribution=attribution,
        policy_version=NOTICE_VERSION,
        given_on=work.today,
        names_no_patient=declaration.names_no_patient,
    )
    is_first = practice.consent is None
    rows.set_consent(work.session, practice.id, person_id, consent, is_first=is_first)
    if attribution is not Attribution.NAME_AND_ORGANISATION:
        return replace(practice, consent=consent)
    name = normalise_line(declaration.printed_name)[:80]
    member_rows.rename_person(work.session, person_id, name)
    return rows.by_id(work.session, practice.id)


def count_for_calls(work: Work, practice: Practice) -> None:
    """Attach a practice to the open surveys for practices, unless it answers one."""
    if call_rows.of_practice(work.session, practice.id):
        return
    for call_id in call_rows.open_for_practices(work.session, work.sig.id, work.now):
        call_rows.bring(work.session, work.sig.id, call_id, practice.id)


def hand_in(work: Work, idea: Practice, *, needed: int) -> Practice:
    """Submit a complete idea and request its reviews.

    It has already been announced, so in a group without reviewers the leaders are
    notified.
    """
    after = idea.submit(idea.number or 0, work.now)
    count_for_calls(work, idea)
    practice = telling.step(work, PracticeEvent.SUBMIT, idea, after)
    telling.ask_reviewers(work, practice, needed=needed, is_known=True)
    return practice


def written(work: Asked, practice: Practice) -> PracticeContent:
    """Return the caller's working copy of a practice, or else its content."""
    working_copy = rows.edit_of(work.session, practice.id, work.caller.person.id)
    return working_copy.content if working_copy else practice.content


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubts:
    """Warnings that are shown to the author once, before submission.

    ``warned`` are possible contact details by field; ``confirmed`` are the fingerprints
    to pass back if the author submits anyway. ``alike`` are possible duplicates, and
    ``editable`` the ids of those that the author may edit.
    """

    warned: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    confirmed: frozenset[str] = frozenset()
    alike: tuple[Practice, ...] = ()
    editable: tuple[int, ...] = ()

    def __bool__(self) -> bool:
        """Return whether there are any warnings."""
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
    """Return the warnings for a draft that is about to be submitted.

    Nothing is saved. A practice that has already been submitted has none.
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
    if warnings := _warned(contacts_in(content), confirmed):
        return warnings
    duplicates = look_alikes(work, content, besides=draft.id if draft else None)
    practices = tuple(each.practice for each in duplicates)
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
    """Return warnings about contact details that an edit adds."""
    practice = rows.by_id(work.session, practice_id)
    reading.require_editable(work.clock, work.caller, practice)
    content = tidy(change(written(work, practice)))
    require_entry(work, content)
    known = signs_of(contacts_in(practice.content))
    return _warned(contacts_in(content), confirmed, known)


@reads(Permission.SUBMIT_PRACTICE)
def doubts_of_idea(
    work: Asked, *, idea: Idea, nonce: str = "", confirmed: frozenset[str] = frozenset()
) -> Doubts:
    """Return the contact details in a short form, and in the draft behind it."""
    draft = rows.by_nonce(work.session, work.sig.id, nonce) if nonce else None
    if draft is not None:
        require_own(work.caller, draft)
    before = draft.content if draft else PracticeContent()
    return _warned(contacts_in(idea.onto(before)), confirmed)


@saves(None)
def become_version(
    work: Asked,
    *,
    nonce: str,
    practice_id: int,
    declaration: Declaration,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Turn the caller's draft into a new revision of a practice; idempotent.

    Fields that are empty in the draft keep their value. The draft is deleted.
    """
    practice = reading.editable(work, practice_id)
    draft = rows.by_nonce(work.session, work.sig.id, nonce)
    if draft is None:
        return practice
    reading.require_own(work.caller, draft)
    if draft.number is not None:
        raise NotAllowedError(f"You've already submitted this as {draft.ref}.")
    if rows.edit_of(work.session, practice.id, work.caller.person.id) is not None:
        raise NotAllowedError(
            f"You have unsaved changes to {practice.ref}. Please finish those first "
            f"with /practice edit {practice.ref}. I've kept this text as a draft."
        )
    # Only the author decides on attribution and visibility.
    is_author = practice.author_id == work.caller.person.id
    source = draft.content if is_author else practice.content
    content = replace(
        laid_over(draft.content, practice.content),
        attribution=source.attribution,
        visibility=source.visibility,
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
