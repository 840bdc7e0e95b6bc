"""The chair's inbox of pending decisions."""

from bot.features.base import Feature
from handlers import inbox as inbox_handlers

FEATURE = Feature(
    listeners=(inbox_handlers.register,),
)
