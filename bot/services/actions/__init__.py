"""Use cases for action items: creating, updating, listing and reminders."""

from bot.services.actions.common import for_message
from bot.services.actions.creation import record
