"""Web pages opened from email links, backed by the same use cases as Slack.

Opening a link never changes anything, because mail clients prefetch links.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from http import HTTPStatus

from bot.domain.common.errors import ConvenorError, InvalidInputError, NotSavedError
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.common.permissions import Role
from bot.domain.common.text import digest
from bot.domain.group.mailboxes import LinkPurpose
from bot.domain.meetings import Rsvp
from bot.domain.practices import (
    ShortFormAnswers,
)
from bot.services import practices, surveys
from bot.services.email import subscriptions as subscription_service
from bot.services.meetings import rsvps
from bot.services.overview import privacy
from bot.services.polls import commands as poll_commands
from bot.slack.deps import Deps
from handlers.overview import link_questions, link_tasks
from handlers.overview.link_requests import LinkRequest, required_text, with_errors
from templates.overview import link_pages, privacy_texts
from templates.overview.link_pages import NOTHING, SEND, WebPage

_ZONE_CHANGED = (
    "The time zone has changed since you opened this page. Please check the times and "
    "save again."
)


def page(deps: Deps, token: str, values: Mapping[str, str]) -> WebPage:
    """Return the page for a link; ``values`` holds the submitted form data, if any."""
    values = {name: unwrap_links(value) for name, value in values.items()}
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
        return with_errors(show(replace(request, values={})), request, error)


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
    text = "" if request["do"] == NOTHING else required_text(request)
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
    LinkPurpose.PRACTICE: link_questions.page,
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
