"""The commands that are offered for a request."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from bot.intents.catalogue import OTHER_LANGUAGE, UNCLEAR, Catalogue, Effect, fill
from bot.intents.context import Context
from bot.intents.slot_filling import read_slots
from bot.intents.titles import NamedAction

# The question mark is all that tells "Brussels or Lyon?" from a proposal.
_OPTIONS_TO_VOTE_ON = re.compile(r"(?i).*\b(?:vote|ballot)\b.* or .*\?$")


class Invocation(NamedTuple):
    """A command and its arguments; with ``asks_first`` the user must confirm it."""

    command: str
    about: str = ""
    asks_first: bool = False

    @property
    def line(self) -> str:
        """The command line."""
        return f"{self.command} {self.about}".strip()


class Choice(NamedTuple):
    """A command and its description; ``unmatched`` is a date with no meeting on it."""

    invocation: Invocation
    label: str
    unmatched: str = ""

    def with_title(self, named: NamedAction) -> Choice:
        """Add a record's title to its reference in the label."""
        if named.title in self.label:
            return self
        titled = f"{named.ref} (“{named.title}”)"
        return self._replace(label=self.label.replace(named.ref, titled, 1))


class Recognition(NamedTuple):
    """The intent of a request and its command, if it has one.

    If the intent is ``UNCLEAR``, the choices are the nearest ones, and ``guess`` is
    the first one's intent if that is worth answering for want of anything better.
    """

    intent: str
    choices: Sequence[Choice] = ()
    guess: str = ""

    @property
    def is_sure(self) -> bool:
        """Whether the request was understood."""
        return self.intent not in {UNCLEAR, OTHER_LANGUAGE}


def choice_for(
    name: str, line: str, catalogue: Catalogue, context: Context | None
) -> Choice:
    # The last full stop of "6.1." is part of the date.
    if not (name == "/decision …" and _OPTIONS_TO_VOTE_ON.match(line)):
        line = line.rstrip(" !?")
        is_date = re.search(r"\b\d\d?\. ?\d\d?\.$", line)
        line = line if is_date else line.rstrip(" .!?")
    narrowed, slots = read_slots(catalogue.intents[name], line, context)
    intent = catalogue.intents[narrowed]
    command, _, arguments = fill(intent.line, slots).partition(" ")
    invocation = Invocation(
        command, arguments, asks_first=intent.effect is not Effect.READS
    )
    return Choice(invocation, fill(intent.label, slots), slots.get("unmatched", ""))
