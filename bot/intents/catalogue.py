"""An intent: the command that it runs, and how it is described to the user.

Each command in ``bot/features`` declares its intents. An intent is named after its
command; "…" marks one that needs free text. In the templates, ``{slot}`` is a slot and
``[...]`` is left out when a slot in it is empty. ``{A}``, ``{D}``, ``{M}``, ``{P}`` and
``{R}`` are references such as ``A-13``.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping
from enum import StrEnum
from typing import NamedTuple


class Effect(StrEnum):
    """What an intent does; all but ``READS`` are confirmed first."""

    READS = "reads"
    CHANGES = "changes"  # or opens a form, which needs a button press
    DESTROYS = "destroys"


class IntentSpec(NamedTuple):
    """An intent as its command declares it; ``label`` and ``arguments`` are templates.

    ``name`` is its heading in the training sentences, by default the command's words.
    """

    effect: Effect
    label: str
    arguments: str = ""
    name: str = ""


class Intent(NamedTuple):
    """A command line and its description, both as templates."""

    name: str
    line: str
    label: str
    effect: Effect

    @property
    def needs_text(self) -> bool:
        """Whether the free-text slot is required."""
        return self.name.endswith("…")

    @property
    def changes_record(self) -> bool:
        """Whether it changes a numbered record, such as a meeting or a practice."""
        return self.effect is not Effect.READS and bool(_RECORD.search(self.line))

    def accepts(self, kinds: frozenset[str]) -> bool:
        """Whether it fits a request that refers to these kinds of record."""
        required = set(_RECORD.findall(_OPTIONAL.sub("", self.line)))
        is_used = not kinds or any(f"{{{kind}}}" in self.line for kind in kinds)
        may_quote = self.needs_text and self.effect is not Effect.READS
        return required <= kinds and (is_used or may_quote)


class Catalogue(NamedTuple):
    """The intents by name, and the subcommands of each slash command.

    An intent whose subcommand is missing is never recognised.
    """

    intents: Mapping[str, Intent]
    commands: Mapping[str, Collection[str]]


# Small talk, and requests that no command answers.
GREETING = "greeting"
THANKS = "thanks"
GOODBYE = "goodbye"
OFF_TOPIC = "off topic"
UNCLEAR = "unclear"
OTHER_LANGUAGE = "other language"
# A request to undo something that it does not name.
UNDO = "undo"
# A request for what the Home tab lists.
WAITING = "waiting"
# Intents that answer much the same question, so a doubt between them is harmless.
INTERCHANGEABLE = (
    {"/meeting next", "/meeting show", "/meeting list"},
    {"/meeting next", "/meeting join"},
    {"/practice search …", "/sig search …"},
    {"/practice search …", "/practice list"},
    {"/whitepaper coverage", "/whitepaper status"},
    {"/whitepaper coverage", "/sig pending practices"},
    {"/sig pending", "/sig pending practices"},
    {"/sig pending", "/meeting poll list"},
    {"/practice search …", "/sig contacts …"},
    {"/sig recap", "/meeting minutes"},
    {"/sig members", "/sig clusters", "/sig clusters show"},
    {"/action list", "/action mine"},
    {WAITING, "/action mine"},
    {WAITING, "/practice review"},
    {GREETING, THANKS, GOODBYE},
)
_RECORD = re.compile(r"\{([A-Z])\}")
_OPTIONAL = re.compile(r"\[([^][]*)\]")


def fill(template: str, slots: Mapping[str, str]) -> str:
    """Fill in a template of the catalogue."""
    values = defaultdict(str, slots)

    def keep(part: re.Match[str]) -> str:
        names = re.findall(r"\{(\w+)\}", part[1])
        return part[1] if all(values[name] for name in names) else ""

    return " ".join(_OPTIONAL.sub(keep, template).format_map(values).split())
