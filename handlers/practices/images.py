"""`/practice picture P-7` and `/whitepaper logo`."""

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader
from bot.domain.common.references import RecordKind, parse
from bot.domain.practices.images import ALT_LIMIT, require_size
from bot.services.practices import images as image_service
from bot.slack import files as slack_files
from bot.slack.router import Request, Router
from templates.common import forms
from templates.practices import images as image_views
from templates.practices.image_files import shrink_image


def bind(on: Router) -> None:
    on.form(image_views.FORM, on_submit=_submit)
    on.action(image_views.REMOVE, handler=_remove)


def picture_command(request: Request, name: str) -> None:
    _open(request, parse(name, RecordKind.PRACTICE))


def logo_command(request: Request, _: str) -> None:
    _open(request, 0)


def _open(request: Request, number: int) -> None:
    request.open_modal(
        image_views.form(
            request.new_modal_state(number),
            request.read(image_service.get_image, number=number),
        )
    )


def _submit(request: Request) -> None:
    number = request.modal_state.record_id
    form = FormReader(request.inputs)
    request.read(image_service.get_image, number=number)
    alt = (
        form.line(image_views.ALT, ALT_LIMIT, missing="Please describe the image.")
        or ""
    )
    form.raise_errors()
    upload = forms.read_file(request.view, image_views.FILE)
    if upload is None:
        raise InvalidInputError({image_views.FILE: "Please upload an image."})
    require_size(upload.size)

    def store() -> None:
        file = slack_files.fetch(request.args.client, upload.id, require=require_size)
        request.save(
            image_service.save, number=number, alt=alt, content=shrink_image(file.data)
        )
        request.reply(image_views.saved(number))

    def report_failure(reason: str) -> None:
        request.reply(image_views.upload_failed(reason, alt))

    request.run_job(lambda _: request.run_guarded(store, report_failure))


def _remove(request: Request) -> None:
    request.save(image_service.remove, number=request.number)
    request.update_modal(image_views.form(request.modal_state, None))
