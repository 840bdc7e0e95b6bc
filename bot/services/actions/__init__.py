"""Use cases for action items: creating, updating, listing and reminders."""

from bot.services.actions.common import load_announcement
from bot.services.actions.creation import record
