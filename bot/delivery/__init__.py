"""The outbox's worker: claim, look up, send, confirm. Never twice, never lost."""

from bot.delivery.worker import LEASE, OutboxWorker, worker_name
from bot.jobs.worker import BackgroundWorker
from bot.slack.posting import Carrier, NotSentError, UndeliverableError
