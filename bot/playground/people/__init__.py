"""Simulated users who read, type, click and fill in forms."""

from bot.playground.people.interactions import Interactor
from bot.playground.people.markup import encode, extract_tables, rich_text
from bot.playground.people.outcome import ActionOutcome, ClientRefusalError, outcome
from bot.playground.people.user import SimulatedUser
