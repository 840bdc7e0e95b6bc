"""One request from a browser, and what can be done with it."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ParamSpec, TypeVar

from bot.deps import Deps
from bot.domain.mailboxes import Link
from bot.services.callers import Caller
from bot.services.work import UseCase

P = ParamSpec("P")
T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Visit:
    """Somebody has opened their link, and perhaps sent its form."""

    deps: Deps
    link: Link
    who: Caller
    typed: Mapping[str, str]

    def __getitem__(self, name: str) -> str:
        return self.typed.get(name, "")

    def run(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Do something as this person; whoever is to hear of it hears of it now."""
        done = use_case(self.deps.db, self.deps.clock, self.who, *args, **kwargs)
        if self.typed:
            self.deps.wake()
        return done
