"""Imports practices from offline forms, messages and shortcuts."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot import sandbox, slack_files, workbooks
from bot.domain.content import ContentKind, require_size
from bot.domain.errors import InvalidInputError, NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.practices import outside
from bot.domain.practices.beginning import document_of_message, mentioned, practice_from
from bot.domain.practices.outside import Reading
from bot.domain.rich_text import Document, readable
from bot.domain.rich_text.blocks import Names
from bot.domain.sigs import Sig
from bot.scopes import PROPOSE_SHORTCUT, SAVE_SHORTCUT
from bot.services import practices
from bot.slack_files import SharedFile
from handlers import shortcuts as chosen
from handlers.asking import Ask, Asking, Then
from handlers.errors import in_same_modal
from handlers.on_practices import COMMAND
from handlers.practices.sharing import open_draft
from templates import uploads
from templates.practices import forms_outside, imports
from templates.practices.imports import File

_NOT_YOURS = (
    "Someone else shared this file. Please upload it yourself with /practice import."
)
_NEW = {"command": "/practice", "text": "new"}


def register(on: Asking) -> None:
    """Register this module's listeners."""
    on.word(COMMAND, "import", then=_open)
    on.form(imports.IMPORT, take=_take_file)
    on.action(imports.SEND_FORM, then=_send_form)
    on.action(imports.TAKE, then=_take)
    on.action(*(f"{imports.READ_AS}{place}" for place in range(2)), then=_read_as)
    on.content(ContentKind.FORM, then=_shared)
    on.shortcut(SAVE_SHORTCUT, then=_save_message)
    on.shortcut(PROPOSE_SHORTCUT, then=_propose)
    # The caller can only be identified once the group has been chosen.
    on.form(imports.WHICH, take=_take_group, anybody=True)


def _open(ask: Ask, _: str) -> None:
    ask.require(Permission.SUBMIT_PRACTICE)
    ask.open(imports.view(ask.who.sig.id))


def _take_file(ask: Ask) -> Then:
    ask.require(Permission.SUBMIT_PRACTICE)
    added = uploads.read(ask.view, imports.FILE)
    if added is None and not _pasted(ask):
        raise InvalidInputError(
            {imports.FILE: "Please upload a file or paste a table."}
        )
    if _pasted(ask) and (added or not workbooks.is_table(_pasted(ask))):
        message = "Please either paste a table with its headings or upload a file."
        raise InvalidInputError({imports.PASTED: message})
    if added:
        require_size(added.size)
    return partial(_look, ask, added.id if added else "")


def _pasted(ask: Ask) -> bytes:
    return ask.text(imports.PASTED).encode(errors="replace")


def _look(ask: Ask, file_id: str) -> None:
    """Fetch the file after the modal has closed, and route it by its kind."""
    if file_id:
        ask.args.body["file_id"] = file_id
        file = slack_files.fetch(ask.args.client, file_id, require=require_size)
    else:
        file = SharedFile(name="", user=ask.origin.user_id, data=_pasted(ask))
    ask.give(ask.who, file)


def _shared(ask: Ask, file: SharedFile, _: str) -> None:
    """Preview a completed offline form."""
    about = File(ask.args.body["file_id"], ask.who.sig.id)
    ask.tell(imports.preview(file.name, _read(ask, file), about))


def _read(ask: Ask, file: SharedFile, page: str | None = None) -> Reading:
    if file.user != ask.who.person.user_id:
        raise NotAllowedError(_NOT_YOURS)
    questions = forms_outside.questions(ask.read(practices.choices).themes)
    return sandbox.run(outside.read, file.name, file.data, questions, page=page)


def _read_as(ask: Ask) -> None:
    """Preview the form again in the chosen code page."""
    _, file, reading, about = _pressed(ask)
    ask.tell(imports.preview(file.name, reading, about), instead=True)


def _pressed(ask: Ask) -> tuple[Ask, SharedFile, Reading, File]:
    about = imports.read_file(ask.value)
    ask = ask.of(about.sig_id)
    ask.require(Permission.SUBMIT_PRACTICE)
    file = slack_files.fetch(ask.args.client, about.file_id, require=require_size)
    return ask, file, _read(ask, file, about.page), about


def _take(ask: Ask) -> None:
    ask, file, reading, about = _pressed(ask)
    if not reading.is_fine:  # a theme may have been removed since the preview
        ask.tell(imports.preview(file.name, reading, about), instead=True)
        return
    stored = ask.save(practices.take_in, reading=reading)
    were_there = not any(each.is_new for each in stored)
    drafts = [each.practice for each in stored]
    ask.tell(imports.taken(drafts, were_there=were_there), instead=True)


def _send_form(ask: Ask) -> None:
    questions = forms_outside.questions(ask.read(practices.choices).themes)
    files = forms_outside.files(questions, group=ask.who.sig.name)
    ask.send_files(lambda: files, imports.SENDING)


def _propose(ask: Ask) -> None:
    groups = chosen.groups_of(ask)
    if len(groups) > 1:
        ask.open(imports.which_group(groups))
    else:
        ask.again(_NEW, channel=groups[0].channel_id)


def _save_message(ask: Ask) -> None:
    groups = chosen.groups_of(ask)
    if len(groups) == 1:
        # Resolve the caller first: a newcomer's welcome modal needs the unused trigger.
        ask = replace(ask, found=ask.of(groups[0].id).who)
    work = partial(_save, ask, groups)
    chosen.in_waiting_view(ask, work, title=imports.SAVE_AS, said=imports.SAVING)


def _save(ask: Ask, groups: tuple[Sig, ...]) -> None:
    """Save a message as a draft, or ask which of the user's groups it is for."""
    document, permalink = chosen.read(ask, _with_permalink, mentioned)
    if len(groups) > 1:
        ask.open(imports.which_group(groups, document=document, permalink=permalink))
    else:
        _open_draft(ask, document, permalink)


def _with_permalink(
    message: Mapping[str, Any], *, names: Names, permalink: str
) -> tuple[Document, str]:
    return document_of_message(message, names), permalink


def _open_draft(ask: Ask, document: Document, permalink: str) -> None:
    content, text = practice_from(document, permalink), readable(document)
    kept = ask.save(practices.draft_from_text, text=text, content=content)
    open_draft(ask, kept.practice)


def _take_group(ask: Ask) -> View | None:
    choice = imports.read_asked(ask.view)
    ask = chosen.in_group(ask, choice.sig_id)
    if choice.document:
        work = partial(_open_draft, ask, choice.document, choice.permalink)
    else:
        work = partial(ask.again, _NEW, channel=ask.who.sig.channel_id)
    return in_same_modal(ask.args, work)
