"""`/meeting attendance`: the chair or secretariat records who attended."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.attendance import Sheet
from bot.services import attendance
from handlers.asking import Ask, Asking
from templates import attendance as views
from templates.messages import Post

COMMAND = "/meeting"


def register(on: Asking) -> None:
    on.word(COMMAND, "attendance", "attend", then=_typed)
    on.action(views.MARK, then=lambda ask: _open(ask, _markable(ask, ask.value)))
    on.form(views.FORM, take=_take)


def _typed(ask: Ask, text: str) -> None:
    sheet = ask.read(attendance.shown, text=text)
    if sheet.may_mark and not sheet.is_marked:
        _open(ask, sheet)
    else:
        ask.tell(views.card(sheet))


def _markable(ask: Ask, text: str) -> Sheet:
    return ask.read(attendance.markable, text=text)


def _open(ask: Ask, found: Sheet) -> None:
    about = replace(ask.new(found.meeting.number), nonce=found.stored.digest)
    ask.open(views.form(about, found))


def _take(ask: Ask) -> Post | View:
    about = ask.about
    edited = ask.save(
        attendance.mark, number=about.record_id, digest=about.nonce, typed=ask.typed
    )
    if edited.typed is None:
        sheet = ask.read(attendance.shown, text=str(about.record_id))
        return views.card(sheet, saved=True)
    sheet = _markable(ask, str(about.record_id))
    about = replace(about, nonce=sheet.stored.digest)
    return views.form(about, sheet, typed=edited.typed)
