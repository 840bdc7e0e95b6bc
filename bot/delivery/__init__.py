"""Delivers outbox messages exactly once: claim, look up, send, confirm."""

from bot.delivery.worker import LEASE, OutboxWorker, worker_name
from bot.slack.posting import Carrier, NotSentError, UndeliverableError
from bot.worker import BackgroundWorker
