"""Listeners for the outline, the text of its sections, and comments on them."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial

from slack_sdk.models.views import View

from bot.domain.common import dates
from bot.domain.common.errors import NotFoundError
from bot.domain.common.text import decode_slack
from bot.domain.whitepaper import Section, SectionState
from bot.domain.whitepaper.automatic_text.commentary import TABLE
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY
from bot.domain.whitepaper.outline import OutlineTemplate
from bot.domain.whitepaper.sections import (
    FORM_LIMIT,
    SectionHistory,
    StoredSection,
    is_whole_paper,
    split_comment,
)
from bot.services.actions import queries as action_queries
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper import editions as edition_service
from bot.services.whitepaper import outline as outline_service
from bot.services.whitepaper import sections as section_service
from bot.slack.router import Request, Router
from handlers.whitepaper.building import remember_automatic_text
from templates.actions.cards import with_actions
from templates.common import pagination
from templates.common.button_values import read_number
from templates.common.messages import Post
from templates.common.pagination import RecordPageButton
from templates.common.text import utf16_length
from templates.whitepaper import comments, outline
from templates.whitepaper import sections as section_views
from templates.whitepaper.documents import analysis, summaries

_DEFAULT_COMMENT_PERIOD = timedelta(days=14)


def bind(on: Router) -> None:
    _bind_outline(on)
    # A command identifies a section by name, a button by id.
    for action_id, handler in (
        (outline.WRITE, edit_command),
        (outline.HISTORY, section_command),
        (comments.ADD_COMMENT, comment_command),
        (outline.COMMENTS, comments_command),
        (comments.POSITION, position_command),
    ):
        on.action(action_id, handler=partial(_with_section_id, handler))
    on.form(section_views.EDIT, on_submit=_submit_text)
    on.action(
        *pagination.paging_action_ids(section_views.FEATURE), handler=_page_revisions
    )
    on.action(section_views.DIFF, handler=_show_diff)
    on.action(section_views.RESTORE, handler=_restore)
    on.action(section_views.FILE, handler=_send_file)
    on.action(section_views.DISCARD, handler=_discard)
    on.form(comments.NEW, on_submit=_submit_comment)
    on.action(*pagination.paging_action_ids(comments.FEATURE), handler=_page_comments)
    on.form(comments.POSITION_MODAL, on_submit=_submit_position)
    on.action(comments.ANSWER, handler=_open_reply)
    on.form(comments.REPLY, on_submit=_submit_reply)
    on.action(comments.OPEN, handler=circulate_command)
    on.form(comments.PERIOD_MODAL, on_submit=_submit_period)
    on.action(comments.END, handler=_end_period)


def outline_command(request: Request, _: str = "") -> None:
    request.reply(outline.outline_list(request.read(outline_service.outline)))


def _with_section_id(handler: Callable[[Request, int], None], request: Request) -> None:
    handler(request, request.number)


# --- The outline ---


def _bind_outline(on: Router) -> None:
    on.action(outline.LIST, handler=outline_command)
    on.pagination(outline.FEATURE, outline_service.outline, outline.outline_list)
    on.action(
        outline.SHOW,
        handler=lambda request: request.reply(_card(request, request.number)),
    )
    on.action(outline.REMOVED, handler=_show_removed)
    for template, action_id in outline.USE_TEMPLATE.items():
        on.action(action_id, handler=partial(_apply_template, template))
    on.action(outline.ADD, handler=_open_new)
    on.form(outline.NEW, on_submit=_submit_new)
    on.action(outline.SETTINGS, handler=_open_settings)
    on.form(outline.CHANGE, on_submit=_submit_settings)
    on.action(outline.UP, outline.DOWN, handler=_move)
    on.action(outline.LOCK, outline.UNLOCK, handler=_lock)
    on.action(outline.REMOVE, handler=_remove)
    on.action(outline.RESTORE, handler=_restore_section)
    for state, action_id in outline.SET_STATE.items():
        on.action(action_id, handler=partial(_change_state, state))


def _card(request: Request, section_id: int, *, notice: str = "") -> Post:
    card = request.read(outline_service.card, section_id=section_id)
    full_outline = request.read(outline_service.outline)
    open_comments = request.read(
        comment_service.count_unanswered, section_id=section_id
    )
    actions = request.read(
        action_queries.related_to_section, key=card.stored.section.key
    )
    return with_actions(
        outline.section_card(
            card, full_outline, notice=notice, open_comments=open_comments
        ),
        actions,
    )


def _show_removed(request: Request) -> None:
    request.reply(outline.removed_sections(request.read(outline_service.outline)))


def _apply_template(template: OutlineTemplate, request: Request) -> None:
    updated = request.save(outline_service.apply_template, template=template)
    request.reply(outline.outline_list(updated), instead=True)


def _open_new(request: Request) -> None:
    options = request.read(outline_service.new_section_options)
    request.open_modal(
        outline.new_section_modal(
            request.new_modal_state(), options, request.deps.custom.names
        )
    )


def _submit_new(request: Request) -> Post:
    stored = request.save(
        outline_service.add, nonce=request.modal_state.nonce, values=request.inputs
    )
    return _card(request, stored.id, notice="Saved.")


def _open_settings(request: Request) -> None:
    settings = request.read(outline_service.settings, section_id=request.number)
    request.open_modal(
        outline.settings_modal(request.new_modal_state().of(settings.stored), settings)
    )


def _submit_settings(request: Request) -> Post:
    section_id = request.modal_state.record_id
    request.save(
        outline_service.update_settings,
        section_id=section_id,
        version=request.modal_state.version,
        values=request.inputs,
    )
    return _card(request, section_id, notice="Saved.")


def _move(request: Request) -> None:
    button = request.value_as(outline.MoveButton)
    step = -1 if request.action_id == outline.UP else 1
    request.save(
        outline_service.move,
        section_id=button.section_id,
        position=button.position,
        step=step,
    )
    request.reply(_card(request, button.section_id), instead=True)


def _lock(request: Request) -> None:
    locked = request.action_id == outline.LOCK
    stored = request.save(
        outline_service.lock, section_id=request.number, locked=locked
    )
    request.reply(_card(request, stored.id), instead=True)


def _remove(request: Request) -> None:
    stored = request.save(outline_service.remove, section_id=request.number)
    request.reply(outline.section_removed(stored), instead=True)


def _restore_section(request: Request) -> None:
    stored = request.save(outline_service.restore_section, section_id=request.number)
    request.reply(
        _card(
            request, stored.id, notice="The section and its text have been restored."
        ),
        instead=True,
    )


def _change_state(state: SectionState, request: Request) -> None:
    button = request.value_as(outline.RevisionButton)
    request.save(
        outline_service.change_state,
        section_id=button.section_id,
        revision=button.revision,
        state=state,
    )
    request.reply(_card(request, button.section_id), instead=True)


# --- The text of a section ---


def edit_command(request: Request, name: str | int) -> None:
    view = request.read(section_service.section_for_editing, name=name)
    stored = view.stored
    if section_views.fits_in_modal(view):
        state = request.new_modal_state(stored.id, stored.section.revision)
        default_text = _default_text(request, stored.section)
        request.open_modal(
            section_views.edit_modal(
                state,
                stored,
                unsaved=view.unsaved,
                is_stale=False,
                default_text=default_text,
            )
        )
    else:
        request.reply(section_views.too_long(stored))
        _send(request, stored)


def _default_text(request: Request, section: Section) -> str:
    """Return the text that is printed, if all or part of it is automatic."""
    is_live = section.key in {SUMMARY, ANALYSIS}
    if not (is_live or (section.is_opening and not section.has_words)):
        return ""
    paper = request.read(edition_service.current_document)
    remember_automatic_text(request, paper)
    if section.key == ANALYSIS:
        text = analysis.form_text(paper, section)
        return text if TABLE in text and utf16_length(text) <= FORM_LIMIT else ""
    if not section.has_words:
        return summaries.default_texts(paper).get(section.key, "")
    text = summaries.printed_text(paper, section)
    if text == paper.written_text(section) == section.body:
        return ""
    return text if utf16_length(text) <= FORM_LIMIT else ""


def _submit_text(request: Request) -> Post | View:
    state = request.modal_state
    saved = request.save(
        section_service.save,
        section_id=state.record_id,
        base_revision=state.version,
        body=request.text("body"),
        reason=request.text("reason"),
    )
    if saved.unsaved is None:
        return section_views.saved(saved)
    newest = replace(state, version=saved.stored.section.revision)
    return section_views.edit_modal(
        newest, saved.stored, unsaved=saved.unsaved, is_stale=True
    )


def section_command(request: Request, name: str | int) -> None:
    request.reply(section_views.history(_history(request, name)))


def _page_revisions(request: Request) -> None:
    button = request.value_as(RecordPageButton)
    history = _history(request, button.record_id)
    request.reply(section_views.history(history, offset=button.offset), instead=True)


def _history(request: Request, name: str | int) -> SectionHistory:
    """Load a section; the analysis as it is printed, without withdrawn quotations."""
    history = request.read(section_service.history, name=name)
    section = history.stored.section
    if section.key == ANALYSIS:
        paper = request.read(edition_service.current_document)
        section = replace(section, body=summaries.printed_text(paper, section))
    return replace(history, stored=replace(history.stored, section=section))


def _show_diff(request: Request) -> None:
    button = request.value_as(outline.RevisionButton)
    diff = request.read(
        section_service.revision_diff,
        section_id=button.section_id,
        number=button.revision,
    )
    request.reply(section_views.revision_diff(diff))


def _restore(request: Request) -> None:
    button = request.value_as(section_views.RestoreButton)
    saved = request.save(
        section_service.restore,
        section_id=button.section_id,
        number=button.revision,
        base_revision=button.newest,
    )
    request.reply(section_views.restored(saved, button.revision))


def _discard(request: Request) -> None:
    request.reply(
        section_views.discarded(
            request.save(section_service.discard, section_id=request.number)
        )
    )


def _send_file(request: Request) -> None:
    _send(
        request,
        request.read(section_service.get_section, section_id=request.number),
    )


def _send(request: Request, stored: StoredSection) -> None:
    request.send_files(
        lambda: [section_views.file_of(stored)], section_views.file_progress(stored)
    )


# --- Comments ---


def comments_command(request: Request, name: str | int) -> None:
    if name == "":
        request.reply(comments.overview(request.read(comment_service.overview)))
    else:
        request.reply(
            comments.section_comments(
                request.read(comment_service.section_comments, name=name)
            )
        )


def _page_comments(request: Request) -> None:
    button = request.value_as(RecordPageButton)
    view = request.read(comment_service.section_comments, name=button.record_id)
    request.reply(comments.section_comments(view, offset=button.offset), instead=True)


def check_section(request: Request, _: str, name: str) -> None:
    request.read(section_service.history, name=name)


def check_comment(request: Request, _: str, text: str) -> None:
    _comment_form(request, text)


def comment_command(request: Request, name: str | int) -> None:
    request.open_modal(_comment_form(request, name))


def _comment_form(request: Request, name: str | int) -> View:
    """Return the form for a section's name, which a comment may follow."""
    try:
        return _section_comment_form(request, name)
    except NotFoundError:
        section, text = split_comment(decode_slack(str(name))) or (str(name), "")
        if is_whole_paper(section):
            cards = request.read(outline_service.outline).cards
            return comments.comment_modal(
                request.new_modal_state(),
                None,
                is_late=False,
                text=text,
                sections=[card.stored for card in cards],
            )
        if ":" in str(name):  # the error should quote the name without the comment
            return _section_comment_form(request, section, text)
        with suppress(NotFoundError):  # the first error quotes all that was typed
            return _section_comment_form(request, section, text)
        raise


def _section_comment_form(request: Request, name: str | int, text: str = "") -> View:
    view = request.read(comment_service.comment_form_data, name=name)
    state = request.new_modal_state(view.stored.id)
    return comments.comment_modal(
        state, view.stored, is_late=view.is_late, text=text, sections=view.sections
    )


def _submit_comment(request: Request) -> Post:
    # A form that was opened before an upgrade has no menu.
    chosen = request.text("section") or request.modal_state.record_id
    comment = request.save(
        comment_service.add_comment,
        section_id=read_number(chosen),
        nonce=request.modal_state.nonce,
        values=request.inputs,
    )
    return comments.comment_saved(
        comment,
        request.read(section_service.get_section, section_id=comment.section_id),
    )


def position_command(request: Request, name: str | int) -> None:
    position = request.read(comment_service.position, name=name)
    request.open_modal(
        comments.position_modal(
            request.new_modal_state(position.stored.id, position.comment.version),
            position,
        )
    )


def _submit_position(request: Request) -> Post | View:
    position = request.save(
        comment_service.save_position,
        section_id=request.modal_state.record_id,
        version=request.modal_state.version,
        values=request.inputs,
    )
    if position.unsaved is None:
        return comments.position_saved(position)
    return comments.position_modal(
        replace(request.modal_state, version=position.comment.version), position
    )


def _open_reply(request: Request) -> None:
    stored, entry = request.read(
        comment_service.reply_form_data, comment_id=request.number
    )
    request.open_modal(
        comments.reply_modal(request.new_modal_state().of(entry.comment), stored, entry)
    )


def _submit_reply(request: Request) -> Post:
    comment = request.save(
        comment_service.save_reply,
        comment_id=request.modal_state.record_id,
        version=request.modal_state.version,
        values=request.inputs,
    )
    return comments.reply_saved(comment)


def circulate_command(request: Request, text: str = "") -> None:
    sections = request.read(comment_service.commentable_sections)
    reading = dates.find(text, dates.DateContext(day=request.today)).reading
    day = reading.day if isinstance(reading, dates.ExactDate) else None
    until = day or request.today + _DEFAULT_COMMENT_PERIOD
    request.open_modal(
        comments.period_modal(request.new_modal_state(), sections, until=until)
    )
    request.report_unused("" if day else text)


def _submit_period(request: Request) -> Post:
    period = request.save(
        comment_service.open_period,
        nonce=request.modal_state.nonce,
        values=request.inputs,
    )
    return comments.period_opened(period)


def _end_period(request: Request) -> None:
    request.reply(
        comments.period_ended(
            request.save(comment_service.end_period, period_id=request.number)
        )
    )
