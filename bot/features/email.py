"""Taking part by email."""

from bot.domain.common.command_words import Takes, Wording
from bot.features.base import Feature
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.email import notifications as email_notifications
from bot.services.email import subscriptions as subscription_service
from handlers import email as email_handlers

_COMMANDS = (
    Command(
        "/sig mail",
        handler=email_handlers.mail_command,
        takes=Takes.NOTHING,
        wordings=[Wording("remove", r"\S*\w@")],
        aliases=("email", "e-mail"),
        use_case=subscription_service.list_subscriptions,
        help="take part by email",
        rank=6,
        intents=(IntentSpec(Effect.READS, "Take part by email"),),
    ),
    Command(
        "/sig invite-by-email",
        handler=email_handlers.invite_command,
        wordings=[
            Wording("invite, add", r"(?:(?-i:[^\sa-z<])\S* ){,3}\S*\w@", after="mail")
        ],
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(email_handlers.bind,),
    jobs=(email_notifications.enqueue_due,),
)
