"""What is done now and then, may take long, and must keep no message waiting."""

import threading
from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial
from pathlib import Path

from bot import erasures, group_pages
from bot.deps import Deps
from bot.domain.sigs import Sig
from bot.services import backups, privacy
from bot.services.upkeep import Upkeep, Work


class Chores(Upkeep):
    """Has a thread of its own; ``folder`` is that of the nightly backups."""

    def __init__(self, deps: Deps, folder: Path | None) -> None:
        super().__init__(*deps.given)
        self._deps, self._folder = deps, folder
        self._begun_on: dict[str, date] = {}
        self._turn = threading.Lock()

    def works(self, groups: Sequence[Sig]) -> Iterator[Work]:
        """Yield each thing to do alone."""
        given, keeping = self._deps.given, self._deps.keeping
        back_up = partial(backups.nightly, *given, self._folder, days=keeping.backups)
        for work in (
            *(partial(group_pages.refresh, self._deps, sig) for sig in groups),
            partial(erasures.finish, self._deps),
            partial(self._daily, "backup", back_up),
            partial(self._daily, "sweep", partial(privacy.sweep, *given, keeping)),
        ):
            yield partial(self._in_turn, work)

    def _in_turn(self, work: Work) -> None:
        """Let ``run`` wait for what the thread has begun."""
        with self._turn:
            work()

    def _daily(self, name: str, work: Work) -> None:
        today = self.clock().date()
        if self._begun_on.get(name) != today:
            self._begun_on[name] = today
            work()
