"""The long practice form: opening it, saving between steps, and submitting it."""

from dataclasses import replace
from typing import NamedTuple

from slack_sdk.models.views import View

from bot import sandbox
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Permission
from bot.domain.practices import (
    Declaration,
    Practice,
    PracticeContent,
    PracticeStatus,
    ShortFormAnswers,
    Visibility,
    validation,
)
from bot.domain.practices.content import STEP_1_FIELDS
from bot.domain.practices.drafts import read_text_file, require_text_file
from bot.domain.practices.reviews import WHOLE_PRACTICE
from bot.domain.practices.short_form import fits_short_form
from bot.services import practices
from bot.services.practices import ContentCheck, PracticeEditResult, reviews
from bot.slack.files import fetch
from bot.slack.lookups import MentionResolver
from bot.slack.replies import AnyView
from bot.slack.router import Request, Router, discard_form_draft
from handlers.practices.lookup import find_practice, read_button
from templates.common import expandable, forms
from templates.common.messages import Post
from templates.practices import buttons as practice_buttons
from templates.practices import form, modals, notifications, short_form
from templates.practices.fields import PracticeFormContext
from templates.practices.form import PracticeFormValues, PracticeModalState
from templates.practices.licences import check_licence

# Slack requires a response to a modal submission within three seconds.
_DOWNLOAD_SECONDS = 1


def bind(on: Router) -> None:
    on.action(practice_buttons.EDIT, handler=_edit_button)
    on.action(form.RESUME, handler=_resume)
    on.form(form.STEP_1, on_submit=_submit_step_1, expand=_current_step)
    on.form(form.DETAILS, on_submit=_submit_details, expand=_current_step)
    on.form(modals.FROM_FILE, on_submit=_submit_file)
    on.action(form.BACK, handler=_back)
    on.action(form.MORE, handler=_details)
    on.action(form.UPLOAD, handler=_open_upload)
    on.action(modals.TO_FIRST, handler=_back_to_step_1)
    on.action(form.DISCARD, handler=_discard)
    on.action(form.SAVE_FOR_LATER, handler=_save_for_later)
    on.form(form.STEP_2, on_submit=submit_last_step, expand=_current_step)
    on.form(modals.DUPLICATE_FORM, on_submit=_submit_duplicate_choice)


def edit_command(request: Request, name: str) -> None:
    reference, _, rest = name.partition(" ")
    open_long_form(
        request,
        find_practice(request, reference),
        details=rest == "details",
        prefers_short=True,
    )
    request.report_unused(rest.removesuffix("details"))


class SavedForm(NamedTuple):
    """The saved state of a form, with what is needed to render its next view."""

    state: PracticeModalState
    content: PracticeContent
    context: PracticeFormContext
    practice: Practice


def read_submission(request: Request) -> tuple[PracticeModalState, PracticeFormValues]:
    """Return the modal's state and its submitted values."""
    answers = form.read_answers(request.view, MentionResolver(request.args.client))
    state = form.read_state(request.view)
    return replace(state, declared=answers.declared or state.declared), answers


def save_step(
    request: Request,
    state: PracticeModalState,
    answers: PracticeFormValues,
    check: ContentCheck = validation.check_lengths,
) -> SavedForm:
    """Save one step's values to the draft, or to the caller's working copy."""
    state = replace(state, saves=state.saves + 1)
    if state.practice_id:
        result = request.save(
            practices.save_edit,
            practice_id=state.practice_id,
            revision=state.revision,
            change=answers.apply_to,
            check=check,
        )
        discard_form_draft(request)
        return _edit_form(request, state, result)
    draft = request.save(
        practices.save_draft,
        nonce=state.nonce,
        change=answers.apply_to,
        cluster_id=answers.cluster_id,
        survey_id=state.call_id,
        check=check,
    )
    discard_form_draft(request)
    return _draft_form(request, state, draft)


def _draft_form(
    request: Request, state: PracticeModalState, draft: Practice
) -> SavedForm:
    state = replace(state, draft=state.nonce)
    return SavedForm(state, draft.content, base_context(request, draft, state), draft)


def _edit_form(
    request: Request, state: PracticeModalState, result: PracticeEditResult
) -> SavedForm:
    """Return the form's state for an edit, with review remarks and conflicts."""
    practice = result.practice
    context = replace(
        base_context(request, practice, state),
        remarks=request.read(reviews.remarks, practice=practice),
        conflicts=result.conflicts,
        since=result.since,
    )
    state = replace(state, revision=practice.revision)
    return SavedForm(state, result.content, context, practice)


def base_context(
    request: Request, practice: Practice | None, state: PracticeModalState
) -> PracticeFormContext:
    """Return the form's context that needs no query; ``practice`` is None if new."""
    consent = practice.consent if practice else None
    author = request.caller.person
    licence = request.caller.sig.licence
    declared = state.declared or Declaration(
        has_rights=consent is not None,
        may_publish=bool(consent and consent.publish and consent.licence == licence),
        names_no_patient=consent is not None and consent.names_no_patient,
        printed_name=author.display_name,
    )
    is_author = practice is None or practice.author_id == author.id
    return PracticeFormContext(
        licence=licence,
        declared=declared if is_author else None,
        is_saved=practice is not None,
    )


def with_options(request: Request, context: PracticeFormContext) -> PracticeFormContext:
    """Add the group's options, which only the first step needs."""
    options = request.read(practices.form_options)
    return replace(
        context,
        themes=options.themes,
        clusters=options.clusters,
        drafts=options.drafts,
        defaults=options.defaults,
    )


def first_step(request: Request, saved: SavedForm, *, note: str = "") -> View:
    """Return the first step, prefilled with the saved content."""
    context = replace(with_options(request, saved.context), note=note)
    return form.step_1(saved.state, saved.content, context)


def _current_step(request: Request) -> AnyView:
    return expandable.without_drafts(request.view)


def _second_step(saved: SavedForm) -> View:
    return form.step_2(saved.state, saved.content, saved.context)


def _edit_button(request: Request) -> None:
    request, target = read_button(request)
    practice = request.read(practices.read, practice_id=target.practice_id)
    open_long_form(request, practice, prefers_short=True)


def open_long_form(
    request: Request,
    practice: Practice,
    *,
    details: bool = False,
    prefers_short: bool = False,
) -> None:
    """Open a draft, or a shared practice's working copy, perhaps at its details.

    With ``prefers_short``, a shared practice opens in the short form if that will do.
    """
    state = PracticeModalState(
        nonce=request.new_modal_state().nonce, sig_id=request.caller.sig.id
    )
    if not practice.number:
        state = replace(state, nonce=practice.nonce or state.nonce)
        request.open_modal(first_step(request, _draft_form(request, state, practice)))
        return
    result = request.save(practices.resume_edit, practice_id=practice.id)
    state = replace(state, practice_id=practice.id, number=practice.number)
    saved = _edit_form(request, state, result)
    if details:
        request.open_modal(form.details_view(saved.state, saved.content))
        return
    if prefers_short and not _needs_long_form(saved):
        request.open_modal(_short_form(request, saved))
        return
    request.open_modal(
        form.initial_step(
            saved.state, saved.content, with_options(request, saved.context)
        )
    )


def _needs_long_form(saved: SavedForm) -> bool:
    """Whether the short form would hide unsaved edits, comments or formatting."""
    has_comments = bool(saved.context.remarks.keys() - {WHOLE_PRACTICE})
    is_unfinished = saved.content != saved.practice.content
    return has_comments or is_unfinished or not fits_short_form(saved.content)


def _short_form(request: Request, saved: SavedForm) -> View:
    """Return the short form, which asks only the author for permission."""
    request.require(Permission.SUBMIT_PRACTICE)
    is_own = saved.practice.author_id == request.caller.person.id
    is_own_idea = is_own and saved.practice.status is PracticeStatus.IDEA
    answers = ShortFormAnswers.of(saved.content)
    if not is_own_idea:
        answers = replace(
            answers,
            title=saved.content.title,
            may_print=saved.practice.may_be_published_under(saved.context.licence),
            is_group_only=saved.content.visibility is Visibility.SIG_ONLY,
        )
    return short_form.view(
        replace(saved.state, is_edit=not is_own_idea, is_author=is_own),
        answers,
        licence=saved.context.licence,
        details=saved.content if is_own_idea else None,
        requests=saved.context.remarks.get(WHOLE_PRACTICE, ()),
        credit=request.read(practices.credit_choice, practice=saved.practice),
    )


def _resume(request: Request) -> None:
    """Load another draft into this form, first saving anything entered so far.

    The input ids change, so that Slack does not carry typed text over to it.
    """
    state, answers = read_submission(request)
    defaults = request.read(practices.form_options).defaults
    content = validation.tidy(answers.apply_to(defaults))
    draft = request.read(practices.read, practice_id=request.number)
    if content != validation.tidy(defaults) and draft.nonce != state.nonce:
        save_step(request, state, answers)
    state = replace(state, nonce=draft.nonce or "", turn=state.turn + 1)
    request.update_modal(first_step(request, _draft_form(request, state, draft)))


def _save_current(
    request: Request, check: ContentCheck = validation.check_lengths
) -> SavedForm:
    return save_step(request, *read_submission(request), check)


def _back(request: Request) -> None:
    request.update_modal(first_step(request, _save_current(request)))


def _open_upload(request: Request) -> None:
    request.update_modal(modals.upload_modal(_save_current(request).state))


def _details(request: Request) -> None:
    saved = _save_current(request)
    request.update_modal(form.details_view(saved.state, saved.content))


def _back_to_step_1(request: Request) -> None:
    """Return to step 1 from a secondary modal, which has no values to save."""
    request.update_modal(
        first_step(
            request,
            save_step(request, form.read_state(request.view), PracticeFormValues()),
        )
    )


def _submit_file(request: Request) -> View:
    """Load the description from a file before responding to the submission.

    This way, errors are shown next to the file input.
    """
    upload = forms.read_file(request.view, modals.FILE)
    if upload is None:
        raise InvalidInputError({"file": "Please select a file."})
    require_text_file(upload.name, upload.size)
    file = fetch(request.args.client, upload.id, seconds=_DOWNLOAD_SECONDS)
    if file.user not in {"", request.args.body["user"]["id"]}:
        raise NotAllowedError("This file belongs to someone else.")
    document = sandbox.run(read_text_file, file.name, file.data)
    answers = PracticeFormValues(documents={"description": document})
    saved = save_step(request, form.read_state(request.view), answers)
    return first_step(request, saved, note=modals.upload_note(file.name, document))


def _save_for_later(request: Request) -> None:
    saved = _save_current(request)
    if not request.update_modal(modals.saved(saved.content.title, saved.state.number)):
        request.reply(
            notifications.saved_for_author(
                replace(saved.practice, content=saved.content)
            )
        )


def _discard(request: Request) -> None:
    request.save(practices.discard, nonce=form.read_state(request.view).nonce)
    discard_form_draft(request)
    request.update_modal(modals.discarded())


def _submit_step_1(request: Request) -> View:
    return _second_step(_save_current(request, _check_step_1))


def _submit_details(request: Request) -> View:
    return _second_step(_save_current(request, validation.check_details))


def _check_step_1(content: PracticeContent) -> dict[str, str]:
    """Validate only the fields of the first step."""
    problems = validation.check_submission(content)
    return {
        name: message for name, message in problems.items() if name in STEP_1_FIELDS
    }


def require_current_licence(request: Request) -> None:
    """Refuse consent that was given in a form with an earlier licence."""
    validation.require_valid(check_licence(request.view, request.caller.sig.licence))


def submit_last_step(request: Request) -> Post | View:
    """Submit a draft or save an edit, unless there is something to warn about."""
    state, answers = read_submission(request)
    if answers.declared and answers.declared.may_publish:
        require_current_licence(request)
    if state.practice_id:
        warnings = request.read(
            practices.edit_warnings,
            practice_id=state.practice_id,
            change=answers.apply_to,
            confirmed=state.confirmed,
        )
    else:
        warnings = request.read(
            practices.submission_warnings,
            nonce=state.nonce,
            change=answers.apply_to,
            declaration=state.declared or Declaration(),
            confirmed=state.confirmed,
        )
    if not warnings:
        return (_edit if state.practice_id else _submit)(request, state, answers)
    # Save before warning, so that closing the modal loses nothing.
    saved = save_step(request, replace(state, confirmed=warnings.confirmed), answers)
    if warnings.contacts:
        context = replace(saved.context, contacts=warnings.contacts)
        return form.step_2(saved.state, saved.content, context)
    return modals.duplicate_modal(saved.state, warnings.duplicates, warnings.editable)


def _submit_duplicate_choice(request: Request) -> Post | View:
    state = form.read_state(request.view)
    choice = modals.read_choice(request.view)
    if choice.is_discarded:
        request.save(practices.discard, nonce=state.nonce)
        return modals.discarded()
    if choice.version_of is None:
        return _submit(request, state, PracticeFormValues())
    practice = request.save(
        practices.merge_into_practice,
        nonce=state.nonce,
        practice_id=choice.version_of,
        declaration=state.declared or Declaration(),
        needed=request.deps.reviews,
    )
    return notifications.edited_for_author(practice)


def _submit(
    request: Request, state: PracticeModalState, answers: PracticeFormValues
) -> Post:
    practice = request.save(
        practices.submit,
        nonce=state.nonce,
        change=answers.apply_to,
        declaration=state.declared or Declaration(),
        needed=request.deps.reviews,
        accepts_own=True,
    )
    return submission_confirmation(request, practice)


def submission_confirmation(request: Request, practice: Practice) -> Post:
    """Return the confirmation of a submission for its author."""
    reviewers = reviews.count_reviewers(request.deps.db, practice)
    return notifications.submitted_for_author(
        practice,
        is_reviewed=bool(reviewers),
        may_accept=request.caller.may(request.deps.clock, Permission.REJECT_PRACTICE),
    )


def _new_consent(
    request: Request, state: PracticeModalState, answers: PracticeFormValues
) -> Declaration | None:
    """Return the author's consent, if they have just given it in the short form."""
    if not (answers.idea and answers.idea.may_print):
        return None
    practice = request.read(practices.read, practice_id=state.practice_id or 0)
    person = request.caller.person
    licence = request.caller.sig.licence
    if practice.may_be_published_under(licence) or practice.author_id != person.id:
        return None
    if check_licence(request.view, licence):
        return None
    return answers.idea.declaration(person.display_name)


def _edit(
    request: Request, state: PracticeModalState, answers: PracticeFormValues
) -> Post | View:
    result = request.save(
        practices.edit,
        practice_id=state.practice_id or 0,
        revision=state.revision,
        change=answers.apply_to,
        declaration=answers.declared or _new_consent(request, state, answers),
        needed=request.deps.reviews,
        accepts_own=True,
    )
    if result.is_submitted:
        return submission_confirmation(request, result.practice)
    if result.is_saved:
        return notifications.edited_for_author(result.practice)
    return _second_step(_edit_form(request, state, result))
