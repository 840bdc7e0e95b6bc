"""Web pages opened from email links, backed by the same use cases as Slack.

Opening a link never changes anything, because mail clients prefetch links.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from http import HTTPStatus
from typing import ParamSpec, TypeVar

from bot.deps import Deps
from bot.domain.errors import ConvenorError, InvalidInputError, NotSavedError
from bot.domain.mailboxes import Link, Purpose
from bot.domain.meetings import Rsvp
from bot.domain.practices import ASKED_LATER, Idea, outside
from bot.domain.practices.outside.answers import Given, Place, understand
from bot.domain.text import digest
from bot.services import calls, mailboxes, polls, practices, privacy, rsvps
from bot.services.callers import Caller
from bot.services.practices import questions
from bot.services.work import UseCase
from templates import linked as views
from templates.linked import NOTHING, SEND, Page
from templates.practices import forms_outside
from templates.privacy import words

P = ParamSpec("P")
T = TypeVar("T")
_MOVED = (
    "The time zone has changed since you opened this page. Please check the times and "
    "save again."
)
_WARNED = (
    "This looks like contact details or a personal ID number: {}. Remove it, or "
    "select Send again to keep it."
)
_EMPTY = "Please enter an answer, or use the other button to skip this."


@dataclass(frozen=True, slots=True)
class Visit:
    """A request to a signed link, with the form data if it was submitted."""

    deps: Deps
    link: Link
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


def page(deps: Deps, token: str, typed: Mapping[str, str]) -> Page:
    """Return the page for a link; ``typed`` holds the submitted form data, if any."""
    try:
        link, who = mailboxes.opened(*deps.given, token)
        response = _shown(Visit(deps, link, who, typed))
    except NotSavedError as error:
        return views.refused(str(error), typed, HTTPStatus.SERVICE_UNAVAILABLE)
    except ConvenorError as error:
        return views.refused(str(error), typed, HTTPStatus.GONE)
    recipient = who.person.display_name or "the recipient of the email"
    return replace(response, group=who.sig.name, whose=recipient)


def _shown(visit: Visit) -> Page:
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


def _meeting(visit: Visit) -> Page:
    """Show or save an RSVP."""
    about = visit.link.about
    if visit["do"] not in views.COMING:
        return views.meeting(visit.run(rsvps.answerable, meeting_id=about))
    visit.run(rsvps.answer, meeting_id=about, said=Rsvp(visit["do"]))
    return views.thanks()


def _poll(visit: Visit) -> Page:
    """Show or save the response to a date poll."""
    sheet = visit.run(polls.sheet, poll_id=visit.link.about)
    if not visit["do"]:
        return views.poll(sheet)
    answers = {e.id: word for e in sheet.poll.slots if (word := visit[f"slot_{e.id}"])}
    result = visit.run(
        polls.answer, poll_id=sheet.poll.id, zone=visit["zone"], answers=answers
    )
    if not result.is_saved:
        raise InvalidInputError({"zone": _MOVED})
    return views.thanks()


def _call(visit: Visit) -> Page:
    """Answer a survey, or share a practice in response to it."""
    survey = visit.run(calls.sheet, call_id=visit.link.about)
    if not visit["do"]:
        return views.call(survey)
    if visit["do"] != NOTHING and survey.call.is_for_practices:
        return _share(visit, views.call(survey))
    text = "" if visit["do"] == NOTHING else _text(visit)
    visit.run(calls.answer, call_id=survey.call.id, values={"text": text})
    return views.thanks()


def _share(visit: Visit, form: Page) -> Page:
    idea = Idea(
        what=visit["what"],
        where=visit["where"],
        result=visit["result"],
        title=visit["title"],
    )
    # Submitting the same answers twice creates only one practice.
    nonce = digest(repr((visit.link.person_id, visit.link.about, idea)))
    warned = visit.run(practices.doubts_of_idea, idea=idea).warned
    if warned and visit["seen"] != nonce:
        seen = ", ".join(sorted({each for found in warned.values() for each in found}))
        problem = _WARNED.format(seen)
        return replace(form, typed=visit.typed, hidden={"seen": nonce}, problem=problem)
    practice = visit.run(
        practices.share, nonce=nonce, idea=idea, call_id=visit.link.about
    )
    return views.thanks(
        f"It has been shared with the group as {practice.ref}. You can add details "
        "later."
    )


def _practice(visit: Visit) -> Page:
    """Complete a practice idea one question at a time, then submit it."""
    about = visit.link.about
    if visit["revision"].isdecimal():
        revision, needed = int(visit["revision"][:9]), visit.deps.reviews
        visit.run(
            questions.confirm, practice_id=about, revision=revision, needed=needed
        )
        return views.thanks("Your practice has been submitted for approval.")
    themes = visit.run(practices.choices).themes
    by_name = {each.name: each for each in forms_outside.questions(themes)}
    if visit["name"] in ASKED_LATER:
        _answer(visit, by_name[visit["name"]])
    pending = visit.run(questions.next_of, practice_id=about)
    if pending is None:
        return views.thanks("There are no more questions about this practice.")
    if pending.name is None:
        return views.complete(pending)
    return views.question(pending, by_name[pending.name])


def _answer(visit: Visit, question: outside.Question) -> None:
    about, name = visit.link.about, question.name
    if visit["do"] == NOTHING:
        visit.run(questions.leave_open, practice_id=about, field=name)
        return
    read, problems = understand({name: Given(Place(), _text(visit))}, [question])
    if problems:
        raise InvalidInputError({"text": problems[0].said})
    changes = {name: getattr(read.content, name)}
    visit.run(
        questions.answer, practice_id=about, change=lambda it: replace(it, **changes)
    )


def _text(visit: Visit) -> str:
    if not visit["text"].strip():
        raise InvalidInputError({"text": _EMPTY})
    return visit["text"]


def _settings(visit: Visit) -> Page:
    """Opt in to emails, unsubscribe or request new links."""
    if visit["do"] == SEND:
        visit.run(mailboxes.agree)
        return views.thanks(
            "You're now subscribed. Every email includes a link to unsubscribe."
        )
    if visit["do"] == NOTHING or visit["List-Unsubscribe"] == "One-Click":
        visit.run(mailboxes.stop, person_id=visit.link.person_id)
        return views.thanks(
            "Your address has been deleted. You won't receive any more emails."
        )
    if visit["do"] in {"renew", "data"}:
        visit.run(mailboxes.renew if visit["do"] == "renew" else privacy.send_link)
        return views.thanks(
            "Please check your inbox for today's email with the new link."
        )
    notice = words.notice(visit.who.sig.name, privacy.uses(), visit.deps.keeping)
    own = visit.run(mailboxes.shown).own
    has_agreed = bool(own and own.agreed_at)
    if visit.link.purpose is Purpose.AGREE and not has_agreed:
        return views.agreeing(words.lines(notice))
    return views.settings(words.lines(notice), has_agreed=has_agreed)


def _data(visit: Visit) -> Page:
    """View, download, correct or delete one's personal data."""
    person_id, chosen = visit.link.person_id, visit.run(privacy.choices)
    match visit["do"]:
        case "file":
            copy = words.as_json(visit.who.sig.name, visit.run(privacy.copy))
            return Page("", file=copy)
        case "preview":
            erasure = visit.run(privacy.preview, person_id=person_id)
            lines = words.lines(words.preview(erasure, visit.deps.keeping))
            return Page("Delete your data?", lines, {"erase": "Delete permanently"})
        case "erase":
            visit.run(privacy.erase, person_id=person_id)
            return views.thanks(words.DELETED)
        case views.SEND:
            submitted = {each: visit[f"may_{each}"] for each in chosen.said}
            answers = {each: word == "yes" for each, word in submitted.items() if word}
            visit.run(privacy.choose, name=visit["name"], said=answers)
            return views.thanks(words.CHOSEN)
    return views.data(chosen, words.lines(words.stored(visit.run(privacy.copy))))


_PAGES: Mapping[Purpose, Callable[[Visit], Page]] = {
    Purpose.MEETING: _meeting,
    Purpose.POLL: _poll,
    Purpose.CALL: _call,
    Purpose.PRACTICE: _practice,
    Purpose.AGREE: _settings,
    Purpose.SETTINGS: _settings,
    Purpose.DATA: _data,
}
