"""The link pages for positions, votes, action items, practices and the paper."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from http import HTTPStatus

from bot.domain.actions import ActionItem
from bot.domain.common.text import digest
from bot.domain.decisions import DecisionView
from bot.domain.meetings.decisions import VoteChoice
from bot.domain.practices import Practice, PracticeStatus, page_form
from bot.domain.practices.corrections import CorrectionView
from bot.domain.practices.excerpts import EXCERPT_FIELDS
from bot.domain.practices.models import EDITABLE
from bot.domain.practices.offline_form.answers import AnswerKind, FormQuestion
from bot.domain.recommendations.rounds import RecommendationView, Stance, fingerprint
from bot.domain.whitepaper import Edition
from templates.actions import formatting as action_formatting
from templates.common.messages import Post
from templates.common.words import deadline, long_date
from templates.email import plain_text
from templates.overview.link_pages import (
    SEND,
    WebInput,
    WebPage,
    removed_input,
    sentence_input,
)
from templates.practices import corrections as correction_views
from templates.recommendations import labels as recommendation_labels

_OUTDATED = (
    "The text has changed since you opened this page, so your answer hasn't been "
    "saved. Please check it and answer again."
)
_PRINT = "If it's adopted anyway, should the paper print your objection?"


def confirmation(post: Post) -> WebPage:
    """Return Slack's confirmation of the same step as a page."""
    return WebPage("Saved", _lines(post))


def _lines(post: Post) -> list[str]:
    return "\n".join(plain_text.paragraphs(post, {})).splitlines()


def outdated(page: WebPage, typed: Mapping[str, str]) -> WebPage:
    """Return the current page with an answer that was given to an earlier text."""
    return replace(page, typed=typed, problem=_OUTDATED, status=HTTPStatus.CONFLICT)


def position(view: RecommendationView) -> WebPage:
    """Return the page for a cluster's position on a recommendation."""
    record = view.record
    recommendation = record.recommendation
    lines = [recommendation.statement, recommendation.rationale]
    if recommendation.addressees:
        addressees = recommendation_labels.addressees(recommendation.addressees)
        lines.append(f"Addressed to: {addressees}.")
    typed = {"is_printed": "no"}
    if own := view.own_stance:
        lines.append(f"Your cluster's position: {own.stance.word}.")
        typed = {"reason": own.reason, "is_printed": "yes" if own.is_printed else "no"}
    stances = list(Stance)
    if not view.may_answer:
        lines.append(f"The consultation has closed. Status: {record.status}.")
        stances = [Stance.OBJECT] if view.may_object_late else []
    elif record.round:
        until = deadline(record.round.closes_at, view.zone)
        lines.append(f"Replies are open until {until}.")
    inputs = [
        WebInput("reason", "If you object: what would need to change?"),
        WebInput("is_printed", _PRINT, {"yes": "Yes", "no": "No"}),
    ]
    return WebPage(
        f"{record.ref} {recommendation.title}",
        lines,
        {stance.value: stance.word for stance in stances},
        inputs if stances else (),
        typed=typed,
        hidden={"version": fingerprint(record)},
    )


def vote(view: DecisionView, *, now: datetime) -> WebPage:
    """Return the page for a cluster's vote in a written procedure."""
    decision = view.decision
    title = f"Vote on {decision.ref}"
    lines = [decision.text]
    if view.own_choice:
        lines.append(f"Your cluster's vote: {view.own_choice.word}.")
    if not view.recorded.is_open or view.recorded.is_over(now):
        return WebPage(title, lines, problem="Voting has closed.")
    if decision.due_at:
        lines.append(f"Voting closes on {deadline(decision.due_at, view.zone)}.")
    return WebPage(
        title,
        [*lines, "Each cluster has one vote. A new vote replaces its last one."],
        {choice.value: choice.word for choice in VoteChoice},
        hidden={"version": digest(decision.text)},
    )


def action(item: ActionItem) -> WebPage:
    """Return the page of an action item."""
    title = f"{item.ref} {item.title}"
    lines = [item.detail, f"Status: {action_formatting.state(item)}."]
    if not item.is_open:
        return WebPage(title, lines, {"reopen": "Reopen"})
    if item.due_on:
        lines.append(f"Due {long_date(item.due_on)}.")
    inputs = [
        WebInput("text", "The result (optional), or your reason for dropping it"),
        WebInput("due_on", "New due date, if you need more time", rows=1),
    ]
    buttons = {"done": "Mark as done", "postpone": "Change due date", "drop": "Drop"}
    return WebPage(title, lines, buttons, inputs)


def objection(view: CorrectionView) -> WebPage:
    """Return the page on which an author sees an editor's changes and objects."""
    intro = "If you object, the chair will decide whether to restore your wording."
    return WebPage(
        f"Editors' changes to {view.practice.ref} {view.practice.content.title}",
        _lines(Post.of(intro, correction_views.differences(view))),
        {SEND: "Object"},
        [WebInput("reason", "What's wrong with the changes?")],
        typed={"reason": view.correction.objection},
    )


def edit(
    practice: Practice,
    questions: Sequence[FormQuestion],
    *,
    changed: Collection[str] = (),
) -> WebPage:
    """Return a practice's form, quoting the fields that someone else ``changed``."""
    title = f"Edit {practice.ref} {practice.content.title}"
    if practice.status not in EDITABLE:
        problem = f"It's {practice.status.word}, so it can no longer be changed."
        return WebPage(title, problem=problem)
    answers = {q.name: page_form.answer_to(q, practice.content) for q in questions}
    lines = [
        f"“{q.label}” now reads: {answers[q.name]}"
        for q in questions
        if q.name in changed
    ]
    if practice.status is PracticeStatus.CHANGES_REQUESTED and practice.reason:
        lines.append(f"Requested changes: {practice.reason}")
    inputs = []
    for question in questions:
        inputs += [_input(question), *sentence_input(practice, question.name)]
        if question.name == EXCERPT_FIELDS[-1]:
            inputs += removed_input(practice, *EXCERPT_FIELDS)
    return WebPage(
        title,
        lines,
        {SEND: "Send", "ask_withdraw": "Withdraw this practice"},
        inputs,
        typed=answers,
        hidden={"version": practice.revision},
    )


def _input(question: FormQuestion) -> WebInput:
    match question.kind:
        case AnswerKind.CHOICE:
            return WebInput(question.name, question.label, question.options)
        case AnswerKind.CHOICES:
            options = "; ".join(question.options.values())
            return WebInput(question.name, f"{question.label}, one per line: {options}")
        case AnswerKind.LINE | AnswerKind.DATE:
            return WebInput(question.name, question.label, rows=1)
    return WebInput(question.name, question.label)


def withdrawal(practice: Practice) -> WebPage:
    """Ask for confirmation before a practice is withdrawn."""
    text = "It won't be in the next draft. Published editions won't change."
    return WebPage(f"Withdraw {practice.ref}?", [text], {"withdraw": "Withdraw"})


def paper(edition: Edition) -> WebPage:
    """Return the page from which a published edition is downloaded."""
    text = f"Edition {edition.version}, {long_date(edition.as_of)}."
    return WebPage("The white paper", [text], {SEND: "Download"})
