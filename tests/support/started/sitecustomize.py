"""Python runs this first in a process that a test starts: time goes on as it was there.

``MOMENT`` holds seconds since 1970, and what the monotonic clock said then; all
processes of a machine share that clock.
"""

import os
import sys
from time import monotonic

# The library offers pytest a plugin, and to import pytest takes longer than the bot.
sys.modules["pytest"] = None
import time_machine  # noqa: E402

del sys.modules["pytest"]

moment, then = map(float, os.environ["MOMENT"].split())
time_machine.travel(moment + monotonic() - then).start()
