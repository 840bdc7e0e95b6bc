"""Has Slack validate an example of each kind of message and form.

The tests generate the examples from a fictional group, as arguments for
https://docs.slack.dev/reference/methods/blocks.validate.
"""

import json
import sys
import time
from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import typer
from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.cli.checks import CheckResult
from bot.cli.live import advice
from bot.slack import errors
from bot.slack.retries import with_retries

FILE = Path(__file__).with_name("examples.json")
# At most 240 calls a minute. Slack publishes no limit; its Java SDK allows 600.
_PAUSE_SECONDS = 0.25
_REJECTED = {"invalid_blocks", "invalid_view"}
# One fault in a shared block can fail a hundred examples.
_MAX_NAMES = 3


def load() -> dict[str, Any]:
    """Return the examples by name."""
    return dict(json.loads(FILE.read_text("utf-8")))


def check(client: WebClient, examples: Mapping[str, Any]) -> CheckResult:
    """Validate the examples; those with the same fault share a line."""
    rejected = defaultdict[str, list[str]](list)
    accepted = 0
    failure = None
    label = f"Validating {len(examples)} examples…"
    try:
        with typer.progressbar(examples, label=label, file=sys.stderr) as names:
            for name in names:
                if fault := _first_fault(client, examples[name]):
                    reason, pointer = fault
                    rejected[reason].append(f"{name} at {pointer}")
                else:
                    accepted += 1
                time.sleep(_PAUSE_SECONDS)
    except errors.CALL_ERRORS as error:
        failure = f"The validation stopped early. {advice.for_error(error)}"
    lines = [_describe(reason, places) for reason, places in rejected.items()]
    if rejected:
        lines.append(advice.REPORT)
    if failure:
        lines.append(failure)
    outcome = "unfinished" if failure else f"{accepted} of {len(examples)} accepted"
    title = f"Validate messages and forms ({outcome})"
    return CheckResult(title, "\n    ".join(lines) or None)


def _first_fault(
    client: WebClient, example: Mapping[str, Any]
) -> tuple[str, str] | None:
    """Return why and where Slack rejects an example, if it does."""
    try:
        with_retries(lambda: client.blocks_validate(**example))
    except SlackApiError as error:
        code = errors.error_code(error)
        if code not in _REJECTED:
            raise
        fault, *_ = error.response.get("errors") or [{}]
        return fault.get("message", code), fault.get("pointer") or "/"
    return None


def _describe(reason: str, places: list[str]) -> str:
    more = len(places) - _MAX_NAMES
    rest = f" and {more} more" if more > 0 else ""
    return f"Slack rejected {', '.join(places[:_MAX_NAMES])}{rest}: {reason}"
