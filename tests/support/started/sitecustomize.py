"""Startup hook that continues the test's simulated time in a subprocess.

``MOMENT`` holds a Unix timestamp and the matching reading of the monotonic clock, which
all processes on a machine share.
"""

import os
import sys
from time import monotonic

# The library imports pytest for its plugin, which is slower than importing the bot.
sys.modules["pytest"] = None
import time_machine  # noqa: E402

del sys.modules["pytest"]

moment, then = map(float, os.environ["MOMENT"].split())
time_machine.travel(moment + monotonic() - then).start()
