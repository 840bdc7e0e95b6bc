"""The picture of the README, taken from the demo: `make picture`.

It needs a browser, and a font with emoji (Debian: fonts-noto-color-emoji).
"""

import re
import shutil
import tempfile
from pathlib import Path

from playwright.sync_api import Page, sync_playwright

from processes import ROOT, process

PICTURE = ROOT / "docs" / "home.png"
SIZE = {"width": 1400, "height": 900}
BROWSERS = ("chromium", "chromium-browser", "google-chrome")


def address_of(demo) -> str:
    """Return the address that the demo prints when it is ready."""
    for line in demo.stdout:
        if found := re.search(r"http://127\.0\.0\.1:\d+/", line):
            return found[0]
    raise SystemExit("The demo did not start.")


def show_home(page: Page, address: str) -> None:
    """Be the chair, who comes to the next meeting, and open Home."""
    page.goto(address)
    page.get_by_role("link", name=re.compile("^Chair")).click()
    page.get_by_role("button", name="Yes", exact=True).first.click()
    page.get_by_text("Your answer: you come.").wait_for()
    page.get_by_role("link", name=re.compile("^Convenor")).click()
    page.get_by_text("Home", exact=True).click()
    page.get_by_text("Your answer: you come.").wait_for()


def main() -> None:
    """Take the picture."""
    browser = next(filter(None, map(shutil.which, BROWSERS)))
    with (
        tempfile.TemporaryDirectory() as folder,
        process(["-m", "bot", "demo"], {}, Path(folder)) as demo,
        sync_playwright() as playwright,
    ):
        window = playwright.chromium.launch(executable_path=browser)
        page = window.new_page(viewport=SIZE)
        show_home(page, address_of(demo))
        page.screenshot(path=PICTURE)
        window.close()


if __name__ == "__main__":
    main()
