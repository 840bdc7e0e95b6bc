"""The outbox's worker: claim, look up, send, confirm. Never twice, never lost."""

from bot.delivery.courier import Courier
from bot.delivery.posting import Carrier, NotSentError, RefusedError
from bot.delivery.worker import LEASE, Delivery, worker_name
