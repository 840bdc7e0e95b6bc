"""Repeats a call that is safe to repeat, for work that happens after the ack."""

import time
from collections.abc import Callable, Collection

from bot.slack import errors

# A single failure is barely noticed, and an outage of ten seconds is still bridged.
_PAUSE_SECONDS = (0.05, 0.1, 0.2, 0.4, 0.8, 1.5, 3.0, 6.0)
_MAX_TOTAL_SECONDS = 130.0  # enough for two rate limit windows


def with_retries[T](call: Callable[[], T], *, also_on: Collection[str] = ()) -> T:
    """Call Slack, retrying after temporary errors and those in ``also_on``.

    Waits as long as a rate limit requires. The last error is raised.
    """
    waited = 0.0
    for pause in _PAUSE_SECONDS:
        try:
            return call()
        except errors.CALL_ERRORS as error:
            wait = max(pause, errors.wait_after(error))
            waited += wait
            may_help = errors.is_temporary(error) or errors.error_code(error) in also_on
            if not may_help or waited > _MAX_TOTAL_SECONDS:
                raise
        time.sleep(wait)
    return call()
