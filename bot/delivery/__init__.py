"""Delivers outbox messages exactly once: claim, look up, send, confirm."""

from bot.delivery.worker import LEASE, OutboxWorker, worker_name
from bot.jobs.worker import BackgroundWorker
from bot.slack.posting import Carrier, NotSentError, UndeliverableError
