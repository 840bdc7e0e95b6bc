"""The exchange format: one JSON document that holds a whole group."""

from bot.domain.exchange.comparing import Difference, compare
from bot.domain.exchange.completing import complete, doubts
from bot.domain.exchange.decoding import decode
from bot.domain.exchange.documents import Document, Entry
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.reading import read
from bot.domain.exchange.writing import write
