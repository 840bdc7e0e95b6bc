"""Action items and their reminders."""

from typing import Any

from bot.domain.actions.drafts import LISTING_VERBS, VERBS
from bot.domain.actions.lists import DUE_PERIOD, ONLY_FILTERS
from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services import actions
from bot.services.actions import commands as action_commands
from bot.services.actions import common as action_common
from bot.services.actions import creation, jobs, nudges
from bot.services.actions import notifications as action_notifications
from bot.services.actions import offers as action_offers
from bot.services.actions import queries as action_queries
from bot.services.group.unit_of_work import load_refreshed
from handlers import actions as actions_handlers
from templates.actions import confirmations as action_confirmations
from templates.actions import create_modal
from templates.actions import reminders as action_reminders

# In "create a survey" and "add Ben to the list", the verb belongs to the task.
_TASK = r"(?!(?:\S+ to )?(?:the|an?|our|their) )"
# So it does in "create survey by Friday".
_NO_OBJECT = r"(?!(?-i:[a-z]+)(?: (?:by|due|for|of|on|about) |$))"
# "start the survey" and "list who is coming" are tasks too.
_NO_NUMBER = r"(?!<@[^>]*> (?:to |for )?\S*\d$)(?:<@[^>]*>|[^\d ]+) +\S"
_NO_FILTER = (
    r"(?:the|an?|our|their|his|her"
    r"|(?:who|what|which|where|how|every|any|each) \S+) \S"
)
_OWNER = r"$|:? ?(?:to )?(?:<@[^>]*>|me|(?-i:[A-Z]\S*+ ?)+)$"


def _operation(words: str, example: str = "A-13", **details: Any) -> Command:
    """Declare a command that changes an existing action item."""
    handler = actions_handlers.operation_command(words.removeprefix("/action "))
    check = actions_handlers.check_action
    details["takes"] = Takes.NUMBER_AND_TEXT
    return Command(words, example, handler=handler, check=check, **details)


_COMMANDS = (
    Command(
        "/action",
        handler=actions_handlers.new_command,
        wordings=[
            Wording("add, new, todo", _TASK),
            Wording("create", _NO_OBJECT + _TASK),
            Wording("assign", r"<@\S+ (?!to #?\d|to A-)\S+ \S"),
            Wording("assign", r"to \D+$", is_free_text=True),
            Wording("remind, ask, tell", r"(?:me|<@[^>]*>) to "),
        ],
        use_case=creation.record,
        help=(
            "add an action item with a form, or in one line, such as `/action Anna "
            "to send the slides by 26 January`; you can check it before it's saved"
        ),
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Create the action item “{text}”",
                arguments="{text}",
                name="/action …",
            ),
        ),
    ),
    Command(
        "/action mine",
        handler=actions_handlers.mine_command,
        takes=Takes.NOTHING,
        wordings=[Wording(say.MINE, say.END)],
        use_case=action_queries.list_actions,
        help="list your own and your cluster's actions",
        button="My actions",
        intents=(
            IntentSpec(Effect.READS, "Show your action items", arguments="[due {due}]"),
        ),
    ),
    Command(
        "/action list",
        handler=actions_handlers.list_command,
        wordings=[
            Wording(
                "last meeting",
                say.END,
                after="list",
                note="These are all open actions. For one meeting, add its number.",
            ),
            # A mention on its own opens the form, with that owner.
            Wording("", f"(?!<@[^>]*>$){ONLY_FILTERS}"),
            Wording(f"{say.SHOW}, ls, overview, status", ONLY_FILTERS),
            Wording("search", r"\S+$", request="/sig search {} in:actions"),
            Wording("due", f"{DUE_PERIOD}$", adds="due"),
            Wording("mine", "due ", adds="mine"),
        ],
        use_case=action_queries.list_actions,
        help=(
            "list open actions; add `overdue`, `all`, an @name, `meeting M-4`, "
            "`due by 1 May`, or `cluster` and a name"
        ),
        button="List actions",
        intents=(
            IntentSpec(
                Effect.READS,
                "Show [{overdue} ]action items",
                arguments=(
                    "[{overdue}][ {mine}][ {M}][ {person}][ cluster {cluster}]"
                    "[ due {due}]"
                ),
            ),
        ),
    ),
    Command(
        "/action remind",
        handler=actions_handlers.remind_command,
        wordings=[
            Wording(f"{say.REMIND}, send reminder", r"(?!me |<@[^>]*> to )"),
            Wording("remind", "me (?!to )", is_free_text=True),
        ],
        use_case=nudges.preview,
        help="remind the owners of overdue actions; or add `A-13` or an @name",
    ),
    Command(
        "/action show",
        "A-13",
        handler=actions_handlers.show_command,
        takes=Takes.NUMBER,
        wordings=[
            Wording("", "<@[^>]*>$"),
            Wording("", say.END),
            Wording(f"{say.SHOW}, {say.CHANGE}, status"),
            Wording("comment, comment on, note", note="Actions don't have comments."),
            Wording(say.FINISH.removeprefix("done, "), f"(?!{say.COMMENT})"),
        ],
        use_case=action_queries.show,
        help="show an action and where it came from",
        button="View action",
        intents=(IntentSpec(Effect.READS, "Show {A}", arguments="{A}"),),
    ),
    _operation(
        "/action done",
        wordings=[
            Wording(say.FINISH, say.COMMENT, after="mark, set, update, status"),
        ],
        use_case=action_commands.complete,
        help="mark it as done; you can add a link or a comment as evidence",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Mark {A} as done[ (“{text}”)]",
                arguments="{A}[ {text}]",
            ),
            IntentSpec(
                Effect.CHANGES,
                "Mark “{text}” as done",
                arguments="{text}",
                name="/action done …",
            ),
        ),
    ),
    _operation(
        "/action start",
        wordings=[
            Wording(
                "started, in progress", say.COMMENT, after="mark, set, update, status"
            )
        ],
        use_case=action_commands.start,
        help="mark it as in progress",
        intents=(
            IntentSpec(Effect.CHANGES, "Mark {A} as in progress", arguments="{A}"),
        ),
    ),
    _operation(
        "/action reopen",
        wordings=[
            Wording("undo, undone, not done, restore", say.COMMENT, after="mark")
        ],
        use_case=action_commands.reopen,
        help="reopen a completed or cancelled action",
        intents=(IntentSpec(Effect.CHANGES, "Reopen {A}", arguments="{A}"),),
    ),
    _operation(
        "/action take",
        wordings=[Wording("claim", say.END)],
        use_case=action_commands.assign_to_self,
        help="assign an action without an owner to yourself",
        intents=(
            IntentSpec(Effect.CHANGES, "Assign {A} to yourself", arguments="{A}"),
        ),
    ),
    _operation(
        "/action assign",
        wordings=[
            Wording(
                "assign, reassign, give, transfer, owner", _OWNER, after=say.CHANGE
            ),
            Wording("move, pass, delegate, hand, hand over, change", "to <@"),
        ],
        use_case=action_commands.assign,
        help="assign it to an @person or a cluster",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Assign {A}[ to {text}]", arguments="{A}[ {text}]"
            ),
        ),
    ),
    _operation(
        "/action due",
        "A-13 next Friday",
        wordings=[
            Wording(say.POSTPONE, say.BY_PERIOD, request="postpone {}"),
            Wording(
                "due, due date, date, deadline", after=f"{say.CHANGE}, {say.POSTPONE}"
            ),
            Wording("new deadline, new due date, new date"),
            Wording(say.POSTPONE),
        ],
        use_case=action_commands.set_due_date,
        help="change the due date; `none` removes it",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Change the due date of {A}[ to {when}]",
                arguments="{A}[ {when}]",
            ),
        ),
    ),
    _operation(
        "/action snooze",
        "A-13 in a week",
        use_case=action_commands.snooze,
        help="pause its reminders until that day",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Snooze {A}[ until {when}]", arguments="{A}[ {when}]"
            ),
        ),
    ),
    _operation(
        "/action block",
        wordings=[Wording("blocked", after="mark")],
        use_case=action_commands.block,
        help=("mark it as blocked and say why; I'll notify the chair and secretariat"),
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Mark {A} as blocked[ (“{text}”)]",
                arguments="{A}[ {text}]",
            ),
        ),
    ),
    _operation(
        "/action unblock",
        use_case=action_commands.unblock,
        help="mark it as no longer blocked",
        intents=(IntentSpec(Effect.CHANGES, "Unblock {A}", arguments="{A}"),),
    ),
    _operation(
        "/action cancel",
        use_case=action_commands.cancel,
        help="cancel it and give a reason",
        intents=(
            IntentSpec(
                Effect.DESTROYS, "Cancel {A}[ (“{text}”)]", arguments="{A}[ {text}]"
            ),
        ),
    ),
    Command(
        "/action confirm-cancel",
        handler=actions_handlers.remove_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording(say.REMOVE)],
    ),
    _operation(
        "/action link",
        "A-13 D-4",
        use_case=action_commands.link,
        help="link it to a decision, meeting, practice or section",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Link {A}[ to {other}]", arguments="{A}[ {other}]"
            ),
        ),
    ),
    _operation(
        "/action unlink",
        "A-13 D-4",
        use_case=action_commands.unlink,
        help="remove that link",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Unlink {A}[ from {other}]", arguments="{A}[ {other}]"
            ),
        ),
    ),
    Command(
        "/action export",
        handler=actions_handlers.export_command,
        wordings=[Wording(say.EXPORT, r"(?:csv|excel)?$")],
        use_case=action_queries.export,
        help=(
            "download actions as a spreadsheet and JSON; takes the same filters as "
            "`list`"
        ),
        intents=(IntentSpec(Effect.READS, "Export the action items"),),
    ),
    # Last, so that the other wordings with these verbs are tried first.
    Command(
        "/action",
        wordings=[
            Wording(", ".join(VERBS), _NO_NUMBER, is_free_text=True),
            Wording(", ".join(LISTING_VERBS), _NO_FILTER, is_free_text=True),
        ],
    ),
)
_reminder = renderer(action_notifications.load_reminder, action_reminders.reminder)
_announcement = renderer(actions.load_announcement, create_modal.announcement)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(actions_handlers.bind,),
    renderers={
        MessageKind.ACTION_RECORDED: _announcement,
        MessageKind.ACTION_CHANGED: renderer(
            action_commands.load_notification, action_confirmations.notice
        ),
        MessageKind.ACTIONS_ASSIGNED: renderer(
            action_notifications.load_assignments, action_reminders.assigned
        ),
        MessageKind.ACTION_OFFERED: renderer(
            action_offers.load_offer, action_reminders.assigned
        ),
        MessageKind.ACTIONS_DUE_REMINDER: renderer(
            action_notifications.load_due, action_reminders.due
        ),
        MessageKind.ACTION_NUDGE: renderer(
            action_notifications.load_nudge, action_reminders.due
        ),
        MessageKind.ACTION_OFFER_REMINDER: renderer(
            action_offers.load_offer, action_reminders.offer_reminder
        ),
        MessageKind.ACTIONS_CARRIED: renderer(
            action_queries.load_escalation, action_reminders.carried_over
        ),
        MessageKind.ACTIONS_TO_MOVE: renderer(
            action_queries.load_due_on_old_day, action_reminders.to_move
        ),
        MessageKind.ACTIONS_TO_ASSIGN: renderer(
            action_queries.load_unowned, action_reminders.to_assign
        ),
        MessageKind.ACTION_REMINDER: _reminder,
    },
    updates={
        MessageKind.ACTION_REMINDER_REFRESH: load_refreshed,
        MessageKind.ACTION_REFRESH: action_common.recorded_message,
    },
    group_jobs=(lambda db, clock, sig: jobs.plan_all(db, clock, [sig]),),
)
