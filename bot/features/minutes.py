"""Live meetings, notes and minutes."""

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.meetings import reminders as meeting_reminders
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import documents, live, withdrawals
from bot.services.minutes.notes import drafts
from handlers.minutes import approval as approval_handlers
from handlers.minutes import live as live_handlers
from handlers.minutes import withdrawals as withdrawal_handlers
from templates.minutes import blank, notes, requests
from templates.minutes import live as live_views
from templates.minutes import messages as minutes_messages
from templates.minutes import withdrawals as withdrawal_views

# The minutes have a button for each of these.
_MINUTES_VERBS = (
    f"{say.CREATE}, {say.SHOW}, {say.CHANGE}, {say.PRODUCE}, {say.IMPORT}, "
    f"{say.EXPORT}, send, share, post, publish, approve, write, paste"
)
_COMMANDS = (
    Command(
        "/meeting start",
        handler=live_handlers.start_command,
        takes=Takes.NUMBER_AND_TEXT,
        use_case=live.start,
        help="optional: open a thread for notes during the meeting",
        intents=(
            IntentSpec(Effect.CHANGES, "Start the meeting now", arguments="[{M}]"),
        ),
        check=live_handlers.check_start,
    ),
    Command(
        "/meeting note",
        "Estonia shows the figures",
        handler=live_handlers.note_command,
        use_case=live.add_note,
        help="add a note; leave out the text to open a form",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Add “{text}” to the meeting notes",
                arguments="{text}",
                name="/meeting note …",
            ),
        ),
        check=live_handlers.check_note,
    ),
    Command(
        "/meeting end",
        handler=live_handlers.end_command,
        takes=Takes.NUMBER_AND_TEXT,
        use_case=live.end,
        help="optional: close that thread",
        intents=(
            IntentSpec(Effect.DESTROYS, "End the meeting now", arguments="[{M}]"),
        ),
        check=live_handlers.check_end,
    ),
    Command(
        "/meeting template",
        handler=approval_handlers.template_command,
        takes=Takes.NUMBER,
        wordings=[
            Wording(
                "template, minutes template, word template",
                after=f"{say.SHOW}, {say.CREATE}, {say.EXPORT}, send",
            )
        ],
        use_case=documents.get_template,
        intents=(
            IntentSpec(
                Effect.READS, "Send the minutes template[ for {M}]", arguments="[{M}]"
            ),
        ),
    ),
    Command(
        "/meeting minutes",
        "M-4",
        handler=approval_handlers.minutes_command,
        takes=Takes.NUMBER_AND_TOPIC,
        wordings=[
            Wording("minutes send, minutes approve, minutes edit, upload", say.END),
            Wording("minutes, notes, summary", after=_MINUTES_VERBS),
        ],
        use_case=live.get_record,
        help="read, post or withdraw the minutes",
        button="View minutes",
        intents=(
            IntentSpec(Effect.READS, "Show the minutes[ of {M}]", arguments="[{M}]"),
        ),
    ),
)
_channel_post = renderer(minutes_commands.load_message, minutes_messages.channel_post)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        live_handlers.bind,
        approval_handlers.bind,
        withdrawal_handlers.bind,
    ),
    renderers={
        MessageKind.MINUTES_MISSING: renderer(
            meeting_reminders.load_missing_minutes, requests.minutes_request
        ),
        MessageKind.MINUTES_TEMPLATE: renderer(
            documents.load_template_notice, blank.notice
        ),
        MessageKind.MINUTES_EMAIL: renderer(
            documents.load_posted, minutes_messages.email
        ),
        MessageKind.MEETING_STARTED: renderer(
            live.load_started, live_views.thread_header
        ),
        MessageKind.MEETING_ENDED: renderer(
            live.load_ended, live_views.closing_summary
        ),
        MessageKind.MEETING_NOTE: renderer(live.load_note, live_views.thread_note),
        MessageKind.NOTES_FORWARDED: renderer(drafts.load_forwarded, notes.forwarded),
        MessageKind.MINUTES_CIRCULATED: _channel_post,
        MessageKind.MINUTES_WITHDRAWN: renderer(
            withdrawals.load_correction, withdrawal_views.correction
        ),
        MessageKind.MINUTES_CORRECTED: renderer(
            minutes_commands.load_answered, minutes_messages.suggestion_answered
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
)
