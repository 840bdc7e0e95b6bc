"""Web API: https://docs.slack.dev/reference/methods/blocks.validate."""

from bot.playground import validation
from bot.playground.methods import Args, SlackError
from bot.playground.models import Json


def validate(args: Args) -> Json:
    """Validate blocks or a view; the bot does not use the `message` argument."""
    if ("blocks" in args) == ("view" in args):
        raise SlackError("invalid_arguments", "exactly one of `blocks` and `view`")
    name = "view" if "view" in args else "blocks"
    body = args.json(name)
    try:
        if name == "blocks":
            validation.check_blocks(body)
        else:
            is_home = isinstance(body, dict) and body.get("type") == "home"
            validation.check_view(body, kind="home" if is_home else "modal")
    except SlackError as error:
        faults = [_fault(text, name) for text in error.messages or [error.error]]
        raise SlackError(f"invalid_{name}", errors=faults) from None
    return {}


def _fault(text: str, argument: str) -> Json:
    """Unlike other methods, this one returns objects that point into the argument."""
    message, _, pointer = text.partition(f" [json-pointer:/{argument}")
    return {
        "code": "failed_constraint",
        "message": message,
        "pointer": pointer.removesuffix("]"),
    }
