"""Listeners for the outline, the text of its sections, and comments on them."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from functools import partial

from slack_sdk.models.views import View

from bot.domain.whitepaper import Section, SectionState
from bot.domain.whitepaper.outline import Template
from bot.domain.whitepaper.sections import Kept
from bot.domain.whitepaper.values import SUMMARY
from bot.services import whitepaper
from bot.services.actions import showing
from bot.services.callers import today
from bot.services.whitepaper import commenting, outlining, windows, writing
from handlers.asking import Ask, Asking
from templates import pages
from templates.actions.cards import with_actions
from templates.documents import composing
from templates.messages import Post
from templates.whitepaper import commenting as comments
from templates.whitepaper import outlining as outline
from templates.whitepaper import writing as texts

COMMAND = "/whitepaper"
_USUAL = timedelta(days=14)


def register(on: Asking) -> None:
    """Register the outline, section and comment listeners."""
    _bind_outline(on)
    # A command identifies a section by name, a button by id.
    for words, action_id, then in (
        (["edit", "write"], outline.WRITE, _edit),
        (["section"], outline.HISTORY, _show_text),
        (["comment"], comments.SAY, _open_comment),
        (["comments"], outline.COMMENTS, _show_comments),
        (["position"], comments.POSITION, _open_position),
    ):
        on.word(COMMAND, *words, then=then)
        on.action(action_id, then=partial(_pressed, then))
    on.form(texts.EDIT, take=_take_text)
    on.action(*pages.turns(texts.FEATURE), then=_turn_revisions)
    on.action(texts.DIFF, then=_show_difference)
    on.action(texts.RESTORE, then=_restore)
    on.action(texts.FILE, then=_send_file)
    on.action(texts.DISCARD, then=_discard)
    on.form(comments.NEW, take=_take_comment)
    on.action(*pages.turns(comments.FEATURE), then=_turn_comments)
    on.form(comments.OURS, take=_take_position)
    on.action(comments.ANSWER, then=_open_answer)
    on.form(comments.REPLY, take=_take_answer)
    on.action(comments.OPEN, then=_open_window)
    on.form(comments.WINDOW, take=_take_window)
    on.action(comments.END, then=_end_window)


def _pressed(then: Callable[[Ask, int], None], ask: Ask) -> None:
    then(ask, int(ask.value))


# --- The outline ---


def _bind_outline(on: Asking) -> None:
    on.word(COMMAND, "outline", then=lambda ask, _: _list(ask))
    on.action(outline.LIST, then=_list)
    on.pages(outline.FEATURE, outlining.outline, outline.listing)
    on.action(outline.SHOW, then=lambda ask: ask.tell(_card(ask, int(ask.value))))
    on.action(outline.REMOVED, then=_show_removed)
    for template, action_id in outline.START.items():
        on.action(action_id, then=partial(_start, template))
    on.action(outline.ADD, then=_open_new)
    on.form(outline.NEW, take=_take_new)
    on.action(outline.SETTINGS, then=_open_settings)
    on.form(outline.CHANGE, take=_take_settings)
    on.action(outline.UP, outline.DOWN, then=_move)
    on.action(outline.LOCK, outline.UNLOCK, then=_lock)
    on.action(outline.REMOVE, then=_remove)
    on.action(outline.PUT_BACK, then=_put_back)
    for state, action_id in outline.STEP.items():
        on.action(action_id, then=partial(_step, state))


def _list(ask: Ask) -> None:
    ask.tell(outline.listing(ask.read(outlining.outline)))


def _card(ask: Ask, section_id: int, *, said: str = "") -> Post:
    card = ask.read(outlining.card, section_id=section_id)
    full_outline = ask.read(outlining.outline)
    open_comments = ask.read(commenting.waiting, section_id=section_id)
    actions = ask.read(showing.around_section, key=card.kept.section.key)
    return with_actions(
        outline.card(card, full_outline, said=said, waiting=open_comments), actions
    )


def _show_removed(ask: Ask) -> None:
    ask.tell(outline.removed(ask.read(outlining.outline)))


def _start(template: Template, ask: Ask) -> None:
    updated = ask.save(outlining.start, template=template)
    ask.tell(outline.listing(updated), instead=True)


def _open_new(ask: Ask) -> None:
    additions = ask.read(outlining.additions)
    ask.open(outline.new(ask.new(), additions, ask.deps.custom.names))


def _take_new(ask: Ask) -> Post:
    stored = ask.save(outlining.add, nonce=ask.about.nonce, typed=ask.typed)
    return _card(ask, stored.id, said="Saved.")


def _open_settings(ask: Ask) -> None:
    settings = ask.read(outlining.settings, section_id=int(ask.value))
    ask.open(outline.settings(ask.new().of(settings.kept), settings))


def _take_settings(ask: Ask) -> Post:
    section_id, version = ask.about.record_id, ask.about.version
    ask.save(outlining.change, section_id=section_id, version=version, typed=ask.typed)
    return _card(ask, section_id, said="Saved.")


def _move(ask: Ask) -> None:
    (section_id, place), step = ask.numbers, -1 if ask.pressed == outline.UP else 1
    ask.save(outlining.move, section_id=section_id, place=place, step=step)
    ask.tell(_card(ask, section_id), instead=True)


def _lock(ask: Ask) -> None:
    locked = ask.pressed == outline.LOCK
    stored = ask.save(outlining.lock, section_id=int(ask.value), locked=locked)
    ask.tell(_card(ask, stored.id), instead=True)


def _remove(ask: Ask) -> None:
    stored = ask.save(outlining.remove, section_id=int(ask.value))
    ask.tell(outline.out(stored), instead=True)


def _put_back(ask: Ask) -> None:
    stored = ask.save(outlining.put_back, section_id=int(ask.value))
    ask.tell(
        _card(ask, stored.id, said="The section and its text have been restored."),
        instead=True,
    )


def _step(state: SectionState, ask: Ask) -> None:
    section_id, revision = ask.numbers
    ask.save(outlining.step, section_id=section_id, revision=revision, state=state)
    ask.tell(_card(ask, section_id), instead=True)


# --- The text of a section ---


def _edit(ask: Ask, name: str | int) -> None:
    editing = ask.read(writing.to_edit, name=name)
    stored, unsaved = editing.kept, editing.unsaved
    if texts.fits(editing):
        about = ask.new(stored.id, stored.section.revision)
        composed = _composed(ask, stored.section)
        ask.open(
            texts.form(
                about, stored, unsaved=unsaved, is_stale=False, composed=composed
            )
        )
    else:
        ask.tell(texts.too_long(stored))
        _send(ask, stored)


def _composed(ask: Ask, section: Section) -> str:
    """Return the automatic text that is printed until someone writes this section."""
    if section.has_words or not (section.is_opening or section.key == SUMMARY):
        return ""
    return composing.texts(ask.read(whitepaper.covered)).get(section.key, "")


def _take_text(ask: Ask) -> Post | View:
    about, typed = ask.about, ask.typed
    saved = ask.save(
        writing.save,
        section_id=about.record_id,
        base_revision=about.version,
        body=str(typed.get("body") or ""),
        reason=str(typed.get("reason") or ""),
    )
    if saved.refused is None:
        return texts.saved(saved)
    newest = replace(about, version=saved.kept.section.revision)
    return texts.form(newest, saved.kept, unsaved=saved.refused, is_stale=True)


def _show_text(ask: Ask, name: str | int) -> None:
    ask.tell(texts.history(ask.read(writing.history, name=name)))


def _turn_revisions(ask: Ask) -> None:
    section_id, offset = pages.read_page(ask.value)
    history = ask.read(writing.history, name=section_id)
    ask.tell(texts.history(history, offset=offset), instead=True)


def _show_difference(ask: Ask) -> None:
    section_id, number = ask.numbers
    diff = ask.read(writing.difference, section_id=section_id, number=number)
    ask.tell(texts.difference(diff))


def _restore(ask: Ask) -> None:
    section_id, number, base = ask.numbers
    saved = ask.save(
        writing.restore, section_id=section_id, number=number, base_revision=base
    )
    ask.tell(texts.restored(saved, number))


def _discard(ask: Ask) -> None:
    ask.tell(texts.discarded(ask.save(writing.discard, section_id=int(ask.value))))


def _send_file(ask: Ask) -> None:
    _send(ask, ask.read(writing.text, section_id=int(ask.value)))


def _send(ask: Ask, stored: Kept) -> None:
    ask.send_files(lambda: [texts.file_of(stored)], texts.sending(stored))


# --- Comments ---


def _show_comments(ask: Ask, name: str | int) -> None:
    if name == "":
        ask.tell(comments.overview(ask.read(commenting.overview)))
    else:
        ask.tell(comments.board(ask.read(commenting.board, name=name)))


def _turn_comments(ask: Ask) -> None:
    section_id, offset = pages.read_page(ask.value)
    board = ask.read(commenting.board, name=section_id)
    ask.tell(comments.board(board, offset=offset), instead=True)


def _open_comment(ask: Ask, name: str | int) -> None:
    board = ask.read(commenting.to_comment, name=name)
    ask.open(comments.form(ask.new(board.kept.id), board.kept, is_late=board.is_late))


def _take_comment(ask: Ask) -> Post:
    section_id, nonce = ask.about.record_id, ask.about.nonce
    comment = ask.save(
        commenting.comment, section_id=section_id, nonce=nonce, typed=ask.typed
    )
    return comments.said(comment, ask.read(writing.text, section_id=comment.section_id))


def _open_position(ask: Ask, name: str | int) -> None:
    position = ask.read(commenting.position, name=name)
    ask.open(
        comments.position(ask.new(position.kept.id, position.comment.version), position)
    )


def _take_position(ask: Ask) -> Post | View:
    section_id, version = ask.about.record_id, ask.about.version
    position = ask.save(
        commenting.save_position,
        section_id=section_id,
        version=version,
        typed=ask.typed,
    )
    if position.refused is None:
        return comments.stated(position)
    return comments.position(
        replace(ask.about, version=position.comment.version), position
    )


def _open_answer(ask: Ask) -> None:
    stored, entry = ask.read(commenting.to_answer, comment_id=int(ask.value))
    ask.open(comments.answer(ask.new().of(entry.comment), stored, entry))


def _take_answer(ask: Ask) -> Post:
    comment_id, version = ask.about.record_id, ask.about.version
    comment = ask.save(
        commenting.answer, comment_id=comment_id, version=version, typed=ask.typed
    )
    return comments.replied(comment)


def _open_window(ask: Ask) -> None:
    sections = ask.read(windows.to_open)
    until = today(ask.deps.clock, ask.who.sig) + _USUAL
    ask.open(comments.window(ask.new(), sections, until=until))


def _take_window(ask: Ask) -> Post:
    opened = ask.save(windows.open_window, nonce=ask.about.nonce, typed=ask.typed)
    return comments.asked(opened)


def _end_window(ask: Ask) -> None:
    ask.tell(comments.ended(ask.save(windows.end_window, window_id=int(ask.value))))
