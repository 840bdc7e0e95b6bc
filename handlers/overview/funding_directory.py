"""The button that sends the directory of funding schemes."""

from bot.services.overview import funding_directory
from bot.slack.router import Request, Router
from templates.funding import messages as funding_messages
lazy from templates.overview import funding_directory as directory_views


def bind(on: Router) -> None:
    on.action(funding_messages.DOWNLOAD, handler=_send)


def _send(request: Request) -> None:
    directory = request.read(funding_directory.read)
    request.send_files(
        lambda: directory_views.files(directory), directory_views.SENDING
    )
