"""Adjustable clocks for tests."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.common.clock import system_clock

from support.factories import NOW


@dataclass
class Clock:
    """A frozen clock that moves only when a test advances it."""

    moment: datetime = NOW

    def __call__(self):
        return self.moment

    def advance(self, **time):
        """Advance the clock by ``days``, ``minutes`` and so on."""
        self.moment += timedelta(**time)


@dataclass
class RunningClock:
    """A clock that runs normally and that a test can also advance."""

    ahead: timedelta = timedelta()

    def __call__(self):
        return system_clock() + self.ahead

    def advance(self, **time):
        """Advance the clock."""
        self.ahead += timedelta(**time)
