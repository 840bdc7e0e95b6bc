"""The bot's own web pages, served and visited over HTTP."""

import html
import re
import socket
import threading
from contextlib import contextmanager
from typing import NamedTuple
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import urlopen

import uvicorn

from bot.web import routes as web


class PageResponse(NamedTuple):
    status: int
    source: str
    headers: dict

    @property
    def text(self):
        return html.unescape(self.source)

    @property
    def hidden(self):
        return dict(re.findall(r'type="hidden" name="(\w+)" value="(.*?)"', self.text))


def open_listener():
    return socket.create_server(("127.0.0.1", 0))


@contextmanager
def serve_pages(convenor, listener):
    """Serve the pages of a bot that the caller starts and stops."""
    app = web.create(
        convenor,
        slack_over_http=False,
        has_calendars=True,
        on_started=tuple,
        on_stopped=bool,
    )
    config = uvicorn.Config(
        app, lifespan="off", ws="none", log_config=None, access_log=False
    )
    server = uvicorn.Server(config)
    thread = threading.Thread(target=server.run, args=([listener],))
    thread.start()
    try:
        yield
    finally:
        server.should_exit = True
        thread.join()


def visit(address, /, **form):
    """Open a page or submit its form."""
    try:
        response = urlopen(address, urlencode(form).encode() or None)  # noqa: S310 - ours
    except HTTPError as error:
        response = error
    with response:
        return PageResponse(
            response.status, response.read().decode(errors="replace"), response.headers
        )


def links_in(mail):
    """Return an email's links by purpose."""
    body = mail.get_body(("plain",)).get_content()
    return {m[1]: m[0] for m in re.finditer(r"http\S+/answer/([a-z]+)-\S+", body)}
