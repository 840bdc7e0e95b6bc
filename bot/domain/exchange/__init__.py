"""The exchange format: one JSON document that holds a whole group."""

from bot.domain.exchange.documents import ExchangeDocument, ExchangeEntry
from bot.domain.exchange.practices import PracticeRecord
