"""Messages about running the bot: downtime, retention, failures."""

from collections.abc import Mapping

from bot.domain.outbox import MessageKind
from bot.rendering.common import Render, renderer
from bot.services import (
    backups,
    outbox,
    pulse,
)
from templates import jobs, notices, privacy
from templates.messages import sentence

RENDER: Mapping[MessageKind, Render] = {
    # Only earlier releases wrote this one; a row may still be waiting.
    MessageKind.DRAFT_INTERRUPTED: lambda *_: sentence(jobs.INTERRUPTED),
    MessageKind.ABSENCE: renderer(pulse.for_message, notices.absence),
    MessageKind.BACKUP_FAILED: renderer(
        backups.for_message, lambda status: notices.backup_failed(status.last_good)
    ),
    MessageKind.RETENTION: lambda _, message: privacy.swept(message.object_id),
    MessageKind.DELIVERY_FAILED: renderer(
        outbox.failures, lambda e: notices.delivery_failed(*e[0], reason=e[1])
    ),
}
