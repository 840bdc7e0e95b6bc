"""Builds the outbox workers for Slack messages, files and email."""

from dataclasses import replace
from datetime import timedelta

from bot.delivery import OutboxWorker, worker_name
from bot.delivery.email import LEASE as MAIL_LEASE
from bot.delivery.email import EmailSender
from bot.delivery.files import FileUploader
from bot.domain.common.clock import Clock
from bot.domain.common.outbox import FILE, MAIL
from bot.settings import Settings
from bot.slack.workspaces import Workspaces
from storage.common import epochs
from storage.common.database import Database


def create_workers(
    settings: Settings,
    db: Database,
    clock: Clock,
    workspaces: Workspaces,
    *,
    lease: timedelta,
) -> tuple[OutboxWorker, OutboxWorker]:
    """Return the worker for Slack and the worker for email.

    They are separate because an email can take minutes.
    """
    with db.read() as session:
        lineage = epochs.lineage(session)
    mail_from = settings.convenor_mail_from
    uploader = FileUploader(
        db=db, clock=clock, workspaces=workspaces, mail_from=mail_from
    )
    email_sender = EmailSender(
        db=db,
        clock=clock,
        server=settings.mail_server,
        mail_from=mail_from,
        url=settings.convenor_url,
        stamp=lineage.stamp,
        workspaces=workspaces,
    )
    slack_worker = OutboxWorker(
        db=db,
        clock=clock,
        workspaces=workspaces,
        worker=worker_name(),
        blocked={},
        lease=lease,
        carriers={FILE: uploader, MAIL: email_sender},
        by_mail=False,
        lineage=lineage,
    )
    return slack_worker, replace(
        slack_worker, worker=worker_name(), blocked={}, lease=MAIL_LEASE, by_mail=True
    )
