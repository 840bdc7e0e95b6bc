"""Runs `convenor run` from a given checkout, with short leases and a log file."""

import os
import runpy
import sys
from datetime import timedelta
from functools import partial

sys.path.insert(0, sys.argv.pop())
os.dup2(os.open("bots.log", os.O_CREAT | os.O_APPEND | os.O_WRONLY), 2)

from bot import app  # noqa: E402 - from that checkout

app.build = partial(app.build, lease=timedelta(seconds=6))
app.TICK_SECONDS = 1
# The entry point is the same in every version; the modules behind it are not.
runpy.run_module("bot", run_name="__main__")
