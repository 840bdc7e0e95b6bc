"""HTTP routes: health, metrics, calendar feeds, email links and Slack's HTTP mode."""

import contextlib
import hashlib
import mimetypes
from collections.abc import AsyncIterator, Callable, Mapping
from functools import partial
from typing import Protocol
from urllib.parse import parse_qsl

from slack_bolt import App
from slack_bolt.adapter.starlette.handler import to_bolt_request, to_starlette_response
from starlette.applications import Starlette
from starlette.concurrency import run_in_threadpool
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import HTMLResponse, JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from bot import metrics
from bot.domain.common.errors import NotSavedError
from bot.services.overview import backups
from bot.slack.deps import Deps
from bot.web.middleware import SecurityMiddleware
from templates.overview.link_pages import WebPage

# A view may have 250 kB; with everything around it a request stays below this.
MAX_BODY_BYTES = 1_000_000
_STAMP_DIGITS = 12
_PARSE_ERRORS = (ValueError, TypeError, LookupError, AttributeError, RecursionError)
_ETAG_LENGTH = 32
# Not stored by shared caches, and revalidated every time (RFC 9111, 5.2.2).
_PRIVATE = {"Cache-Control": "private, no-cache"}
# Anyone can post here, and the body is read before the link is verified.
_FORM_BYTES = 200_000


class BotService(Protocol):
    """What the web application needs from the running bot."""

    slack: App
    deps: Deps
    routes: list[Route]

    def start(self) -> None:
        """Start every thread."""

    def close(self) -> bool:
        """Drain and stop every thread; return whether all of them ended."""

    def calendar(self, secret: str) -> bytes | None:
        """Return the calendar feed for a secret link; None if there is none."""

    def page(self, token: str, typed: Mapping[str, str]) -> WebPage:
        """Return the page for a link in an email."""

    def problems(self) -> list[str]:
        """Return the reasons why the bot is not ready; empty if it is."""


def create(
    service: BotService,
    *,
    slack_over_http: bool,
    has_calendars: bool = False,
    on_started: Callable[[], None],
    on_stopped: Callable[[bool], None],
) -> Starlette:
    """Build the ASGI application, whose lifespan starts and stops the bot.

    ``/healthz`` reports liveness and ``/readyz`` (200 or 503) readiness.
    ``/slack/events`` receives Slack's signed requests in HTTP mode. With a public URL,
    ``/calendar/<secret>.ics`` serves a person's calendar and ``/answer/<link>`` the
    page for an email.
    """

    @contextlib.asynccontextmanager
    async def lifespan(_: Starlette) -> AsyncIterator[None]:
        await run_in_threadpool(service.start)
        on_started()
        try:
            yield
        finally:
            on_stopped(await run_in_threadpool(service.close))

    def ready(_: Request) -> Response:
        problems = service.problems()
        return JSONResponse(
            {"ready": not problems, "problems": problems},
            status_code=503 if problems else 200,
        )

    async def alive(_: Request) -> Response:
        return PlainTextResponse("ok")

    routes = [Route("/healthz", alive), Route("/readyz", ready), *service.routes]
    routes.append(Route("/metrics", partial(_metrics, service)))
    if slack_over_http:
        routes.append(
            Route("/slack/events", partial(_events, service), methods=["POST"])
        )
    if has_calendars:
        routes.append(Route("/calendar/{secret}.ics", partial(_calendar, service)))
    if service.deps.has_links:
        page = partial(_page, service)
        routes.append(Route("/answer/{token}", page, methods=["GET", "POST"]))
    guard = Middleware(SecurityMiddleware, clock=service.deps.clock)
    return Starlette(routes=routes, lifespan=lifespan, middleware=[guard])


async def _events(service: BotService, request: Request) -> Response:
    # Bolt's own Starlette adapter would block the event loop here.
    if not _has_sane_signature(request):
        return PlainTextResponse("invalid request", status_code=401)
    body = await _read_body(request, MAX_BODY_BYTES)
    if body is None:
        return PlainTextResponse("too large", status_code=413)
    try:
        bolt_request = to_bolt_request(request, body)
    except _PARSE_ERRORS:  # Bolt parses the body before it checks the signature
        return PlainTextResponse("invalid request", status_code=401)
    with service.deps.metrics.in_flight.track():
        response = await run_in_threadpool(service.slack.dispatch, bolt_request)
    return to_starlette_response(response)


def _metrics(service: BotService, _: Request) -> Response:
    with contextlib.suppress(NotSavedError):
        last_good, error = backups.status(service.deps.db)
        service.deps.metrics.record_backup(last_good, has_failed=error is not None)
    report = service.deps.metrics.report(is_ready=not service.problems())
    return Response(report, media_type=metrics.CONTENT_TYPE)


async def _page(service: BotService, request: Request) -> Response:
    """Serve the page for an email link; the URL is a secret and is never logged."""
    body = await _read_body(request, _FORM_BYTES) if request.method == "POST" else b""
    if body is None:
        return PlainTextResponse(
            "Your text is too long. Please go back and shorten it.", 413
        )
    fields = dict(parse_qsl(body.decode(errors="replace"), keep_blank_values=True))
    # A mail program's unsubscribe button may post its field as multipart (RFC 8058).
    if request.headers.get("content-type", "").startswith("multipart/form-data"):
        is_one_click = b"List-Unsubscribe" in body and b"One-Click" in body
        fields = {"List-Unsubscribe": "One-Click"} if is_one_click else {}
    page = await run_in_threadpool(service.page, request.path_params["token"], fields)
    if page.file:
        attachment = {"Content-Disposition": f'attachment; filename="{page.file_name}"'}
        media_type, _ = mimetypes.guess_type(page.file_name)
        return Response(page.file, media_type=media_type, headers=attachment)
    return HTMLResponse(page.html, page.status)


def _calendar(service: BotService, request: Request) -> Response:
    """Serve a calendar feed; the URL is a secret and must never be logged.

    Revoked and unknown secrets both get 404.
    """
    try:
        data = service.calendar(request.path_params["secret"])
    except NotSavedError:
        return PlainTextResponse("try again later", status_code=503)
    if data is None:
        return PlainTextResponse("not found", status_code=404, headers=_PRIVATE)
    etag = f'"{hashlib.sha256(data).hexdigest()[:_ETAG_LENGTH]}"'
    headers = _PRIVATE | {"ETag": etag}
    if _matches_etag(request.headers.get("if-none-match", ""), etag):
        return Response(status_code=304, headers=headers)
    headers["Content-Disposition"] = 'inline; filename="meetings.ics"'
    return Response(data, media_type="text/calendar; charset=utf-8", headers=headers)


def _matches_etag(if_none_match: str, etag: str) -> bool:
    """Whether the client has this version already (RFC 9110, 13.1.2)."""
    etags = {tag.strip().removeprefix("W/") for tag in if_none_match.split(",")}
    return etag in etags or etags == {"*"}


async def _read_body(request: Request, limit: int) -> bytes | None:
    """Read the body; None if it exceeds the limit."""
    body = b""
    async for chunk in request.stream():
        body += chunk
        if len(body) > limit:
            return None
    return body


def _has_sane_signature(request: Request) -> bool:
    """Whether Bolt can check the signature; it answers 500 when it cannot."""
    stamp = request.headers.get("x-slack-request-timestamp", "")
    is_ascii = (stamp + request.headers.get("x-slack-signature", "")).isascii()
    return is_ascii and stamp.isdecimal() and len(stamp) <= _STAMP_DIGITS
