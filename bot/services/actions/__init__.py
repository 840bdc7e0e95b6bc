"""Action items: recorded, worked on, shown, and reminded of."""

from bot.services.actions.common import for_message
from bot.services.actions.recording import record
