"""Action items and their reminders."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services import actions
from bot.services.actions import commands as action_commands
from bot.services.actions import common as action_common
from bot.services.actions import jobs
from bot.services.actions import notifications as action_notifications
from bot.services.actions import queries as action_queries
from handlers import actions as actions_handlers
from templates.actions import confirmations as action_confirmations
from templates.actions import create_modal
from templates.actions import reminders as action_reminders
from templates.common.help import HelpLine

FEATURE = Feature(
    listeners=(actions_handlers.register,),
    renderers={
        MessageKind.ACTION_RECORDED: renderer(
            actions.load_announcement, create_modal.announcement
        ),
        MessageKind.ACTION_REFRESH: renderer(
            actions.load_announcement, create_modal.announcement
        ),
        MessageKind.ACTION_CHANGED: renderer(
            action_commands.load_notification, action_confirmations.notice
        ),
        MessageKind.ACTIONS_ASSIGNED: renderer(
            action_notifications.load_assignments, action_reminders.assigned
        ),
        MessageKind.ACTIONS_CARRIED: renderer(
            action_queries.load_escalation, action_reminders.carried_over
        ),
        MessageKind.ACTIONS_TO_ASSIGN: renderer(
            action_queries.load_unowned, action_reminders.to_assign
        ),
        MessageKind.ACTION_REMINDER: renderer(
            action_notifications.load_reminder, action_reminders.reminder
        ),
        MessageKind.ACTION_REMINDER_REFRESH: renderer(
            action_notifications.load_reminder, action_reminders.reminder
        ),
    },
    updates={
        MessageKind.ACTION_REMINDER_REFRESH: action_notifications.load_original,
        MessageKind.ACTION_REFRESH: action_common.recorded_message,
    },
    group_jobs=(lambda db, clock, sig: jobs.plan_all(db, clock, [sig]),),
    help=(
        HelpLine(
            "/action",
            "add an action item with a form, or in one line, such as `/action Anna to "
            "send the slides by 26 January`; you can check it before it's saved",
            Permission.RECORD_ACTION,
        ),
        HelpLine(
            "/action mine",
            "list your own and your cluster's actions",
            Permission.READ_ACTIONS,
        ),
        HelpLine(
            "/action list",
            "list open actions; add `overdue`, `all`, `meeting M-4`, or `cluster` and "
            "a name",
            Permission.READ_ACTIONS,
        ),
        HelpLine(
            "/action show A-13",
            "show an action and where it came from",
            Permission.READ_ACTIONS,
        ),
        HelpLine(
            "/action done A-13",
            "mark it as done; you can add a link or a comment as evidence",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action start A-13", "mark it as in progress", Permission.WORK_ACTION
        ),
        HelpLine(
            "/action reopen A-13",
            "reopen a completed or cancelled action",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action take A-13",
            "assign an action without an owner to yourself",
            Permission.RECORD_ACTION,
        ),
        HelpLine(
            "/action assign A-13",
            "assign it to an @person or a cluster",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action due A-13 next Friday",
            "change the due date; `none` removes it",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action snooze A-13 in a week",
            "pause its reminders until that day",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action block A-13",
            "mark it as blocked and say why; I'll notify the chair and secretariat",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action unblock A-13",
            "mark it as no longer blocked",
            Permission.WORK_ACTION,
        ),
        HelpLine(
            "/action cancel A-13", "cancel it and give a reason", Permission.WORK_ACTION
        ),
        HelpLine(
            "/action link A-13 D-4",
            "link it to a decision, meeting, practice or section",
            Permission.WORK_ACTION,
        ),
        HelpLine("/action unlink A-13 D-4", "remove that link", Permission.WORK_ACTION),
        HelpLine(
            "/action export",
            "download actions as a spreadsheet and JSON; takes the same filters as "
            "`list`",
            Permission.READ_ACTIONS,
        ),
    ),
)
