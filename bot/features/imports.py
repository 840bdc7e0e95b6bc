"""Uploaded files, pasted text and spreadsheets."""

from bot.features.base import Feature
from handlers.imports import agendas as agendas_handlers
from handlers.imports import practices as practices_handlers
from handlers.imports import reimport as reimport_handlers
from handlers.imports import spreadsheets as spreadsheets_handlers
from handlers.imports import uploads

FEATURE = Feature(
    listeners=(
        reimport_handlers.bind,
        spreadsheets_handlers.bind,
        uploads.bind,
        agendas_handlers.bind,
        practices_handlers.bind,
    ),
)
