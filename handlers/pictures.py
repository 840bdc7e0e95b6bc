"""`/practice picture P-7` and `/whitepaper logo`."""

from bot import slack_files
from bot.domain.errors import InvalidInputError
from bot.domain.pictures import ALT_LIMIT, require_size
from bot.domain.references import Kind, parse
from bot.domain.registers.typed import Typed
from bot.services import pictures
from handlers.asking import Ask, Asking
from templates import pictures as views
from templates import uploads
from templates.documents.photos import made_small


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    on.word(
        "/practice",
        "picture",
        then=lambda ask, name: _open(ask, parse(name, Kind.PRACTICE)),
    )
    on.word("/whitepaper", "logo", then=lambda ask, _: _open(ask, 0))
    on.form(views.FORM, take=_take)
    on.action(views.REMOVE, then=_remove)


def _open(ask: Ask, number: int) -> None:
    ask.open(views.form(ask.new(number), ask.read(pictures.present, number=number)))


def _take(ask: Ask) -> None:
    number, typed = ask.about.record_id, Typed(ask.typed)
    ask.read(pictures.present, number=number)
    alt = typed.line(views.ALT, ALT_LIMIT, missing="Please describe the image.") or ""
    typed.require()
    added = uploads.read(ask.view, views.FILE)
    if added is None:
        raise InvalidInputError({views.FILE: "Please upload an image."})
    require_size(added.size)

    def keep() -> None:
        file = slack_files.fetch(ask.args.client, added.id, require=require_size)
        ask.save(pictures.keep, number=number, alt=alt, content=made_small(file.data))
        ask.tell(views.kept(number))

    def failed(why: str) -> None:
        ask.tell(views.not_kept(why, alt))

    ask.run_job(lambda _: ask.attempt(keep, failed))


def _remove(ask: Ask) -> None:
    ask.save(pictures.remove, number=int(ask.value))
    ask.change(views.form(ask.about, None))
