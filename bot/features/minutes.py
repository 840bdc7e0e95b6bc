"""Live meetings, notes and minutes."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services.meetings import reminders as meeting_reminders
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import live, withdrawals
from bot.services.minutes.notes import drafts
from handlers.minutes import approval as approval_handlers
from handlers.minutes import live as live_handlers
from handlers.minutes import withdrawals as withdrawal_handlers
from templates.common.help import HelpLine
from templates.minutes import live as live_views
from templates.minutes import messages as minutes_messages
from templates.minutes import notes, requests
from templates.minutes import withdrawals as withdrawal_views

FEATURE = Feature(
    listeners=(
        live_handlers.register,
        approval_handlers.register,
        withdrawal_handlers.register,
    ),
    renderers={
        MessageKind.MINUTES_MISSING: renderer(
            meeting_reminders.load_missing_minutes, requests.minutes_request
        ),
        MessageKind.MEETING_STARTED: renderer(
            live.load_started, live_views.thread_header
        ),
        MessageKind.MEETING_CLOSED: renderer(live.load_ended, live_views.thread_header),
        MessageKind.MEETING_ENDED: renderer(
            live.load_ended, live_views.closing_summary
        ),
        MessageKind.MEETING_NOTE: renderer(live.load_note, live_views.thread_note),
        MessageKind.MEETING_NOTE_REFRESH: renderer(
            live.load_note, live_views.thread_note
        ),
        MessageKind.NOTES_FORWARDED: renderer(drafts.load_forwarded, notes.forwarded),
        MessageKind.MINUTES_CIRCULATED: renderer(
            minutes_commands.load_message, minutes_messages.channel_post
        ),
        MessageKind.MINUTES_REFRESH: renderer(
            minutes_commands.load_message, minutes_messages.channel_post
        ),
        MessageKind.MINUTES_WITHDRAWN: renderer(
            withdrawals.load_correction, withdrawal_views.correction
        ),
        MessageKind.MINUTES_CORRECTION: renderer(
            minutes_commands.load_correction, minutes_messages.correction
        ),
    },
    updates={
        MessageKind.MEETING_CLOSED: live.thread_message,
        MessageKind.MEETING_NOTE_REFRESH: live.note_message,
        MessageKind.MINUTES_REFRESH: minutes_commands.circulated_message,
    },
    help=(
        HelpLine(
            "/meeting start",
            "optional: open a thread for notes during the meeting (chair, secretariat)",
            Permission.RUN_MEETING,
        ),
        HelpLine(
            "/meeting note Estonia shows the figures",
            "add a note; leave out the text to open a form",
            Permission.TAKE_NOTES,
        ),
        HelpLine(
            "/meeting end",
            "optional: close that thread (chair, secretariat)",
            Permission.RUN_MEETING,
        ),
        HelpLine(
            "/meeting minutes M-4",
            "read, post or withdraw the minutes",
            Permission.READ_MINUTES,
        ),
    ),
)
