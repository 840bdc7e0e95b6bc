"""The register of funding schemes."""

from bot.features.base import Feature
from handlers import funding as funding_handlers

FEATURE = Feature(
    listeners=(funding_handlers.register,),
)
