"""A download that ends early is repeated, and never taken for the whole file."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from slack_sdk import WebClient

from bot.domain.common.errors import UnavailableError
from bot.slack import files

NOTES = b"x" * 6690
OK = b"HTTP/1.1 200 OK\r\n"
WHOLE = OK + b"Content-Length: 6690\r\n\r\n" + NOTES
CUT_SHORT = {
    "length": WHOLE[:3000],
    "chunked": OK + b"Transfer-Encoding: chunked\r\n\r\n1a22\r\n" + NOTES[:3000],
    "no length": OK + b"\r\n" + NOTES[:3000],
    "proxy's length": OK + b"Content-Length: 3000\r\n\r\n" + NOTES[:3000],
    "web page": OK + b"Content-Type: text/html\r\nContent-Length: 6690\r\n\r\n<p>",
    "nothing": b"",
}


class FileHost(BaseHTTPRequestHandler):
    """Writes raw responses, because a web framework refuses to send broken ones."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        url = f"http://{self.headers['Host']}/notes"
        file = {"name": "notes.txt", "size": len(NOTES), "url_private": url}
        self.wfile.write(OK + b"\r\n" + json.dumps({"ok": True, "file": file}).encode())

    def do_GET(self):
        self.wfile.write(self.server.responses.pop(0))


@pytest.fixture(autouse=True)
def no_pauses(monkeypatch):
    monkeypatch.setattr("time.sleep", lambda _: None)


def fetch(*responses):
    with HTTPServer(("127.0.0.1", 0), FileHost) as server:
        server.responses = list(responses)
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        client = WebClient("xoxb-1", base_url=f"http://127.0.0.1:{server.server_port}/")
        try:
            return files.fetch(client, "F1").data
        finally:
            server.shutdown()


@pytest.mark.parametrize("kind", CUT_SHORT)
def test_download_is_repeated(kind):
    assert fetch(CUT_SHORT[kind], CUT_SHORT[kind], WHOLE) == NOTES


@pytest.mark.parametrize("kind", CUT_SHORT)
def test_third_failure_is_reported(kind, caplog):
    with pytest.raises(UnavailableError, match="kept stopping before the end"):
        fetch(*[CUT_SHORT[kind]] * 3)

    assert "ended early" in caplog.text


def test_image_may_be_smaller_than_it_was_uploaded():
    response = OK + b"Content-Type: image/jpeg\r\nContent-Length: 4\r\n\r\nJFIF"

    assert fetch(response) == b"JFIF"
