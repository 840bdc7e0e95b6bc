"""Practices from elsewhere: a form from outside Slack, a message, a shortcut."""

from dataclasses import replace
from functools import partial

from bot import slack_files, workbooks
from bot.domain.errors import InvalidInputError, NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.practices import outside
from bot.domain.practices.beginning import mentioned, nonce_of, practice_of
from bot.domain.practices.outside import Reading
from bot.domain.sigs import Sig
from bot.domain.whitepaper.markers import require_size
from bot.scopes import PROPOSE_SHORTCUT, SAVE_SHORTCUT
from bot.services import practices
from bot.slack_files import SharedFile
from handlers import shortcuts as chosen
from handlers.asking import Ask, Asking, Then
from handlers.on_practices import COMMAND
from templates import uploads
from templates.practices import forms_outside, imports
from templates.practices.imports import File

_NOT_YOURS = "Somebody else shared this file. Please add it yourself: /practice import."
_NEW = {"command": "/practice", "text": "new"}


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.word(COMMAND, "import", then=_open)
    on.form(imports.IMPORT, take=_take_file)
    on.action(imports.SEND_FORM, then=_send_form)
    on.action(imports.TAKE, then=_take)
    on.action(*(f"{imports.READ_AS}{place}" for place in range(2)), then=_read_as)
    on.file(f"{COMMAND} import", then=_shared)
    on.shortcut(SAVE_SHORTCUT, then=_save_message)
    on.shortcut(PROPOSE_SHORTCUT, then=_propose)
    # Who asks is known only once the group is.
    on.form(imports.WHICH, take=_take_group, anybody=True)


def _open(ask: Ask, _: str) -> None:
    ask.require(Permission.SUBMIT_PRACTICE)
    ask.open(imports.view(ask.who.sig.id))


def _take_file(ask: Ask) -> Then:
    ask.require(Permission.SUBMIT_PRACTICE)
    added = uploads.read(ask.view, imports.FILE)
    if added is None and not _pasted(ask):
        raise InvalidInputError(
            {imports.FILE: "Please add the form, or paste a table."}
        )
    if _pasted(ask) and (added or not workbooks.is_table(_pasted(ask))):
        said = "Please paste a table with its headings, or add a file instead."
        raise InvalidInputError({imports.PASTED: said})
    if added and not added.name.lower().endswith(workbooks.ENDINGS):
        outside.require_form(added.name, added.size)
    return partial(_look, ask, added.id if added else "")


def _pasted(ask: Ask) -> bytes:
    return ask.text(imports.PASTED).encode(errors="replace")


def _look(ask: Ask, file_id: str) -> None:
    """Fetch the file once the form is closed, and look at it as what it is."""
    if file_id:
        ask.args.body["file_id"] = file_id
        file = slack_files.fetch(ask.args.client, file_id, require=require_size)
    else:
        file = SharedFile(name="", user=ask.origin.user_id, data=_pasted(ask))
    ask.give(ask.who, file)


def _shared(ask: Ask, file: SharedFile) -> None:
    """Look at what somebody gave to the bot and is no other kind of file."""
    about = File(ask.args.body["file_id"], ask.who.sig.id)
    ask.tell(imports.preview(file.name, _read(ask, file), about))


def _read(ask: Ask, file: SharedFile, page: str | None = None) -> Reading:
    if file.user != ask.who.person.user_id:
        raise NotAllowedError(_NOT_YOURS)
    asked = forms_outside.questions(ask.read(practices.choices).themes)
    return outside.read(file.name, file.data, asked, page=page)


def _read_as(ask: Ask) -> None:
    """Show the form again as it reads in the code page that was chosen."""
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
    if not reading.is_fine:  # a theme may have gone since
        ask.tell(imports.preview(file.name, reading, about), instead=True)
        return
    kept = ask.save(practices.take_in, reading=reading)
    were_there = not any(each.is_new for each in kept)
    drafts = [each.practice for each in kept]
    ask.tell(imports.taken(drafts, were_there=were_there), instead=True)


def _send_form(ask: Ask) -> None:
    asked = forms_outside.questions(ask.read(practices.choices).themes)
    files = forms_outside.files(asked, group=ask.who.sig.name)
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
        # Asked before a modal waits: who is new needs the trigger for the welcome.
        ask = replace(ask, found=ask.of(groups[0].id).who)
    work = partial(_save, ask, groups)
    chosen.in_waiting_view(ask, work, title=imports.SAVE_AS, said=imports.SAVING)


def _save(ask: Ask, groups: tuple[Sig, ...]) -> None:
    """Make a draft of a message, or ask which of somebody's groups it is for."""
    found, origin = chosen.read(ask, practice_of, mentioned), ask.origin
    nonce = nonce_of(
        team_id=origin.home_team_id,
        channel_id=str(ask.channel),
        ts=str(ask.args.body["message"]["ts"]),
        user_id=origin.user_id,
    )
    if len(groups) > 1:
        ask.open(imports.which_group(groups, nonce=nonce, content=found.content))
        return
    kept = ask.read(practices.collect, nonce=nonce, content=found.content)
    home = ask.who.sig.channel_id
    ask.again(imports.continuing(kept.practice), channel=home)
    if found.is_cut and kept.is_new:
        ask.tell(imports.cut_off(kept.practice))


def _take_group(ask: Ask) -> Then:
    asked = imports.read_asked(ask.view)
    ask, wanted = chosen.in_group(ask, asked.sig_id), _NEW
    if asked.nonce:
        kept = ask.read(practices.collect, nonce=asked.nonce, content=asked.content)
        wanted = imports.continuing(kept.practice)
    return partial(ask.again, wanted, channel=ask.who.sig.channel_id)
