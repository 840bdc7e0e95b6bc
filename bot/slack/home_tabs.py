"""Publishes the Home tab when a user opens it and when its content changes.

Slack compares a hash so that a late view never replaces a newer one
(https://docs.slack.dev/reference/methods/views.publish). After a conflict, the data is
reloaded and published again.
"""

import json
import logging
import time
from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.domain.common.clock import Clock
from bot.domain.common.text import digest
from bot.domain.overview.home import HomeScreen
from bot.services.group.members import Origin
from bot.services.overview import home
from bot.slack import errors
from bot.slack.payloads import with_stamp
from bot.slack.workspaces import Workspaces
from bot.worker import BackgroundWorker
from storage.common import epochs
from storage.common.database import Database
from templates.overview.home import page

logger = logging.getLogger(__name__)

# Slack rejects a view if another was published meanwhile, as after two quick clicks.
_MAX_ATTEMPTS = 4
_RELOAD_PAUSES = (0.1, 0.3)
# Tier 4 allows a hundred calls a minute; users' clicks take priority.
_TABS_PER_ROUND = 6
_PAUSE_SECONDS = 5.0
_HASH_CONFLICT = "hash_conflict"


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeTabs:
    """Publishes Home tabs in one workspace."""

    db: Database
    clock: Clock
    client: WebClient

    def show(
        self, origin: Origin, *, seen: str | None = None, notice: str = ""
    ) -> bool:
        """Publish a user's Home tab; return whether that succeeded.

        If Slack cannot be reached, the background refresh retries. ``seen`` is the hash
        that Slack has just reported for the current view. ``notice`` is escaped mrkdwn,
        shown at the top until the next update.
        """
        screen = home.screen(self.db, self.clock, origin=origin)
        shown_hash = seen or _hash_of(screen)
        try:
            return self._publish(origin, screen, shown_hash, notice=notice)
        except errors.CALL_ERRORS as error:
            logger.warning("The Home tab was not published: %s", type(error).__name__)
            return False

    def refresh(self, origin: Origin) -> HomeScreen | None:
        """Republish a user's Home tab if its content has changed.

        Returns:
            The screen, if it was already up to date.
        """
        screen = home.screen(self.db, self.clock, origin=origin)
        if _is_shown(screen):
            return screen
        self._publish(origin, screen, _hash_of(screen))
        return None

    def _publish(
        self,
        origin: Origin,
        screen: HomeScreen,
        shown_hash: str | None,
        *,
        notice: str = "",
    ) -> bool:
        with self.db.read() as session:
            stamp = epochs.lineage(session).token
        for _ in range(_MAX_ATTEMPTS):
            view = _view(screen, notice)
            try:
                response = self.client.views_publish(
                    user_id=origin.user_id,
                    view=with_stamp(view, stamp),
                    hash=shown_hash,
                )
            except SlackApiError as error:
                if errors.error_code(error) != _HASH_CONFLICT:
                    self._record_rejection(screen, error)
                    return False
                screen = self._reload(origin, other_than=shown_hash)
                before = shown_hash
                shown_hash = _hash_of(screen)
                if shown_hash == before:
                    # No competing publish is recorded, so Slack's response was lost.
                    # The data has just been read, so publish without a hash.
                    shown_hash = None
                elif not notice and _is_shown(screen):
                    return True  # the competing publish had the same content
            else:
                fingerprint = _fingerprint(_view(screen) if notice else view)
                self._record(screen, str(response["view"]["hash"]), fingerprint)
                return True
        logger.warning("The Home tab was not published: every attempt conflicted.")
        return False

    def _reload(self, origin: Origin, *, other_than: str | None) -> HomeScreen:
        """Reload the screen, giving a competing publish time to record its hash."""
        screen = home.screen(self.db, self.clock, origin=origin)
        for seconds in _RELOAD_PAUSES:
            if _hash_of(screen) != other_than:
                break
            time.sleep(seconds)
            screen = home.screen(self.db, self.clock, origin=origin)
        return screen

    def _record(
        self, screen: HomeScreen, shown_hash: str | None, fingerprint: str
    ) -> None:
        home.record_published(
            self.db,
            self.clock,
            screen=screen,
            shown_hash=shown_hash,
            fingerprint=fingerprint,
        )

    def _record_rejection(self, screen: HomeScreen, error: SlackApiError) -> None:
        """Stop refreshing a Home tab that Slack rejects, until it is opened again.

        Raises:
            SlackApiError: the call was rate-limited.
        """
        failure = errors.classify(error)
        if failure.wait is not None:
            raise error
        logger.warning("The Home tab was not published: %s", failure.code)
        self._record(screen, None, "")


@dataclass(slots=True, kw_only=True)
class HomeRefresher:
    """Keeps all opened Home tabs up to date, in its own thread."""

    db: Database
    clock: Clock
    workspaces: Workspaces
    paused_until: dict[str, datetime] = field(default_factory=dict)
    worker: BackgroundWorker = field(init=False)

    def __post_init__(self) -> None:
        self.worker = BackgroundWorker(self.refresh)

    def refresh(self) -> None:
        """Republish stale Home tabs, a few per workspace in each round."""
        now = self.clock()
        published = Counter[str]()
        unchanged: list[HomeScreen] = []
        for origin in home.stale_tabs(self.db, self.clock):
            team = origin.team_id
            if (
                published[team] < _TABS_PER_ROUND
                and self.paused_until.get(team, now) <= now
            ):
                if screen := self._refresh_one(origin):
                    unchanged.append(screen)
                else:
                    published[team] += 1
        home.record_unchanged(self.db, self.clock, screens=unchanged)

    def _refresh_one(self, origin: Origin) -> HomeScreen | None:
        wait = _PAUSE_SECONDS
        try:
            workspace = self.workspaces.of(origin.team_id)
            if workspace and (team := workspace.team_id):
                local_origin = replace(
                    origin, team_id=team, user_team_id=origin.team_id
                )
                tabs = HomeTabs(db=self.db, clock=self.clock, client=workspace.client)
                return tabs.refresh(local_origin)
        except SlackApiError as error:
            wait = errors.classify(error).wait or 0
        except errors.CALL_ERRORS as error:
            # It stays stale, so the next round tries again.
            logger.info("The Home tab was not published: %s", type(error).__name__)
        self.paused_until[origin.team_id] = self.clock() + timedelta(seconds=wait)
        return None


def _view(screen: HomeScreen, notice: str = "") -> dict[str, Any]:
    return page.view(screen, notice=notice).to_dict()


def _hash_of(screen: HomeScreen) -> str | None:
    return screen.tab.shown_hash if screen.tab else None


def _is_shown(screen: HomeScreen) -> bool:
    """Whether the user already sees this screen, apart from the notice."""
    return screen.tab is not None and screen.tab.fingerprint == _fingerprint(
        _view(screen)
    )


def _fingerprint(view: dict[str, Any]) -> str:
    serialised = json.dumps(view, sort_keys=True)
    return digest(serialised)
