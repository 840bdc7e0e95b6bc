"""Builds the outbox workers for Slack messages, files and email."""

from dataclasses import replace
from datetime import timedelta

from bot.calendar_files import FileCarrier
from bot.delivery import Delivery, worker_name
from bot.domain.clock import Clock
from bot.mail import LEASE as MAIL_LEASE
from bot.mail import MailCarrier
from bot.services import calendars
from bot.settings import Settings
from bot.workspaces import Workspaces
from storage.database import Database


def make(
    settings: Settings,
    db: Database,
    clock: Clock,
    workspaces: Workspaces,
    *,
    lease: timedelta,
) -> tuple[Delivery, Delivery]:
    """Return the worker for Slack and the worker for email.

    They are separate because an email can take minutes.
    """
    mail_from = settings.convenor_mail_from
    files = FileCarrier(db=db, clock=clock, workspaces=workspaces, mail_from=mail_from)
    mails = MailCarrier(
        db=db,
        clock=clock,
        server=settings.mail_server,
        mail_from=mail_from,
        url=settings.convenor_url,
    )
    delivery = Delivery(
        db=db,
        clock=clock,
        workspaces=workspaces,
        worker=worker_name(),
        blocked={},
        lease=lease,
        carriers={calendars.FILE: files, calendars.MAIL: mails},
        by_mail=False,
    )
    return delivery, replace(
        delivery, worker=worker_name(), blocked={}, lease=MAIL_LEASE, by_mail=True
    )
