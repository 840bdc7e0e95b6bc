"""Sharing a practice with the short form, from scratch or from an existing text."""

from dataclasses import replace

from bot.domain.errors import InvalidInputError, StaleVersionError
from bot.domain.permissions import Permission
from bot.domain.practices import (
    DEFAULT_REVIEWS,
    LIMITS,
    Idea,
    Practice,
    PracticeContent,
    PracticeStatus,
    checks,
)
from bot.domain.practices.beginning import nonce_of_text, with_defaults
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.practice import PracticeEvent
from bot.domain.practices.short_form import full_consent, with_stated_facts
from bot.domain.references import Kind
from bot.services.practices import telling, writing
from bot.services.practices.collecting import Kept, keep_draft
from bot.services.practices.reading import editable, require_own
from bot.services.work import Asked, saves
from storage import calls as call_rows
from storage import practices as rows
from storage import sigs as sig_rows


@saves(Permission.SUBMIT_PRACTICE)
def draft_from_text(work: Asked, *, text: str, content: PracticeContent) -> Kept:
    """Save content extracted from a text as a draft; idempotent for the same text.

    Raises:
        InvalidInputError: The text is too long for a practice.
    """
    length, limit = len(content.description), LIMITS["description"]
    if length > limit:
        sentence = (
            f"This text has {length:,} characters, and a practice can have up to "
            f"{limit:,}. Please send me just the part that describes the practice."
        )
        raise InvalidInputError({"what": sentence})
    if not content.description and len(text.splitlines()) == 1:
        # A single line serves as both the description and the title.
        content = replace(content, description=content.title)
    person_id = work.caller.person.id
    content = with_defaults(content, writing.begun(work, work.caller.actor.cluster_id))
    return keep_draft(
        work, person_id, nonce_of_text(text, person_id=person_id), content
    )


@saves(Permission.SUBMIT_PRACTICE)
def share(
    work: Asked,
    *,
    nonce: str,
    idea: Idea,
    call_id: int | None = None,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Number and announce a practice: submitted if it has consent, else an idea.

    ``nonce`` makes this idempotent. ``call_id`` is the survey that it answers.
    """
    draft = writing.own_or_new(work, nonce)
    if draft.number is not None:
        return draft
    content = draft.content
    if not draft.id:  # a stored draft has already been through extraction or a form
        content = with_stated_facts(content, extract_practice(idea.what))
    draft = replace(draft, content=_checked(idea, content))
    number = sig_rows.next_number(work.session, work.sig.id, Kind.PRACTICE)
    step = draft.submit if idea.may_print else draft.share
    practice = rows.submit(work.session, step(number, work.now), nonce)
    if practice.number != number:  # a concurrent submission of the same form won
        return practice
    call_rows.bring(work.session, work.sig.id, call_id, practice.id)
    writing.count_for_calls(work, practice)
    if not idea.may_print:
        telling.note(work, PracticeEvent.SHARE, practice, is_new=True)
        return practice
    practice = _with_consent(work, practice)
    telling.note(work, PracticeEvent.SUBMIT, practice, is_new=True)
    telling.ask_reviewers(work, practice, needed=needed)
    return practice


@saves(Permission.SUBMIT_PRACTICE)
def complete(
    work: Asked,
    *,
    practice_id: int,
    revision: int,
    idea: Idea,
    needed: int = DEFAULT_REVIEWS,
) -> Practice:
    """Save the short form of the caller's idea, and submit it if it has consent.

    ``revision`` is the one that the form showed. Idempotent.
    """
    practice = editable(work, practice_id)
    require_own(work.caller, practice)
    content = _checked(idea, practice.content)
    is_idea = practice.status is PracticeStatus.IDEA
    if content != practice.content and (practice.revision != revision or not is_idea):
        raise StaleVersionError(
            f"{practice.ref} has changed since you opened this form. Please copy what "
            "you need and open it again."
        )
    if not is_idea:
        return practice
    practice = telling.save_version(work, practice, content, needed=needed)
    if not idea.may_print:
        return practice
    return writing.hand_in(work, _with_consent(work, practice), needed=needed)


def _checked(idea: Idea, before: PracticeContent) -> PracticeContent:
    content = checks.tidy(idea.onto(before))
    checks.require_valid(idea.check(content))
    return content


def _with_consent(work: Asked, practice: Practice) -> Practice:
    declaration = full_consent(work.caller.person.display_name)
    return writing.record_consent(work, practice, declaration)
