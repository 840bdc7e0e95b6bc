"""Periodic jobs: extend meeting series, plan reminders and expire old data."""

import random
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial

from bot.domain.clock import Clock
from bot.domain.sigs import Sig
from bot.services import calls, holding, letters, outbox, practices, unsent
from bot.services.actions import reminding as actions
from bot.services.meetings import reminding, scheduling
from bot.services.recommendations import rounds
from bot.services.whitepaper import importing
from storage import sigs
from storage.database import Database

Work = Callable[[], object]
GROUPS_IN_A_ROUND = 20


@dataclass(slots=True)
class Upkeep:
    """Yields the periodic jobs at most once per ``every``, however often it is polled.

    Groups are processed in batches, so that a round never delays messages for long.
    """

    db: Database
    clock: Clock
    every: timedelta = timedelta(seconds=30)
    done_at: datetime | None = None
    waiting: list[int] = field(default_factory=list)

    def when_due(self) -> Iterator[Work]:
        """Yield the jobs if the interval has passed or the clock was set back."""
        now = self.clock()
        if self.done_at and self.done_at <= now < self.done_at + self.every:
            return
        self.done_at = now
        with self.db.read() as session:
            if not self.waiting:
                self.waiting = [*sigs.ids(session)]
                # So that several processes, or a restarted one, begin with different
                # groups.
                random.shuffle(self.waiting)
            groups = sigs.all_sigs(session, self.waiting[:GROUPS_IN_A_ROUND])
        del self.waiting[:GROUPS_IN_A_ROUND]
        yield from self.works(groups)

    def works(self, groups: Sequence[Sig]) -> Iterator[Work]:
        """Yield each job separately, so that one failure does not block the others."""
        context = self.db, self.clock
        for sig in groups:
            yield partial(holding.close_past, *context, sig)
            yield partial(self._top_up, sig.id)
            for plan in (reminding.plan_all, actions.plan_all, calls.plan_all):
                yield partial(plan, *context, [sig])
        yield partial(practices.ask_all, *context)
        yield partial(letters.plan_all, *context)
        yield partial(rounds.count_what_is_over, *context)
        yield partial(importing.forget_old, *context)
        yield partial(unsent.forget_old, *context)
        yield partial(outbox.miss_what_waits_too_long, self.db, self.clock())

    def run(self) -> None:
        """Run all jobs now, for all groups."""
        with self.db.read() as session:
            groups = sigs.all_sigs(session)
        for work in self.works(groups):
            work()

    def _top_up(self, sig_id: int) -> None:
        with self.db.begin() as session:
            scheduling.top_up(session, sig_id, self.clock())
