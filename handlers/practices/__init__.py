"""`/practice`: sharing, editing, listing, reading and deciding on practices."""

from bot.slack.router import Router
from handlers.practices import decisions, follow_ups, long_form, short_form
from handlers.practices import imports as practice_imports
from handlers.practices import queries as practice_queries


def register(on: Router) -> None:
    """Register this feature's listeners."""
    for module in (
        short_form,
        follow_ups,
        long_form,
        practice_imports,
        practice_queries,
        decisions,
    ):
        module.register(on)
