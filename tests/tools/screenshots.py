"""Capture the README's image of the Home tab from the demo: `make picture`.

Requires a browser.
"""

import re
import shutil
import tempfile
from pathlib import Path

from playwright.sync_api import Page, sync_playwright

from support.paths import ROOT
from support.processes import run_process

HOME = ROOT / "docs" / "home.png"
SIZE = {"width": 1100, "height": 1080}
BROWSERS = ("chromium", "chromium-browser", "google-chrome")


def read_url(demo) -> str:
    """Return the address that the demo prints when it is ready."""
    for line in demo.stdout:
        if match := re.search(r"http://127\.0\.0\.1:\d+/", line):
            return match[0]
    raise SystemExit("The demo did not start.")


def show_home(page: Page, address: str) -> None:
    """Accept the next meeting as the chair, and open the Home tab."""
    page.goto(address)
    page.get_by_role("link", name="Start as chair").click()
    page.get_by_role("button", name="Attending", exact=True).first.click()
    page.get_by_text("You're attending").wait_for()
    page.get_by_role("link", name=re.compile("^Convenor")).click()
    page.get_by_text("Home", exact=True).click()
    page.get_by_text("You're attending").wait_for()


def main() -> None:
    browser = next(filter(None, map(shutil.which, BROWSERS)))
    with (
        tempfile.TemporaryDirectory() as folder,
        run_process(["-m", "bot", "demo", "--keep", folder], {}, Path(folder)) as demo,
        sync_playwright() as playwright,
    ):
        window = playwright.chromium.launch(executable_path=browser)
        page = window.new_page(viewport=SIZE)
        show_home(page, read_url(demo))
        page.screenshot(path=HOME)
        window.close()


if __name__ == "__main__":
    main()
