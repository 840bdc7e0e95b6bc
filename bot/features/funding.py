"""The register of funding schemes."""

from bot.domain.common.permissions import Permission
from bot.features.base import Feature
from handlers import funding as funding_handlers
from templates.common.help import HelpLine

FEATURE = Feature(
    listeners=(funding_handlers.register,),
    help=(
        HelpLine(
            "/sig funding",
            "list funding and market access schemes for companies",
            Permission.READ_GROUP,
        ),
        HelpLine(
            "/sig funding add",
            "add a funding scheme (chair, secretariat, editors)",
            Permission.MANAGE_SCHEMES,
        ),
    ),
)
