"""What handlers are given, and nothing more."""

from collections.abc import Callable
from concurrent.futures import Executor
from dataclasses import dataclass, field

from bot.domain.clock import Clock
from bot.domain.practices import DEFAULT_REVIEWS
from bot.domain.privacy import Keeping
from bot.jobs.leases import JobLeases
from bot.meter import Meter
from bot.workspaces import Workspaces
from storage.database import Database
from templates.documents.own_templates import NONE, Custom


@dataclass(frozen=True, slots=True, kw_only=True)
class Deps:
    """The database, the clock, a pool for slow work, and a nudge for the outbox.

    ``public_url`` is where browsers reach the bot; None where they do not. ``has_mail``
    says whether it can send e-mails.

    ``reviews`` is how many reviewers a practice needs.

    ``custom`` are a group's own templates of the white paper.

    ``wake`` asks the delivery worker to look at the outbox now; it returns at once.
    """

    workspaces: Workspaces
    db: Database
    clock: Clock
    slow: Executor
    jobs: JobLeases
    wake: Callable[[], None]
    reviews: int = DEFAULT_REVIEWS
    public_url: str | None = None
    has_mail: bool = False
    custom: Custom = NONE
    keeping: Keeping = field(default_factory=Keeping)
    meter: Meter = field(default_factory=Meter)

    @property
    def has_links(self) -> bool:
        """Whether people can take part by e-mail: it is sent, and its links work."""
        return self.has_mail and self.public_url is not None

    @property
    def given(self) -> tuple[Database, Clock]:
        """What every use case takes first."""
        return self.db, self.clock
