"""The exchange format: one JSON document that holds a whole group."""

from bot.domain.exchange.documents import Document, Entry
from bot.domain.exchange.practices import PracticeRecord
