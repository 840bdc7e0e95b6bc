"""Link pages that stand in for the buttons of Slack messages."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.common.errors import InvalidInputError, UnavailableError
from bot.domain.meetings.decisions import VoteChoice
from bot.domain.practices import Practice, PracticeContent, page_form
from bot.domain.practices.excerpts import with_choices
from bot.domain.practices.offline_form import FormQuestion
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.domain.whitepaper.editions import ExportFormat
from bot.services import decisions, practices
from bot.services.actions import commands as action_commands
from bot.services.actions import queries as action_queries
from bot.services.practices import corrections
from bot.services.recommendations import commands as recommendation_commands
from bot.services.recommendations import rounds
from bot.services.whitepaper import publication_notices
from handlers.overview.link_requests import LinkRequest, read_choices
from templates.actions import confirmations as action_confirmations
from templates.overview import link_pages, task_pages
from templates.overview.link_pages import SEND, WebPage
from templates.practices import corrections as correction_views
from templates.practices import offline_form as offline_form_views
from templates.practices.notifications import edited_for_author, withdrawn
from templates.whitepaper.documents.export import export, file_name

_NOT_WITH_DATE = (
    "This text is only saved when you finish or drop the action. To change the due "
    "date, please empty this field."
)


def position(request: LinkRequest) -> WebPage:
    """Show a recommendation, or save the cluster's position on it."""
    number = request.link.record_id
    if request["do"] not in set(Stance):
        return task_pages.position(
            request.run(recommendation_commands.get_recommendation, text=number)
        )
    stance = Stance(request["do"])
    reply = RoundReply(
        stance=stance,
        reason=request["reason"] if stance is Stance.OBJECT else "",
        is_printed=request["is_printed"] == "yes",
        seen=request["version"],
    )
    result = request.run(rounds.record_reply, number=number, reply=reply)
    if not result.is_saved:
        return task_pages.outdated(task_pages.position(result.view), request.values)
    return link_pages.thanks()


def vote(request: LinkRequest) -> WebPage:
    """Show a written procedure, or cast the cluster's vote."""
    number = request.link.record_id
    view = request.run(decisions.get_decision, number=number)
    page = task_pages.vote(view, now=request.deps.clock())
    if request["do"] not in page.buttons:
        return page
    if request["version"] != page.hidden["version"]:
        return task_pages.outdated(page, request.values)
    request.run(decisions.vote, number=number, choice=VoteChoice(request["do"]))
    return link_pages.thanks()


def action(request: LinkRequest) -> WebPage:
    """Show an action item, or finish, postpone, drop or reopen it."""
    number = request.link.record_id
    text = request["text"]
    match request["do"]:
        case "done":
            result = request.run(action_commands.complete, number=number, evidence=text)
        case "drop":
            result = request.run(action_commands.cancel, number=number, reason=text)
        case "reopen":
            result = request.run(action_commands.reopen, number=number)
        case "postpone":
            phrase = request["due_on"].strip()
            if not phrase:
                raise InvalidInputError({"due_on": "Please enter the new due date."})
            if text.strip():
                raise InvalidInputError({"text": _NOT_WITH_DATE})
            result = request.run(
                action_commands.set_due_date, number=number, phrase=phrase
            )
            return task_pages.confirmation(
                action_confirmations.due_date_changed(result)
            )
        case _:
            details = request.run(action_queries.editable, number=number)
            return task_pages.action(details.view.action)
    return task_pages.confirmation(action_confirmations.status_changed(result))


def objection(request: LinkRequest) -> WebPage:
    """Show an editor's changes to a practice, or object to them."""
    correction_id = request.link.record_id
    if request["do"] != SEND:
        return task_pages.objection(
            request.run(corrections.own_correction, correction_id=correction_id)
        )
    view = request.run(
        corrections.object_to, correction_id=correction_id, reason=request["reason"]
    )
    return task_pages.confirmation(correction_views.objection_sent(view))


def edit(request: LinkRequest) -> WebPage:
    """Show a practice's form, save it, or withdraw the practice."""
    practice = request.run(practices.read, practice_id=request.link.record_id)
    if request["do"] == "ask_withdraw":
        return task_pages.withdrawal(practice)
    if request["do"] == "withdraw":
        practice = request.run(practices.withdraw, practice_id=practice.id)
        return task_pages.confirmation(withdrawn(practice))
    themes = request.run(practices.form_options).themes
    questions = page_form.editable(offline_form_views.questions(themes))
    if request["do"] != SEND:
        return task_pages.edit(practice, questions)
    return _save_edit(request, practice, questions)


def _save_edit(
    request: LinkRequest, practice: Practice, questions: Sequence[FormQuestion]
) -> WebPage:
    chosen, removed = read_choices(request, is_question=False)

    def change(old: PracticeContent) -> PracticeContent:
        typed = page_form.with_answers(old, questions=questions, answers=request.values)
        # ``old`` may be an unsent edit, which the page does not show.
        return with_choices(typed, chosen, removed, before=practice.content)

    warnings = request.run(
        practices.edit_warnings,
        practice_id=practice.id,
        change=change,
        confirmed=frozenset(request["seen"].split()),
    )
    if warnings:
        return replace(
            task_pages.edit(practice, questions),
            typed=request.values,
            hidden={
                "version": request["version"],
                "seen": " ".join(warnings.confirmed),
            },
            problem=link_pages.contact_warning(warnings.contacts),
        )
    version = request["version"][:9]
    result = request.run(
        practices.edit,
        practice_id=practice.id,
        revision=int(version) if version.isdecimal() else 0,
        change=change,
        needed=request.deps.reviews,
    )
    if not result.is_saved:
        page = task_pages.edit(result.practice, questions, changed=result.conflicts)
        return task_pages.outdated(page, request.values)
    return task_pages.confirmation(edited_for_author(result.practice))


def paper(request: LinkRequest) -> WebPage:
    """Offer a published edition, or send it as a file."""
    # Mail scanners open every link, and typesetting takes seconds.
    is_download = request["do"] == SEND
    edition, pictures = request.run(
        publication_notices.get_published,
        edition_id=request.link.record_id,
        with_pictures=is_download,
    )
    if not is_download:
        return task_pages.paper(edition)
    form = ExportFormat.PDF
    try:
        file = export(edition, form, pictures=pictures)
    except UnavailableError:  # as in the channel, HTML stands in for a missing PDF
        form = ExportFormat.HTML
        file = export(edition, form, pictures=pictures)
    return WebPage("", file=file.content, file_name=file_name(edition.version, form))
