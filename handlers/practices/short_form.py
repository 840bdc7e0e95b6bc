"""The short practice form, blank or prefilled from a text."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from slack_sdk.models.views import View

from bot import sandbox
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.content import is_description
from bot.domain.common.permissions import Permission
from bot.domain.common.places import country_names
from bot.domain.common.references import RecordKind, is_reference
from bot.domain.practices import (
    Practice,
    PracticeContent,
    PracticeStatus,
    ShortFormAnswers,
    tidy,
)
from bot.domain.practices.drafts import (
    is_from_text,
    with_defaults,
)
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.practice import omitted_credits
from bot.domain.practices.extraction.titles import with_labelled_title
from bot.domain.practices.short_form import by_input
from bot.domain.practices.texts import readable_text
from bot.domain.practices.validation import missing_fields
from bot.services import practices
from bot.services.group import members
from bot.services.group.callers import Caller
from bot.slack import presses
from bot.slack.callers import newcomer_origin
from bot.slack.replies import AnyView
from bot.slack.router import Request, Router, autosave
from handlers.group.buttons import useful_buttons
from handlers.group.form_drafts import update_open_form, update_requirements
from handlers.group.names import own_name
from handlers.practices import long_form as long_form_handlers
from handlers.practices.lookup import COMMAND, read_button
from templates.common import expandable
from templates.common.button_values import read_number
from templates.common.forms import pack_metadata
from templates.common.messages import Post, as_view
from templates.group import member_modals
from templates.practices import buttons as practice_buttons
from templates.practices import form, short_form
from templates.practices import lists as practice_lists
from templates.practices.form import PracticeModalState


def bind(on: Router) -> None:
    on.action(practice_lists.BEGIN, handler=_start_with_title)
    on.action(practice_buttons.CONTINUE, practice_buttons.COMPLETE, handler=_continue)
    on.action(practice_buttons.CONFIRM, handler=_allow_publication)
    on.action(short_form.CONSENT, handler=_consent_changed)
    on.action(short_form.MORE, handler=_switch_to_long_form)
    on.form(form.IDEA, on_submit=_submit, expand=_current_form)
    # Until 0.6.0, a newcomer joined by submitting this form.
    on.action(short_form.NEWCOMER_VALUE, handler=update_requirements, anybody=True)
    on.form(form.FIRST_IDEA, on_submit=_submit, enrol=_join)


def free_text_command(request: Request, text: str) -> None:
    if _has_text(text):
        new_command(request, text)
    elif is_reference(text, RecordKind.PRACTICE):
        request.redispatch({"command": COMMAND, "text": f"show {text}"})
    else:
        closest = request.listeners.help.nearest(COMMAND, text.partition(" ")[0])
        more = useful_buttons(request, COMMAND)
        request.reply(practice_lists.share_or_search(text, closest, *more))


def new_command(request: Request, text: str) -> None:
    has_text = _has_text(text)
    text = with_labelled_title(text)
    request.require(Permission.SUBMIT_PRACTICE)
    if has_text:
        content = sandbox.run_on_text(extract_practice, text)
        draft = request.save(practices.draft_from_text, text=text, content=content)
        open_draft(request, draft.practice, omissions=omissions_of(text))
    else:
        open_new(request, PracticeContent(title=text))


def _has_text(text: str) -> bool:
    return is_description(text) or with_labelled_title(text) != text


def omissions_of(text: str) -> tuple[str, ...]:
    """Return what to tell an author about the lines left out of their text."""
    return short_form.credits_note(sandbox.run_on_text(omitted_credits, text))


def _start_with_title(request: Request) -> None:
    content = practice_lists.read_initial_content(request.value)
    open_new(
        request, replace(content, description=content.description or content.title)
    )


def open_new(
    request: Request, content: PracticeContent, *, call_id: int | None = None
) -> None:
    sig = request.caller.sig
    options = request.read(practices.form_options)
    state = PracticeModalState(
        nonce=request.new_modal_state().nonce, sig_id=sig.id, call_id=call_id
    )
    idea = ShortFormAnswers.of(with_defaults(content, options.defaults))
    request.open_modal(
        short_form.view(state, idea, licence=sig.licence, drafts=options.drafts)
    )


def open_draft(
    request: Request, draft: Practice, *, omissions: Sequence[str] = ()
) -> None:
    """Open the short form of a draft, or say that it has been shared already."""
    if draft.number:
        meta = pack_metadata({"g": draft.sig_id})
        request.open_modal(as_view(short_form.already_shared(draft), meta))
    else:
        _open(
            request,
            PracticeModalState(
                nonce=draft.nonce or "", sig_id=draft.sig_id, draft=draft.nonce
            ),
            draft,
            omissions,
        )


def _open(
    request: Request,
    state: PracticeModalState,
    practice: Practice,
    omissions: Sequence[str] = (),
) -> None:
    request.open_modal(
        short_form.view(
            state,
            ShortFormAnswers.of(practice.content),
            licence=request.caller.sig.licence,
            details=practice.content,
            omissions=omissions,
            credit=request.read(practices.credit_choice, practice=practice),
        )
    )


def _consent_changed(request: Request) -> None:
    autosave(request)
    update_open_form(request, _with_current_sentences(request))


def _with_current_sentences(request: Request) -> dict[str, Any]:
    _, answers = long_form_handlers.read_submission(request)
    idea = answers.idea or ShortFormAnswers()
    return short_form.with_current_sentences(request.view, idea)


def _continue(request: Request) -> None:
    """Open a draft in the form it was started in, or the short form of an idea."""
    request, target = read_button(request)
    practice = request.read(practices.read, practice_id=target.practice_id)
    is_own = practice.author_id == request.caller.person.id
    if practice.status is PracticeStatus.IDEA and is_own:
        _open_idea(request, practice)
    elif practice.status is PracticeStatus.DRAFT and is_from_text(practice):
        omissions = [short_form.AUTHOR_LEFT_OUT] if target.omits_author else []
        presses.replace_after_form(request.args)
        open_draft(request, practice, omissions=omissions)
    else:
        long_form_handlers.open_long_form(request, practice)


def _open_idea(request: Request, idea: Practice) -> None:
    state = PracticeModalState(
        sig_id=idea.sig_id,
        practice_id=idea.id,
        number=idea.number,
        revision=idea.revision,
    )
    _open(request, state, idea)


def _allow_publication(request: Request) -> None:
    request, target = read_button(request)
    practice = request.read(practices.read, practice_id=target.practice_id)
    licence = request.caller.sig.licence
    is_changed = practice.revision != target.revision or licence != target.licence
    is_idea = practice.status is PracticeStatus.IDEA
    is_own = practice.author_id == request.caller.person.id
    if is_idea and is_own and (is_changed or missing_fields(practice.content)):
        _open_idea(request, practice)
        return
    practice = request.save(
        practices.confirm,
        practice_id=practice.id,
        revision=target.revision or 0,
        needed=request.deps.reviews,
        accepts_own=True,
    )
    request.reply(
        long_form_handlers.submission_confirmation(request, practice), instead=True
    )


def _current_form(request: Request) -> View:
    state, answers = long_form_handlers.read_submission(request)
    idea = answers.idea or ShortFormAnswers()
    return short_form.view(state, idea, licence=request.caller.sig.licence)


def _switch_to_long_form(request: Request) -> None:
    """Switch to the long form, keeping the values entered so far."""
    _save_credit(request)
    state, answers = long_form_handlers.read_submission(request)
    if answers.idea and answers.idea.audience:
        declared = answers.idea.declaration(request.caller.person.display_name)
        state = replace(state, declared=declared)
    context = long_form_handlers.with_options(
        request, long_form_handlers.base_context(request, None, state)
    )
    is_stored = state.practice_id or state.nonce in {
        draft.nonce for draft in context.drafts
    }
    if is_stored or tidy(answers.apply_to(context.defaults)) != tidy(context.defaults):
        view = long_form_handlers.first_step(
            request, long_form_handlers.save_step(request, state, answers)
        )
    else:
        view = form.step_1(state, context.defaults, context)
    if not request.update_modal(view):
        request.open_modal(view)


def _share_or_ask(request: Request) -> Practice | AnyView:
    """Share the form's content, or offer its sentences if it lacks a result."""
    try:
        return _share(request)
    except InvalidInputError as error:
        if "result" not in error.fields:
            raise
        return expandable.with_notes(_with_current_sentences(request), error.fields)


def _share(request: Request) -> Practice | View:
    """Share the form's content, warning first if it contains contact details."""
    state, answers = long_form_handlers.read_submission(request)
    idea = answers.idea or ShortFormAnswers()
    if idea.may_print:
        long_form_handlers.require_current_licence(request)
    needed = request.deps.reviews
    warnings = request.read(
        practices.idea_warnings,
        idea=idea,
        nonce=state.nonce,
        confirmed=state.confirmed,
        author=own_name(request),
    )
    if warnings:
        state = replace(state, confirmed=warnings.confirmed)
        licence = request.caller.sig.licence
        return short_form.view(
            state, idea, licence=licence, contact_details=warnings.contacts
        )
    if state.practice_id:
        return request.save(
            practices.complete,
            practice_id=state.practice_id,
            revision=state.revision,
            idea=idea,
            needed=needed,
            accepts_own=True,
        )
    return request.save(
        practices.share,
        nonce=state.nonce,
        idea=idea,
        survey_id=state.call_id,
        needed=needed,
        accepts_own=True,
    )


def _confirmation(request: Request, practice: Practice) -> Post:
    if practice.status is PracticeStatus.IDEA:
        post = short_form.shared_as_idea(practice, request.caller.sig.licence)
    else:
        post = long_form_handlers.submission_confirmation(request, practice)
    _, answers = long_form_handlers.read_submission(request)
    idea = answers.idea or ShortFormAnswers()
    saved = " ".join(readable_text(practice.content, "description").split())
    omitted = [line for line in omitted_credits(idea.what) if line not in saved]
    post = short_form.with_omissions(post, short_form.credits_note(omitted))
    if idea.lacks_country and practice.content.country:
        return short_form.with_assumed_country(post, practice)
    return post


def _save_edit(request: Request) -> Post | View:
    try:
        return long_form_handlers.submit_last_step(request)
    except InvalidInputError as error:
        raise InvalidInputError(by_input(error.fields)) from None


def _save_credit(request: Request) -> str | None:
    """Save the chosen cluster; return the country of the one that it replaces."""
    chosen = request.text(short_form.CREDIT)
    if not chosen:
        return None
    state = form.read_state(request.view)
    return request.save(
        practices.credit_to,
        cluster_id=read_number(chosen),
        practice_id=state.practice_id,
        nonce=state.nonce,
    )


def _submit(request: Request) -> Post | AnyView:
    if _save_credit(request) in country_names.find_codes(request.text("where")):
        return expandable.with_notes(request.view, short_form.CHECK_PLACE)
    if form.read_state(request.view).is_edit:
        return _save_edit(request)
    outcome = _share_or_ask(request)
    if not isinstance(outcome, Practice):
        autosave(request)
        return outcome
    post = _confirmation(request, outcome)
    if outcome.cluster_id is None and request.run(members.claim_cluster_question):
        return short_form.with_cluster_request(post, outcome.sig_id)
    return post


def _join(request: Request) -> Caller:
    """Add a newcomer to the group."""
    state, _ = long_form_handlers.read_submission(request)
    joined = members.join(
        *request.deps.db_and_clock,
        newcomer_origin(request.args, request.deps, team=state.team),
        nonce=request.view["id"],
        zone=state.zone,
        cluster_id=member_modals.read_selection(request.view).cluster_id,
    )
    return joined.caller
