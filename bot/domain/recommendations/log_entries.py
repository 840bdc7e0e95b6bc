"""The decisions that the bot logs for a recommendation.

Only their stored text tells them from decisions that people worded, so it never
changes.
"""

from bot.domain.common.typed_keys import TypedKey


class AdoptionEntry(TypedKey, template="R-{number} is adopted: {title}"):
    """The text of the decision that adopts a recommendation."""

    number: int
    title: str


class ReopeningEntry(TypedKey, template="R-{number} is reopened: {title}"):
    """The text of the decision that reverses an adoption."""

    number: int
    title: str
