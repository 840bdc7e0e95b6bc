"""The demo's web page: be anybody of the local Slack, in a browser.

Its files and JSON endpoints are for this page alone on this machine.

Any web page can send requests to a loopback address, and a name that it controls can
be made to lead there (DNS rebinding). So the host must be a loopback name, changes
come by POST with JSON from the page's own origin (RFC 6454), and the page itself loads
nothing from elsewhere (https://www.w3.org/TR/CSP3/).
"""

import hashlib
import json
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from http import HTTPStatus
from pathlib import Path
from urllib.parse import quote, urlsplit

import anyio
from anyio import to_thread
from starlette.concurrency import run_in_threadpool
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from bot.playground.page.acts import Act, MalformedError, do
from bot.playground.page.screen import Screen, entrance, is_real
from bot.playground.people import CannotError, Person
from bot.playground.records import Json
from bot.playground.server import Playground

Endpoint = Callable[[Request], Awaitable[Response]]

LARGEST_BODY = 30_000_000  # bytes; a file of about 20 MB in base64
_HERE = {"127.0.0.1", "localhost", "::1"}
_SAFE = {"GET", "HEAD"}
_HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
        "img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'; trusted-types 'none'"
    ),
    "Cache-Control": "no-store",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
}
_LAST = 100  # messages, unless more are asked for
WAIT_SECONDS = 25.0  # of one request that waits for news
# A thread sits in each waiting request. News wake it at once; it naps shortly
# because it stays for the rest of its nap when the browser has gone.
_NAP_SECONDS = 0.5
_WAITING_THREADS = 64
_KINDS = {
    ".html": "text/html",
    ".css": "text/css",
    ".js": "text/javascript",
    ".svg": "image/svg+xml",
}
_FOLDER = Path(__file__).with_name("static")


def _guarded(answer: Endpoint) -> Endpoint:
    """Return the endpoint behind the checks and with the headers."""

    async def checked(request: Request) -> Response:
        try:
            _check(request)
            response = await answer(request)
        except HTTPException as error:
            response = PlainTextResponse(error.detail, error.status_code)
        for name, value in _HEADERS.items():
            response.headers.setdefault(name, value)
        return response

    return checked


def _check(request: Request) -> None:
    host = request.headers.get("host", "")
    if _name(host) not in _HERE:
        reason = "This page answers on the local address only."
        raise HTTPException(HTTPStatus.FORBIDDEN, reason)
    if request.url.path != "/" and _is_foreign(request, host):
        reason = "This request comes from another page."
        raise HTTPException(HTTPStatus.FORBIDDEN, reason)
    if request.method in _SAFE:
        return
    kind = request.headers.get("content-type", "").partition(";")[0].strip()
    if kind != "application/json":
        reason = "Only JSON is understood."
        raise HTTPException(HTTPStatus.UNSUPPORTED_MEDIA_TYPE, reason)
    length = request.headers.get("content-length", "")
    if not length.isdecimal() or int(length) > LARGEST_BODY:
        raise HTTPException(HTTPStatus.REQUEST_ENTITY_TOO_LARGE, "That is too large.")


def _name(host: str) -> str | None:
    try:
        return urlsplit(f"//{host}").hostname
    except ValueError:
        return None


def _is_foreign(request: Request, host: str) -> bool:
    origin = request.headers.get("origin")
    if origin is None and request.method not in _SAFE:
        return True  # browsers always say where a change comes from
    fetched = request.headers.get("sec-fetch-site", "same-origin")
    is_own = origin in (None, f"http://{host}")
    return not is_own or fetched not in {"same-origin", "none"}


def routes(slack: Playground, *, manifest: Json | None = None) -> list[Route]:
    """Return the page at `/` and what it asks for below `/play/`.

    Give them to the Playground before it starts. From the app's manifest come the
    hints of its commands, its shortcuts and whether it has a Home tab; without one
    only the commands are known that are registered or were typed before.
    """
    page = _Page(slack, None if manifest is None else manifest.get("features") or {})
    return [
        Route("/", _guarded(page.static)),
        Route("/play/state", _guarded(page.state)),
        Route("/play/act/{verb}", _guarded(page.act), methods=["POST"]),
        Route("/play/file/{file}", _guarded(page.download)),
        Route("/play/{name}", _guarded(page.static)),
    ]


class _Page:
    """One page for everybody; each request says who it is for."""

    def __init__(self, slack: Playground, features: Json | None) -> None:
        self._slack = slack
        self._features = features
        self._files = {p.name: p for p in _FOLDER.iterdir() if p.suffix in _KINDS}
        # Waiting must never keep those from acting who share the usual threads.
        self._waiting = anyio.CapacityLimiter(_WAITING_THREADS)

    async def static(self, request: Request) -> Response:
        """Return one of the page's own files."""
        path = self._files.get(request.path_params.get("name", "index.html"))
        if path is None:
            raise _gone("page")
        data = await run_in_threadpool(path.read_bytes)
        return Response(data, media_type=_KINDS[path.suffix])

    async def state(self, request: Request) -> Response:
        """Return a screen as soon as it differs from the one the page knows."""
        known = request.query_params.get("since", "")
        end = time.monotonic() + WAIT_SECONDS
        shown = await run_in_threadpool(self._look, request)
        async with anyio.create_task_group() as waiting:
            waiting.start_soon(_end_when_gone, request, waiting.cancel_scope)
            while shown["digest"] == known and time.monotonic() < end:
                shown = await self._nap(request, shown)
            waiting.cancel_scope.cancel()
        return JSONResponse(shown)

    async def act(self, request: Request) -> Response:
        """Do what a person does; return the outcome and the screen afterwards."""
        try:
            body = json.loads(await request.body())
            if not isinstance(body, dict):
                raise MalformedError("the request must be an object")
            outcome = await run_in_threadpool(self._act, request, body)
        except ValueError as error:  # MalformedError, and what is no JSON at all
            return PlainTextResponse(str(error), HTTPStatus.BAD_REQUEST)
        return JSONResponse(outcome)

    async def download(self, request: Request) -> Response:
        """Return a file that is shared with the person."""
        person = self._acting(request)
        file = self._slack.workspace.files.get(request.path_params["file"])
        if file is None:
            raise _gone("file")
        try:
            data = await run_in_threadpool(person.download, file)
        except CannotError as error:
            return PlainTextResponse(str(error), HTTPStatus.FORBIDDEN)
        # Never shown inside this origin, whatever is in it; RFC 6266 for the name.
        name = quote(file.name, safe="")
        headers = {
            "Content-Disposition": f"attachment; filename*=UTF-8''{name}",
            "Content-Security-Policy": "default-src 'none'; sandbox",
        }
        return Response(data, media_type=file.mimetype, headers=headers)

    async def _nap(self, request: Request, shown: Json) -> Json:
        version = shown["version"]
        now = await to_thread.run_sync(
            self._slack.workspace.wait_for_change,
            version,
            _NAP_SECONDS,
            abandon_on_cancel=True,
            limiter=self._waiting,
        )
        if now == version:
            return shown
        return await run_in_threadpool(self._look, request)

    def _look(self, request: Request) -> Json:
        # Taken first: whatever changes meanwhile is a reason to look again.
        version = self._slack.workspace.version
        asked, shown = request.query_params, entrance(self._slack)
        last = asked.get("last", "")[:5]
        # An address may be that of an earlier demo: then one chooses who to be.
        with suppress(HTTPException):
            person, place = self._acting(request), asked.get("place", "")
            shown |= Screen(self._slack, self._features, person, place).shown(
                thread=asked.get("thread", ""),
                last=int(last) if last.isdecimal() else _LAST,
            )
        whole = json.dumps(shown, sort_keys=True).encode()
        digest = hashlib.sha256(whole).hexdigest()[:16]
        return shown | {"version": version, "digest": digest}

    def _act(self, request: Request, body: Json) -> Json:
        person, place = self._acting(request), request.query_params.get("place", "")
        act = Act(self._slack, self._features, person, place, body)
        outcome = do(act, request.path_params["verb"])
        return {"outcome": outcome, "state": self._look(request)}

    def _acting(self, request: Request) -> Person:
        user = self._slack.workspace.users.get(request.query_params.get("me", ""))
        if user is None or not is_real(user):
            raise _gone("person")
        return self._slack.person(user.id)


async def _end_when_gone(request: Request, waiting: anyio.CancelScope) -> None:
    """Stop waiting when the browser has gone, or the server ends."""
    while (await request.receive())["type"] != "http.disconnect":
        pass
    waiting.cancel()


def _gone(what: str) -> HTTPException:
    return HTTPException(HTTPStatus.NOT_FOUND, f"There is no such {what}.")
