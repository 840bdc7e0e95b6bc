"""Taking part by email."""

from bot.features.base import Feature
from bot.services.email import notifications as email_notifications
from handlers import email as email_handlers
from templates.common.help import HelpLine

FEATURE = Feature(
    listeners=(email_handlers.register,),
    jobs=(email_notifications.enqueue_due,),
    help=(HelpLine("/sig mail", "take part by email", rank=6),),
)
