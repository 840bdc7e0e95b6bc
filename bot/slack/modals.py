"""Chains a submitted modal to the next one.

Slack does not reliably open a modal with the trigger of one that was just submitted: on
phones the call succeeds and nothing appears. The next modal therefore has to be the
response to the submission (``response_action: update``).
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from slack_bolt import Args
from slack_sdk.models.views import View

_collected: ContextVar[list[View] | None] = ContextVar("modals", default=None)


@contextmanager
def collecting() -> Iterator[list[View]]:
    """Collect what this thread wants to show in a modal, instead of opening one."""
    views: list[View] = []
    token = _collected.set(views)
    try:
        yield views
    finally:
        _collected.reset(token)


def is_collecting() -> bool:
    """Whether a submission is waiting for the modal that follows it."""
    return _collected.get() is not None


def collect(view: View) -> bool:
    """Hand a modal to the waiting submission; False if there is none."""
    views = _collected.get()
    if views is not None:
        views.append(view)
    return views is not None


def can_open(args: Args) -> bool:
    """Whether this request has a trigger that opens a modal."""
    is_submission = args.request.body.get("type") == "view_submission"
    return bool(args.body.get("trigger_id")) and not is_submission
