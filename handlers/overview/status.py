"""`/sig status`, `/sig report` and `/sig page`: status, annual report, group canvas."""

from dataclasses import replace

from bot.services.email import upcoming as upcoming_service
from bot.services.overview import reports, status
from bot.slack import group_pages
from bot.slack.router import Request, Router
from handlers.group.names import slack_names
from templates.email import upcoming as upcoming_views
from templates.overview import reports as report_views
from templates.overview import status as status_views


def bind(on: Router) -> None:
    on.action(status_views.DELIVERY_LOG, handler=_log)


def status_command(request: Request, _: str) -> None:
    request.reply(status_views.screen(request.read(status.read)))


def _log(request: Request) -> None:
    request.reply(status_views.log(*request.read(status.delivery_log)))


def report_command(request: Request, year: str) -> None:
    """Show a year's figures immediately, then send the files by direct message."""
    report = request.read(reports.read, year=year, names=slack_names(request))
    request.reply(report_views.summary(report))
    if not report.is_empty:
        request.send_files(
            lambda: report_views.files(report), report_views.sending(report)
        )


def page_command(request: Request, _: str) -> None:
    """Create the group's canvas in its channel."""
    db = request.deps.db
    client = request.args.client
    # Writing to the existing canvas reveals whether it has been deleted.
    if existing := request.read(upcoming_service.get_page):
        page, upcoming = existing
        group_pages.write(db, client, replace(page, fingerprint=""), upcoming)
    new = request.save(upcoming_service.reserve_page)
    request.reply(
        upcoming_views.canvas_created(
            group_pages.write(db, client, *new) if new else ""
        )
    )
