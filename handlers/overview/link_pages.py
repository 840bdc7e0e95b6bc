"""Web pages opened from email links, backed by the same use cases as Slack.

Opening a link never changes anything, because mail clients prefetch links.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from typing import Any

from bot.domain.common.errors import ConvenorError, InvalidInputError, NotSavedError
from bot.domain.common.file_positions import FilePosition, RawAnswer
from bot.domain.common.permissions import Role
from bot.domain.common.text import digest
from bot.domain.group.mailboxes import LinkPurpose
from bot.domain.meetings import Rsvp
from bot.domain.practices import FOLLOW_UP_FIELDS, ShortFormAnswers, offline_form
from bot.domain.practices.content import LESSON_FIELDS
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.excerpts import EXCERPT_FIELDS
from bot.domain.practices.follow_ups import FollowUpQuestion, open_lessons
from bot.domain.practices.offline_form.answers import parse_answers
from bot.services import practices, surveys
from bot.services.email import subscriptions as subscription_service
from bot.services.meetings import rsvps
from bot.services.overview import privacy
from bot.services.polls import commands as poll_commands
from bot.services.practices import follow_ups
from bot.slack.deps import Deps
from handlers.overview import link_tasks
from handlers.overview.link_requests import LinkRequest
from templates.overview import link_pages, privacy_texts, task_pages
from templates.overview.link_pages import NOTHING, SEND, WebPage
from templates.practices import offline_form as offline_form_views
from templates.practices import sentence_menus
from templates.practices.form import PracticeFormValues
from templates.practices.notifications import edited_for_author

_ZONE_CHANGED = (
    "The time zone has changed since you opened this page. Please check the times and "
    "save again."
)
_SUBMITTED = "Your practice has been submitted for approval."
_EMPTY = "Please give an answer, or use the other button to skip this."


def page(deps: Deps, token: str, values: Mapping[str, str]) -> WebPage:
    """Return the page for a link; ``values`` holds the submitted form data, if any."""
    try:
        link, caller = subscription_service.verify_link(*deps.db_and_clock, token)
        response = _render(LinkRequest(deps, link, caller, values))
    except NotSavedError as error:
        return link_pages.error_page(str(error), values, HTTPStatus.SERVICE_UNAVAILABLE)
    except ConvenorError as error:
        return link_pages.error_page(str(error), values, HTTPStatus.GONE)
    recipient = caller.person.display_name or "the recipient of the email"
    return replace(response, group=caller.sig.name, whose=recipient)


def _render(request: LinkRequest) -> WebPage:
    show = _PAGES[request.link.purpose]
    try:
        return show(request)
    except InvalidInputError as error:
        return _with_errors(show(replace(request, values={})), request, error)


def _with_errors(
    form: WebPage, request: LinkRequest, error: InvalidInputError
) -> WebPage:
    input_names = {item.name for item in form.inputs}
    others = [
        message for name, message in error.fields.items() if name not in input_names
    ]
    # The corrected answer must still refer to the version that they read.
    seen = {"version": request["version"]} if request["version"] else {}
    return replace(
        form,
        typed=request.values,
        hidden={**form.hidden, **seen},
        errors=error.fields,
        problem=" ".join(others),
        status=HTTPStatus.UNPROCESSABLE_ENTITY,
    )


def _meeting(request: LinkRequest) -> WebPage:
    """Show or save an RSVP."""
    meeting_id = request.link.record_id
    if request["do"] not in link_pages.RSVP_LABELS:
        return link_pages.meeting(
            request.run(rsvps.get_answerable, meeting_id=meeting_id)
        )
    request.run(rsvps.answer, meeting_id=meeting_id, rsvp=Rsvp(request["do"]))
    return link_pages.thanks()


def _poll(request: LinkRequest) -> WebPage:
    """Show or save the response to a date poll."""
    ballot = request.run(poll_commands.voter_answers, poll_id=request.link.record_id)
    if not request["do"]:
        return link_pages.poll(ballot)
    answers = {}
    for slot in ballot.poll.slots:
        word = request[f"slot_{slot.id}"]
        if word:
            answers[slot.id] = word
    result = request.run(
        poll_commands.answer,
        poll_id=ballot.poll.id,
        zone=request["zone"],
        answers=answers,
    )
    if not result.is_saved:
        raise InvalidInputError({"zone": _ZONE_CHANGED})
    return link_pages.thanks()


def _survey(request: LinkRequest) -> WebPage:
    """Answer a survey, or share a practice in response to it."""
    survey = request.run(surveys.get_answerable, survey_id=request.link.record_id)
    if not request["do"]:
        return link_pages.survey(survey)
    if request["do"] != NOTHING and survey.survey.is_for_practices:
        return _share(request, link_pages.survey(survey))
    text = "" if request["do"] == NOTHING else _text(request)
    request.run(surveys.answer, survey_id=survey.survey.id, values={"text": text})
    return link_pages.thanks()


def _share(request: LinkRequest, form: WebPage) -> WebPage:
    idea = ShortFormAnswers(
        what=request["what"],
        where=request["where"],
        result=request["result"],
        title=request["title"],
    )
    # Submitting the same answers twice creates only one practice.
    nonce = digest(repr((request.link.person_id, request.link.record_id, idea)))
    warnings = request.run(practices.idea_warnings, idea=idea).contacts
    if warnings and request["seen"] != nonce:
        problem = link_pages.contact_warning(warnings)
        return replace(
            form, typed=request.values, hidden={"seen": nonce}, problem=problem
        )
    practice = request.run(
        practices.share, nonce=nonce, idea=idea, survey_id=request.link.record_id
    )
    return link_pages.shared(
        practice,
        consent_url=request.url_of(LinkPurpose.PRACTICE, practice.id),
        edit_url=request.url_of(LinkPurpose.EDIT, practice.id),
    )


def _practice(request: LinkRequest) -> WebPage:
    """Complete a practice idea one question at a time, submit it and add lessons."""
    if request["revision"].isdecimal():
        return _submit_practice(request)
    themes = request.run(practices.form_options).themes
    by_name = {q.name: q for q in offline_form_views.questions(themes)}
    if saved := _unseen_answer(request, by_name["evidence"]):
        return link_pages.answered_before(saved, request.values)
    if request["name"] == link_pages.LESSONS:
        return _save_lessons(request)
    if request["name"] in FOLLOW_UP_FIELDS:
        _answer(request, by_name[request["name"]])
    return _next_question(request, by_name)


def _next_question(
    request: LinkRequest, by_name: Mapping[str, offline_form.FormQuestion]
) -> WebPage:
    practice_id = request.link.record_id
    pending = request.run(follow_ups.get_next_question, practice_id=practice_id)
    if pending is None:
        return link_pages.thanks("There are no more questions about this practice.")
    if pending.name is None:
        return link_pages.complete(pending)
    if pending.name in LESSON_FIELDS:
        return link_pages.lessons(pending.practice)
    return link_pages.question(pending, by_name[pending.name])


def _unseen_answer(
    request: LinkRequest, result: offline_form.FormQuestion
) -> WebPage | None:
    """Return a question's current page, if an outdated one would overwrite text."""
    practice = request.run(practices.read, practice_id=request.link.record_id)
    content = practice.content
    if request["version"] in {"", str(practice.revision)}:
        return None
    has_lessons = content.difficulties or content.transfer
    if request["name"] == link_pages.LESSONS and has_lessons:
        return link_pages.lessons(practice)
    if request["name"] == result.name and content.evidence:
        asked = FollowUpQuestion(practice=practice, licence=request.caller.sig.licence)
        form = link_pages.question(asked, result)
        return replace(form, typed={"text": content.evidence})
    return None


def _submit_practice(request: LinkRequest) -> WebPage:
    practice = request.run(
        follow_ups.confirm,
        practice_id=request.link.record_id,
        revision=int(request["revision"][:9]),
        needed=request.deps.reviews,
    )
    if open_lessons(practice):
        return link_pages.lessons(practice, confirmation=_SUBMITTED)
    return link_pages.thanks(_SUBMITTED)


def _save_lessons(request: LinkRequest) -> WebPage:
    ticked = request.ticked("difficulty_kinds")
    changes = {
        "difficulties": request["difficulties"],
        "difficulty_kinds": tuple(kind for kind in DIFFICULTY_KINDS if kind in ticked),
        "transfer": request["transfer"],
    }
    read = partial(request.run, practices.read, practice_id=request.link.record_id)
    try:
        _save_answer(request, changes)
    except InvalidInputError as error:
        return _with_errors(link_pages.lessons(read()), request, error)
    edit_url = request.url_of(LinkPurpose.EDIT, request.link.record_id)
    saved = task_pages.confirmation(edited_for_author(read()))
    return replace(saved, links={edit_url: "Read or edit your practice"})


def _answer(request: LinkRequest, question: offline_form.FormQuestion) -> None:
    practice_id = request.link.record_id
    name = question.name
    if request["do"] == NOTHING:
        request.run(follow_ups.skip_question, practice_id=practice_id, field=name)
        return
    if name in EXCERPT_FIELDS and request.ticked(sentence_menus.menu_name(name)):
        _save_answer(request, {name: request["text"]})
        return
    parsed, problems = parse_answers(
        {name: RawAnswer(FilePosition(), _text(request))}, [question]
    )
    if problems:
        raise InvalidInputError({"text": problems[0].message})
    _save_answer(request, {name: getattr(parsed.content, name)})


def _save_answer(request: LinkRequest, changes: Mapping[str, Any]) -> None:
    chosen = {
        name: request.ticked(sentence_menus.menu_name(name)) for name in EXCERPT_FIELDS
    }
    request.run(
        follow_ups.answer,
        practice_id=request.link.record_id,
        change=PracticeFormValues(content=changes, chosen=chosen).apply_to,
        needed=request.deps.reviews,
        is_about_lessons="difficulties" in changes,
    )


def _text(request: LinkRequest) -> str:
    if not request["text"].strip():
        raise InvalidInputError({"text": _EMPTY})
    return request["text"]


def _settings(request: LinkRequest) -> WebPage:
    """Opt in to emails, unsubscribe or request new links."""
    if request["do"] == SEND:
        request.run(subscription_service.confirm)
        return link_pages.thanks(
            "You're now subscribed. Every email includes a link to unsubscribe."
        )
    if request["do"] == NOTHING or request["List-Unsubscribe"] == "One-Click":
        request.run(subscription_service.unsubscribe, person_id=request.link.person_id)
        return link_pages.thanks(
            "Your address has been deleted. You won't receive any more emails."
        )
    if request["do"] in {"renew", "data"}:
        request.run(
            subscription_service.renew_links
            if request["do"] == "renew"
            else privacy.send_link
        )
        return link_pages.thanks(
            "Please check your inbox for today's email with the new link."
        )
    notice = privacy_texts.notice(
        request.caller.sig.name, privacy.uses(), request.deps.retention
    )
    subscription = request.run(subscription_service.list_subscriptions).own
    has_agreed = bool(subscription and subscription.agreed_at)
    if request.link.purpose is LinkPurpose.AGREE and not has_agreed:
        is_guest = request.caller.actor.role is Role.EXTERNAL
        if is_guest and not request.caller.person.user_id:
            return link_pages.guest_opt_in(privacy_texts.lines(notice))
        return link_pages.opt_in(privacy_texts.lines(notice))
    return link_pages.settings(
        privacy_texts.lines(notice),
        has_agreed=has_agreed,
        is_in_slack=bool(request.caller.person.user_id),
    )


def _data(request: LinkRequest) -> WebPage:
    """View, download, correct or delete one's personal data."""
    person_id = request.link.person_id
    choices = request.run(privacy.choices)
    match request["do"]:
        case "file":
            copy = privacy_texts.as_json(
                request.caller.sig.name, request.run(privacy.copy)
            )
            return WebPage("", file=copy)
        case "preview":
            erasure = request.run(privacy.preview, person_id=person_id)
            lines = privacy_texts.lines(
                privacy_texts.preview(erasure, request.deps.retention)
            )
            return WebPage("Delete your data?", lines, {"erase": "Delete permanently"})
        case "erase":
            request.run(privacy.erase, person_id=person_id)
            return link_pages.thanks(privacy_texts.DELETED)
        case link_pages.SEND:
            submitted = {key: request[f"may_{key}"] for key in choices.consents}
            answers = {key: word == "yes" for key, word in submitted.items() if word}
            request.run(privacy.choose, name=request["name"], consents=answers)
            return link_pages.thanks(privacy_texts.CHOICES_SAVED)
    return link_pages.data(
        choices, privacy_texts.lines(privacy_texts.stored(request.run(privacy.copy)))
    )


_PAGES: Mapping[LinkPurpose, Callable[[LinkRequest], WebPage]] = {
    LinkPurpose.MEETING: _meeting,
    LinkPurpose.POLL: _poll,
    LinkPurpose.CALL: _survey,
    LinkPurpose.PRACTICE: _practice,
    LinkPurpose.EDIT: link_tasks.edit,
    LinkPurpose.OBJECTION: link_tasks.objection,
    LinkPurpose.POSITION: link_tasks.position,
    LinkPurpose.VOTE: link_tasks.vote,
    LinkPurpose.ACTION: link_tasks.action,
    LinkPurpose.PAPER: link_tasks.paper,
    LinkPurpose.AGREE: _settings,
    LinkPurpose.SETTINGS: _settings,
    LinkPurpose.DATA: _data,
}
