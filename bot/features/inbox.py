"""The chair's inbox of pending decisions."""

from bot.domain.common.permissions import Permission
from bot.features.base import Feature
from handlers import inbox as inbox_handlers
from templates.common.help import HelpLine

FEATURE = Feature(
    listeners=(inbox_handlers.register,),
    help=(
        HelpLine(
            "/practice review",
            "list practices waiting for your decision or review",
            Permission.REVIEW_PRACTICE,
        ),
    ),
)
