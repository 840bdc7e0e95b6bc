"""The result of a simulated user's action."""

from dataclasses import dataclass, field

from bot.playground.delivery.dispatcher import DeliveryAttempt
from bot.playground.models import Json

# Slack's message when a modal submission gets no valid response.
CONNECTION_TROUBLE = "We had some trouble connecting. Try again?"


class ClientRefusalError(Exception):
    """Slack's client would not allow the action."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionOutcome:
    """What the user sees: success, an error, or field errors."""

    ok: bool
    error: str | None = None
    text: str | None = None
    errors: dict[str, str] = field(default_factory=dict)
    answer: Json | None = None
    seconds: float = 0.0


def outcome(
    delivery: DeliveryAttempt,
    *,
    text: str | None = None,
    errors: dict[str, str] | None = None,
) -> ActionOutcome:
    """Convert a delivery into what the user sees."""
    if delivery.acked:
        return ActionOutcome(
            ok=not errors,
            text=text,
            errors=errors or {},
            answer=delivery.answer,
            seconds=delivery.seconds,
        )
    timed_out = delivery.state == "timed_out"
    error = "operation_timeout" if timed_out else "dispatch_failed"
    return ActionOutcome(ok=False, error=error, text=text)
