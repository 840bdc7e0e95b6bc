"""Sharing a practice with the short form, from scratch or from an existing text."""

from dataclasses import replace

from bot.domain.common.errors import InvalidInputError, StaleVersionError
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind
from bot.domain.practices import (
    DEFAULT_REVIEWS,
    LIMITS,
    Practice,
    PracticeContent,
    PracticeStatus,
    ShortFormAnswers,
    validation,
)
from bot.domain.practices.drafts import (
    nonce_of_text,
    short_form_defaults,
    with_defaults,
)
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.practice import divided
from bot.domain.practices.models import PracticeEvent
from bot.domain.practices.short_form import with_extracted_facts
from bot.domain.practices.texts import readable_text
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.practices import credit, drafts, notifications
from bot.services.practices.imports import StoredDraft, store_draft
from bot.services.practices.queries import lock_editable, require_own
from storage.group import sigs as sig_rows
from storage.practices import records as practice_rows
from storage.practices import survey_links


@command(Permission.SUBMIT_PRACTICE)
def draft_from_text(
    work: UserUnitOfWork, *, text: str, content: PracticeContent
) -> StoredDraft:
    """Save content extracted from a text as a draft; idempotent for the same text.

    Raises:
        InvalidInputError: The text is too long for a practice.
    """
    length = len(readable_text(content, "description"))
    limit = LIMITS["description"]
    if length > limit:
        message = (
            f"This text has {length:,} characters, and a practice can have up to "
            f"{limit:,}. Please send me just the part that describes the practice."
        )
        raise InvalidInputError({"what": message})
    if not content.description and len(text.splitlines()) == 1:
        # A single line serves as both the description and the title.
        content = replace(content, description=content.title)
    person_id = work.caller.person.id
    cluster_id = credit.source_cluster(work, text)
    defaults = drafts.default_content(work, cluster_id)
    content = with_defaults(content, short_form_defaults(defaults))
    nonce = nonce_of_text(text, person_id=person_id)
    return store_draft(work, person_id, nonce, content, cluster_id=cluster_id)


@command(Permission.SUBMIT_PRACTICE)
def share(
    work: UserUnitOfWork,
    *,
    nonce: str,
    idea: ShortFormAnswers,
    survey_id: int | None = None,
    needed: int = DEFAULT_REVIEWS,
    accepts_own: bool = False,
) -> Practice:
    """Number and announce a practice: submitted if it has an audience, else an idea.

    ``nonce`` makes this idempotent. ``survey_id`` is the survey that it answers. For
    ``accepts_own``, see ``drafts.request_decision``.
    """
    draft = drafts.get_or_build_draft(work, nonce)
    if draft.number is not None:
        return draft
    content = draft.content
    if not draft.id:  # a stored draft has already been through extraction or a form
        content = with_extracted_facts(
            short_form_defaults(content), extract_practice(idea.what)
        )
    content = drafts.with_guest_credit(work, content)
    content = _validated_content(idea, content)
    if idea.audience and not draft.id:
        content = validation.tidy(divided(content))
    draft = replace(draft, content=content)
    number = sig_rows.next_number(work.session, work.sig.id, RecordKind.PRACTICE)
    transition = draft.submit if idea.audience else draft.share
    practice = practice_rows.submit(work.session, transition(number, work.now), nonce)
    if practice.number != number:  # a concurrent submission of the same form won
        return practice
    survey_links.link_practice(work.session, work.sig.id, survey_id, practice.id)
    drafts.attach_to_surveys(work, practice)
    if not idea.audience:
        notifications.log_and_notify(work, PracticeEvent.SHARE, practice, is_new=True)
        return practice
    practice = _with_consent(work, practice, idea)
    notifications.log_and_notify(work, PracticeEvent.SUBMIT, practice, is_new=True)
    return drafts.request_decision(
        work, practice, needed=needed, accepts_own=accepts_own
    )


@command(Permission.SUBMIT_PRACTICE)
def complete(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    revision: int,
    idea: ShortFormAnswers,
    needed: int = DEFAULT_REVIEWS,
    accepts_own: bool = False,
) -> Practice:
    """Save the short form of the caller's idea, and submit it if it has an audience.

    ``revision`` is the one that the form showed. Idempotent.
    """
    practice = lock_editable(work, practice_id)
    require_own(work.caller, practice)
    content = _validated_content(idea, practice.content)
    is_idea = practice.status is PracticeStatus.IDEA
    if content != practice.content and (practice.revision != revision or not is_idea):
        raise StaleVersionError(
            f"{practice.ref} has changed since you opened this form. Please copy what "
            "you need and open it again."
        )
    if not is_idea:
        return practice
    practice = notifications.save_version(work, practice, content, needed=needed)
    if not idea.audience:
        return practice
    practice = _with_consent(work, practice, idea)
    return drafts.submit_idea(work, practice, needed=needed, accepts_own=accepts_own)


def _validated_content(
    idea: ShortFormAnswers, before: PracticeContent
) -> PracticeContent:
    content = validation.tidy(idea.apply_to(before))
    validation.require_valid(idea.check(content))
    return content


def _with_consent(
    work: UserUnitOfWork, practice: Practice, idea: ShortFormAnswers
) -> Practice:
    declaration = idea.declaration(work.caller.person.display_name)
    return drafts.record_consent(work, practice, declaration)
