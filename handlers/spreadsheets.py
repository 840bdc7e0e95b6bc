"""Any table of practices, actions, members or dates: shared as a file, or pasted."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from bot import slack_files, spreadsheets, workbooks
from bot.domain.errors import NotAllowedError, NotFoundError
from bot.domain.spreadsheets.columns import Kind, Told
from bot.domain.spreadsheets.finding import Sheet
from bot.domain.text import digest
from bot.domain.whitepaper.markers import require_size
from bot.services import unsent
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking
from templates import spreadsheets as views
from templates.messages import read_value, sentence

_PASTED = "table:"
_MANY = 40  # rows, which take a few seconds


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.file("/practice import", then=_shared, is_it=workbooks.is_table)
    others = (f"{views.READ_AS}{each}" for each in Kind)
    on.action(views.TAKE, views.COLUMNS, *others, then=_pressed)
    on.form(
        views.COLUMNS, take=lambda ask: _go_through(ask, views.read_columns(ask.view))
    )


def _shared(ask: Ask, file: SharedFile) -> None:
    source = ask.args.body.get("file_id")
    if source is None:  # no file holds it, so it is kept as a form that is not sent
        text = file.data.decode()
        source = _PASTED + digest(text)[:16]
        ask.read(unsent.keep, form=source, view=source, typed={"text": text})
    _go_through(ask, {"f": source, "g": ask.who.sig.id}, file=file)


def _pressed(ask: Ask) -> None:
    about = read_value(ask.value)
    ask = replace(ask, found=ask.of(int(about["g"])).who)
    if ask.pressed != views.COLUMNS:
        _go_through(ask, about, pressed=ask.pressed)
        return
    sheets = _sheets(ask, _fetched(ask, str(about["f"])))
    table, *_ = spreadsheets.tables(sheets, _told(about))
    ask.open(views.columns_form(table, about, ask.channel))


def _go_through(
    ask: Ask,
    about: Mapping[str, Any],
    *,
    file: SharedFile | None = None,
    pressed: str = "",
) -> None:
    source, told, is_saved = str(about["f"]), _told(about), pressed == views.TAKE

    def run() -> None:
        sheets = _sheets(ask, file or _fetched(ask, source))
        if sum(len(each.rows) for each in sheets) > _MANY:
            ask.tell(views.WORKING)
        report = ask.save(
            spreadsheets.take,
            sheets,
            told=told,
            is_saved=is_saved,
            has_mail=ask.deps.has_links,
        )
        post = (
            sentence(views.saved(report)) if is_saved else views.preview(report, about)
        )
        ask.tell(post, instead=bool(pressed))

    ask.later(run)


def _told(about: Mapping[str, Any]) -> Told | None:
    return Told(Kind(about["k"]), about.get("m", ())) if "k" in about else None


def _fetched(ask: Ask, source: str) -> SharedFile:
    if not source.startswith(_PASTED):
        return slack_files.fetch(ask.args.client, source, require=require_size)
    if text := ask.read(unsent.find, form=source).get("text"):
        return SharedFile(name="", user=ask.origin.user_id, data=text.encode())
    raise NotFoundError("I do not have this table any more. Please paste it again.")


def _sheets(ask: Ask, file: SharedFile) -> Sequence[Sheet]:
    if file.user != ask.who.person.user_id:
        raise NotAllowedError("Somebody else shared this table. Please share it again.")
    return workbooks.sheets(file.data)
