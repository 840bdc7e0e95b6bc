"""Saves drafts from the long form, runs pre-submission checks and submits them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import REPRESENTATIVE_ROLES, Permission, Role
from bot.domain.common.personal_data.contact_details import fingerprints, unconfirmed
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.common.references import RecordKind
from bot.domain.common.text import normalise_line
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.group.models import Membership
from bot.domain.practices import (
    DEFAULT_REVIEWS,
    Attribution,
    Declaration,
    Practice,
    PracticeContent,
    PublicationConsent,
    ShortFormAnswers,
    tidy,
    validation,
)
from bot.domain.practices.drafts import cluster_defaults, merge_content
from bot.domain.practices.models import PracticeEvent
from bot.domain.practices.validation import contacts_in
from bot.services.group import claims
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.practices import notifications, queries
from bot.services.practices.notifications import save_version
from bot.services.practices.queries import possible_duplicates, require_own
from storage.group import clusters as cluster_rows
from storage.group import guests as guest_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows
from storage.practices import survey_links

ContentChange = Callable[[PracticeContent], PracticeContent]
ContentCheck = Callable[[PracticeContent], dict[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeFormOptions:
    """The form's options; ``clusters`` is set only if it must ask for one.

    ``drafts`` are the caller's unfinished practices, and ``defaults`` is the initial
    content of a new one.
    """

    themes: tuple[Theme, ...]
    clusters: tuple[Cluster, ...]
    drafts: tuple[Practice, ...]
    defaults: PracticeContent


@query(Permission.SUBMIT_PRACTICE)
def form_options(work: UserUnitOfWork) -> PracticeFormOptions:
    """Return the form's options."""
    session = work.session
    sig = work.sig
    caller = work.caller
    asks_cluster = (
        caller.actor.cluster_id is None and caller.actor.role in REPRESENTATIVE_ROLES
    )
    return PracticeFormOptions(
        themes=theme_rows.themes(session, sig.id),
        clusters=work.active_clusters() if asks_cluster else (),
        drafts=practice_rows.drafts_of(session, sig.id, caller.person.id),
        defaults=default_content(work, caller.actor.cluster_id),
    )


def check_submittable(work: UnitOfWork, content: PracticeContent) -> dict[str, str]:
    """Return all errors that prevent submitting this content today, by field."""
    return validation.check_submission(content) | validation.check_as_of(
        content, work.today
    )


def require_submittable(
    work: UnitOfWork, content: PracticeContent, declaration: Declaration | None = None
) -> None:
    """Validate content for submission, and the author's declarations if given.

    Raises:
        InvalidInputError: With one message per field.
    """
    declaration_errors = (
        validation.check_declaration(content, declaration) if declaration else {}
    )
    validation.require_valid(check_submittable(work, content) | declaration_errors)


def get_or_build_draft(
    work: UserUnitOfWork, nonce: str, *, cluster_id: int | None = None
) -> Practice:
    """Return the draft of this nonce, or a new one that is not stored yet."""
    session = work.session
    sig_id = work.sig.id
    person_id = work.caller.person.id
    practice = queries.own_by_nonce(work, nonce)
    if practice is not None and practice.cluster_id is not None and not cluster_id:
        return practice
    membership = member_rows.membership(session, sig_id, person_id)
    if membership and cluster_id and membership.cluster_id is None:
        membership = _set_cluster(work, membership, cluster_id)
    if practice is None:
        content = default_content(work, membership.cluster_id if membership else None)
        practice = Practice(sig_id=sig_id, author_id=person_id, content=content)
    if membership and practice.number is None and practice.cluster_id is None:
        practice = replace(practice, cluster_id=membership.cluster_id)
    return practice


def _insert_draft(work: UserUnitOfWork, draft: Practice, nonce: str) -> Practice:
    """Store a new draft, or return the one that a concurrent submission stored."""
    stored = practice_rows.add_draft(work.session, draft, nonce)
    require_own(work.caller, stored)
    return stored


def default_content(work: UnitOfWork, cluster_id: int | None) -> PracticeContent:
    """Return the default content for a new practice of that cluster."""
    if cluster_id is None:
        return PracticeContent()
    return cluster_defaults(cluster_rows.cluster(work.session, work.sig.id, cluster_id))


def with_guest_credit(
    work: UserUnitOfWork, content: PracticeContent
) -> PracticeContent:
    """Name a guest's own organisation where a member's cluster would be named.

    It is stored in the text, so that the credit outlasts the guest's membership.
    """
    if work.caller.actor.role is not Role.EXTERNAL:
        return content
    organisations = guest_rows.organisations(work.session, work.sig.id)
    own = organisations.get(work.caller.person.id, "")
    if content.organisation not in {"", own}:
        return content
    is_anonymous = content.attribution is Attribution.ANONYMOUS
    return replace(content, organisation="" if is_anonymous else own)


@command(Permission.SUBMIT_PRACTICE)
def save_draft(
    work: UserUnitOfWork,
    *,
    nonce: str,
    change: ContentChange,
    cluster_id: int | None = None,
    survey_id: int | None = None,
    check: ContentCheck = validation.check_lengths,
) -> Practice:
    """Save the form so far; the same nonce updates the same draft.

    ``survey_id`` is the survey that the practice answers.
    """
    practice_rows.lock_draft(work.session, work.sig.id, nonce)
    draft = get_or_build_draft(work, nonce, cluster_id=cluster_id)
    if draft.number is not None:
        return draft
    content = validation.tidy(change(draft.content))
    is_new = not draft.id
    validation.require_valid(check(content))
    if is_new:
        draft = _insert_draft(work, replace(draft, content=content), nonce)
    if draft.number is None and not (is_new and draft.content == content):
        draft = practice_rows.save_draft(work.session, replace(draft, content=content))
    survey_links.link_practice(work.session, work.sig.id, survey_id, draft.id)
    return draft


@command(Permission.SUBMIT_PRACTICE)
def submit(
    work: UserUnitOfWork,
    *,
    nonce: str,
    change: ContentChange,
    declaration: Declaration,
    needed: int = DEFAULT_REVIEWS,
    accepts_own: bool = False,
) -> Practice:
    """Number the draft, record the consent and announce it, atomically.

    ``needed`` reviewers from other clusters are asked. ``nonce`` makes this idempotent.
    """
    draft = get_or_build_draft(work, nonce)
    draft = draft if draft.id else _insert_draft(work, draft, nonce)
    if draft.number is not None:
        return draft
    content = with_guest_credit(work, validation.tidy(change(draft.content)))
    require_submittable(work, content, declaration)
    number = sig_rows.next_number(work.session, work.sig.id, RecordKind.PRACTICE)
    practice = replace(draft, content=content).submit(number, work.now)
    practice = practice_rows.submit(work.session, practice, nonce)
    if practice.number != number:  # a concurrent submission won
        return practice
    practice = record_consent(work, practice, declaration)
    attach_to_surveys(work, practice)
    notifications.log_and_notify(work, PracticeEvent.SUBMIT, practice, is_new=True)
    return request_decision(work, practice, needed=needed, accepts_own=accepts_own)


def request_decision(
    work: UnitOfWork,
    practice: Practice,
    *,
    needed: int,
    accepts_own: bool,
) -> Practice:
    """Pass a submitted practice to the reviewers, or to the leaders.

    With ``accepts_own``, it is accepted at once if the decision would be its author's.
    The forms ask for that; scripts expect submitting and accepting to be two steps.
    """
    is_own_decision = accepts_own and queries.may_accept(work, practice)
    if not is_own_decision or notifications.has_reviewers(work):
        notifications.ask_reviewers(work, practice, needed=needed)
        return practice
    accepted = practice.accept(work.now)
    return notifications.apply_transition(work, PracticeEvent.RULE, practice, accepted)


def _set_cluster(
    work: UserUnitOfWork, membership: Membership, cluster_id: int
) -> Membership:
    """Record which cluster the person represents, if their role represents one."""
    if membership.role not in REPRESENTATIVE_ROLES:
        return membership
    active_ids = {cluster.id for cluster in work.active_clusters()}
    if cluster_id not in active_ids:
        raise InvalidInputError({"cluster": "I don't recognise this cluster."})
    updated = replace(membership, cluster_id=cluster_id)
    claims.save_own_choice(work, updated)
    return updated


def record_consent(
    work: UserUnitOfWork, practice: Practice, declaration: Declaration
) -> Practice:
    """Store the author's consent to publication, and the name to credit."""
    attribution = practice.content.attribution
    person_id = work.caller.person.id
    consent = PublicationConsent(
        publish=declaration.may_publish,
        licence=work.sig.licence,
        attribution=attribution,
        policy_version=NOTICE_VERSION,
        given_on=work.today,
        names_no_patient=declaration.names_no_patient,
    )
    is_first = practice.consent is None
    practice_rows.set_consent(
        work.session, practice.id, person_id, consent, is_first=is_first
    )
    if attribution is not Attribution.NAME_AND_ORGANISATION:
        return replace(practice, consent=consent)
    name = normalise_line(declaration.printed_name)[:80]
    member_rows.rename_person(work.session, person_id, name)
    return practice_rows.by_id(work.session, practice.id)


def attach_to_surveys(work: UnitOfWork, practice: Practice) -> None:
    """Attach a practice to the open surveys for practices, unless it answers one."""
    if survey_links.surveys_of(work.session, practice.id):
        return
    for survey_id in survey_links.open_for_practices(
        work.session, work.sig.id, work.now
    ):
        survey_links.link_practice(work.session, work.sig.id, survey_id, practice.id)


def submit_idea(
    work: UnitOfWork, idea: Practice, *, needed: int, accepts_own: bool = False
) -> Practice:
    """Submit a complete idea and request its reviews.

    It has already been announced, so in a group without reviewers the leaders are
    notified.
    """
    after = idea.submit(idea.number or 0, work.now)
    attach_to_surveys(work, idea)
    practice = notifications.apply_transition(work, PracticeEvent.SUBMIT, idea, after)
    return request_decision(work, practice, needed=needed, accepts_own=accepts_own)


def working_content(work: UserUnitOfWork, practice: Practice) -> PracticeContent:
    """Return the caller's working copy of a practice, or else its content."""
    working_copy = practice_rows.working_copy(
        work.session, practice.id, work.caller.person.id
    )
    return working_copy.content if working_copy else practice.content


@dataclass(frozen=True, slots=True, kw_only=True)
class SubmissionWarnings:
    """Warnings that are shown to the author once, before submission.

    ``contacts`` are possible contact details by field; ``confirmed`` are the
    fingerprints to pass back if the author submits anyway. ``duplicates`` are similar
    practices, and ``editable`` the ids of those that the author may edit.
    """

    contacts: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    confirmed: frozenset[str] = frozenset()
    duplicates: tuple[Practice, ...] = ()
    editable: tuple[int, ...] = ()

    def __bool__(self) -> bool:
        """Return whether there are any warnings."""
        return bool(self.contacts or self.duplicates)


@query(Permission.SUBMIT_PRACTICE)
def submission_warnings(
    work: UserUnitOfWork,
    *,
    nonce: str,
    change: ContentChange,
    declaration: Declaration,
    confirmed: frozenset[str] = frozenset(),
) -> SubmissionWarnings:
    """Return the warnings for a draft that is about to be submitted.

    Nothing is saved. A practice that has already been submitted has none.
    """
    caller = work.caller
    draft = queries.own_by_nonce(work, nonce)
    if draft is not None and draft.number is not None:
        return SubmissionWarnings()
    before = draft.content if draft else default_content(work, caller.actor.cluster_id)
    content = tidy(change(before))
    require_submittable(work, content, declaration)
    if warnings := _contact_warnings(contacts_in(content), confirmed):
        return warnings
    duplicates = possible_duplicates(work, content, exclude=draft.id if draft else None)
    practices = tuple(duplicate.practice for duplicate in duplicates)
    editable = tuple(
        practice.id
        for practice in practices
        if queries.may_edit(work.clock, caller, practice)
    )
    return SubmissionWarnings(
        confirmed=confirmed, duplicates=practices, editable=editable
    )


@query(None)
def edit_warnings(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    change: ContentChange,
    confirmed: frozenset[str] = frozenset(),
) -> SubmissionWarnings:
    """Return warnings about contact details that an edit adds."""
    practice = practice_rows.by_id(work.session, practice_id)
    queries.require_editable(work.clock, work.caller, practice)
    content = tidy(change(working_content(work, practice)))
    require_submittable(work, content)
    existing = fingerprints(contacts_in(practice.content))
    return _contact_warnings(contacts_in(content), confirmed, existing)


@query(Permission.SUBMIT_PRACTICE)
def idea_warnings(
    work: UserUnitOfWork,
    *,
    idea: ShortFormAnswers,
    nonce: str = "",
    confirmed: frozenset[str] = frozenset(),
    author: str = "",
) -> SubmissionWarnings:
    """Return the contact details in a short form, and in the draft behind it.

    ``author`` is the caller's full name, which is only published with their consent.
    """
    draft = queries.own_by_nonce(work, nonce) if nonce else None
    before = draft.content if draft else PracticeContent()
    return _contact_warnings(contacts_in(idea.apply_to(before), author), confirmed)


@command(None)
def merge_into_practice(
    work: UserUnitOfWork,
    *,
    nonce: str,
    practice_id: int,
    declaration: Declaration,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Turn the caller's draft into a new revision of a practice; idempotent.

    Fields that are empty in the draft keep their value. The draft is deleted.
    """
    practice = queries.lock_editable(work, practice_id)
    draft = queries.own_by_nonce(work, nonce)
    if draft is None:
        return practice
    if draft.number is not None:
        raise NotAllowedError(f"You've already submitted this as {draft.ref}.")
    if (
        practice_rows.working_copy(work.session, practice.id, work.caller.person.id)
        is not None
    ):
        raise NotAllowedError(
            f"You have unsaved changes to {practice.ref}. Please finish those first "
            f"with /practice edit {practice.ref}. I've kept this text as a draft."
        )
    # Only the author decides on attribution and visibility.
    is_author = practice.author_id == work.caller.person.id
    source = draft.content if is_author else practice.content
    content = replace(
        merge_content(draft.content, practice.content),
        attribution=source.attribution,
        visibility=source.visibility,
    )
    require_submittable(work, content, declaration if is_author else None)
    practice = save_version(work, practice, content, needed=needed)
    practice_rows.delete_draft(work.session, draft)
    return record_consent(work, practice, declaration) if is_author else practice


def _contact_warnings(
    contacts: Mapping[str, tuple[str, ...]],
    confirmed: frozenset[str],
    existing: frozenset[str] = frozenset(),
) -> SubmissionWarnings:
    remaining = unconfirmed(contacts, confirmed | existing)
    return SubmissionWarnings(
        contacts=remaining, confirmed=confirmed | fingerprints(remaining)
    )
