"""`/sig status`, `/sig report` and `/sig page`: status, annual report, group canvas."""

from dataclasses import replace

from bot import group_pages
from bot.services import outlook, reports, status
from handlers.asking import Ask, Asking
from templates import outlook as page_views
from templates import reports as report_views
from templates import status as views

COMMAND = "/sig"


def register(on: Asking) -> None:
    on.word(COMMAND, "status", then=_screen)
    on.action(views.BUTTON, then=_log)
    on.word(COMMAND, "report", then=_report)
    on.word(COMMAND, "page", then=_make_page)


def _screen(ask: Ask, _: str) -> None:
    ask.tell(views.screen(ask.read(status.read)))


def _log(ask: Ask) -> None:
    ask.tell(views.log(*ask.read(status.delivery_log)))


def _report(ask: Ask, year: str) -> None:
    """Show a year's figures immediately, then send the files by direct message."""
    report = ask.read(reports.read, year=year)
    ask.tell(report_views.summary(report))
    if not report.is_empty:
        ask.send_files(lambda: report_views.files(report), report_views.sending(report))


def _make_page(ask: Ask, _: str) -> None:
    """Create the group's canvas in its channel."""
    db, client = ask.deps.db, ask.args.client
    # Writing to the existing canvas reveals whether it has been deleted.
    if own := ask.read(outlook.own_page):
        page, upcoming = own
        group_pages.write(db, client, replace(page, fingerprint=""), upcoming)
    new = ask.save(outlook.begin_page)
    ask.tell(page_views.made(group_pages.write(db, client, *new) if new else ""))
