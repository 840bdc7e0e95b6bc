"""Meetings once they exist: calendars, RSVPs and attendance."""

from bot.domain.common.permissions import Permission
from bot.features.base import Feature
from bot.services.minutes import live
from handlers.meetings import attendance as attendance_handlers
from handlers.meetings import calendars as calendars_handlers
from handlers.meetings import rsvps as rsvps_handlers
from templates.common.help import HelpLine

FEATURE = Feature(
    listeners=(
        calendars_handlers.register,
        rsvps_handlers.register,
        attendance_handlers.register,
    ),
    group_jobs=(live.close_past,),
    help=(
        HelpLine(
            "/meeting rsvp",
            "reply to the invitation and see who's attending",
            Permission.ANSWER_MEETING,
            rank=2,
        ),
        HelpLine(
            "/meeting attendance M-4",
            "see who attended; the chair or secretariat can record it",
            Permission.READ_RSVP,
        ),
        HelpLine(
            "/meeting calendar",
            "get your personal link to subscribe to all meetings",
            Permission.READ_MEETINGS,
        ),
        HelpLine(
            "/meeting calendar M-4",
            "download a meeting as a calendar file",
            Permission.READ_MEETINGS,
        ),
        HelpLine(
            "/meeting guests",
            "manage guests without Slack, who are invited by email",
            Permission.INVITE_EXTERNAL,
        ),
        HelpLine(
            "/meeting remind",
            "remind the clusters that haven't replied; add `everyone` to post in the "
            "channel too",
            Permission.SCHEDULE_MEETINGS,
        ),
    ),
)
