"""Meetings once they exist: calendars, RSVPs and attendance."""

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.features.base import Feature
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.meetings import attendance, calendars, feeds, guests, rsvps
from bot.services.minutes import live
from handlers.meetings import attendance as attendance_handlers
from handlers.meetings import calendars as calendars_handlers
from handlers.meetings import rsvps as rsvps_handlers
from handlers.scheduling import checks as meeting_checks

_COMMANDS = (
    Command(
        "/meeting rsvp",
        handler=rsvps_handlers.rsvp_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[
            Wording("attendees, participants, who is coming"),
            Wording("accept", say.END, adds="yes"),
            Wording("decline", say.END, adds="no"),
        ],
        use_case=rsvps.answer,
        help="reply to the invitation and see who's attending",
        rank=2,
        button="View replies",
        intents=(
            IntentSpec(
                Effect.READS, "Reply or see who's attending[ {M}]", arguments="[{M}]"
            ),
            IntentSpec(
                Effect.CHANGES,
                "{replying} {meeting}",
                arguments="{M} {reply}",
                name="/meeting reply",
            ),
        ),
        check=meeting_checks.check_exists,
    ),
    Command(
        "/meeting attendance",
        "M-4",
        handler=attendance_handlers.attendance_command,
        takes=Takes.NUMBER,
        aliases=("attend",),
        use_case=attendance.get_sheet,
        help="see who attended; the chair or secretariat can record it",
        intents=(
            IntentSpec(Effect.READS, "Show who attended[ {M}]", arguments="[{M}]"),
        ),
    ),
    Command(
        "/meeting calendar",
        handler=calendars_handlers.calendar_command,
        takes=Takes.NUMBER,
        wordings=[
            Wording("ics, ical, add to calendar"),
            Wording("add to outlook, add to my outlook", "$"),
        ],
        use_case=feeds.open_feed,
        help="get your personal link to subscribe to all meetings",
        intents=(
            IntentSpec(
                Effect.READS, "Add meetings to your calendar", arguments="[{M}]"
            ),
        ),
    ),
    Command(
        "/meeting calendar",
        "M-4",
        use_case=calendars.request_named_file,
        help="download a meeting as a calendar file",
    ),
    Command(
        "/meeting guests",
        handler=calendars_handlers.guests_command,
        wordings=[Wording("invite", r".*\w@")],
        use_case=guests.list_guests,
        help="manage guests without Slack, who are invited by email",
        intents=(IntentSpec(Effect.READS, "Invite a guest by email"),),
    ),
    Command(
        "/meeting remind",
        handler=rsvps_handlers.remind_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording("send reminder", say.END)],
        use_case=rsvps.remind,
        help=(
            "remind the clusters that haven't replied; add `everyone` to post in "
            "the channel too"
        ),
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Send a reminder about {meeting}[ to {audience}]",
                arguments="[{M} ]{audience}",
            ),
        ),
        check=meeting_checks.check_editable,
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        calendars_handlers.bind,
        rsvps_handlers.bind,
        attendance_handlers.bind,
    ),
    group_jobs=(live.close_past,),
)
