"""Fixtures: the local Slack's web UI, the sample app and a real browser."""

import contextlib
import json
import os
import shutil
from collections.abc import Callable, Iterator
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import (
    Browser,
    BrowserContext,
    ConsoleMessage,
    Page,
    expect,
    sync_playwright,
)

from bot.playground.page import endpoints as page
from bot.playground.server import Playground

from browser import sample_app
from playground.helpers import client_of, connected

_NAMES = ("chromium", "chromium-browser", "google-chrome")
_ARGUMENTS = [
    # Share one renderer process: starting another takes longer than most tests.
    "--renderer-process-limit=1",
    "--disable-site-isolation-trials",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]
_NO_BROWSER = f"no browser: none of {', '.join(_NAMES)} is installed"


@pytest.fixture(scope="session")
def chromium() -> Iterator[Browser]:
    """A headless browser."""
    executable = next(filter(None, map(shutil.which, _NAMES)), None)
    if executable is None and os.environ.get("CI"):
        pytest.fail(_NO_BROWSER)
    if executable is None:
        pytest.skip(_NO_BROWSER)
    with sync_playwright() as playwright:
        expect.set_options(timeout=Playground.patience * 1000)
        browser = playwright.chromium.launch(
            executable_path=executable, args=_ARGUMENTS
        )
        yield browser
        browser.close()


class TabPool:
    """A pool of reusable browser tabs, with one context per screen configuration.

    A new context costs a second of CPU time, a new tab half a second, and loading a
    page in an existing tab a third. Tabs are reset to blank between tests.
    """

    def __init__(self, browser: Browser) -> None:
        self._browser = browser
        self._contexts: dict[str, BrowserContext] = {}
        self._free: dict[str, list[Page]] = {}
        self._used: list[tuple[str, Page]] = []
        self._problems: list[str] = []

    def tab(self, **options) -> Page:
        """Return a blank tab of a context with these options."""
        settings = {"viewport": sample_app.DESKTOP} | options
        key = json.dumps(settings, sort_keys=True)
        if key not in self._contexts:
            self._contexts[key] = self._context(settings)
        free = self._free.setdefault(key, [])
        tab = free.pop() if free else self._contexts[key].new_page()
        self._used.append((key, tab))
        return tab

    def clear(self) -> list[str]:
        """Reset every tab to blank and return the errors logged in them."""
        for key, tab in self._used:
            tab.goto("about:blank")
            self._free[key].append(tab)
        problems = self._problems.copy()
        self._used.clear()
        self._problems.clear()
        return problems

    def _context(self, options: dict) -> BrowserContext:
        context = self._browser.new_context(**options)
        context.set_default_timeout(Playground.patience * 1000)
        context.on("weberror", lambda error: self._problems.append(str(error.error)))
        context.on("console", self._record_error)
        return context

    def _record_error(self, message: ConsoleMessage) -> None:
        # A stopped demo is unreachable, which the page reports itself.
        if message.type == "error" and "net::ERR_" not in message.text:
            self._problems.append(message.text)


@pytest.fixture(scope="session")
def pool(chromium) -> TabPool:
    return TabPool(chromium)


@pytest.fixture(scope="session")
def ports() -> list[int]:
    """The port for each test's local Slack; initially any free port."""
    return [0]


def _start_playground(port: int) -> Playground:
    playground = Playground(
        port=port,
        commands={
            c["command"] for c in sample_app.MANIFEST["features"]["slash_commands"]
        },
        events={"app_home_opened", "message.im"},
    )
    playground.extra_routes += page.routes(playground, manifest=sample_app.MANIFEST)
    return playground.start()


@pytest.fixture
def slack(ports) -> Iterator[Playground]:
    """The local Slack with the sample app connected by Socket Mode."""
    try:
        playground = _start_playground(ports[0])
    except OSError:  # another process took the port
        playground = _start_playground(0)
    ports[0] = int(urlsplit(playground.url).port or 0)
    with contextlib.closing(playground):
        sample_app.seed_workspace(playground)
        with connected(playground, sample_app.create_app(client_of(playground))):
            yield playground


@pytest.fixture
def new_tab(pool) -> Iterator[Callable[..., Page]]:
    """Provide blank tabs, and assert at teardown that no script failed."""
    yield pool.tab
    assert pool.clear() == []


@pytest.fixture
def visit(slack, new_tab) -> Callable[..., Page]:
    """Open the page as a given user."""

    def open_page(person: str = "", place: str = "", **options) -> Page:
        tab = new_tab(**options)
        tab.goto(f"{slack.url}/#/{person}{'/' if place else ''}{place}")
        return tab

    return open_page
