"""Action items and their reminders."""

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services import actions
from bot.services.actions import commands as action_commands
from bot.services.actions import common as action_common
from bot.services.actions import jobs
from bot.services.actions import notifications as action_notifications
from bot.services.actions import queries as action_queries
from handlers import actions as actions_handlers
from templates.actions import confirmations as action_answers
from templates.actions import create_modal as action_views
from templates.actions import reminders as action_reminders

FEATURE = Feature(
    listeners=(actions_handlers.register,),
    renderers={
        MessageKind.ACTION_RECORDED: renderer(
            actions.load_announcement, action_views.announcement
        ),
        MessageKind.ACTION_REFRESH: renderer(
            actions.load_announcement, action_views.announcement
        ),
        MessageKind.ACTION_CHANGED: renderer(
            action_commands.load_notification, action_answers.notice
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
)
