"""The demo's web page, where you can act as any user of the Slack simulator.

Its files and JSON endpoints are only for this page on this machine. Any website can
send requests to a loopback address, or point its own domain there (DNS rebinding). The
host must therefore be a loopback name, changes must be same-origin JSON POSTs (RFC
6454), and the page loads no external resources (https://www.w3.org/TR/CSP3/).
"""

import hashlib
import json
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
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

from bot.playground.mailbox import LocalMailbox
from bot.playground.models import Json
from bot.playground.page.actions import MalformedError, PageAction, perform
from bot.playground.page.emails import email_trees
from bot.playground.page.screen import UserScreen, is_selectable, start_page
from bot.playground.people import ClientRefusalError, SimulatedUser
from bot.playground.server import Playground

Endpoint = Callable[[Request], Awaitable[Response]]

MAX_BODY_BYTES = 30_000_000  # bytes; a file of about 20 MB in base64
_LOOPBACK_HOSTS = {"127.0.0.1", "localhost", "::1"}
_SAFE_METHODS = {"GET", "HEAD"}
_HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
        "img-src 'self'; font-src 'self'; "
        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'; trusted-types 'none'"
    ),
    "Cache-Control": "no-store",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
}
_DEFAULT_MESSAGE_COUNT = 100  # messages shown by default
WAIT_SECONDS = 25.0  # long-poll timeout
# Each long poll occupies a thread, which a change wakes immediately. Waits are short
# because the thread stays occupied until its wait ends, even if the browser has left.
_POLL_SECONDS = 0.5
_POLL_THREADS = 64
_MEDIA_TYPES = {
    ".html": "text/html",
    ".css": "text/css",
    ".js": "text/javascript",
    ".svg": "image/svg+xml",
    ".woff2": "font/woff2",
}
_FOLDER = Path(__file__).with_name("static")


def _guarded(endpoint: Endpoint) -> Endpoint:
    """Wrap an endpoint with the security checks and headers."""

    async def checked(request: Request) -> Response:
        try:
            _check_request(request)
            response = await endpoint(request)
        except HTTPException as error:
            response = PlainTextResponse(error.detail, error.status_code)
        for name, value in _HEADERS.items():
            response.headers.setdefault(name, value)
        return response

    return checked


def _check_request(request: Request) -> None:
    host = request.headers.get("host", "")
    if _hostname(host) not in _LOOPBACK_HOSTS:
        reason = "This page is only available at a local address."
        raise HTTPException(HTTPStatus.FORBIDDEN, reason)
    if request.url.path != "/" and _is_cross_origin(request, host):
        reason = "Cross-origin requests aren't allowed."
        raise HTTPException(HTTPStatus.FORBIDDEN, reason)
    if request.method in _SAFE_METHODS:
        return
    kind = request.headers.get("content-type", "").partition(";")[0].strip()
    if kind != "application/json":
        reason = "Only JSON is accepted."
        raise HTTPException(HTTPStatus.UNSUPPORTED_MEDIA_TYPE, reason)
    length = request.headers.get("content-length", "")
    if not length.isdecimal() or int(length) > MAX_BODY_BYTES:
        raise HTTPException(
            HTTPStatus.REQUEST_ENTITY_TOO_LARGE, "The request is too large."
        )


def _hostname(host: str) -> str | None:
    try:
        return urlsplit(f"//{host}").hostname
    except ValueError:
        return None


def _is_cross_origin(request: Request, host: str) -> bool:
    origin = request.headers.get("origin")
    if origin is None and request.method not in _SAFE_METHODS:
        return True  # browsers always send Origin with a POST
    fetch_site = request.headers.get("sec-fetch-site", "same-origin")
    is_same_origin = origin in (None, f"http://{host}")
    return not is_same_origin or fetch_site not in {"same-origin", "none"}


def routes(
    slack: Playground,
    *,
    manifest: Json | None = None,
    steps: Sequence[str] = (),
    roles: Mapping[str, str] | None = None,
    mailbox: LocalMailbox | None = None,
) -> list[Route]:
    """Return the routes for the page at `/` and its endpoints under `/play/`.

    Pass them to the Playground before it starts. The manifest supplies command hints,
    shortcuts and whether there is a Home tab. Without one, the page knows only the
    commands that are registered or have been used. The page also shows the ``steps`` to
    try and the emails in the ``mailbox``, if there are any. ``roles`` are the users
    suggested on the start page, as ids by role.
    """
    features = None if manifest is None else manifest.get("features") or {}
    page = _PageEndpoints(slack, features, steps, roles or {}, mailbox)
    return [
        Route("/", _guarded(page.static)),
        Route("/play/state", _guarded(page.state)),
        Route("/play/act/{verb}", _guarded(page.act), methods=["POST"]),
        Route("/play/file/{file}", _guarded(page.download)),
        Route("/play/{name}", _guarded(page.static)),
    ]


class _PageEndpoints:
    """The page's endpoints, shared by all users; each request names its user."""

    def __init__(
        self,
        slack: Playground,
        features: Json | None,
        steps: Sequence[str],
        roles: Mapping[str, str],
        mailbox: LocalMailbox | None,
    ) -> None:
        self._steps = steps
        self._roles = roles
        self._mailbox = mailbox
        self._slack = slack
        self._features = features
        self._files = {p.name: p for p in _FOLDER.iterdir() if p.suffix in _MEDIA_TYPES}
        # A separate limiter, so that long polls cannot starve actions of threads.
        self._poll_limiter = anyio.CapacityLimiter(_POLL_THREADS)

    async def static(self, request: Request) -> Response:
        """Serve a static file."""
        path = self._files.get(request.path_params.get("name", "index.html"))
        if path is None:
            raise _not_found("page")
        data = await run_in_threadpool(path.read_bytes)
        return Response(data, media_type=_MEDIA_TYPES[path.suffix])

    async def state(self, request: Request) -> Response:
        """Long-poll until the screen differs from the one that the page has."""
        last_digest = request.query_params.get("since", "")
        deadline = time.monotonic() + WAIT_SECONDS
        screen = await run_in_threadpool(self._render_state, request)
        async with anyio.create_task_group() as tasks:
            tasks.start_soon(_cancel_on_disconnect, request, tasks.cancel_scope)
            while screen["digest"] == last_digest and time.monotonic() < deadline:
                screen = await self._poll(request, screen)
            tasks.cancel_scope.cancel()
        return JSONResponse(screen)

    async def act(self, request: Request) -> Response:
        """Perform a user action, and return its outcome and the new screen."""
        try:
            body = json.loads(await request.body())
            if not isinstance(body, dict):
                raise MalformedError("the request must be an object")
            outcome = await run_in_threadpool(self._perform, request, body)
        except ValueError as error:  # MalformedError or invalid JSON
            return PlainTextResponse(str(error), HTTPStatus.BAD_REQUEST)
        return JSONResponse(outcome)

    async def download(self, request: Request) -> Response:
        """Serve a file that is shared with the user."""
        person = self._current_user(request)
        file = self._slack.workspace.files.get(request.path_params["file"])
        if file is None:
            raise _not_found("file")
        try:
            data = await run_in_threadpool(person.download, file)
        except ClientRefusalError as error:
            return PlainTextResponse(str(error), HTTPStatus.FORBIDDEN)
        # Never rendered in this origin, whatever it contains; the name follows RFC
        # 6266.
        name = quote(file.name, safe="")
        headers = {
            "Content-Disposition": f"attachment; filename*=UTF-8''{name}",
            "Content-Security-Policy": "default-src 'none'; sandbox",
        }
        return Response(data, media_type=file.mimetype, headers=headers)

    async def _poll(self, request: Request, screen: Json) -> Json:
        version = screen["version"]
        current = await to_thread.run_sync(
            self._slack.workspace.wait_for_change,
            version,
            _POLL_SECONDS,
            abandon_on_cancel=True,
            limiter=self._poll_limiter,
        )
        if current == version:
            return screen
        return await run_in_threadpool(self._render_state, request)

    def _render_state(self, request: Request) -> Json:
        # Read the version first, so that a concurrent change triggers another poll.
        version = self._slack.workspace.version
        query = request.query_params
        screen = start_page(self._slack)
        if self._steps:
            screen["steps"] = self._steps
        if self._roles:
            screen["roles"] = list(self._roles.items())
        if self._mailbox is not None:
            screen["emails"] = email_trees(self._mailbox.emails(), site=self._slack.url)
        last = query.get("last", "")[:5]
        # The URL may be from an earlier demo; then the user picker is shown.
        with suppress(HTTPException):
            person = self._current_user(request)
            place = query.get("place", "")
            screen |= UserScreen(self._slack, self._features, person, place).to_json(
                thread=query.get("thread", ""),
                last=int(last) if last.isdecimal() else _DEFAULT_MESSAGE_COUNT,
            )
        encoded = json.dumps(screen, sort_keys=True).encode()
        digest = hashlib.sha256(encoded).hexdigest()[:16]
        return screen | {"version": version, "digest": digest}

    def _perform(self, request: Request, body: Json) -> Json:
        if seconds := self._slack.connect_seconds:
            with suppress(TimeoutError):  # the action then fails as it would in Slack
                self._slack.wait_for_bot(seconds)
        person = self._current_user(request)
        place = request.query_params.get("place", "")
        action = PageAction(self._slack, self._features, person, place, body)
        outcome = perform(action, request.path_params["verb"])
        return {"outcome": outcome, "state": self._render_state(request)}

    def _current_user(self, request: Request) -> SimulatedUser:
        user = self._slack.workspace.users.get(request.query_params.get("me", ""))
        if user is None or not is_selectable(user):
            raise _not_found("person")
        return self._slack.person(user.id)


async def _cancel_on_disconnect(request: Request, scope: anyio.CancelScope) -> None:
    """Cancel the wait when the browser disconnects or the server stops."""
    while (await request.receive())["type"] != "http.disconnect":
        pass
    scope.cancel()


def _not_found(noun: str) -> HTTPException:
    return HTTPException(HTTPStatus.NOT_FOUND, f"That {noun} doesn't exist.")
