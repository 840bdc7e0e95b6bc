"""The pages behind links in e-mails: the use cases of Slack, asked from a browser.

Opening a link changes nothing, because mail programs open them unasked.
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
_MOVED = "The time zone was corrected meanwhile. Please look again, and save."
_WARNED = (
    "This looks like contact details, or like the number of a person: {}. Take it out, "
    "or press Send again and it stays."
)
_EMPTY = "Please write a few words, or press the other button."


@dataclass(frozen=True, slots=True)
class Visit:
    """Somebody has opened their link, and perhaps sent its form."""

    deps: Deps
    link: Link
    who: Caller
    typed: Mapping[str, str]

    def __getitem__(self, name: str) -> str:
        return self.typed.get(name, "")

    def run(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Do something as this person; whoever is to hear of it hears of it now."""
        done = use_case(self.deps.db, self.deps.clock, self.who, *args, **kwargs)
        if self.typed:
            self.deps.wake()
        return done


def page(deps: Deps, token: str, typed: Mapping[str, str]) -> Page:
    """Return the page of a link; ``typed`` is its form, where that was sent."""
    try:
        link, who = mailboxes.opened(*deps.given, token)
        shown = _shown(Visit(deps, link, who, typed))
    except NotSavedError as error:
        return views.refused(str(error), typed, HTTPStatus.SERVICE_UNAVAILABLE)
    except ConvenorError as error:
        return views.refused(str(error), typed, HTTPStatus.GONE)
    whose = who.person.display_name or "whoever the e-mail was sent to"
    return replace(shown, group=who.sig.name, whose=whose)


def _shown(visit: Visit) -> Page:
    show = _PAGES[visit.link.purpose]
    try:
        return show(visit)
    except InvalidInputError as error:
        form = show(replace(visit, typed={}))
        known = {each.name for each in form.inputs}
        others = [said for name, said in error.fields.items() if name not in known]
        return replace(
            form,
            typed=visit.typed,
            errors=error.fields,
            problem=" ".join(others),
            status=HTTPStatus.UNPROCESSABLE_ENTITY,
        )


def _meeting(visit: Visit) -> Page:
    """Say whether one comes."""
    about = visit.link.about
    if visit["do"] not in views.COMING:
        return views.meeting(visit.run(rsvps.answerable, meeting_id=about))
    visit.run(rsvps.answer, meeting_id=about, said=Rsvp(visit["do"]))
    return views.thanks()


def _poll(visit: Visit) -> Page:
    """Say which times suit."""
    sheet = visit.run(polls.sheet, poll_id=visit.link.about)
    if not visit["do"]:
        return views.poll(sheet)
    said = {e.id: word for e in sheet.poll.slots if (word := visit[f"slot_{e.id}"])}
    came = visit.run(
        polls.answer, poll_id=sheet.poll.id, zone=visit["zone"], answers=said
    )
    if not came.is_saved:
        raise InvalidInputError({"zone": _MOVED})
    return views.thanks()


def _call(visit: Visit) -> Page:
    """Answer a question to all clusters, or share a practice for it."""
    found = visit.run(calls.sheet, call_id=visit.link.about)
    if not visit["do"]:
        return views.call(found)
    if visit["do"] != NOTHING and found.call.is_for_practices:
        return _share(visit, views.call(found))
    text = "" if visit["do"] == NOTHING else _text(visit)
    visit.run(calls.answer, call_id=found.call.id, values={"text": text})
    return views.thanks()


def _share(visit: Visit, form: Page) -> Page:
    idea = Idea(
        what=visit["what"],
        where=visit["where"],
        result=visit["result"],
        title=visit["title"],
    )
    # The same answers sent twice are one practice.
    nonce = digest(repr((visit.link.person_id, visit.link.about, idea)))
    warned = visit.run(practices.doubts_of_idea, idea=idea).warned
    if warned and visit["seen"] != nonce:
        seen = ", ".join(sorted({each for found in warned.values() for each in found}))
        problem = _WARNED.format(seen)
        return replace(form, typed=visit.typed, hidden={"seen": nonce}, problem=problem)
    made = visit.run(practices.share, nonce=nonce, idea=idea, call_id=visit.link.about)
    return views.thanks(f"The group sees it as {made.ref}. The rest can wait.")


def _practice(visit: Visit) -> Page:
    """Complete one's idea, a question at a time, and send it."""
    about = visit.link.about
    if visit["revision"].isdecimal():
        revision, needed = int(visit["revision"][:9]), visit.deps.reviews
        visit.run(
            questions.confirm, practice_id=about, revision=revision, needed=needed
        )
        return views.thanks("It has been sent for approval.")
    themes = visit.run(practices.choices).themes
    asked = {each.name: each for each in forms_outside.questions(themes)}
    if visit["name"] in ASKED_LATER:
        _answer(visit, asked[visit["name"]])
    found = visit.run(questions.next_of, practice_id=about)
    if found is None:
        return views.thanks("I have no more questions about it.")
    if found.name is None:
        return views.complete(found)
    return views.question(found, asked[found.name])


def _answer(visit: Visit, asked: outside.Question) -> None:
    about, name = visit.link.about, asked.name
    if visit["do"] == NOTHING:
        visit.run(questions.leave_open, practice_id=about, field=name)
        return
    read, problems = understand({name: Given(Place(), _text(visit))}, [asked])
    if problems:
        raise InvalidInputError({"text": problems[0].said})
    said = {name: getattr(read.content, name)}
    visit.run(
        questions.answer, practice_id=about, change=lambda it: replace(it, **said)
    )


def _text(visit: Visit) -> str:
    if not visit["text"].strip():
        raise InvalidInputError({"text": _EMPTY})
    return visit["text"]


def _settings(visit: Visit) -> Page:
    """Agree to e-mails, stop them, or ask for other links."""
    if visit["do"] == SEND:
        visit.run(mailboxes.agree)
        return views.thanks("You take part by e-mail. Each one says how to stop.")
    if visit["do"] == NOTHING or visit["List-Unsubscribe"] == "One-Click":
        visit.run(mailboxes.stop, person_id=visit.link.person_id)
        return views.thanks("Your address is deleted, and no more e-mails come.")
    if visit["do"] in {"renew", "data"}:
        visit.run(mailboxes.renew if visit["do"] == "renew" else privacy.send_link)
        return views.thanks("Please look for today's e-mail with the new link.")
    notice = words.notice(visit.who.sig.name, privacy.uses(), visit.deps.keeping)
    own = visit.run(mailboxes.shown).own
    has_agreed = bool(own and own.agreed_at)
    if visit.link.purpose is Purpose.AGREE and not has_agreed:
        return views.agreeing(words.lines(notice))
    return views.settings(words.lines(notice), has_agreed=has_agreed)


def _data(visit: Visit) -> Page:
    """See one's data, take it, correct it, or have it deleted."""
    person_id, chosen = visit.link.person_id, visit.run(privacy.choices)
    match visit["do"]:
        case "file":
            copy = words.as_json(visit.who.sig.name, visit.run(privacy.copy))
            return Page("", file=copy)
        case "preview":
            found = visit.run(privacy.preview, person_id=person_id)
            said = words.lines(words.preview(found, visit.deps.keeping))
            return Page("Delete your data?", said, {"erase": "Delete for good"})
        case "erase":
            visit.run(privacy.erase, person_id=person_id)
            return views.thanks(words.DELETED)
        case views.SEND:
            given = {each: visit[f"may_{each}"] for each in chosen.said}
            answers = {each: word == "yes" for each, word in given.items() if word}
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
