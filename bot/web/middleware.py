"""Middleware for all routes: security headers and a rate limit per client address."""

from collections import Counter
from dataclasses import dataclass, field

from starlette.datastructures import MutableHeaders
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bot.domain.common.clock import Clock

PER_MINUTE = 300
# These routes are public. Slack's requests are signed and never limited: behind a proxy
# that hides the client address, a stranger could otherwise lock Slack out.
_LIMITED = ("/answer/", "/calendar/", "/slack/install", "/slack/oauth_redirect")
_HEADERS = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": "default-src 'none'; style-src 'unsafe-inline'; "
    "form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Robots-Tag": "noindex",
}


@dataclass(slots=True)
class SecurityMiddleware:
    """Counts requests per minute; it runs in the event loop, so it needs no lock."""

    app: ASGIApp
    clock: Clock
    minute: int = 0
    counts: Counter[str] = field(default_factory=Counter)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Pass the request on, or respond with 429."""

        async def with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                for name, value in _HEADERS.items():
                    headers.setdefault(name, value)
            await send(message)

        app = self.app
        if scope.get("path", "").startswith(_LIMITED) and self._is_over_limit(scope):
            text = "Too many requests. Please try again in a minute."
            app = PlainTextResponse(text, 429, {"Retry-After": "60"})
        await app(scope, receive, with_headers)

    def _is_over_limit(self, scope: Scope) -> bool:
        minute = int(self.clock().timestamp()) // 60
        if minute != self.minute:
            self.minute = minute
            self.counts = Counter()
        source = (scope.get("client") or [""])[0]
        self.counts[source] += 1
        return self.counts[source] > PER_MINUTE
