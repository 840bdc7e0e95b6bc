"""Answers by link: to an invitation, a poll, a call, a question about an idea."""

from dataclasses import replace

from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Rsvp
from bot.domain.practices import ASKED_LATER, Idea, outside
from bot.domain.practices.outside.answers import Given, Place, understand
from bot.domain.whitepaper import digest
from bot.services import calls, polls, practices, rsvps
from bot.services.practices import questions
from handlers.linked.visit import Visit
from templates import linked as views
from templates.linked import NOTHING, Page
from templates.practices import forms_outside

_MOVED = "The time zone was corrected meanwhile. Please look again, and save."
_WARNED = (
    "This looks like contact details, or like the number of a person: {}. Take it out, "
    "or press Send again and it stays."
)
_EMPTY = "Please write a few words, or press the other button."


def meeting(visit: Visit) -> Page:
    """Say whether one comes."""
    about = visit.link.about
    if visit["do"] not in views.COMING:
        return views.meeting(visit.run(rsvps.answerable, meeting_id=about))
    visit.run(rsvps.answer, meeting_id=about, said=Rsvp(visit["do"]))
    return views.thanks()


def poll(visit: Visit) -> Page:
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


def call(visit: Visit) -> Page:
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
    idea = Idea(what=visit["what"], where=visit["where"], result=visit["result"])
    # The same answers sent twice are one practice.
    nonce = digest(repr((visit.link.person_id, visit.link.about, idea)))
    warned = visit.run(practices.doubts_of_idea, idea=idea).warned
    if warned and visit["seen"] != nonce:
        seen = ", ".join(sorted({each for found in warned.values() for each in found}))
        problem = _WARNED.format(seen)
        return replace(form, typed=visit.typed, hidden={"seen": nonce}, problem=problem)
    made = visit.run(practices.share, nonce=nonce, idea=idea, call_id=visit.link.about)
    return views.thanks(f"The group sees it as {made.ref}. The rest can wait.")


def practice(visit: Visit) -> Page:
    """Complete one's idea, a question at a time, and send it."""
    about = visit.link.about
    if visit["revision"].isdecimal():
        revision, needed = int(visit["revision"][:9]), visit.deps.reviews
        visit.run(
            questions.confirm, practice_id=about, revision=revision, needed=needed
        )
        return views.thanks("It is sent, and goes to the reviewers.")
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
