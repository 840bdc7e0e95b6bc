"""The web pages that ask an author without Slack about their practice."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.file_positions import FilePosition, RawAnswer
from bot.domain.group.mailboxes import LinkPurpose
from bot.domain.group.models import DEFAULT_LICENCE
from bot.domain.practices import (
    FOLLOW_UP_FIELDS,
    Practice,
    offline_form,
)
from bot.domain.practices.content import LESSON_FIELDS
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.excerpts import EXCERPT_FIELDS
from bot.domain.practices.follow_ups import FollowUpQuestion, open_lessons
from bot.domain.practices.offline_form.answers import parse_answers
from bot.services import practices
from bot.services.practices import follow_ups
from handlers.overview.link_requests import (
    LinkRequest,
    read_choices,
    required_text,
    with_errors,
)
from templates.overview import link_pages, task_pages
from templates.overview.link_pages import NOTHING, WebPage
from templates.practices import offline_form as offline_form_views
from templates.practices import sentence_menus
from templates.practices.form import PracticeFormValues
from templates.practices.notifications import edited_for_author

_SUBMITTED = "Your practice has been submitted for approval."


def page(request: LinkRequest) -> WebPage:
    """Complete a practice idea one question at a time, submit it and add lessons."""
    licence = request["licence"] or DEFAULT_LICENCE
    if request["revision"].isdecimal() and licence == request.caller.sig.licence:
        return _submit_practice(request)
    themes = request.run(practices.form_options).themes
    by_name = {q.name: q for q in offline_form_views.questions(themes)}
    saved = _saved_answer(request, by_name["evidence"])
    if saved and request["version"] not in {"", str(saved.hidden["version"])}:
        return link_pages.answered_before(saved, request.values)
    try:
        if request["name"] == link_pages.LESSONS:
            return _save_lessons(request)
        if request["name"] in FOLLOW_UP_FIELDS:
            _answer(request, by_name[request["name"]])
    except InvalidInputError as error:
        if saved is None:
            raise
        return with_errors(saved, request, error)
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


def _linked_practice(request: LinkRequest) -> Practice:
    return request.run(practices.read, practice_id=request.link.record_id)


def _saved_answer(
    request: LinkRequest, result: offline_form.FormQuestion
) -> WebPage | None:
    """Return a question's current page, if it has been answered before."""
    practice = _linked_practice(request)
    content = practice.content
    is_answered = content.difficulties or content.transfer or not open_lessons(practice)
    if request["name"] == link_pages.LESSONS and is_answered:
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
    _save_answer(request, changes)
    edit_url = request.url_of(LinkPurpose.EDIT, request.link.record_id)
    saved = task_pages.confirmation(edited_for_author(_linked_practice(request)))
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
        {name: RawAnswer(FilePosition(), required_text(request))}, [question]
    )
    if problems:
        raise InvalidInputError({"text": problems[0].message})
    _save_answer(request, {name: getattr(parsed.content, name)})


def _save_answer(request: LinkRequest, changes: Mapping[str, Any]) -> None:
    chosen, removed = read_choices(request, is_question=True)
    values = PracticeFormValues(content=changes, chosen=chosen, removed=removed)
    request.run(
        follow_ups.answer,
        practice_id=request.link.record_id,
        change=values.apply_to,
        needed=request.deps.reviews,
        is_about_lessons="difficulties" in changes,
    )
