"""Scheduling meetings and series, their agendas and their reminders."""

from calendar import month_name
from collections.abc import Callable
from functools import partial

from bot.domain.common import command_words as say
from bot.domain.common.clock import Clock
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.group.models import Sig
from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import ReminderStage
from bot.domain.meetings.views import MeetingView
from bot.features.base import Feature, MessageRenderer, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.group.unit_of_work import MessageLoader
from bot.services.meetings import calendars, rsvps
from bot.services.meetings import queries as meeting_queries
from bot.services.meetings import reminders as meeting_reminders
from bot.services.scheduling import agendas, creation
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import notifications as meeting_notifications
from handlers.scheduling import agendas as agendas_handlers
from handlers.scheduling import checks as meeting_checks
from handlers.scheduling import meetings as meetings_handlers
from storage.common.database import Database
from templates.common.messages import Post
from templates.meetings import calendars as calendar_views
from templates.scheduling import agendas as agenda_views
from templates.scheduling import messages as meeting_messages


def _meeting(
    view: Callable[[MeetingView], Post],
    find: MessageLoader[Meeting] = meeting_notifications.load_announcement,
) -> MessageRenderer:
    def render(db: Database, message: OutboxMessage) -> Post | None:
        meeting = find(db, message)
        return (
            view(meeting_queries.card_view(db, message.sig_id, meeting))
            if meeting
            else None
        )

    return render


def _invitation(view: Callable[[MeetingView], Post]) -> MessageRenderer:
    def render(db: Database, message: OutboxMessage) -> Post | None:
        card = _meeting(view)(db, message)
        agenda = agendas.load_agenda(db, message) if card else None
        if card is None or agenda is None:
            return card
        outline = agenda_views.outline(agenda)
        return meeting_messages.with_outline(card, agenda.meeting, outline)

    return render


def _reminder(db: Database, message: OutboxMessage) -> Post | None:
    reminder = meeting_reminders.load_reminder(db, message)
    if reminder is None:
        return None
    if reminder.stage in {ReminderStage.CALL, ReminderStage.NOW}:
        return meeting_messages.reminder(reminder)
    agenda = agendas.load_agenda(db, message)
    if reminder.stage is ReminderStage.SOON:
        outline = agenda_views.outline(agenda) if agenda else ""
        return meeting_messages.reminder(reminder, outline)
    if agenda is None:
        return None
    return meeting_messages.agenda(reminder, agenda_views.posted(agenda))


def _extend_series(db: Database, clock: Clock, sig: Sig) -> None:
    with db.begin() as session:
        creation.top_up(session, sig.id, clock())


# "add EHDS to the agenda" and "add @Anna" are not about a new meeting.
_NO_OTHER_SUBJECT = r"(?!<@|.*\b(?:agenda(?!:)|calendar|guest|notes?|to meeting)\b)"
_SHIFT = r"(?:\d+|an?|one|two) (?:min|minute|hour|day|week)s? (?:later|earlier)$"
_COMMANDS = (
    Command(
        "/meeting next",
        handler=meetings_handlers.show_command,
        takes=Takes.NUMBER,
        use_case=meeting_queries.show,
        help="show the next meeting",
        rank=1,
        button="Next meeting",
        intents=(IntentSpec(Effect.READS, "Show {meeting}", arguments="[{M}]"),),
    ),
    Command(
        "/meeting agenda",
        handler=agendas_handlers.agenda_command,
        takes=Takes.NUMBER_AND_TOPIC,
        wordings=[
            Wording("agenda, agenda item, topic", after=f"{say.CREATE}, {say.CHANGE}"),
            Wording("agenda add, agenda add item, agenda add topic, agenda propose"),
            Wording("add point, add item", ":"),
            Wording("agenda show, agenda list, agenda edit", say.END),
        ],
        use_case=agendas.get_agenda,
        help="show the next meeting's agenda",
        rank=3,
        button="View agenda",
        intents=(
            IntentSpec(Effect.READS, "Show the agenda[ of {M}]", arguments="[{M}]"),
        ),
        check=meeting_checks.check_exists,
    ),
    Command(
        "/meeting schedule",
        handler=meetings_handlers.schedule_command,
        wordings=[
            Wording(
                f"{say.CREATE}, book, plan, set up, setup, organise", _NO_OTHER_SUBJECT
            )
        ],
        use_case=creation.schedule,
        help="schedule a meeting or a series",
        rank=4,
        button="Schedule a meeting",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Schedule a meeting[ about “{text}”][ for {when}][ in {place}]"
                "[ ({minutes} min)]",
                arguments="[in {place}, ][{when}][, {minutes} min][ about {text}]"
                "[ {url}]",
            ),
        ),
    ),
    Command(
        "/meeting list",
        handler=meetings_handlers.list_command,
        wordings=[
            Wording(f"{say.LIST}, upcoming", say.END, after="list, show"),
            Wording(
                "past, last, previous, history",
                say.END,
                after="list, show",
                adds="past",
            ),
            Wording("cancelled", say.END, after="show", adds="cancelled"),
            Wording("list", r"\S+ \S", is_free_text=True),
            Wording(
                "list",
                rf"(?P<skip>{'|'.join(month_name[1:])}|20\d\d)$",
                note="These are all upcoming meetings.",
            ),
        ],
        use_case=meeting_queries.list_meetings,
        help="list upcoming meetings; add `past` or `cancelled` for the others",
        rank=5,
        button="List meetings",
        intents=(
            IntentSpec(Effect.READS, "Show upcoming meetings"),
            IntentSpec(
                Effect.READS,
                "Show past meetings",
                arguments="past",
                name="/meeting list past",
            ),
            IntentSpec(
                Effect.READS,
                "Show cancelled meetings",
                arguments="cancelled",
                name="/meeting list cancelled",
            ),
        ),
    ),
    Command(
        "/meeting show",
        "M-4",
        handler=meetings_handlers.show_command,
        takes=Takes.NUMBER,
        wordings=[
            Wording("", say.END),
            Wording(f"{say.SHOW}, status"),
            Wording(
                "invite, add", "<@", note="All members are invited to every meeting."
            ),
        ],
        use_case=meeting_queries.show,
        help="show its details",
        rank=6,
        button="View meeting",
        intents=(IntentSpec(Effect.READS, "Show {M}", arguments="{M}"),),
    ),
    Command(
        "/meeting move",
        "M-4",
        handler=meetings_handlers.move_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[
            Wording(say.POSTPONE, say.BY_PERIOD, request="postpone meeting {}"),
            Wording(say.POSTPONE, _SHIFT, request="move meeting {}"),
            Wording("location", after=say.CHANGE, adds="location"),
            Wording("rename", adds="title"),
            Wording(f"{say.CHANGE}, {say.POSTPONE}"),
        ],
        aliases=("change",),
        use_case=scheduling_commands.reschedule,
        help="reschedule a meeting, or the rest of its series",
        button="Reschedule",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Reschedule {meeting}[ to {when}]",
                arguments="[{M} ][to {when}]",
            ),
            IntentSpec(
                Effect.CHANGES,
                "Hold {meeting} {place}",
                arguments="[{M} ]{place}",
                name="/meeting place",
            ),
        ),
        check=meeting_checks.check_editable,
    ),
    Command(
        "/meeting reminders",
        handler=meetings_handlers.reminders_command,
        takes=Takes.NUMBER_AND_TOPIC,
        wordings=[
            Wording("remind, reminder, reminders", "me |.*before", after=say.CHANGE)
        ],
    ),
    Command(
        "/meeting link",
        "M-4",
        handler=meetings_handlers.link_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording("link, zoom link, teams link", after=f"add, {say.CHANGE}")],
        use_case=scheduling_commands.set_link,
        help="set the join link for the whole series",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Set the join link of {meeting}[ to {url}]",
                arguments="[{M} ][{url}]",
            ),
        ),
        check=meeting_checks.check_editable,
    ),
    Command(
        "/meeting cancel",
        "M-4",
        handler=meetings_handlers.cancel_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording(f"{say.REMOVE}, call off")],
        use_case=scheduling_commands.cancel,
        help="cancel a meeting",
        intents=(
            IntentSpec(
                Effect.DESTROYS, "Cancel {meeting}", arguments="[{M}][ because {text}]"
            ),
        ),
        check=meeting_checks.check_editable,
    ),
    Command(
        "/meeting reopen",
        "M-4",
        handler=meetings_handlers.reopen_command,
        takes=Takes.NUMBER,
        wordings=[Wording("restore")],
        use_case=scheduling_commands.reopen,
        help="restore a cancelled meeting",
        intents=(IntentSpec(Effect.CHANGES, "Restore {meeting}", arguments="[{M}]"),),
        check=meeting_checks.check_restore,
    ),
    Command(
        "/meeting agenda",
        "Licence of the paper",
        use_case=agendas.propose,
        help="propose an agenda item; put M-5 first to choose the meeting",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Propose “{text}”[ ({minutes} min)] for {meeting}",
                arguments="[{M} ]{text}[, {minutes} min]",
                name="/meeting agenda …",
            ),
        ),
    ),
)
_series = partial(renderer, meeting_notifications.load_series)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        meetings_handlers.bind,
        agendas_handlers.bind,
    ),
    renderers={
        MessageKind.MEETING_ANNOUNCED: _invitation(meeting_messages.announced),
        MessageKind.MEETING_NUDGE: _meeting(
            meeting_messages.rsvp_reminder, rsvps.load_nudge
        ),
        MessageKind.MEETING_MOVED: _invitation(meeting_messages.moved),
        MessageKind.MEETING_CHANGED: _invitation(meeting_messages.changed),
        MessageKind.MEETING_REOPENED: _invitation(meeting_messages.reopened),
        MessageKind.MEETING_CANCELLED: _meeting(meeting_messages.cancelled),
        MessageKind.MEETING_HOLIDAY: renderer(
            meeting_notifications.load_holiday_question,
            meeting_messages.holiday_question,
        ),
        MessageKind.SERIES_ANNOUNCED: _series(meeting_messages.series),
        MessageKind.SERIES_ENDED: _series(meeting_messages.series_ended),
        MessageKind.MEETING_REMINDER: _reminder,
        MessageKind.MEETING_EMAIL_REMINDER: _reminder,
        MessageKind.MEETING_LINK_MISSING: renderer(
            meeting_reminders.load_missing_link, meeting_messages.missing_link
        ),
        MessageKind.MEETING_FILE_NOTE: renderer(
            calendars.load_note, calendar_views.note
        ),
        MessageKind.AGENDA_PROPOSED: renderer(
            agendas.load_proposals, agenda_views.proposals
        ),
    },
    updates={
        MessageKind.MEETING_ANSWERS: rsvps.load_original,
        MessageKind.MEETING_OVERTAKEN: meeting_notifications.superseded_message,
    },
    group_jobs=(
        _extend_series,
        lambda db, clock, sig: meeting_reminders.plan_all(db, clock, [sig]),
    ),
)
