"""Capture the manual's images of Slack from the demo: `make picture`.

Requires a browser.
"""

import re
import shutil
import tempfile
from pathlib import Path

import time_machine
from playwright.sync_api import Locator, Page, sync_playwright

from bot.domain.common.clock import system_clock

from browser.helpers import messages, send
from support.paths import IMAGES
from support.processes import run_process

SIZE = {"width": 1100, "height": 1080}
# A Monday, because the demo's reminder is due on the next working day.
MOMENT = "2027-01-11T13:00+00:00"
BROWSERS = ("chromium", "chromium-browser", "google-chrome")
NOTES = """Meeting of {day:%d %B %Y}
Present: Estonia, France
Decision: We will present the paper in Brussels.
Action: Estonia to send the slides
Action: France to book the room
"""
PRACTICE = {
    "Title": "Remote heart checks in villages",
    "The approach": "A nurse records an ECG, and a cardiologist reads it that day.",
    "Place": "Saaremaa, Estonia",
    "Results": "412 checks in the first year.",
}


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


def show_notes_preview(page: Page) -> Locator:
    """Go from the Home tab to the messages, send notes and return their preview."""
    page.get_by_text("Messages", exact=True).click()
    send(page, NOTES.format(day=system_clock()))
    return messages(page).filter(has_text="Save and post minutes")


def show_practice_form(page: Page) -> Locator:
    """Fill in the short practice form and return it."""
    send(page, "/practice")
    form = page.get_by_role("dialog")
    for label, text in PRACTICE.items():
        form.get_by_role("textbox", name=label).fill(text)
    form.get_by_role("radio").first.check()
    return form


def show_reminder(page: Page, address: str) -> Locator:
    """Skip to the next day as a member, and return the meeting's reminder."""
    page.goto(address)
    page.get_by_role("link", name="Start as member").click()
    page.get_by_role("button", name="Skip to next day").click()
    return messages(page).filter(has_text="Reminder:")


def main() -> None:
    browser = next(filter(None, map(shutil.which, BROWSERS)))
    with (
        time_machine.travel(MOMENT),
        tempfile.TemporaryDirectory() as folder,
        run_process(["-m", "bot", "demo", "--keep", folder], {}, Path(folder)) as demo,
        sync_playwright() as playwright,
    ):
        window = playwright.chromium.launch(executable_path=browser)
        page = window.new_page(viewport=SIZE)
        address = read_url(demo)
        show_home(page, address)
        page.screenshot(path=IMAGES / "home.png")
        show_notes_preview(page).screenshot(path=IMAGES / "notes-preview.png")
        member = window.new_page(viewport=SIZE)
        show_reminder(member, address).screenshot(path=IMAGES / "reminder.png")
        show_practice_form(member).screenshot(path=IMAGES / "practice-form.png")
        window.close()


if __name__ == "__main__":
    main()
