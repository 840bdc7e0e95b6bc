"""What is done now and then, may take long, and must keep no message waiting."""

from collections.abc import Iterator
from datetime import date
from functools import partial
from pathlib import Path

from slack_sdk import WebClient

from bot import erasures, group_pages
from bot.deps import Deps
from bot.services import backups, retention
from bot.services.upkeep import Upkeep, Work


class Chores(Upkeep):
    """Has a thread of its own; ``folder`` is that of the nightly backups."""

    def __init__(self, deps: Deps, client: WebClient, folder: Path | None) -> None:
        super().__init__(*deps.given)
        self._deps, self._client, self._folder = deps, client, folder
        self._swept_on: date | None = None

    def works(self) -> Iterator[Work]:
        """Yield each thing to do alone."""
        yield partial(group_pages.refresh, self.db, self.clock, self._client)
        yield partial(erasures.finish, self._deps, self._client)
        keeping, today = self._deps.keeping, self.clock().date()
        if today != self._swept_on:
            self._swept_on = today
            yield partial(
                backups.nightly, self.db, self.clock, self._folder, days=keeping.backups
            )
            yield partial(retention.sweep, self.db, self.clock, keeping)
