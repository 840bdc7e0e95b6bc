"""Web pages opened from email links, backed by the same use cases as Slack.

Opening a link never changes anything, because mail clients prefetch links.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from http import HTTPStatus
from typing import ParamSpec, TypeVar

from bot.deps import Deps
from bot.domain.common.errors import ConvenorError, InvalidInputError, NotSavedError
from bot.domain.common.file_positions import FilePosition, RawAnswer
from bot.domain.common.text import digest
from bot.domain.group.mailboxes import LinkPurpose, SignedLink
from bot.domain.meetings import Rsvp
from bot.domain.practices import FOLLOW_UP_FIELDS, ShortFormAnswers, offline_form
from bot.domain.practices.offline_form.answers import parse_answers
from bot.services import polls, practices, surveys
from bot.services.email import subscriptions
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UseCase
from bot.services.meetings import rsvps
from bot.services.overview import privacy
from bot.services.practices import follow_ups
from templates.overview import link_pages as link_page_views
from templates.overview import privacy_texts
from templates.overview.link_pages import NOTHING, SEND, WebPage
from templates.practices import offline_form as offline_form_views

P = ParamSpec("P")
T = TypeVar("T")
_ZONE_CHANGED = (
    "The time zone has changed since you opened this page. Please check the times and "
    "save again."
)
_CONTACT_WARNING = (
    "This looks like contact details or a personal ID number: {}. Remove it, or "
    "select Send again to keep it."
)
_EMPTY = "Please enter an answer, or use the other button to skip this."


@dataclass(frozen=True, slots=True)
class LinkRequest:
    """A request to a signed link, with the form data if it was submitted."""

    deps: Deps
    link: SignedLink
    who: Caller
    typed: Mapping[str, str]

    def __getitem__(self, name: str) -> str:
        return self.typed.get(name, "")

    def run(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Run a use case as the link's owner; wake the outbox after a submission."""
        result = use_case(self.deps.db, self.deps.clock, self.who, *args, **kwargs)
        if self.typed:
            self.deps.wake()
        return result


def page(deps: Deps, token: str, typed: Mapping[str, str]) -> WebPage:
    """Return the page for a link; ``typed`` holds the submitted form data, if any."""
    try:
        link, who = subscriptions.verify_link(*deps.given, token)
        response = _render(LinkRequest(deps, link, who, typed))
    except NotSavedError as error:
        return link_page_views.error_page(
            str(error), typed, HTTPStatus.SERVICE_UNAVAILABLE
        )
    except ConvenorError as error:
        return link_page_views.error_page(str(error), typed, HTTPStatus.GONE)
    recipient = who.person.display_name or "the recipient of the email"
    return replace(response, group=who.sig.name, whose=recipient)


def _render(visit: LinkRequest) -> WebPage:
    show = _PAGES[visit.link.purpose]
    try:
        return show(visit)
    except InvalidInputError as error:
        form = show(replace(visit, typed={}))
        input_names = {each.name for each in form.inputs}
        others = [
            message for name, message in error.fields.items() if name not in input_names
        ]
        return replace(
            form,
            typed=visit.typed,
            errors=error.fields,
            problem=" ".join(others),
            status=HTTPStatus.UNPROCESSABLE_ENTITY,
        )


def _meeting(visit: LinkRequest) -> WebPage:
    """Show or save an RSVP."""
    about = visit.link.about
    if visit["do"] not in link_page_views.RSVP_LABELS:
        return link_page_views.meeting(visit.run(rsvps.answerable, meeting_id=about))
    visit.run(rsvps.answer, meeting_id=about, said=Rsvp(visit["do"]))
    return link_page_views.thanks()


def _poll(visit: LinkRequest) -> WebPage:
    """Show or save the response to a date poll."""
    sheet = visit.run(polls.voter_answers, poll_id=visit.link.about)
    if not visit["do"]:
        return link_page_views.poll(sheet)
    answers = {e.id: word for e in sheet.poll.slots if (word := visit[f"slot_{e.id}"])}
    result = visit.run(
        polls.answer, poll_id=sheet.poll.id, zone=visit["zone"], answers=answers
    )
    if not result.is_saved:
        raise InvalidInputError({"zone": _ZONE_CHANGED})
    return link_page_views.thanks()


def _survey(visit: LinkRequest) -> WebPage:
    """Answer a survey, or share a practice in response to it."""
    survey = visit.run(surveys.answerable, call_id=visit.link.about)
    if not visit["do"]:
        return link_page_views.survey(survey)
    if visit["do"] != NOTHING and survey.call.is_for_practices:
        return _share(visit, link_page_views.survey(survey))
    text = "" if visit["do"] == NOTHING else _text(visit)
    visit.run(surveys.answer, call_id=survey.call.id, values={"text": text})
    return link_page_views.thanks()


def _share(visit: LinkRequest, form: WebPage) -> WebPage:
    idea = ShortFormAnswers(
        what=visit["what"],
        where=visit["where"],
        result=visit["result"],
        title=visit["title"],
    )
    # Submitting the same answers twice creates only one practice.
    nonce = digest(repr((visit.link.person_id, visit.link.about, idea)))
    warned = visit.run(practices.idea_warnings, idea=idea).warned
    if warned and visit["seen"] != nonce:
        seen = ", ".join(sorted({each for found in warned.values() for each in found}))
        problem = _CONTACT_WARNING.format(seen)
        return replace(form, typed=visit.typed, hidden={"seen": nonce}, problem=problem)
    practice = visit.run(
        practices.share, nonce=nonce, idea=idea, call_id=visit.link.about
    )
    return link_page_views.thanks(
        f"It has been shared with the group as {practice.ref}. You can add details "
        "later."
    )


def _practice(visit: LinkRequest) -> WebPage:
    """Complete a practice idea one question at a time, then submit it."""
    about = visit.link.about
    if visit["revision"].isdecimal():
        revision, needed = int(visit["revision"][:9]), visit.deps.reviews
        visit.run(
            follow_ups.confirm, practice_id=about, revision=revision, needed=needed
        )
        return link_page_views.thanks("Your practice has been submitted for approval.")
    themes = visit.run(practices.choices).themes
    by_name = {each.name: each for each in offline_form_views.questions(themes)}
    if visit["name"] in FOLLOW_UP_FIELDS:
        _answer(visit, by_name[visit["name"]])
    pending = visit.run(follow_ups.next_of, practice_id=about)
    if pending is None:
        return link_page_views.thanks(
            "There are no more questions about this practice."
        )
    if pending.name is None:
        return link_page_views.complete(pending)
    return link_page_views.question(pending, by_name[pending.name])


def _answer(visit: LinkRequest, question: offline_form.FormQuestion) -> None:
    about, name = visit.link.about, question.name
    if visit["do"] == NOTHING:
        visit.run(follow_ups.leave_open, practice_id=about, field=name)
        return
    read, problems = parse_answers(
        {name: RawAnswer(FilePosition(), _text(visit))}, [question]
    )
    if problems:
        raise InvalidInputError({"text": problems[0].said})
    changes = {name: getattr(read.content, name)}
    visit.run(
        follow_ups.answer, practice_id=about, change=lambda it: replace(it, **changes)
    )


def _text(visit: LinkRequest) -> str:
    if not visit["text"].strip():
        raise InvalidInputError({"text": _EMPTY})
    return visit["text"]


def _settings(visit: LinkRequest) -> WebPage:
    """Opt in to emails, unsubscribe or request new links."""
    if visit["do"] == SEND:
        visit.run(subscriptions.agree)
        return link_page_views.thanks(
            "You're now subscribed. Every email includes a link to unsubscribe."
        )
    if visit["do"] == NOTHING or visit["List-Unsubscribe"] == "One-Click":
        visit.run(subscriptions.stop, person_id=visit.link.person_id)
        return link_page_views.thanks(
            "Your address has been deleted. You won't receive any more emails."
        )
    if visit["do"] in {"renew", "data"}:
        visit.run(subscriptions.renew if visit["do"] == "renew" else privacy.send_link)
        return link_page_views.thanks(
            "Please check your inbox for today's email with the new link."
        )
    notice = privacy_texts.notice(
        visit.who.sig.name, privacy.uses(), visit.deps.keeping
    )
    own = visit.run(subscriptions.subscriptions).own
    has_agreed = bool(own and own.agreed_at)
    if visit.link.purpose is LinkPurpose.AGREE and not has_agreed:
        return link_page_views.opt_in(privacy_texts.lines(notice))
    return link_page_views.settings(privacy_texts.lines(notice), has_agreed=has_agreed)


def _data(visit: LinkRequest) -> WebPage:
    """View, download, correct or delete one's personal data."""
    person_id, chosen = visit.link.person_id, visit.run(privacy.choices)
    match visit["do"]:
        case "file":
            copy = privacy_texts.as_json(visit.who.sig.name, visit.run(privacy.copy))
            return WebPage("", file=copy)
        case "preview":
            erasure = visit.run(privacy.preview, person_id=person_id)
            lines = privacy_texts.lines(
                privacy_texts.preview(erasure, visit.deps.keeping)
            )
            return WebPage("Delete your data?", lines, {"erase": "Delete permanently"})
        case "erase":
            visit.run(privacy.erase, person_id=person_id)
            return link_page_views.thanks(privacy_texts.DELETED)
        case link_page_views.SEND:
            submitted = {each: visit[f"may_{each}"] for each in chosen.said}
            answers = {each: word == "yes" for each, word in submitted.items() if word}
            visit.run(privacy.choose, name=visit["name"], said=answers)
            return link_page_views.thanks(privacy_texts.CHOICES_SAVED)
    return link_page_views.data(
        chosen, privacy_texts.lines(privacy_texts.stored(visit.run(privacy.copy)))
    )


_PAGES: Mapping[LinkPurpose, Callable[[LinkRequest], WebPage]] = {
    LinkPurpose.MEETING: _meeting,
    LinkPurpose.POLL: _poll,
    LinkPurpose.CALL: _survey,
    LinkPurpose.PRACTICE: _practice,
    LinkPurpose.AGREE: _settings,
    LinkPurpose.SETTINGS: _settings,
    LinkPurpose.DATA: _data,
}
