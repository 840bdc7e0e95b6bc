"""Meetings once they exist: calendars, RSVPs and attendance."""

from bot.features.base import Feature
from bot.services.minutes import live
from handlers.meetings import attendance as attendance_handlers
from handlers.meetings import calendars as calendars_handlers
from handlers.meetings import rsvps as rsvps_handlers

FEATURE = Feature(
    listeners=(
        calendars_handlers.register,
        rsvps_handlers.register,
        attendance_handlers.register,
    ),
    group_jobs=(live.close_past,),
)
