"""The result of a simulated user's action."""

from dataclasses import dataclass, field

from bot.playground.delivery.courier import Delivery
from bot.playground.records import Json

# Slack's message when a modal submission gets no valid response.
TROUBLE = "We had some trouble connecting. Try again?"


class CannotError(Exception):
    """Slack's client would not allow the action."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """What the user sees: success, an error, or field errors."""

    ok: bool
    error: str | None = None
    text: str | None = None
    errors: dict[str, str] = field(default_factory=dict)
    answer: Json | None = None
    seconds: float = 0.0


def outcome(
    delivery: Delivery,
    *,
    text: str | None = None,
    errors: dict[str, str] | None = None,
) -> Outcome:
    """Convert a delivery into what the user sees."""
    if delivery.acked:
        return Outcome(
            ok=not errors,
            text=text,
            errors=errors or {},
            answer=delivery.answer,
            seconds=delivery.seconds,
        )
    timed_out = delivery.state == "timed_out"
    error = "operation_timeout" if timed_out else "dispatch_failed"
    return Outcome(ok=False, error=error, text=text)
