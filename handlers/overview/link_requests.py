"""A request to the page behind an email link."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ParamSpec, TypeVar

from bot.domain.group.mailboxes import SignedLink
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UseCase
from bot.slack.deps import Deps

P = ParamSpec("P")
T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class LinkRequest:
    """A request to a signed link, with the form data if it was submitted."""

    deps: Deps
    link: SignedLink
    caller: Caller
    values: Mapping[str, str]

    def __getitem__(self, name: str) -> str:
        return self.values.get(name, "")

    def run(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Run a use case as the link's owner; wake the outbox after a submission."""
        result = use_case(self.deps.db, self.deps.clock, self.caller, *args, **kwargs)
        if self.values:
            self.deps.wake()
        return result
